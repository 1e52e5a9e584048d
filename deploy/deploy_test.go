package deploy

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func run(t *testing.T, name string, args ...string) string {
	t.Helper()
	testkit.NeedProgram(t, name)
	out, err := exec.Command(name, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, out)
	}
	return string(out)
}

// TestScriptsParse parses every script with its own shell, and with shellcheck if it is installed.
func TestScriptsParse(t *testing.T) {
	var scripts []string
	for _, pattern := range []string{
		"*/*.sh", "guests/tiny-guest/*", "guests/debian-guest/hotplugged-interface", "packaging/debian/p*", "../.ci/run",
		"installer/initramfs/hooks/*", "installer/initramfs/scripts/*/*", "installer/system/DEBIAN/p*", "installer/system/usr/sbin/*",
	} {
		found, err := filepath.Glob(pattern)
		require.NoError(t, err)
		if len(found) == 0 {
			t.Errorf("no script matches %s", pattern)
		}
		scripts = append(scripts, found...)
	}

	for _, s := range scripts {
		b, err := os.ReadFile(s)
		require.NoError(t, err)
		line, _, _ := bytes.Cut(b, []byte("\n"))
		shell := "sh"
		if bytes.Contains(line, []byte("bash")) || s == "dev/demo-env.sh" {
			shell = "bash"
		}
		run(t, shell, "-n", s)
		info, err := os.Stat(s)
		if err != nil || (s != "dev/demo-env.sh" && info.Mode()&0o111 == 0) {
			t.Errorf("%s: mode %v, %v", s, info.Mode(), err)
		}
		if _, err := exec.LookPath("shellcheck"); err == nil && shell == "bash" {
			run(t, "shellcheck", "-S", "error", s)
		}
	}
}

// TestNothingIsMissing checks that the package list can be read, and that a machine prepared for the tests has all the
// packages.
func TestNothingIsMissing(t *testing.T) {
	testkit.NeedRoot(t)
	if out := run(t, "./dev/install-packages.sh", "-n"); out != "" {
		t.Errorf("missing packages: %q", out)
	}
}

// A fresh machine has none of the packages, so the whole list must be printed, without comments.
func TestAFreshMachineMissesEverything(t *testing.T) {
	dir := t.TempDir()
	stub := "#!/bin/sh\nexit 0\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "dpkg-query"), []byte(stub), 0o700))
	cmd := exec.Command("./dev/install-packages.sh", "-n")
	cmd.Env = append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"))
	out, err := cmd.Output()
	names := strings.Fields(string(out))
	if err != nil || len(names) < 20 || !slices.Contains(names, "qemu-system-x86") || strings.Contains(string(out), "#") {
		t.Errorf("%v, %q", err, out)
	}
}

// The demo installs nothing that only tests use, and a misspelt list is an error.
func TestPackageLists(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "dpkg-query"), []byte("#!/bin/sh\n"), 0o700))
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	demo := strings.Fields(run(t, "./dev/install-packages.sh", "-n", "run", "demo"))
	for name, want := range map[string]bool{"libvirt-daemon": true, "awscli": true, "chromium": false, "ceph-common": false, "strace": false} {
		if slices.Contains(demo, name) != want {
			t.Errorf("the demo installs %s: %v, want %v", name, !want, want)
		}
	}
	if out, err := exec.Command("./dev/install-packages.sh", "-n", "run", "tests").CombinedOutput(); err == nil {
		t.Errorf("a list that does not exist was accepted: %s", out)
	}
}

func TestPackagesOfAnARM64Machine(t *testing.T) {
	dir := t.TempDir()
	for name, script := range map[string]string{"dpkg-query": "", "dpkg": "echo arm64"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script+"\n"), 0o700))
	}
	t.Setenv("PATH", dir+":"+os.Getenv("PATH"))
	names := strings.Fields(run(t, "./dev/install-packages.sh", "-n", "run"))
	for name, want := range map[string]bool{"qemu-system-arm": true, "qemu-efi-aarch64": true, "qemu-utils": true, "qemu-system-x86": false, "ovmf": false} {
		if slices.Contains(names, name) != want {
			t.Errorf("an arm64 machine gets %s: %v, want %v", name, !want, want)
		}
	}
}

