package main

// This file compares this checkout with another commit. Each version runs its own benchmark program, in its own source.

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/test/harness"
)

// A version measures the benchmarks whose names match a pattern.
type version func(ctx context.Context, only string) ([]result, error)

// buildOld builds a commit's benchmark program as that commit's Makefile would. It prints the GOFLAGS for the program's own builds.
const buildOld = `git archive -o "$2/source.tar" "$1"
cd "$2" && tar -xf source.tar
for flags in deploy/go-flags.sh deploy/dev/go-flags.sh; do if [ -x $flags ]; then GOFLAGS=$($flags); export GOFLAGS; fi; done
# Only the browser's driver uses this module. Its older versions do not compile with Go 1.27.
if grep -q 'go-json-experiment/json v0' go.mod; then go get github.com/go-json-experiment/json@v1.27.2; fi
if [ -d internal/bench ]; then go build -o bench ./internal/bench; else go build -o bench ./internal/test/bench; fi
printf %s "${GOFLAGS:-}"`

// against compares the benchmarks with a commit's. Both programs get the flags.
func against(ctx context.Context, commit string, chosen []bench, rounds int, flags []string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	return scratch(func(dir string) error {
		fmt.Fprintf(os.Stderr, "building %s ...\n", commit)
		build := exec.CommandContext(ctx, "sh", "-ec", buildOld, "sh", commit, dir)
		build.Stderr = os.Stderr
		goFlags, err := build.Output()
		if err != nil {
			return fmt.Errorf("build the benchmarks of %s: %w", commit, err)
		}

		old := program(filepath.Join(dir, "bench"), dir, flags, "GOFLAGS="+string(goFlags), harness.BinaryVariable+"=")
		changes, err := alternate(ctx, chosen, rounds, program(self, "", flags), old)
		printChanges(os.Stdout, commit, changes)
		return err
	})
}

func program(path, dir string, flags []string, env ...string) version {
	return func(ctx context.Context, only string) (all []result, _ error) {
		c := exec.CommandContext(ctx, path, append([]string{"-only", only}, flags...)...)
		c.Dir, c.Env, c.Stderr = dir, append(os.Environ(), env...), os.Stderr
		c.Cancel = func() error { return c.Process.Signal(os.Interrupt) } // so that it removes its guests
		out, err := c.Output()
		for line := range bytes.Lines(out) {
			var r result
			if json.Unmarshal(line, &r) == nil {
				all = append(all, r)
			}
		}
		return all, err
	}
}

// change has Mica's value in each round of one benchmark.
type change struct {
	bench
	now, old []float64
}

// namePattern also matches the name that a benchmark had while its limit was printed as a baseline.
func (b bench) namePattern() string {
	if b.unit() == "" {
		return "^" + regexp.QuoteMeta(b.name) + "$"
	}
	subject := strings.TrimSuffix(b.name, " ("+b.unit()+")")
	return "^" + regexp.QuoteMeta(subject) + `( \([^)]*\))?( / (one core|[\d,]+( (s|ms|kB|KiB|MiB))?))?$`
}

// families groups the benchmarks by the text before a colon, because such benchmarks often share one measurement.
func families(all []bench) (groups [][]*change) {
	index := map[string]int{}
	for _, b := range all {
		family, _, _ := strings.Cut(b.name, ":")
		if _, known := index[family]; !known {
			index[family], groups = len(groups), append(groups, nil)
		}
		groups[index[family]] = append(groups[index[family]], &change{bench: b})
	}
	return groups
}

// alternate runs each family in the order now, old, old, now, and so on. It continues after a failure.
func alternate(ctx context.Context, chosen []bench, rounds int, now, old version) (all []*change, failed error) {
	for _, family := range families(chosen) {
		var patterns []string
		for _, c := range family {
			patterns = append(patterns, c.namePattern())
		}

		for turn := 0; turn < 2*rounds && ctx.Err() == nil; turn++ {
			isOld := turn%4 == 1 || turn%4 == 2
			results, err := pick(isOld, old, now)(ctx, strings.Join(patterns, "|"))
			failed = errors.Join(failed, err)
			for n, c := range family {
				name, values := regexp.MustCompile(patterns[n]), pick(isOld, &c.old, &c.now)
				if at := slices.IndexFunc(results, func(r result) bool { return name.MatchString(r.Name) }); at >= 0 {
					*values = append(*values, results[at].Ours)
				}
			}
		}
		all = append(all, family...)
	}
	return all, errors.Join(failed, ctx.Err())
}

// verdict calls a benchmark worse or better only if the medians differ by a tenth, and the two versions' rounds do not overlap.
func (c *change) verdict() string {
	ratio := middle(c.now) / middle(c.old)
	rose, fell := slices.Min(c.now) > slices.Max(c.old), slices.Max(c.now) < slices.Min(c.old)
	switch {
	case 1/1.1 < ratio && ratio < 1.1:
		return "same"
	case !rose && !fell:
		return "unclear"
	case rose == (c.better == "lower"):
		return "worse"
	}
	return "better"
}

func printChanges(w io.Writer, commit string, changes []*change) {
	var worse []string
	compared := 0
	for _, c := range changes {
		if len(c.now) == 0 || len(c.old) == 0 {
			fmt.Fprintf(w, "%-8s%s\n        not measured in both versions\n", "skipped", c.name)
			continue
		}
		fmt.Fprintf(w, "%-8s%s\n        %.3g times the value of %s: %.4g against %.4g\n", c.verdict(), c.name, middle(c.now)/middle(c.old), commit, c.now, c.old)
		compared++
		if c.verdict() == "worse" {
			worse = append(worse, "  "+c.name+"\n")
		}
	}
	fmt.Fprintf(w, "\n%d of %d compared benchmarks became slower or larger since %s.\n%s", len(worse), compared, commit, strings.Join(worse, ""))
}
