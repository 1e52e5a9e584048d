// Package harness builds, starts, calls and ends mica, for all tests and benchmarks that run the real
// program. They add only what their cloud is made of: one host, several processes, or a lab.
package harness

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
)

// Build writes mica to a path. It is static, as it is released. Leaving out DWARF halves the time to link.
func Build(ctx context.Context, path string) error {
	cmd := exec.CommandContext(ctx, "go", "build", "-ldflags=-w", "-o", path, "github.com/micacloud/mica/cmd/mica")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("building mica: %w\n%s", err, out)
	}
	return nil
}

// sharedDir is the folder of the binary that Shared built.
var sharedDir string

// Shared builds mica once for this process, and returns its path. The process calls RemoveShared before it exits.
var Shared = sync.OnceValues(func() (path string, err error) {
	if sharedDir, err = os.MkdirTemp("", "mica-bin-"); err != nil {
		return "", err
	}
	path = filepath.Join(sharedDir, "mica")
	return path, Build(context.Background(), path)
})

// RemoveShared removes the binary that Shared built, if any.
func RemoveShared() { _ = os.RemoveAll(sharedDir) }