// The package gets the architecture of its binary, which this machine need not be able to run.
func TestPackageForARM64(t *testing.T) {
	testkit.NeedProgram(t, "dpkg-deb")
	dir := t.TempDir()
	binary := standIn(t, licensed)

	// Changing e_machine in the ELF header is much cheaper than compiling Go's runtime for arm64.
	elf, err := os.ReadFile(binary)
	require.NoError(t, err)
	copy(elf[18:], "\xb7\x00")
	require.NoError(t, os.WriteFile(binary, elf, 0o755))

	run(t, "./packaging/build-deb.sh", binary, dir, "1.0", "/bin/true")
	fields := run(t, "dpkg-deb", "-f", filepath.Join(dir, "mica_1.0_arm64.deb"), "Architecture", "Depends", "Recommends")
	if !strings.Contains(fields, "Architecture: arm64\nDepends: qemu-system-arm, qemu-efi-aarch64,") ||
		strings.Contains(fields, "x86") || strings.Contains(fields, "ovmf") {
		t.Errorf("the package says:\n%s", fields)
	}
}

// TestPackage builds the package of a stand-in for the binary and looks inside.
func TestPackage(t *testing.T) {
	testkit.NeedProgram(t, "dpkg-deb")
	dir := t.TempDir()
	binary := standIn(t, licensed)
	t.Setenv("MICA_DEB_COMPRESSION", "none")
	for version, want := range map[string]string{"v1.2-3-gabc": "1.2+3+gabc", "0.0.20261218.7-gabc-dirty": "0.0.20261218.7+gabc+dirty", "0123abc": "0.0+0123abc"} {
		out := filepath.Join(dir, want)
		run(t, "./packaging/build-deb.sh", binary, out, version)
		debs, err := filepath.Glob(filepath.Join(out, "*.deb"))
		if err != nil || len(debs) != 1 {
			t.Fatalf("%v, %v", debs, err)
		}
		if got := strings.TrimSpace(run(t, "dpkg-deb", "-f", debs[0], "Version")); got != want {
			t.Errorf("version %q is %q in the package, want %q", version, got, want)
		}
		run(t, "dpkg", "--validate-version", want)
		first, err := os.ReadFile(debs[0])
		require.NoError(t, err)
		run(t, "./packaging/build-deb.sh", binary, out, version)
		if second, err := os.ReadFile(debs[0]); err != nil || !bytes.Equal(first, second) {
			t.Errorf("the same source gives another package, %v", err)
		}
		checkContents(t, debs[0])

		sums := run(t, "sh", "-c", `cd "$0" && sha256sum --check SHA256SUMS`, out)
		if !strings.Contains(sums, "mica-linux-"+runtime.GOARCH+".licenses.txt: OK") {
			t.Errorf("the licences are not beside the binary:\n%s", sums)
		}
	}
}

// A libvirtd in another namespace, such as a lab's, is not the host's daemon. host-up.sh must still start the host's.
func TestHostUpStartsItsOwnLibvirtd(t *testing.T) {
	testkit.NeedRoot(t)
	dir := t.TempDir()
	bin := filepath.Join(dir, "bin")
	for name, script := range map[string]string{
		"bin/virsh":    "[ -e " + dir + "/started ] || { echo no libvirtd; exit 1; }",
		"bin/libvirtd": "touch " + dir + "/started; echo $$ > /run/libvirtd.pid",
		"bin/virtlogd": "echo $$ > /run/virtlogd.pid",
	} {
		path := filepath.Join(dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte("#!/bin/sh\n"+script+"\n"), 0o755))
	}
	other := filepath.Join(dir, "libvirtd") // only its name is that of libvirtd
	run(t, "cp", "/bin/sleep", other)
	lab := exec.Command(other, "600")
	require.NoError(t, lab.Start())
	t.Cleanup(func() { _, _ = lab.Process.Kill(), lab.Wait() })
	// A stale pid file also names that process.
	run(t, "unshare", "-m", "sh", "-ec", fmt.Sprintf(`mount -t tmpfs none /run
		echo %d > /run/libvirtd.pid
		PATH=%s:$PATH ./dev/host-up.sh`, lab.Process.Pid, bin))
	if _, err := os.Stat(filepath.Join(dir, "started")); err != nil {
		t.Errorf("libvirtd was not started: %v", err)
	}
}

