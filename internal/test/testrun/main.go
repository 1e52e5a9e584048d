// Command testrun runs the tests for `make test`, `make test-long` and CI.
//
//	testrun test [PACKAGE...]       the tests that are not long
//	testrun long [SELECTOR...]      long tests, by group, package or pattern for their names
//	testrun status [SELECTOR...]    the last result of each long test
//	testrun ci                      test, and then the long tests that are required, affected or oldest
//
// It wraps `go test -json`. It repeats a failed real-guest test once, refuses unexplained skips in strict mode, and reports
// where the time went. docs/development/testing.md describes the rules.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

var (
	parallel = flag.Uint("p", 3, "number of packages or long tests to run at once")
	goFlags  = flag.String("flags", "", "extra flags for go test")
	minutes  = flag.String("minutes", "0", "time limit for long tests")
	binary   = flag.String("mica", "", "the mica binary for the tests; without it, each package builds its own")
)

var errUsage = errors.New("usage: testrun [flags] test [PACKAGE...] | long [SELECTOR...] | status [SELECTOR...] | ci")

func main() {
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP)
	context.AfterFunc(ctx, stop) // a second interrupt ends the runner at once
	if err := run(ctx, flag.Args()); err != nil {
		fmt.Fprintln(os.Stderr, "testrun:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, args []string) error {
	if len(args) == 0 {
		return errUsage
	}
	limit, err := parseMinutes(*minutes)
	if err != nil {
		return err
	}
	packages, err := listPackages("", "./...")
	if err != nil {
		return err
	}
	r, err := newRunner(packages)
	if err != nil {
		return err
	}

	switch command, args := args[0], args[1:]; command {
	case "test":
		if len(args) > 0 {
			if packages, err = listPackages("", args...); err != nil {
				return err
			}
		}
		return r.session(ctx, func() error { return r.test(ctx, packages) })
	case "ci":
		return r.session(ctx, func() error { return r.ci(ctx, packages, limit) })
	case "long", "status":
		rec, err := readRecord(r.recordFile)
		if err != nil {
			return err
		}
		tests, err := r.catalog.selected(args)
		if err != nil || (command == "long" && len(args) == 0 && limit == 0) {
			listGroups(r.out, r.catalog, rec)
			fmt.Fprintln(r.out, "To run some: make test-long MINUTES=n, GROUP=NAME, GROUP=all or TESTS=NAME")
			return err
		}

		if command == "status" {
			return rec.printStatus(r.out, tests)
		}
		return r.session(ctx, func() error { return r.long(ctx, tests, limit) })
	}
	return errUsage
}

func newRunner(packages []goPackage) (*runner, error) {
	tests, err := findLongTests("", packages)
	if err != nil {
		return nil, err
	}
	cache, err := harness.CacheDir()
	if err != nil {
		return nil, err
	}

	seed := commitSeed()
	return &runner{
		out: os.Stdout, catalog: tests, recordFile: filepath.Join(cache, "long-tests.jsonl"), commit: commitName(),
		parallel: max(1, int(*parallel)), flags: splitFlags(*goFlags),
		strict: os.Getenv("MICA_TEST_STRICT") == "1", minFree: minFreeBytes,
		// The caller's environment comes last, so that it can override the seeds.
		env: append([]string{"MICA_COMMIT_SEED=" + seed, "RAPID_SEED=" + seed}, os.Environ()...),
		report: report{
			stages: readStages(os.Getenv("MICA_TIMES")),
			notes:  []string{"The seed of this commit is " + seed + " (MICA_SEED, RAPID_SEED)."},
		},
	}, nil
}

// session sets up what all jobs share, calls work, and prints the report.
func (r *runner) session(ctx context.Context, work func() error) (err error) {
	if r.tempDir, err = os.MkdirTemp("", "mica-testrun-"); err != nil {
		return err
	}
	defer os.RemoveAll(r.tempDir)
	r.env = append(r.env, testkit.RunVariable+"="+filepath.Base(r.tempDir))

	// The tests get a copy, so that a build during the run does not change the program under test.
	if *binary != "" {
		own := filepath.Join(r.tempDir, "mica")
		program, err := os.ReadFile(*binary)
		if err == nil {
			err = os.WriteFile(own, program, 0o755)
		}
		if err != nil {
			return err
		}
		r.env, err = withoutSettings(ctx, append(r.env, harness.BinaryVariable+"="+own), *binary)
		if err != nil {
			return err
		}
	}

	err = work()
	if ctx.Err() != nil {
		err = errors.New("interrupted; the report covers only the tests that had ended")
	} else if err == nil && r.report.passed+r.report.skipped+len(r.report.flaky)+len(r.report.failed) == 0 {
		err = errors.New("no test has run")
	}
	return errors.Join(r.report.print(r.out), err)
}
