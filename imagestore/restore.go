package imagestore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// The names under which a snapshot stores a volume's UEFI variables (the firmware's settings) and the state of its
// virtual TPM (a security chip that holds keys).
const (
	FileVariables = "uefi-variables"
	FileTPM       = "tpm"
)

// RestoreFirmware writes the UEFI variables and the TPM state of a volume that is about to be restored.
func (s *Store) RestoreFirmware(volume string, files map[string][]byte) error {
	path, err := s.volumePath(volume)
	if err != nil {
		return err
	}
	for name, extension := range map[string]string{FileVariables: variablesExtension, FileTPM: tpmExtension} {
		if b, ok := files[name]; ok {
			if err := s.replaceSparse(sidecarPath(path, extension), b); err != nil {
				return wrapNoSpace(s.volumeDir(), err)
			}
		}
	}
	return nil
}

// asideSuffix returns the suffix that SetAside appends to the names of a volume's files.
func asideSuffix(now time.Time) string {
	return ".before-restore-" + now.UTC().Format("20060102T150405Z")
}

// SetAside renames all stored files of a volume, and reports whether it had a disk. The new names end in
// .before-restore-TIME. It is called before a volume is restored from a backup: after Mica's servers were lost, a host
// may still have the volume's old disk. That disk may be newer than the backup, so it is kept for the administrator,
// but not used.
func (s *Store) SetAside(ctx context.Context, volume string, now time.Time) (found bool, err error) {
	path, err := s.volumePath(volume)
	if err != nil {
		return false, err
	}

	defer s.lockVolume(volume)()
	suffix, renamed := asideSuffix(now), false
	_ = s.deleteMoveLeftovers(volume) // if this fails, the host agent tries again later
	if disk, err := s.resolveDisk(volume, path); err == nil && disk != path {
		// The disk is in a storage pool (another directory), and path links to it. If the rename fails or the pool is
		// offline, the old disk is renamed later, when a new disk needs its name.
		found = os.Rename(disk, disk+suffix) == nil
		if err := errors.Join(atomicfile.SyncDir(filepath.Dir(disk)), remove(path)); err != nil {
			return false, err
		}
	}

	for _, e := range []string{memoryExtension, variablesExtension, tpmExtension, moveExtension, sourceExtension, extension} {
		err := os.Rename(sidecarPath(path, e), sidecarPath(path, e)+suffix)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return false, err
		}
		renamed, found = renamed || err == nil, found || (err == nil && e == extension)
	}
	if renamed {
		if err := atomicfile.SyncDir(filepath.Dir(path)); err != nil {
			return false, err
		}
	}

	c := s.ceph.Load()
	if c == nil {
		return found, nil
	}
	c.volumeCache.Delete(volume)
	image := c.imageName(volume)
	if _, err := c.info(ctx, image); errors.Is(err, ErrNotFound) {
		return found, nil
	}
	if _, err := c.rbd(ctx, "rename", image, image+suffix); err != nil {
		return false, fmt.Errorf("move %s aside: %w", image, err)
	}
	return true, nil
}
