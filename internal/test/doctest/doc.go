// Package doctest tests the manual. It runs the shell examples of the quickstart and the how-to guides against a
// simulated Mica, and checks every link. docs/development/testing.md describes how to write an example.
package doctest
