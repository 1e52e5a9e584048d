package agent

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/blockserver"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/loop"
	"github.com/micacloud/mica/proto/agentpb"
)

// BlockServer serves snapshots to QEMU as disks, over NBD (network block device) sockets. A disk is named by the ID of
// the volume that loads from it.
type BlockServer interface {
	// Serve starts or continues serving a disk. problem describes a failure to read its snapshot, or is empty.
	Serve(ctx context.Context, d blockserver.Disk) (problem string, err error)
	// Drop stops serving a disk.
	Drop(ctx context.Context, disk string) error
	// Socket returns the path of the Unix socket on which the host's tools can read a disk.
	Socket(disk string) string
	// URL returns the NBD URL of a disk on that socket.
	URL(disk string) string
}

// volumeLoader lets guests use volumes that are still loading, that is, being filled from their snapshots. Such a
// volume's file is an overlay: it starts empty, and names a source for the blocks that it lacks. QEMU reads those
// blocks from the BlockServer, and also copies them into the file in the background. While the file is incomplete, its
// VolumeInfo.Source holds the BlockServer's URL.
type volumeLoader struct {
	a    *Agent
	loop *loop.Loop[string] // the work queue that calls reconcile

	mu       sync.Mutex
	progress map[string]loadProgress // by volume ID
}

// loadProgress is a volume's loading progress.
type loadProgress struct {
	percent int
	problem string // the latest error in reading the snapshot, or ""
}

func newVolumeLoader(a *Agent) *volumeLoader {
	l := &volumeLoader{a: a, progress: map[string]loadProgress{}}
	l.loop = &loop.Loop[string]{
		Name: "loading", Do: l.reconcile, Keys: l.keys, Resync: 6 * a.cfg.Resync, Workers: 4, Timeout: time.Minute,
		Backoff: backoff.Between(time.Second, 15*time.Second), Log: a.cfg.Log,
	}
	return l
}

// supported reports whether this host supports using volumes while they load.
func (l *volumeLoader) supported() bool {
	_, is := l.a.cfg.Hypervisor.(hypervisor.DiskLoader)
	return is && l.a.cfg.Blocks != nil && l.a.cfg.Images != nil
}

// loadsLazily reports whether a volume that is created from a snapshot is used, or will be used, while it is still
// loading.
func (l *volumeLoader) loadsLazily(want *agentpb.Volume) bool {
	if arrivesAsOverlay(want) {
		return l.supported()
	}
	nearby := want.SnapshotAt == nil || l.a.readsThroughRelay(want)
	if !l.supported() || (want.Loading && nearby && !want.Fetch && !want.Cd && want.FileServer == nil && l.a.cfg.UseVolumesWhileLoading && !l.a.cfg.Images.InCeph(want.Id)) {
		return l.supported()
	}
	// The file may be incomplete although the servers do not know that, for example after they were restored from a
	// backup.
	have, err := l.a.cfg.Images.Volume(want.Id)
	return err == nil && have.Source != ""
}

// keys returns the IDs of the volumes whose files are still incomplete.
func (l *volumeLoader) keys() iter.Seq[string] {
	return func(yield func(string) bool) {
		if !l.supported() {
			return
		}
		for id := range l.a.volumeKeys() {
			if v, err := l.a.cfg.Images.Volume(id); err == nil && v.Source != "" && !yield(id) {
				return
			}
		}
	}
}

// createOverlay creates a volume's file as an empty overlay of its snapshot, or prepares an existing file that is still
// incomplete.
func (l *volumeLoader) createOverlay(ctx context.Context, want *agentpb.Volume) error {
	images := l.a.cfg.Images
	have, err := images.Volume(want.Id)
	switch {
	// The volume is arriving with a migrating guest, which sends only its changes to the snapshot. They must not be
	// applied to a file that is left from an earlier stay on this host.
	case err == nil && (have.Source == "" || have.SourceDetached) && want.Incoming:
		return &boot.Failure{Code: "Server.InternalError", Message: "this host still has an old file of volume " + want.Id}
	case err == nil && have.Source == "":
		return nil
	case err == nil:
		return l.prepareOpen(ctx, want)
	case !errors.Is(err, imagestore.ErrNotFound):
		return err
	case want.Exists && !want.Incoming:
		return missingFileFailure(want.Id, err)
	}

	if err := l.checkSnapshot(ctx, want); err != nil {
		return err
	}
	if err := l.serve(ctx, want); err != nil {
		return err
	}

	passphrase, err := l.a.passphrase(ctx, want)
	url := l.a.cfg.Blocks.URL(want.Id)
	if err == nil && passphrase != "" {
		err = images.Encrypted(string(passphrase)).CreateBacked(ctx, want.Id, url, int(want.SizeGib))
	} else if err == nil {
		err = images.CreateBacked(ctx, want.Id, url, int(want.SizeGib))
	}
	if err == nil {
		l.loop.Hint(want.Id)
	}
	return err
}

