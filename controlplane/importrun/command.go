package importrun

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/guest/machine"
)

const (
	// keptOutput and keptAnswer bound what is kept of a run's output, and of a list or a plan.
	keptOutput = 16 << 10
	keptAnswer = 8 << 20

	// questionLimit is how long a list or a plan may take.
	questionLimit = 5 * time.Minute
	// stopLimit is how long a command may clean up before it is killed.
	stopLimit = 15 * time.Second
)

// tail keeps the last bytes that were written to it.
type tail struct {
	limit int

	mu   sync.Mutex
	kept []byte
}

func (t *tail) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()

	t.kept = append(t.kept, b...)
	t.kept = t.kept[max(0, len(t.kept)-t.limit):]
	return len(b), nil
}

func (t *tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return string(bytes.ToValidUTF8(t.kept, nil))
}

// command is a call of mica.
type command struct {
	args     []string // they begin with the subcommand
	password string   // for --password-file
}

// importCommand returns the call of `mica import` for a request.
func (s *Service) importCommand(in Request, flags ...string) (command, error) {
	args, err := in.arguments()
	if err != nil {
		return command{}, err
	}
	ssh, err := s.sshFlags(in.Source)
	if err != nil {
		return command{}, err
	}
	return command{args: slices.Concat([]string{"import"}, flags, ssh, args), password: in.Password}, nil
}

// execute runs mica until it exits or ctx ends. The child has no terminal and no input, and dies with the server.
func (s *Service) execute(ctx context.Context, call command, stdout, stderr io.Writer) error {
	args := call.args
	if call.password != "" {
		file, release, err := s.passwordFile(call.password)
		if err != nil {
			return err
		}
		defer release()
		args = slices.Concat(args[:1], []string{"--password-file=" + file}, args[1:])
	}

	c := s.Command(args)
	c.Stdout, c.Stderr, c.WaitDelay = stdout, stderr, time.Second
	worker, err := child.StartWorker(c, c.Wait)
	if err != nil {
		return err
	}

	select {
	case <-worker.Exited:
	case <-ctx.Done():
		_ = worker.Signal(syscall.SIGTERM) // it may just have exited
		kill := time.AfterFunc(stopLimit, func() { _ = worker.Kill() })
		<-worker.Exited
		kill.Stop()
	}

	if errors.Is(worker.Err, exec.ErrWaitDelay) { // the command has succeeded, and a helper still has its output open
		return nil
	}
	return worker.Err
}

// ask runs a short command, and returns its standard output. An error has the command's own message.
func (s *Service) ask(ctx context.Context, call command) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, questionLimit)
	defer cancel()
	select {
	case s.questions <- struct{}{}:
		defer func() { <-s.questions }()
	case <-ctx.Done():
		return "", ctx.Err()
	}

	stdout, stderr := &tail{limit: keptAnswer}, &tail{limit: keptOutput}
	if err := s.execute(ctx, call, stdout, stderr); err != nil {
		return stdout.String(), apierr.WithStatus(http.StatusConflict, "ImportFailed", "%s", reason(stderr.String(), err))
	}
	return stdout.String(), nil
}

// reason returns the error that mica has printed last, or else says how the process ended.
func reason(output string, exit error) string {
	const prefix = "\nmica: "
	output = "\n" + output
	if n := strings.LastIndex(output, prefix); n >= 0 {
		return cmp.Or(strings.TrimSpace(output[n+len(prefix):]), exit.Error())
	}
	return fmt.Sprintf("mica import has ended unexpectedly (%v)", exit)
}

// Machine is an element of the output of `mica import --list --json`.
type Machine struct {
	Source     string           // the source's name for the machine
	Machine    *machine.Machine `json:",omitempty"`
	InstanceID string           `json:"InstanceId,omitempty"` // of an earlier import
	Error      string           `json:",omitempty"`           // why it cannot be imported now
}

// Machines lists a source's machines.
func (s *Service) Machines(ctx context.Context, source Source) ([]Machine, error) {
	call, err := s.importCommand(Request{Source: source}, "--list", "--json")
	if err != nil {
		return nil, err
	}
	text, err := s.ask(ctx, call)
	if err != nil {
		return nil, err
	}

	var all []Machine
	if err := json.Unmarshal([]byte(text), &all); err != nil {
		return nil, fmt.Errorf("read the list of machines: %w", err)
	}
	return all, nil
}

// Plan is the result of a dry run.
type Plan struct {
	Text string `json:"text"`
	// Obstacle says why the import would fail.
	Obstacle string `json:"obstacle,omitempty"`
}

// Plan runs `mica import --dry-run`.
func (s *Service) Plan(ctx context.Context, in Request) (Plan, error) {
	call, err := s.importCommand(in, "--dry-run")
	if err != nil {
		return Plan{}, err
	}

	text, err := s.ask(ctx, call)
	if err != nil {
		return Plan{Text: text, Obstacle: apierr.From(err).Message}, nil
	}
	return Plan{Text: text}, nil
}
