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

// heldPrefix begins the name of an empty file that marks a held disk. Other files without an assignment are never deleted.
const heldPrefix = "held-"

// conversionPause is the time between two attempts to convert a disk into a pool that is too full.
const conversionPause = time.Minute

// heldDisks keeps the files of volumes that have moved to the host with their replica, and converts them into the next replica. A file
// is renamed at the moment at which it would have been deleted or overwritten, so no guest has it then.
type heldDisks struct {
	a    *Agent
	loop *loop.Loop[string] // by the ID under which a file is held

	// informed says that a server has confirmed the assignments since this process started.
	informed atomic.Bool
	// renaming orders the setting aside of a file and its volume's return.
	renaming longlock.Mutex
	// converting maps the files that are being read to their snapshots.
	converting sync.Map
}

func newHeldDisks(a *Agent) *heldDisks {
	h := &heldDisks{a: a}
	h.loop = &loop.Loop[string]{
		Name: "held disk", Do: h.do, Keys: h.keys, Resync: 6 * a.cfg.Resync, Workers: 2, Timeout: 30 * 24 * time.Hour,
		Backoff: backoff.Between(time.Second, time.Minute), Log: a.cfg.Log,
	}
	return h
}

func (h *heldDisks) dir() string { return filepath.Join(h.a.cfg.DataDir, "agent") }

func (h *heldDisks) marker(file string) string { return filepath.Join(h.dir(), heldPrefix+file) }

func (h *heldDisks) assigned() (all []*agentpb.HeldDisk) {
	h.a.set.Each("held/", func(i *agentpb.Item) { all = append(all, i.GetHeldDisk()) })
	return all
}

func (h *heldDisks) keys() iter.Seq[string] {
	var files []string
	if h.a.cfg.Images == nil {
		return slices.Values(files)
	}
	for _, want := range h.assigned() {
		files = append(files, want.File.Id)
	}

	entries, _ := os.ReadDir(h.dir()) // the next scan tries again
	for _, e := range entries {
		if file, isMarker := strings.CutPrefix(e.Name(), heldPrefix); isMarker {
			files = append(files, file)
		}
	}
	return slices.Values(files)
}

// exists reports whether this host has a file. It fails if that is unknown because the file's pool is offline.
func (h *heldDisks) exists(file string) (bool, error) {
	_, err := h.a.cfg.Images.Volume(file)
	if errors.Is(err, imagestore.ErrNotFound) && !errors.Is(err, imagestore.ErrPoolOffline) {
		return false, nil
	}
	return err == nil, err
}

