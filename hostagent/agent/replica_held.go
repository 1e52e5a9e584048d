package agent

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/longlock"
	"github.com/micacloud/mica/internal/base/loop"
	"github.com/micacloud/mica/proto/agentpb"
)

// heldMarkerPrefix begins the name of the empty marker file of a held disk (see heldDisks). The agent deletes a file
// that the servers no longer list only if it has such a marker.
const heldMarkerPrefix = "held-"

// conversionRetryDelay is the time between two attempts to convert a held disk into a replica when the destination is
// too full.
const conversionRetryDelay = time.Minute

// heldDisks manages held disks: the files that volumes leave behind on this host. A replicated volume has a replica, a
// snapshot on another host for failover. When the volume moves to that other host, this host keeps (holds) the old file
// and converts it into the new replica, which saves sending all the data back. The file gets a new ID at the moment
// when it would otherwise be deleted or overwritten, so no guest has it open.
type heldDisks struct {
	a    *Agent
	loop *loop.Loop[string] // calls reconcile with the new ID of each held disk

	// assignmentsReceived is true once a server has told this process which disks to hold. No file is deleted before
	// that.
	assignmentsReceived atomic.Bool
	// renameMu keeps a file from being renamed to a held disk while its volume is returning to this host.
	renameMu longlock.Mutex
	// converting maps each file that is being converted to the ID of its new snapshot.
	converting sync.Map
}

func newHeldDisks(a *Agent) *heldDisks {
	h := &heldDisks{a: a}
	h.loop = &loop.Loop[string]{
		Name: "held disk", Do: h.reconcile, Keys: h.keys, Resync: 6 * a.cfg.Resync, Workers: 2, Timeout: 30 * 24 * time.Hour,
		Backoff: backoff.Between(time.Second, time.Minute), Log: a.cfg.Log,
	}
	return h
}

// dir returns the folder of the marker files.
func (h *heldDisks) dir() string { return filepath.Join(h.a.cfg.DataDir, "agent") }

func (h *heldDisks) markerPath(file string) string {
	return filepath.Join(h.dir(), heldMarkerPrefix+file)
}

// assigned returns the disks that the servers want this host to hold.
func (h *heldDisks) assigned() (all []*agentpb.HeldDisk) {
	h.a.assignments.Each("held/", func(i *agentpb.Item) { all = append(all, i.GetHeldDisk()) })
	return all
}

// keys returns the IDs of the held disks that are assigned or have a marker file.
func (h *heldDisks) keys() iter.Seq[string] {
	var files []string
	if h.a.cfg.Images == nil {
		return slices.Values(files)
	}
	for _, want := range h.assigned() {
		files = append(files, want.File.Id)
	}

	entries, _ := os.ReadDir(h.dir()) // on an error, the next periodic call finds the markers
	for _, e := range entries {
		if file, isMarker := strings.CutPrefix(e.Name(), heldMarkerPrefix); isMarker {
			files = append(files, file)
		}
	}
	return slices.Values(files)
}

// exists reports whether this host has a volume file with the given ID. It returns an error if that is unknown because
// the drive that may have the file is offline.
func (h *heldDisks) exists(file string) (bool, error) {
	_, err := h.a.cfg.Images.Volume(file)
	if errors.Is(err, imagestore.ErrNotFound) && !errors.Is(err, imagestore.ErrPoolOffline) {
		return false, nil
	}
	return err == nil, err
}

// holdIfAssigned turns a volume's file into a held disk by renaming it, together with its UEFI variables and TPM state.
// It does nothing unless the servers ask for that and the file has not been renamed yet.
func (h *heldDisks) holdIfAssigned(volume string) error {
	h.renameMu.Lock()
	defer h.renameMu.Unlock()

	for _, want := range h.assigned() {
		if want.Snapshot.VolumeId != volume || h.a.reports.snapshotState(want.Snapshot.Id) != agentpb.SnapshotStatus_PENDING {
			continue
		}
		done, err := h.exists(want.File.Id)
		if err == nil && !done {
			err = h.rename(volume, want)
		}
		if err != nil {
			return fmt.Errorf("keep the disk of %s as its replica: %w", volume, err)
		}
	}
	return nil
}