func checkContents(t *testing.T, deb string) {
	t.Helper()
	tree := t.TempDir()
	run(t, "dpkg-deb", "-R", deb, tree)
	for path, content := range map[string]string{
		"usr/bin/mica":                               "completion for",
		"lib/systemd/system/mica.service":            "Type=notify",
		"lib/systemd/system/mica-guardian.service":   "mica guardian",
		"usr/share/doc/mica/licenses.txt":            licensed["LICENSE.md"],
		"etc/mica/mica.yaml":                         "data-dir: /var/lib/mica",
		"usr/share/doc/mica/copyright":               "Apache License",
		"usr/lib/modules-load.d/mica.conf":           "vxlan",
		"usr/share/bash-completion/completions/mica": "completion for bash",

		"etc/apparmor.d/abstractions/libvirt-qemu.d/mica": "max_segments",
		"etc/needrestart/conf.d/mica.conf":                "override_rc",

		"DEBIAN/conffiles": "/etc/mica/mica.yaml",
		"DEBIAN/preinst":   "br_netfilter",
		"DEBIAN/md5sums":   "usr/bin/mica",
	} {
		b, err := os.ReadFile(filepath.Join(tree, path))
		if err != nil || !strings.Contains(string(b), content) {
			t.Errorf("%s: %v, %.200q", path, err, b)
		}
	}
	for line := range strings.Lines(run(t, "dpkg-deb", "-c", deb)) {
		if f := strings.Fields(line); f[1] != "root/root" || f[0][5] == 'w' || f[0][8] == 'w' {
			t.Errorf("owner or mode: %s", line)
		}
	}
	if _, err := exec.LookPath("lintian"); err == nil {
		const expected = "no-changelog,extended-description-is-probably-too-short,statically-linked-binary"
		run(t, "lintian", "--fail-on", "error", "--suppress-tags", expected, deb)
	}
}

// TestUnits has systemd verify the units. systemd only warns about unknown settings.
func TestUnits(t *testing.T) {
	testkit.NeedProgram(t, "systemd-analyze")
	sources, err := filepath.Glob("packaging/systemd/*.service")
	if err != nil || len(sources) < 2 {
		t.Fatalf("found only %v, %v", sources, err)
	}

	dir, args := t.TempDir(), []string{"verify"}
	for _, source := range sources {
		b, err := os.ReadFile(source)
		require.NoError(t, err)
		unit := filepath.Join(dir, filepath.Base(source)) // the binary need not be installed here
		require.NoError(t, os.WriteFile(unit, bytes.ReplaceAll(b, []byte("/usr/bin/mica"), []byte("/bin/true")), 0o644))
		args = append(args, unit)
	}

	for line := range strings.Lines(run(t, "systemd-analyze", args...)) {
		if strings.Contains(line, "mica") {
			t.Error(line)
		}
	}
}

// The binary builds an image without a source tree.
func TestBuildImage(t *testing.T) {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "grub-mkimage", "syslinux", "sfdisk", "mke2fs", "qemu-img", "cpio", "busybox")
	dir := t.TempDir()
	out := filepath.Join(dir, "tiny.qcow2")
	var said bytes.Buffer
	if err := BuildImage(t.Context(), Image{Name: "tiny"}, out, &said); err != nil {
		t.Fatalf("%v\n%s", err, said.String())
	}
	run(t, "qemu-img", "check", "-q", "-f", "qcow2", out)
	if left, err := filepath.Glob(filepath.Join(dir, "*")); err != nil || len(left) != 1 {
		t.Errorf("beside the image there is %v, %v", left, err)
	}
	if err := BuildImage(t.Context(), Image{Name: "windows"}, out, &said); err == nil {
		t.Error("built what there is no script for")
	}
}

// A cancelled build must leave no mount, loop device or file.
func TestBuildImageCleansUp(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "mmdebstrap", "sfdisk", "mcopy")
	dir := t.TempDir()
	ctx, cancel := context.WithCancel(t.Context())
	said := writerFunc(func(p []byte) (int, error) {
		if bytes.Contains(p, []byte("installing")) { // the build is in progress
			cancel()
		}
		return len(p), nil
	})
	err := BuildImage(ctx, Image{Name: "debian"}, filepath.Join(dir, "debian.qcow2"), said)
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
	if left, err := filepath.Glob(filepath.Join(dir, "*")); err != nil || left != nil {
		t.Errorf("left behind: %v, %v", left, err)
	}
	mounts, err := os.ReadFile("/proc/self/mounts")
	if err != nil || bytes.Contains(mounts, []byte(dir)) {
		t.Errorf("mounts: %v, %s", err, mounts)
	}
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(p []byte) (int, error) { return f(p) }
