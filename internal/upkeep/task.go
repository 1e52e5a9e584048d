package upkeep

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/child/systemd"
)

// A taskDir is JOB/TASK below Machine.Dir. The task's process locks it while it runs.
type taskDir string

// The files in a taskDir. The process of one release shares them with the Mica of another, so they must not change.
const (
	orderFile   = "order.json"
	outcomeFile = "outcome.json"
	outputFile  = "output"
	begunFile   = "begun"
	healthyFile = "healthy" // the new Mica has heard from the leader that it works
	revertFile  = "revert"  // why the previous package is being installed
)

// order is the input of a task's process.
type order struct {
	Task    Task     `json:"task"`
	Boot    string   `json:"boot"`
	Process string   `json:"process"` // of the Mica that accepted the task
	Command []string `json:"command,omitempty"`
	Package string   `json:"package,omitempty"`

	// A shutdown runs StopGuests until GuestsEnd, and Command no later than PowerOffAt.
	StopGuests []string  `json:"stop_guests,omitempty"`
	GuestsEnd  time.Time `json:"guests_end,omitzero"`
	PowerOffAt time.Time `json:"power_off_at,omitzero"`
	End        time.Time `json:"end,omitzero"`
}

func (d taskDir) path(name string) string { return filepath.Join(string(d), name) }

func (d taskDir) has(name string) bool {
	_, err := os.Stat(d.path(name))
	return err == nil
}

func (d taskDir) read(name string, value any) error {
	text, err := os.ReadFile(d.path(name))
	if err != nil {
		return err
	}
	return json.Unmarshal(text, value)
}

func (d taskDir) write(name string, value any) error {
	text, err := json.Marshal(value)
	if err != nil {
		return err
	}
	return atomicfile.Write(d.path(name), text, 0o600)
}

// busy reports whether the task's process runs.
func (d taskDir) busy() bool {
	lock, err := filelock.Try(string(d), os.O_RDONLY)
	if err == nil {
		_ = lock.Close()
	}
	return errors.Is(err, filelock.ErrLocked)
}

// settleTime is how long a new Mica must have run before its installation counts as good.
const settleTime = 10 * time.Second

// advance returns a task's outcome, and starts its process if necessary.
func (m *Machine) advance(ctx context.Context, in Request, s Status) (out Outcome, err error) {
	if !ids.Valid(ids.Job, in.Job) || !slices.Contains([]Task{Hook, Reboot, Prepare, Install}, in.Task) {
		return out, fmt.Errorf("this release cannot run the task %q of the job %q", in.Task, in.Job)
	}
	d := taskDir(filepath.Join(m.Dir, in.Job, string(in.Task)))
	boot, err := m.bootID()
	if err != nil {
		return out, err
	}

	var o order
	if err = d.read(orderFile, &o); errors.Is(err, fs.ErrNotExist) {
		return m.begin(ctx, d, in, s, boot)
	} else if err != nil {
		return out, err
	}

	busy := d.busy() // before the outcome is read, because the process may end in between
	switch err = d.read(outcomeFile, &out); {
	case in.Task == Reboot && o.Boot != boot:
		return Outcome{Done: true}, nil
	case in.Task == Reboot && err == nil && out.Failure == "":
		return Outcome{}, nil // the machine is about to shut down
	case !errors.Is(err, fs.ErrNotExist):
		return out, err
	case !busy:
		return out, m.start(ctx, d)
	case in.Task == Install && in.Healthy && time.Since(started) > settleTime && o.Process != process && RunsInstalledProgram():
		return out, d.write(healthyFile, process)
	}
	return out, nil
}

// begin records a new task, and starts it.
func (m *Machine) begin(ctx context.Context, d taskDir, in Request, s Status, boot string) (Outcome, error) {
	o := order{Task: in.Task, Boot: boot, Process: process}
	switch in.Task {
	case Hook:
		if s.Hook == "" || s.BadHook != "" {
			return Outcome{Done: true, Failure: s.BadHook}, nil
		}
		o.Command = []string{s.Hook}
	case Reboot:
		if s.CannotReboot != "" {
			return Outcome{Done: true, Failure: s.CannotReboot}, nil
		}
		o.Command = []string{"/bin/sh", "-c", m.RebootCommand}
	default:
		if have, err := m.download(in.Digest); !have {
			return Outcome{}, err
		}
		o.Package = m.packagePath(in.Digest)
	}

	if err := m.clearEarlierJobs(in.Job); err != nil {
		return Outcome{}, err
	}
	if err := os.MkdirAll(string(d), 0o700); err != nil {
		return Outcome{}, err
	}

	// A reboot that is forgotten would be repeated.
	err := errors.Join(d.write(orderFile, o), atomicfile.SyncDir(d.path("..")), atomicfile.SyncDir(m.Dir), atomicfile.SyncDir(filepath.Dir(m.Dir)))
	if err != nil {
		return Outcome{}, err
	}
	return Outcome{}, m.start(ctx, d)
}

