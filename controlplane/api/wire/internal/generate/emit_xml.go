package main

// encoders emits the response encoders: for XML, for documents, or for both.
func (g *generator) encoders() error {
	g.imports()
	if !g.inXML() || len(g.more()) > 0 {
		g.documents()
	}
	if !g.inXML() {
		return nil
	}
	for _, name := range sorted(g.outputs) {
		g.printf("\n// AppendXML implements xmlenc.Appender.\nfunc (v *%s) AppendXML(b []byte) []byte {\n\tif v == nil {\n\t\treturn b\n\t}\n", name)
		for _, m := range g.Shapes[name].Members {
			if m.Name == g.Shapes[name].Payload {
				g.encodePayload(m)
			} else if m.Location == "" && !m.Attribute {
				g.encodeMember(m)
			}
		}
		g.printf("\treturn b\n}\n")
		if g.isRESTXML() {
			g.head(name)
		}
	}
	for _, a := range sorted(g.void()) {
		g.printf("\n// AppendXML implements xmlenc.Appender.\nfunc (v *%sResult) AppendXML(b []byte) []byte {\n", a)
		if g.isEC2() {
			g.printf("\treturn xmlenc.Bool(b, \"<return>\", new(true))\n}\n")
		} else {
			g.printf("\treturn b\n}\n")
		}
	}
	return nil
}

// imports emits the imports of the encoders. Map encoders write their entries sorted by key.
func (g *generator) imports() {
	var own []string
	if !g.inXML() || len(g.more()) > 0 || g.haveHeaders() {
		own = append(own, module+"/controlplane/api/wire/document")
	}
	if g.inXML() {
		own = append(own, module+"/controlplane/api/wire/xmlenc")
	}
	maps := g.haveMaps(g.outputs)
	if len(own) == 1 && !maps {
		g.printf("\nimport %q\n", own[0])
		return
	}
	g.printf("\nimport (\n")
	if maps {
		g.printf("\"maps\"\n\"slices\"\n\n")
	}
	for _, path := range own {
		g.printf("%q\n", path)
	}
	g.printf(")\n")
}

func (g *generator) haveMaps(structures map[string]bool) bool {
	var has func(name string) bool
	has = func(name string) bool {
		s := g.Shapes[name]
		return s.Type == "map" || (s.Type == "list" && has(s.Member.Shape))
	}
	for name := range structures {
		for _, m := range g.Shapes[name].Members {
			if has(m.Shape) {
				return true
			}
		}
	}
	return false
}

// appenders maps the model's scalar types to the functions of xmlenc.
var appenders = map[string]string{
	"string": "String", "integer": "Int", "long": "Int", "boolean": "Bool",
	"double": "Float", "float": "Float", "timestamp": "Time", "blob": "Blob",
}

func (g *generator) encodeMember(m member) {
	f, name, s := "v."+field(m.Name), g.answerName(m), g.Shapes[m.Shape]
	switch s.Type {
	case "structure", "list", "map":
		g.printf("\tif %s != nil {\n", f)
		g.encodeValue(f, name, m.Shape, m.Flattened)
		g.printf("\t}\n")
	default:
		g.printf("\tb = xmlenc.%s(b, \"<%s>\", %s)\n", appenders[s.Type], name, f)
	}
}

// encodeValue appends the element name with a value, which is no pointer to a scalar.
func (g *generator) encodeValue(value, name, shape string, flat bool) {
	s := g.Shapes[shape]
	flat = flat || s.Flattened
	nested := s.Type == "structure" || s.Type == "list" || s.Type == "map"
	if nested && !flat {
		g.startTag(value, name, s)
	}
	switch s.Type {
	case "structure":
		g.printf("b = %s.AppendXML(b)\n", value)
	case "list":
		item := g.itemName(s)
		if flat {
			item = name
		}
		g.printf("for _, e := range %s {\n", value)
		g.encodeValue("e", item, s.Member.Shape, false)
		g.printf("}\n")
	case "map":
		entry, key, of := "entry", "", ""
		if flat {
			entry = name
		}
		key, of = entryNames(s)
		g.printf("for _, k := range slices.Sorted(maps.Keys(%s)) {\ne := %s[k]\nb = append(b, \"<%s>\"...)\nb = xmlenc.Text(b, \"<%s>\", k)\n", value, value, entry, key)
		g.encodeValue("e", of, s.Value.Shape, false)
		g.printf("b = append(b, \"</%s>\"...)\n}\n", entry)
	case "string":
		g.printf("b = xmlenc.Text(b, \"<%s>\", %s)\n", name, value)
	case "blob":
		g.printf("b = xmlenc.Blob(b, \"<%s>\", %s)\n", name, value)
	default:
		g.printf("b = xmlenc.%s(b, \"<%s>\", &%s)\n", appenders[s.Type], name, value)
	}
	if nested && !flat {
		g.printf("b = append(b, \"</%s>\"...)\n", name)
	}
}
