package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"
)

// Unattended is how a command handles its confirmation prompt when it has no terminal and no --yes.
type Unattended string

// New commands refuse. The other values are for old commands, whose scripts must keep working.
const (
	Refuses     Unattended = ""
	Proceeds    Unattended = "proceeds"
	ReadsAnswer Unattended = "reads the answer from standard input"
)

const unattendedKey = "unattended"

// WithYes adds the flag --yes to a command that calls AskToProceed.
func WithYes(c *cobra.Command) *cobra.Command { return WithYesOr(c, Refuses) }

// WithYesOr is WithYes for a command that does not refuse without a terminal.
func WithYesOr(c *cobra.Command, u Unattended) *cobra.Command {
	c.Flags().BoolP("yes", "y", false, "do not ask for confirmation")
	annotate(c, unattendedKey, string(u))
	return c
}

// UnattendedOf returns what a command does without a terminal. asks is false if the command has no question.
func UnattendedOf(c *cobra.Command) (_ Unattended, asks bool) {
	u, asks := c.Annotations[unattendedKey]
	return Unattended(u), asks
}

// AskToProceed returns nil if the command line has --yes, or the user answers a question with yes. Ctrl-C means no.
func AskToProceed(cmd *cobra.Command, question string) error {
	switch unattended, _ := UnattendedOf(cmd); {
	case Bool(cmd, "yes"), !OnTerminal() && unattended == Proceeds:
		return nil
	case !OnTerminal() && unattended == Refuses:
		return errors.New("nothing was changed, because there is no terminal to ask for confirmation; add --yes")
	}

	cmd.PrintErrf("%s [yes/no] ", question)
	answer, _ := Interruptible(cmd, func() (word string, err error) {
		_, err = fmt.Fscanln(cmd.InOrStdin(), &word)
		return word, err
	})
	if answer == "" && !OnTerminal() {
		return errors.New("canceled; nothing was changed; without a terminal, add --yes")
	}
	if !strings.EqualFold(answer, "yes") {
		return errors.New("canceled; nothing was changed")
	}
	return nil
}
