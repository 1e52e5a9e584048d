package imagestore

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// AllowImageGroup restricts access to images to root and the group gid, which QEMU runs as. The images of all the
// cloud's customers share one directory, so the host's other Unix users must not read it.
//
// The restriction is not possible if hosts that share the directory run QEMU as different groups, or if the file system
// refuses chown. Any local user who knows an image's digest can then read the image.
func (s *Store) AllowImageGroup(gid int) error {
	dir := s.imageDir()
	info, err := os.Stat(dir)
	if err != nil {
		return err
	}

	have, mode := int(info.Sys().(*syscall.Stat_t).Gid), fs.FileMode(0o710)
	if have != gid {
		if s.tempNamePrefix != tempPrefix && have != 0 {
			mode = 0o711 // hosts share the directory, and another host has given it to its own QEMU group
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
