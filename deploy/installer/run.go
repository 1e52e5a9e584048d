package installer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// StateDir has the files of the running installer, and LogFile has each step with its output.
const (
	StateDir = "/run/mica-install"
	LogFile  = StateDir + "/log"
)

// Runner carries steps out.
type Runner struct {
	Log io.Writer
	// Progress gets the title of each part.
	Progress func(title string)
}

// Run carries out steps until one fails.
func (r *Runner) Run(ctx context.Context, steps ...Step) error {
	for _, s := range steps {
		if s.Title != "" {
			r.Progress(s.Title)
		}
		fmt.Fprintln(r.Log, s)

		do := r.command
		if s.Path != "" {
			do = write
		}
		if err := do(ctx, s); err != nil {
			fmt.Fprintln(r.Log, "failed:", err)
			return err
		}
	}
	return nil
}

func (r *Runner) command(ctx context.Context, s Step) error {
	var said bytes.Buffer
	c := exec.CommandContext(ctx, s.Command[0], s.Command[1:]...)
	c.Stdin, c.Stdout = strings.NewReader(s.Input), io.MultiWriter(r.Log, &said)
	c.Stderr = c.Stdout
	c.Env = []string{"PATH=/usr/sbin:/usr/bin", "LC_ALL=C.UTF-8", "DEBIAN_FRONTEND=noninteractive"}
	if err := c.Run(); err != nil {
		text := strings.TrimSpace(said.String())
		return fmt.Errorf("%s: %w: %s", strings.Join(s.Command[:min(len(s.Command), 3)], " "), err, text[max(len(text)-600, 0):])
	}
	return nil
}

func write(_ context.Context, s Step) error {
	path, flags := target+s.Path, os.O_WRONLY|os.O_CREATE|os.O_TRUNC
	if s.Append {
		flags = os.O_WRONLY | os.O_CREATE | os.O_APPEND
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}

	f, err := os.OpenFile(path, flags, s.Mode)
	if err != nil {
		return err
	}
	_, err = f.WriteString(s.Content)
	return errors.Join(err, f.Close())
}

// CheckImage reads the files that an installation copies, so that a bad stick is found before a disk is erased.
func (r *Runner) CheckImage(ctx context.Context) error {
	check := titled("Checking the image", run("env", "-C", medium, "sha256sum", "--check", "--quiet", "SHA256SUMS"))
	if err := r.Run(ctx, check...); err != nil {
		return fmt.Errorf("the image is damaged; write it to a stick again: %w", err)
	}
	return nil
}

// CheckDisks returns an error if a chosen disk has changed. The log records what the disks had.
func (r *Runner) CheckDisks(ctx context.Context, chosen []Disk) error {
	if err := r.Run(ctx, run(listDisks...)); err != nil {
		return err
	}
	now, err := ReadDisks(ctx)
	if err != nil {
		return err
	}
	return checkUnchanged(chosen, now)
}

// Release unmounts the new system and stops its arrays, so that another attempt finds the disks unused.
func (r *Runner) Release(ctx context.Context) {
	r.unmount(ctx, target)
	for _, array := range []string{rootArray, dataArray} {
		if exists(array) {
			_ = r.Run(context.WithoutCancel(ctx), run("mdadm", "--stop", "--quiet", array)) // the next attempt reports a busy disk
		}
	}
}

func (r *Runner) unmount(ctx context.Context, dirs ...string) {
	for _, dir := range dirs {
		_, _ = output(context.WithoutCancel(ctx), "umount", "--recursive", dir) // it may not be mounted
	}
}
