package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"
)

// long runs the tests that have waited longest, for a limited time unless limit is zero.
func (r *runner) long(ctx context.Context, tests catalog, limit time.Duration) error {
	rec, err := readRecord(r.recordFile)
	if err != nil {
		return err
	}

	tests = rec.longestWaiting(tests, commitNumber())
	if limit == 0 { // all will run, and the run must not end with one slow test and idle workers
		slow := func(t longTest) bool { return rec.estimate(t) > maxBatch }
		tests = append(tests.where(slow), tests.where(func(t longTest) bool { return !slow(t) })...)
	}
	q := &queue{record: rec, waiting: rec.batches(tests), limit: limit}
	err = errors.Join(r.drain(ctx, q), r.noteResults(tests))

	if left := tests.where(func(t longTest) bool { return !slices.Contains(q.started, t) }); len(left) > 0 {
		shortest := slices.MinFunc(left, func(a, b longTest) int { return cmp.Compare(rec.estimate(a), rec.estimate(b)) })
		r.report.notes = append(r.report.notes, fmt.Sprintf(
			"Not started: %d of %d tests. The shortest needs about %v. To continue, repeat the command with MINUTES=n.",
			len(left), len(tests), rec.estimate(shortest).Round(time.Second)))
	}
	return err
}

// noteResults adds the recorded results of some tests to the report.
func (r *runner) noteResults(tests catalog) error {
	rec, err := readRecord(r.recordFile)
	r.report.notes = append(r.report.notes, rec.summary(tests)+"\n`make test-status` lists them.")
	return err
}

// drain runs a queue's batches on r.parallel workers. After an error it only waits for the running batches.
func (r *runner) drain(ctx context.Context, q *queue) (err error) {
	defer r.timeStage("long tests")()
	type finished struct {
		batch *batch
		err   error
	}
	q.cores = runtime.NumCPU()
	done := make(chan finished)
	var running []*batch
	for {
		for err == nil && ctx.Err() == nil && len(running) < r.parallel {
			b := q.next(time.Now(), running)
			if b == nil {
				break
			}
			j := r.jobOf(b.tests, q.record.estimate(b.tests...))
			if err = r.prepare(ctx, j); err == nil {
				running = append(running, b)
				go func() { done <- finished{b, r.runLong(ctx, j)} }()
			}
		}
		if len(running) == 0 {
			break
		}

		f := <-done
		running = slices.DeleteFunc(running, func(b *batch) bool { return b == f.batch })
		err = errors.Join(err, f.err)
	}
	return errors.Join(err, r.repeatFailures(ctx))
}

// runLong runs a batch's job. With the race detector it compiles first, because the job itself would use only one core for that.
func (r *runner) runLong(ctx context.Context, j job) error {
	if j.long[0].group == race {
		if err := r.compile(ctx, append([]string{"list", "-race", "-test", "-export"}, j.patterns()...), j.env...); err != nil {
			return err
		}
	}
	return r.run(ctx, j)
}

// jobOf returns the run of go test for a batch.
func (r *runner) jobOf(tests catalog, estimate time.Duration) job {
	first := tests[0]
	j := job{long: tests, parallel: 1, env: []string{"MICA_TEST_GROUP=" + string(first.group)}}
	j.flags = []string{"-count=1", fmt.Sprint("-timeout=", 30*time.Minute+2*estimate)}
	if first.group == race {
		for _, t := range tests {
			j.packages = append(j.packages, t.pkg)
		}
		j.flags, j.env = append(j.flags, "-race", "-short"), append(j.env, "CGO_ENABLED=1")
		return j
	}

	var names []string
	for _, t := range tests {
		names = append(names, t.name)
	}
	// go test does not link again while the file of -o is current.
	binary := filepath.Join(r.tempDir, strings.ReplaceAll(first.pkg, "/", "-")+".test")
	j.packages, j.flags = []string{first.pkg}, append(j.flags, "-o", binary, "-run", "^("+strings.Join(names, "|")+")$")
	return j
}

// prepare installs what a job's group needs, and builds its test binary. Each is done once, and by only one worker.
func (r *runner) prepare(ctx context.Context, j job) error {
	first := j.long[0]
	for _, line := range groupNamed(first.group).prepare {
		if slices.Contains(r.prepared, line) {
			continue
		}
		cmd := exec.CommandContext(ctx, "sh", "-c", line)
		cmd.Dir, cmd.Stdout, cmd.Stderr = r.dir, r.out, os.Stderr
		if err := cmd.Run(); err != nil {
			return fmt.Errorf("prepare the group %s: %s: %w", first.group, line, err)
		}
		r.prepared = append(r.prepared, line)
	}

	if first.group == race || slices.Contains(r.prepared, first.pkg) {
		return nil
	}
	r.prepared = append(r.prepared, first.pkg)
	return r.compile(ctx, slices.Concat([]string{"test", "-c"}, testDefaults, r.flags, j.flags, j.patterns()))
}

// remember prints and records the outcome of a job's long test. It ignores other tests.
func (r *runner) remember(j job, res *results, id testID) {
	i := slices.IndexFunc(j.long, func(t longTest) bool { return t.testID == id })
	if i < 0 {
		return
	}

	o := outcome{Test: j.long[i].key(), Result: res.result(id), Commit: r.commit, Began: res.began, Seconds: res.elapsed[id].Seconds()}
	if j.repeated && o.Result == "pass" {
		o.Result = "flaky"
	}
	fmt.Fprintf(r.out, "%-5s %6.0f s  %s\n", o.Result, o.Seconds, o.Test)

	// Flags such as -skip and -short can leave out a part of the test.
	if slices.ContainsFunc(r.flags, func(flag string) bool { return flag != "-v" }) {
		return
	}
	if err := appendOutcome(r.recordFile, o); err != nil {
		fmt.Fprintf(r.out, "testrun: cannot record the result of %s: %v\n", o.Test, err)
	}
}
