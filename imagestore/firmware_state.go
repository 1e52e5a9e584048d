package imagestore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"strings"
)

// Extensions of the files that hold a guest's UEFI variables and the state of its TPM (Trusted Platform Module). Both
// files belong to the volume that the guest boots from. The variables are a raw image of flash memory, which the guest
// writes and the store does not parse.
const (
	variablesExtension = ".vars"
	tpmExtension       = ".tpm"
)

// VariablesFile returns the path and size of a volume's file of UEFI variables, or ErrNotFound. The file is moved and
// deleted with the volume.
func (s *Store) VariablesFile(volume string) (path string, size int64, err error) {
	path, err = s.volumePath(volume)
	if err != nil {
		return "", 0, err
	}
	path = sidecarPath(path, variablesExtension)
	stat, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return "", 0, fmt.Errorf("UEFI variables of volume %s: %w", volume, ErrNotFound)
	}
	if err != nil {
		return "", 0, err
	}
	return path, stat.Size(), nil
}

// CreateVariables creates the UEFI variables of an existing volume by copying the file at the path template, and
// returns the path of the copy. Existing variables are not changed.
func (s *Store) CreateVariables(ctx context.Context, volume, template string) (string, error) {
	flash, err := os.ReadFile(template)
	if err != nil {
		return "", err
	}
	return s.AddVariables(ctx, volume, flash)
}

// AddVariables creates the UEFI variables of an existing volume with the content flash, and returns the path of their
// file. Existing variables are not changed.
func (s *Store) AddVariables(ctx context.Context, volume string, flash []byte) (string, error) {
	path, err := s.volumePath(volume)
	if err != nil {
		return "", err
	}

	defer s.lockVolume(volume)()
	if _, err := s.readVolume(volume); err != nil && !s.InCeph(volume) {
		return "", err
	}

	path = sidecarPath(path, variablesExtension)
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return path, err
	}

	crashpoint("create")
	tmp, err := os.CreateTemp(s.volumeDir(), s.tempNamePrefix)
	if err != nil {
		return "", wrapNoSpace(s.volumeDir(), err)
	}
	defer discard(tmp)
	crashpoint("write")
	if err := writeSparse(tmp, &contextReader{ctx, bytes.NewReader(flash)}); err != nil {
		return "", wrapNoSpace(s.volumeDir(), err)
	}

	err = commitNew(tmp, path, 0o600)
	if errors.Is(err, fs.ErrExist) { // another host that shares the directory created the file first
		err = nil
	}
	return path, err
}

// TPMPath returns the path of a volume's TPM state file. The caller writes the file, which is moved and deleted with
// the volume.
func (s *Store) TPMPath(volume string) (string, error) {
	path, err := s.volumePath(volume)
	return sidecarPath(path, tpmExtension), err
}

// removeVolume removes the files that accompany a volume's disk, such as its UEFI variables, and then the disk.
func (s *Store) removeVolume(id string) error {
	path := s.volumeFile(id, extension)
	if _, err := s.resolveDisk(id, path); errors.Is(err, ErrPoolOffline) {
		return err
	}
	for _, extension := range []string{memoryExtension, variablesExtension, tpmExtension, moveExtension, sourceExtension} {
		if err := removeSidecar(path, extension); err != nil {
			return err
		}
	}
	return errors.Join(s.deleteMoveLeftovers(id), s.removeDisk(id, path))
}

// sidecarPath returns the path of a file that accompanies a volume's disk. It is diskPath with its extension replaced
// by newExtension.
func sidecarPath(diskPath, newExtension string) string {
	return strings.TrimSuffix(diskPath, extension) + newExtension
}

// removeSidecar durably removes the file at sidecarPath. It skips the fsync if the file does not exist.
func removeSidecar(diskPath, newExtension string) error {
	if _, err := os.Lstat(sidecarPath(diskPath, newExtension)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return remove(sidecarPath(diskPath, newExtension))
}
