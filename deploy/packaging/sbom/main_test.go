package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	// The test's own program stands for mica, so it must link a module.
	_ "github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/test/require"
)

const consoleLock = "../../../controlplane/console/web/package-lock.json"

func TestDocument(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	content, err := os.ReadFile(program)
	require.NoError(t, err)

	var first, second bytes.Buffer
	require.NoError(t, write(&first, "1.2.3", consoleLock, []string{program}))
	require.NoError(t, write(&second, "1.2.3", consoleLock, []string{program}))
	if first.String() != second.String() {
		t.Error("the same program gives another document")
	}

	var d document
	require.NoError(t, json.Unmarshal(first.Bytes(), &d))
	byName, refs := map[string]component{}, map[string]bool{d.Metadata.Component.Ref: true}
	for _, c := range d.Components {
		byName[c.Name], refs[c.Ref] = c, true
	}

	for name, url := range map[string]string{
		"stdlib":                 "pkg:golang/stdlib@" + strings.TrimPrefix(runtime.Version(), "go"),
		"github.com/spf13/pflag": "pkg:golang/github.com/spf13/pflag@v1.",
		"preact":                 "pkg:npm/preact@",
	} {
		if got := byName[name].URL; !strings.HasPrefix(got, url) {
			t.Errorf("%s is %q, want %s", name, got, url)
		}
	}
	if _, listed := byName["typescript"]; listed {
		t.Error("a tool that only builds the console is listed")
	}

	want := []hash{{"SHA-256", fmt.Sprintf("%x", sha256.Sum256(content))}}
	if got := byName[filepath.Base(program)]; got.Version != "1.2.3" || !slices.Equal(got.Hashes, want) {
		t.Errorf("the program is %+v, want the hash %v", got, want)
	}

	for _, uses := range d.Dependencies {
		for _, ref := range append(uses.DependsOn, uses.Ref) {
			if !refs[ref] {
				t.Errorf("%s is not a component", ref)
			}
		}
	}
}

// npm installs a package below each package that needs it, if another version is at the top. CycloneDX allows no duplicates.
func TestNestedPackageIsListedOnce(t *testing.T) {
	lock := filepath.Join(t.TempDir(), "package-lock.json")
	require.NoError(t, os.WriteFile(lock, []byte(`{"packages": {
		"": {"version": "0.0.0"},
		"node_modules/a/node_modules/@scope/c": {"version": "1.0.0+x", "integrity": "sha512-q80="},
		"node_modules/b/node_modules/@scope/c": {"version": "1.0.0+x", "integrity": "sha512-q80="}
	}}`), 0o644))

	got, err := npmPackages(lock)
	require.NoError(t, err)
	if len(got) != 1 || got[0].URL != "pkg:npm/%40scope/c@1.0.0%2Bx" || got[0].Hashes[0].Content != "abcd" {
		t.Errorf("got %+v", got)
	}
}

func TestUnreadableInputIsAnError(t *testing.T) {
	if write(io.Discard, "1.2.3", consoleLock, []string{"main.go"}) == nil {
		t.Error("a text file was taken for a program")
	}
	if write(io.Discard, "1.2.3", "main.go", nil) == nil {
		t.Error("Go source was taken for a lock file")
	}
}
