package store

import (
	"bytes"
	"errors"
	"os"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

// safe is a row with secrets.
type safe struct {
	ID     string
	N      int
	Secret string `sealed:"own"`
	Data   []byte `sealed:"alike"`
}

var safes = Define("test_safes", byOperator, func(r *safe) string { return r.ID })

// pair is a leader and a follower of one log.
type pair struct {
	t                *testing.T
	leader, follower *Replica
	index            uint64
	line             *Line
	log              []byte // all that was written to it
}

func newPair(t *testing.T, leader, follower Keys) *pair {
	p := &pair{t: t, leader: NewReplica(), follower: NewReplica()}
	for r, keys := range map[*Replica]Keys{p.leader: leader, p.follower: follower} {
		if keys != nil {
			r.SealWith(keys)
		}
	}
	p.apply(OpenEntry(time.Unix(1, 0)), nil)
	p.line = p.leader.NewLine()
	return p
}

func (p *pair) apply(data []byte, own *Batch) {
	p.t.Helper()
	p.index++
	p.log = append(p.log, data...)
	for _, r := range []*Replica{p.leader, p.follower} {
		e, err := DecodeEntry(data)
		if err == nil {
			err = r.Apply(p.index, e, own)
		}
		require.NoError(p.t, err)
		own = nil
	}
}

// commit runs updates as one batch and returns their errors.
func (p *pair) commit(all ...func(*Tx) error) error {
	p.t.Helper()
	var errs []error
	for _, fn := range all {
		_, err := p.line.Exec(time.Unix(2, 0), meta, fn)
		errs = append(errs, err)
	}
	b := p.line.Cut()
	p.apply(b.Data, b)
	return errors.Join(errs...)
}

func snapshotOf(t *testing.T, r *Replica) []byte {
	t.Helper()
	var out bytes.Buffer
	if _, err := r.Snapshot().WriteTo(&out); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

// readable reports whether the secrets of newSafe can be read in what was written.
func readable(b []byte) bool {
	return bytes.Contains(b, []byte("planted-one")) || bytes.Contains(b, []byte("planted-two"))
}

func newSafe(id string, n int) *safe { return &safe{id, n, "planted-one", []byte("planted-two")} }

func put1(rows ...*safe) func(*Tx) error {
	return func(tx *Tx) error {
		for _, r := range rows {
			if err := safes.Put(tx, r); err != nil {
				return err
			}
		}
		return nil
	}
}

// Secrets never appear as plaintext in the log or a snapshot, and every server with the key can decrypt them. Leader
// and followers have the same bytes, also after failed updates and after a key rotation.
func TestSecretsAreSealed(t *testing.T) {
	keys := seal.New()
	p := newPair(t, keys, keys)
	require.NoError(t, p.commit(put1(newSafe("a", 1), newSafe("b", 1))))
	if _, err := keys.Make(); err != nil {
		t.Fatal(err)
	}
	sorry := errors.New("sorry")
	if err := p.commit(func(tx *Tx) error { return errors.Join(put1(newSafe("a", 2))(tx), sorry) }, put1(newSafe("c", 1))); !errors.Is(err, sorry) {
		t.Fatal(err)
	}
	snapshot := snapshotOf(t, p.leader)
	if readable(p.log) || readable(snapshot) {
		t.Error("a secret can be read in the log or in a snapshot")
	}
	if !bytes.Equal(snapshot, snapshotOf(t, p.follower)) {
		t.Error("leader and follower have other bytes")
	}
	restored, closed := NewReplica(), NewReplica()
	restored.SealWith(keys)
	for r, wants := range map[*Replica]bool{p.leader: true, p.follower: true, restored: true, closed: false} {
		if r == restored || r == closed {
			require.NoError(t, r.Restore(bytes.NewReader(snapshot)))
		}
		for _, id := range []string{"a", "b", "c"} {
			got := safes.Get(r.View(), id)
			if opens := got.Secret == "planted-one" && string(got.Data) == "planted-two"; opens != wants || Closed(got.Secret) == wants || Closed(got.Data) == wants {
				t.Errorf("%s: %+v, want it open: %t", id, got, wants)
			}
		}
	}
}

// A server without the key preserves the secrets that it cannot decrypt.
func TestClosedSecretsStay(t *testing.T) {
	keys := seal.New()
	p := newPair(t, keys, nil)
	require.NoError(t, p.commit(put1(newSafe("a", 1))))
	other := seal.New()
	poor := NewReplica()
	poor.SealWith(other)
	require.NoError(t, poor.Restore(bytes.NewReader(snapshotOf(t, p.follower))))
	e := commitTo(t, poor, func(tx *Tx) error {
		row := *safes.Get(tx, "a")
		row.N = 2
		return safes.Put(tx, &row)
	})
	require.NoError(t, p.follower.Apply(p.index+1, e, nil))
	p.follower.SealWith(keys) // the key arrives
	if got := safes.Get(p.follower.View(), "a"); got.N != 2 || got.Secret != "planted-one" || string(got.Data) != "planted-two" {
		t.Errorf("after a change without the key: %+v", got)
	}
}

// commitTo is commit for a log that is of the newest schema.
func commitTo(t *testing.T, r *Replica, fn func(*Tx) error) *Entry {
	t.Helper()
	l := r.NewLine()
	if _, err := l.Exec(time.Unix(3, 0), meta, fn); err != nil {
		t.Fatal(err)
	}
	e, err := DecodeEntry(l.Cut().Data)
	if err == nil {
		err = r.Apply(3, e, nil)
	}
	require.NoError(t, err)
	return e
}

// Secrets written before a key existed stay readable, and are unchanged until there is a key. They are then resealed,
// as are secrets sealed with an old key.
func TestReseal(t *testing.T) {
	p := newPair(t, nil, nil)
	require.NoError(t, p.commit(put1(newSafe("a", 1), newSafe("b", 1))))
	none := new(seal.Keyring)
	p.leader.SealWith(none)
	if err := p.commit(put1(newSafe("a", 2), newSafe("c", 1))); err != nil {
		t.Errorf("without a key: %v", err)
	}
	keys := seal.New()
	p.leader.SealWith(keys)
	for _, step := range []string{"the first key", "another key"} {
		require.NoError(t, p.commit(func(tx *Tx) error { _, err := Reseal(tx, Place{}); return err }))
		if readable(snapshotOf(t, p.leader)) || !bytes.Equal(snapshotOf(t, p.leader), snapshotOf(t, p.follower)) {
			t.Errorf("%s: a secret can still be read, or the follower has other bytes", step)
		}
		if wrote, err := p.line.Exec(time.Unix(2, 0), meta, func(tx *Tx) error { _, err := Reseal(tx, Place{}); return err }); wrote || err != nil {
			t.Errorf("%s: there is always something left to seal: %v", step, err)
		}
		if got := safes.Get(p.leader.View(), "a"); got.N != 2 || got.Secret != "planted-one" {
			t.Errorf("%s: %+v", step, got)
		}
		if _, err := keys.Make(); err != nil {
			t.Fatal(err)
		}
	}
}

// Secrets stored under the first schema are readable, and are sealed once all servers support sealing.
func TestEarlierSecretsAreSealed(t *testing.T) {
	b, err := os.ReadFile("testdata/schema-1.snapshot")
	require.NoError(t, err)
	r := NewReplica()
	r.SealWith(seal.New())
	require.NoError(t, r.Restore(bytes.NewReader(b)))
	const secret, data = "a.Secret", "a.UserData" // as fillRow makes them
	step := func(fn func(*Tx) error) []byte {
		t.Helper()
		l := r.NewLine()
		if _, err := l.Exec(time.Unix(1<<40, 0), meta, fn); err != nil {
			t.Fatal(err)
		}
		e, err := DecodeEntry(l.Cut().Data)
		if err == nil {
			err = r.Apply(uint64(e.Version().Rev), e, nil)
		}
		require.NoError(t, err)
		return snapshotOf(t, r)
	}
	keep := func(tx *Tx) error {
		row := *AccessKeys.Get(tx, "a.ID")
		row.User = "x"
		return AccessKeys.Put(tx, &row)
	}
	if !bytes.Contains(step(keep), []byte(secret)) {
		t.Error("a secret was sealed while older servers read the log")
	}
	step(func(tx *Tx) error { return tx.Raise(2) })
	after := step(func(tx *Tx) error { _, err := Reseal(tx, Place{}); return err })
	if bytes.Contains(after, []byte(secret)) || bytes.Contains(after, []byte(data)) {
		t.Error("an earlier secret can still be read")
	}
	if k := AccessKeys.Get(r.View(), "a.ID"); k.Secret != secret || k.User != "x" {
		t.Errorf("the key is %+v", k)
	}
}
