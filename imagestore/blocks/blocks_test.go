package blocks

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func run(t *testing.T, name string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), name, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s", name, args, err, out)
	}
	return string(out)
}

// needs requires QEMU's tools, which every host has.
func needs(t *testing.T) {
	t.Helper()
	if _, err := exec.LookPath("qemu-nbd"); err != nil {
		testkit.Skip(t, err.Error())
	}
}

// served opens a file through qemu-nbd, which holds the file until end is called.
func served(t *testing.T, file, bitmap string, args ...string) (n *Client, end func()) {
	t.Helper()
	socket := filepath.Join(t.TempDir(), "nbd")
	c := exec.CommandContext(t.Context(), "qemu-nbd", append([]string{"--read-only", "--persistent", "--shared=8", "-f", "qcow2", "-x", "disk", "-k", socket, file}, args...)...)
	c.Stderr = os.Stderr
	require.NoError(t, c.Start())
	for {
		n, err := Dial(t.Context(), socket, "disk", bitmap)
		if err == nil {
			return n, func() { _ = n.Close(); _ = c.Process.Kill(); _ = c.Wait() }
		}
		select {
		case <-t.Context().Done():
			t.Fatal(err)
		case <-time.After(5 * time.Millisecond):
		}
	}
}

// TestFromQEMUAndBack makes snapshots of a disk of QEMU's, the second by a dirty bitmap, and
// serves them to QEMU, which must find what it wrote.
func TestFromQEMUAndBack(t *testing.T) {
	needs(t)
	dir := t.TempDir()
	file := filepath.Join(dir, "disk.qcow2")
	run(t, "qemu-img", "create", "-q", "-f", "qcow2", file, "3G")
	writes := []string{"-c", "write -P 1 100k 3M", "-c", "write -P 2 2560M 100k"}
	for i := range 200 { // more pieces than QEMU takes at once
		writes = append(writes, "-c", fmt.Sprintf("write -P 5 %dM 4k", 1100+2*i))
	}
	run(t, "qemu-io", append(writes, file)...)
	r, err := repository.Open(t.Context(), repository.Folder(filepath.Join(dir, "repository")), "")
	require.NoError(t, err)
	line, err := r.Lineage(make([]byte, 32))
	require.NoError(t, err)
	take := func(snapshot, parent, bitmap string, args ...string) *repository.Manifest {
		t.Helper()
		c, end := served(t, file, bitmap, args...)
		defer end()
		m, err := line.Write(t.Context(), repository.WriteOptions{Snapshot: snapshot, Parent: parent, Size: c.Size()}, c)
		require.NoError(t, err)
		return m
	}
	take("first", "", "")
	run(t, "qemu-img", "bitmap", "--add", file, "since")
	run(t, "qemu-io", "-c", "write -P 3 1M 64k", "-c", "write -z 2M 1536k", "-c", "write -P 4 1G 1k", file)
	second := take("second", "first", "since", "-B", "since")
	if second.Stored == 0 || second.Stored > 4096 { // four blocks that compress well
		t.Errorf("the second stored %d bytes", second.Stored)
	}
	socket := filepath.Join(dir, "server")
	l, err := Listen(socket)
	require.NoError(t, err)
	cache := repository.NewCache(8 << 20)
	s := &Server{Log: slog.New(slog.DiscardHandler), Open: func(ctx context.Context, name string) (Disk, error) {
		return line.Disk(ctx, name, cache)
	}}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx, l) }()
	defer func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	}()
	url := "nbd+unix:///second?socket=" + socket
	if out := run(t, "qemu-img", "compare", "-f", "raw", "-F", "qcow2", url, file); !strings.Contains(out, "identical") {
		t.Error(out)
	}
	// Zero ranges are not transferred, and an overlay is usable at once.
	if out := run(t, "qemu-img", "map", "-f", "raw", "--output", "json", url); !strings.Contains(out, `"zero": true`) {
		t.Error(out)
	}
	overlay := filepath.Join(dir, "overlay.qcow2")
	run(t, "qemu-img", "create", "-q", "-f", "qcow2", "-b", url, "-F", "raw", overlay, "4G")
	run(t, "qemu-io", "-c", "read -P 3 1M 64k", "-c", "read -P 0 2M 1M", "-c", "write -P 9 3M 64k", "-c", "read -P 2 2560M 100k", overlay)
	if _, err := exec.CommandContext(t.Context(), "qemu-img", "info", "nbd+unix:///third?socket="+socket).CombinedOutput(); err == nil {
		t.Error("a snapshot that is none was served")
	}
}

type broken struct{ size int64 }

func (b broken) Size() int64 { return b.size }
func (b broken) ReadAt(p []byte, off int64) (int, error) {
	return 0, &repository.DamagedError{Name: "block", Err: errors.New("damaged")}
}
func (b broken) Extents(off, length int64) ([]repository.Extent, error) {
	return []repository.Extent{{Off: off, Len: length}}, nil
}

// TestErrors checks that a failed read returns an error to the client, and that the cause is logged.
func TestErrors(t *testing.T) {
	socket := filepath.Join(t.TempDir(), "s")
	l, err := Listen(socket)
	require.NoError(t, err)
	var log bytes.Buffer
	s := &Server{Log: slog.New(slog.NewTextHandler(&log, nil)), Open: func(_ context.Context, name string) (Disk, error) {
		if name != "disk" {
			return nil, fmt.Errorf("there is no %s", name)
		}
		return broken{1 << 20}, nil
	}}
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- s.Run(ctx, l) }()
	if _, err := Dial(t.Context(), socket, "other", ""); err == nil || !strings.Contains(err.Error(), "there is no other") {
		t.Errorf("another disk: %v", err)
	}
	if _, err := Dial(t.Context(), socket, "disk", "bitmap"); err == nil {
		t.Error("it has a bitmap")
	}
	c, err := Dial(t.Context(), socket, "disk", "")
	require.NoError(t, err)
	if ext, err := c.Changes(t.Context(), 0, 1<<20); err != nil || len(ext) != 1 || ext[0].Len != 1<<20 {
		t.Errorf("%v %v", ext, err)
	}
	if _, err := c.ReadAt(make([]byte, 512), 0); err == nil || !strings.Contains(err.Error(), "error 5") {
		t.Errorf("a damaged block: %v", err)
	}
	// Invalid NBD data closes only its own connection.
	raw, err := net.Dial("unix", socket)
	require.NoError(t, err)
	_, _ = raw.Write(bytes.Repeat([]byte("no NBD"), 10))
	_ = raw.SetReadDeadline(time.Now().Add(time.Minute))
	for b := make([]byte, 100); err == nil; {
		_, err = raw.Read(b)
	}
	if errors.Is(err, os.ErrDeadlineExceeded) {
		t.Error("it is still connected")
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
	if !strings.Contains(log.String(), "block in the repository is damaged") {
		t.Errorf("the log: %s", &log)
	}
}
