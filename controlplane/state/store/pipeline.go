package store

import (
	"bytes"
	"time"
)

// Line is the leader's working state: the committed state, the batches in flight, and the current batch. It is not safe
// for concurrent use.
type Line struct {
	tip  Version
	at   int64
	sch  int // the schema in force
	work *working
	body bytes.Buffer // the change sets of the current batch
	sets int
	open bool // the current batch's time has been set
}

// Batch is a finished batch: the entry to replicate, and the state that it produces.
type Batch struct {
	Version
	Data  []byte // the encoded Entry
	db    *db
	wrote []Write
}

// NewLine starts a Line at the replica's newest version, which must be the version that opened the leader's epoch.
func (r *Replica) NewLine() *Line {
	s := r.committed.Load()
	return &Line{tip: s.Version, at: s.at, sch: s.schema, work: newWorking(s.db)}
}

// Next returns the version that the current batch will produce.
func (l *Line) Next() Version { return Version{l.tip.Epoch, l.tip.Rev + 1} }

// Sets returns the number of change sets in the current batch.
func (l *Line) Sets() int { return l.sets }

// Size returns the size in bytes of the change sets in the current batch.
func (l *Line) Size() int { return l.body.Len() }

// HasTime reports whether the current batch has its time already, so that Exec ignores the time that it is given.
func (l *Line) HasTime() bool { return l.open }

// Exec runs fn on the working state, and adds its change set to the current batch. If fn returns an error, panics,
// writes nothing, writes too much or writes a value that cannot be encoded, it has no effect and wrote is false. All
// updates in a batch have the same time: the first now, unless the state already has a later time.
func (l *Line) Exec(now time.Time, m Meta, fn func(*Tx) error) (wrote bool, err error) {
	if !l.open {
		l.at, l.open = max(l.at, now.UnixNano()), true
	}
	tx := newTx(l.Next(), l.work, l.at, l.sch)
	defer func() {
		if !wrote {
			l.work.undo(tx.changes)
		}
	}()
	if err := protect(fn, tx); err != nil {
		return false, err
	}
	changes := tx.effects()
	if len(changes) == 0 && tx.schema == l.sch {
		return false, nil
	}
	set := ChangeSet{Action: m.Action, Actor: m.Actor, RequestID: m.RequestID, Ops: make([]Op, len(changes))}
	for i, c := range changes {
		set.Ops[i] = Op{Table: c.t.name, ID: c.id, Row: c.encoded}
	}
	if err := appendSet(&l.body, &set, tx.schema, tx.logged); err != nil {
		return false, err
	}
	l.sets++
	l.sch = tx.schema
	return true, nil
}

// Cut finishes the current batch, and starts the next batch on top of it. A batch without change sets is valid too:
// committing it proves that its leader was still the leader.
func (l *Line) Cut() *Batch {
	e := Entry{Schema: l.sch, Epoch: l.tip.Epoch, Rev: l.tip.Rev, At: l.at, Body: l.body.Bytes()}
	l.tip = e.Version()
	b := &Batch{Version: l.tip, Data: e.encode(), db: l.work.commit(), wrote: l.work.wrote}
	l.work = newWorking(b.db)
	l.body.Reset()
	l.sets, l.open = 0, false
	return b
}
