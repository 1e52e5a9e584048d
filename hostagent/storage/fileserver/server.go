package fileserver

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/backoff"
)

// Main runs `mica nfs` with the arguments that follow those words.
func Main(ctx context.Context, args []string) error {
	switch {
	case len(args) == 1 && args[0] == "disk":
		return runBridge()
	case len(args) == 1 && args[0] == "jail" && os.Getpid() == 1:
		return execGanesha()
	case len(args) < 2 || args[0] != "serve":
		return errors.New("only the agent starts this command")
	}

	// The children inherit this. When memory is short, they then do not wait for the pages that only they can write. A container
	// may lack the capability.
	_, _, _ = syscall.AllThreadsSyscall6(unix.SYS_PRCTL, unix.PR_SET_IO_FLUSHER, 1, 0, 0, 0, 0)

	// Ganesha needs a file descriptor for each file that a client has open. Go would give children the usual 1,024.
	if limit := new(syscall.Rlimit); syscall.Getrlimit(syscall.RLIMIT_NOFILE, limit) == nil {
		limit.Cur = min(limit.Max, 1<<16)
		_ = syscall.Setrlimit(syscall.RLIMIT_NOFILE, limit)
	}

	unix.Umask(0o022)
	if err := os.Chdir(args[1]); err != nil {
		return err
	}
	control, err := net.Listen("unix", controlSocket)
	if err != nil {
		return err
	}
	defer control.Close()

	s := new(server)
	go s.answer(control)
	s.supervise(ctx)
	return nil
}

// server is the state of a `mica nfs serve` process.
type server struct {
	mu     sync.Mutex
	spec   Spec
	status Status
}

func (s *server) wanted() Spec {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.spec
}

func (s *server) report(status Status) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status = status
}

// fail reports an error. It also gives up a disk in Ceph, so that the agent must prove its right to that disk again: another host
// may have blocklisted this one, and a new connection would not be on the list.
func (s *server) fail(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.status = (Status{Problem: err.Error()})
	if s.spec.Disk.Ceph != nil {
		s.spec.Disk = Disk{}
	}
}

// answer takes the agent's requests.
func (s *server) answer(control net.Listener) {
	accept(control, func(c net.Conn) {
		var spec Spec
		if json.NewDecoder(c).Decode(&spec) != nil {
			return
		}

		s.mu.Lock()
		spec.Disk = cmp.Or(s.spec.Disk, spec.Disk)
		s.spec = spec
		status := s.status
		s.mu.Unlock()

		status.SizeGiB = spec.Disk.SizeGiB
		if _, err := os.Stat(stallFile); err == nil {
			status.Problem = "the host's storage is full: clients wait until it has free space"
		}
		_ = json.NewEncoder(c).Encode(status) // the agent asks again
	})
}

// tick is how often a server compares itself with its Spec.
const tick = 200 * time.Millisecond

// supervise serves until ctx ends. After any failure it starts again from the volume, as after a power cut.
func (s *server) supervise(ctx context.Context) {
	// Clients recognize a restart by Ganesha's start time in seconds, and only then repeat their uncommitted writes.
	pauses := backoff.Between(time.Second, 30*time.Second)

	for failures := 1; backoff.Sleep(ctx, pauses.After(failures)); {
		spec, began := s.wanted(), time.Now()
		if spec.Disk.Path == "" {
			continue
		}

		err := inPrivateNamespaces(func() error { return s.serve(ctx, spec) })
		if err == nil || time.Since(began) > time.Minute {
			failures = 0
		}
		failures++
		if err != nil && ctx.Err() == nil {
			slog.Error("the file server has failed", "err", err)
			s.fail(err)
		}
	}
}

// serve mounts the disk and serves it, until ctx ends, the export changes, or something fails.
func (s *server) serve(ctx context.Context, spec Spec) error {
	device, err := openDevice(ctx, spec.Disk)
	defer device.close()
	if err != nil {
		return err
	}

	if err := buildJail(spec.Export); err != nil {
		return fmt.Errorf("prepare the root directory of Ganesha: %w", err)
	}
	defer func() { _ = unix.Unmount(mountPoint, 0) }() // after a failure, the next mount replays the journal
	if err := mountExt4(ctx, device.loop, spec.Format); err != nil {
		return err
	}

	nfs, err := startGanesha(ctx)
	defer nfs.stop(syscall.SIGKILL) // after SIGTERM it would not let its clients reclaim their locks
	if err != nil {
		return err
	}
	clients, err := newRelay(device.bridge.alive)
	if err != nil {
		return err
	}
	defer clients.close()
	defer s.report(Status{})

	for want := spec; want.Export == spec.Export && ctx.Err() == nil; want = s.wanted() {
		used, err := usedBytes(device.loop)
		if err := cmp.Or(device.qemu.failure(), device.bridge.failure(), nfs.failure(), err); err != nil {
			return err
		}

		status := Status{Serving: true, UsedBytes: used}
		if err := clients.listen(want.Namespaces); err != nil {
			status.Problem = err.Error()
		}
		s.report(status)
		backoff.Sleep(ctx, tick)
	}
	return nil
}

// inPrivateNamespaces runs fn on a thread with new mount and network namespaces. The thread ends afterwards, which removes them.
func inPrivateNamespaces(fn func() error) error {
	result := make(chan error)
	go func() {
		runtime.LockOSThread()
		if unix.Gettid() == unix.Getpid() { // Go never ends the main thread
			defer runtime.UnlockOSThread()
			result <- inPrivateNamespaces(fn)
			return
		}

		err := unix.Unshare(unix.CLONE_NEWNS | unix.CLONE_NEWNET)
		if err == nil {
			err = unix.Mount("", "/", "", unix.MS_SLAVE|unix.MS_REC, "")
		}
		if err == nil {
			err = fn()
		}
		result <- err
	}()
	return <-result
}
