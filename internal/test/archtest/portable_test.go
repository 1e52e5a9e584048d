package archtest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"strings"
	"sync"
	"testing"

	load "golang.org/x/tools/go/packages"

	"github.com/micacloud/mica/internal/test/require"
)

// TestClientCompilesOnOtherSystems checks types, which takes seconds. Cross-compiling takes minutes for each system.
func TestClientCompilesOnOtherSystems(t *testing.T) {
	top, files := repo(t), token.NewFileSet()
	var parsed sync.Map // the systems share most files
	parse := func(_ *token.FileSet, name string, source []byte) (*ast.File, error) {
		if f, ok := parsed.Load(name); ok {
			return f.(*ast.File), nil
		}
		f, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
		if err == nil && !isHandWritten(top, name) {
			dropBodies(f)
		}
		parsed.Store(name, f)
		return f, err
	}

	for _, system := range []string{"windows", "darwin"} {
		roots, err := load.Load(&load.Config{
			Mode: load.NeedName | load.NeedImports | load.NeedDeps | load.NeedTypes | load.NeedSyntax | load.NeedTypesSizes,
			Dir:  top, Env: append(os.Environ(), "GOOS="+system, "CGO_ENABLED=0"), Fset: files, ParseFile: parse,
		}, "./cmd/mica")
		require.NoError(t, err)

		checked := 0
		for p := range load.Postorder(roots) {
			if !strings.HasPrefix(p.PkgPath, Module) {
				continue
			}
			checked++
			for _, e := range p.Errors {
				if e.Kind != load.TypeError || isHandWritten(top, e.Pos) {
					t.Errorf("on %s: %v; move what needs Linux into a file whose name ends in _linux.go", system, e)
				}
			}
		}
		if checked < 50 {
			t.Errorf("on %s, only %d packages were checked", system, checked)
		}
	}
}

func isHandWritten(top, file string) bool {
	return strings.HasPrefix(file, top+"/") && !strings.Contains(file, "_gen.go") && !strings.Contains(file, ".pb.go")
}

// dropBodies keeps only a file's declarations. The type checker then reports errors in that file, which mean nothing.
func dropBodies(f *ast.File) {
	for _, d := range f.Decls {
		if function, ok := d.(*ast.FuncDecl); ok {
			function.Body = nil
		}
	}
}
