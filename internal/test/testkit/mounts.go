package testkit

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"syscall"
)

// OwnMounts gives a package's tests their own mount namespace, so that the kernel removes their mounts however they end. Call it
// from TestMain. As root, it runs the test binary again and returns only in that process. For other users it does nothing.
func OwnMounts() {
	const inside = "MICA_TEST_OWN_MOUNTS"
	if os.Geteuid() != 0 || os.Getenv(inside) != "" {
		return
	}

	runtime.LockOSThread() // the child is killed when this thread ends
	child := exec.Command("/proc/self/exe", os.Args[1:]...)
	child.Env, child.Stdout, child.Stderr = append(os.Environ(), inside+"=1"), os.Stdout, os.Stderr
	child.SysProcAttr = &syscall.SysProcAttr{Unshareflags: syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL}
	err := child.Run()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		fmt.Fprintln(os.Stderr, "cannot create a mount namespace:", err)
	}
	os.Exit(child.ProcessState.ExitCode())
}
