// Package policy parses and evaluates IAM policy documents. It is pure: no store, no network, no clock. The caller
// gathers the applicable policies and the request's context, and the decision names the statement that caused it.
//
// DESIGN.md lists the choices made where AWS's documentation is silent.
package policy
