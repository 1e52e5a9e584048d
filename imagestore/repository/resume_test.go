package repository

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/internal/test/require"
)

const resumeBlocks = 40

var errInterrupted = errors.New("interrupted")

// link is a line whose blocks take a second each to store.
type link struct {
	*Lineage
	dir     string
	sent    atomic.Int64
	syncErr atomic.Pointer[error] // returned by the next Sync
}

func newLink(t *testing.T) *link {
	l := &link{dir: t.TempDir()}
	l.Lineage = small(t, l.dir)
	l.blobs = hooked{l.blobs, func(op, name string) error {
		if op == "sync" {
			if err := l.syncErr.Swap(nil); err != nil {
				return *err
			}
		}
		if op == "put" && strings.Contains(name, "/b/") {
			l.sent.Add(1)
		}
		return nil
	}}
	return l
}

// write writes a snapshot, and gives up after some time. It returns how many blocks were sent, and how many a checkpoint has.
func (l *link) write(t *testing.T, n WriteOptions, data []byte, limit time.Duration) (sent, durable int64, err error) {
	ctx, cancel := context.WithTimeoutCause(t.Context(), limit, errInterrupted)
	defer cancel()

	turn := make(chan struct{}, 1)
	n.Size = int64(len(data))
	n.Checkpoint = func(stored int64) { durable = stored / 4096 }
	n.Pace = func(ctx context.Context, _ int) error {
		turn <- struct{}{}
		defer func() { <-turn }()
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(time.Second + time.Millisecond):
			return nil
		}
	}

	l.sent.Store(0)
	_, err = l.Write(ctx, n, disk(data))
	return l.sent.Load(), durable, err
}

func TestAnInterruptedSnapshotIsContinued(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, data := newLink(t), randomBytes(resumeBlocks*4096)
		_, first, err := l.write(t, WriteOptions{Snapshot: "a"}, data, 15*time.Second)
		if !errors.Is(err, errInterrupted) || first != 13 {
			t.Fatalf("%d blocks are durable: %v", first, err)
		}
		_, second, _ := l.write(t, WriteOptions{Snapshot: "b", Reuses: []string{"a"}}, data, 15*time.Second)

		reuses := []string{"a", "b"}
		all, missing, err := l.Measure(t.Context(), WriteOptions{Size: int64(len(data)), Reuses: reuses}, disk(data))
		if err != nil || all != resumeBlocks*4096 || missing != (resumeBlocks-first-second)*4096 {
			t.Errorf("%d of %d bytes are missing: %v", missing, all, err)
		}

		// The guest has overwritten one block that was sent, and the peer has lost another.
		data = bytes.Clone(data)
		data[0]++
		require.NoError(t, os.Remove(filepath.Join(l.dir, blockName("a", 0, 1))))
		sent, _, err := l.write(t, WriteOptions{Snapshot: "c", Reuses: reuses}, data, time.Hour)
		if want := resumeBlocks - first - second + 2; err != nil || sent != want {
			t.Fatalf("%d blocks were sent, want %d: %v", sent, want, err)
		}

		for _, interrupted := range reuses {
			_, err := l.Collect(t.Context(), interrupted, []string{"c"})
			require.NoError(t, err)
		}
		wantDisk(t, l.Lineage, "c", data)

		if sent, _, err := l.write(t, WriteOptions{Snapshot: "d", Parent: "c", Compare: true}, data, time.Hour); err != nil || sent != 0 {
			t.Errorf("the next snapshot has sent %d unchanged blocks: %v", sent, err)
		}
	})
}

func TestBlocksThatWereNotSyncedAreSentAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, data := newLink(t), randomBytes(resumeBlocks*4096)
		failure := errors.New("the disk has lost a write")
		l.syncErr.Store(&failure)
		if sent, _, err := l.write(t, WriteOptions{Snapshot: "a"}, data, time.Hour); !errors.Is(err, failure) || sent == 0 {
			t.Fatalf("%d blocks were sent: %v", sent, err)
		}

		if sent, _, err := l.write(t, WriteOptions{Snapshot: "b", Reuses: []string{"a"}}, data, time.Hour); err != nil || sent != resumeBlocks {
			t.Errorf("%d blocks were sent: %v", sent, err)
		}
	})
}

func TestACompleteSnapshotIsReusedWithoutCheckpoints(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l, data := newLink(t), randomBytes(resumeBlocks*4096)
		_, err := l.Write(t.Context(), WriteOptions{Snapshot: "a", Size: int64(len(data))}, disk(data))
		require.NoError(t, err)

		if sent, _, err := l.write(t, WriteOptions{Snapshot: "b", Reuses: []string{"a"}}, data, time.Hour); err != nil || sent != 0 {
			t.Errorf("%d blocks were sent: %v", sent, err)
		}
		wantDisk(t, l.Lineage, "b", data)
	})
}
