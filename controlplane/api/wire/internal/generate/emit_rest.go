package main

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
)

// routes emits each action's HTTP method and path, and the locations of its members in the message.
func (g *generator) routes() {
	g.printf("Routes: []protocol.Route{\n")
	for _, name := range sorted(g.Operations) {
		if g.isS3() && slices.Contains(unroutedS3, name) {
			continue
		}
		op := g.Operations[name]
		if name == "PutBucketTagging" || name == "PutBucketPolicy" { // S3 differs from its model
			op.HTTP.Status = http.StatusNoContent
		}
		path, _, _ := strings.Cut(op.HTTP.URI, "?")
		path = strings.ReplaceAll(path, "{resourceArn+}", "{resourceArn}") // S3 Control; a bucket's ARN has no slash
		g.printf("{Action: %q, Method: %q, Path: %q, Status: %d", name, op.HTTP.Method, path, cmp.Or(op.HTTP.Status, http.StatusOK))
		if g.isS3() {
			g.s3Route(name)
			if !slices.Contains(g.actions, name) {
				g.printf("},\n")
				continue
			}
		}
		in := g.Shapes[op.Input.Shape]
		if in.Payload != "" {
			g.printf(", Payload: %q", in.Payload)
		}
		if g.isRESTXML() && op.Input.LocationName != "" {
			g.printf(", Root: %q", op.Input.LocationName)
		}
		var headers []string
		for _, m := range in.Members {
			if m.Location == "header" {
				headers = append(headers, m.LocationName)
			}
		}
		if len(headers) > 0 {
			g.printf(", Headers: %#v", headers)
		}
		g.printf("},\n")
	}
	g.printf("},\n")
}

// haveHeaders reports whether an answer has a member that is a header.
func (g *generator) haveHeaders() bool {
	for name := range g.outputs {
		if slices.ContainsFunc(g.Shapes[name].Members, func(m member) bool { return m.Location == "header" }) {
			return true
		}
	}
	return false
}

// head emits, for answers of REST, the members that are headers, and the one that is the body.
func (g *generator) head(name string) {
	s := g.Shapes[name]
	var headers members
	for _, m := range s.Members {
		if m.Location == "header" {
			headers = append(headers, m)
		}
	}
	if len(headers) > 0 {
		g.printf("\n// EachHeader implements document.Headed.\nfunc (v *%s) EachHeader(set func(name, value string)) {\nif v == nil {\nreturn\n}\n", name)
		for _, m := range headers {
			g.printf("if v.%s != nil {\nset(%q, document.HeaderValue(*v.%s))\n}\n", field(m.Name), m.LocationName, field(m.Name))
		}
		g.printf("}\n")
	}
	if s.Payload != "" && !g.isRESTXML() {
		g.printf("\n// Payload implements document.Payloaded.\nfunc (v *%s) Payload() []byte { return v.%s }\n", name, field(s.Payload))
	}
}
