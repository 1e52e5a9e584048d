// Package guestfiles reads files from snapshots with libguestfs. The host's kernel never sees a guest's file system.
// See "Reading files" in controlplane/backup/DESIGN.md.
package guestfiles

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/proto/agentpb"
)

// idleLimit is how long an appliance waits for the next request.
const idleLimit = 5 * time.Minute

// ErrNotInstalled means that this host lacks libguestfs.
var ErrNotInstalled = errors.New("libguestfs is not installed; install it with `apt install guestfish`")

// Installed returns ErrNotInstalled or nil.
func Installed() error {
	if _, err := exec.LookPath("guestfish"); err != nil {
		return ErrNotInstalled
	}
	return nil
}

// Host is what an appliance needs from its host.
type Host struct {
	// Dir is replaced by each appliance. It should be in memory, because it gets the blocks that replaying a journal changes.
	Dir      string
	Emulated bool // KVM is unavailable
	Log      *slog.Logger
	// Open returns a snapshot's disk, which is read until ctx ends.
	Open func(ctx context.Context, s *agentpb.ReadFiles_Snapshot) (blocks.Disk, error)
	// Lifetime ends an appliance that is still waiting for requests.
	Lifetime context.Context
}

// Reader answers one request at a time, and keeps the last request's appliance. The zero value is ready for use.
type Reader struct {
	once sync.Once
	turn chan struct{} // holds a value while the fields below are in use

	snapshots []string
	appliance *appliance
	close     func() // ends the appliance, and waits for that
	requests  int
}

// Read writes the response to a request, as agent.proto describes it. Canceling ctx ends the appliance, which may be stuck.
func (r *Reader) Read(ctx context.Context, h Host, in *agentpb.ReadFiles, w io.Writer) error {
	r.once.Do(func() { r.turn = make(chan struct{}, 1) })
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}

	var snapshots []string
	for _, s := range in.Snapshots {
		snapshots = append(snapshots, s.Id)
	}
	if r.appliance == nil || !slices.Equal(snapshots, r.snapshots) || !r.appliance.responds(ctx) {
		r.end()
		r.snapshots = snapshots
		if err := r.start(ctx, h, in); err != nil {
			r.end()
			return err
		}
	}

	defer r.endWhenIdle()
	defer context.AfterFunc(ctx, r.appliance.stop)()
	return r.appliance.answer(in, w)
}

func (a *appliance) responds(ctx context.Context) bool {
	defer context.AfterFunc(ctx, a.stop)()
	_, err := a.run("ping-daemon")
	return err == nil
}

// start serves the snapshots over NBD, and boots an appliance with them.
func (r *Reader) start(ctx context.Context, h Host, in *agentpb.ReadFiles) error {
	if err := errors.Join(os.RemoveAll(h.Dir), os.MkdirAll(h.Dir, 0o700)); err != nil {
		return err
	}
	var running sync.WaitGroup
	life, cancel := context.WithCancel(h.Lifetime)
	r.close = func() {
		cancel()
		running.Wait()
		_ = os.RemoveAll(h.Dir) // the next start tries again
	}

	disks := map[string]blocks.Disk{}
	for _, s := range in.Snapshots {
		disk, err := h.Open(life, s)
		if err != nil {
			return fmt.Errorf("open %s: %w", s.Id, err)
		}
		disks[s.Id] = disk
	}

	socket := filepath.Join(h.Dir, "nbd")
	l, err := blocks.Listen(socket)
	if err != nil {
		return err
	}
	server := &blocks.Server{Log: h.Log, Open: func(_ context.Context, name string) (blocks.Disk, error) {
		if disks[name] == nil {
			return nil, os.ErrNotExist
		}
		return disks[name], nil
	}}
	running.Go(func() { _ = server.Run(life, l) }) // the appliance's reads report a failure

	var env []string
	if h.Emulated {
		env = append(env, "LIBGUESTFS_BACKEND_SETTINGS=force_tcg")
	}
	g, err := startGuestfish(life, h.Dir, env...)
	if err != nil {
		return err
	}
	running.Go(func() { <-g.ended })

	r.appliance = &appliance{guestfish: g}
	defer context.AfterFunc(ctx, g.stop)()
	return r.appliance.launch(ctx, socket, r.snapshots)
}

func (r *Reader) end() {
	if r.close != nil {
		r.close()
	}
	r.appliance, r.close = nil, nil
}

// endWhenIdle ends the appliance unless another request comes in time.
func (r *Reader) endWhenIdle() {
	r.requests++
	last := r.requests
	time.AfterFunc(idleLimit, func() {
		r.turn <- struct{}{}
		defer func() { <-r.turn }()
		if r.requests == last {
			r.end()
		}
	})
}
