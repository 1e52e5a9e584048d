// Package guestimg gives tests the guests that they boot: a tiny one that is up in
// seconds, and Debian with its own unmodified cloud-init. deploy/guests/cached-guest.sh
// builds them once into a cache outside the tree.
package guestimg

import (
	"bytes"
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

var (
	tiny     = sync.OnceValues(func() (string, error) { return cached("tiny") })
	tinySSH  = sync.OnceValues(func() (string, error) { return cached("tiny-ssh") })
	tinyARM  = sync.OnceValues(func() (string, error) { return cached("tiny-arm64") })
	debian   = sync.OnceValues(func() (string, error) { return cached("debian-no-aslr") })
	official = sync.OnceValues(func() (string, error) { return cached("debian-official") })
)

// Tiny returns the path of the tiny guest's qcow2 image: Debian's cloud kernel and a busybox initramfs, 64 MiB. The
// guest uses DHCP, also on hot-plugged interfaces, queries IMDSv2, and runs user data that starts with "#!". It echoes
// on TCP port 7, serves HTTP on port 80, powers off on the ACPI power button, and counts its boots on the root volume.
// It logs all of this on ttyS0 in lines that start with "MICA-TINY: ", and the last line is "MICA-TINY: ready".
//
// The image is shared, so boot only overlays of it.
func Tiny(t testing.TB) string {
	t.Helper()
	return need(t, tiny)
}

// TinyWithSSH is Tiny with an SSH server, which lets root log in with the instance's key pair.
func TinyWithSSH(t testing.TB) string {
	t.Helper()
	return need(t, tinySSH)
}

// TinyARM64 is Tiny for arm64. It boots only with UEFI, has its console on ttyAMA0, and can read CDs.
func TinyARM64(t testing.TB) string {
	t.Helper()
	return need(t, tinyARM)
}

// Debian returns the path of a Debian qcow2 image, 2 GiB, with cloud-init and an SSH
// server. It is tuned for emulation (deploy/guests/build-debian-no-aslr.sh).
// The image is shared: boot an overlay of it, never itself.
func Debian(t testing.TB) string {
	t.Helper()
	return need(t, debian)
}

// OfficialDebian is like Debian, but has the packages of Debian's own generic cloud image: netplan, systemd-resolved and
// the full kernel, without the guest agent or any file of Mica's. Its disk has 3 GiB.
func OfficialDebian(t testing.TB) string {
	t.Helper()
	return need(t, official)
}

func need(t testing.TB, build func() (string, error)) string {
	t.Helper()
	testkit.NeedRoot(t)
	path, err := build()
	if err != nil {
		t.Fatalf("building a test guest: %v", err)
	}
	return path
}

func cached(name string) (string, error) {
	script, err := testkit.RepositoryFile("deploy/guests/cached-guest.sh")
	if err != nil {
		return "", err
	}
	var stdout, stderr bytes.Buffer
	cmd := exec.Command(script, name)
	cmd.Env = os.Environ()
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		return "", &buildError{name: name, output: stderr.String(), err: err}
	}
	return strings.TrimSpace(stdout.String()), nil
}

// buildError includes the script's output, because the exit status does not explain a failure.
type buildError struct {
	name, output string
	err          error
}

func (e *buildError) Error() string { return e.name + ": " + e.err.Error() + "\n" + e.output }
func (e *buildError) Unwrap() error { return e.err }
