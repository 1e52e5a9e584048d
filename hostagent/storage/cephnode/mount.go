package cephnode

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/ceph"
)

// SharedDir has the files that belong to volumes. It exists only while CephFS is mounted.
const SharedDir = ceph.Mount + "/volumes"

// mount is the daemon ceph-fuse. Unlike the kernel's client, it can always be ended, and cannot deadlock with an OSD for memory.
var mount = daemon{Kind: "fuse"}

// unmount detaches what a killed ceph-fuse has left. It fails if nothing is mounted.
func unmount() { _ = syscall.Unmount(ceph.Mount, syscall.MNT_DETACH) }

// prepareClient makes sure that guests can use Ceph on this host.
func (n *Node) prepareClient(ctx context.Context) error {
	if err := errors.Join(n.system.startGuardian(ctx), n.start(ctx, mount)); err != nil {
		return err
	}
	if err := await(ctx, mount, func(ctx context.Context) bool { return do(ctx, "mountpoint", "-q", ceph.Mount) == nil }); err != nil {
		return err
	}
	return errors.Join(do(ctx, "install", "-d", "-m", "711", SharedDir), do(ctx, "rbd", "--id", ceph.User, "ls", ceph.Pool))
}

// checkMount mounts CephFS again if Ceph has evicted this host, or if ceph-fuse is stuck. It does not wait, because CephFS blocks
// while Ceph is down.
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
		if (errors.Is(err, errStuck) || errors.Is(err, syscall.ESHUTDOWN) || errors.Is(err, syscall.ENOTCONN)) && n.busy.TryLock() {
			defer n.busy.Unlock()
			n.log.Warn("mounting CephFS again", "err", err)
			if errors.Is(err, errStuck) {
				// This fails all waiting requests. One of them can hold a kernel lock that keeps ceph-fuse from exiting.
				_ = syscall.Unmount(ceph.Mount, syscall.MNT_FORCE)
			}
			err = errors.Join(err, n.system.restart(ctx, mount))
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
		if passed++; !serverWorks(ctx) || len(result) > 0 {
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
