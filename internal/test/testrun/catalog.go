package main

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/test/testkit"
)

// testID names a test. pkg is relative to the module; name is empty for the package itself.
type testID struct{ pkg, name string }

func (id testID) String() string { return strings.TrimSpace(id.pkg + " " + id.name) }

// top returns the top-level test of a subtest.
func (id testID) top() testID {
	id.name, _, _ = strings.Cut(id.name, "/")
	return id
}

// A longTest is the unit that is scheduled and recorded: a top-level test, or a whole package in the group race.
type longTest struct {
	testID
	group testkit.Group
	file  string // that declares it, relative to the module
	notes
}

// key names the test in the record and in the output.
func (t longTest) key() string { return t.pkg + " " + cmp.Or(t.name, "-race") }

// A catalog is a list of long tests.
type catalog []longTest

func (c catalog) where(keep func(longTest) bool) catalog {
	return slices.DeleteFunc(slices.Clone(c), func(t longTest) bool { return !keep(t) })
}

// findLongTests reads the packages' test files. A test belongs to the group whose constant its function mentions.
// The result is ordered by group and package, so that neighbours can share a process.
func findLongTests(root string, packages []goPackage) (found catalog, _ error) {
	for _, p := range packages {
		if p.hasTests() {
			found = append(found, longTest{testID: testID{pkg: p.path()}, group: race})
		}
		for _, name := range slices.Concat(p.TestGoFiles, p.XTestGoFiles) {
			name = path.Join(p.path(), name)
			file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, name), nil, parser.SkipObjectResolution|parser.ParseComments)
			if err != nil {
				return nil, err
			}

			for _, decl := range file.Decls {
				fn, ok := decl.(*ast.FuncDecl)
				if !ok || fn.Recv != nil || !strings.HasPrefix(fn.Name.Name, "Test") {
					continue
				}

				test := longTest{testID: testID{p.path(), fn.Name.Name}, group: groupOf(fn), file: name}
				test.notes, err = notesOf(fn)
				if err != nil {
					return nil, fmt.Errorf("%s: %w", test.key(), err)
				}
				if test.group != "" {
					found = append(found, test)
				} else if test.notes != (notes{}) {
					return nil, fmt.Errorf("%s has a //testrun: comment, but is in no group; call testkit.Long in it", test.key())
				}
			}
		}
	}

	slices.SortStableFunc(found, func(a, b longTest) int { return cmp.Compare(a.group, b.group) })
	return found, nil
}

// groupOf returns the first group that a function mentions, or "".
func groupOf(fn *ast.FuncDecl) testkit.Group {
	for node := range ast.Preorder(fn) {
		if selector, ok := node.(*ast.SelectorExpr); ok && fmt.Sprint(selector.X) == "testkit" {
			if name, ok := strings.CutPrefix(selector.Sel.Name, "Group"); ok && name != "" {
				return testkit.Group(strings.ToLower(name))
			}
		}
	}
	return ""
}
