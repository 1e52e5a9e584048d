package e2e

import (
	"encoding/base64"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	// clientVariable has the path of the Windows client, in the process that runs inside the network namespace.
	clientVariable = "MICA_TEST_WINDOWS_CLIENT"
	wineDir        = "/usr/lib/wine/"
	windowsLinker  = "x86_64-w64-mingw32-ld"
)

// rerunWithoutNetwork builds the Windows client as make dist does, and repeats the test in a network namespace that has only loopback.
func rerunWithoutNetwork(t *testing.T) {
	dist := t.TempDir()
	if out, err := exec.CommandContext(t.Context(), "../../../deploy/packaging/build-clients.sh", dist, "1.2.3", "windows/amd64").CombinedOutput(); err != nil {
		t.Fatalf("build the client: %v\n%s", err, out)
	}
	rerunInNamespace(t, clientVariable+"="+filepath.Join(dist, "mica-windows-amd64.exe"))
}

// rerunInNamespace repeats the test with one more environment variable, in a network namespace that has only loopback.
func rerunInNamespace(t *testing.T, variable string) {
	server, err := harness.Shared()
	require.NoError(t, err)

	cmd := exec.CommandContext(t.Context(), "sh", "-ec", `ip link set lo up; exec "$@"`, "-", os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), variable, harness.BinaryVariable+"="+server)
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "--- PASS: "+t.Name()) {
		t.Fatalf("%v\n%s", err, out)
	}
}

// wineTerminal returns a terminal in a new Windows installation, which has the client in a directory with a space in its name.
// Its home is the user's profile directory.
func wineTerminal(t *testing.T) *terminal {
	dir := t.TempDir()
	drive := filepath.Join(dir, "wine", "drive_c")
	s := &terminal{t: t, bin: filepath.Join(dir, "mica"), home: filepath.Join(drive, "users", "root"), env: []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + dir, "WINEPREFIX=" + filepath.Dir(drive), "WINEDEBUG=-all", "LANG=C.UTF-8",
	}}
	shell := func(script string) {
		cmd := exec.Command("sh", "-ec", script)
		cmd.Dir, cmd.Env = dir, append(s.env, "CLIENT="+os.Getenv(clientVariable))
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
	}
	t.Cleanup(func() { shell(wineDir + "wineserver -k || true; " + wineDir + "wineserver -w") })

	// Go gets its random numbers from ProcessPrng, which Wine 8.0 lacks. The DLL forwards it to the older function with the same arguments.
	// Wine's background processes would keep a command's output open, so they start here and stay.
	shell(`mkdir wine; { ` + wineDir + `wineserver -p; ` + wineDir + `wine64 wineboot --init; } > wine.log 2>&1
		printf 'LIBRARY bcryptprimitives.dll\nEXPORTS\nProcessPrng = advapi32.SystemFunction036\n' > random.def
		` + windowsLinker + ` --shared -e 0 -o wine/drive_c/windows/system32/bcryptprimitives.dll random.def
		cp "$CLIENT" 'wine/drive_c/Program Files/mica.exe'`)
	require.NoError(t, os.WriteFile(s.bin, []byte("#!/bin/sh\nexec "+wineDir+`wine64 'C:\Program Files\mica.exe' "$@"`+"\n"), 0o755))
	return s
}

func TestWindowsClient(t *testing.T) {
	testkit.Long(t, testkit.GroupWindows)
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, wineDir+"wine64", windowsLinker)
	if os.Getenv(clientVariable) == "" {
		rerunWithoutNetwork(t)
		return
	}

	m, windows := Start(t, Options{Sim: true}), wineTerminal(t)
	m.ImportTiny()
	windows.prints("mica version 1.2.3", "version")
	windows.fails("run `mica login URL`", "ls")
	windows.fails("`mica up` needs Linux", "up", "--hypervisor", "sim")

	logIn := func(user *Mica, profile string) {
		ca := `Z:` + strings.ReplaceAll(filepath.Join(m.Dir, "data", "pki", "ca.pem"), "/", `\`)
		login := windows.start("login", "https://"+m.HTTPS, "--ca-file", ca, "--no-browser", "--profile", profile)
		login.Type(user.approveLogin(strings.TrimSpace(login.Expect(loginLink.String())[0])) + "\r\n")
		login.Expect("Signed in")
	}
	amy := m.NewAccount("amy")
	logIn(amy, "mica")

	writePrivateFile(t, filepath.Join(windows.home, "first boot.sh"), []byte("#!/bin/sh\r\necho hello\r\n"))
	windows.prints("mica ssh web", "launch", "tiny", "web", "--user-data", `C:\users\root\first boot.sh`)
	web := windows.instances()["web"]
	if web.State != "running" {
		t.Errorf("mica ls has %+v", web)
	}
	countIn(t, amy, 1, base64.StdEncoding.EncodeToString([]byte("#!/bin/sh\necho hello\n")),
		"DescribeInstanceAttribute", "InstanceId", web.ID, "Attribute", "userData")

	// Wine maps an ACL to the file's mode, and gives the group what the user has.
	for _, private := range []string{".ssh/id_ed25519", ".aws/mica/mica.json"} {
		info, err := os.Stat(filepath.Join(windows.home, private))
		require.NoError(t, err)
		if info.Mode()&0o007 != 0 {
			t.Errorf("other users can read %s: %v", private, info.Mode())
		}
	}

	logIn(m, "operator")
	windows.prints("sim-001", "host", "list", "--profile", "operator")
	windows.fails("operator account", "host", "list")
	windows.prints("Deleted web", "rm", "web")
	windows.prints("Signed out", "logout")
}
