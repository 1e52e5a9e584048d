package doctest

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The examples use Mica's default directories and ports, and they run as root. They therefore run in a copy of the test
// process that has its own mounts, network and process ids, and that cannot write to the machine's root file system.
const (
	binaryVariable = "DOCTEST_MICA" // the path of mica; set only inside the sandbox
	serverVariable = "DOCTEST_AWS"  // the address of the preloaded AWS CLI
)

// bin has the programs for the examples. They are mounted there, because the scratch directories may hide their paths.
const bin = "/dev/shm"

// scratch are the directories that an example may write to, besides /etc. Each page gets empty ones.
var scratch = []string{"/run", "/var/lib", "/var/tmp", "/mnt", "/srv"}

func TestMain(m *testing.M) {
	if filepath.Base(os.Args[0]) == "aws" {
		os.Exit(aws(os.Args[1:]))
	}
	os.Exit(m.Run())
}

// aws is the command aws of the examples. Like the quickstart's alias, it adds the endpoint for Debian 12's CLI.
func aws(args []string) int {
	if os.Getenv("AWS_PROFILE") != "" || slices.Contains(args, "--profile") || (len(args) > 0 && args[0] == "configure") {
		// The preloaded CLI has read its configuration files already.
		err := syscall.Exec("/usr/bin/aws", append([]string{"aws", "--endpoint-url", "https://127.0.0.1:8443"}, args...), os.Environ())
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	args = append([]string{"--endpoint-url", "http://127.0.0.1:8080"}, args...)
	stdout, stderr, err := testkit.CallAWS(os.Getenv(serverVariable), os.Environ(), args)
	fmt.Print(stdout)
	fmt.Fprint(os.Stderr, stderr)
	if err != nil {
		fmt.Fprintln(os.Stderr, "aws:", err)
		return 1
	}
	return 0
}

// inSandbox reports whether this process is in the sandbox. If it is not, inSandbox first runs the calling test there,
// with the same choice of subtests.
func inSandbox(t *testing.T) bool {
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "bash", "ip", "qemu-img", "/usr/bin/aws")
	if os.Getenv(binaryVariable) != "" {
		enterSandbox(t)
		return true
	}
	mica := filepath.Join(t.TempDir(), "mica")
	require.NoError(t, harness.Install(t.Context(), mica))
	pattern := "^" + t.Name() + "$"
	if _, subtests, ok := strings.Cut(flag.Lookup("test.run").Value.String(), "/"); ok {
		pattern += "/" + subtests
	}
	cmd := exec.CommandContext(t.Context(), "/proc/self/exe", "-test.v", "-test.run", pattern)
	cmd.Env = append(os.Environ(), binaryVariable+"="+mica)
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWNET | syscall.CLONE_NEWPID, Unshareflags: syscall.CLONE_NEWNS, Pdeathsig: syscall.SIGKILL,
	}
	out, err := cmd.CombinedOutput()
	// Indented with a bar, the inner results are not taken for this process's own.
	t.Log("\n| " + strings.ReplaceAll(string(out), "\n", "\n| "))
	if err != nil || !strings.Contains(string(out), "--- PASS: "+t.Name()+"/") {
		t.Fatalf("the examples failed: %v", err)
	}
	return false
}

// enterSandbox finishes the sandbox from the inside, with the commands mica and aws in bin.
func enterSandbox(t *testing.T) {
	if os.Getpid() != 1 {
		t.Fatalf("%s is set outside the sandbox", binaryVariable)
	}
	require.NoError(t, syscall.Mount("proc", "/proc", "proc", 0, ""))
	require.NoError(t, exec.Command("ip", "link", "set", "lo", "up").Run())
	self, err := os.Executable()
	require.NoError(t, err)
	require.NoError(t, syscall.Mount("tmpfs", bin, "tmpfs", 0, ""))
	addProgram(t, "mica", os.Getenv(binaryVariable))
	addProgram(t, "aws", self)
	require.NoError(t, syscall.Mount("", "/", "", syscall.MS_REMOUNT|syscall.MS_BIND|syscall.MS_RDONLY, ""))
}

// addProgram makes a file of the machine available below bin.
func addProgram(t *testing.T, name, path string) {
	file := filepath.Join(bin, name)
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	require.NoError(t, os.WriteFile(file, nil, 0o755))
	require.NoError(t, syscall.Mount(path, file, "", syscall.MS_BIND, ""))
}

// freshMachine mounts empty scratch directories and a writable copy of /etc without Mica's files, until the test ends.
func freshMachine(t *testing.T) {
	mount := func(dir, kind, options string) {
		require.NoError(t, syscall.Mount(kind, dir, kind, 0, options))
		t.Cleanup(func() { require.NoError(t, syscall.Unmount(dir, syscall.MNT_DETACH)) })
	}
	for _, dir := range scratch {
		mount(dir, "tmpfs", "")
	}
	for _, dir := range []string{"/run/etc", "/run/etc-work", home} {
		require.NoError(t, os.Mkdir(dir, 0o755))
	}
	mount("/etc", "overlay", "lowerdir=/etc,upperdir=/run/etc,workdir=/run/etc-work")
	require.NoError(t, os.RemoveAll("/etc/mica"))
}
