// Package upkeeptest lets the real dpkg install packages of Mica into a directory. A script stands for systemctl.
package upkeeptest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Config is the package's configuration file.
const Config = "etc/mica/mica.yaml"

// systemctl reads the service's properties from files. If the test supervises a process, it asks for restarts through a file too.
const systemctl = `#!/bin/sh
cd "$DPKG_ROOT" || exit
case "$1 $2" in
"show --value") cat "${3#--property=}" ;;
"try-restart mica.service") if [ -e MainPID ]; then touch restart; while [ -e restart ]; do sleep 0.05; done; fi ;;
*) echo "$*" >> systemctl.log ;;
esac
`

// A Root is the directory of one machine's packages.
type Root string

// Path returns the path of one of its files.
func (r Root) Path(name string) string { return filepath.Join(string(r), name) }

// Read returns the text of a file, or "".
func (r Root) Read(name string) string {
	text, _ := os.ReadFile(r.Path(name))
	return string(text)
}

// Write writes an executable file.
func (r Root) Write(t testing.TB, name, text string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(r.Path(name)), 0o755))
	require.NoError(t, os.WriteFile(r.Path(name), []byte(text), 0o755))
}

// Env returns the variables with which dpkg and systemctl work on this root.
func (r Root) Env() []string {
	return []string{
		"DPKG_ROOT=" + string(r), "DPKG_FORCE=script-chrootless,not-root,downgrade", "PATH=" + r.Path("tools") + ":" + os.Getenv("PATH") + ":/usr/sbin:/sbin",
	}
}

// Run runs a command on this root.
func (r Root) Run(t testing.TB, args ...string) string {
	t.Helper()
	c := exec.Command(args[0], args[1:]...)
	c.Env = append(os.Environ(), r.Env()...)
	out, err := c.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", args, err, out)
	}
	return string(out)
}

// Version returns the version and the state of the installed package.
func (r Root) Version(t testing.TB) string {
	return r.Run(t, "dpkg-query", "--show", "--showformat=${Version} ${db:Status-Status}", "mica")
}

// New returns a root with a package.
func New(t testing.TB, file string) Root {
	r := Root(t.TempDir())
	r.Write(t, "tools/systemctl", systemctl)
	r.Write(t, "var/lib/dpkg/status", "")
	r.Write(t, "var/log/dpkg.log", "")
	r.Run(t, "dpkg", "--root", string(r), "--install", file)
	return r
}

func needDpkgRoot(t testing.TB) {
	// An older dpkg ignores DPKG_ROOT, and would install into this machine.
	if exec.Command("sh", "-c", `dpkg --compare-versions "$(dpkg --robot --version)" ge 1.21.10`).Run() != nil {
		testkit.Skip(t, "this test needs dpkg 1.21.10 or later")
	}
}

// Build returns a package whose /usr/bin/mica is a copy of a program. Each version has another configuration file.
func Build(t testing.TB, version, program string) string {
	return BuildFor(t, runtime.GOARCH, version, program)
}

// BuildFor is Build for any architecture.
func BuildFor(t testing.TB, arch, version, program string) string {
	needDpkgRoot(t)

	r := Root(t.TempDir())
	r.Write(t, "tree/DEBIAN/control", fmt.Sprintf("Package: mica\nVersion: %s\nArchitecture: %s\nMaintainer: Mica maintainers\nDescription: a test\n with two lines\n",
		version, arch))
	r.Write(t, "tree/DEBIAN/conffiles", "/"+Config+"\n")
	r.Write(t, "tree/DEBIAN/postinst", "#!/bin/sh\n[ -z \"$2\" ] || systemctl try-restart mica.service\n")
	r.Write(t, "tree/"+Config, "# of "+version+"\n")
	r.Write(t, "tree/usr/share/mica/only in "+version, "")
	r.Run(t, "install", "-D", program, r.Path("tree/usr/bin/mica"))
	r.Run(t, "dpkg-deb", "--root-owner-group", "-Znone", "--build", r.Path("tree"), r.Path("mica.deb"))
	return r.Path("mica.deb")
}
