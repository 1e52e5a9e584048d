package lifetime

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"runtime/debug"
	"syscall"
	"testing"

	"github.com/micacloud/mica/controlplane/objects/objectstest"
)

// ownMounts is set in a test process that has its own mount namespace.
const ownMounts = "MICA_LIFETIME_MOUNTS"

// TestMain runs the tests again in a mount namespace. Each simulated host's disk is a tmpfs, which can really be full, and
// which the kernel removes however the tests end.
func TestMain(m *testing.M) {
	objectstest.Main()
	if os.Geteuid() != 0 || os.Getenv(ownMounts) != "" {
		debug.SetGCPercent(400)
		os.Exit(m.Run())
	}

	runtime.LockOSThread() // the child is killed when this thread ends
	child := exec.Command("/proc/self/exe", os.Args[1:]...)
	child.Env, child.Stdout, child.Stderr = append(os.Environ(), ownMounts+"=1"), os.Stdout, os.Stderr
	child.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL}
	err := child.Run()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		fmt.Fprintln(os.Stderr, "cannot create a mount namespace:", err)
	}
	os.Exit(child.ProcessState.ExitCode())
}