// clearEarlierJobs deletes the files of other jobs. It fails while one of their tasks still runs.
func (m *Machine) clearEarlierJobs(job string) error {
	jobs, _ := os.ReadDir(m.Dir) // it may not exist yet
	for _, j := range jobs {
		if j.Name() == job || !ids.Valid(ids.Job, j.Name()) {
			continue
		}
		for _, task := range []Task{Hook, Reboot, Prepare, Install} {
			if taskDir(filepath.Join(m.Dir, j.Name(), string(task))).busy() {
				return fmt.Errorf("the task %q of the earlier job %s is still running", task, j.Name())
			}
		}
		if err := os.RemoveAll(filepath.Join(m.Dir, j.Name())); err != nil {
			return err
		}
	}
	return nil
}

// start starts a task's process, and returns an error if the one before it has failed. The process runs this release, even when
// the program's file has been replaced.
func (m *Machine) start(ctx context.Context, d taskDir) (earlier error) {
	daemon := child.Daemon{Description: "maintenance task " + filepath.Base(string(d)), Dir: string(d)}
	if m.task == d {
		select {
		case err := <-m.exited:
			if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.Exited() {
				earlier = fmt.Errorf("its task has failed: %.400s", cmp.Or(daemon.Read(child.LogFile), "check the free space in "+m.Dir))
			}
		default:
			return nil // it has not taken its lock yet
		}
	}

	m.task = ""
	c, err := daemon.Command(ctx, systemd.Host{}, fmt.Sprintf("/proc/%d/exe", os.Getpid()), "upkeep")
	if err != nil {
		return err
	}
	c.Env = child.Self("", nil, "DPKG_", "HOME=", "LANG=").Env
	if m.exited, err = daemon.Start(c); err != nil {
		return err
	}
	m.task = d
	return earlier
}

// Main is the process of the task in the working directory. Starting it twice does no harm.
func Main(ctx context.Context) error {
	dir, err := os.Getwd()
	if err != nil {
		return err
	}
	return taskDir(dir).main(ctx)
}

func (d taskDir) main(ctx context.Context) error {
	lock, err := filelock.Wait(string(d), os.O_RDONLY)
	if err != nil {
		return err
	}
	defer lock.Close()

	var o order
	if err := d.read(orderFile, &o); err != nil || d.has(outcomeFile) {
		return err
	}
	out := Outcome{Done: true}
	err = d.perform(ctx, o)
	if ctx.Err() != nil {
		return ctx.Err() // the machine is shutting down, and the next process decides
	}
	if err != nil {
		out.Failure = err.Error()
	}
	return d.write(outcomeFile, out)
}

func (d taskDir) perform(ctx context.Context, o order) error {
	switch {
	case o.Task == shutDown:
		return d.shutDown(ctx, o)
	case o.Task == Prepare:
		return d.prepare(ctx, o.Package)
	case o.Task == Install:
		return d.install(ctx, o.Package)
	case d.has(begunFile) && o.Task == Reboot:
		return nil
	case d.has(begunFile):
		return fmt.Errorf("%s was interrupted, for example by a reboot; its output is in %s", o.Command[0], d.path(outputFile))
	}

	if err := d.write(begunFile, time.Now()); err != nil {
		return err
	}
	return d.run(o.Command...)
}

// run runs a command, and appends its output to the task's. It is never killed, because it may be changing packages.
func (d taskDir) run(args ...string) error {
	log, err := os.OpenFile(d.path(outputFile), os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	from, _ := log.Seek(0, io.SeekEnd)

	c := exec.Command(args[0], args[1:]...)
	c.Dir, c.Stdout, c.Stderr, c.Env = "/", log, log, append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
	if err = c.Run(); err == nil {
		return nil
	}

	const shown = 400
	end, _ := log.Seek(0, io.SeekEnd)
	tail, _ := io.ReadAll(io.NewSectionReader(log, max(from, end-shown), shown))
	return fmt.Errorf("%s: %w: %q (the whole output is in %s)", args[0], err, oneLine(string(tail)), log.Name())
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// output returns what a command prints. An error contains its messages.
func output(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, args[0], args[1:]...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("%s: %w: %.400s", filepath.Base(args[0]), err, oneLine(string(exit.Stderr)))
	}
	return string(out), err
}
