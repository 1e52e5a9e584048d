package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/units"
)

// DryRunHeading ends or begins the output of --dry-run.
const DryRunHeading = "This is a dry run, and nothing was changed."

// Printf prints on standard output. Cobra's own method prints on standard error.
func Printf(cmd *cobra.Command, format string, args ...any) {
	fmt.Fprintf(cmd.OutOrStdout(), format, args...)
}

// Println prints a line on standard output.
func Println(cmd *cobra.Command, args ...any) { fmt.Fprintln(cmd.OutOrStdout(), args...) }

// Report returns err. If that is nil, it first prints what the command has done.
func Report(cmd *cobra.Command, err error, format string, args ...any) error {
	if err == nil {
		Printf(cmd, format, args...)
	}
	return err
}

// WithJSON adds the flag --json to a command.
func WithJSON(c *cobra.Command) *cobra.Command {
	c.Flags().Bool("json", false, "print the output as JSON")
	return c
}

// WithCompactJSON is WithJSON for the commands that have always printed their JSON on one line.
func WithCompactJSON(c *cobra.Command) *cobra.Command {
	annotate(c, "json", "compact")
	return WithJSON(c)
}

// WantsJSON reports whether the command line has --json.
func WantsJSON(cmd *cobra.Command) bool { return Bool(cmd, "json") }

// PrintJSON prints a value. A nil slice is an empty array.
func PrintJSON(cmd *cobra.Command, value any) error {
	if v := reflect.ValueOf(value); v.Kind() == reflect.Slice && v.IsNil() {
		value = []any{}
	}

	e := json.NewEncoder(cmd.OutOrStdout())
	e.SetIndent("", Either(cmd.Annotations["json"] == "compact", "", "  "))
	return e.Encode(value)
}

// Result returns err. If that is nil, it prints a value as JSON if the command line has --json, or else calls text.
// text may be nil.
func Result(cmd *cobra.Command, value any, err error, text func()) error {
	switch {
	case err != nil:
		return err
	case WantsJSON(cmd):
		return PrintJSON(cmd, value)
	case text != nil:
		text()
	}
	return nil
}

// Lines prints each item with a format that has one verb.
func Lines[T any](w io.Writer, format string, items []T) {
	for _, item := range items {
		fmt.Fprintf(w, format+"\n", item)
	}
}

// Detail prints an indented line with a label for each value that is not empty.
func Detail(w io.Writer, label string, values ...string) {
	for _, value := range values {
		if value != "" {
			fmt.Fprintf(w, "  %-11s %s\n", label, value)
		}
	}
}

// Steps returns a function that prints a step of the command's work on standard error.
func Steps(cmd *cobra.Command) func(string) { return func(step string) { cmd.PrintErrln(step) } }

// Changes returns a function that prints the lines of a status that the previous status did not have.
func Changes(w io.Writer) func(status ...string) {
	shown := []string{""}
	return func(status ...string) {
		for _, line := range status {
			if !slices.Contains(shown, line) {
				fmt.Fprintln(w, line)
			}
		}
		shown = append([]string{""}, status...)
	}
}

// Printable replaces the control characters in another user's text.
func Printable(text string) string { return client.Printable(text) }

// Label names a resource in a message.
func Label(name, id string) string { return Either(name == "", id, Printable(name)+" ("+id+")") }

// JobState returns a job's state for a table. The servers record a canceled job as failed, with that reason.
func JobState(state, reason string) string {
	if !strings.Contains(reason, model.JobCanceled) {
		return state
	}
	return Either(state == string(model.JobFailed), "canceled", "canceling")
}

// Counted returns "1 volume" or "2 volumes".
func Counted(n int, noun string) string { return units.Count(n, noun) }

// WithReason returns a state, followed by its reason if it has one.
func WithReason(state, reason string) string { return Either(reason == "", state, state+": "+reason) }

// UTC formats a time for a table, or returns "-" for no time.
func UTC(t time.Time) string { return Either(t.IsZero(), "-", t.UTC().Format(time.RFC3339)) }

// Local formats a time in this machine's zone.
func Local(t time.Time) string { return t.Local().Format(time.DateTime) }

// CommandLine returns a mica command for a shell, with the flags by which cmd reached its cloud.
func CommandLine(cmd *cobra.Command, words ...string) string {
	for _, name := range []string{"profile", "endpoint-url", "region", "config", "data-dir", "run-dir", "name-prefix"} {
		if cmd.Flags().Changed(name) {
			words = append(words, "--"+name, String(cmd, name))
		}
	}

	return strings.Join(Map(words, func(word string) string { return quote(word, runtime.GOOS) }), " ")
}

// quote protects a word from a system's shell. On Windows, double quotes suit cmd, PowerShell and ssh's ProxyCommand. A backslash
// escapes there only before a double quote.
func quote(word, system string) string {
	switch {
	case word != "" && strings.Trim(word, shellSafe) == "":
		return word
	case system == "windows":
		return `"` + beforeQuote.ReplaceAllString(strings.ReplaceAll(word, `"`, `""`), "$1$1$2") + `"`
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

var beforeQuote = regexp.MustCompile(`(\\+)("|$)`)

const shellSafe = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./:@,+"
