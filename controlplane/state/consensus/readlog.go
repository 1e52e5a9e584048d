package consensus

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"github.com/micacloud/mica/controlplane/state/store"
)

// LogRecord is one change set of the log, or the opening of an epoch by a new leader.
type LogRecord struct {
	Index, Term uint64
	Time        time.Time     // of the entry, by its leader's clock
	Version     store.Version // the version that the entry produced, or would have produced
	Epoch       bool          // opens an epoch; there are no rows
	// Refused means that the entry was not built on the newest version, so no server applied it. Its updates were run
	// again, and are in a later entry.
	Refused bool
	store.Meta
	Rows []LogRow
}

// LogRow is a row that an update wrote.
type LogRow struct {
	Table, ID string
	Deleted   bool
	Row       any // a pointer to the table's row type; nil if deleted
}

// ReadLog passes every change set in the log of a stopped node to fn, oldest first, until fn returns an error. The log
// begins some entries before the last snapshot. Its last entries may be uncommitted if the cluster had several nodes.
// For a running node's folder, it returns ErrInUse; use Node.ReadLog instead.
func ReadLog(dir string, fn func(LogRecord) error) error {
	if _, err := os.Stat(filepath.Join(dir, "wal")); err != nil {
		return fmt.Errorf("no log in %s: %w", dir, err) // opening would create a log
	}
	unlock, err := lock(dir)
	if err != nil {
		return err
	}
	w, err := openWAL(dir, hclog.NewNullLogger(), func(error) {})
	if err != nil {
		return errors.Join(err, unlock())
	}
	last, err := w.LastIndex()
	if err == nil {
		err = readLog(w, 1, last, fn)
	}
	return errors.Join(err, w.Close(), unlock())
}

// ReadLog gives every committed change set in this node's log to fn, oldest first, until fn
// returns an error.
func (n *Node) ReadLog(fn func(LogRecord) error) error {
	return readLog(n.disk.logs, 1, n.raft.CommitIndex(), fn)
}

// recent is how many records RecentLog returns at most, and how many rows of each.
const recent = 20

// RecentLog returns the newest committed change sets, oldest first, with the keys of their rows and not the rows. Given
// a row's key, it searches the whole log for those that wrote that row, or one below it such as an instance's boots.
func (n *Node) RecentLog(ctx context.Context, row string) ([]LogRecord, error) {
	from, last := uint64(1), n.raft.CommitIndex()
	if row == "" {
		from = last - min(last, 10*recent) // many entries have no change set
	}
	out := []LogRecord{}
	err := readLog(n.disk.logs, from, last, func(r LogRecord) error {
		var keys []LogRow
		for _, x := range r.Rows {
			if len(keys) < recent && (row == "" || x.ID == row || strings.HasPrefix(x.ID, row+"/")) {
				keys = append(keys, LogRow{Table: x.Table, ID: x.ID, Deleted: x.Deleted})
			}
		}
		r.Rows = keys
		if len(keys) > 0 || row == "" {
			out = append(out[max(0, len(out)+1-recent):], r)
		}
		return ctx.Err()
	})
	return out, err
}

func readLog(logs raft.LogStore, from, last uint64, fn func(LogRecord) error) error {
	first, err := logs.FirstIndex()
	if err != nil {
		return err
	}
	var at store.Version // the current version; zero until the log shows it
	for i := max(first, from, 1); i <= last; i++ {
		var l raft.Log
		if err := logs.GetLog(i, &l); err != nil {
			// A running node may have truncated the log after a snapshot in the meantime.
			if now, ferr := logs.FirstIndex(); ferr == nil && now > i {
				i, at = now-1, store.Version{}
				continue
			}
			return fmt.Errorf("log entry %d: %w", i, err)
		}
		if l.Type != raft.LogCommand {
			continue
		}
		records, err := logRecords(&l, &at)
		if err != nil {
			return fmt.Errorf("log entry %d: %w", i, err)
		}
		for _, r := range records {
			if err := fn(r); err != nil {
				return err
			}
		}
	}
	return nil
}

// logRecords decodes one entry, and advances at to the version that the entry produced.
func logRecords(l *raft.Log, at *store.Version) ([]LogRecord, error) {
	e, err := store.DecodeEntry(l.Data)
	if err != nil {
		return nil, err
	}
	head := LogRecord{Index: l.Index, Term: l.Term, Time: e.Time(), Version: e.Version(), Epoch: e.Open}
	switch {
	case e.Open:
		head.Version = store.Version{Epoch: int64(l.Index), Rev: at.Rev + 1}
	case *at != (store.Version{}) && *at != e.Parent():
		head.Refused = true
	}
	// An entry that opens an epoch does not name the previous version.
	if begins := e.Open && *at == (store.Version{}); !head.Refused && !begins {
		*at = head.Version
	}
	if e.Open {
		return []LogRecord{head}, nil
	}
	sets, err := e.Sets()
	if err != nil {
		return nil, err
	}
	out := make([]LogRecord, len(sets))
	for i, set := range sets {
		out[i] = head
		out[i].Meta = store.Meta{Action: set.Action, Actor: set.Actor, RequestID: set.RequestID}
		for _, op := range set.Ops {
			row, err := op.Decode(e.Schema)
			if err != nil {
				return nil, err
			}
			out[i].Rows = append(out[i].Rows, LogRow{op.Table, op.ID, row == nil, row})
		}
	}
	return out, nil
}
