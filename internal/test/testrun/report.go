package main

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"
)

// slowestShown is the number of entries in the lists of the slowest tests and packages.
const slowestShown = 30

type timing struct {
	name string
	took time.Duration
}

// report is the outcome of all jobs. It is printed last, because the end of the output is what people read.
type report struct {
	tests, packages []timing
	stages          stages
	passed, skipped int // top-level tests
	notes           []string
	flaky, failed   []failure
}

func (r *report) add(res *results) {
	for _, id := range res.order {
		t := (timing{id.String(), res.elapsed[id]})
		switch {
		case id.name == "":
			r.packages = append(r.packages, t)
		case id != id.top():
		case res.action[id] == "skip":
			r.skipped++
		default:
			r.tests = append(r.tests, t)
			if res.action[id] == "pass" {
				r.passed++
			}
		}
	}
}

// print writes the report, and returns an error if anything failed.
func (r *report) print(w io.Writer) error {
	printTimes(w, "Slowest packages", r.packages)
	printTimes(w, "Slowest tests", r.tests)
	r.stages.print(w)
	for _, note := range r.notes {
		fmt.Fprintf(w, "\n%s\n", note)
	}
	printFailures(w, "FLAKY", "These tests failed, then passed when rerun in isolation. Each is a bug in the test or in Mica:", r.flaky)
	printFailures(w, "FAILED", "These tests failed:", r.failed)
	fmt.Fprintf(w, "\n%d passed, %d failed, %d skipped\n", r.passed+len(r.flaky), len(r.failed), r.skipped)
	if len(r.failed) > 0 {
		return fmt.Errorf("%d failed", len(r.failed))
	}
	return nil
}

func printTimes(w io.Writer, title string, times []timing) {
	if len(times) == 0 {
		return
	}
	fmt.Fprintf(w, "\n%s:\n", title)
	slices.SortStableFunc(times, func(a, b timing) int { return cmp.Compare(b.took, a.took) })
	for _, t := range times[:min(slowestShown, len(times))] {
		fmt.Fprintf(w, "%8.1f s  %s\n", t.took.Seconds(), t.name)
	}
}

func printFailures(w io.Writer, label, title string, failures []failure) {
	if len(failures) == 0 {
		return
	}
	fmt.Fprintf(w, "\n%s\n", title)
	for _, f := range failures {
		fmt.Fprintf(w, "%s: %s\n", label, f.id)
		for _, line := range f.why {
			fmt.Fprintln(w, "    "+line)
		}
	}
}
