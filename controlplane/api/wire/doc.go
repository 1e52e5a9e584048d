// Package wire speaks AWS's protocols: it registers services and their actions with their
// generated request and response types, decodes requests strictly, and has answers and
// errors encoded as the client's protocol wants them. It knows no store; package server
// puts that around it. DESIGN.md has the reasons, and how to add a service.
package wire
