package imagestore

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// AdmitReaders lets the processes of one group read images, and besides root nobody else:
// QEMU's. Images of all accounts are in one folder, and the machine's users are none of them.
//
// Where hosts that share the folder run QEMU as different groups, or the file system gives
// files to nobody but their maker, the folder is open to all who know an image's digest.
func (s *Store) AdmitReaders(gid int) error {
	dir := s.imageDir()
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}
	have, mode := int(info.Sys().(*syscall.Stat_t).Gid), fs.FileMode(0o710)
	if have != gid {
		if s.temp != tempPrefix && have != 0 {
			mode = 0o711 // another host's QEMU has it
		} else if err := os.Chown(dir, -1, gid); errors.Is(err, fs.ErrPermission) {
			mode = 0o711
		} else if err != nil {
			return err
		}
	}
	if info.Mode().Perm() == mode {
		return nil
	}
	return os.Chmod(dir, mode)
}
