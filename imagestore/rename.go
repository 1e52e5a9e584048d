package imagestore

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/micacloud/mica/internal/base/atomicfile"
)

// Rename changes a volume's ID. It keeps the disk, UEFI variables and TPM state, and deletes the volume's other files,
// such as saved memory. It can be repeated after a crash. No guest may be using either ID, and nothing else may use the
// old ID until Rename has succeeded.
func (s *Store) Rename(from, to string) error {
	if _, err := s.volumePath(from); err != nil {
		return err
	}
	_, err := s.readVolume(to)
	if errors.Is(err, ErrNotFound) && !errors.Is(err, ErrPoolOffline) {
		err = s.renameDiskAndFirmware(from, to)
	}
	if err != nil {
		return err
	}
	return s.DeleteVolume(from)
}

// renameDiskAndFirmware renames a volume's UEFI variables, TPM state and disk. The disk comes last, because Rename
// skips this step once a disk has the new ID.
func (s *Store) renameDiskAndFirmware(from, to string) error {
	defer s.lockVolume(from)()
	have, err := s.readVolume(from)
	if err != nil {
		return err
	}

	for _, e := range []string{variablesExtension, tpmExtension} {
		crashpoint("rename")
		if err := os.Rename(s.volumeFile(from, e), s.volumeFile(to, e)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}

	if pool := linkedPool(s.volumeFile(from, extension)); pool != "" {
		err = s.setLink(s.volumeFile(to, extension), poolLinkTarget(pool, to))
	} else {
		err = atomicfile.SyncDir(s.volumeDir())
	}
	if err != nil {
		return err
	}

	crashpoint("rename")
	if err := os.Rename(have.Path, filepath.Join(filepath.Dir(have.Path), to+extension)); err != nil {
		return err
	}
	return atomicfile.SyncDir(filepath.Dir(have.Path))
}
