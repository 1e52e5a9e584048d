package consensus

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/types"

	"github.com/micacloud/mica/internal/test/require"
)

// brokenMeta fails to write the catalogue, once the test tells it to.
type brokenMeta struct {
	types.MetaStore
	broken *bool
	asked  chan struct{}
}

func (m brokenMeta) CommitState(s types.PersistentState) error {
	if *m.broken {
		close(m.asked)
		return errors.New("no space left on device")
	}
	return m.MetaStore.CommitState(s)
}

// TestALogWhoseSegmentFilledWithTheDiskGoesOn simulates a crash after a segment fills, but before the catalogue records
// that or the last batch is fully written. raft-wal 0.4.1 then refused all appends after every restart.
func TestALogWhoseSegmentFilledWithTheDiskGoesOn(t *testing.T) {
	for name, tear := range map[string]func(b []byte, commit int){
		"not noted":                    func([]byte, int) {},
		"no end":                       func(b []byte, commit int) { clear(b[commit:]) },
		"half an index":                func(b []byte, commit int) { clear(b[commit-16:]) },
		"half of an entry":             func(b []byte, commit int) { clear(b[commit-600:]) },
		"a hole, and after it the end": func(b []byte, commit int) { clear(b[commit-600 : commit-500]) },
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			last := fillSegment(t, dir+"/wal")
			files, err := filepath.Glob(dir + "/wal/*.wal")
			if err != nil || len(files) != 1 {
				t.Fatalf("%q, %v", files, err)
			}
			b, err := os.ReadFile(files[0])
			require.NoError(t, err)
			commit := len(b) - 8
			for ; b[commit] == 0; commit -= 8 {
			}
			if b[commit] != frameCommit {
				t.Fatalf("the last frame is %x", b[commit:commit+8])
			}
			tear(b, commit)
			require.NoError(t, os.WriteFile(files[0], b, 0o600))
			if name != "not noted" {
				last-- // it was never acknowledged
			}
			goesOn(t, dir, last)
		})
	}
}

// fillSegment creates a log whose only segment is full, although the catalogue does not record that. It returns the
// last index.
func fillSegment(t *testing.T, path string) uint64 {
	t.Helper()
	require.NoError(t, os.MkdirAll(path, 0o700))
	var meta metadb.BoltMetaDB
	broken, asked := false, make(chan struct{})
	w, err := wal.Open(path, wal.WithSegmentSize(16<<10), wal.WithMetaStore(brokenMeta{&meta, &broken, asked}))
	require.NoError(t, err)
	broken = true
	for last := uint64(0); ; last++ {
		if w.StoreLog(&raft.Log{Index: last + 1, Data: bytes.Repeat([]byte("x"), 1000)}) != nil {
			<-asked
			require.NoError(t, errors.Join(w.Close(), meta.Close()))
			return last
		}
	}
}

// goesOn checks that the log has its entries and accepts more, both now and after a restart.
func goesOn(t *testing.T, dir string, last uint64) {
	t.Helper()
	for range 2 {
		w, err := openWAL(dir, hclog.NewNullLogger(), func(err error) { t.Error(err) })
		require.NoError(t, err)
		if got, err := w.LastIndex(); err != nil || got != last {
			t.Fatalf("the last entry is %d, %v, want %d", got, err, last)
		}
		for range 40 {
			last++
			require.NoError(t, w.StoreLog(&raft.Log{Index: last, Data: bytes.Repeat([]byte("x"), 1000)}))
		}
		for i := uint64(1); i <= last; i++ {
			var l raft.Log
			if err := w.GetLog(i, &l); err != nil || l.Index != i || len(l.Data) != 1000 {
				t.Fatalf("entry %d: %d with %d bytes, %v", i, l.Index, len(l.Data), err)
			}
		}
		require.NoError(t, w.Close())
	}
}
