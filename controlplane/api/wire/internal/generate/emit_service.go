package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// operations emits the service's descriptor and the names of all actions that it has.
func (g *generator) operations() error {
	g.printf("\nimport %q\n", module+"/controlplane/api/wire/protocol")
	g.printf("\n// Service describes %s.\nvar Service = &protocol.Service{\n", g.Metadata.FullName)
	namespace := g.namespace()
	if g.isEC2() {
		namespace += "/" // the model lacks the slash that EC2 sends
	}
	speaks := append([]string{g.protocolName(g.Metadata.Protocol)}, g.more()...)
	if slices.Contains(speaks, "") {
		return fmt.Errorf("package protocol lacks one of %s and %v", g.Metadata.Protocol, g.Metadata.Protocols)
	}
	g.printf("Name: %q, Signs: %q, Policy: %q, Protocols: []protocol.Protocol{%s},\n", g.service.name, g.signs(), cmp.Or(policyNames[g.signs()], g.signs()), strings.Join(speaks, ", "))
	global := g.Metadata.GlobalEndpoint != "" || slices.Contains(globalServices, g.service.name)
	g.printf("Version: %q, Namespace: %q, Target: %q, Global: %v,\n", g.Metadata.APIVersion, namespace, g.Metadata.TargetPrefix, global)
	g.printf("Operations: Operations, Minimal: Minimal,\n")
	if err := g.limits(); err != nil {
		return err
	}
	g.sensitive()
	g.tagging()
	if len(g.more()) > 0 {
		g.classes()
	}
	if g.isREST() {
		g.routes()
	}
	g.printf("}\n")
	g.clientMethods()
	g.printf("\n// Operations are all actions of the service, whether Mica has them or not.\nvar Operations = []string{\n")
	for _, name := range sorted(g.Operations) {
		g.printf("\t%q,\n", name)
	}
	g.printf("}\n\n// Generated are the actions whose types this package holds.\nvar Generated = []string{\n")
	for _, name := range g.actions {
		g.printf("\t%q,\n", name)
	}
	g.printf("}\n")
	g.printf("\n// Minimal has, by action, a smallest request that its type takes: what the model\n// requires and no more, with values that mean nothing.\nvar Minimal = map[string]string{\n")
	for _, name := range g.actions {
		in := g.Operations[name].Input.Shape
		if !g.hasForms() {
			text, err := json.Marshal(g.smallest(in))
			if err != nil {
				return err
			}
			g.printf("\t%q: %q,\n", name, text)
			continue
		}
		form := url.Values{}
		g.minimal(form, "", in)
		g.printf("\t%q: %q,\n", name, form.Encode())
	}
	g.printf("}\n")
	return nil
}

// protocols maps what models say to package protocol's names.
var protocols = map[string]string{"ec2": "protocol.EC2Query", "query": "protocol.AWSQuery", "json1.0": "protocol.JSON10", "json1.1": "protocol.JSON11", "smithy-rpc-v2-cbor": "protocol.CBOR", "rest-json": "protocol.RESTJSON", "rest-xml": "protocol.RESTXML"}

// globalServices have one endpoint for all regions, although their models do not say so.
var globalServices = []string{"budgets", "ce", "costoptimizationhub", "organizations"}

// policyNames maps signing names to the prefixes in IAM policies, for the services where they differ.
var policyNames = map[string]string{"monitoring": "cloudwatch", "tagging": "tag"}

// sensitive emits, by action, the names of the request's members that the model marks as sensitive.
func (g *generator) sensitive() {
	g.printf("Sensitive: map[string][]string{\n")
	for _, action := range g.actions {
		names := map[string]bool{}
		g.findSensitive("", g.Operations[action].Input.Shape, names, map[string]bool{})
		if len(names) > 0 {
			g.printf("%q: {%s},\n", action, strings.TrimPrefix(quoted(sorted(names)), ", "))
		}
	}
	g.printf("},\n")
}

func (g *generator) findSensitive(member, name string, names, within map[string]bool) {
	s := g.Shapes[name]
	if protocol.IsSensitive(member, nil) { // its own members, such as Value, may be harmless elsewhere in the request
		return
	}
	if s.Sensitive && member != "" {
		names[member] = true
		return
	}
	if within[name] { // a type that contains itself
		return
	}

	within[name] = true
	defer delete(within, name)
	for _, m := range s.Members {
		g.findSensitive(g.queryName(m), m.Shape, names, within)
	}
	if item := cmp.Or(s.Member, s.Value); item != nil {
		g.findSensitive(member, item.Shape, names, within)
	}
}

// classes emits the JSON and CBOR names of the errors that have a different code in Query responses.
func (g *generator) classes() {
	classes := map[string]string{}
	for _, a := range g.actions {
		for _, e := range g.Operations[a].Errors {
			if code := g.Shapes[e.Shape].Error.Code; code != "" && code != e.Shape && classes[code] == "" {
				classes[code] = e.Shape
			}
		}
	}
	g.printf("Classes: map[string]string{\n")
	for _, code := range sorted(classes) {
		g.printf("%q: %q,\n", code, classes[code])
	}
	g.printf("},\n")
}

// minimal adds the smallest valid value of a shape to form.
func (g *generator) minimal(form url.Values, at, name string) {
	s := g.Shapes[name]
	switch s.Type {
	case "structure":
		for _, m := range s.Members {
			if slices.Contains(s.Required, m.Name) {
				g.minimal(form, strings.TrimPrefix(at+"."+g.queryName(m), "."), m.Shape)
			}
		}
		if len(s.Required) == 0 && at != "" && len(g.decoded(name)) > 0 {
			m := g.decoded(name)[0] // a structure without members has no form
			g.minimal(form, at+"."+g.queryName(m), m.Shape)
		}
	case "list":
		if !g.isEC2() && !s.Flattened {
			at += "." + g.itemName(s)
		}
		g.minimal(form, at+".1", s.Member.Shape)
	case "map":
		if !s.Flattened {
			at += ".entry"
		}
		key, value := entryNames(s)
		g.minimal(form, at+".1."+key, s.Key.Shape)
		g.minimal(form, at+".1."+value, s.Value.Shape)
	case "string":
		least, _ := bounds(s)
		value := strings.Repeat("x", int(max(least, 1)))
		if len(s.Enum) > 0 {
			value = s.accepted()[0]
		}
		form.Set(at, value)
	case "boolean":
		form.Set(at, "true")
	case "timestamp":
		form.Set(at, "2026-01-01T00:00:00Z")
	case "blob":
		form.Set(at, "eA==")
	default:
		least, _ := bounds(s)
		form.Set(at, strconv.FormatInt(max(least, 1), 10))
	}
}

// smallest returns the smallest valid value of a shape, for a document.
func (g *generator) smallest(name string) any {
	s := g.Shapes[name]
	least, _ := bounds(s)
	switch s.Type {
	case "structure":
		out := map[string]any{}
		for _, m := range s.Members {
			if slices.Contains(s.Required, m.Name) {
				out[g.queryName(m)] = g.smallest(m.Shape)
			}
		}
		return out
	case "list":
		items := []any{g.smallest(s.Member.Shape)}
		if g.isRESTXML() && !s.Flattened {
			return map[string]any{g.itemName(s): items} // each key stands for an element
		}
		return items
	case "map":
		return map[string]any{"x": g.smallest(s.Value.Shape)}
	case "string":
		if len(s.Enum) > 0 {
			return s.accepted()[0]
		}
		return strings.Repeat("x", int(max(least, 1)))
	case "boolean":
		return true
	case "blob":
		return "eA=="
	}
	return max(least, 1) // times are numbers too
}
