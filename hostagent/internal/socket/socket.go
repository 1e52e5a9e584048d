// Package socket makes unix sockets that guests' QEMUs connect to.
package socket

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// Admit lets every user connect to a socket. QEMU's user owns the folder and could replace the socket with a link,
// which must not trick root into making another file world-writable.
func Admit(path string) error {
	fd, err := unix.Open(path, unix.O_PATH|unix.O_NOFOLLOW|unix.O_CLOEXEC, 0)
	if err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	defer unix.Close(fd)
	var is unix.Stat_t
	if err := unix.Fstat(fd, &is); err != nil {
		return fmt.Errorf("%s: %w", path, err)
	}
	if is.Mode&unix.S_IFMT != unix.S_IFSOCK || is.Nlink != 1 || int(is.Uid) != os.Geteuid() {
		return fmt.Errorf("%s is not the original socket: a process running as the QEMU user replaced it", path)
	}
	return os.Chmod(fmt.Sprintf("/proc/self/fd/%d", fd), 0o666)
}