// setAside renames a volume's file, with its UEFI variables and TPM state, if it is to be held and has not been renamed yet.
func (h *heldDisks) setAside(volume string) error {
	h.renaming.Lock()
	defer h.renaming.Unlock()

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

func (h *heldDisks) rename(volume string, want *agentpb.HeldDisk) error {
	found, err := h.exists(volume)
	if err != nil {
		return err
	}
	if !found { // a file that arrives later has other content
		h.fail(want)
		return nil
	}

	err = h.mark(want.File.Id)
	for h.a.reserve.spend(err, true) {
		err = h.mark(want.File.Id)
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

func (h *heldDisks) mark(file string) error {
	if err := os.WriteFile(h.marker(file), nil, 0o600); err != nil {
		return err
	}
	return atomicfile.SyncDir(h.dir())
}

func (h *heldDisks) fail(want *agentpb.HeldDisk) {
	h.a.cfg.Log.Error("the disk that a volume has left on this host is missing", "volume", want.Snapshot.VolumeId)
	h.a.reports.snapshot(&agentpb.SnapshotStatus{Id: want.Snapshot.Id, State: agentpb.SnapshotStatus_FAILED, Message: errNoVolume.Error()})
}

// prepareReturn reports whether a volume can take over the file that it renames. If that is a held disk, any file with the volume's own
// name is from an unfinished move back to this host, and is deleted. If the disk was never set aside, that file is the disk itself.
func (h *heldDisks) prepareReturn(want *agentpb.Volume) (ready bool, err error) {
	if h.a.cfg.Images == nil {
		return true, nil
	}
	h.renaming.Lock()
	defer h.renaming.Unlock()

	if _, err := os.Stat(h.marker(want.Renames)); errors.Is(err, fs.ErrNotExist) {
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
	case !held && named && h.hasVariables(want.Renames): // a crash came before the disk followed its UEFI variables
		err = h.a.cfg.Images.Rename(want.Id, want.Renames)
	case held && named:
		if guest, err := h.a.holder(want.Id); err != nil || guest != "" {
			return false, err
		}
		err = h.a.cfg.Images.DeleteVolume(want.Id)
	}
	return err == nil, err
}

func (h *heldDisks) hasVariables(file string) bool {
	_, _, err := h.a.cfg.Images.Variables(file)
	return err == nil
}

// writes reports whether a conversion still writes into the folder of one of some snapshots.
func (h *heldDisks) writes(snapshots []string) (is bool) {
	for _, id := range h.converting.Range {
		is = is || slices.Contains(snapshots, id.(string))
	}
	return is
}

// do converts a held disk, or deletes one that the servers no longer need.
func (h *heldDisks) do(ctx context.Context, file string) (time.Duration, error) {
	all := h.assigned()
	n := slices.IndexFunc(all, func(want *agentpb.HeldDisk) bool { return want.File.Id == file })
	if n < 0 {
		return h.release(file)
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
		h.a.reports.snapshot(&agentpb.SnapshotStatus{Id: id, State: agentpb.SnapshotStatus_COMPLETED, Stored: stored.bytes, DataMib: stored.dataMiB})
		return 0, nil
	case errors.Is(err, errNoVolume):
		h.fail(want)
		return 0, nil
	case errors.Is(err, boot.ErrNotYet), errors.Is(err, snapshot.ErrUnwanted), ctx.Err() != nil:
		return time.Second, nil
	}

	// The snapshot must not fail, because the file protects its volume for as long as the snapshot is pending.
	problem := h.a.cfg.Name + " has the old disk, but cannot convert it into a replica: "
	if errors.Is(err, repository.ErrFull) {
		problem += "its pool is too full; free space there, or choose another peer or pool with `mica replication set`"
		h.a.reports.snapshot(&agentpb.SnapshotStatus{Id: id, Message: problem})
		return conversionPause, nil
	}
	h.a.reports.snapshot(&agentpb.SnapshotStatus{Id: id, Message: problem + err.Error()})
	return 0, err
}

// release deletes a file that is no longer held, unless its volume is returning to it.
func (h *heldDisks) release(file string) (time.Duration, error) {
	if !h.informed.Load() || h.a.awaitsTakeOver(file) {
		return 2 * time.Second, nil
	}
	if err := h.a.cfg.Images.DeleteVolume(file); err != nil {
		return 0, err
	}
	if err := os.Remove(h.marker(file)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return 0, err
	}

	h.a.reports.forgetSnapshots(h.a.snapshots.assigned)
	h.a.status.hint() // it has freed space
	return 0, nil
}

// converted is the size of a snapshot that was created from a held disk.
type converted struct {
	bytes   int64 // that it has added to the repository
	dataMiB int64 // before compression
}

// convert writes a held disk into its repository. After an interruption, it begins again.
func (h *heldDisks) convert(ctx context.Context, want *agentpb.HeldDisk) (size converted, err error) {
	j, err := h.job(ctx, want)
	if err != nil {
		return size, err
	}

	j.Begun = func() {}
	j.Wanted = func() bool { return h.a.set.Item("held/"+j.Id) != nil }
	j.Measured = func(bytes int64) { size.dataMiB = (bytes + 1<<20 - 1) >> 20 }
	j.Progress = func(percent int) { // the servers store each change
		h.a.reports.snapshot(&agentpb.SnapshotStatus{Id: j.Id, Progress: int32(percent / 10 * 10)})
	}
	j.Done = func(stored int64, failure error) { size.bytes, err = stored, failure }

	h.a.snapshots.maker.Make(ctx, snapshot.Guest{}, []*snapshot.Job{j})
	return size, err
}

// job collects the file, the keys and the repository for a conversion.
func (h *heldDisks) job(ctx context.Context, want *agentpb.HeldDisk) (*snapshot.Job, error) {
	if err := h.awaitFile(want); err != nil {
		return nil, err
	}
	spec, err := h.a.unlocked(ctx, want.File)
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
	j.VolumeId = spec.ID // the volume itself may be here again, with its own record of changed blocks
	if j.LineKey, err = h.a.lineKey(ctx, j.Id, j.Key); err != nil {
		return nil, err
	}
	if j.Files, err = h.a.snapshots.firmwareOf(ctx, spec.ID); err != nil {
		return nil, err
	}
	if j.Repository, err = h.a.snapshots.own(ctx, want.Repository); err != nil {
		return nil, err
	}

	// The blocks of an interrupted attempt must not count against the room for this one.
	line, err := j.Repository.Line(j.LineKey)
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

// awaitFile returns boot.ErrNotYet while a held disk still has its volume's name, and errNoVolume if it has neither name.
func (h *heldDisks) awaitFile(want *agentpb.HeldDisk) error {
	h.renaming.Lock()
	defer h.renaming.Unlock()

	if h.a.set.Item("held/"+want.Snapshot.Id) == nil {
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
