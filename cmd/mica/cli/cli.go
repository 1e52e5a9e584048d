// Package cli has what mica's commands share: their flags, input and output, and their clients of the API and of the
// operator's socket. The commands are in the packages below it, by topic.
//
// This package and most commands compile on any system, which archtest checks. They reach a server on the
// same machine only through FindServer.
package cli

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/internal/base/backoff"
)

// Version is the program's version. The main package sets it at startup.
var Version = "dev"

// ExitStatus is an error that only sets the program's exit status.
type ExitStatus int

// Error implements error.
func (s ExitStatus) Error() string { return fmt.Sprintf("exit status %d", int(s)) }

// Group adds subcommands to a command, and returns it.
func Group(c *cobra.Command, subcommands ...*cobra.Command) *cobra.Command {
	c.AddCommand(subcommands...)
	return c
}

func annotate(c *cobra.Command, key, value string) {
	if c.Annotations == nil {
		c.Annotations = map[string]string{}
	}
	c.Annotations[key] = value
}

// UsageError adds a command's usage line and examples to an error about its command line.
func UsageError(cmd *cobra.Command, err error) error {
	example := Either(cmd.Example == "", "  "+cmd.CommandPath(), cmd.Example)
	return fmt.Errorf("%w\n\nUsage:\n  %s\n\nExamples:\n%s", err, cmd.UseLine(), example)
}

// String returns a string flag, or "" if the command does not have the flag.
func String(cmd *cobra.Command, flag string) string {
	value, _ := cmd.Flags().GetString(flag)
	return value
}

// Bool returns a Boolean flag, or false if the command does not have the flag.
func Bool(cmd *cobra.Command, flag string) bool {
	value, _ := cmd.Flags().GetBool(flag)
	return value
}

// Given returns a value for a request if the command line has a flag, and otherwise nil.
func Given[T any](cmd *cobra.Command, flag string, value T) *T {
	return Either(cmd.Flags().Changed(flag), &value, nil)
}

// Limit gives the command's context a timeout, until restore is called.
func Limit(cmd *cobra.Command, timeout time.Duration) (restore func()) {
	outer := cmd.Context()
	ctx, cancel := context.WithTimeout(outer, timeout)
	cmd.SetContext(ctx)
	return func() { cancel(); cmd.SetContext(outer) }
}

// Poll calls done until it returns true or an error, or until the command is interrupted. what is the text of the activity line.
func Poll(cmd *cobra.Command, what string, done func() (bool, error)) error {
	defer BeginActivity(what)()
	return backoff.Between(50*time.Millisecond, 400*time.Millisecond).Poll(cmd.Context(), done)
}

// Either returns yes if the condition holds, and otherwise no.
func Either[T any](condition bool, yes, no T) T {
	if condition {
		return yes
	}
	return no
}

// Map returns the result of f for each item.
func Map[T, R any](items []T, f func(T) R) (results []R) {
	for _, item := range items {
		results = append(results, f(item))
	}
	return results
}

// Names lists names for shell completion. It ignores errors, because a shell has no place to show them.
type Names func(cmd *cobra.Command) []string

// Complete returns the names, or none if the cloud does not answer quickly.
func (list Names) Complete(cmd *cobra.Command, _ []string, _ string) ([]string, cobra.ShellCompDirective) {
	defer Limit(cmd, 2*time.Second)()

	// Completion scripts expand some characters, and other users choose these names.
	names := slices.DeleteFunc(list(cmd), func(name string) bool {
		return name != Printable(name) || strings.ContainsAny(name, "$`<>")
	})
	slices.Sort(names)
	return slices.Compact(names), cobra.ShellCompDirectiveNoFileComp
}

// Choices returns the completion for fixed values.
func Choices(values ...string) cobra.CompletionFunc {
	return cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp)
}

// CompleteFlag adds completion to a flag, unless the command lacks the flag or already completes it.
func CompleteFlag(c *cobra.Command, flag string, complete cobra.CompletionFunc) {
	_ = c.RegisterFlagCompletionFunc(flag, complete) // fails only in those two cases
}
