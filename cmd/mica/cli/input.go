package cli

import (
	"context"
	"errors"
	"io"
	"os"
	"os/user"
	"path/filepath"
	"strconv"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Interruptible returns the result of read, or an error if the command is interrupted first. Ctrl-C does not end a
// read.
func Interruptible[T any](cmd *cobra.Command, read func() (T, error)) (none T, _ error) {
	defer PauseActivity()()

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

	if err = atomicfile.Chmod(f, 0o600); err == nil {
		_, err = f.Write(data)
	}
	if err == nil && owner != nil {
		err = f.Chown(IDs(owner))
	}
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Link(f.Name(), file)
}
