package clientvpn

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/child/systemd"
)

// Names in a server's directory, which is OpenVPN's working directory.
const (
	configFile       = "openvpn.conf"
	pidFile          = "pid"
	logFile          = "messages"
	versionFile      = "version" // of the files that the running process has read
	connectionsFile  = "connections"
	managementSocket = "management.sock"
	jail             = "jail" // OpenVPN's root
)

const (
	maxLogBytes = 1 << 20
	// sweepGrace is short because the host's network waits for Sweep. It is enough for OpenVPN to notify its clients.
	sweepGrace = 300 * time.Millisecond
)

// Installed reports whether this host has OpenVPN.
func Installed() bool {
	_, err := exec.LookPath("openvpn")
	return err == nil
}

// Dir returns the directory of the server behind an interface.
func Dir(runDir, eni string) string { return filepath.Join(runDir, "vpns", eni) }

// Sweep ends the servers that are not to be kept, and removes their files.
func Sweep(runDir string, keep func(eni string) bool) error {
	entries, err := os.ReadDir(Dir(runDir, ""))
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		if dir := Dir(runDir, e.Name()); !keep(e.Name()) {
			openvpn{dir}.stop(sweepGrace)
			err = errors.Join(err, os.RemoveAll(dir))
		}
	}
	return err
}

// unprivileged returns the user nobody and its group, whose name differs between distributions.
func unprivileged() (account, error) {
	u, err := user.Lookup("nobody")
	if err != nil {
		return account{}, err
	}
	g, err := user.LookupGroupId(u.Gid)
	if err != nil {
		return account{}, err
	}
	return account{u.Username, g.Name}, nil
}

// openvpn is the process that works in a directory.
type openvpn struct{ dir string }

func (o openvpn) path(name string) string { return filepath.Join(o.dir, name) }

// read returns a file's text, or "" if the file does not exist.
func (o openvpn) read(name string) string {
	text, _ := os.ReadFile(o.path(name))
	return strings.TrimSpace(string(text))
}

// pid returns the process ID, or 0 if OpenVPN does not run. Another process with that ID has another working directory.
func (o openvpn) pid() int {
	pid, _ := strconv.Atoi(o.read(pidFile))
	its, _ := os.Stat(fmt.Sprintf("/proc/%d/cwd", pid))
	for _, dir := range []string{o.dir, o.path(jail)} {
		if ours, _ := os.Stat(dir); os.SameFile(its, ours) {
			return pid
		}
	}
	return 0
}

// write replaces the directory's files with those for a new process.
func (o openvpn) write(f files) error {
	for _, name := range []string{versionFile, pidFile, logFile, jail} {
		if err := os.RemoveAll(o.path(name)); err != nil {
			return err
		}
	}
	// The modes are set afterwards because of the umask.
	err := errors.Join(os.MkdirAll(o.path(jail), 0o755), os.Chmod(o.path(jail), 0o755), os.Chmod(o.dir, 0o700))
	for name, content := range f {
		err = errors.Join(err, os.WriteFile(o.path(name), content, 0o600))
		if filepath.Dir(name) == jail { // OpenVPN reads it again as nobody
			err = errors.Join(err, os.Chmod(o.path(name), 0o644))
		}
	}
	return err
}

// start leaves OpenVPN running in the calling thread's network namespace.
//
// OpenVPN keeps CAP_NET_ADMIN when it changes its user, which would let it change the firewall. It therefore starts with
// only the capabilities for binding its port and confining itself, and then loses those too.
func (o openvpn) start(ctx context.Context, host systemd.Host) (err error) {
	args := []string{
		"setpriv", "--no-new-privs", "--inh-caps=-all", "--bounding-set=-all,+setuid,+setgid,+sys_chroot,+net_bind_service",
		"openvpn", "--config", configFile,
	}
	if host.RunsMica() {
		if args, err = host.Command(ctx, systemd.Unit{Description: "Client VPN server", Scope: true}, args...); err != nil {
			return fmt.Errorf("cannot start openvpn: %w", err)
		}
	}
	out, err := os.OpenFile(o.path(logFile), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600) // a pipe would end with the agent
	if err != nil {
		return err
	}
	defer out.Close()
	c := exec.Command(args[0], args[1:]...)
	c.Dir, c.Env, c.Stdout, c.Stderr = o.dir, []string{"PATH=" + os.Getenv("PATH")}, out, out
	if err := c.Run(); err != nil {
		return fmt.Errorf("openvpn: %w: %s", err, o.lastWords())
	}
	return nil
}

// await waits until a new process accepts clients.
func (o openvpn) await(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	for !strings.Contains(o.read(logFile), "Initialization Sequence Completed") {
		exited := o.read(pidFile) != "" && o.pid() == 0
		if exited || !sleep(ctx, 20*time.Millisecond) {
			return fmt.Errorf("openvpn did not start: %s", o.lastWords())
		}
	}
	return nil
}

// lastWords returns the end of the log.
func (o openvpn) lastWords() string {
	lines := strings.Split(o.read(logFile), "\n")
	return strings.Join(lines[max(0, len(lines)-3):], "; ")
}

// trimLog empties a long log. Anybody who reaches the port can add lines to it.
func (o openvpn) trimLog() {
	if info, err := os.Stat(o.path(logFile)); err == nil && info.Size() > maxLogBytes {
		_ = os.Truncate(o.path(logFile), 0) // the next call tries again
	}
}

// stop gives OpenVPN time to notify its clients, and then kills it.
func (o openvpn) stop(grace time.Duration) {
	o.signal(unix.SIGTERM, grace)
	o.signal(unix.SIGKILL, time.Second)
}

func (o openvpn) signal(s unix.Signal, wait time.Duration) {
	if pid := o.pid(); pid != 0 {
		_ = unix.Kill(pid, s) // it may have ended by itself
	}
	for end := time.Now().Add(wait); o.pid() != 0 && time.Now().Before(end); {
		time.Sleep(10 * time.Millisecond)
	}
}
