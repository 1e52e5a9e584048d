package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"

	"golang.org/x/sys/unix"
)

// realVolume is an ext4 file system with files of this machine, before and after 1% of it has changed. Each state
// exists as a qcow2 file for Mica and as a raw file for restic.
type realVolume struct {
	dir  string
	size int64
}

// The states of a realVolume. Each is a folder with disk.raw and disk.qcow2.
const stateBefore, stateAfter = "before", "after"

func (v realVolume) raw(state string) string   { return filepath.Join(v.dir, state, "disk.raw") }
func (v realVolume) qcow2(state string) string { return filepath.Join(v.dir, state, "disk.qcow2") }

func makeRealVolume(ctx context.Context, dir string) (realVolume, error) {
	v := realVolume{dir: dir}
	files := filepath.Join(dir, "files")
	used, count, err := copyFiles("/usr", files, backupMiB<<20)
	if err != nil {
		return v, err
	}
	// The file system is nearly full, because restic would have to read the free space.
	v.size = (used + used/32 + count*512 + 16<<20) >> 20 << 20
	err = errors.Join(os.Mkdir(filepath.Dir(v.raw(stateBefore)), 0o700), os.Mkdir(filepath.Dir(v.raw(stateAfter)), 0o700))
	if err != nil {
		return v, err
	}
	for _, args := range [][]string{
		{"mke2fs", "-q", "-t", "ext4", "-b", "4096", "-m", "0", "-O", "^has_journal", "-N", fmt.Sprint(count + 1000),
			"-d", files, v.raw(stateBefore), fmt.Sprintf("%dk", v.size>>10)},
		{"qemu-img", "convert", "-f", "raw", "-O", "qcow2", v.raw(stateBefore), v.qcow2(stateBefore)},
		{"cp", v.qcow2(stateBefore), v.qcow2(stateAfter)},
		{"qemu-img", "bitmap", "--add", v.qcow2(stateAfter), "changed"},
	} {
		if err := command(ctx, args[0], args[1:]...); err != nil {
			return v, err
		}
	}
	if err := errors.Join(os.RemoveAll(files), v.change(ctx)); err != nil {
		return v, err
	}
	fmt.Fprintf(os.Stderr, "  a volume of %d MiB with %d files and folders\n", v.size>>20, count)
	return v, command(ctx, "qemu-img", "convert", "-f", "qcow2", "-O", "raw", v.qcow2(stateAfter), v.raw(stateAfter))
}

// change overwrites 1% of the volume in pieces of 1 MiB. A piece is other data of the volume with every byte
// inverted: it compresses like real data, and restic has not seen it before.
func (v realVolume) change(ctx context.Context) error {
	raw, err := os.Open(v.raw(stateBefore))
	if err != nil {
		return err
	}
	defer raw.Close()
	places := rand.New(rand.NewPCG(1, 1)).Perm(int(v.size >> 20))
	args, data := []string{"-f", "qcow2", "-t", "writeback", v.qcow2(stateAfter)}, make([]byte, 1<<20)
	for n := range max(len(places)/100, 1) {
		if _, err := raw.ReadAt(data, int64(places[2*n])<<20); err != nil {
			return err
		}
		for i := range data {
			data[i] = ^data[i]
		}
		piece := filepath.Join(v.dir, fmt.Sprint("piece-", n))
		if err := os.WriteFile(piece, data, 0o600); err != nil {
			return err
		}
		args = append(args, "-c", fmt.Sprintf("write -s %s %dM 1M", piece, places[2*n+1]))
	}
	return command(ctx, "qemu-io", args...)
}

// copyFiles copies regular files until they have so many bytes. It returns the space and the inodes that they need.
func copyFiles(from, to string, bytes int64) (used, count int64, err error) {
	err = filepath.WalkDir(from, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		target := filepath.Join(to, path[len(from):])
		if d.IsDir() {
			used, count = used+4096, count+1
			return os.Mkdir(target, 0o700)
		}
		if !d.Type().IsRegular() {
			return nil
		}
		n, err := copyPrefix(path, target, bytes)
		used, count, bytes = used+(n+4095)/4096*4096, count+1, bytes-n
		if err == nil && bytes == 0 {
			return fs.SkipAll
		}
		return err
	})
	if err == nil && bytes > 0 {
		err = fmt.Errorf("%w: %s has %d MiB too few; use -backup-mib", errLeftOut, from, bytes>>20+1)
	}
	return used, count, err
}

func copyPrefix(from, to string, most int64) (int64, error) {
	in, err := os.Open(from)
	if err != nil {
		return 0, err
	}
	defer in.Close()
	out, err := os.Create(to)
	if err != nil {
		return 0, err
	}
	n, err := io.Copy(out, io.LimitReader(in, most))
	return n, errors.Join(err, out.Close())
}

// warm brings a file into the page cache.
func warm(path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = io.Copy(io.Discard, f)
	return err
}

// evict drops the files below a folder from the page cache.
func evict(dir string) error {
	syscall.Sync()
	return filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		f, err := os.Open(path)
		if err != nil {
			return err
		}
		return errors.Join(unix.Fadvise(int(f.Fd()), 0, 0, unix.FADV_DONTNEED), f.Close())
	})
}