// rename writes the marker file of the held disk want, and gives the volume's file the held disk's ID.
func (h *heldDisks) rename(volume string, want *agentpb.HeldDisk) error {
	found, err := h.exists(volume)
	if err != nil {
		return err
	}
	if !found { // report the failure now, because a file that later appears under the volume's ID would have different content
		h.reportMissing(want)
		return nil
	}

	err = h.writeMarker(want.File.Id)
	for h.a.reserve.freeIfFull(err, true) {
		err = h.writeMarker(want.File.Id)
	}
	if err != nil {
		return err
	}
	if err := h.a.cfg.Images.Rename(volume, want.File.Id); err != nil {
		return err
	}

	h.loop.Hint(want.File.Id)
	return h.a.snapshots.forgetVolume(volume)
}

// writeMarker creates a held disk's marker file, and makes it durable.
func (h *heldDisks) writeMarker(file string) error {
	if err := os.WriteFile(h.markerPath(file), nil, 0o600); err != nil {
		return err
	}
	return atomicfile.SyncDir(h.dir())
}

// reportMissing reports that a held disk cannot become a replica, because its file does not exist.
func (h *heldDisks) reportMissing(want *agentpb.HeldDisk) {
	h.a.cfg.Log.Error("the disk that a volume has left on this host is missing", "volume", want.Snapshot.VolumeId)
	h.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: want.Snapshot.Id, State: agentpb.SnapshotStatus_FAILED, Message: errNoVolume.Error()})
}

// prepareReturn prepares for a volume that moves back to this host and reuses its held disk, whose ID is want.Renames.
// It reports whether the volume can take that file now. If the held disk exists, any file with the volume's own ID is
// left from an unfinished move back, and is deleted. If the old file was never renamed, it already has the volume's ID,
// and is kept.
func (h *heldDisks) prepareReturn(want *agentpb.Volume) (ready bool, err error) {
	if h.a.cfg.Images == nil {
		return true, nil
	}
	h.renameMu.Lock()
	defer h.renameMu.Unlock()

	if _, err := os.Stat(h.markerPath(want.Renames)); errors.Is(err, fs.ErrNotExist) {
		return true, nil
	} else if err != nil {
		return false, err
	}
	if _, is := h.converting.Load(want.Renames); is {
		return false, nil
	}

	held, err := h.exists(want.Renames)
	if err != nil {
		return false, err
	}
	named, err := h.exists(want.Id)
	switch {
	case err != nil:
		return false, err
	// A crash interrupted the rename after the UEFI variables and before the disk. Finish the rename.
	case !held && named && h.hasVariables(want.Renames):
		err = h.a.cfg.Images.Rename(want.Id, want.Renames)
	case held && named:
		if guest, err := h.a.openedBy(want.Id); err != nil || guest != "" {
			return false, err
		}
		err = h.a.cfg.Images.DeleteVolume(want.Id)
	}
	return err == nil, err
}

func (h *heldDisks) hasVariables(file string) bool {
	_, _, err := h.a.cfg.Images.VariablesFile(file)
	return err == nil
}

// writesAny reports whether a conversion is still writing any of the given snapshots.
func (h *heldDisks) writesAny(snapshots []string) (is bool) {
	for _, id := range h.converting.Range {
		is = is || slices.Contains(snapshots, id.(string))
	}
	return is
}

// reconcile converts a held disk into a snapshot, or deletes it if the servers no longer need it.
func (h *heldDisks) reconcile(ctx context.Context, file string) (time.Duration, error) {
	all := h.assigned()
	n := slices.IndexFunc(all, func(want *agentpb.HeldDisk) bool { return want.File.Id == file })
	if n < 0 {
		return h.deleteUnassigned(file)
	}

	want := all[n]
	id := want.Snapshot.Id
	if h.a.reports.snapshotState(id) != agentpb.SnapshotStatus_PENDING {
		return 0, nil
	}

	h.converting.Store(file, id)
	defer h.converting.Delete(file)
	stored, err := h.convert(ctx, want)

	switch {
	case err == nil:
		h.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: id, State: agentpb.SnapshotStatus_COMPLETED, Stored: stored.bytes, DataMib: stored.dataMiB})
		return 0, nil
	case errors.Is(err, errNoVolume):
		h.reportMissing(want)
		return 0, nil
	case errors.Is(err, boot.ErrNotYet), errors.Is(err, snapshot.ErrUnwanted), ctx.Err() != nil:
		return time.Second, nil
	}

	// Report the problem but leave the snapshot pending. The file is kept only while the snapshot is pending, and until
	// then it serves as the volume's replica.
	problem := h.a.cfg.Name + " has the old disk, but cannot convert it into a replica: "
	if errors.Is(err, repository.ErrFull) {
		problem += "its pool is too full; free space there, or choose another peer or pool with `mica replication set`"
		h.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: id, Message: problem})
		return conversionRetryDelay, nil
	}
	h.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: id, Message: problem + err.Error()})
	return 0, err
}

