package main

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"text/tabwriter"
	"time"
)

// An outcome is the result of one run of a long test.
type outcome struct {
	Test    string    `json:"test"`
	Result  string    `json:"result"` // pass, flaky, fail or skip
	Commit  string    `json:"commit"`
	Began   time.Time `json:"began"` // of its batch, so that the batch stays together in the next schedule
	Seconds float64   `json:"seconds"`
}

func (o outcome) passed() bool { return o.Result == "pass" || o.Result == "flaky" }

func (o outcome) took() time.Duration { return seconds(o.Seconds) }

// A record has the last outcome of each long test on this machine. Its file has one line of JSON for each outcome, and is
// only appended to, so several runs can share it.
type record map[string]outcome

// readRecord reads a file that need not exist. It skips damaged lines, which a full disk or a power cut can leave.
func readRecord(file string) (record, error) {
	text, err := os.ReadFile(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("read the record of long tests: %w", err)
	}

	rec := record{}
	for line := range bytes.Lines(text) {
		var o outcome
		if json.Unmarshal(line, &o) == nil {
			rec[o.Test] = o
		}
	}
	return rec, nil
}

func appendOutcome(file string, o outcome) error {
	line, err := json.Marshal(o)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	f, err := os.OpenFile(file, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}

	// The newline comes first, to end a line that an earlier run left incomplete.
	_, err = f.Write(append([]byte("\n"), line...))
	return errors.Join(err, f.Close())
}

// printStatus writes each test's last outcome.
func (rec record) printStatus(w io.Writer, tests catalog) error {
	table := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(table, "RESULT\tCOMMIT\tDATE\tTIME\tGROUP\tTEST")
	for _, t := range tests {
		last := "never\t-\t-\t-"
		if o, ok := rec[t.key()]; ok {
			last = fmt.Sprintf("%s\t%s\t%s\t%v", o.Result, o.Commit, o.Began.Local().Format("2006-01-02 15:04"), o.took().Round(time.Second))
		}
		fmt.Fprintf(table, "%s\t%s\t%s\n", last, t.group, t.key())
	}

	fmt.Fprintf(table, "\n%s\n", rec.summary(tests))
	return table.Flush()
}

// summary counts the tests by their last result, and names the oldest pass.
func (rec record) summary(tests catalog) string {
	count := map[string]int{}
	var oldest outcome
	for _, t := range tests {
		o := rec[t.key()]
		count[o.Result]++
		if o.passed() && (oldest.Test == "" || o.Began.Before(oldest.Began)) {
			oldest = o
		}
	}

	text := fmt.Sprintf("Last results of the long tests on this machine: pass %d, flaky %d, fail %d, skip %d, never run %d.",
		count["pass"], count["flaky"], count["fail"], count["skip"], count[""])
	if oldest.Test != "" {
		text += fmt.Sprintf("\nThe oldest pass is %.1f days old: %s at %s.", time.Since(oldest.Began).Hours()/24, oldest.Test, oldest.Commit)
	}
	return text
}
