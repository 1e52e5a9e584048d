// Package policy reads IAM's policy documents and decides by them. It is pure: no store, no
// network, no clock. Whoever asks gathers the policies that apply and the request's context;
// the answer names the statement that decided.
//
// DESIGN.md has what AWS's documentation leaves open, and what was chosen.
package policy
