package blockserver

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/imagestore/blocks"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// content is a disk with a word in some of its blocks.
type content map[int64]string

func (c content) ReadAt(p []byte, off int64) (int, error) {
	clear(p)
	copy(p, c[off/repository.BlockSize])
	return len(p), nil
}

func (c content) Changes(_ context.Context, off, length int64) (out []repository.Extent, err error) {
	for at := off; at < off+length; at += repository.BlockSize {
		out = append(out, repository.Extent{Off: at, Len: repository.BlockSize, Zero: c[at/repository.BlockSize] == ""})
	}
	return out, nil
}

// bench is a repository with a snapshot, and a client whose server is in this process.
type bench struct {
	*Client
	disk   Disk
	folder string // of the repository
	starts int
	kill   context.CancelFunc // ends the server
	ended  chan error
}

func newBench(t *testing.T, idle time.Duration) *bench {
	t.Helper()
	dir, err := os.MkdirTemp("", "mb") // sockets' paths are short
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	b := &bench{folder: filepath.Join(dir, "repository")}
	r, err := repository.Open(t.Context(), repository.Folder(b.folder), "")
	require.NoError(t, err)
	key := bytes.Repeat([]byte{7}, 32)
	line, err := r.Lineage(key)
	require.NoError(t, err)
	if _, err := line.Write(t.Context(), repository.WriteOptions{Snapshot: "snap-1", Size: 16 * repository.BlockSize}, content{0: "first", 9: "ninth", 15: "last"}); err != nil {
		t.Fatal(err)
	}
	b.disk = Disk{Name: "vol-1", Location: b.folder, Repository: r.ID, Snapshot: "snap-1", Key: key}
	b.Client = &Client{Folder: filepath.Join(dir, "server"), Start: func(folder string) error {
		b.starts++
		ctx, cancel := context.WithCancel(context.Background())
		b.kill, b.ended = cancel, make(chan error, 1)
		go func() { b.ended <- (&Server{Folder: folder, Log: slog.New(slog.DiscardHandler), Idle: idle}).Run(ctx) }()
		return nil
	}}
	b.disk.Sockets = []string{b.Socket("vol-1"), filepath.Join(dir, "guest")}
	b.disk.Open = b.disk.Sockets[1:]
	t.Cleanup(func() {
		if b.kill != nil {
			b.kill()
			<-b.ended
		}
	})
	return b
}

func (b *bench) serve(t *testing.T) (problem string) {
	t.Helper()
	problem, err := b.Serve(t.Context(), b.disk)
	require.NoError(t, err)
	return problem
}

// reads returns the word at the beginning of a block.
func (b *bench) reads(t *testing.T, block int64) (string, error) {
	t.Helper()
	c, err := blocks.Dial(t.Context(), b.disk.Sockets[0], "vol-1", "")
	require.NoError(t, err)
	defer func() { _ = c.Close() }()
	p := make([]byte, 4096)
	_, err = c.ReadAt(p, block*repository.BlockSize)
	return strings.TrimRight(string(p), "\x00"), err
}

// A server starts when a disk needs it, serves the disk on all of its sockets, is restarted if it dies, and exits when
// it is no longer needed.
func TestServesAsLongAsSomebodyNeedsIt(t *testing.T) {
	b := newBench(t, 200*time.Millisecond)
	b.serve(t)
	b.serve(t)
	if got, err := b.reads(t, 9); got != "ninth" || err != nil || b.starts != 1 {
		t.Errorf("%q, %v after %d starts", got, err, b.starts)
	}
	if info, err := os.Stat(b.disk.Sockets[1]); err != nil || info.Mode().Perm() != 0o666 {
		t.Errorf("QEMU's user cannot connect: %v, %v", info, err)
	}
	b.kill()
	if err := <-b.ended; err != nil {
		t.Error(err)
	}
	b.serve(t)
	if got, err := b.reads(t, 15); got != "last" || err != nil || b.starts != 2 {
		t.Errorf("%q, %v after %d starts", got, err, b.starts)
	}
	if err := b.Drop(t.Context(), "vol-1"); err != nil {
		t.Error(err)
	}
	select {
	case err := <-b.ended:
		b.kill = nil
		if err != nil {
			t.Error(err)
		}
	case <-time.After(time.Minute):
		t.Error("it does not end")
	}
}

// A read waits for an unavailable repository, and the wait is reported. A damaged block is reported by name and never
// served.
func TestRepositoryAwayAndDamaged(t *testing.T) {
	b := newBench(t, time.Minute)
	b.serve(t)
	away := b.folder + "-away"
	require.NoError(t, os.Rename(b.folder, away))
	read := make(chan string, 1)
	go func() {
		got, err := b.reads(t, 0)
		read <- got + errText(err)
	}()
	testkit.Wait(t, time.Minute, "the server to say that the repository is away", func() bool { return strings.Contains(b.serve(t), "snap-1 cannot be read") })
	require.NoError(t, os.Rename(away, b.folder))
	if got := <-read; got != "first" {
		t.Errorf("when it was back: %q", got)
	}
	if problem := b.serve(t); problem != "" {
		t.Errorf("it is back: %s", problem)
	}
	var block string
	_ = filepath.WalkDir(filepath.Join(b.folder, "snap-1", "b"), func(path string, d os.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			block = path // the last one
		}
		return err
	})
	require.NoError(t, os.WriteFile(block, []byte("something else, and long enough for a seal"), 0o600))
	if got, err := b.reads(t, 15); err == nil {
		t.Errorf("a damaged block was served: %q", got)
	}
	if problem := b.serve(t); !strings.Contains(problem, "snap-1/b/") {
		t.Errorf("the block is not named: %q", problem)
	}
}

func errText(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

// If the server cannot open a snapshot, Serve returns an error and does not start another server.
func TestNoSuchSnapshot(t *testing.T) {
	b := newBench(t, time.Minute)
	b.disk.Snapshot = "snap-2"
	for range 2 {
		if _, err := b.Serve(t.Context(), b.disk); err == nil || errors.Is(err, errGone) {
			t.Error(err)
		}
	}
	if b.starts != 1 {
		t.Errorf("%d starts", b.starts)
	}
}
