package hosttest

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
	"testing"
)

// sandbox is a throwaway copy of the machine that runs the test: an overlay of its root file system, with its own network,
// processes, /run, /sys and /dev. It shares the kernel, so it is much faster than the emulated host.
type sandbox struct{ pid string }

// sandboxInit builds the sandbox in the directory $0, with the program $1 as mica, and remains its first process.
const sandboxInit = `
mount -t tmpfs none "$0"; cd "$0"; mkdir upper work root
mount -t overlay -o lowerdir=/,upperdir=upper,workdir=work none root; cd root
mount -t proc none proc
for dir in run sys dev; do mount -t tmpfs -o mode=755 none $dir; done
mkdir dev/net dev/pts dev/shm run/lock
cp -a /dev/null /dev/zero /dev/random /dev/urandom /dev/fd /dev/stdin /dev/stdout /dev/stderr dev; cp -a /dev/net/tun dev/net
touch usr/local/bin/mica; mount --bind -o ro "$1" usr/local/bin/mica

# Packages install without questions, and start no service. Container images delete downloaded packages too early.
printf '#!/bin/sh\nexit 101\n' > usr/sbin/policy-rc.d; chmod +x usr/sbin/policy-rc.d
rm -f etc/apt/apt.conf.d/docker-clean
echo 'APT::Get::Assume-Yes "1"; APT::Install-Recommends "0"; DPkg::Use-Pty "0";' > etc/apt/apt.conf.d/sandbox

# A test can move the device far into a namespace, which then is the host's router.
ip link set lo up
ip link add eth0 up type veth peer name far; ip link set far up
ip addr add 10.77.0.1/24 dev eth0; ip route add default via 10.77.0.2

mkdir .old; pivot_root . .old; umount -l /.old
echo ready
exec bash -c 'while :; do sleep 1000; done' # unlike sleep, a shell collects the daemons that end`

func newSandbox(t *testing.T, mica string) *sandbox {
	t.Helper()
	cmd := exec.Command("sh", "-ec", "mount --make-rprivate /"+sandboxInit, t.TempDir(), mica)
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: syscall.CLONE_NEWNS | syscall.CLONE_NEWNET | syscall.CLONE_NEWPID | syscall.CLONE_NEWIPC | syscall.CLONE_NEWUTS,
		Pdeathsig:  syscall.SIGKILL,
	}
	out, err := cmd.StdoutPipe()
	check(t, err)
	cmd.Stderr = cmd.Stdout
	check(t, cmd.Start())
	t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() }) // this ends all of its processes and mounts

	if line, _ := bufio.NewReader(out).ReadString('\n'); line != "ready\n" {
		t.Fatalf("cannot build a sandbox: %s", line)
	}
	return &sandbox{strconv.Itoa(cmd.Process.Pid)}
}

// run runs a shell script as root in the sandbox, and returns its output. It ends the test if a command fails.
func (s *sandbox) run(t *testing.T, format string, args ...any) string {
	t.Helper()
	return s.enter(t, fmt.Sprintf(format, args...), "--net")
}

// download fetches packages for a later installation. It is the only thing in a sandbox that uses the machine's network.
func (s *sandbox) download(t *testing.T, packages string) {
	t.Helper()
	s.enter(t, "apt-get install --download-only "+packages)
}

func (s *sandbox) enter(t *testing.T, script string, flags ...string) string {
	t.Helper()
	cmd := exec.Command("nsenter", append(flags, "--target", s.pid, "--mount", "--pid", "--ipc", "--uts", "bash", "-ec", script)...)
	cmd.Env = []string{"PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "HOME=/root", "DEBIAN_FRONTEND=noninteractive"}
	if len(flags) == 0 {
		cmd.Env = append(os.Environ(), cmd.Env...) // it may name a proxy
	}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("in the sandbox: %s: %v\n%s", script, err, out)
	}
	return strings.TrimSpace(string(out))
}
