package blocks

import (
	"errors"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/test/require"
)

func TestRestoreCopiesADiskOrNamesTheDamage(t *testing.T) {
	needs(t)
	dir := t.TempDir()
	file, restored, folder := filepath.Join(dir, "disk.qcow2"), filepath.Join(dir, "restored.qcow2"), filepath.Join(dir, "repository")
	run(t, "qemu-img", "create", "-q", "-f", "qcow2", file, "20G")
	run(t, "qemu-io", "-t", "unsafe", "-c", "write -P 1 100k 5M", "-c", "write -P 2 3M 64k", "-c", "write -P 3 17G 1M", file)
	r, err := repository.Open(t.Context(), repository.Folder(folder), "")
	require.NoError(t, err)
	line, err := r.Lineage(make([]byte, 32))
	require.NoError(t, err)
	from, end := served(t, file, "")
	_, err = line.Write(t.Context(), repository.WriteOptions{Snapshot: "a", Size: from.Size()}, from)
	end()
	if err != nil {
		t.Fatal(err)
	}
	restore := func() error {
		return Restore(t.Context(), slog.New(slog.DiscardHandler), line, "a", func(url string) error {
			return exec.CommandContext(t.Context(), "qemu-img", "convert", "-f", "raw", "-O", "qcow2", url, restored).Run()
		})
	}
	require.NoError(t, restore())
	run(t, "qemu-img", "compare", file, restored)
	require.NoError(t, os.Remove(filepath.Join(folder, "a/b/0000/0007")))
	if damaged, ok := errors.AsType[*repository.DamagedError](restore()); !ok || damaged.Name != "a/b/0000/0007" {
		t.Errorf("the damage is %v", damaged)
	}
}
