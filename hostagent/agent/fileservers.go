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

// FileServers runs the NFS servers of EFS (Elastic File System) file systems. Each NFS server is identified by the ID
// of the volume that stores its files.
type FileServers interface {
	hypervisor.Backuper
	// Installed reports whether the NFS server software is installed on this host.
	Installed() bool
	// List returns the volumes whose NFS servers were started and not stopped, including any that have crashed.
	List() (volumes []string)
	// Runs reports whether a volume's NFS server is running.
	Runs(volume string) bool
	// Start starts an NFS server, which then waits for Serve. domain is the name by which its process can be found and
	// killed.
	Start(ctx context.Context, volume, domain string) error
	// Serve gives a running NFS server its configuration, and returns its status without waiting for the change.
	Serve(volume string, spec fileserver.Spec) (fileserver.Status, error)
	// Stop stops a volume's NFS server, if it has one.
	Stop(volume string) error
}

// fileServerRunner starts, updates and stops the NFS servers of the EFS file systems that are assigned to this host.
//
// The host's lease is the time for which the control plane promises not to move its file systems to another host. When
// the lease expires, a separate process, the guardian, kills the NFS servers that are marked (registered) with it.
type fileServerRunner struct {
	a      *Agent
	loop   *loop.Loop[string] // calls reconcile with a volume's ID
	states sync.Map           // volume ID -> *fileServerState
}

// fileServerState is what this process remembers about a volume's NFS server.
type fileServerState struct {
	ticket         int64         // a random number that the control plane must echo before the NFS server may start
	expires        time.Duration // when the ticket expires, on the clock of guardian.Now
	problem        string        // why the NFS server does not work, or ""
	guarded        bool          // the guardian kills the NFS server if the host's lease expires
	guardRound     int64         // the sequence number of the control plane's last applied order to mark or unmark
	oldBackupEnded bool          // any backup job that an earlier agent process left running has been ended

	usedBytes  int64     // the file system's used space, as last reported
	measuredAt time.Time // when usedBytes was updated
}

func newFileSystems(a *Agent) *fileServerRunner {
	f := &fileServerRunner{a: a}
	f.loop = &loop.Loop[string]{
		Name: "file system", Do: f.reconcile, Keys: f.keys, Resync: 6 * a.cfg.Resync, Workers: 4, Timeout: 2 * time.Minute,
		Backoff: backoff.Between(time.Second, 15*time.Second), Log: a.cfg.Log,
	}
	return f
}

// keys returns the volumes that are assigned an NFS server, or still have one.
func (f *fileServerRunner) keys() iter.Seq[string] {
	all := slices.DeleteFunc(slices.Collect(f.a.volumeKeys()), func(id string) bool { return f.a.assignments.Volume(id).GetFileServer() == nil })
	if f.a.cfg.FileServers != nil {
		all = append(all, f.a.cfg.FileServers.List()...)
	}
	return slices.Values(all)
}

// assignmentChanged wakes the loop if a volume has or had an NFS server.
func (f *fileServerRunner) assignmentChanged(volume string) {
	if _, known := f.states.Load(volume); known || f.a.assignments.Volume(volume).GetFileServer() != nil {
		f.loop.Hint(volume)
	}
}

func (f *fileServerRunner) serverRuns(volume string) bool {
	return f.a.cfg.FileServers != nil && f.a.cfg.FileServers.Runs(volume)
}

// openedBy names the guest or the file server that has a volume open, or returns "".
func (a *Agent) openedBy(volume string) (string, error) {
	if a.fileSystems.serverRuns(volume) {
		return "its file server", nil
	}
	return a.executor.Holder(volume)
}

