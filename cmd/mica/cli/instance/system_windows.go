package instance

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"os/user"

	"golang.org/x/sys/windows"

	"github.com/micacloud/mica/cmd/mica/cli"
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

// enableEscapeSequences makes a console interpret a guest's colors and cursor movements. It ignores other files.
func enableEscapeSequences(out *os.File) (restore func()) {
	console, mode := windows.Handle(out.Fd()), uint32(0)
	if windows.GetConsoleMode(console, &mode) != nil {
		return func() {}
	}
	_ = windows.SetConsoleMode(console, mode|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) // an old console shows the sequences as text
	return func() { _ = windows.SetConsoleMode(console, mode) }
}
