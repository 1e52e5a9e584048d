package archtest

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"

	gopackages "golang.org/x/tools/go/packages"
	"golang.org/x/tools/go/types/typeutil"
)

// basicWrites change rows or files. The functions that call them are found from the source.
var basicWrites = []string{
	"(*" + Module + "/controlplane/state/store.Tx).put",
	"(*" + Module + "/controlplane/state/store.Tx).delete",
	"(" + Module + "/controlplane/state/store.DB).Update",
	"(*" + Module + "/controlplane/api/wire.Action[C]).Call",
	"os.WriteFile",
	"os.Rename",
}

// Go evaluates all arguments, so cmp.Or(check(), write()) writes even if the check fails.
func TestNoWriteFollowsACheckInCmpOr(t *testing.T) {
	mode := gopackages.NeedName | gopackages.NeedTypes | gopackages.NeedSyntax | gopackages.NeedTypesInfo
	loaded, err := gopackages.Load(&gopackages.Config{Mode: mode}, Module+"/...", "./testdata/writes")
	if err != nil || gopackages.PrintErrors(loaded) > 0 {
		t.Fatalf("load the packages: %v", err)
	}
	writers := findWriters(loaded)

	examples := 0
	for _, p := range loaded {
		for _, file := range p.Syntax {
			for _, late := range lateArguments(p.TypesInfo, file) {
				switch {
				case !slices.ContainsFunc(calls(p.TypesInfo, late), func(name string) bool { return writers[name] }):
				case strings.HasSuffix(p.PkgPath, "/testdata/writes"):
					examples++
				default:
					t.Errorf("%s: this writes even after an error; return the error first", p.Fset.Position(late.Pos()))
				}
			}
		}
	}
	if examples != 3 {
		t.Errorf("%d of the 3 examples were found", examples)
	}
}

// lateArguments returns all arguments of cmp.Or except the first.
func lateArguments(info *types.Info, file *ast.File) (late []ast.Expr) {
	for n := range ast.Preorder(file) {
		if call, ok := n.(*ast.CallExpr); ok && calleeName(info, call) == "cmp.Or" && len(call.Args) > 1 {
			late = append(late, call.Args[1:]...)
		}
	}
	return late
}

// findWriters returns the functions that reach one of basicWrites, by their full names.
func findWriters(loaded []*gopackages.Package) map[string]bool {
	callers := map[string][]string{}
	for _, p := range loaded {
		for _, file := range p.Syntax {
			for _, d := range file.Decls {
				f, ok := d.(*ast.FuncDecl)
				if !ok {
					continue
				}
				caller := p.TypesInfo.Defs[f.Name].(*types.Func).FullName()
				for _, callee := range calls(p.TypesInfo, f) {
					callers[callee] = append(callers[callee], caller)
				}
			}
		}
	}

	writers := map[string]bool{}
	for queue := slices.Clone(basicWrites); len(queue) > 0; queue = queue[1:] {
		if name := queue[0]; !writers[name] {
			writers[name] = true
			queue = append(queue, callers[name]...)
		}
	}
	return writers
}

// calls returns the full names of the functions that some code calls.
func calls(info *types.Info, code ast.Node) (names []string) {
	for n := range ast.Preorder(code) {
		if call, ok := n.(*ast.CallExpr); ok {
			names = append(names, calleeName(info, call))
		}
	}
	return names
}

// calleeName returns "" for the call of a function value.
func calleeName(info *types.Info, call *ast.CallExpr) string {
	if f, ok := typeutil.Callee(info, call).(*types.Func); ok {
		return f.Origin().FullName()
	}
	return ""
}
