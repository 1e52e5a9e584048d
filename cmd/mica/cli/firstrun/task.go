package firstrun

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"
)

// An outcome is what the machine has become. It is empty until then.
type outcome string

const (
	created  outcome = "created"
	joined   outcome = "joined"
	restored outcome = "restored"
)

// A task is one thing that the page does in the background. The methods that only read accept nil, which stands for no task.
type task struct {
	title      string
	unattended bool
	form       form      // what was typed, for another attempt
	ended      chan bool // receives whether it has succeeded

	mu     sync.Mutex
	output []byte
	over   bool
	err    error
}

// maxOutput is how much of the end of a task's output is kept.
const maxOutput = 32 << 10

// Write adds to the task's output.
func (t *task) Write(text []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.output = append(t.output, text...)
	t.output = t.output[max(len(t.output)-maxOutput, 0):]
	return len(text), nil
}

func (t *task) say(text string) { fmt.Fprintln(t, text) }

func (t *task) text() string {
	if t == nil {
		return ""
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return strings.ToValidUTF8(strings.TrimSpace(string(t.output)), "")
}

func (t *task) running() bool {
	if t == nil {
		return false
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return !t.over
}

func (t *task) failure() string {
	if t == nil {
		return ""
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.err == nil {
		return ""
	}
	return t.err.Error()
}

// begin starts a task that gives the machine an outcome, or with an empty outcome a task that needs one. It returns false if
// that does not fit the machine's state, as after a double click.
func (p *page) begin(ctx context.Context, t *task, result outcome, do func(context.Context, *task) error) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.task.running() || (result == "") == (p.outcome == "") {
		return false
	}
	p.task, t.ended = t, make(chan bool, 1)

	go func() {
		err := do(ctx, t)
		if result != "" {
			result, err = p.settle(ctx, result, err)
		}

		p.mu.Lock()
		defer p.mu.Unlock()
		t.mu.Lock()
		defer t.mu.Unlock()
		if result != "" {
			p.outcome = result
		}
		t.over, t.err, p.lastUsed = true, err, time.Now()
		t.ended <- err == nil
	}()
	return true
}

// mica runs a command of this program, and adds its output to the task's. The error is the command's own message.
func (p *page) mica(ctx context.Context, t *task, env []string, args ...string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}

	own := new(task)
	c := exec.CommandContext(ctx, program, append([]string{"--config=" + p.config}, args...)...)
	c.Env, c.Stdout = append(os.Environ(), env...), io.MultiWriter(own, t)
	c.Stderr = c.Stdout
	if err = c.Run(); err == nil {
		return nil
	}

	if _, message, ok := strings.Cut("\n"+own.text(), "\nmica: "); ok {
		return errors.New(strings.TrimSpace(message))
	}
	return fmt.Errorf("mica %s: %w", args[0], err)
}
