package imagestore

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/internal/base/longlock"
)

// SwitchToCeph stores all volumes in a pool from now on, and the files that belong to them in a shared directory. Images stay on
// the host, so it can start while Ceph is down. The host must have no volumes.
func (s *Store) SwitchToCeph(c Ceph, host, sharedDir string) {
	s.ceph.Store(&cephDriver{Ceph: c, s: s, bases: new(longlock.Keyed), host: host, dir: sharedDir})
}

// SwitchCephUser has volumes opened as another Ceph user from now on. Open volumes keep their user.
func (s *Store) SwitchCephUser(user string) {
	old := s.ceph.Load()
	if old == nil || old.User == user {
		return
	}

	// The new driver knows no volumes yet, because each description has the user in it.
	next := &cephDriver{Ceph: old.Ceph, s: s, bases: old.bases, host: old.host, dir: old.dir}
	next.User = user
	s.ceph.CompareAndSwap(old, next)
}

// SwitchToFiles is the reverse of SwitchToCeph.
func (s *Store) SwitchToFiles() { s.ceph.Store(nil) }

// sharedDir returns the directory that SwitchToCeph has set, or "".
func (s *Store) sharedDir() string {
	if c := s.ceph.Load(); c != nil {
		return c.dir
	}
	return ""
}

// checkMounted keeps a missing mount from looking like a volume without UEFI variables, TPM state or saved memory.
func (s *Store) checkMounted() error {
	if dir := s.sharedDir(); dir != "" {
		if _, err := os.Stat(dir); err != nil {
			return fmt.Errorf("CephFS is not available: %v", err)
		}
	}
	return nil
}

// sweepShared removes the unfinished files that any host has left in the shared directory.
func (s *Store) sweepShared() {
	if dir := s.sharedDir(); dir != "" {
		left, _ := filepath.Glob(filepath.Join(dir, tempPrefix+"*"))
		for _, path := range left {
			if info, err := os.Stat(path); err == nil && time.Since(info.ModTime()) > 24*time.Hour {
				_ = os.Remove(path) // the next sweep tries again
			}
		}
	}
}

// receive copies the file of a volume from another host into the pool, in place of the image of an earlier attempt.
func (c *cephDriver) receive(ctx context.Context, id string, f File, size uint64) error {
	c.known.Delete(id)
	if err := errors.Join(remove(c.s.beside(id, moveExtension)), c.remove(ctx, c.image(id))); err != nil {
		return err
	}
	return c.build(ctx, c.image(id), func(image string) error {
		if f.Passphrase != "" {
			_, opts := Opts(f.Path)
			return c.encrypted(ctx, image, fmt.Sprint(size>>20, "M"), f.Passphrase, []string{"--image-opts", opts})
		}
		_, err := output(ctx, c.s.qemu, "convert", "-t", "writeback", "-W", "-f", "qcow2", "-O", "raw", f.Path, c.filename(image))
		return err
	})
}
