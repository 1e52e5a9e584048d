package deploy

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// hidesFeatures matches the kernel's options that hide features of the processor.
var hidesFeatures = regexp.MustCompile(
	`\b(clearcpuid|setcpuid|no5lvl|noxsave(opt|s)?|nofxsr|nofsgsbase|noclflush|nopku|nopcid|noinvpcid|nosm[ae]p|nordrand|nogbpages)\b`)

// An image also runs on processors that its builder has never seen. The kernel relies on combinations of features, so an option
// that speeds up one emulator can hang a real machine: Linux 6.1 with FSRM and clearcpuid=erms prints nothing at all.
func TestNoImageHidesProcessorFeatures(t *testing.T) {
	sawKernelOptions := false

	err := filepath.WalkDir(".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() || strings.HasSuffix(path, "_test.go") || strings.HasSuffix(path, ".md") {
			return err
		}

		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}

		sawKernelOptions = sawKernelOptions || strings.Contains(string(text), "console=ttyS0")
		if option := hidesFeatures.Find(text); option != nil {
			t.Errorf("deploy/%s has the kernel option %s, which hides a feature of the processor", path, option)
		}

		return nil
	})
	require.NoError(t, err)

	if !sawKernelOptions {
		t.Error("no file in deploy has a kernel's command line; point this test at the image builders")
	}
}
