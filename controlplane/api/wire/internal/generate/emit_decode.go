package main

import (
	"fmt"
	"math"
	"slices"
	"strconv"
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
		for _, v := range g.Shapes[name].accepted() {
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
		if q != m.Name && len(g.more()) > 0 {
			g.printf("\t\tcase %q, %q:\n", q, m.Name)
		} else {
			g.printf("\t\tcase %q:\n", q)
		}
		if m.dropped {
			g.refusal(m)
			continue
		}
		g.decodeMember(m, g.mayBeEmpty(name, m), enums)
	}
	g.printf("\t\tdefault:\n\t\t\td.Unknown(k)\n\t\t}\n\t}\n")
	for _, m := range s.Members {
		if slices.Contains(s.Required, m.Name) && !slices.Contains(answered[g.service.name], name+"."+m.Name) {
			given := "v." + field(m.Name) + " != nil"
			if g.Shapes[m.Shape].Type == "list" {
				given = "len(v." + field(m.Name) + ") > 0"
				if !g.hasForms() {
					given = "v." + field(m.Name) + " != nil" // a document can have an empty list
				}
			}
			g.printf("\td.Require(%s, n, %q)\n", given, g.queryName(m))
		}
	}
	g.printf("}\n")
	return nil
}

// mayBeEmpty reports whether an empty value of a structure's member counts as a value. In AWS Query it always does.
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
		g.decodeItems(f, m.Shape, m.Flattened || m.Location != "", enums)
		if s.Max != nil || (s.Min != nil && *s.Min > 0) {
			least, most := bounds(s)
			g.printf("\t\t\td.Count(k, len(%s), %d, %d)\n", f, least, min(most, math.MaxInt32))
		}
	default:
		g.printf("\t\t\t%s = %s\n", f, g.scalar(m.Shape, empty, enums))
		if !m.unbounded {
			g.check(f, s)
		}
	}
}

// decodeItems emits the code that fills f with the items of a list or the entries of a map, from k.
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
	if !g.isEC2() && (!g.isREST() || g.isRESTXML()) && !s.Flattened && !flat {
		wrap = g.itemName(s)
	}
	if slices.Contains(pairs, name) {
		g.printf("if k.Kid(\"2\") != nil && len(k.Kids()) == 1 {\n%s = append(%s, new(%s))\n}\n", f, f, s.Member.Shape)
	}
	g.printf("for k := range d.Items(k, %q) {\n", wrap)
	g.decodeItem(f+" = append("+f+", %s)", s.Member.Shape, enums)
	g.printf("}\n")
}

// decodeItem emits the code that reads an item from k, and then runs the statement keep on it.
func (g *generator) decodeItem(keep, name string, enums map[string]bool) {
	keep += "\n"
	switch g.Shapes[name].Type {
	case "structure":
		g.printf("e := new(%s)\ne.DecodeQuery(d, k)\n"+keep, name, "e")
	case "list", "map":
		items := "items" + name // its own items are called e
		g.printf("var %s %s\n", items, g.itemType(name))
		g.decodeItems(items, name, false, enums)
		g.printf(keep, items)
	case "blob":
		g.printf("if e := %s; e != nil {\n"+keep+"}\n", g.scalar(name, true, enums), "e")
	default:
		g.printf("if e := %s; e != nil {\n"+keep+"}\n", g.scalar(name, true, enums), "*e")
	}
}

// scalar returns the expression that reads a scalar from k. Unless empty is set, an empty value counts as omitted.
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
		return "d.Enum(k, values" + name + quoted(s.refused) + ")"
	case "integer":
		return "d.Int(k, 32)"
	case "long":
		return "d.Int(k, 64)"
	}
	return "d." + appenders[s.Type] + "(k)"
}

// quoted returns values as further arguments of a call.
func quoted(values []string) (out string) {
	for _, v := range values {
		out += ", " + strconv.Quote(v)
	}
	return out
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

// traits emits the methods that the server calls on every request, whatever its type.
func (g *generator) traits(name string) {
	dryRun, token := "false, false", "nil, false"
	for _, m := range g.decoded(name) {
		switch m.Name {
		case "DryRun":
			dryRun = "v.DryRun != nil && *v.DryRun, true"
		}
		if g.service.name == "secretsmanager" {
			continue // its token is the ID of a version, and counts for one secret for as long as that version exists
		}
		if m.Name == "CreationToken" {
			continue // it names an EFS file system for as long as that exists, and is free again afterwards
		}
		if m.Name == "ClientToken" || (m.IdempotencyToken && token == "nil, false") {
			token = "v." + field(m.Name) + ", true"
		}
	}
	g.printf("\n// AsksDryRun reports whether the request is a dry run, and whether the action has such a parameter.\nfunc (v *%s) AsksDryRun() (asked, has bool) { return %s }\n", name, dryRun)
	g.printf("\n// Idempotency returns the client token, and whether the action has such a parameter.\nfunc (v *%s) Idempotency() (token *string, has bool) { return %s }\n", name, token)
}
