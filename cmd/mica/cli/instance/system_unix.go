//go:build unix

package instance

import (
	"fmt"
	"io/fs"
	"os"
	"os/user"
	"syscall"
)

// belongsTo reports whether a user owns a file.
func belongsTo(file fs.FileInfo, u *user.User) bool {
	return fmt.Sprint(file.Sys().(*syscall.Stat_t).Uid) == u.Uid
}

// replaceProcess runs a program in place of this process.
func replaceProcess(path string, argv []string) error { return syscall.Exec(path, argv, os.Environ()) }

// enableEscapeSequences has nothing to do, because this system's terminals always interpret them.
func enableEscapeSequences(*os.File) (restore func()) { return func() {} }
