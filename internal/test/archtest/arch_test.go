package archtest

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

type pkg struct {
	ImportPath string
	Dir        string
	Name       string
	Doc        string
	GoFiles    []string
	Imports    []string
}

func packages(t *testing.T) []pkg {
	t.Helper()
	out, err := exec.Command("go", "list", "-json=ImportPath,Dir,Name,Doc,GoFiles,Imports", Module+"/...").Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}
	var all []pkg
	for d := json.NewDecoder(bytes.NewReader(out)); ; {
		var p pkg
		if err := d.Decode(&p); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatal(err)
		}
		if len(p.GoFiles) > 0 {
			all = append(all, p)
		}
	}
	if len(all) < 10 {
		t.Fatalf("go list found %d packages", len(all))
	}
	return all
}

// TestImports checks every import against Rules.
func TestImports(t *testing.T) {
	for _, p := range packages(t) {
		for _, imp := range p.Imports {
			for _, r := range Rules {
				if !r.Portable && r.Bound(Relative(p.ImportPath)) && r.Denies(Relative(imp)) && imp != p.ImportPath {
					t.Errorf("%s imports %s: %s", Relative(p.ImportPath), imp, r.Reason)
				}
			}
		}
	}
}

// importsOn returns the imports of some packages and of all their dependencies on a system.
func importsOn(t *testing.T, system string, patterns []string) map[string][]string {
	t.Helper()
	list := exec.Command("go", "list", "-e", "-deps", "-f", `{{.ImportPath}} {{join .Imports " "}}`)
	for _, pattern := range patterns {
		list.Args = append(list.Args, "./"+pattern)
	}
	list.Dir, list.Env = repo(t), append(os.Environ(), "GOOS="+system)
	out, err := list.Output()
	if err != nil {
		t.Fatalf("go list for %s: %v", system, err)
	}

	imports := map[string][]string{}
	for line := range strings.Lines(string(out)) {
		paths := strings.Fields(line)
		imports[paths[0]] = paths[1:]
	}
	return imports
}

// breaches returns the chains of imports that lead from a rule's packages to what it denies. It does not look into
// other modules, because a library such as golang.org/x/term chooses its own files for each system.
func breaches(r Rule, imports map[string][]string) (chains []string) {
	seen := map[string]bool{}
	var follow func(chain, path string)
	follow = func(chain, path string) {
		if r.Denies(Relative(path)) {
			chains = append(chains, chain)
		} else if !seen[path] && Relative(path) != path {
			seen[path] = true
			for _, next := range imports[path] {
				follow(chain+" > "+Relative(next), next)
			}
		}
	}

	for _, path := range slices.Sorted(maps.Keys(imports)) {
		if r.Bound(Relative(path)) {
			follow(Relative(path), path)
		}
	}
	return chains
}

func TestPortableImports(t *testing.T) {
	r := Rules[slices.IndexFunc(Rules, func(r Rule) bool { return r.Portable })]
	for _, system := range []string{"windows", "darwin"} {
		imports := importsOn(t, system, r.From)
		for _, chain := range breaches(r, imports) {
			t.Errorf("on %s, %s: %s", system, chain, r.Reason)
		}

		// The rule must notice an import that is several packages away.
		const deep = Module + "/controlplane/api/auth"
		imports[deep] = append(imports[deep], "golang.org/x/sys/unix")
		const want = " > controlplane/api/auth > golang.org/x/sys/unix"
		if got := breaches(r, imports); !strings.Contains(strings.Join(got, "\n"), want) {
			t.Errorf("on %s, an indirect import was not found: %q", system, got)
		}
	}
}

// TestLawBites checks that a violation is detected.
func TestLawBites(t *testing.T) {
	for _, c := range []struct{ from, imp string }{
		{"hostagent/agent", "controlplane/state/model"},
		{"controlplane/services/ec2", "controlplane/state/consensus"},
		{"controlplane/services/sts", "controlplane/api/server"},
		{"controlplane/state/model", "internal/aws/ids"},
		{"controlplane/state/store", "controlplane/compute/lifecycle"},
		{"controlplane/compute/dispatch", "controlplane/api/server"},
		{"controlplane/api/server", "controlplane/services/iam"},
		{"cmd/mica", "github.com/hashicorp/raft"},
		{"hostagent/network/dhcp", "github.com/vishvananda/netlink"},
		{"controlplane/state/store", "controlplane/services/ec2"},
	} {
		if !slices.ContainsFunc(Rules, func(r Rule) bool { return r.Bound(c.from) && r.Denies(c.imp) }) {
			t.Errorf("%s may import %s", c.from, c.imp)
		}
	}
	if slices.ContainsFunc(Rules, func(r Rule) bool {
		return r.Bound("controlplane/state/consensus") && r.Denies("github.com/hashicorp/raft")
	}) {
		t.Error("consensus may not import raft")
	}
}

