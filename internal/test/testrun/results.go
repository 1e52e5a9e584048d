package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
)

// event is a line of `go test -json`.
type event struct {
	Action, Package, Test, Output string
	Key, Value                    string
	Elapsed                       float64
	Time                          time.Time
}

// results is what one run of go test reported.
type results struct {
	out     io.Writer
	verbose bool
	began   time.Time
	ended   func(testID) // called for each top-level test and package

	order   []testID             // packages, tests and subtests as they started
	action  map[testID]string    // "pass", "fail" or "skip"; empty if it never ended
	resumed map[testID]time.Time // when a test started, or continued after t.Parallel
	elapsed map[testID]time.Duration
	output  map[testID][]string // by top-level test or package
	reasons map[testID][]reason // likewise
	attrs   map[testID]map[string]string
	guests  map[testID]bool // top-level tests with real guests
	crashed map[string]bool // packages whose process died, so that some of their tests did not run
}

// A reason is a message that may explain a failure.
type reason struct {
	from testID
	line string
	last string // of a message with several lines; a command's error is usually there
}

// A failure is a test or package with the first lines that explain why it failed.
type failure struct {
	id  testID
	why []string
}

func newResults(out io.Writer, verbose bool) *results {
	return &results{
		out: out, verbose: verbose, began: time.Now(),
		action: map[testID]string{}, elapsed: map[testID]time.Duration{}, output: map[testID][]string{}, reasons: map[testID][]reason{},
		attrs: map[testID]map[string]string{}, guests: map[testID]bool{}, crashed: map[string]bool{}, resumed: map[testID]time.Time{},
	}
}

// read follows the events to their end. After an interrupt, the tests that had not ended count as not run.
func (r *results) read(ctx context.Context, events io.Reader) error {
	for lines := bufio.NewReader(events); ; {
		line, err := lines.ReadBytes('\n')
		if ctx.Err() != nil {
			r.order = slices.DeleteFunc(r.order, func(id testID) bool { return r.action[id] == "" })
			_, err := io.Copy(io.Discard, lines)
			return err
		}

		var e event
		if json.Unmarshal(line, &e) == nil {
			r.note(e)
		} else {
			_, _ = r.out.Write(line)
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}

var progressLine = regexp.MustCompile(`^=== (RUN|PAUSE|CONT|NAME|ATTR) |^PASS\n`)

func (r *results) note(e event) {
	id := testID{strings.TrimPrefix(e.Package, module), e.Test}
	switch e.Action {
	case "build-output":
		fmt.Fprint(r.out, e.Output)
	case "start", "run":
		r.order, r.resumed[id] = append(r.order, id), e.Time
	case "cont":
		r.resumed[id] = e.Time
	case "attr":
		if r.attrs[id] == nil {
			r.attrs[id] = map[string]string{}
		}
		r.attrs[id][e.Key] = e.Value
		r.guests[id.top()] = r.guests[id.top()] || e.Key == testkit.AttrGuest
	case "output":
		if strings.HasPrefix(e.Output, "panic: ") || strings.HasPrefix(e.Output, "fatal error: ") {
			r.crashed[id.pkg] = true
		}
		if !progressLine.MatchString(e.Output) {
			r.output[id.top()] = append(r.output[id.top()], e.Output)
		}
		r.noteReason(id, e.Output)
	case "pass", "fail", "skip":
		r.action[id], r.elapsed[id] = e.Action, seconds(e.Elapsed)
		if since := r.resumed[id]; id.name != "" && !since.IsZero() { // go test does not count the time of parallel subtests
			r.elapsed[id] = max(r.elapsed[id], e.Time.Sub(since))
		}
		if id.name == "" {
			r.endPackage(id)
		} else if id == id.top() && (e.Action == "fail" || r.verbose) {
			fmt.Fprint(r.out, strings.Join(r.output[id], ""))
		}
		if id == id.top() {
			r.ended(id)
		}
	}
}

// result returns "pass", "fail" or "skip" for a test or package that is over. A test with a skipped subtest has not passed.
func (r *results) result(id testID) string {
	partial := slices.ContainsFunc(r.order, func(sub testID) bool { return sub.top() == id && r.action[sub] == "skip" })
	if partial && r.action[id] == "pass" {
		return "skip"
	}
	return cmp.Or(r.action[id], "fail")
}

// endPackage prints the package's own output, after that of tests that were still running when it ended.
func (r *results) endPackage(pkg testID) {
	for _, id := range r.order {
		if id.pkg == pkg.pkg && id == id.top() && r.action[id] == "" {
			r.crashed[pkg.pkg] = true
			fmt.Fprint(r.out, strings.Join(r.output[id], ""))
			r.ended(id)
		}
	}
	fmt.Fprint(r.out, strings.Join(r.output[pkg], ""))
}

// failures returns the top-level tests that failed or never ended, and the packages that failed without such a test.
func (r *results) failures() (all []failure) {
	explained := map[string]bool{}
	for _, id := range r.order {
		if id.name != "" && id == id.top() && (r.action[id] == "fail" || r.action[id] == "") {
			all, explained[id.pkg] = append(all, failure{id, r.summary(id)}), true
		}
	}
	for _, id := range r.order {
		if id.name == "" && r.action[id] != "pass" && r.action[id] != "skip" && !explained[id.pkg] {
			all = append(all, failure{id, r.summary(id)})
		}
	}
	return all
}

var reasonLine = regexp.MustCompile(`^ *--- FAIL|^ +\w+\.go:\d+: |^panic: |^fatal error: |^WARNING: DATA RACE|\[build failed\]`)

func (r *results) noteReason(id testID, output string) {
	all, line := r.reasons[id.top()], fmt.Sprintf("%.300s", strings.TrimSpace(output))
	if reasonLine.MatchString(output) {
		r.reasons[id.top()] = append(all, reason{from: id, line: line})
	} else if n := len(all); n > 0 && all[n-1].from == id && line != "" && strings.HasPrefix(output, "        ") {
		all[n-1].last = " ... " + line
	}
}

// summary returns the first and last line of each of a test's first and last messages, without those of subtests that passed.
func (r *results) summary(id testID) (lines []string) {
	for _, why := range r.reasons[id] {
		if why.from == id || r.action[why.from] != "pass" {
			lines = append(lines, why.line+why.last)
		}
	}
	if len(lines) > 12 {
		lines = slices.Replace(lines, 6, len(lines)-6, "...")
	}
	return lines
}

// unexplainedSkips returns the skipped tests and subtests that no group would run.
func (r *results) unexplainedSkips(all catalog, short bool) (skips []failure) {
	for _, id := range r.order {
		if id.name == "" || r.action[id] != "skip" || (short && r.attrs[id][testkit.AttrShort] != "") {
			continue
		}
		switch g := testkit.Group(r.attrs[id][testkit.AttrGroup]); {
		case g == "":
			skips = append(skips, failure{id, append(r.summary(id.top()), "skipped in strict mode; put it into a group with testkit.Long")})
		case !slices.ContainsFunc(all, func(t longTest) bool { return t.testID == id.top() && t.group == g }):
			skips = append(skips, failure{id, []string{fmt.Sprintf("group %s would not run it; name the group in the test function itself", g)}})
		}
	}
	return skips
}
