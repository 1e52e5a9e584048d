package store

import (
	"bytes"
	"fmt"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"
)

// cpu reports CPU time, because wall time is unreliable on a shared machine.
func cpu(b *testing.B) func() {
	now := func() float64 {
		var u syscall.Rusage
		require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
		return float64(u.Utime.Nano() + u.Stime.Nano())
	}
	start := now()
	return func() { b.ReportMetric((now()-start)/float64(b.N)/1000, "cpu-us/op") }
}

func benchKey(i int) *model.KeyPair {
	return &model.KeyPair{ID: fmt.Sprintf("key-%017x", i), Owned: model.Owned{Account: "123456789012", Region: "bench-1"}, Name: fmt.Sprint("bench-", i),
		Type: "ed25519", Fingerprint: "TdkWyXWPcrJUOCcU2RFRgpYqn+8e6BMEBcJwCbGzFzE=", PublicKey: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJmZx0Zc9Q6mS0o0c9VJ0Uj7YyqQwKcT1R5yGJ6mZl0w bench"}
}

// BenchmarkLine is the leader's part of an update of one row, in batches of 64.
func BenchmarkLine(b *testing.B) {
	l := NewReplica().NewLine()
	b.ReportAllocs()
	defer cpu(b)()
	size := 0
	for i := 0; b.Loop(); i++ {
		if _, err := l.Exec(time.Now(), meta, func(tx *Tx) error { return KeyPairs.Put(tx, benchKey(i)) }); err != nil {
			b.Fatal(err)
		}
		if i%64 == 63 {
			size += len(l.Cut().Data)
		}
	}
	b.ReportMetric(float64(size)/float64(b.N), "B/op")
}

// BenchmarkReplay is a follower's part of it.
func BenchmarkReplay(b *testing.B) {
	r := NewReplica()
	l := r.NewLine()
	var entries []*Entry
	for i := range b.N {
		if _, err := l.Exec(time.Now(), meta, func(tx *Tx) error { return KeyPairs.Put(tx, benchKey(i)) }); err != nil {
			b.Fatal(err)
		}
		if i%64 == 63 {
			e, err := DecodeEntry(l.Cut().Data)
			require.NoError(b, err)
			entries = append(entries, e)
		}
	}
	b.ReportAllocs()
	b.ResetTimer()
	defer cpu(b)()
	for i, e := range entries {
		require.NoError(b, r.Apply(uint64(i), e, nil))
	}
}

// BenchmarkRestore compares restoring a snapshot of many rows with only reading its bytes.
func BenchmarkRestore(b *testing.B) {
	r := NewReplica()
	l := r.NewLine()
	for i := range 200_000 {
		k := benchKey(i * 0x9E3779B97F4A7C)
		if _, err := l.Exec(time.Unix(int64(i), 0), meta, func(tx *Tx) error { return KeyPairs.Put(tx, k) }); err != nil {
			b.Fatal(err)
		}
	}
	batch := l.Cut()
	require.NoError(b, r.Apply(1, &Entry{Schema: Schema}, batch))
	data := snapshotBytes(b, r)
	b.SetBytes(int64(len(data)))
	defer cpu(b)()
	for b.Loop() {
		require.NoError(b, NewReplica().Restore(bytes.NewReader(data)))
	}
}
