package harness

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// ErrNoHistory says that a release cannot be built, because this checkout lacks its commit.
var ErrNoHistory = errors.New("an older release is built from the repository's history, which is not here: git fetch --unshallow")

// CacheDir returns the directory for what the tests keep between runs: guests, older releases and results.
func CacheDir() (string, error) {
	if dir := os.Getenv("MICA_CACHE"); dir != "" {
		return dir, nil
	}
	user, err := os.UserCacheDir()
	return filepath.Join(user, "mica"), err
}

// Released returns the program of an earlier commit. It is built once, into the cache of test guests.
func Released(ctx context.Context, commit string) (string, error) {
	cache, err := CacheDir()
	if err != nil {
		return "", err
	}
	bin := filepath.Join(cache, "mica-"+commit)
	if _, err := os.Stat(bin); err == nil {
		return bin, nil
	}
	top, err := exec.CommandContext(ctx, "git", "rev-parse", "--show-toplevel").Output()
	if err != nil || exec.CommandContext(ctx, "git", "cat-file", "-e", commit+"^{commit}").Run() != nil {
		return "", ErrNoHistory
	}
	source, err := os.MkdirTemp("", "mica-source-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(source)

	// Older releases have very many instances of generics, which compile much faster without inlining and optimization.
	// The dependencies keep the usual flags, so they come from the build cache.
	cmd := exec.CommandContext(ctx, "sh", "-ec", `git -C "$TOP" archive "$COMMIT" | tar -x
		mkdir -p "${BIN%/*}"
		go build -trimpath -gcflags "./...=-N -l -dwarf=false" -ldflags "-s -w -X main.version=$COMMIT" -o "$BIN.$$" ./cmd/mica
		mv "$BIN.$$" "$BIN"`)
	cmd.Dir = source
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0", "TOP="+strings.TrimSpace(string(top)), "COMMIT="+commit, "BIN="+bin)
	cmd.Env = append(cmd.Env, "GOGC=300")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building mica %s: %w\n%s", commit, err, out)
	}
	return bin, nil
}
