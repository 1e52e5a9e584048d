package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

func (g *generator) decoders() error {
	g.printf("\nimport %q\n", module+"/controlplane/api/wire/query")
	enums := map[string]bool{}
	for _, name := range sorted(g.inputs) {
		if err := g.decoder(name, enums); err != nil {
			return err
		}
	}
	for _, name := range sorted(enums) {
		g.printf("\nvar values%s = []string{", name)
		for _, v := range g.Shapes[name].Enum {
			g.printf("%q, ", v)
		}
		g.printf("}\n")
	}
	for _, name := range sorted(g.roots) {
		g.traits(name)
		g.tagAccessors(name)
	}
	return nil
}

func (g *generator) decoder(name string, enums map[string]bool) error {
	s := g.Shapes[name]
	g.printf("\n// DecodeQuery implements query.Decodable.\nfunc (v *%s) DecodeQuery(d *query.Decoder, n *query.Node) {\n\td.Struct(n)\n\tfor _, k := range n.Kids() {\n\t\tswitch k.Name {\n", name)
	seen := map[string]bool{}
	for _, m := range s.Members {
		q := g.queryName(m)
		if seen[q] {
			return fmt.Errorf("%s has two members that requests call %s", name, q)
		}
		seen[q] = true
		g.printf("\t\tcase %q:\n", q)
		g.decodeMember(m, g.mayBeEmpty(name, m), enums)
	}
	g.printf("\t\tdefault:\n\t\t\td.Unknown(k)\n\t\t}\n\t}\n")
	for _, m := range s.Members {
		if slices.Contains(s.Required, m.Name) && !slices.Contains(answered, name+"."+m.Name) {
			given := "v." + field(m.Name) + " != nil"
			if g.Shapes[m.Shape].Type == "list" {
				given = "len(v." + field(m.Name) + ") > 0"
				if !g.inXML() {
					given = "v." + field(m.Name) + " != nil" // a document can have an empty list
				}
			}
			g.printf("\td.Require(%s, n, %q)\n", given, g.queryName(m))
		}
	}
	g.printf("}\n")
	return nil
}

// mayBeEmpty reports whether an empty value of a structure's member is one. In AWS Query
// it always is.
func (g *generator) mayBeEmpty(of string, m member) bool {
	if !g.isEC2() {
		return true
	}
	return !slices.Contains(g.Shapes[of].Required, m.Name) && (slices.Contains(maybeEmpty, m.Name) || slices.Contains(maybeEmpty, of+"."+m.Name))
}

func (g *generator) decodeMember(m member, empty bool, enums map[string]bool) {
	f, s := "v."+field(m.Name), g.Shapes[m.Shape]
	switch s.Type {
	case "structure":
		g.printf("\t\t\tif e := new(%s); d.Given(e, k) {\n\t\t\t\t%s = e\n\t\t\t}\n", m.Shape, f)
	case "list", "map":
		g.decodeItems(f, m.Shape, m.Flattened, enums)
		if s.Max != nil || s.Min != nil && *s.Min > 0 {
			least, most := bounds(s)
			g.printf("\t\t\td.Count(k, len(%s), %d, %d)\n", f, least, min(most, math.MaxInt32))
		}
	default:
		g.printf("\t\t\t%s = %s\n", f, g.scalar(m.Shape, empty, enums))
		g.check(f, s)
	}
}

// decodeItems emits what fills f with the items of a list or the entries of a map, from k.
func (g *generator) decodeItems(f, name string, flat bool, enums map[string]bool) {
	s := g.Shapes[name]
	g.printf("%s = %s{}\n", f, g.itemType(name))
	if s.Type == "map" {
		key, value := entryNames(s)
		entry := "entry"
		if flat || s.Flattened {
			entry = ""
		}
		g.printf("for name, k := range d.Entries(k, %q, %q, %q) {\n", entry, key, value)
		g.decodeItem(f+"[name] = %s", s.Value.Shape, enums)
		g.printf("}\n")
		return
	}
	wrap := ""
	if !g.isEC2() && !g.isREST() && !s.Flattened && !flat {
		wrap = g.itemName(s)
	}
	g.printf("for _, k := range d.Items(k, %q) {\n", wrap)
	g.decodeItem(f+" = append("+f+", %s)", s.Member.Shape, enums)
	g.printf("}\n")
}

