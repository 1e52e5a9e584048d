package doctest

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// The first column of the troubleshooting tables names error codes. The program must still have each of them.
func TestTroubleshootingNamesRealErrors(t *testing.T) {
	const root = "../../.."
	page, err := os.ReadFile(filepath.Join(root, "docs/how-to/troubleshooting.md"))
	require.NoError(t, err)

	var codes []string
	code := regexp.MustCompile("`((?:[A-Z][a-z]+){2,}(?:\\.[A-Za-z]+)?)`")
	for _, symptom := range regexp.MustCompile(`(?m)^\| [^|]*`).FindAll(page, -1) {
		for _, match := range code.FindAllSubmatch(symptom, -1) {
			codes = append(codes, string(match[1]))
		}
	}
	if len(codes) < 5 {
		t.Fatalf("found only these codes: %v", codes)
	}

	for _, dir := range []string{"cmd", "controlplane", "hostagent", "internal"} {
		require.NoError(t, filepath.WalkDir(filepath.Join(root, dir), func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return err
			}

			source, err := os.ReadFile(path)
			codes = slices.DeleteFunc(codes, func(code string) bool { return bytes.Contains(source, []byte(code)) })
			return err
		}))
	}
	if len(codes) > 0 {
		t.Errorf("the page explains errors that Mica does not have: %v", codes)
	}
}
