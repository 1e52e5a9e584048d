package store

import (
	"bytes"
	"errors"
	"fmt"
	"time"

	"github.com/fxamacker/cbor/v2"
)

// Every replica runs the code in this file, and in the other files that determinism_test.go lists, with the log as its
// only input. The code must not depend on a clock, randomness or map order. A test enforces that.

// ErrNewerSchema means that an entry, a row or a snapshot was written by a newer release. This server must stop,
// because guessing the meaning would make its replica diverge from the others.
var ErrNewerSchema = errors.New("written with a newer schema than this release supports; upgrade Mica")

// Version identifies a version of the state. Epoch is the index of the log entry that opened the version's epoch. Rev
// counts all versions, and only increases.
type Version struct{ Epoch, Rev int64 }

// Generation is added to the log's index when a state is restored or recovered. It exceeds the number of entries in any
// log, so a host that has seen a later state accepts the restored state.
const Generation = 1 << 32

// Meta identifies the action, actor and request of an update. It is written to the log, which is the audit trail.
type Meta struct{ Action, Actor, RequestID string }

// Entry is the only command in the log. It has a batch of change sets, and the version that the batch was built on. An
// entry that opens an epoch has no change sets. After it, entries from earlier epochs are refused.
type Entry struct {
	Schema int    `cbor:"1,keyasint"`
	Open   bool   `cbor:"2,keyasint,omitempty"`
	Epoch  int64  `cbor:"3,keyasint,omitempty"` // Epoch and Rev are the parent version
	Rev    int64  `cbor:"4,keyasint,omitempty"`
	At     int64  `cbor:"5,keyasint,omitempty"` // the leader's clock, Unix nanoseconds
	Body   []byte `cbor:"6,keyasint,omitempty"` // the concatenated change sets
}

// ChangeSet has the rows that one update wrote.
type ChangeSet struct {
	Action    string `cbor:"1,keyasint,omitempty"`
	Actor     string `cbor:"2,keyasint,omitempty"`
	RequestID string `cbor:"3,keyasint,omitempty"`
	Ops       []Op   `cbor:"4,keyasint"`
	Packed    []byte `cbor:"5,keyasint,omitempty"` // the compressed ops, instead of Ops; since schema 2
}

// Op is one row in a change set. A nil Row means that the row was deleted.
type Op struct {
	Table string          `cbor:"1,keyasint"`
	ID    string          `cbor:"2,keyasint"`
	Row   cbor.RawMessage `cbor:"3,keyasint,omitempty"`
}

// OpenEntry returns the entry with which the first leader of a new log opens its epoch.
func OpenEntry(now time.Time) []byte {
	return (&Entry{Schema: Schema, Open: true, At: now.UnixNano()}).encode()
}

// ReopenEntry returns the entry with which a leader opens its epoch in an existing log, which older releases may also
// read.
func ReopenEntry(now time.Time) []byte {
	return (&Entry{Schema: 1, Open: true, At: now.UnixNano()}).encode()
}

func (e *Entry) encode() []byte {
	var buf bytes.Buffer
	buf.Grow(len(e.Body) + 64)
	if err := encodeTo(&buf, e); err != nil {
		panic(err) // numbers and bytes can always be encoded
	}
	return buf.Bytes()
}

// DecodeEntry decodes a log entry. If this release must not apply the entry, DecodeEntry returns ErrNewerSchema
// together with the fields that it knows.
func DecodeEntry(data []byte) (*Entry, error) {
	e := new(Entry)
	if err := lenient.Unmarshal(data, e); err != nil {
		return nil, fmt.Errorf("store: log entry: %w", err)
	}
	if e.Schema > Schema {
		return e, fmt.Errorf("store: entry has schema %d, but this release supports up to %d: %w", e.Schema, Schema, ErrNewerSchema)
	}
	return e, nil
}

// Parent returns the version that the entry was built on.
func (e *Entry) Parent() Version { return Version{e.Epoch, e.Rev} }

// Version returns the version that applying the entry produces. It is not valid for an entry that opens an epoch.
func (e *Entry) Version() Version { return Version{e.Epoch, e.Rev + 1} }

// Time returns the leader's time when the entry was created, in UTC.
func (e *Entry) Time() time.Time { return time.Unix(0, e.At).UTC() }

// Sets decodes the entry's change sets.
func (e *Entry) Sets() ([]ChangeSet, error) {
	var out []ChangeSet
	for rest := e.Body; len(rest) > 0; {
		var set ChangeSet
		var err error
		if rest, err = decoder(e.Schema).UnmarshalFirst(rest, &set); err != nil {
			return nil, fmt.Errorf("store: change set %d: %w", len(out), err)
		}
		if set.Packed != nil {
			if set.Ops, err = unpack(set.Packed, e.Schema); err != nil {
				return nil, fmt.Errorf("store: change set %d: %w", len(out), err)
			}
			set.Packed = nil
		}
		out = append(out, set)
	}
	return out, nil
}

// Decode returns the op's row as a pointer to the table's row type, or nil if the row was deleted. schema is the
// entry's schema.
func (o *Op) Decode(schema int) (any, error) {
	t := tableNamed(o.Table)
	switch {
	case t == nil:
		return nil, fmt.Errorf("store: unknown table %q: %w", o.Table, ErrNewerSchema)
	case len(o.Row) == 0:
		return nil, nil
	}
	return t.decodeRow(schema, string(o.Row))
}