// prepareOpen makes sure that the next process that opens an incomplete file can read its missing blocks. No guest may
// have the file open, because QEMU's file lock would prevent changing it.
func (l *volumeLoader) prepareOpen(ctx context.Context, want *agentpb.Volume) error {
	images := l.a.cfg.Images
	have, err := images.Volume(want.Id)
	switch {
	case err != nil:
		return err
	// An older release of the agent has already told the servers that loading is complete.
	case have.SourceDetached && !want.Loading:
		return images.SyncAndForgetSource(want.Id)
	}

	// SourceDetached means that QEMU has copied all blocks and removed the source's URL from the file, but a crash may
	// have lost some of the copied blocks. Write the URL back, so that lost blocks are loaded again.
	if err := l.serve(ctx, want); err != nil || !have.SourceDetached {
		return err
	}

	passphrase, err := l.a.passphrase(ctx, want)
	if err == nil && passphrase != "" {
		return images.Encrypted(string(passphrase)).ReattachSource(ctx, want.Id)
	} else if err == nil {
		err = images.ReattachSource(ctx, want.Id)
	}
	return err
}

// checkSnapshot opens a volume's snapshot, so that any problem with it is reported before a guest starts.
func (l *volumeLoader) checkSnapshot(ctx context.Context, want *agentpb.Volume) error {
	return l.a.snapshots.asBootFailure(want, l.a.snapshots.readLineage(ctx, want, func(line *repository.Lineage) error {
		_, err := line.Manifest(ctx, folderOf(want))
		return err
	}))
}

// serve tells the block server to serve a volume's snapshot, on one socket for the guest's QEMU and on another for the
// host's tools.
func (l *volumeLoader) serve(ctx context.Context, want *agentpb.Volume) error {
	d := blockserver.Disk{Name: want.Id, Sockets: []string{l.a.cfg.Blocks.Socket(want.Id)}}
	if err := l.a.snapshots.locateSnapshot(ctx, want, &d); err != nil {
		return err
	}
	key, err := l.a.snapshotKey(ctx, want.Snapshot, want.SnapshotKey)
	if err != nil {
		return err
	}

	d.Key = key
	if want.InstanceId != "" {
		socket, err := l.a.cfg.Hypervisor.(hypervisor.DiskLoader).DiskSocket(ctx, want.InstanceId, want.Id)
		if err != nil {
			return err
		}
		d.Sockets, d.Open = append(d.Sockets, socket), []string{socket}
	}

	problem, err := l.a.cfg.Blocks.Serve(ctx, d)
	if err != nil {
		problem = err.Error()
	}
	l.updateProgress(want.Id, func(s *loadProgress) { s.problem = problem })
	return err
}

func (l *volumeLoader) updateProgress(volume string, change func(*loadProgress)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s := l.progress[volume]
	change(&s)
	l.progress[volume] = s
}

// backing describes to QEMU the disk from which it reads the blocks that a volume's file lacks. It returns nil if the
// file is complete.
func (l *volumeLoader) backing(ctx context.Context, want *agentpb.Volume) (*hypervisor.Disk, error) {
	have, err := l.a.cfg.Images.Volume(want.Id)
	if err != nil || have.Source == "" {
		return nil, err
	}
	socket, err := l.a.cfg.Hypervisor.(hypervisor.DiskLoader).DiskSocket(ctx, want.InstanceId, want.Id)
	return &hypervisor.Disk{Format: "raw", Socket: socket, Serial: want.Id}, err
}

