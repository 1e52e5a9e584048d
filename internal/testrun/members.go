package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/testkit"
)

const module = "github.com/micacloud/mica/"

// testID names a test. pkg is relative to the module; name is empty for the package itself.
type testID struct{ pkg, name string }

func (id testID) String() string { return strings.TrimSpace(id.pkg + " " + id.name) }

// top returns the top-level test of a subtest.
func (id testID) top() testID {
	id.name, _, _ = strings.Cut(id.name, "/")
	return id
}

// members has the top-level tests of each group.
type members map[testkit.Group]map[testID]bool

// findMembers reads the test files below root. A test belongs to each group whose constant its function mentions.
func findMembers(root string) (members, error) {
	found := members{}
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && path != root && (d.Name() == "testdata" || d.Name() == "node_modules" || d.Name()[0] == '.'):
			return fs.SkipDir
		case !strings.HasSuffix(path, "_test.go"):
			return nil
		}
		pkg, err := filepath.Rel(root, filepath.Dir(path))
		if err != nil || pkg == "internal/testrun" { // its tests mention the groups without being in them
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err == nil {
			found.add(pkg, file)
		}
		return err
	})
	return found, err
}

func (m members) add(pkg string, file *ast.File) {
	for _, decl := range file.Decls {
		fn, ok := decl.(*ast.FuncDecl)
		if !ok || fn.Recv != nil || !strings.HasPrefix(fn.Name.Name, "Test") {
			continue
		}
		for node := range ast.Preorder(fn) {
			selector, ok := node.(*ast.SelectorExpr)
			if !ok || fmt.Sprint(selector.X) != "testkit" {
				continue
			}
			if name, ok := strings.CutPrefix(selector.Sel.Name, "Group"); ok && name != "" {
				g := testkit.Group(strings.ToLower(name))
				if m[g] == nil {
					m[g] = map[testID]bool{}
				}
				m[g][testID{pkg, fn.Name.Name}] = true
			}
		}
	}
}

// listPackages returns the packages that match patterns and have tests.
func listPackages(patterns []string) ([]string, error) {
	const format = "{{if or .TestGoFiles .XTestGoFiles}}{{.ImportPath}}{{end}}"
	cmd := exec.Command("go", append([]string{"list", "-f", format}, patterns...)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	packages := strings.Fields(strings.ReplaceAll(string(out), module, ""))
	if len(packages) == 0 {
		return nil, fmt.Errorf("no package with tests matches %v", patterns)
	}
	return slowestFirst(packages), nil
}

// slowest are the packages that take minutes. They start first, so that the run does not end with one of them and an idle CPU.
var slowest = []string{"internal/e2e", "internal/clustertest", "hostagent/hypervisor/libvirt", "netplane/kernel", "internal/labtest", "internal/backuptest", "imagestore"}

func slowestFirst(packages []string) []string {
	rank := func(pkg string) int {
		if i := slices.Index(slowest, pkg); i >= 0 {
			return i
		}
		return len(slowest)
	}
	slices.SortStableFunc(packages, func(a, b string) int { return rank(a) - rank(b) })
	return packages
}
