package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"
)

const (
	diskLow   = 10 << 30 // bytes: a few images and volumes
	diskEmpty = 1 << 30
	inodesLow = 10_000

	// Every mutation of the API waits for one fsync.
	fsyncSlow  = 10 * time.Millisecond
	fsyncCount = 20
)

// existing returns dir, or its nearest ancestor that exists.
func existing(dir string) string {
	for dir != "/" {
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return dir
		}
		dir = filepath.Dir(dir)
	}
	return dir
}

// dataDirPath checks that QEMU's user can traverse every folder on the path to the data directory.
func (h *host) dataDirPath(_ context.Context, cfg Config) Check {
	c := Check{Name: "data directory", Status: Pass, Detail: cfg.DataDir + " is accessible to the QEMU user"}
	u, err := h.qemuUser()
	if err != nil {
		c.Status, c.Detail = Warn, err.Error()
		c.suggest(h.install(libvirtPackages))
		return c
	}
	for dir := existing(h.path(cfg.DataDir)); dir != "/"; dir = filepath.Dir(dir) {
		info, err := os.Stat(dir)
		if err != nil {
			c.Status, c.Detail = Fail, err.Error()
			return c
		}
		st := info.Sys().(*syscall.Stat_t)
		if !mayPass(u, st.Uid, st.Gid, info.Mode().Perm()) {
			c.Status = Fail
			c.Detail = fmt.Sprintf("the QEMU user %s has no search permission on %s (%v), so guests cannot open their volumes",
				u.name, dir, info.Mode().Perm())
			c.suggest(allowSearch(dir), "or choose another directory with --data-dir")
		}
	}
	return c
}

func mayPass(u user, uid, gid uint32, mode os.FileMode) bool {
	switch {
	case u.uid == 0:
		return true
	case u.uid == uid:
		return mode&0o100 != 0
	case slices.Contains(u.groups, gid):
		return mode&0o010 != 0
	}
	return mode&0o001 != 0
}

// freeDisk checks the free space for guests' disks and for the state.
func (h *host) freeDisk(_ context.Context, cfg Config) Check {
	c := Check{Name: "free disk", Status: Pass}
	var found []string
	for i, dir := range []string{cfg.DataDir, cfg.StorageDir} {
		if i > 0 && (dir == "" || dir == cfg.DataDir) {
			continue
		}
		dir = existing(h.path(dir))
		var fs syscall.Statfs_t
		if err := syscall.Statfs(dir, &fs); err != nil {
			c.Status, c.Detail = Fail, fmt.Sprintf("%s: %v", dir, err)
			return c
		}
		free := int64(fs.Bavail) * fs.Bsize
		detail := fmt.Sprintf("%.1f GiB free in %s", float64(free)/(1<<30), dir)
		if fs.Files > 0 && fs.Ffree < inodesLow {
			detail += fmt.Sprintf(", %d inodes", fs.Ffree)
		}
		found = append(found, detail)
		c.Status = Worst([]Check{c, {Status: spaceStatus(free, int64(fs.Ffree), int64(fs.Files))}})
	}
	c.Detail = strings.Join(found, "; ")
	if c.Status != Pass {
		c.Detail += ": launches and imports fail when the disk is full"
		c.Fix = "free up space, or choose another directory with --data-dir or --storage-dir"
	}
	return c
}

// setAside finds the disks that a restore has renamed. Nothing else lists or deletes them.
func (h *host) setAside(_ context.Context, cfg Config) Check {
	c := Check{Name: "old disks", Status: Pass, Detail: "no disks were set aside by a restore"}
	storage := cmp.Or(cfg.StorageDir, cfg.DataDir)
	dirs := []string{filepath.Join(storage, "volumes")}
	pools, _ := os.ReadDir(h.path(filepath.Join(storage, "pools"))) // links to the pools' folders
	for _, p := range pools {
		dir := filepath.Join(storage, "pools", p.Name())
		if p.Type()&os.ModeSymlink != 0 {
			dirs = append(dirs, dir)
		}
	}

	var volumes, patterns []string
	for _, dir := range dirs {
		entries, err := os.ReadDir(h.path(dir))
		if err != nil && !errors.Is(err, os.ErrNotExist) { // a new host or an offline pool has no such directory
			c.Status, c.Detail, c.Fix = Warn, "cannot look for old disks: "+err.Error(), "run `mica doctor` as root, and check the storage"
			return c
		}
		for _, e := range entries {
			if volume, _, found := strings.Cut(e.Name(), ".qcow2.before-restore-"); found {
				volumes, patterns = append(volumes, volume), append(patterns, filepath.Join(dir, "*.before-restore-*"))
			}
		}
	}

	if len(volumes) > 0 {
		slices.Sort(volumes)
		c.Status = Warn
		c.Detail = fmt.Sprintf("a restore has set aside old disks of %s; they may have newer data than the backup", strings.Join(slices.Compact(volumes), ", "))
		c.Fix = "copy what you need out of " + strings.Join(slices.Compact(patterns), " and ") + ", and then delete these files"
	}
	return c
}

// spaceStatus judges free bytes and inodes; a file system without inodes has 0 of 0.
func spaceStatus(free, inodes, ofInodes int64) Status {
	switch {
	case free < diskEmpty:
		return Fail
	case free < diskLow, ofInodes > 0 && inodes < inodesLow:
		return Warn
	}
	return Pass
}

func (h *host) fsyncTime(ctx context.Context, cfg Config) Check {
	c := Check{Name: "fsync time"}
	dir := existing(h.path(cfg.DataDir))
	median, err := measureFsync(ctx, dir)
	switch {
	case err != nil:
		c.Status, c.Detail, c.Fix = Fail, err.Error(), "choose another directory with --data-dir"
	case median > fsyncSlow:
		c.Status = Warn
		c.Detail = fmt.Sprintf("%v in %s: every API write waits for at least one fsync", median.Round(time.Microsecond), dir)
		c.Fix = "put the data directory on an SSD, preferably with power-loss protection"
	default:
		c.Status, c.Detail = Pass, fmt.Sprintf("%v in %s", median.Round(time.Microsecond), dir)
	}
	return c
}

// measureFsync returns the median time of making 4 KiB durable.
func measureFsync(ctx context.Context, dir string) (median time.Duration, err error) {
	f, err := os.CreateTemp(dir, ".mica-doctor-*")
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, f.Close(), os.Remove(f.Name())) }()
	block := make([]byte, 4096)
	var times []time.Duration
	for i := range fsyncCount {
		if err := ctx.Err(); err != nil {
			return 0, err
		}
		begin := time.Now()
		if _, err := f.WriteAt(block, int64(i)*4096); err != nil {
			return 0, err
		}
		if err := f.Sync(); err != nil {
			return 0, err
		}
		times = append(times, time.Since(begin))
	}
	slices.Sort(times)
	return times[len(times)/2], nil
}
