package mutanttest

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// mutant is a mistake in the product, and the file it is in. A test must find it.
type mutant struct {
	name, file string
	old, with  string
}

var mutants = slices.Concat(clusterMutants, iamMutants, s3Mutants, backupMutants, lifetimeMutants, failoverMutants, firewallMutants, routingMutants)

// TestMutantsStillApply fails as soon as code that a mutant changes is moved or rewritten.
func TestMutantsStillApply(t *testing.T) {
	for _, m := range mutants {
		t.Run(m.name, func(t *testing.T) { m.branch(t) })
	}
	childrenInheritTheMutant(t)
}

// childrenInheritTheMutant returns the file that filters the environment of child processes, changed to pass MICA_MUTANT.
// Some mutants are in code that only a child runs, such as the object engine.
func childrenInheritTheMutant(t *testing.T) (path, text string) {
	t.Helper()
	const filter = "func environment(prefixes ...string) []string {"
	path, text = source(t, "internal/child/child.go")
	if !strings.Contains(text, filter) {
		t.Fatalf("%s no longer has %q: update this function", path, filter)
	}
	return path, strings.Replace(text, filter, filter+` prefixes = append(prefixes, "MICA_MUTANT=");`, 1)
}

// source returns the path and the text of a file of the product.
func source(t *testing.T, file string) (path, text string) {
	t.Helper()
	path, err := testkit.RepositoryFile(file)
	require.NoError(t, err)
	b, err := os.ReadFile(path)
	require.NoError(t, err)
	return path, string(b)
}

// A branch is a statement to insert at the start of a function. If its mutant is selected, it runs a copy of the function's
// body that has the mistake, and returns.
type branch struct {
	pkg    string
	offset int
	code   string
}

func (m mutant) branch(t *testing.T) branch {
	t.Helper()
	_, text := source(t, m.file)
	if n := strings.Count(text, m.old); n != 1 {
		t.Fatalf("%s has %q %d times: update the mutant", m.file, m.old, n)
	}
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, m.file, text, parser.SkipObjectResolution)
	require.NoError(t, err)
	offset := func(p token.Pos) int { return files.Position(p).Offset }
	textOf := func(n ast.Node) string { return text[offset(n.Pos()):offset(n.End())] }
	for _, decl := range file.Decls {
		fn, ok := decl.(*ast.FuncDecl)
		if !ok || !strings.Contains(textOf(fn.Body), m.old) {
			continue
		}
		body := strings.Replace(textOf(fn.Body), m.old, m.with, 1)
		call := "func() " + body + "(); return"
		if fn.Type.Results != nil {
			call = "return func() " + textOf(fn.Type.Results) + body + "()"
		}
		return branch{file.Name.Name, offset(fn.Body.Lbrace) + 1, fmt.Sprintf("if selectedMutant == %q { %s };", m.name, call)}
	}
	t.Fatalf("%q is not inside a function of %s", m.old, m.file)
	return branch{}
}

// buildMutants compiles the tests of a package with the branches of all mutants. MICA_MUTANT selects one when the binary starts.
// Compiling each mutant separately would rebuild most of the product every time.
func buildMutants(t *testing.T, pkg string) suite {
	dir, replace := t.TempDir(), map[string]string{}
	write := func(content string) string {
		f, err := os.CreateTemp(dir, "")
		if err == nil {
			_, err = f.WriteString(content)
			err = errors.Join(err, f.Close())
		}
		require.NoError(t, err)
		return f.Name()
	}
	byFile := map[string][]branch{}
	for _, m := range mutants {
		byFile[m.file] = append(byFile[m.file], m.branch(t))
	}
	for file, branches := range byFile {
		path, text := source(t, file)
		slices.SortStableFunc(branches, func(a, b branch) int { return b.offset - a.offset })
		for _, b := range branches {
			text = text[:b.offset] + b.code + text[b.offset:]
		}
		replace[path] = write(text)
		replace[filepath.Join(filepath.Dir(path), "selected_mutant.go")] = write(
			"package " + branches[0].pkg + `; import "os"; var selectedMutant = os.Getenv("MICA_MUTANT")`)
	}
	path, text := childrenInheritTheMutant(t)
	replace[path] = write(text)

	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	require.NoError(t, err)
	binary := filepath.Join(dir, "mutants.test")
	build := exec.Command("go", "test", "-c", "-vet=off", "-ldflags=-s -w", "-overlay", write(string(overlay)), "-o", binary, ".")
	build.Dir, build.Env = filepath.Join("../../..", pkg), append(os.Environ(), harness.CompilerEnv...)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("the mutants do not compile: %v\n%s", err, out)
	}
	return suite{binary, build.Dir}
}
