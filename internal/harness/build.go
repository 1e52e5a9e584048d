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

// Build writes mica to a path. It is static, as it is released.
func Build(ctx context.Context, path string) error {
	cmd := exec.CommandContext(ctx, "go", "build", "-o", path, "github.com/micacloud/mica/cmd/mica")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("building mica: %w\n%s", err, out)
	}
	return nil
}

// Shared builds it once for a process, into a folder that the caller removes at its end.
var Shared = sync.OnceValues(func() (string, error) {
	dir, err := os.MkdirTemp("", "mica-bin-")
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "mica")
	return path, Build(context.Background(), path)
})
