package instance

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

// Over SSH, mica exec sends the guest the same scripts as Run Command does. The command therefore has the same
// environment, timeout and output, survives a lost connection, and runs at most once.

// rootReady is printed by the guest's root shell before it reads a script. Without it, nothing was sent.
const rootReady = "mica-exec-ready"

// rootShell is the remote command. Alpine has doas instead of sudo.
var rootShell = "sh -c " + guestexec.Quote(`set -- sh -c "echo; echo `+rootReady+`; exec sh"; `+
	`if [ "$(id -u)" = 0 ]; then exec "$@"; elif command -v sudo >/dev/null; then exec sudo -n -H "$@"; else exec doas -n "$@"; fi`)

// maxSSHAnswer is more than the scripts print, and limits what a guest can make this process store.
const maxSSHAnswer = 4 << 20

// A loginError means that SSH did not get a root shell, so the command was not sent.
type loginError struct{ reason string }

func (e *loginError) Error() string { return e.reason }

func (e *loginError) booting() bool { return isBooting(e.reason) }

// errDisconnected means that the connection ended after the command was sent.
var errDisconnected = errors.New("the SSH connection was lost")

func newCommandID() string { return "ssh-" + strings.ToLower(rand.Text()) }

func (e *execution) mayUseSSH() bool {
	i := e.instance
	return (ptr.Val(i.KeyName) != "" || e.ssh.identity != "") && ptr.Val(i.Platform) != model.PlatformWindows
}

// runOverSSH runs the command under an ID, and prints its output. It returns a *loginError only if the command was
// never sent.
func (e *execution) runOverSSH(id string) error {
	ctx := e.cmd.Context()
	step, err := e.step(id)
	if err != nil {
		return err
	}
	t, err := findSSHTarget(e.cmd, *e.instance.InstanceId, false)
	if err != nil {
		return &loginError{err.Error()}
	}
	argv, err := t.prepare(e.cmd, e.ssh)
	if err != nil {
		return &loginError{err.Error()}
	}
	argv = append(argv, "-T", "-o", "PreferredAuthentications=publickey", "-o", "ConnectTimeout=10",
		"-o", "ServerAliveInterval=15", "-o", "ControlMaster=no", t.address, rootShell)

	start := untilEnded(guest.StepScript(id+".0", guest.Start, step, execStdoutLimit))
	output, err := asRoot(ctx, argv, start)
	if _, unsent := errors.AsType[*loginError](err); unsent {
		return cmp.Or(ctx.Err(), err)
	}
	output, err = e.reconnect(argv, start, output, err)

	if ctx.Err() != nil {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 30*time.Second)
		defer cancel()
		if _, err = asRoot(ctx, argv, guest.StepScript(id+".0", guest.Cancel, step, 0)); err == nil {
			return fmt.Errorf("command %s is being cancelled", id)
		}
	}
	if err != nil { // not wrapped, because a failed login is no longer proof that nothing ran
		return fmt.Errorf("command %s may still be running: %v", id, err)
	}

	answer, err := guest.ParseAnswer(output, execStdoutLimit)
	if err != nil {
		return fmt.Errorf("command %s: %w", id, err)
	}
	return e.report(id, resultOf(answer))
}

// reconnect repeats a script whose connection was lost, as when the command restarts the guest's network. It returns
// any other result unchanged.
func (e *execution) reconnect(argv []string, script string, output []byte, err error) ([]byte, error) {
	var lost time.Time
	for {
		failed, unsent := errors.AsType[*loginError](err)
		if errors.Is(err, errDisconnected) {
			lost = time.Now()
		} else if !unsent || !failed.booting() || time.Since(lost) > e.ssh.wait {
			return output, err
		}
		if !backoff.Sleep(e.cmd.Context(), time.Second) {
			return nil, err
		}
		output, err = asRoot(e.cmd.Context(), argv, script)
	}
}

// step fills in Run Command's document as the server does, including references such as {{ssm:NAME}}.
func (e *execution) step(id string) (document.Step, error) {
	kind, content, _ := document.Builtin(execDocument)
	d, err := document.Parse(kind, "YAML", content)
	if err != nil {
		return document.Step{}, err
	}
	steps, err := d.Steps(document.Given{Values: e.parameters()}, e.parameter)
	if err != nil {
		return document.Step{}, err
	}

	steps[0].Exports += fmt.Sprintf("export AWS_SSM_INSTANCE_ID=%s AWS_SSM_REGION_NAME=%s SSM_COMMAND_ID=%s\n",
		guestexec.Quote(*e.instance.InstanceId), guestexec.Quote(e.api.Region), guestexec.Quote(id))
	return steps[0], nil
}

