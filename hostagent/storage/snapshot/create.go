package snapshot

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

// Maker makes snapshots.
type Maker struct {
	Place   *Place
	Backups hypervisor.Backuper
	Disks   Disks
	Dir     string // stores the record of each volume's last snapshot
	Log     *slog.Logger
}

// Guest is a guest that has not exited. The zero value means no guest, so the volumes do not change.
type Guest struct {
	Instance string
	Epoch    int64
}

// Job describes a snapshot to create. Its callbacks do not block.
type Job struct {
	*agentpb.Snapshot
	LineKey             []byte // encrypts the blocks of the snapshot's line
	imagestore.Location        // of the volume
	// Passphrase decrypts the volume's file. It is empty if the file is not encrypted.
	Passphrase hypervisor.Passphrase
	Scratch    string // path for the data that the guest overwrites during the snapshot
	// Files are stored with the snapshot: the UEFI variables and the TPM state.
	Files map[string][]byte
	// Written means that the guest may have written since the snapshot's point in time.
	Written bool
	// Repository gets the snapshot. Nil is the host's own.
	Repository *repository.Repository
	// Room is how many bytes Repository accepts, or nil if that is unknown. It requires Measured.
	Room *int64
	// Measured is called with the bytes of data that the volume has. Checkpoint and Pace are as in repository.New. All may be nil.
	Measured   func(bytes int64)
	Checkpoint func(stored int64)
	Pace       func(ctx context.Context, bytes int) error

	Begun    func() // called when the point in time is fixed; later writes are not in the snapshot
	Progress func(percent int)
	Wanted   func() bool                   // polled periodically
	Done     func(stored int64, err error) // is called once

	data int64 // the bytes that checkRoom has measured, or 0
	last moment
	live bool   // it is read through a guest
	mark string // an RBD snapshot from before the moment, or empty
}

var (
	// ErrTooLate means that a snapshot's point in time is lost: the guest kept writing, and the overwritten data was
	// not saved.
	ErrTooLate = errors.New("the snapshot was interrupted, and the guest has written to the volume since: create a new snapshot")
	// ErrUnwanted ends a snapshot that is not wanted any more.
	ErrUnwanted = errors.New("the snapshot is no longer needed")
	// ErrLater means that an earlier snapshot is still reading the guest's disks.
	ErrLater = errors.New("another snapshot of the guest is in progress")
)

// Make creates snapshots of distinct volumes at one point in time. It can be called again for jobs that did not finish,
// or whose result was lost.
func (m *Maker) Make(ctx context.Context, g Guest, jobs []*Job) {
	jobs = m.unfinished(jobs)
	if len(jobs) == 0 {
		return
	}
	m.addMarks(ctx, jobs)
	from, err := m.fromFiles(jobs), error(nil)
	if g != (Guest{}) {
		from, err = m.fromGuest(ctx, g, jobs)
	}
	if err != nil {
		for _, j := range jobs {
			m.settleMarks(ctx, j, false, true)
			j.Done(0, err)
		}
		return
	}
	for i, j := range jobs {
		j.live = g != Guest{}
		if from.has(i) {
			j.Begun()
		}
	}
	made, refusals := make([]*repository.Manifest, len(jobs)), m.checkRoom(ctx, jobs, from)
	for i, j := range jobs {
		stored, err := int64(0), ErrLater
		if refusals != nil {
			err = refusals[i]
		} else if from.has(i) {
			made[i], stored, err = m.one(ctx, j, func(ctx context.Context) (hypervisor.BackupExport, func(), error) { return from.open(ctx, i) })
		}
		m.settleMarks(ctx, j, made[i] != nil, err != nil)
		if i < len(jobs)-1 {
			j.Done(stored, err)
		} else { // report the last job after the backup ends, so that an agent killed earlier gets the job again and ends the backup
			defer j.Done(stored, err)
		}
	}
	late, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer cancel()
	if err := from.end(late, made); err != nil {
		m.Log.Warn("cannot finish a backup job", "instance_id", g.Instance, "volume", jobs[0].VolumeId, "err", err)
	}
}

// unfinished prepares and returns the jobs that are not recorded as finished. It calls Done for the others.
func (m *Maker) unfinished(jobs []*Job) (out []*Job) {
	for _, j := range jobs {
		j.last = m.last(j.chain())
		if j.last.Snapshot == j.Id {
			j.Done(j.last.Stored, nil)
			continue
		}
		if j.last.Snapshot != j.Parent { // the bitmap began after the parent, or long before it
			j.last.Snapshot = ""
		}
		out = append(out, j)
	}
	return out
}

