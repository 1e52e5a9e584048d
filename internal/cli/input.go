package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"
)

// Interruptible returns the result of read, or an error if the command is interrupted first. Ctrl-C does not end a
// read.
func Interruptible[T any](cmd *cobra.Command, read func() (T, error)) (none T, _ error) {
	var value T
	done := make(chan error, 1)
	go func() {
		var err error
		value, err = read()
		done <- err
	}()

	select {
	case err := <-done:
		return value, err
	case <-cmd.Context().Done():
		return none, context.Cause(cmd.Context())
	}
}

// ReadInput reads up to limit bytes of a file, or of standard input if the name is "-".
func ReadInput(cmd *cobra.Command, name string, limit int64) ([]byte, error) {
	in := cmd.InOrStdin()
	if name != "-" {
		f, err := os.Open(name)
		if err != nil {
			return nil, err
		}
		defer f.Close()
		in = f
	}
	return Interruptible(cmd, func() ([]byte, error) { return io.ReadAll(io.LimitReader(in, limit)) })
}

// OnTerminal reports whether a person can answer on standard input.
func OnTerminal() bool { return term.IsTerminal(int(os.Stdin.Fd())) }

// WithYes adds the flag --yes to a command. The shorthand may be empty.
func WithYes(c *cobra.Command, shorthand string) *cobra.Command {
	c.Flags().BoolP("yes", shorthand, false, "do not ask for confirmation")
	return c
}

// Confirm reports whether the command line has --yes, or the user answers a question with yes. Ctrl-C means no.
func Confirm(cmd *cobra.Command, question string) bool {
	if Bool(cmd, "yes") {
		return true
	}

	cmd.PrintErrf("%s [yes/no] ", question)
	answer, _ := Interruptible(cmd, func() (word string, err error) {
		_, err = fmt.Fscanln(cmd.InOrStdin(), &word)
		return word, err
	})
	return strings.EqualFold(answer, "yes")
}

// AskToProceed returns nil if the command line has --yes, or the user agrees on a terminal.
func AskToProceed(cmd *cobra.Command, question string) error {
	switch {
	case !Bool(cmd, "yes") && !OnTerminal():
		return errors.New("nothing was changed, because there is no terminal to ask for confirmation; add --yes")
	case !Confirm(cmd, question):
		return errors.New("canceled; nothing was changed")
	}
	return nil
}

// SudoUser returns the user who ran this command through sudo, or nil.
func SudoUser() *user.User {
	name := os.Getenv("SUDO_USER")
	if os.Geteuid() != 0 || name == "" || name == "root" {
		return nil
	}
	u, _ := user.Lookup(name) // a user who is not in /etc/passwd gets root's keys
	return u
}

// IDs returns the numbers of a user and of the user's group. IDs are numbers on all systems that have sudo.
func IDs(u *user.User) (uid, gid int) {
	uid, _ = strconv.Atoi(u.Uid)
	gid, _ = strconv.Atoi(u.Gid)
	return uid, gid
}

// WriteNewFile creates a private file with all of its content at once. It never replaces a file. The file belongs to
// owner, unless that is nil.
func WriteNewFile(file string, data []byte, owner *user.User) error {
	f, err := os.CreateTemp(filepath.Dir(file), ".mica-key-")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())

	if _, err = f.Write(data); err == nil && owner != nil {
		err = f.Chown(IDs(owner))
	}
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Link(f.Name(), file)
}
