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
	Dir     string // where it remembers the moments of volumes' last snapshots
	Log     *slog.Logger
}

// Guest is one that has not ended. Its zero value is none: what volumes have does not change.
type Guest struct {
	Instance string
	Epoch    int64
}

// Job is a snapshot that is to be made. Its functions return at once.
type Job struct {
	*agentpb.Snapshot
	LineKey             []byte // that the blocks of its line are sealed with
	imagestore.Location        // of the volume
	// Passphrase is that of the file; empty: it is not encrypted.
	Passphrase hypervisor.Passphrase
	Scratch    string // path for what the guest overwrites meanwhile
	// Files are stored with the snapshot: the UEFI variables and the TPM state.
	Files map[string][]byte
	// Written says that the guest may have written since the moment that the snapshot is of.
	Written bool
	// Repository gets the snapshot. Nil is the host's own.
	Repository *repository.Repository
	// Room is how many bytes Repository accepts, or nil if that is unknown. It requires Measured.
	Room *int64
	// Measured is called with the bytes of data that the volume has. Checkpoint and Pace are as in repository.New. All may be nil.
	Measured   func(bytes int64)
	Checkpoint func(stored int64)
	Pace       func(ctx context.Context, bytes int) error

	Begun    func() // the moment is fixed: what is written from now on is not in the snapshot
	Progress func(percent int)
	Wanted   func() bool                   // is called now and then
	Done     func(stored int64, err error) // is called once

	data int64 // the bytes that checkRoom has measured, or 0
	last moment
	live bool   // it is read through a guest
	mark string // an RBD snapshot from before the moment, or empty
}

var (
	// ErrTooLate says that the moment of a snapshot is gone: the guest has gone on, and nobody kept what it overwrote.
	ErrTooLate = errors.New("the snapshot was interrupted, and the guest has written to the volume since: create a new snapshot")
	// ErrUnwanted ends a snapshot that is not wanted any more.
	ErrUnwanted = errors.New("the snapshot is no longer needed")
	// ErrLater says that the guest's disks are read of an earlier moment still.
	ErrLater = errors.New("another snapshot of the guest is in progress")
)

// Make makes snapshots of volumes, each of another one, as they all are at one moment. It may be called again
// for those that were not finished, or whose end nobody heard of.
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
			made[i], stored, err = m.one(ctx, j, func(ctx context.Context) (hypervisor.View, func(), error) { return from.open(ctx, i) })
		}
		m.settleMarks(ctx, j, made[i] != nil, err != nil)
		if i < len(jobs)-1 {
			j.Done(stored, err)
		} else { // after the backup's end: an agent that is killed before is asked for this one again, and ends it then
			defer j.Done(stored, err)
		}
	}
	late, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer cancel()
	if err := from.end(late, made); err != nil {
		m.Log.Warn("cannot finish a backup job", "instance_id", g.Instance, "volume", jobs[0].VolumeId, "err", err)
	}
}

// unfinished readies the jobs that were not finished, as far as is remembered, and ends the others.
func (m *Maker) unfinished(jobs []*Job) (out []*Job) {
	for _, j := range jobs {
		j.last = m.last(j.chain())
		if j.last.Snapshot == j.Id {
			j.Done(j.last.Stored, nil)
			continue
		}
		if j.last.Snapshot != j.Parent { // it began after that, or long before
			j.last.Snapshot = ""
		}
		out = append(out, j)
	}
	return out
}

// one makes a snapshot. It returns no manifest of one that was there: that was made at another moment, maybe, and
// what changed since is not known.
func (m *Maker) one(ctx context.Context, j *Job, open func(context.Context) (hypervisor.View, func(), error)) (made *repository.Manifest, stored int64, err error) {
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
	line, err := r.Line(j.LineKey)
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
	if err := r.Remove(ctx, j.Id); err != nil { // of an attempt that this host has ended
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
		j.mark = "" // it is later than the moment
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

func (m *Maker) write(ctx context.Context, r *repository.Repository, line *repository.Line, j *Job, v hypervisor.View) (*repository.Manifest, error) {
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

func (m *Maker) writeDisk(ctx context.Context, line *repository.Line, j *Job, parent string, v hypervisor.View) (*repository.Manifest, error) {
	disk, err := m.Disks.Open(ctx, v)
	if err != nil {
		return nil, err
	}
	defer func() { _ = disk.Close() }()
	size := disk.Size()
	return line.Write(ctx, repository.New{
		Snapshot: j.Id, Files: j.Files, Parent: parent, Size: size, Compare: parent != "", // a bitmap has blocks that were written as they were, too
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
