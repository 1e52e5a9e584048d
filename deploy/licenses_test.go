package deploy

import (
	"archive/zip"
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// library is the module that the stand-in links. Its capital letter is escaped in the module cache.
const library = "example.org/Library@v1.0.0"

// licensed are the files of a module that may be distributed.
var licensed = map[string]string{
	"LICENSE.md":       "the library's licence",
	"NOTICE":           "the library's notice",
	"copied/LICENSE":   "the licence of copied code",
	"testdata/LICENSE": "not in the program",
	"license.go":       "package library // not in the program",
}

// standIn builds a small program in place of mica, and returns its path. The program links one module that has the given
// files. For the rest of the test, go uses a private module cache and no network.
func standIn(t *testing.T, files map[string]string) string {
	t.Helper()
	testkit.NeedProgram(t, "go")

	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	add := func(name, text string) {
		f, err := w.Create(library + "/" + name)
		if err == nil {
			_, err = f.Write([]byte(text))
		}
		require.NoError(t, err)
	}
	add("library.go", `package library; const Text = "completion for "`)
	for name, text := range files {
		add(name, text)
	}
	require.NoError(t, w.Close())

	dir := t.TempDir()
	for name, text := range map[string]string{
		"proxy/example.org/!library/@v/v1.0.0.zip":  archive.String(),
		"proxy/example.org/!library/@v/v1.0.0.mod":  "module example.org/Library\n",
		"proxy/example.org/!library/@v/v1.0.0.info": `{"Version": "v1.0.0"}`,

		"go.mod": "module standin\ngo 1.21\nrequire example.org/Library v1.0.0\n",
		"main.go": `package main; import ("os"; "example.org/Library")
			func main() { os.Stdout.WriteString(library.Text + os.Args[2]) }`,
	} {
		path := filepath.Join(dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	}

	// go test puts its own toolchain first in PATH, so the empty module cache does not need to supply one.
	t.Setenv("GOTOOLCHAIN", "local")
	t.Setenv("GOMODCACHE", filepath.Join(dir, "cache"))
	t.Setenv("GOPROXY", "file://"+filepath.Join(dir, "proxy"))
	t.Setenv("GONOPROXY", "none")
	t.Setenv("GOSUMDB", "off")
	run(t, "go", "build", "-C", dir, "-mod=mod", "-modcacherw", "-buildvcs=false", "-ldflags=-s -w", "-o", "mica", ".")
	return filepath.Join(dir, "mica")
}

func TestLicensesAreCollected(t *testing.T) {
	out := run(t, "./packaging/collect-licenses.sh", standIn(t, licensed))

	for _, want := range []string{
		"Apache License", "The Mica Authors", "The Go Authors", "preact",
		library + ": LICENSE.md", "the library's licence", "the library's notice", "the licence of copied code",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing", want)
		}
	}
	if strings.Contains(out, "not in the program") {
		t.Error("test data or source code was taken for a licence")
	}
}

func TestNoPackageWithoutAllLicenses(t *testing.T) {
	noPackage := func(binary, want string) {
		t.Helper()
		dist := t.TempDir()
		refused(t, want, "./packaging/build-deb.sh", binary, dist, "1.0")
		if left, err := os.ReadDir(dist); err != nil || len(left) > 0 {
			t.Errorf("the failed build left %v, %v", left, err)
		}
	}

	binary := standIn(t, map[string]string{"NOTICE": "a notice", "copied/LICENSE": "the licence of copied code"})
	noPackage(binary, library+" has no licence file")

	t.Setenv("GOMODCACHE", t.TempDir())
	noPackage(binary, library+" is not in the module cache")

	noPackage("/bin/true", "it must be a Go program")
}
