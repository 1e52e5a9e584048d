package cephnode

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/ceph"
)

// SharedDir has the files that belong to volumes. It exists only while CephFS is mounted.
const SharedDir = ceph.Mount + "/volumes"

// mountOf returns the daemon ceph-fuse with the user of a generation. Unlike the kernel's client, it can always be ended, and cannot
// deadlock with an OSD for memory. Its ID is its user, except in the first generation, for which earlier releases have stored no ID.
func mountOf(g ceph.Generation) daemon {
	if g == 0 {
		return daemon{Kind: "fuse"}
	}

	return daemon{Kind: "fuse", ID: g.FileUser()}
}

func (d daemon) isMount() bool { return d.Kind == "fuse" }

// mountCommand writes data back after about a second, because QEMU never flushes UEFI variables.
func mountCommand(d daemon) string {
	user := cmp.Or(d.ID, ceph.Generation(0).FileUser())
	return "ceph-fuse -f --id " + user + " --fuse_default_permissions=true --client_oc_max_dirty_age=0.1 " + ceph.Mount
}

// mount returns the ceph-fuse that this host has started, or else the one that it would start.
func (n *Node) mount() daemon {
	s := n.state.Load()
	if at := slices.IndexFunc(s.Daemons, daemon.isMount); at >= 0 {
		return s.Daemons[at]
	}

	return mountOf(s.KeyGeneration)
}

func isMounted(ctx context.Context) bool { return do(ctx, "mountpoint", "-q", ceph.Mount) == nil }

// remount replaces a mount that has the user of an earlier generation.
func (n *Node) remount(ctx context.Context) error {
	if old := n.mount(); old != mountOf(n.state.Load().KeyGeneration) {
		// The kernel refuses this while a file is open, so a guest that has just started keeps its UEFI variables.
		if isMounted(ctx) {
			if err := do(ctx, "umount", ceph.Mount); err != nil {
				return err
			}
		}
		if err := n.stop(ctx, old); err != nil {
			return err
		}
	}

	if err := n.prepareClient(ctx); err != nil {
		return err
	}

	n.problem.Store(new("")) // a probe may have found the gap between the two mounts
	return nil
}

// unmount detaches what a killed ceph-fuse has left. It fails if nothing is mounted.
func unmount() { _ = syscall.Unmount(ceph.Mount, syscall.MNT_DETACH) }

// prepareClient makes sure that guests can use Ceph on this host.
func (n *Node) prepareClient(ctx context.Context) error {
	if err := errors.Join(n.system.startGuardian(ctx), n.start(ctx, n.mount())); err != nil {
		return err
	}
	if err := await(ctx, n.mount(), isMounted); err != nil {
		return err
	}
	return errors.Join(do(ctx, "install", "-d", "-m", "711", SharedDir), do(ctx, "rbd", "--id", n.VolumeUser(), "ls", ceph.Pool))
}

// checkMount mounts CephFS again if Ceph has evicted this host, if ceph-fuse is stuck, or if the mount stays missing. It does not wait,
// because CephFS blocks while Ceph is down.
func (n *Node) checkMount(ctx context.Context) {
	if n.Storage() == "" {
		n.problem.Store(new(""))
		return
	}
	if since := n.probing.Load(); since != nil {
		if time.Since(*since) > time.Minute {
			n.problem.Store(new("CephFS does not answer"))
		}
		return
	}

	n.probing.Store(new(time.Now()))
	go func() {
		defer n.probing.Store(nil)
		err := unlessStuck(ctx, func() error { return probe(n.member().ID()) }, serverKeepsUp)
		broken := errors.Is(err, errStuck) || errors.Is(err, syscall.ESHUTDOWN) || errors.Is(err, syscall.ENOTCONN)
		// If only SharedDir is missing, the mount still works, and guests may have files open in it.
		missing := errors.Is(err, fs.ErrNotExist) && !isMounted(ctx)
		staysMissing := n.absence.note(missing, time.Now()) && serverKeepsUp(ctx)
		if (broken || staysMissing) && n.busy.TryLock() {
			defer n.busy.Unlock()
			n.log.Warn("mounting CephFS again", "err", err)
			// This fails all waiting requests. One of them can hold a kernel lock that keeps ceph-fuse from exiting.
			_ = syscall.Unmount(ceph.Mount, syscall.MNT_FORCE)
			err = errors.Join(err, n.system.restart(ctx, n.mount()))
		}
		problem := ""
		if errors.Is(err, fs.ErrNotExist) {
			problem = "CephFS is not mounted at " + ceph.Mount
		} else if err != nil {
			problem = "CephFS fails: " + err.Error()
		}
		n.problem.Store(&problem)
	}()
}

// mountPatience is how long ceph-fuse may run without a mount. A start takes seconds.
const mountPatience = time.Minute

// absence is the time since which CephFS has not been mounted. Nothing else restarts a ceph-fuse that runs without a mount.
type absence struct{ since time.Time }

// note records the result of a probe. It returns true once for each mountPatience that the mount is missing.
func (a *absence) note(missing bool, now time.Time) bool {
	switch {
	case !missing:
		a.since = time.Time{}
	case a.since.IsZero():
		a.since = now
	case now.Sub(a.since) >= mountPatience:
		a.since = now
		return true
	}
	return false
}

// Problem says why guests cannot start on this host, or returns "".
func (n *Node) Problem() string { return *n.problem.Load() }

// probe makes a request that no cache answers.
func probe(id string) error {
	path := filepath.Join(SharedDir, ".probe-"+id)
	if err := os.Mkdir(path, 0o700); err != nil && !errors.Is(err, fs.ErrExist) && !errors.Is(err, syscall.ENOSPC) {
		return err
	}
	return os.RemoveAll(path)
}

var errStuck = errors.New("ceph-fuse does not answer, although the metadata server does")

// The checks span two minutes, which is TCP's longest pause after a partition.
const (
	stuckChecks   = 5
	stuckInterval = 30 * time.Second
)

// unlessStuck returns the result of a request to CephFS, or errStuck if it keeps waiting although the server works. It waits through
// an outage of any length, because a new mount takes the open firmware files from running guests.
func unlessStuck(ctx context.Context, request func() error, serverWorks func(context.Context) bool) error {
	result := make(chan error, 1)
	go func() { result <- request() }()

	for passed := 0; passed < stuckChecks; {
		select {
		case err := <-result:
			return err
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(stuckInterval):
		}
		passed++
		if !serverWorks(ctx) || len(result) > 0 {
			passed = 0
		}
	}
	return errStuck
}

// serverKeepsUp reports whether this host reaches an active metadata server at which no request has waited for long.
func serverKeepsUp(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()

	var server struct {
		State string
		Ops   []struct{}
	}
	for _, command := range []string{"status", "dump_blocked_ops"} {
		text, err := run(ctx, "", "ceph", "tell", "mds.mica:0", command, "--format=json")
		if err != nil || json.Unmarshal([]byte(text), &server) != nil {
			return false
		}
	}
	return server.State == "up:active" && len(server.Ops) == 0
}
