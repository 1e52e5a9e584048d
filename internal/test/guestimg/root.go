package guestimg

import (
	"bytes"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// Release is a release of Debian whose programs a test can run on any machine.
type Release string

// The releases of deploy/guests/cached-root.sh.
const (
	Debian12      Release = "debian-12"
	Debian13      Release = "debian-13"
	DebianTesting Release = "debian-testing"
)

// IsInstalled reports whether this machine itself runs the release. It is false for Debian testing, which has no fixed version.
func (r Release) IsInstalled() bool {
	version, _ := os.ReadFile("/etc/debian_version")
	major, _, _ := strings.Cut(string(version), ".")

	return string(r) == "debian-"+major
}

// Root returns the path of a root file system with the release's libvirt, QEMU and Ceph. It is shared: never change it.
func (r Release) Root(t testing.TB) string {
	t.Helper()
	testkit.NeedProgram(t, "mmdebstrap")

	return need(t, func() (string, error) {
		script, err := testkit.RepositoryFile("deploy/guests/cached-root.sh")
		if err != nil {
			return "", err
		}

		var stderr bytes.Buffer
		cmd := exec.Command(script, string(r))
		cmd.Stderr = &stderr

		out, err := cmd.Output()
		if err != nil {
			return "", &buildError{name: string(r), output: stderr.String(), err: err}
		}

		return strings.TrimSpace(string(out)), nil
	})
}
