package clientvpn

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/child"
	"github.com/micacloud/mica/internal/child/systemd"
)

// File names in a server's directory, which is OpenVPN's working directory.
const (
	configFile       = "openvpn.conf"
	pidFile          = child.PIDFile
	logFile          = child.LogFile
	versionFile      = "version"     // holds the digest of the files that the running process has read
	connectionsFile  = "connections" // holds the list of recent connections, for a restarted agent
	managementSocket = "management.sock"
	chrootDir        = child.Jail // the directory to which OpenVPN confines itself with chroot
)

const (
	maxLogBytes = 1 << 20 // OpenVPN's log is emptied when it exceeds this size
	// sweepGrace is how long OpenVPN may take to exit in Sweep. It is short because network changes wait for Sweep, but
	// long enough for OpenVPN to notify its clients.
	sweepGrace = 300 * time.Millisecond
)

// Installed reports whether this host has OpenVPN.
func Installed() bool {
	_, err := exec.LookPath("openvpn")
	return err == nil
}

// Dir returns the directory of the VPN server with the given network interface ID.
func Dir(runDir, eni string) string { return filepath.Join(runDir, "vpns", eni) }

// Sweep stops the servers for which keep returns false, and removes their files.
func Sweep(runDir string, keep func(eni string) bool) error {
	return child.Sweep(Dir(runDir, ""), sweepGrace, keep)
}

// unprivilegedAccount returns the user "nobody" and that user's group, whose name differs between distributions.
func unprivilegedAccount() (account, error) {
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

// openvpn controls one OpenVPN process, identified by its working directory.
type openvpn struct{ child.Daemon }

// openvpnIn returns the OpenVPN whose working directory is dir.
func openvpnIn(dir string) openvpn {
	return openvpn{child.Daemon{Description: "Client VPN server", Dir: dir}}
}

// write replaces the directory's files with those for a new process.
func (o openvpn) write(f files) error {
	for _, name := range []string{versionFile, pidFile, logFile, chrootDir} {
		if err := os.RemoveAll(o.Path(name)); err != nil {
			return err
		}
	}

	// The modes are set with Chmod, because the umask can remove bits at creation.
	err := errors.Join(os.MkdirAll(o.Path(chrootDir), 0o755), os.Chmod(o.Path(chrootDir), 0o755), os.Chmod(o.Dir, 0o700))
	for name, content := range f {
		err = errors.Join(err, os.WriteFile(o.Path(name), content, 0o600))
		if filepath.Dir(name) == chrootDir { // OpenVPN rereads this file as the user nobody
			err = errors.Join(err, os.Chmod(o.Path(name), 0o644))
		}
	}
	return err
}

// start starts OpenVPN as a daemon in the calling thread's network namespace.
//
// Given the capability CAP_NET_ADMIN, OpenVPN would keep it after it switches to an unprivileged user, and could change
// the firewall. setpriv therefore starts it with only the capabilities for binding its port, entering its chroot and
// switching the user. The switch drops those too.
func (o openvpn) start(ctx context.Context, host systemd.Host) (err error) {
	c, err := o.Command(ctx, host,
		"setpriv", "--no-new-privs", "--inh-caps=-all", "--bounding-set=-all,+setuid,+setgid,+sys_chroot,+net_bind_service",
		"openvpn", "--config", configFile)
	if err != nil {
		return err
	}
	if err := o.Run(c); err != nil {
		return fmt.Errorf("openvpn: %w: %s", err, o.logTail())
	}
	return nil
}

// waitUntilReady waits until a new process accepts clients.
func (o openvpn) waitUntilReady(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	for !strings.Contains(o.Read(logFile), "Initialization Sequence Completed") {
		exited := o.Read(pidFile) != "" && o.PID() == 0
		if exited || !backoff.Sleep(ctx, 20*time.Millisecond) {
			return fmt.Errorf("openvpn did not start: %s", o.logTail())
		}
	}
	return nil
}

// logTail returns the last three lines of the log.
func (o openvpn) logTail() string {
	lines := strings.Split(o.Read(logFile), "\n")
	return strings.Join(lines[max(0, len(lines)-3):], "; ")
}

// trimLog empties OpenVPN's log if it exceeds maxLogBytes. Without a limit, anybody who reaches the VPN's port could
// fill the disk.
func (o openvpn) trimLog() {
	if info, err := os.Stat(o.Path(logFile)); err == nil && info.Size() > maxLogBytes {
		_ = os.Truncate(o.Path(logFile), 0) // the next call tries again
	}
}
