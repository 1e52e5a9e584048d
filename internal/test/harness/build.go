// Package harness builds, starts, calls and stops mica for all tests and benchmarks that run the real program. They add
// only the layout of their cloud: one host, several processes, or a lab.
package harness

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
)

// BinaryVariable names a binary that the tests use instead of building one.
const BinaryVariable = "MICA_TEST_BINARY"

// CompilerEnv trades memory for CPU time in Go's tools, like TOOL in the Makefile.
var CompilerEnv = []string{"GOGC=off", "GOMEMLIMIT=1500MiB"}

// Build writes mica to a path. It is static, as it is released. Leaving out DWARF halves the time to link.
func Build(ctx context.Context, path string) error { return build(ctx, path, "-w") }

// BuildVersion is Build for a mica that reports a version.
func BuildVersion(ctx context.Context, path, version string) error {
	return build(ctx, path, "-s -w -X main.version="+version)
}

func build(ctx context.Context, path, linkerFlags string) error {
	cmd := exec.CommandContext(ctx, "go", "build", "-ldflags="+linkerFlags, "-o", path, "github.com/micacloud/mica/cmd/mica")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("building mica: %w\n%s", err, out)
	}
	return nil
}

// Install writes the test runner's mica to a path. Under a plain go test it builds mica.
func Install(ctx context.Context, path string) error {
	from := os.Getenv(BinaryVariable)
	if from == "" {
		return Build(ctx, path)
	}

	// If this process wrote the file, a concurrent fork could keep it open, and it could not be executed.
	if out, err := exec.CommandContext(ctx, "cp", from, path).CombinedOutput(); err != nil {
		return fmt.Errorf("copying mica: %w\n%s", err, out)
	}
	return nil
}

// sharedDir is the folder of the binary that Shared built.
var sharedDir string

// Shared returns the path of the test runner's mica. Under a plain go test it builds mica, once for this process, which calls
// RemoveShared before it exits.
var Shared = sync.OnceValues(func() (path string, err error) {
	if path = os.Getenv(BinaryVariable); path != "" {
		return path, nil
	}
	if sharedDir, err = os.MkdirTemp("", "mica-bin-"); err != nil {
		return "", err
	}
	path = filepath.Join(sharedDir, "mica")
	return path, Build(context.Background(), path)
})

// RemoveShared removes the binary that Shared built, if any.
func RemoveShared() { _ = os.RemoveAll(sharedDir) }