// one creates a snapshot. It returns no manifest if the snapshot already existed, because it may be from another point
// in time, and the changes since then are unknown.
func (m *Maker) one(ctx context.Context, j *Job, open func(context.Context) (hypervisor.BackupExport, func(), error)) (made *repository.Manifest, stored int64, err error) {
	if !j.Wanted() {
		return nil, 0, ErrUnwanted
	}
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	go whileWanted(ctx, j, end)
	defer func() {
		if cause := context.Cause(ctx); cause != nil && err != nil {
			err = cause
		}
	}()
	r := j.Repository
	if r == nil {
		if r, err = m.reach(ctx); err != nil {
			return nil, 0, err
		}
	}
	line, err := r.Lineage(j.LineKey)
	if err != nil {
		return nil, 0, err
	}
	if done, err := line.Manifest(ctx, j.Id); err == nil {
		return nil, done.Stored, nil
	} else if !errors.Is(err, repository.ErrNotFound) {
		return nil, 0, err
	}
	if j.Resumable && j.Written { // the next replica reuses what is in the folder
		return nil, 0, ErrTooLate
	}
	if err := r.Remove(ctx, j.Id); err != nil { // remove the remains of this host's aborted attempt
		return nil, 0, err
	}
	v, stop, err := open(ctx)
	if err != nil {
		return nil, 0, err
	}
	defer stop()
	if j.Written && !v.Resumed {
		return nil, 0, ErrTooLate
	}
	if v.Resumed {
		j.mark = "" // the mark is newer than the snapshot's point in time
	}

	made, err = m.write(ctx, r, line, j, v)
	if j.Replica && errors.Is(err, repository.ErrFull) { // the peer's own guests need the space
		err = errors.Join(err, r.Remove(ctx, j.Id))
	}
	if err != nil {
		return nil, 0, err
	}
	if j.Measured != nil {
		j.Measured(made.Data)
	}
	return made, made.Stored, nil
}

func whileWanted(ctx context.Context, j *Job, end context.CancelCauseFunc) {
	tick := time.NewTicker(time.Second)
	defer tick.Stop()
	for j.Wanted() {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
	end(ErrUnwanted)
}

func (m *Maker) write(ctx context.Context, r *repository.Repository, line *repository.Lineage, j *Job, v hypervisor.BackupExport) (*repository.Manifest, error) {
	out, err := m.writeDisk(ctx, line, j, j.Parent, v)
	var damaged *repository.DamagedError
	if j.Parent != "" && (errors.As(err, &damaged) || errors.Is(err, repository.ErrNotFound)) {
		m.Log.Error("the parent snapshot is damaged; creating the new snapshot without it", "snapshot", j.Parent, "err", err)
		if err := r.Remove(ctx, j.Id); err != nil {
			return nil, err
		}
		v.Bitmap = ""
		return m.writeDisk(ctx, line, j, "", v)
	}
	return out, err
}

func (m *Maker) writeDisk(ctx context.Context, line *repository.Lineage, j *Job, parent string, v hypervisor.BackupExport) (*repository.Manifest, error) {
	disk, err := m.Disks.Open(ctx, v)
	if err != nil {
		return nil, err
	}
	defer func() { _ = disk.Close() }()
	size := disk.Size()
	return line.Write(ctx, repository.WriteOptions{
		// A bitmap also marks blocks that were rewritten with the same data.
		Snapshot: j.Id, Files: j.Files, Parent: parent, Size: size, Compare: parent != "",
		Progress: j.progressOf(size),
		Reuses:   j.Reuses, Checkpoint: j.Checkpoint, Pace: j.Pace,
	}, m.withDiff(ctx, j, parent, disk))
}

// progressOf returns a New.Progress for a disk of some size. The offset says little about a disk that is mostly empty, so a disk
// that was measured counts its blocks.
func (j *Job) progressOf(size int64) func(at int64) {
	if j.data == 0 {
		return func(at int64) { j.Progress(int(at * 100 / size)) }
	}
	var read int64
	return func(int64) {
		read += repository.BlockSize
		j.Progress(int(read * 100 / j.data))
	}
}

func (m *Maker) reach(ctx context.Context) (*repository.Repository, error) { return m.Place.reach(ctx) }
