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

// What the names of files end in that belong to volumes: the UEFI variables of the guest that
// starts from it, and the state of its TPM. The former are raw: the guest writes them, and nobody
// looks into them.
const (
	variablesExtension = ".vars"
	tpmExtension       = ".tpm"
)

// Variables returns the path and the size of the file with the UEFI variables that belong to a
// volume, or ErrNotFound. The file goes with the volume.
func (s *Store) Variables(volume string) (path string, size int64, err error) {
	path, err = s.volumePath(volume)
	if err != nil {
		return "", 0, err
	}
	path = beside(path, variablesExtension)
	stat, err := os.Stat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return "", 0, fmt.Errorf("UEFI variables of volume %s: %w", volume, ErrNotFound)
	}
	if err != nil {
		return "", 0, err
	}
	return path, stat.Size(), nil
}

// CreateVariables gives a volume that is there UEFI variables, which begin as those in the file
// template, and returns their path. It is idempotent: what is there already stays as it is.
func (s *Store) CreateVariables(ctx context.Context, volume, template string) (string, error) {
	flash, err := os.ReadFile(template)
	if err != nil {
		return "", err
	}
	return s.AddVariables(ctx, volume, flash)
}

// AddVariables is CreateVariables with the content of a variable store.
func (s *Store) AddVariables(ctx context.Context, volume string, flash []byte) (string, error) {
	path, err := s.volumePath(volume)
	if err != nil {
		return "", err
	}
	defer s.lockVolume(volume)()
	if _, err := s.readVolume(volume); err != nil && !s.InCeph(volume) {
		return "", err
	}
	path = beside(path, variablesExtension)
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return path, err
	}
	crashpoint("create")
	tmp, err := os.CreateTemp(s.volumeDir(), s.temp)
	if err != nil {
		return "", full(s.volumeDir(), err)
	}
	defer discard(tmp)
	crashpoint("write")
	if err := writeSparse(tmp, &contextReader{ctx, bytes.NewReader(flash)}); err != nil {
		return "", full(s.volumeDir(), err)
	}
	err = commitNew(tmp, path, 0o600)
	if errors.Is(err, fs.ErrExist) { // of a host that shares the folder, and was faster
		err = nil
	}
	return path, err
}

// TPM returns the path of the file for the state of the TPM that belongs to a volume. Whoever runs
// the guest writes it; it goes with the volume.
func (s *Store) TPM(volume string) (string, error) {
	path, err := s.volumePath(volume)
	return beside(path, tpmExtension), err
}

// removeVolume removes a volume's file, after what belongs to it.
func (s *Store) removeVolume(id string) error {
	path := s.beside(id, extension)
	if _, err := s.follow(id, path); errors.Is(err, ErrPoolOffline) {
		return err
	}
	for _, extension := range []string{memoryExtension, variablesExtension, tpmExtension, moveExtension, sourceExtension} {
		if err := removeBeside(path, extension); err != nil {
			return err
		}
	}
	return errors.Join(s.dropSpares(id), s.removeDisk(id, path))
}

// beside returns the path of a file that belongs to a volume.
func beside(volume, of string) string { return strings.TrimSuffix(volume, extension) + of }

// removeBeside removes such a file durably. Where there is none it costs no fsync.
func removeBeside(volume, of string) error {
	if _, err := os.Lstat(beside(volume, of)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return remove(beside(volume, of))
}
