package main

import "cmp"

// documents emits the response encoders for JSON and CBOR, which use the same names.
func (g *generator) documents() {
	for _, name := range sorted(g.outputs) {
		g.printf("\n// AppendDocument implements document.Appender.\nfunc (v *%s) AppendDocument(w *document.Writer) {\nw.Map()\n", name)
		if len(g.Shapes[name].Members) == 0 {
			g.printf("w.EndMap()\n}\n")
			continue
		}
		g.printf("if v != nil {\n")
		for _, m := range g.Shapes[name].Members {
			if m.Location != "" || m.Name == g.Shapes[name].Payload {
				continue
			}
			f, pointer := "v."+field(m.Name), ""
			if _, scalar := scalars[g.Shapes[m.Shape].Type]; scalar {
				pointer = "*"
			}
			g.printf("if %s != nil {\nw.Name(%q)\n", f, g.documentName(m))
			g.writeValue(pointer+f, m.Shape, m.Format)
			g.printf("}\n")
		}
		g.printf("}\nw.EndMap()\n}\n")
		g.head(name)
	}
	for _, a := range sorted(g.void()) {
		g.printf("\n// AppendDocument implements document.Appender.\nfunc (v *%sResult) AppendDocument(w *document.Writer) {\nw.Map()\nw.EndMap()\n}\n", a)
	}
}

// writeValue writes a value, which is no pointer to a scalar.
func (g *generator) writeValue(value, shape, format string) {
	s := g.Shapes[shape]
	switch s.Type {
	case "structure":
		g.printf("%s.AppendDocument(w)\n", value)
	case "list":
		g.printf("w.List()\nfor _, e := range %s {\n", value)
		g.writeValue("e", s.Member.Shape, s.Member.Format)
		g.printf("}\nw.EndList()\n")
	case "map":
		g.printf("w.Map()\nfor _, k := range slices.Sorted(maps.Keys(%s)) {\ne := %s[k]\nw.Name(k)\n", value, value)
		g.writeValue("e", s.Value.Shape, s.Value.Format)
		g.printf("}\nw.EndMap()\n")
	case "timestamp":
		write := "Time"
		if cmp.Or(format, s.Format) == "iso8601" {
			write = "ISOTime"
		}
		g.printf("w.%s(%s)\n", write, value)
	default:
		g.printf("w.%s(%s)\n", appenders[s.Type], value)
	}
}
