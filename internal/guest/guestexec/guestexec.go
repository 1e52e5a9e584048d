// Package guestexec runs scripts in a guest through qemu-guest-agent. The guest controls that program, so every answer
// is limited in size and time.
package guestexec

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"
	"unicode"

	"github.com/micacloud/mica/internal/base/backoff"
)

const (
	// Timeout is how long a script may run. Longer work must detach itself.
	Timeout = 45 * time.Second
	// maxAnswer limits the JSON of one answer, which has the output in base64.
	maxAnswer = 2 << 20
)

// These errors tell the guest's owner what to do.
var (
	ErrNoAgent = errors.New("the QEMU guest agent is not running in the guest. Install the package qemu-guest-agent " +
		"and start its service, or wait until the guest has booted")
	ErrDisabled = errors.New("the QEMU guest agent does not allow commands. Allow guest-exec and guest-exec-status " +
		"in /etc/sysconfig/qemu-ga or /etc/qemu/qemu-ga.conf, and restart qemu-guest-agent")
)

// Agent sends one JSON request to a guest's agent, and returns the JSON answer.
type Agent func(ctx context.Context, request string) (string, error)

func (a Agent) call(ctx context.Context, name string, arguments map[string]any, result any) error {
	request, err := json.Marshal(map[string]any{"execute": name, "arguments": arguments})
	if err != nil {
		return err
	}
	answer, err := a(ctx, string(request))
	switch {
	case err != nil:
		return errors.New(Printable(err.Error(), 400)) // it may quote the guest
	case len(answer) > maxAnswer:
		return fmt.Errorf("the guest agent's answer to %s is larger than %d bytes", name, maxAnswer)
	case json.Unmarshal([]byte(answer), &struct{ Return any }{result}) != nil:
		return fmt.Errorf("the guest agent's answer to %s is malformed", name)
	}
	return nil
}

// Version returns the agent's version, or an error if the agent cannot run scripts.
func (a Agent) Version(ctx context.Context) (string, error) {
	var info struct {
		Version  string
		Commands [256]struct { // an array, so that decoding drops any more
			Name    string
			Enabled bool
		} `json:"supported_commands"`
	}
	if err := a.call(ctx, "guest-info", map[string]any{}, &info); err != nil {
		return "", err
	}
	enabled := map[string]bool{}
	for _, c := range info.Commands {
		enabled[c.Name] = c.Enabled
	}
	if !enabled["guest-exec"] || !enabled["guest-exec-status"] {
		return "", ErrDisabled
	}
	return Printable(info.Version, 64), nil
}

// Run runs a script with /bin/sh, and returns its standard output. After an error, the script may or may not have run.
// The script travels as standard input, because the guest's users can read command lines and the agent logs them.
func (a Agent) Run(ctx context.Context, script string) ([]byte, error) {
	return a.runFor(ctx, Timeout, script)
}

func (a Agent) runFor(ctx context.Context, timeout time.Duration, script string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	var started struct{ PID int64 }
	input := []byte("{\n" + script + "\n} </dev/null\n") // the shell reads the whole group before it runs any of it
	if err := a.call(ctx, "guest-exec", map[string]any{"path": "/bin/sh", "input-data": input, "capture-output": true}, &started); err != nil {
		return nil, err
	}
	for polls := 1; ; polls++ {
		pause := backoff.Between(10*time.Millisecond, 500*time.Millisecond).After(polls)
		if !backoff.Sleep(ctx, pause) {
			return nil, fmt.Errorf("the guest did not answer in time: %w", ctx.Err())
		}
		var status struct {
			Exited           bool
			ExitCode, Signal int
			Stdout           []byte `json:"out-data"`
			Stderr           []byte `json:"err-data"`
		}
		switch err := a.call(ctx, "guest-exec-status", map[string]any{"pid": started.PID}, &status); {
		case err != nil:
			return nil, err
		case status.ExitCode != 0 || status.Signal != 0:
			return nil, fmt.Errorf("a script failed in the guest: %s", Printable(string(status.Stderr), 300))
		case status.Exited:
			return status.Stdout, nil
		}
	}
}

// Quote returns text as one word of a shell script. The text must not contain a zero byte.
func Quote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

// Printable returns at most limit bytes of a guest's text as one line of valid UTF-8 without control characters.
func Printable(text string, limit int) string {
	return strings.Clone(strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsPrint(r) {
			return r
		}
		return ' '
	}, strings.ToValidUTF8(text[:min(len(text), limit)], ""))))
}