// decodeItem emits what reads an item from k, and the statement keep with it.
func (g *generator) decodeItem(keep, name string, enums map[string]bool) {
	keep += "\n"
	switch g.Shapes[name].Type {
	case "structure":
		g.printf("e := new(%s)\ne.DecodeQuery(d, k)\n"+keep, name, "e")
	case "list", "map":
		g.printf("var e %s\n", g.itemType(name))
		g.decodeItems("e", name, false, enums)
		g.printf(keep, "e")
	case "blob":
		g.printf("if e := %s; e != nil {\n"+keep+"}\n", g.scalar(name, true, enums), "e")
	default:
		g.printf("if e := %s; e != nil {\n"+keep+"}\n", g.scalar(name, true, enums), "*e")
	}
}

// scalar is the expression that reads a scalar from k, which may be empty or is then one
// that was left out.
func (g *generator) scalar(name string, empty bool, enums map[string]bool) string {
	s := g.Shapes[name]
	switch s.Type {
	case "blob":
		if empty {
			return "d.Bytes(k)"
		}
	case "string":
		if len(s.Enum) == 0 || slices.Contains(openEnums, name) {
			if empty {
				return "d.Text(k)"
			}
			return "d.String(k)"
		}
		enums[name] = true
		return "d.Enum(k, values" + name + ")"
	case "integer":
		return "d.Int(k, 32)"
	case "long":
		return "d.Int(k, 64)"
	}
	return "d." + appenders[s.Type] + "(k)"
}

// check emits the model's bounds on a scalar.
func (g *generator) check(f string, s *shape) {
	if s.Min == nil && s.Max == nil {
		return
	}
	least, most := bounds(s)
	switch s.Type {
	case "integer", "long":
		g.printf("\t\t\td.InRange(k, %s, %d, %d)\n", f, least, most)
	case "string":
		g.printf("\t\t\td.Length(k, %s, %d, %d)\n", f, max(least, 0), min(most, math.MaxInt32))
	}
}

func bounds(s *shape) (least, most int64) {
	least, most = math.MinInt64, math.MaxInt64
	if s.Min != nil {
		least = int64(*s.Min)
	}
	if s.Max != nil {
		most = int64(*s.Max)
	}
	if s.Type == "list" {
		least = max(least, 0)
	}
	return least, most
}

// traits emits what the chain asks of every request, whatever its type.
func (g *generator) traits(name string) {
	dryRun, token := "false, false", "nil, false"
	for _, m := range g.Shapes[name].Members {
		switch m.Name {
		case "DryRun":
			dryRun = "v.DryRun != nil && *v.DryRun, true"
		}
		if m.Name == "ClientToken" || m.IdempotencyToken && token == "nil, false" {
			token = "v." + field(m.Name) + ", true"
		}
	}
	g.printf("\n// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.\nfunc (v *%s) AsksDryRun() (asked, has bool) { return %s }\n", name, dryRun)
	g.printf("\n// Idempotency returns the client token, and whether the action has such a parameter.\nfunc (v *%s) Idempotency() (token *string, has bool) { return %s }\n", name, token)
}