// TestDocs checks that each package and each exported identifier has a doc comment.
func TestDocs(t *testing.T) {
	for _, p := range packages(t) {
		rel := Relative(p.ImportPath)
		if p.Doc == "" {
			t.Errorf("%s has no package comment", rel)
		}
		if strings.HasPrefix(rel, "controlplane/api/wire/gen") || rel == "proto/agentpb" {
			continue // generated: their names are the models' own
		}
		for _, f := range p.GoFiles {
			for _, name := range undocumented(t, filepath.Join(p.Dir, f)) {
				t.Errorf("%s/%s: %s has no doc comment", rel, f, name)
			}
		}
	}
}

func undocumented(t *testing.T, file string) (names []string) {
	t.Helper()
	f, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ParseComments)
	require.NoError(t, err)
	for _, d := range f.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			if d.Name.IsExported() && d.Doc == nil && exportedReceiver(d) {
				names = append(names, d.Name.Name)
			}
		case *ast.GenDecl:
			for _, s := range d.Specs {
				switch s := s.(type) {
				case *ast.TypeSpec:
					if s.Name.IsExported() && d.Doc == nil && s.Doc == nil {
						names = append(names, s.Name.Name)
					}
				case *ast.ValueSpec:
					if s.Names[0].IsExported() && d.Doc == nil && s.Doc == nil && s.Comment == nil {
						names = append(names, s.Names[0].Name)
					}
				}
			}
		}
	}
	return names
}

// exportedReceiver reports whether a method's receiver is exported. Methods of unexported types, which satisfy
// well-known interfaces, need no doc comment.
func exportedReceiver(d *ast.FuncDecl) bool {
	if d.Recv == nil {
		return true
	}
	e := d.Recv.List[0].Type
	for {
		switch x := e.(type) {
		case *ast.StarExpr:
			e = x.X
		case *ast.IndexExpr:
			e = x.X
		case *ast.IndexListExpr:
			e = x.X
		case *ast.Ident:
			return x.IsExported()
		default:
			return true
		}
	}
}

// TestNoSleepInTests forbids sleeping in packages whose tests do not use synctest, because a real sleep only guesses at
// timing. Those tests should use testkit.Wait.
func TestNoSleepInTests(t *testing.T) {
	sleeps, bubbles := map[string][]string{}, map[string]bool{}
	root := repo(t)
	err := filepath.WalkDir(root, func(p string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(p, "_test.go") {
			return err
		}
		b, err := os.ReadFile(p)
		if err != nil {
			return err
		}
		dir := filepath.Dir(p)
		bubbles[dir] = bubbles[dir] || bytes.Contains(b, []byte("synctest.Test("))
		if bytes.Contains(b, []byte("time."+"Sleep(")) {
			sleeps[dir] = append(sleeps[dir], d.Name())
		}
		return nil
	})
	require.NoError(t, err)
	for dir, files := range sleeps {
		if !bubbles[dir] {
			t.Errorf("%s: %v sleep and know no bubble: wait for a condition instead", dir, files)
		}
	}
}

func repo(t *testing.T) string {
	t.Helper()
	out, err := exec.Command("go", "env", "GOMOD").Output()
	require.NoError(t, err)
	return filepath.Dir(strings.TrimSpace(string(out)))
}

// TestRulesPage keeps the page of import rules equal to Rules. MICA_UPDATE=1 rewrites it.
func TestRulesPage(t *testing.T) {
	var b strings.Builder
	b.WriteString("# Import rules\n\n`make docs` generates this page from internal/test/archtest, which enforces the rules. Do not edit it.\n\n")
	b.WriteString("| Package | Must not import | Reason |\n|---|---|---|\n")
	for _, r := range Rules {
		who := strings.Join(r.From, ", ")
		if len(r.Except) > 0 {
			who += " except " + strings.Join(r.Except, ", ")
		}
		what := strings.Join(r.Deny, ", ")
		if len(r.Allow) > 0 {
			what += " except " + strings.Join(r.Allow, ", ")
		}
		if r.Portable {
			what += ", even through other packages of Mica, on Windows or macOS"
		}
		fmt.Fprintf(&b, "| %s | %s | %s |\n", who, what, r.Reason)
	}
	file := filepath.Join(repo(t), "docs", "development", "imports.md")
	if os.Getenv("MICA_UPDATE") == "1" {
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
		require.NoError(t, os.WriteFile(file, []byte(b.String()), 0o644))
	}
	got, err := os.ReadFile(file)
	if err != nil || string(got) != b.String() {
		t.Errorf("docs/development/imports.md is out of date; run make docs (%v)", err)
	}
}
