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

// buildOld builds a commit's mica and benchmark program as that commit's Makefile would. It prints the GOFLAGS for the program's own builds.
const buildOld = `git archive -o "$2/source.tar" "$1"
cd "$2" && tar -xf source.tar
for flags in deploy/go-flags.sh deploy/dev/go-flags.sh; do if [ -x $flags ]; then GOFLAGS=$($flags); export GOFLAGS; fi; done
# Only the browser's driver uses this module. Its older versions do not compile with Go 1.27.
if grep -q 'go-json-experiment/json v0' go.mod; then go get github.com/go-json-experiment/json@v1.27.2; fi
if [ -d internal/bench ]; then go build -o bench ./internal/bench; else go build -o bench ./internal/test/bench; fi
CGO_ENABLED=0 go build -ldflags=-w -o mica ./cmd/mica
printf %s "${GOFLAGS:-}"`

// against compares the benchmarks with a commit's. Both programs get the flags.
func against(ctx context.Context, commit string, chosen []bench, rounds int, flags []string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	mica, err := harness.Shared()
	if err != nil {
		return err
	}
	cache, err := harness.CacheDir()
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

		// With one cache, the versions would rebuild each other's test guests at every turn.
		old := program(filepath.Join(dir, "bench"), dir, flags, "GOFLAGS="+string(goFlags),
			harness.BinaryVariable+"="+filepath.Join(dir, "mica"), "MICA_CACHE="+filepath.Join(cache, "against"))
		now := program(self, "", flags, harness.BinaryVariable+"="+mica)
		changes, err := alternate(ctx, os.Stdout, chosen, rounds, now, old)
		printSummary(os.Stdout, commit, changes)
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

// sharing matches the benchmarks that share a measurement although their names do not show it.
var sharing = []*regexp.Regexp{
	regexp.MustCompile(`of 1,000,000|^live heap of an instance`),
	regexp.MustCompile(`^launches by \d+ client`),
}

// family is the same for benchmarks that may share one measurement. It is usually the text before a colon.
func (b bench) family() string {
	for _, names := range sharing {
		if names.MatchString(b.name) {
			return names.String()
		}
	}
	family, _, _ := strings.Cut(b.name, ":")
	return family
}

// families groups the benchmarks, so that one process measures each family.
func families(all []bench) (groups [][]*change) {
	index := map[string]int{}
	for _, b := range all {
		family := b.family()
		if _, known := index[family]; !known {
			index[family], groups = len(groups), append(groups, nil)
		}
		groups[index[family]] = append(groups[index[family]], &change{bench: b})
	}
	return groups
}

// alternate compares the versions, and prints each family's results when it has them. It continues after a failure.
func alternate(ctx context.Context, w io.Writer, chosen []bench, rounds int, now, old version) (all []*change, failed error) {
	for _, family := range families(chosen) {
		if ctx.Err() != nil {
			break
		}
		failed = errors.Join(failed, compareFamily(ctx, family, rounds, now, old))
		for _, c := range family {
			c.print(w)
		}
		all = append(all, family...)
	}
	return all, errors.Join(failed, ctx.Err())
}

// compareFamily runs the versions in the order old, now, now, old, and so on. One run of everything takes hours, so it
// repeats only the benchmarks that look worse.
func compareFamily(ctx context.Context, family []*change, rounds int, now, old version) error {
	oldValues := func(c *change) *[]float64 { return &c.old }
	newValues := func(c *change) *[]float64 { return &c.now }

	failed := old.measure(ctx, family, oldValues)
	open := slices.DeleteFunc(slices.Clone(family), func(c *change) bool { return len(c.old) == 0 })
	failed = errors.Join(failed, now.measure(ctx, open, newValues))

	for round := 1; round < rounds; round++ {
		open = slices.DeleteFunc(open, func(c *change) bool { return !c.looksWorse() })
		if round%2 == 1 {
			failed = errors.Join(failed, now.measure(ctx, open, newValues), old.measure(ctx, open, oldValues))
		} else {
			failed = errors.Join(failed, old.measure(ctx, open, oldValues), now.measure(ctx, open, newValues))
		}
	}
	return failed
}

// measure runs the benchmarks once, and adds Mica's value to the values of each.
func (v version) measure(ctx context.Context, changes []*change, values func(*change) *[]float64) error {
	if len(changes) == 0 || ctx.Err() != nil {
		return nil
	}
	var patterns []string
	for _, c := range changes {
		patterns = append(patterns, c.namePattern())
	}

	results, err := v(ctx, strings.Join(patterns, "|"))
	for n, c := range changes {
		name := regexp.MustCompile(patterns[n])
		if at := slices.IndexFunc(results, func(r result) bool { return name.MatchString(r.Name) }); at >= 0 {
			*values(c) = append(*values(c), results[at].Ours)
		}
	}
	return err
}

// looksWorse reports whether a benchmark is worth another round. Its threshold is below noticeable, because single runs are noisy.
func (c *change) looksWorse() bool {
	return c.compared() && c.verdict(1.05) == "worse"
}

func (c *change) compared() bool {
	return len(c.now) > 0 && len(c.old) > 0
}

// noticeable is the ratio from which a difference is reported.
const noticeable = 1.1

// verdict calls a benchmark worse or better only if the medians differ by a factor, and the two versions' rounds do not overlap.
func (c *change) verdict(factor float64) string {
	ratio := middle(c.now) / middle(c.old)
	rose, fell := slices.Min(c.now) > slices.Max(c.old), slices.Max(c.now) < slices.Min(c.old)
	switch {
	case 1/factor < ratio && ratio < factor:
		return "same"
	case !rose && !fell:
		return "unclear"
	case rose == (c.better == "lower"):
		return "worse"
	}
	return "better"
}

func (c *change) print(w io.Writer) {
	if !c.compared() {
		fmt.Fprintf(w, "%-8s%s\n        not measured in both versions\n", "skipped", c.name)
		return
	}
	fmt.Fprintf(w, "%-8s%s\n        %.3g times the older value: %.4g against %.4g\n", c.verdict(noticeable), c.name, middle(c.now)/middle(c.old), c.now, c.old)
}

func printSummary(w io.Writer, commit string, changes []*change) {
	var worse []string
	compared := 0
	for _, c := range changes {
		if !c.compared() {
			continue
		}
		compared++
		if c.verdict(noticeable) == "worse" {
			worse = append(worse, "  "+c.name+"\n")
		}
	}
	fmt.Fprintf(w, "\n%d of %d compared benchmarks became slower or larger since %s.\n%s", len(worse), compared, commit, strings.Join(worse, ""))
}
