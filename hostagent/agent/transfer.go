package agent

import (
	"context"
	"errors"
	"io"
	"iter"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/loop"
	"github.com/micacloud/mica/internal/net/download"
	"github.com/micacloud/mica/proto/agentpb"
)

// transfers imports disk image files as snapshots, and exports snapshots and images as such files. Transfers take a
// long time, so they have their own work queue.
type transfers struct {
	a        *Agent
	loop     *loop.Loop[string] // the work queue that calls reconcile
	ovaCache ovaDiskCache       // disks that were unpacked from VM archives (OVA files) and await their import

	mu   sync.Mutex
	busy map[string]bool // the transfers in progress, by the ID of the snapshot or the export
}

func newTransfers(a *Agent) *transfers {
	t := &transfers{a: a, busy: map[string]bool{}}
	t.loop = &loop.Loop[string]{
		Name: "transfer", Do: t.reconcile, Keys: t.keys, Resync: 6 * a.cfg.Resync, Workers: 2, Timeout: 7 * 24 * time.Hour,
		Backoff: backoff.Between(time.Second, time.Minute), Log: a.cfg.Log,
	}
	return t
}

// keys returns the keys of the imports and exports that the servers have assigned to this host. Because the loop calls
// it periodically, it also prunes ovaCache.
func (t *transfers) keys() iter.Seq[string] {
	t.pruneOVACache()
	var all []string
	t.a.assignments.Each("snapshot/", func(i *agentpb.Item) {
		if i.GetSnapshot().GetImport() != nil {
			all = append(all, i.Key)
		}
	})
	t.a.assignments.Each("export/", func(i *agentpb.Item) { all = append(all, i.Key) })
	return slices.Values(all)
}

// writesAny reports whether a transfer is still writing any of the given snapshots.
func (t *transfers) writesAny(snapshots []string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.ContainsFunc(snapshots, func(id string) bool { return t.busy[id] })
}

func (t *transfers) setBusy(id string, busy bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.busy[id] = busy
	if !busy {
		delete(t.busy, id)
	}
}

// reconcile imports or exports one disk, and reports the result. It returns the delay before a retry, or zero.
func (t *transfers) reconcile(ctx context.Context, key string) (time.Duration, error) {
	item := t.a.assignments.Item(key)
	if item == nil {
		t.a.reports.forgetSnapshots(t.a.snapshots.isAssigned)
		return 0, nil
	}

	_, id, _ := strings.Cut(key, "/")
	if t.a.reports.snapshotState(id) != agentpb.SnapshotStatus_PENDING {
		return 0, nil
	}

	t.setBusy(id, true)
	defer t.setBusy(id, false)
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	go t.cancelWhenUnassigned(ctx, key, end)

	status := &agentpb.SnapshotStatus{Id: id}
	var err error
	if x := item.GetExport(); x != nil {
		err = t.export(ctx, x, status)
	} else {
		err = t.importDisk(ctx, item.GetSnapshot(), status)
	}

	switch {
	case context.Cause(ctx) != nil: // the transfer was canceled, or the agent is stopping and will repeat it after its restart
		return 0, nil
	case errors.Is(err, boot.ErrNotYet):
		return time.Second, nil
	case errors.Is(err, errInterrupted):
		t.a.cfg.Log.Warn("disk import or export will start again", "id", id, "err", err)
		return interruptedRetryDelay, nil
	case err != nil:
		t.a.cfg.Log.Warn("disk import or export failed", "id", id, "err", err)
		status.State, status.Message = agentpb.SnapshotStatus_FAILED, transferErrorMessage(err)
	default:
		status.State = agentpb.SnapshotStatus_COMPLETED
	}
	t.a.reports.setSnapshot(status)
	return 0, nil
}

// cancelWhenUnassigned calls end as soon as the servers withdraw the transfer with the given key from this host.
func (t *transfers) cancelWhenUnassigned(ctx context.Context, key string, end context.CancelCauseFunc) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for t.a.assignments.Item(key) != nil {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
	end(snapshot.ErrUnwanted)
}

