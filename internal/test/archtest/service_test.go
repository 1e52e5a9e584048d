package archtest

import (
	"bytes"
	"go/scanner"
	"go/token"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// sampleService is an optional service that uses nearly every shared mechanism: tables, quotas, tags, operations, an
// endpoint, console pages and long tests.
var sampleService = regexp.MustCompile(`(?i:image[_-]?builder|image[ _-]?pipeline)|Image Builder|ImageBuilds\b|BuilderResources`)

// notEditedByHand has the generated files that do not say so in their first line.
var notEditedByHand = []string{
	"controlplane/console/dist/",
	"controlplane/services/iam/testdata/aws_managed.tsv", // MICA_UPDATE=1 writes it
	"controlplane/services/kit/authref/",                 // make update-keys
	"controlplane/state/store/testdata/",                 // MICA_UPDATE=1
}

// isOwnOrDerived reports whether a file does not count because of its name.
func isOwnOrDerived(name string) bool {
	return sampleService.MatchString(name) || // the service's own file, in any folder
		name == "internal/test/archtest/service_test.go" ||
		path.Ext(name) == ".md" || // the manual describes every service
		slices.ContainsFunc(notEditedByHand, func(prefix string) bool { return strings.HasPrefix(name, prefix) })
}

// goCode returns the names and literals of a Go file. A comment that gives an example ties nothing to the service.
func goCode(source []byte) []byte {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)

	var code []byte
	for _, kind, text := s.Scan(); kind != token.EOF; _, kind, text = s.Scan() {
		code = append(code, text+"\n"...)
	}
	return code
}

// A new service edits at most five shared files. See "A new service" in controlplane/services/kit/DESIGN.md.
func TestAServiceIsNamedInFewSharedFiles(t *testing.T) {
	const limit = 5
	root := repo(t)
	list := exec.Command("git", "grep", "--untracked", "-Iil", "-e", "builder", "-e", "pipeline", "-e", "ImageBuilds")
	list.Dir = root
	candidates, err := list.Output()
	require.NoError(t, err)

	var shared []string
	for name := range strings.FieldsSeq(string(candidates)) {
		if isOwnOrDerived(name) {
			continue
		}
		text, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		if bytes.HasPrefix(text, []byte("// Code generated")) {
			continue
		}

		if path.Ext(name) == ".go" {
			text = goCode(text)
		}
		if sampleService.Match(text) {
			shared = append(shared, name)
		}
	}

	t.Logf("shared files that name Image Builder:\n%s", strings.Join(shared, "\n"))
	if !slices.Contains(shared, "controlplane/services/services.go") {
		t.Error("the search misses the list of services")
	}
	if len(shared) > limit {
		t.Errorf("%d shared files name Image Builder, and the limit is %d; derive the list from kit.Service, from the tables "+
			"or from testdata/conformance.txt", len(shared), limit)
	}
}
