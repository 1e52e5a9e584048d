package store

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

// noise is text that cannot be compressed.
func noise(seed uint64, n int) string {
	b := make([]byte, n)
	for i, r := 0, rand.New(rand.NewPCG(seed, 1)); i < n; i++ {
		b[i] = byte(' ' + r.IntN(95))
	}
	return string(b)
}

// putTexts puts rows with text each.
func putTexts(rows int, text func(i int) string) func(*Tx) error {
	return func(tx *Tx) error {
		for i := range rows {
			if err := things.Put(tx, &row{ID: fmt.Sprint(i), Tags: map[string]string{"text": text(i)}}); err != nil {
				return err
			}
		}
		return nil
	}
}

// Data that a request repeats in many rows is stored once in the log, and every replica can decode it.
func TestLargeUpdatesArePacked(t *testing.T) {
	leader, follower := NewReplica(), NewReplica()
	open, err := DecodeEntry(OpenEntry(time.Unix(1, 0)))
	require.NoError(t, err)
	for _, r := range []*Replica{leader, follower} {
		require.NoError(t, r.Apply(1, open, nil))
	}
	shared := [3]string{noise(1, 90_000), noise(2, 90_000), noise(3, 90_000)} // as an instance, its volume and its interface have
	const rows = 150
	l := leader.NewLine()
	for _, fn := range []func(*Tx) error{putTexts(3, func(int) string { return "small" }), putTexts(rows, func(i int) string { return shared[i%3] })} {
		if _, err := l.Exec(time.Unix(2, 0), meta, fn); err != nil {
			t.Fatal(err)
		}
	}
	b := l.Cut()
	if len(b.Data) > 3*90_000+rows*400 {
		t.Errorf("%d rows of 90,000 bytes with three texts are %d bytes of the log", rows, len(b.Data))
	}
	e, err := DecodeEntry(b.Data)
	if err == nil {
		err = errors.Join(leader.Apply(2, e, b), follower.Apply(2, e, nil))
	}
	require.NoError(t, err)
	if got := things.Get(follower.View(), "149"); got == nil || got.Tags["text"] != shared[149%3] {
		t.Error("a replica read something else than was written")
	}
	if !bytes.Equal(snapshotBytes(t, leader), snapshotBytes(t, follower)) {
		t.Error("replicas differ")
	}
	if sets, err := e.Sets(); err != nil || len(sets) != 2 || len(sets[1].Ops) != rows || sets[1].Action != meta.Action {
		t.Errorf("the log shows %d change sets, %v", len(sets), err)
	}
}

// An update that no server could read again does not reach the log, and leaves no trace.
func TestUpdatesThatAreTooLargeAreRefused(t *testing.T) {
	same, mb := noise(1, 1<<20), 1<<20
	for _, c := range []struct {
		name  string
		older bool // servers of schema 1 read the log
		rows  int
		text  func(i int) string
		ok    bool
	}{
		{"much that is alike", false, 60, func(int) string { return same }, true},
		{"more than servers should have in memory", false, 129, func(int) string { return same }, false},
		{"one row that a snapshot could not have", false, 1, func(int) string { return strings.Repeat(same, 17) }, false},
		{"much that is not alike", false, 40, func(i int) string { return noise(uint64(i), mb) }, false},
		{"for older programs, little enough", true, 31, func(int) string { return same }, true},
		{"for older programs, too much", true, 33, func(int) string { return same }, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := NewReplica()
			open := OpenEntry
			if c.older {
				open = ReopenEntry
			}
			e, err := DecodeEntry(open(time.Unix(1, 0)))
			if err == nil {
				err = r.Apply(1, e, nil)
			}
			require.NoError(t, err)
			l := r.NewLine()
			if wrote, err := l.Exec(time.Unix(2, 0), meta, putTexts(1, func(int) string { return "before" })); !wrote || err != nil {
				t.Fatal(err)
			}
			wrote, err := l.Exec(time.Unix(2, 0), meta, putTexts(c.rows, c.text))
			if wrote != c.ok || errors.Is(err, ErrTooLarge) == c.ok {
				t.Errorf("wrote %v, %v", wrote, err)
			}
			b := l.Cut()
			if len(b.Data) > maxSet+mb {
				t.Errorf("an entry of %d bytes", len(b.Data))
			}
			if e, err = DecodeEntry(b.Data); err == nil {
				err = r.Apply(2, e, nil)
			}
			require.NoError(t, err)
			if got := things.Get(r.View(), "0").Tags["text"]; !c.ok && got != "before" {
				t.Errorf("a refused update has left %q", strings.ToValidUTF8(got[:min(len(got), 20)], "?"))
			}
		})
	}
}
