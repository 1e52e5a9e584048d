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
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/crypto/pasted"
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

// ParseAt reads the value of --at as people type it. It is UTC unless it says otherwise, and stands for its last moment:
// a date includes that whole day.
func ParseAt(typed string) (time.Time, error) {
	text := strings.ToUpper(strings.Replace(strings.TrimSpace(typed), " ", "T", 1))
	if text == "" {
		return time.Time{}, nil
	}
	for layout, span := range map[string]time.Duration{
		time.RFC3339: time.Second, "2006-01-02T15:04:05": time.Second, "2006-01-02T15:04Z07:00": time.Minute,
		"2006-01-02T15:04": time.Minute, time.DateOnly: 24 * time.Hour,
	} {
		if t, err := time.Parse(layout, text); err == nil {
			return t.Truncate(time.Second).Add(span - 1), nil
		}
	}
	return time.Time{}, fmt.Errorf("invalid --at %q: expected a time such as 2026-03-01, "+
		"2026-03-01T12:00 or 2026-03-01T12:00:00+01:00", typed)
}

// maxSecret is the size of the largest file that Secret reads.
const maxSecret = 1 << 16

// Secret returns the value of a flag that also accepts @FILE, and @- for standard input. Other users can see a command's arguments.
func Secret(cmd *cobra.Command, flag string) (string, error) {
	name, isFile := strings.CutPrefix(String(cmd, flag), "@")
	if !isFile {
		return name, nil
	}
	content, err := ReadInput(cmd, name, maxSecret)
	if err != nil {
		return "", fmt.Errorf("--%s: %w", flag, err)
	}

	text := strings.TrimSpace(pasted.Text(content))
	if text == "" {
		return "", fmt.Errorf("--%s: %s is empty", flag, name)
	}
	return text, nil
}
