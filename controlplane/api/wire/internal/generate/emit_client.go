package main

// wireTag returns what package client needs to know of a member: its name, and then one of these:
//
//   - In a form, the name includes the element around a list's items. A map also has the names of its keys and values.
//   - With REST, the location of a member that is not in the body: uri, querystring or header.
func (g *generator) wireTag(m member) string {
	name, s := g.queryName(m), g.Shapes[m.Shape]
	wrapped := g.hasForms() && !g.isEC2() && !s.Flattened && !m.Flattened

	switch {
	case m.Location != "":
		return name + "," + m.Location
	case s.Type == "list" && wrapped:
		return name + "." + g.itemName(s)
	case s.Type == "map" && g.hasForms():
		if wrapped {
			name += ".entry"
		}
		key, value := entryNames(s)
		return name + "," + key + "," + value
	}
	return name
}

// clientMethods emits the method by which package client finds a request's action and the type of its response. A request
// that several actions share has none.
func (g *generator) clientMethods() {
	if g.isRESTXML() || len(g.actions) == 0 {
		return
	}
	uses := map[string]int{}
	for _, a := range g.actions {
		uses[g.Operations[a].Input.Shape]++
	}

	g.printf("\n// The methods Operation implement client.Request.\n\n")
	for _, a := range g.actions {
		op, out := g.Operations[a], a+"Result"
		if op.Output != nil {
			out = op.Output.Shape
		}
		if uses[op.Input.Shape] == 1 {
			g.printf("func (*%s) Operation() (*protocol.Service, string, *%s) {\nreturn Service, %q, new(%s)\n}\n", op.Input.Shape, out, a, out)
		}
	}
}