// addProgress adds the loading progress to a volume's status.
func (l *volumeLoader) addProgress(s *agentpb.VolumeStatus, have imagestore.VolumeInfo) {
	if have.Source == "" {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	seen := l.progress[have.ID]
	s.Loading, s.Loaded = true, int32(seen.percent/10*10) // rounded, because the servers store each change
	if seen.problem != "" {
		s.Impaired = seen.problem
	}
}

// reconcile advances the loading of one volume. It returns the delay until the next call, or zero if loading is over.
func (l *volumeLoader) reconcile(ctx context.Context, id string) (time.Duration, error) {
	want := l.a.assignments.Volume(id)
	have, err := l.a.cfg.Images.Volume(id)
	if want == nil || want.Deleted || errors.Is(err, imagestore.ErrNotFound) || (err == nil && have.Source == "") {
		return 0, l.stopServing(ctx, id)
	} else if err != nil {
		return 0, err
	}
	// After a failover, the old file with this name belongs to another volume, and is about to be renamed.
	if l.a.assignments.AwaitsTakeOver(id) {
		return time.Second, nil
	}

	err = l.serve(ctx, want)
	if want.Incoming { // the guest is still migrating here, and loading continues once it runs
		return time.Second, err
	}
	if err == nil && (want.To != "" || want.Fetch || want.Cd) {
		err = l.loadWithoutGuest(ctx, want)
	} else if err == nil {
		err = l.loadThroughGuest(ctx, want)
	}

	if want.To == "" {
		l.a.reportVolume(want, "")
	}
	return time.Second, err
}

// stopServing forgets a volume that is complete or gone, and tells the block server to stop serving it.
func (l *volumeLoader) stopServing(ctx context.Context, id string) error {
	l.mu.Lock()
	delete(l.progress, id)
	l.mu.Unlock()
	return l.a.cfg.Blocks.Drop(ctx, id)
}

// loadThroughGuest tells the QEMU of a volume's running guest to copy the missing blocks. Without a running guest,
// loading waits for the next start.
func (l *volumeLoader) loadThroughGuest(ctx context.Context, want *agentpb.Volume) error {
	b := l.a.assignments.Boot(want.InstanceId)
	if b == nil || b.Want != agentpb.Boot_WANT_RUNNING || l.a.reports.phase(b.InstanceId, b.Epoch) != boot.PhaseRunning ||
		slices.ContainsFunc(b.Disks, func(d *agentpb.Disk) bool { return d.VolumeId == want.Id && d.Detach != agentpb.Interface_NO }) ||
		(b.RootVolume != want.Id && !l.a.executor.HasVolume(b.InstanceId, want.Id)) {
		return nil
	}

	if err := l.a.cfg.Images.RecordSource(want.Id); err != nil {
		return err
	}
	percent, whole, err := l.a.cfg.Hypervisor.(hypervisor.DiskLoader).Load(ctx, b.InstanceId, b.Epoch, boot.Serial(want.Id))
	if err != nil {
		return err
	}
	l.updateProgress(want.Id, func(s *loadProgress) { s.percent = max(s.percent, percent) })
	if whole { // the servers allow the snapshot's deletion once loading is complete, so sync the data to disk first
		return l.a.cfg.Images.SyncAndForgetSource(want.Id)
	}
	return nil
}

// loadWithoutGuest copies, in the background, the missing blocks of a volume that no guest uses: a volume that moves to
// another host, a volume that is restored from a backup, or a CD.
func (l *volumeLoader) loadWithoutGuest(ctx context.Context, want *agentpb.Volume) error {
	// Leave a volume alone if a guest may have it open. A CD is the exception, because a guest does not open it until
	// it is complete.
	if guest, err := l.a.executor.Holder(want.Id); err != nil || (guest != "" && !want.Cd) {
		return err
	}

	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	done := l.a.fetches.wait(ctx, "complete "+want.Id, func(ctx context.Context, _ string) error { return l.copyRest(ctx, want) })
	if done == nil {
		return nil
	}
	return done.err
}

// copyRest copies all missing blocks into a volume's file, and returns when it has finished.
func (l *volumeLoader) copyRest(ctx context.Context, want *agentpb.Volume) error {
	// The snapshot also contains the guest's firmware settings (UEFI variables). Copy them first, because the snapshot
	// may be deleted as soon as loading is complete.
	if err := l.a.snapshots.ensureVariables(ctx, want); err != nil {
		return err
	}
	passphrase, err := l.a.passphrase(ctx, want)
	if err != nil {
		return err
	}

	if passphrase != "" {
		return l.a.cfg.Images.Encrypted(string(passphrase)).Complete(ctx, want.Id)
	}
	return l.a.cfg.Images.Complete(ctx, want.Id)
}

// missingFileFailure returns the error for a volume that guests have written to, but whose file is missing. The file is
// not created again, because an empty file would look as if the guest had lost all its data.
func missingFileFailure(volume string, cause error) error {
	return &boot.Failure{Code: "Server.InternalError", Message: missingFileMessage(volume, cause)}
}

func missingFileMessage(volume string, cause error) string {
	if errors.Is(cause, imagestore.ErrPoolOffline) {
		return cause.Error() + ", or run `mica storage remove --lost` if the disk is gone"
	}
	return fmt.Sprintf("the file of volume %s was not found on this host: check that its storage is mounted, "+
		"or run `mica host restore` if the storage is gone", volume)
}

// asBootFailure converts a permanent error in reading a volume's source snapshot to a boot.Failure, which ends the
// attempts to start the guest and is shown to the user. It returns other errors unchanged.
func (s *snapshots) asBootFailure(want *agentpb.Volume, err error) error {
	var damaged *repository.DamagedError
	switch {
	case errors.Is(err, imagestore.ErrNoSpace):
		return &boot.Failure{Code: "Server.InsufficientVolumeCapacity", Message: fmt.Sprintf("the host's disk is full: %v", err)}
	case errors.As(err, &damaged):
		return &boot.Failure{Code: "Client.InvalidSnapshot.NotFound", Message: err.Error()}
	case errors.Is(err, repository.ErrNotFound) && want.SnapshotAt == nil:
		return &boot.Failure{Code: "Server.InternalError", Message: fmt.Sprintf("snapshot %s is not in this host's repository, %s, "+
			"and no other host serves it", want.Snapshot, s.place.Where())}
	}
	return err
}
