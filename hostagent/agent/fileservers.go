package agent

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/fileserver"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/loop"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// FileServers runs the NFS servers of file systems. See fileserver.Servers.
type FileServers interface {
	hypervisor.Backuper
	Installed() bool
	List() (volumes []string)
	Runs(volume string) bool
	Start(ctx context.Context, volume, domain string) error
	Serve(volume string, spec fileserver.Spec) (fileserver.Status, error)
	Stop(volume string) error
}

// fileSystems keeps the servers of this host's file systems as they are assigned. Its keys are volumes.
type fileSystems struct {
	a      *Agent
	loop   *loop.Loop[string]
	states sync.Map // *fileState
}

// fileState is what this process remembers about a volume's server.
type fileState struct {
	ticket     int64
	expires    time.Duration // of the ticket, on the clock of guardian.Now
	problem    string
	guarded    bool
	guardRound int64 // of the Guard that guarded follows
	tidy       bool  // no backup of an earlier agent is under way

	usedBytes int64
	measured  time.Time
}

func newFileSystems(a *Agent) *fileSystems {
	f := &fileSystems{a: a}
	f.loop = &loop.Loop[string]{
		Name: "file system", Do: f.do, Keys: f.keys, Resync: 6 * a.cfg.Resync, Workers: 4, Timeout: 2 * time.Minute,
		Backoff: backoff.Between(time.Second, 15*time.Second), Log: a.cfg.Log,
	}
	return f
}

func (f *fileSystems) keys() iter.Seq[string] {
	all := slices.DeleteFunc(slices.Collect(f.a.volumeKeys()), func(id string) bool { return f.a.set.Volume(id).GetFileServer() == nil })
	if f.a.cfg.FileServers != nil {
		all = append(all, f.a.cfg.FileServers.List()...)
	}
	return slices.Values(all)
}

// changed is called for each volume whose assignment has changed.
func (f *fileSystems) changed(volume string) {
	if _, known := f.states.Load(volume); known || f.a.set.Volume(volume).GetFileServer() != nil {
		f.loop.Hint(volume)
	}
}

func (f *fileSystems) runs(volume string) bool {
	return f.a.cfg.FileServers != nil && f.a.cfg.FileServers.Runs(volume)
}

// holder names the guest or the file server that has a volume open, or returns "".
func (a *Agent) holder(volume string) (string, error) {
	if a.fileSystems.runs(volume) {
		return "its file server", nil
	}
	return a.exec.Holder(volume)
}

func (f *fileSystems) do(ctx context.Context, id string) (time.Duration, error) {
	stored, _ := f.states.LoadOrStore(id, new(fileState))
	state, want := stored.(*fileState), f.a.set.Volume(id)
	switch assigned := want.GetFileServer(); {
	case !assigned.GetServe():
		return 0, f.release(id, assigned)
	case f.a.cfg.FileServers == nil: // a simulated host
		f.a.reports.fileServer(id, &agentpb.FileServerStatus{Volume: id, FileSystem: assigned.FileSystem, Serving: true})
		return 0, nil
	}

	have, err := f.serve(ctx, want, state)
	if errors.Is(err, boot.ErrNotYet) {
		err = nil
	} else if err != nil {
		state.problem = err.Error()
	} else if have.Serving || have.Problem != "" { // a problem stays visible during the next attempt
		state.problem = have.Problem
	}
	if have.Serving && time.Since(state.measured) >= time.Minute { // the servers store each change
		state.usedBytes, state.measured = have.UsedBytes, time.Now()
	}
	f.a.reports.fileServer(id, &agentpb.FileServerStatus{
		Volume: id, FileSystem: want.FileServer.FileSystem, Serving: have.Serving, Problem: state.problem, Guarded: state.guarded,
		GuardRound: state.guardRound, Ticket: state.ticket, UsedBytes: state.usedBytes,
	})
	return time.Second, err
}

// release stops a volume's server, and confirms that to the servers. assigned may be nil.
func (f *fileSystems) release(id string, assigned *agentpb.FileServer) (err error) {
	if f.a.cfg.FileServers != nil {
		err = f.a.cfg.FileServers.Stop(id)
	}
	if err == nil && f.a.cfg.Guardian != "" {
		err = f.a.cfg.Guardian.Unmark(id)
	}
	if err != nil {
		return err
	}

	f.a.volumes.Hint(id)
	if assigned == nil {
		f.states.Delete(id)
		f.a.reports.fileServer(id, nil)
		return nil
	}
	f.states.Store(id, new(fileState))
	f.a.reports.fileServer(id, &agentpb.FileServerStatus{Volume: id, Stopped: assigned.Move})
	return nil
}

