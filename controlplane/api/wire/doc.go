// Package wire implements AWS's protocols. It registers services and their actions with their generated request and
// response types, decodes requests strictly, and encodes responses and errors in the client's protocol. It does not
// depend on the store, which package server adds. DESIGN.md has the reasons, and how to add a service.
package wire