// deleteUnassigned deletes a held disk that the servers no longer list, unless its volume is returning and will reuse
// the file. It returns when to try again, or 0.
func (h *heldDisks) deleteUnassigned(file string) (time.Duration, error) {
	if !h.assignmentsReceived.Load() || h.a.assignments.AwaitsTakeOver(file) {
		return 2 * time.Second, nil
	}
	if err := h.a.cfg.Images.DeleteVolume(file); err != nil {
		return 0, err
	}
	if err := os.Remove(h.markerPath(file)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return 0, err
	}

	h.a.reports.forgetSnapshots(h.a.snapshots.isAssigned)
	h.a.status.hint() // report the freed space
	return 0, nil
}

// convertedSize is the size of a snapshot that was created from a held disk.
type convertedSize struct {
	bytes   int64 // the bytes added to the snapshot repository
	dataMiB int64 // the size of the disk's data before compression
}

// convert writes a held disk into its repository as a snapshot. After an interruption, it starts from the beginning.
func (h *heldDisks) convert(ctx context.Context, want *agentpb.HeldDisk) (size convertedSize, err error) {
	j, err := h.newJob(ctx, want)
	if err != nil {
		return size, err
	}

	j.Begun = func() {}
	j.Wanted = func() bool { return h.a.assignments.Item("held/"+j.Id) != nil }
	j.Measured = func(bytes int64) { size.dataMiB = (bytes + 1<<20 - 1) >> 20 }
	j.Progress = func(percent int) { // rounded, because the servers store each change
		h.a.reports.setSnapshot(&agentpb.SnapshotStatus{Id: j.Id, Progress: int32(percent / 10 * 10)})
	}
	j.Done = func(stored int64, failure error) { size.bytes, err = stored, failure }

	h.a.snapshots.maker.Make(ctx, snapshot.Guest{}, []*snapshot.Job{j})
	return size, err
}

// newJob collects the file, the keys and the repository for a conversion.
func (h *heldDisks) newJob(ctx context.Context, want *agentpb.HeldDisk) (*snapshot.Job, error) {
	if err := h.checkRenamed(want); err != nil {
		return nil, err
	}

	spec, err := h.a.specWithPassphrase(ctx, want.File)
	if err != nil {
		return nil, err
	}
	if err := h.a.cfg.Images.Relink(ctx, spec); err != nil {
		return nil, err
	}
	have, err := h.a.cfg.Images.Volume(spec.ID)
	if err != nil {
		return nil, err
	}

	j := &snapshot.Job{Snapshot: proto.CloneOf(want.Snapshot), Location: have.Location, Passphrase: hypervisor.Passphrase(spec.Passphrase)}
	// Make the snapshot under the held disk's ID. Changed blocks are tracked by volume ID, and the volume itself may be
	// back on this host and need its own tracking.
	j.VolumeId = spec.ID
	if j.LineKey, err = h.a.snapshotKey(ctx, j.Id, j.Key); err != nil {
		return nil, err
	}
	if j.Files, err = h.a.snapshots.firmwareOf(ctx, spec.ID); err != nil {
		return nil, err
	}
	if j.Repository, err = h.a.snapshots.localRepository(ctx, want.Repository); err != nil {
		return nil, err
	}

	// Unless the snapshot is already complete, remove the blocks of an interrupted attempt, so that they do not reduce
	// the space for this attempt.
	line, err := j.Repository.Lineage(j.LineKey)
	if err != nil {
		return nil, err
	}
	if _, err := line.Manifest(ctx, j.Id); !errors.Is(err, repository.ErrNotFound) {
		return j, err
	}
	if err := j.Repository.Remove(ctx, j.Id); err != nil {
		return nil, err
	}
	if room, known := roomForOthers(j.Repository.String()); known {
		j.Room = &room
	}
	return j, nil
}

// checkRenamed returns nil if a held disk's file has its new name. It returns boot.ErrNotYet while the file still has
// its volume's name, and errNoVolume if neither file exists.
func (h *heldDisks) checkRenamed(want *agentpb.HeldDisk) error {
	h.renameMu.Lock()
	defer h.renameMu.Unlock()

	if h.a.assignments.Item("held/"+want.Snapshot.Id) == nil {
		return snapshot.ErrUnwanted
	}
	if found, err := h.exists(want.File.Id); found || err != nil {
		return err
	}
	found, err := h.exists(want.Snapshot.VolumeId)
	switch {
	case err != nil:
		return err
	case found:
		return boot.ErrNotYet
	}
	return errNoVolume
}
