//go:build unix

// Package deploy embeds the scripts that the mica command needs without a source tree, for example to build an image.
//
// The folder packaging builds the Debian packages and the clients, and installer the image that installs a machine. guests builds
// the images of guests and test machines. monitoring has dashboards and alerts. dev has the scripts of the Makefile,
// and lab runs a cluster on one machine.
package deploy

import (
	"cmp"
	"context"
	"embed"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/guest/cpuarch"
)

//go:embed guests/build-debian-image.sh guests/debian-guest
//go:embed guests/build-tiny-guest.sh guests/build-tiny-arm64-guest.sh guests/tiny-guest
var scripts embed.FS

// builders are the scripts by the name of what they build.
var builders = map[string]string{
	"debian": "build-debian-image.sh",
	"tiny":   "build-tiny-guest.sh",
}

// Image says what to build.
type Image struct {
	Name  string       // debian or tiny
	Suite string       // Debian's release; empty for the machine's own
	Arch  cpuarch.Arch // empty for the machine's own
}

// script returns the name of the script that builds the image.
func (i Image) script() (string, error) {
	script, ok := builders[i.Name]
	switch arch := cmp.Or(i.Arch, cpuarch.Native()); {
	case !ok:
		return "", fmt.Errorf("unknown image %q: expected debian or tiny", i.Name)
	case i.Name == "tiny" && arch == cpuarch.ARM64:
		return "build-tiny-arm64-guest.sh", nil
	case arch != cpuarch.X86 && arch != cpuarch.ARM64:
		return "", fmt.Errorf("cannot build an image for %s: expected x86_64 or arm64", arch)
	case i.Name == "tiny" && !arch.IsNative():
		return "", fmt.Errorf("the tiny image for %s must be built on an %[1]s machine", arch)
	}
	return script, nil
}

// BuildImage builds an image from the machine's package sources into the qcow2 file out, and reports its steps to
// progress. It needs the image tools of dev/packages/demo.txt and test.txt. A debian image also needs mmdebstrap, which
// works best as root. The file out appears only when it is complete. Canceling ctx lets the script clean up.
func BuildImage(ctx context.Context, image Image, out string, progress io.Writer) error {
	script, err := image.script()
	if err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "mica-build-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := os.CopyFS(dir, scripts); err != nil {
		return err
	}
	if out, err = filepath.Abs(out); err != nil {
		return err
	}
	args := []string{filepath.Join(dir, "guests", script), out}
	if image.Suite != "" {
		args = append(args, image.Suite)
	}
	cmd := exec.CommandContext(ctx, "bash", args...)
	cmd.Env = append(os.Environ(), "MICA_IMAGE_ARCH="+cmp.Or(image.Arch, cpuarch.Native()).Debian())
	cmd.Stdout, cmd.Stderr = progress, progress
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	ended := make(chan struct{})
	cmd.Cancel = func() error { go terminate(cmd.Process.Pid, ended); return nil }
	cmd.WaitDelay = time.Minute
	err = cmd.Run()
	close(ended)
	if err != nil {
		if ctx.Err() != nil {
			err = context.Cause(ctx)
		}
		return fmt.Errorf("building the image %s: %w", image.Name, err)
	}
	return nil
}

// terminate sends SIGTERM to a process group repeatedly until it exits. A shell ignores the signal while it waits for a
// program, and mmdebstrap loses a signal during its setup. SIGKILL would keep the script from undoing its mounts.
func terminate(group int, ended <-chan struct{}) {
	for again := time.NewTicker(time.Second); ; {
		_ = syscall.Kill(-group, syscall.SIGTERM) // fails only if the group has already exited
		select {
		case <-ended:
			again.Stop()
			return
		case <-again.C:
		}
	}
}
