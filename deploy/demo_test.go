package deploy

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// demo runs a script with the demo's functions, in dir. Unsetting SECONDS makes it a plain variable: time passes only when
// the script says so.
func demo(t *testing.T, dir, script string) (string, error) {
	t.Helper()
	testkit.NeedProgram(t, "bash")
	c := exec.Command("bash", "-c", "set -euo pipefail; . ./dev/demo-env.sh; cd \"$DIR\"; unset SECONDS; SECONDS=0\n"+script)
	c.Env = append(os.Environ(), "DIR="+dir, "MICA_CACHE="+filepath.Join(dir, "cache"), "MICA_DEMO_WAIT=600")
	out, err := c.CombinedOutput()
	return string(out), err
}

func TestDemoWaitsWhileTheConsoleChanges(t *testing.T) {
	const script = `
		sleep() { SECONDS=$((SECONDS + 100)); }
		console() {
			echo "booting $((SECONDS < last_output ? SECONDS : last_output))"
			if [ $SECONDS -ge 5000 ]; then echo 'Cloud-init v. 22.4.2 finished at Sat, 26 Dec 2026 05:00:00 +0000.'; fi
		}
		wait_for_cloud_init console || echo -n "gave up "
		echo "at $SECONDS"`
	for lastOutput, want := range map[string]string{"5000": "still booting: booting 4900\nat 5000\n", "1000": "gave up at 1700\n"} {
		if out, err := demo(t, t.TempDir(), "last_output="+lastOutput+script); err != nil || !strings.HasSuffix(out, want) {
			t.Errorf("output until second %s: want the ending %q, got %v:\n%s", lastOutput, want, err, out)
		}
	}
}

func TestDemoShowsProgressAndErrorsOfTheBuild(t *testing.T) {
	testkit.NeedProgram(t, "go")
	out, err := demo(t, t.TempDir(), `
		read() { SECONDS=$((SECONDS + 5)); builtin read "$@"; }
		echo 'module example.org/broken' > go.mod
		echo 'package broken; var x = missing' > broken.go
		go build -v . 2>&1 | build_progress`)
	if err == nil || !strings.Contains(out, "1 packages compiled; latest: example.org/broken") || !strings.Contains(out, "undefined: missing") {
		t.Errorf("%v:\n%s", err, out)
	}
}

// The real dpkg-query reads a private package database.
func TestDemoListsThePackagesThatItInstalled(t *testing.T) {
	testkit.NeedProgram(t, "dpkg-query")
	dir := t.TempDir()
	step := func(script string) string {
		t.Helper()
		out, err := demo(t, dir, `
			export DPKG_ADMINDIR=$PWD
			have() {
				for name; do
					printf 'Package: %s\nStatus: install ok installed\nVersion: 1\nArchitecture: all\n' "$name"
					printf 'Maintainer: nobody\nDescription: none\n\n'
				done > status
			}
			`+script)
		if err != nil {
			t.Fatalf("%v:\n%s", err, out)
		}
		return out
	}
	if out := step("have before; record_packages true; report_packages"); out != "" {
		t.Errorf("nothing was installed, but it says:\n%s", out)
	}
	out := step(`
		record_packages have before qemu removed
		half() { have before qemu removed awscli; return 7; }
		record_packages half || echo "status $?"
		have before qemu awscli later
		report_packages`)
	file := filepath.Join(dir, "cache", "demo-packages")
	for _, want := range []string{"status 7\n", "\n  awscli qemu\n", "apt-get remove $(cat " + file + ")"} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing from:\n%s", want, out)
		}
	}
	if list, err := os.ReadFile(file); string(list) != "awscli\nqemu\n" {
		t.Errorf("the command would remove %q (%v)", list, err)
	}
	if out := step("have before later; report_packages"); out != "" {
		t.Errorf("after the removal it says:\n%s", out)
	}
}