func (e *execution) parameter(name string) (string, error) {
	out, err := client.Do(e.cmd.Context(), e.api.Client, &ssm.GetParametersRequest{Names: []string{name}})
	switch {
	case err != nil:
		return "", fmt.Errorf("cannot read the parameter %s: %w", name, err)
	case len(out.Parameters) == 0:
		return "", fmt.Errorf("the Parameter Store has no parameter %s", name)
	case ptr.Val(out.Parameters[0].Type) == ssm.ParameterTypeSecureString:
		return "", fmt.Errorf("%s is a SecureString; read it in the guest, with the instance's role", name)
	}
	return ptr.Val(out.Parameters[0].Value), nil
}

// untilEnded returns a script that repeats a step's script until the step has ended, and prints the last answer.
func untilEnded(step string) string {
	return "step() {\n" + step + "\n}\n" +
		`while answer=$(step) || exit; [ "$answer" = ` + guest.Running + ` ]; do sleep 0.3 2>/dev/null || sleep 1; done` + "\n" +
		`printf '%s\n' "$answer"`
}

// resultOf converts the answer about a step that has ended.
func resultOf(a guest.Answer) execResult {
	r := execResult{code: a.Code, stdout: guest.Clip(a.Stdout, execStdoutLimit), stderr: guest.Clip(a.Stderr, execStderrLimit)}
	switch a.State {
	case guest.Exited:
		r.status = cli.Either(a.Code == 0, "Success", "Failed")
	case guest.TimedOut:
		r.status = "ExecutionTimedOut"
	case guest.Cancelled:
		r.status = "Cancelled"
	case guest.Absent:
		r.status = "DeliveryTimedOut"
	default:
		r.status = "Failed"
		r.stderr += "The step ended without a result, for example because the guest restarted. It was not run again.\n"
	}
	return r
}

// asRoot runs a script through ssh, whose remote command is rootShell, and returns the script's output. The script
// travels as standard input, because the guest's users can read command lines.
func asRoot(ctx context.Context, argv []string, script string) ([]byte, error) {
	ssh := exec.CommandContext(ctx, argv[0], argv[1:]...)
	var stderr bytes.Buffer
	ssh.Stderr, ssh.WaitDelay = &stderr, time.Second
	stdin, inErr := ssh.StdinPipe()
	stdout, outErr := ssh.StdoutPipe()
	if err := cmp.Or(inErr, outErr, ssh.Start()); err != nil {
		return nil, &loginError{err.Error()}
	}

	// The user's login scripts may print something first.
	in, sent := bufio.NewReader(io.LimitReader(stdout, maxSSHAnswer)), false
	for err := error(nil); !sent && err == nil; {
		var line string
		line, err = in.ReadString('\n')
		sent = line == rootReady+"\n"
	}
	if sent { // the shell reads the whole group before it runs any of it, and the exit status reports a failed write
		_, _ = io.WriteString(stdin, "{\n"+script+"\n} </dev/null\n")
	}
	_ = stdin.Close()
	output, _ := io.ReadAll(in)
	_ = stdout.Close()

	err := ssh.Wait()
	said := cmp.Or(sshReason(stderr.String()), fmt.Sprint(err))
	switch {
	case !sent:
		return nil, &loginError{said}
	case ssh.ProcessState.ExitCode() > 128: // ssh itself failed, or a shutdown ended the shell with a signal
		return nil, fmt.Errorf("%w: %s", errDisconnected, said)
	case err != nil:
		return nil, fmt.Errorf("a script failed in the guest: %s", said)
	}
	return output, nil
}

// sshReason reduces what ssh has printed to one line.
func sshReason(stderr string) string {
	lines := slices.DeleteFunc(strings.Split(stderr, "\n"), func(line string) bool {
		return strings.HasPrefix(line, "Warning: Permanently added")
	})
	text := strings.Join(strings.Fields(strings.Join(lines, " ")), " ")
	return guestexec.Printable(text[max(0, len(text)-600):], 600)
}
