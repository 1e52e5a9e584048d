package snapshot

import (
	"context"
	"errors"
	"io"
	"sync"
	"time"

	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/failpoint"
)

// A raw volume in Ceph has no bitmap, so imagestore.Marks says what has changed. After any failure here, a snapshot reads the
// whole volume.

// warn logs a failure, unless an interruption of the snapshot caused it.
func (m *Maker) warn(ctx context.Context, message string, j *Job, err error) {
	if !errors.Is(ctx.Err(), context.Canceled) {
		m.Log.Warn(message, "volume", j.VolumeId, "err", err)
	}
}

// addMarks must be called before the moment is fixed.
func (m *Maker) addMarks(ctx context.Context, jobs []*Job) {
	var all sync.WaitGroup
	for _, j := range jobs {
		// A rebooted guest would leave its firmware meanwhile.
		if marks := j.Marks(); marks != nil && !j.Rebooted && !j.Written {
			all.Go(func() {
				var err error
				if j.mark, err = marks.Add(ctx); err != nil {
					m.warn(ctx, "cannot create an RBD snapshot; the next snapshot compares the whole volume", j, err)
				}
			})
		}
	}
	all.Wait()
}

// settleMarks leaves a volume with only the mark that its next snapshot needs.
func (m *Maker) settleMarks(ctx context.Context, j *Job, made, failed bool) {
	marks := j.Marks()
	if marks == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()

	keep, err := j.Id, error(nil)
	if failed {
		keep = j.Parent
	} else if made && j.mark != "" {
		err = marks.Assign(ctx, j.mark, j.Id)
	}
	if err := errors.Join(err, marks.KeepOnly(ctx, keep)); err != nil {
		m.warn(ctx, "cannot clean up a volume's RBD snapshots; will retry within a day", j, err)
	}
}

// withDiff returns a disk whose changes are those that Ceph reports.
func (m *Maker) withDiff(ctx context.Context, j *Job, parent string, disk Disk) repository.Source {
	marks := j.Marks()
	export, ok := disk.(interface{ Flush() error })
	if marks == nil || !ok {
		return disk
	}
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()

	units, err := marks.Diff(ctx, parent)
	if err == nil && j.live {
		err = errors.Join(export.Flush(), imagestore.AddOverwritten(ctx, units, j.Scratch))
	}
	if err != nil {
		m.warn(ctx, "the changed blocks of a volume are unknown; comparing the whole volume", j, err)
		return disk
	}
	failpoint.Hit("snapshot.diffed")
	return diffed{disk, units}
}

type diffed struct {
	io.ReaderAt
	units []imagestore.UnitState
}

// Changes implements repository.Source.
func (d diffed) Changes(_ context.Context, off, length int64) (out []repository.Extent, _ error) {
	for end := off + length; off < end; {
		n, unit := off/imagestore.DiffUnit, imagestore.Changed
		if n < int64(len(d.units)) {
			unit = d.units[n]
		}
		next := min((n+1)*imagestore.DiffUnit, end)
		if unit != imagestore.Unchanged {
			out = append(out, repository.Extent{Off: off, Len: next - off, Zero: unit == imagestore.Hole})
		}
		off = next
	}
	return out, nil
}
