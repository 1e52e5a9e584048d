package imagestore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
)

// Companions are the extensions of the files that accompany a volume's disk when it moves to another host: its guest's
// UEFI variables, TPM state and saved memory.
var Companions = []string{variablesExtension, tpmExtension, memoryExtension}

// companionPath returns the path of a volume's file with the extension, which must be one of Companions.
func (s *Store) companionPath(volume, extension string) (string, error) {
	if !slices.Contains(Companions, extension) {
		return "", fmt.Errorf("a volume has no file %q", extension)
	}
	path, err := s.volumePath(volume)
	return sidecarPath(path, extension), err
}

// OpenCompanion opens one of a volume's Companions. The error is fs.ErrNotExist if the volume has none of that kind.
func (s *Store) OpenCompanion(volume, extension string) (*os.File, error) {
	path, err := s.companionPath(volume, extension)
	if err != nil {
		return nil, err
	}
	return os.Open(path)
}

// ReceiveCompanion durably stores in as the volume's file with the extension, which must be one of Companions. Call it
// before the volume's disk arrives from another host. If in is nil, it removes the file.
func (s *Store) ReceiveCompanion(ctx context.Context, volume, extension string, in io.Reader) error {
	path, err := s.companionPath(volume, extension)
	if err != nil {
		return err
	}
	if in == nil {
		if _, err := os.Lstat(path); errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return remove(path)
	}

	tmp, err := os.CreateTemp(s.volumeDir(), s.tempNamePrefix)
	if err != nil {
		return wrapNoSpace(s.volumeDir(), err)
	}
	defer discard(tmp)
	if err := writeSparse(tmp, &contextReader{ctx, in}); err != nil {
		return wrapNoSpace(s.volumeDir(), err)
	}
	return commit(tmp, path, 0o600)
}