// operations emits the service's descriptor and the names of all actions that it has.
func (g *generator) operations() error {
	g.printf("\nimport %q\n", module+"/controlplane/api/wire/protocol")
	g.printf("\n// Service describes %s.\nvar Service = &protocol.Service{\n", g.Metadata.FullName)
	namespace := g.Metadata.XMLNamespace
	if g.isEC2() {
		namespace += "/" // the model lacks the slash that EC2 sends
	}
	protocol := g.Metadata.Protocol
	if protocol == "json" {
		protocol += g.Metadata.JSONVersion
	}
	speaks := []string{protocols[protocol]}
	for _, more := range g.service.more {
		if protocols[more] == "" {
			return fmt.Errorf("%q is no protocol", more)
		}
		speaks = append(speaks, protocols[more])
	}
	g.printf("Name: %q, Signs: %q, Policy: %q, Protocols: []protocol.Protocol{%s},\n", g.service.name, g.signs(), cmp.Or(policyNames[g.signs()], g.signs()), strings.Join(speaks, ", "))
	g.printf("Version: %q, Namespace: %q, Target: %q, Global: %v, Model: %q,\n", g.Metadata.APIVersion, namespace, cmp.Or(g.service.target, g.Metadata.TargetPrefix), g.Metadata.GlobalEndpoint != "", g.service.model)
	g.printf("Operations: Operations, Minimal: Minimal,\n")
	if invalid := "InvalidRequestException"; g.Shapes["ValidationException"] == nil && g.Shapes[invalid] != nil && !g.inXML() {
		g.printf("Invalid: %q,\n", invalid)
	}
	if len(g.service.more) > 0 {
		g.classes()
	}
	if g.isREST() {
		g.routes()
	}
	g.printf("}\n")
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
		if !g.inXML() {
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
var protocols = map[string]string{"ec2": "protocol.EC2Query", "query": "protocol.AWSQuery", "json1.0": "protocol.JSON10", "json1.1": "protocol.JSON11", "cbor": "protocol.CBOR", "rest-json": "protocol.RESTJSON"}

// policyNames are the services that policies call otherwise than signatures do.
var policyNames = map[string]string{"monitoring": "cloudwatch"}

// classes emits what documents call the errors that have another code in Query's answers.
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

// minimal adds to form what a value of a shape needs at least.
func (g *generator) minimal(form url.Values, at, name string) {
	s := g.Shapes[name]
	switch s.Type {
	case "structure":
		for _, m := range s.Members {
			if slices.Contains(s.Required, m.Name) {
				g.minimal(form, strings.TrimPrefix(at+"."+g.queryName(m), "."), m.Shape)
			}
		}
		if len(s.Required) == 0 && at != "" && len(s.Members) > 0 {
			m := s.Members[0] // a structure without members has no form
			g.minimal(form, at+"."+g.queryName(m), m.Shape)
		}
	case "list":
		if !g.isEC2() && !s.Flattened {
			at += "." + g.itemName(s)
		}
		g.minimal(form, at+".1", s.Member.Shape)
	case "string":
		least, _ := bounds(s)
		value := strings.Repeat("x", int(max(least, 1)))
		if len(s.Enum) > 0 {
			value = s.Enum[0]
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

// smallest is what a value of a shape needs at least, for a document.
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
		return []any{g.smallest(s.Member.Shape)}
	case "map":
		return map[string]any{"x": g.smallest(s.Value.Shape)}
	case "string":
		if len(s.Enum) > 0 {
			return s.Enum[0]
		}
		return strings.Repeat("x", int(max(least, 1)))
	case "boolean":
		return true
	case "blob":
		return "eA=="
	}
	return max(least, 1) // times are numbers too
}

// table emits the tests of the types against Amazon's own client, and how they make a request
// and an answer of each action.
func (g *generator) table(pkg, path string) {
	g.printf("\nimport (\n\"testing\"\n\n\t%q\n\t%q\n\t%q\n\t%q\n)\n", module+path, module+"/controlplane/api/wire/protocol", module+"/controlplane/api/wire/query", module+"/controlplane/api/wire/wiretest")
	g.printf("\nfunc TestDecodeWhatBotocoreSends(t *testing.T) { wiretest.Requests(t, %s.Service, table) }\n", pkg)
	g.printf("\nfunc TestBotocoreReadsWhatWeEncode(t *testing.T) { wiretest.Answers(t, %s.Service, table) }\n", pkg)
	g.printf("\nvar table = wiretest.Table{\n")
	for _, a := range g.actions {
		op, out := g.Operations[a], a+"Result"
		if op.Output != nil {
			out = op.Output.Shape
		}
		g.printf("\t%q: func() (query.Decodable, protocol.Output) { return new(%s.%s), new(%s.%s) },\n", a, pkg, op.Input.Shape, pkg, out)
	}
	g.printf("}\n")
}
