//go:build !unix

package instance

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"os/user"

	"github.com/micacloud/mica/internal/cli"
)

// belongsTo is asked only about a user of sudo, which this system lacks.
func belongsTo(fs.FileInfo, *user.User) bool { return false }

// replaceProcess runs a program as a child, because this system cannot replace a process.
func replaceProcess(path string, argv []string) error {
	child := exec.Command(path, argv[1:]...)
	child.Stdin, child.Stdout, child.Stderr = os.Stdin, os.Stdout, os.Stderr
	err := child.Run()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return cli.ExitStatus(exit.ExitCode())
	}
	return err
}
