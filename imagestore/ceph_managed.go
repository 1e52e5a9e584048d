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

// SwitchToCeph stores all volumes in the Ceph pool c from now on. host is this host's ID. The files that accompany a
// volume, such as its UEFI variables, go to sharedDir, which all hosts share. Machine images stay on the host's own
// disk, so that the host can start while Ceph is down. The host must have no volumes yet.
func (s *Store) SwitchToCeph(c Ceph, host, sharedDir string) {
	s.ceph.Store(&cephDriver{Ceph: c, s: s, baseLocks: new(longlock.Keyed), host: host, sharedDir: sharedDir})
}

// SwitchCephUser sets the Ceph user for volumes that are opened from now on. Open volumes keep their user.
func (s *Store) SwitchCephUser(user string) {
	old := s.ceph.Load()
	if old == nil || old.User == user {
		return
	}

	// The new driver starts with an empty cache, because each cached VolumeInfo names the old user.
	next := &cephDriver{Ceph: old.Ceph, s: s, baseLocks: old.baseLocks, host: old.host, sharedDir: old.sharedDir}
	next.User = user
	s.ceph.CompareAndSwap(old, next)
}

// SwitchToFiles undoes SwitchToCeph: from now on, volumes are stored as files in the store's directory.
func (s *Store) SwitchToFiles() { s.ceph.Store(nil) }

// sharedDir returns the directory that SwitchToCeph has set, or "".
func (s *Store) sharedDir() string {
	if c := s.ceph.Load(); c != nil {
		return c.sharedDir
	}
	return ""
}

// checkMounted fails if the shared directory, which is on Ceph's file system, is missing. Without this check, volumes
// would appear to have lost the files in that directory: their UEFI variables, TPM state and saved memory.
func (s *Store) checkMounted() error {
	if dir := s.sharedDir(); dir != "" {
		if _, err := os.Stat(dir); err != nil {
			return fmt.Errorf("CephFS is not available: %v", err)
		}
	}
	return nil
}

// removeStaleSharedFiles removes temporary files older than a day from the shared directory, whichever host left them.
func (s *Store) removeStaleSharedFiles() {
	if dir := s.sharedDir(); dir != "" {
		left, _ := filepath.Glob(filepath.Join(dir, tempPrefix+"*"))
		for _, path := range left {
			if info, err := os.Stat(path); err == nil && time.Since(info.ModTime()) > 24*time.Hour {
				_ = os.Remove(path) // the next call tries again
			}
		}
	}
}

// receive imports the volume id into Ceph from the file f, which another host has sent. size is the volume's size in
// bytes. It replaces whatever an earlier attempt has left in Ceph.
func (c *cephDriver) receive(ctx context.Context, id string, f File, size uint64) error {
	c.volumeCache.Delete(id)
	if err := errors.Join(remove(c.s.volumeFile(id, moveExtension)), c.remove(ctx, c.imageName(id))); err != nil {
		return err
	}
	return c.build(ctx, c.imageName(id), func(image string) error {
		if f.Passphrase != "" {
			_, opts := EncryptedFileOpts(f.Path)
			return c.createEncrypted(ctx, image, fmt.Sprint(size>>20, "M"), f.Passphrase, []string{"--image-opts", opts})
		}
		_, err := runCommand(ctx, c.s.qemu, "convert", "-t", "writeback", "-W", "-f", "qcow2", "-O", "raw", f.Path, c.qemuFilename(image))
		return err
	})
}