// reconcile makes a volume's NFS server match what the control plane has assigned, reports its status, and returns when
// to run again.
func (f *fileServerRunner) reconcile(ctx context.Context, id string) (time.Duration, error) {
	stored, _ := f.states.LoadOrStore(id, new(fileServerState))
	state, want := stored.(*fileServerState), f.a.assignments.Volume(id)
	switch assigned := want.GetFileServer(); {
	case !assigned.GetServe():
		return 0, f.stopServer(id, assigned)
	case f.a.cfg.Upkeep.StorageStopped():
		return time.Second, nil
	case f.a.cfg.FileServers == nil: // a simulated host
		f.a.reports.setFileServer(id, &agentpb.FileServerStatus{Volume: id, FileSystem: assigned.FileSystem, Serving: true})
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

	// Update the usage only once a minute, because the control plane stores each change.
	if have.Serving && time.Since(state.measuredAt) >= time.Minute {
		state.usedBytes, state.measuredAt = have.UsedBytes, time.Now()
	}

	f.a.reports.setFileServer(id, &agentpb.FileServerStatus{
		Volume: id, FileSystem: want.FileServer.FileSystem, Serving: have.Serving, Problem: state.problem, Guarded: state.guarded,
		GuardRound: state.guardRound, Ticket: state.ticket, UsedBytes: state.usedBytes,
	})
	return time.Second, err
}

// stopServer stops a volume's NFS server, and confirms that to the control plane. assigned is nil if the control plane
// no longer lists the NFS server, and then no confirmation is sent.
func (f *fileServerRunner) stopServer(id string, assigned *agentpb.FileServer) (err error) {
	if f.a.cfg.FileServers != nil {
		err = f.a.cfg.FileServers.Stop(id)
	}
	if err == nil && f.a.cfg.Guardian != "" {
		err = f.a.cfg.Guardian.Unmark(id)
	}
	if err != nil {
		return err
	}

	f.a.volumeLoop.Hint(id)
	if assigned == nil {
		f.states.Delete(id)
		f.a.reports.setFileServer(id, nil)
		return nil
	}
	f.states.Store(id, new(fileServerState))
	f.a.reports.setFileServer(id, &agentpb.FileServerStatus{Volume: id, Stopped: assigned.Move})
	return nil
}

// serve starts a volume's NFS server, or sends the current configuration to a server that already runs.
func (f *fileServerRunner) serve(ctx context.Context, want *agentpb.Volume, state *fileServerState) (have fileserver.Status, err error) {
	servers := f.a.cfg.FileServers
	if err := f.updateGuard(want, state); err != nil {
		return have, err
	}

	if !servers.Runs(want.Id) {
		return have, f.start(ctx, want, state)
	}

	if have, err = servers.Serve(want.Id, f.specOf(want)); err != nil {
		return have, err
	}

	// Stop the NFS server, so that the next call restarts it, in two cases. A size of zero means that the NFS server
	// has lost its disk or never opened it. A size that is too small means that the volume must grow, which it can do
	// only while closed.
	if have.SizeGiB == 0 || (have.SizeGiB < int(want.SizeGib) && !f.a.snapshots.hasPending(want.Id)) {
		if have.Problem != "" {
			err = errors.New(have.Problem)
		}
		return fileserver.Status{}, errors.Join(err, servers.Stop(want.Id))
	}

	if have.Serving && !state.oldBackupEnded && f.a.snapshots.tryLock(want.Id) {
		defer f.a.snapshots.unlock(want.Id, 0)
		_, err = servers.EndBackup(ctx, want.Id, 0, "", false, nil)
		state.oldBackupEnded = err == nil
	}
	return have, err
}

// specOf returns the configuration of a volume's NFS server, including the network namespaces in which it accepts
// clients.
func (f *fileServerRunner) specOf(want *agentpb.Volume) fileserver.Spec {
	s := want.FileServer
	spec := fileserver.Spec{
		Export: fileserver.Export{Name: s.FileSystem, ReadOnly: s.ReadOnly, SquashRoot: s.SquashRoot}, Format: !want.Exists && want.Snapshot == "",
	}

	for _, node := range f.a.assignments.NATs() {
		if s.Open && node.FileSystem == s.FileSystem && !node.Deleted {
			spec.Namespaces = append(spec.Namespaces, plan.ServiceNamespaceName(f.a.cfg.Prefix, node.Interface.GetId()))
		}
	}
	return spec
}

// guardianName returns the name under which the guardian finds the process of a volume's NFS server.
func (f *fileServerRunner) guardianName(volume string) string { return f.a.cfg.Prefix + "-" + volume }

// updateGuard marks or unmarks a volume's NFS server for the guardian, the process that kills marked NFS servers when
// the host's lease expires. A mark stays until the control plane sets Guard.Released, because a failover may rely on
// the kill. Older control planes send no Guard, and the mark then follows the flag Guarded.
func (f *fileServerRunner) updateGuard(want *agentpb.Volume, state *fileServerState) error {
	folder, s := f.a.cfg.Guardian, want.FileServer
	if folder == "" {
		return nil
	}

	var err error
	switch {
	case s.Guard.GetReleased(), s.Guard == nil && !s.Guarded:
		err = folder.Unmark(want.Id)
	case s.Guarded && !folder.IsMarked(want.Id) && f.a.mayMarkRunning():
		err = folder.Mark(guardian.Mark{Instance: want.Id, Domain: f.guardianName(want.Id)})
	}
	if err != nil {
		return err
	}

	state.guarded, state.guardRound = folder.IsMarked(want.Id), s.Guard.GetRound()
	return nil
}

// checkMayStart returns nil if no other host can be serving a file system. The assignment that this host has saved does
// not prove that, even with a new lease, because the file system may have failed over while this host was disconnected.
// The host therefore reports a random number, the ticket, and waits until the control plane echoes it, which proves
// that the assignment is current. The echo must arrive before the lease during which the ticket was created expires.
func (f *fileServerRunner) checkMayStart(s *agentpb.FileServer, state *fileServerState) error {
	expires := guardian.Now() + time.Minute
	switch {
	case s.Guarded:
		if err := f.a.cfg.Guardian.CheckLease(); err != nil || !state.guarded {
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

// start starts a volume's NFS server, blocks the previous host's access to the volume, and then gives the NFS server
// its disk.
func (f *fileServerRunner) start(ctx context.Context, want *agentpb.Volume, state *fileServerState) (err error) {
	a, servers := f.a, f.a.cfg.FileServers
	if !servers.Installed() {
		return errors.New("its host lacks NFS-Ganesha: run `apt install nfs-ganesha nfs-ganesha-vfs e2fsprogs` there")
	}

	if err := f.checkMayStart(want.FileServer, state); err != nil {
		return err
	}

	if !a.snapshots.preempt(want.Id) {
		return boot.ErrNotYet
	}
	defer a.snapshots.unlock(want.Id, 0)

	// The process is started first, and then the ticket is checked again. If the ticket is still valid, the process
	// existed before the lease expired, so the guardian is sure to kill it before another host takes over. Any failure
	// from here on stops the process.
	defer func() {
		if err != nil {
			err = errors.Join(err, servers.Stop(want.Id))
		}
	}()
	if err := cmp.Or(servers.Start(ctx, want.Id, f.guardianName(want.Id)), f.checkMayStart(want.FileServer, state)); err != nil {
		return err
	}

	err = a.fence(ctx, want.Id, func() error {
		if !servers.Runs(want.Id) {
			return boot.ErrNotYet
		}
		return a.cfg.Guardian.CheckLease()
	})
	if err != nil {
		return err
	}

	disk, err := localVolumes{a}.Volume(ctx, want.Id)
	if err != nil {
		return err
	}
	have, err := a.describeVolume(ctx, want)
	if err != nil {
		return err
	}

	spec := f.specOf(want)
	spec.Disk = fileserver.Disk{Location: have.Location, Passphrase: string(disk.Passphrase), SizeGiB: int(want.SizeGib)}
	_, err = servers.Serve(want.Id, spec)
	return err
}