// serve gives a volume's server its current Spec, and starts the server if necessary.
func (f *fileSystems) serve(ctx context.Context, want *agentpb.Volume, state *fileState) (have fileserver.Status, err error) {
	servers := f.a.cfg.FileServers
	if err := f.guard(want, state); err != nil {
		return have, err
	}
	if !servers.Runs(want.Id) {
		return have, f.start(ctx, want, state)
	}

	if have, err = servers.Serve(want.Id, f.specOf(want)); err != nil {
		return have, err
	}
	// The volume grows while it is closed. A server without a size has given up its disk, or has never got it.
	if have.SizeGiB == 0 || (have.SizeGiB < int(want.SizeGib) && !f.a.snapshots.wanted(want.Id)) {
		if have.Problem != "" {
			err = errors.New(have.Problem)
		}
		return fileserver.Status{}, errors.Join(err, servers.Stop(want.Id))
	}

	if have.Serving && !state.tidy && f.a.snapshots.take(want.Id) {
		defer f.a.snapshots.free(want.Id, 0)
		_, err = servers.EndBackup(ctx, want.Id, 0, "", false, nil)
		state.tidy = err == nil
	}
	return have, err
}

func (f *fileSystems) specOf(want *agentpb.Volume) fileserver.Spec {
	s := want.FileServer
	spec := fileserver.Spec{
		Export: fileserver.Export{Name: s.FileSystem, ReadOnly: s.ReadOnly, SquashRoot: s.SquashRoot}, Format: !want.Exists && want.Snapshot == "",
	}
	for _, node := range f.a.set.NATs() {
		if s.Open && node.FileSystem == s.FileSystem && !node.Deleted {
			spec.Namespaces = append(spec.Namespaces, plan.NATName(f.a.cfg.Prefix, node.Interface.GetId()))
		}
	}
	return spec
}

// domain returns the name under which the guardian finds a volume's server.
func (f *fileSystems) domain(volume string) string { return f.a.cfg.Prefix + "-" + volume }

// guard marks or unmarks a volume's server for the guardian. A mark stays until the servers release it, because they may
// count on it. Servers of earlier releases send no Guard.
func (f *fileSystems) guard(want *agentpb.Volume, state *fileState) error {
	folder, s := f.a.cfg.Guardian, want.FileServer
	if folder == "" {
		return nil
	}

	var err error
	switch {
	case s.Guard.GetReleased(), s.Guard == nil && !s.Guarded:
		err = folder.Unmark(want.Id)
	case s.Guarded && !folder.IsMarked(want.Id) && f.a.mayMarkRunning():
		err = folder.Mark(guardian.Mark{Instance: want.Id, Domain: f.domain(want.Id)})
	}
	if err != nil {
		return err
	}

	state.guarded, state.guardRound = folder.IsMarked(want.Id), s.Guard.GetRound()
	return nil
}

// mayStart returns nil if no other host can be serving a file system. A saved assignment does not prove that, and neither does a new
// lease. The proof is a ticket that the servers return within the lease in which it was issued.
func (f *fileSystems) mayStart(s *agentpb.FileServer, state *fileState) error {
	expires := guardian.Now() + time.Minute
	switch {
	case s.Guarded:
		if err := f.a.cfg.Guardian.May(); err != nil || !state.guarded {
			return cmp.Or(err, boot.ErrNotYet)
		}
		expires = f.a.cfg.Guardian.Until()
	case !s.Replicated:
		return nil
	}

	if guardian.Now() >= state.expires {
		state.ticket, state.expires = rand.Int64()|1, expires
	}
	if s.Ticket != state.ticket {
		return boot.ErrNotYet
	}
	return nil
}

func (f *fileSystems) start(ctx context.Context, want *agentpb.Volume, state *fileState) (err error) {
	a, servers := f.a, f.a.cfg.FileServers
	if !servers.Installed() {
		return errors.New("its host lacks NFS-Ganesha: run `apt install nfs-ganesha nfs-ganesha-vfs e2fsprogs` there")
	}
	if err := f.mayStart(want.FileServer, state); err != nil {
		return err
	}
	if !a.snapshots.preempt(want.Id) {
		return boot.ErrNotYet
	}
	defer a.snapshots.free(want.Id, 0)

	// The process starts first. If the ticket is still valid then, the guardian kills the process before another host takes over.
	defer func() {
		if err != nil {
			err = errors.Join(err, servers.Stop(want.Id))
		}
	}()
	if err := cmp.Or(servers.Start(ctx, want.Id, f.domain(want.Id)), f.mayStart(want.FileServer, state)); err != nil {
		return err
	}

	err = a.fence(ctx, want.Id, func() error {
		if !servers.Runs(want.Id) {
			return boot.ErrNotYet
		}
		return a.cfg.Guardian.May()
	})
	if err != nil {
		return err
	}
	disk, err := localVolumes{a}.Volume(ctx, want.Id)
	if err != nil {
		return err
	}
	have, err := a.describe(ctx, want)
	if err != nil {
		return err
	}

	spec := f.specOf(want)
	spec.Disk = fileserver.Disk{Location: have.Location, Passphrase: string(disk.Passphrase), SizeGiB: int(want.SizeGib)}
	_, err = servers.Serve(want.Id, spec)
	return err
}
