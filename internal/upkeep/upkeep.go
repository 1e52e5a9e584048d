// Package upkeep is a machine's part in maintenance and upgrades: it runs the owner's hook, reboots, shuts down, and installs Mica's package.
// The leader's part, and the design, are in controlplane/maintenance.
package upkeep

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// A Request asks a machine for its Status, and possibly to run a task. Requests and replies travel as JSON between different releases.
type Request struct {
	Job  string `json:"job,omitempty"`
	Task Task   `json:"task,omitempty"` // it runs only once for a job, however often it is requested

	// Digest is the SHA-256 of the package that Prepare downloads.
	Digest string `json:"digest,omitempty"`
	// Healthy tells Install that the leader sees nothing wrong with the machine.
	Healthy bool `json:"healthy,omitempty"`
	// Packaging asks for the Status fields about the package.
	Packaging bool `json:"packaging,omitempty"`
	// Shutdown is the only thing that a request of `mica cluster shutdown` has, besides Job.
	Shutdown *ShutdownOrder `json:"shutdown,omitempty"`
}

// A Task is work that outlives the Mica process that started it.
type Task string

// The tasks.
const (
	Hook    Task = "hook"
	Reboot  Task = "reboot"
	Prepare Task = "prepare" // download and check a package, and pack the installed one
	Install Task = "install" // install the prepared package, and return to the previous one if Mica does not come up

	shutDown Task = "shutdown" // requested with Request.Shutdown
)

// Reply is the answer to a Request.
type Reply struct {
	Status
	Outcome
	// Shutdown answers Request.Shutdown. A release without that feature leaves it out.
	Shutdown *ShutdownStatus `json:"shutdown,omitempty"`
}

// Outcome is the state of a task.
type Outcome struct {
	Done    bool   `json:"done,omitempty"`
	Failure string `json:"failure,omitempty"`
}

// Status says what a machine can do.
type Status struct {
	// Process identifies the Mica process. A server and a host with the same value are one `mica up`.
	Process string `json:"process"`
	Arch    string `json:"arch"` // as in Debian

	Hook         string `json:"hook,omitempty"` // its path, if there is one
	BadHook      string `json:"bad_hook,omitempty"`
	CannotReboot string `json:"cannot_reboot,omitempty"`

	Package       string `json:"package,omitempty"` // the installed version
	CannotUpgrade string `json:"cannot_upgrade,omitempty"`
}

// DefaultHook is run if it exists, and no other hook is set.
const DefaultHook = "/etc/mica/maintenance-hook"

// Machine answers the leader's requests.
type Machine struct {
	Dir    string // survives a reboot
	RunDir string // does not

	Hook            string // may be empty
	RebootCommand   string // for sh; may be empty
	PowerOffCommand string // for sh; may be empty
	// StopGuestsCommand stops all guests within the time of a further argument --within. It is empty on a machine without guests.
	StopGuestsCommand []string
	// StopStorage runs the stage StopClients or StopCeph. It may be nil.
	StopStorage func(context.Context, Stage)
	// Fetch downloads a package from the servers.
	Fetch func(ctx context.Context, digest string) (io.ReadCloser, error)

	mu            sync.Mutex
	downloads     map[string]chan error // by digest
	downloadError error
	task          taskDir // whose process was started last
	exited        <-chan error
}

var process, started = rand.Text(), time.Now()

// ServeJSON is Serve for an encoded request.
func (m *Machine) ServeJSON(ctx context.Context, request []byte) ([]byte, error) {
	if m == nil {
		return nil, errors.New("this agent has no machine to maintain")
	}
	var in Request
	if err := json.Unmarshal(request, &in); err != nil {
		return nil, err
	}
	out, err := m.Serve(ctx, in)
	if err != nil {
		return nil, err
	}
	return json.Marshal(out)
}

// Serve answers a request without waiting for its task. After an error, the request may be repeated.
func (m *Machine) Serve(ctx context.Context, in Request) (out Reply, err error) {
	m.mu.Lock()
	defer m.mu.Unlock()

	out.Status = m.status()
	if in.Packaging {
		if out.Package, err = runningPackage(ctx); err != nil {
			out.CannotUpgrade = err.Error()
		}
	}
	if in.Shutdown != nil {
		out.Shutdown, err = m.serveShutdown(ctx, in.Job, *in.Shutdown)
		return out, err
	}
	if in.Task == "" {
		return out, nil
	}
	out.Outcome, err = m.advance(ctx, in, out.Status)
	return out, err
}

func (m *Machine) status() Status {
	s := Status{Process: process, Arch: runtime.GOARCH}
	if m.RebootCommand == "" {
		s.CannotReboot = "it does not run Mica as a systemd service, so it needs the setting reboot-command"
	}

	_, err := os.Lstat(m.Hook)
	if m.Hook == "" || (m.Hook == DefaultHook && errors.Is(err, fs.ErrNotExist)) {
		return s
	}
	s.Hook = m.Hook
	if err := checkHook(m.Hook); err != nil {
		s.BadHook = fmt.Sprintf("its hook %s %v", m.Hook, err)
	}
	return s
}

// checkHook finds the usual mistakes before any guest is moved.
func checkHook(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return fmt.Errorf("cannot be read: %w", errors.Unwrap(err))
	}
	defer f.Close()
	if _, err := exec.LookPath(path); err != nil {
		return errors.New("is not an executable file; use chmod +x")
	}

	head, err := io.ReadAll(io.LimitReader(f, 256))
	switch line, _, _ := strings.Cut(string(head), "\n"); {
	case err != nil || strings.HasPrefix(line, "\x7fELF"):
		return err
	case !strings.HasPrefix(line, "#!"):
		return errors.New("must begin with a line such as #!/bin/sh, without a byte order mark")
	case strings.HasSuffix(line, "\r"):
		return errors.New("has Windows line endings; save it with Unix line endings")
	}
	return nil
}

// bootID returns a value that changes with each boot. A container's restart leaves the kernel's ID, but empties RunDir.
func (m *Machine) bootID() (string, error) {
	kernel, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	if err != nil {
		return "", err
	}

	path := filepath.Join(m.RunDir, "upkeep-boot")
	mark, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		mark = []byte(rand.Text())
		err = atomicfile.Replace(path, mark, 0o600)
	}
	return string(kernel) + string(mark), err
}
