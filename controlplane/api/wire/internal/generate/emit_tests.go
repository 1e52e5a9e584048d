package main

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// testDir is the package below -out that tests all services' types against botocore.
const testDir = "gentest"

const testFile = `// Code generated from gen/models and gen/services.txt; DO NOT EDIT.

package gentest

import (
%s)

var services = []service{
%s}
`

// testTables collects the request and response types of every action.
type testTables struct{ imports, entries strings.Builder }

func (t *testTables) add(g *generator) {
	pkg := path.Base(g.service.importPath())
	fmt.Fprintf(&t.imports, "%q\n", g.service.importPath())
	fmt.Fprintf(&t.entries, "{%s.Service, table{\n", pkg)
	for _, a := range g.actions {
		op, out := g.Operations[a], a+"Result"
		if op.Output != nil {
			out = op.Output.Shape
		}
		fmt.Fprintf(&t.entries, "%q: func() (input, output) { return new(%s.%s), new(%s.%s) },\n", a, pkg, op.Input.Shape, pkg, out)
	}
	t.entries.WriteString("}},\n")
}

func (t *testTables) write(folder string) error {
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	return writeGo(filepath.Join(folder, "services_gen_test.go"), fmt.Appendf(nil, testFile, &t.imports, &t.entries))
}
