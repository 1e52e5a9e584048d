// Package course is the course on the console's Learn pages: its exercises, the checks of their steps, the views of
// the hosts, and each account's progress. AWS has no such service. DESIGN.md explains how to add a step.
package course
