package consensus

import (
	"bytes"
	"os"
	"testing"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"
	"github.com/hashicorp/raft-wal/metadb"
	"github.com/hashicorp/raft-wal/segment"

	"github.com/micacloud/mica/internal/test/require"
)

// TestEntriesThatWereWrittenTooLargeAreRead: raft-wal writes an entry of any size, and its own
// reader refuses those above 64 MiB. Earlier versions of Mica have written such entries.
func TestEntriesThatWereWrittenTooLargeAreRead(t *testing.T) {
	large := bytes.Repeat([]byte("0123456789abcdef"), segment.MaxEntrySize/16+1000)
	entries := [][]byte{[]byte("before"), large, []byte("after")}
	for name, size := range map[string]int{"in a full segment": 64 << 20, "in the newest segment": 192 << 20} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			writePlain(t, dir+"/wal", size, entries)
			for range 2 { // first the original log, then the log that the first start left
				w, err := openWAL(dir, hclog.NewNullLogger(), func(err error) { t.Error(err) })
				require.NoError(t, err)
				for i, want := range entries {
					var l raft.Log
					if err := w.GetLog(uint64(i+1), &l); err != nil || !bytes.Equal(l.Data, want) {
						t.Errorf("entry %d has %d bytes, want %d: %v", i+1, len(l.Data), len(want), err)
					}
				}
				require.NoError(t, w.Close())
			}
		})
	}
}

// writePlain writes a log as unwrapped raft-wal does.
func writePlain(t *testing.T, path string, segmentSize int, entries [][]byte) {
	t.Helper()
	require.NoError(t, os.MkdirAll(path, 0o700))
	var meta metadb.BoltMetaDB
	w, err := wal.Open(path, wal.WithSegmentSize(segmentSize), wal.WithMetaStore(&meta))
	require.NoError(t, err)
	for i, data := range entries {
		require.NoError(t, w.StoreLog(&raft.Log{Index: uint64(i + 1), Data: data}))
	}
	var l raft.Log
	if err := w.GetLog(2, &l); err == nil {
		t.Fatal("raft-wal reads large entries by itself now: largeentry.go can go")
	}
	require.NoError(t, w.Close())
	require.NoError(t, meta.Close())
}
