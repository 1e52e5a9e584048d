package doctest

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

var (
	// apiName matches code such as `InvalidGroup.NotFound`. Actions and members have the same form, so they are checked too.
	apiName = regexp.MustCompile("`((?:[A-Z][a-z0-9]*)*[A-Z][a-z]+(?:[A-Z][A-Za-z0-9]*)+(?:\\.[A-Z][A-Za-z]+)?)`")
	word    = regexp.MustCompile(`[A-Z]\w+(?:\.[A-Z]\w+)*`)
)

// otherNames have the form of an error code, but are none.
var otherNames = []string{
	"BucketDeployment",                // a construct of the CDK
	"CpuOptions.NestedVirtualization", // the path of a member
	"ManageOwnSignIn",                 // a policy of the console
	"RealTimeIsUniversal",             // a value in Windows' registry
	"SSMSessionRunAs",                 // a tag that only AWS reads
}

// TestTheManualNamesRealErrorCodes requires each error code of the manual in a string of the program.
func TestTheManualNamesRealErrorCodes(t *testing.T) {
	root := os.DirFS(top)
	known := wordsOfTheProgram(t, root)

	checked := 0
	for _, pattern := range []string{"README.md", "docs/*.md", "docs/how-to/*.md", "docs/concepts/*.md", "docs/reference/*.md"} {
		names, err := fs.Glob(root, pattern)
		require.NoError(t, err)

		for _, name := range names {
			// These are generated, or have their own test, or describe other releases.
			if slices.Contains([]string{"docs/reference/api.md", missingPage, "docs/tour.md", "docs/reference/old-releases.md"}, name) {
				continue
			}
			page, err := fs.ReadFile(root, name)
			require.NoError(t, err)

			for _, m := range apiName.FindAllStringSubmatch(string(page), -1) {
				checked++
				if !known[m[1]] && !slices.Contains(otherNames, m[1]) {
					t.Errorf("%s names %s, which the program does not have", name, m[1])
				}
			}
		}
	}
	if checked < 50 {
		t.Errorf("found only %d names", checked)
	}
}

func TestOnlyStringsCountAsErrorCodes(t *testing.T) {
	known := map[string]bool{}
	addWords(known, []byte(`// InAComment
		var AnIdentifier = New("InvalidGroup.NotFound", "ec2:RunInstances")`), false)

	for name, want := range map[string]bool{
		"InvalidGroup.NotFound": true, "RunInstances": true, "InAComment": false, "AnIdentifier": false, "RunInstance": false,
	} {
		if known[name] != want {
			t.Errorf("%s: known is %t, want %t", name, known[name], want)
		}
	}
}

// wordsOfTheProgram returns the capitalized words in the strings of the product's source, and the members of the API.
func wordsOfTheProgram(t *testing.T, root fs.FS) map[string]bool {
	known := map[string]bool{}
	for _, dir := range []string{"cmd", "controlplane", "hostagent", "internal"} {
		require.NoError(t, fs.WalkDir(root, dir, func(name string, _ fs.DirEntry, err error) error {
			if name == "internal/test" || strings.HasSuffix(name, "/node_modules") {
				return fs.SkipDir
			}
			if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
				return err
			}

			source, err := fs.ReadFile(root, name)
			addWords(known, source, strings.HasSuffix(name, "/types_gen.go"))
			return err
		}))
	}
	return known
}

func addWords(known map[string]bool, source []byte, withIdentifiers bool) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)

	for {
		_, kind, text := s.Scan()
		if kind == token.EOF {
			return
		}
		if kind != token.STRING && (kind != token.IDENT || !withIdentifiers) {
			continue
		}

		for _, w := range word.FindAllString(text, -1) {
			known[w] = true
			for part := range strings.SplitSeq(w, ".") {
				known[part] = true
			}
		}
	}
}