// transferErrorMessage formats an error for the user. As in the EC2 API, the prefix is ClientError if the user's input
// is at fault, and ServerError if the cloud is.
func transferErrorMessage(err error) string {
	var refused *imagestore.RefusedError
	switch {
	case errors.Is(err, download.ErrInner):
		return "ClientError: " + download.ErrInner.Error()
	case errors.As(err, &refused):
		return "ClientError: Disk validation failed [" + refused.Reason + "]"
	case errors.Is(err, errSource), errors.Is(err, errBucket), errors.Is(err, download.ErrDigest):
		return "ClientError: " + err.Error()
	}
	return "ServerError: " + err.Error()
}

// errSource means that a disk's file could not be read from the location that the user gave.
var errSource = errors.New("cannot read the disk file")

// reportProgress reports the stage and the progress of a transfer, with the disk's properties from of. The servers
// store each report, so the progress is rounded down to tens of percent.
func (t *transfers) reportProgress(of *agentpb.SnapshotStatus, stage string, percent int) {
	t.a.reports.setSnapshot(&agentpb.SnapshotStatus{
		Id: of.Id, Stage: stage, Progress: int32(percent / 10 * 10), Bytes: of.Bytes, BootMode: of.BootMode, SizeGib: of.SizeGib, Begun: true,
		Appliance: of.Appliance, Iso: of.Iso,
	})
}

// importDisk imports a disk image file as a snapshot, and records the disk's properties in status.
func (t *transfers) importDisk(ctx context.Context, want *agentpb.Snapshot, status *agentpb.SnapshotStatus) error {
	maker, images := t.a.snapshots.maker, t.a.cfg.Images
	if maker == nil || images == nil {
		return t.simulateImport(ctx, want.Import, status)
	}

	key, err := t.a.snapshotKey(ctx, want.Id, want.Key)
	if err != nil {
		return err
	}
	if done, err := maker.Made(ctx, want.Id, key); err != nil {
		return err
	} else if done != nil { // the snapshot is already complete, but the servers have not received the result
		status.SizeGib, status.Stored = done.Size>>30, done.Stored
		return t.describeAgain(ctx, want.Import, status)
	}

	path, size, drop, err := t.fetchDisk(ctx, want.Import, status)
	if err != nil {
		return err
	}
	defer drop()
	status.SizeGib = (size + 1<<30 - 1) >> 30

	t.a.snapshots.relocateMu.RLock()
	defer t.a.snapshots.relocateMu.RUnlock()
	t.reportProgress(status, "converting", 50)
	status.Stored, err = maker.Import(ctx, want, key, path, func(percent int) { t.reportProgress(status, "converting", 50+percent/2) })
	return err
}

// fetchDisk returns the path of a file in QEMU's qcow2 format that holds the disk to import, and the disk's size in
// bytes as a guest would see it. The caller must call drop when it no longer needs the file.
func (t *transfers) fetchDisk(ctx context.Context, from *agentpb.Import, status *agentpb.SnapshotStatus) (path string, size int64, drop func(), err error) {
	if from.Digest != "" {
		path, err = t.imageFile(ctx, from.Digest)
		if err != nil {
			return "", 0, nil, err
		}
		info, err := t.a.cfg.Images.Get(from.Digest)
		return path, info.VirtualSize, func() {}, err
	}

	disk, err := t.examineDisk(ctx, t.a.cfg.Images, from, status)
	if err != nil {
		return "", 0, nil, err
	}
	return disk.Path, disk.VirtualSize, disk.Close, nil
}

// imageFile returns the path of an image, and downloads the image from the servers if this host lacks it.
func (t *transfers) imageFile(ctx context.Context, digest string) (string, error) {
	info, err := t.a.cfg.Images.Get(digest)
	if errors.Is(err, imagestore.ErrNotFound) && t.a.cfg.FetchImage != nil {
		if err := (localVolumes{t.a}).downloadImage(ctx, digest); err != nil {
			return "", err
		}
		info, err = t.a.cfg.Images.Get(digest)
	}
	return info.Path, err
}

// progressReader is a reader that stops when its context ends, reports its progress, and records its read error.
type progressReader struct {
	ctx        context.Context
	r          io.Reader
	n          int64 // the number of bytes read so far
	onProgress func(n int64)
	err        error // the last error from r, other than io.EOF
}

func (c *progressReader) Read(p []byte) (int, error) {
	if c.ctx.Err() != nil {
		return 0, context.Cause(c.ctx)
	}
	n, err := c.r.Read(p)
	c.n += int64(n)
	if err == nil {
		c.onProgress(c.n)
	} else if !errors.Is(err, io.EOF) {
		c.err = err
	}
	return n, err
}
