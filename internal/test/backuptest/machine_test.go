package backuptest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// patience bounds every wait: the machine may be slow, and busy with other tests.
const patience = 5 * time.Minute

// These paths are the same on every machine. They are mount points in its private /run.
const (
	backupDisk = "/run/backup"
	home       = "/run/machine"
	dataDir    = home + "/data"
)

func TestMain(m *testing.M) {
	code := m.Run()
	harness.RemoveShared()
	os.Exit(code)
}

// site is a network with machines, and a backup disk that outlives them.
type site struct {
	*lab.Lab
	t    *testing.T
	dir  string
	disk string // the folder that machines mount as backupDisk
	used int    // number of machines so far
}

// newSite makes a site without machines, which ends with the test.
func newSite(t *testing.T) *site {
	t.Helper()
	testkit.NeedRoot(t)
	testkit.NeedProgram(t, "ip", "ebtables", "nsenter", "libvirtd", "virtlogd", "qemu-img", "qemu-io")
	spec := lab.Spec{Servers: 1, Hosts: 64, Accel: guestimg.Accel(t)}
	reservation, err := spec.Reserve()
	require.NoError(t, err)
	t.Cleanup(func() { _ = reservation.Close() })
	spec.Binary, err = harness.Shared()
	require.NoError(t, err)
	dir, err := os.MkdirTemp("", "mtbak") // not t.TempDir: QEMU's user must be able to enter
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(dir)) })
	s := &site{t: t, dir: dir, disk: filepath.Join(dir, "disk")}
	require.NoError(t, errors.Join(os.Chmod(dir, 0o711), os.Mkdir(s.disk, 0o700)))
	s.Lab, err = lab.Create(filepath.Join(dir, "lab"), spec, nil)
	require.NoError(t, err)
	var leash *os.File
	s.Leash, leash, err = os.Pipe()
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, errors.Join(s.Down(context.Background()), leash.Close(), s.Leash.Close())) })
	require.NoError(t, s.PowerOn(t.Context(), lab.Switch))
	return s
}

// outside returns the address at which machines reach the test.
func (s *site) outside() string { return s.Spec.Underlay().Addr().Next().String() }

// machine is a node with libvirtd and the backup disk. The lab starts no Mica on it, because it never gets a token.
type machine struct {
	*site
	name, address string
	bin           string   // the program that commands run
	env           []string // further environment of commands
	flags         []string // further flags of whatever makes it a host
	daemon        *process // the last `mica up`, `mica server` or `mica agent`
	last          *process // the last process of any kind
	started       int      // number of processes so far
	destroyed     bool
}

// newMachine powers on a machine that has never run Mica.
func (s *site) newMachine(flags ...string) *machine {
	s.t.Helper()
	s.used++
	node := s.Spec.Nodes()[s.used] // the first node is the lab's server, which stays off
	m := &machine{site: s, name: node.Name, address: node.Address.String(), bin: s.Spec.Binary, flags: flags}
	require.NoError(s.t, s.PowerOn(s.t.Context(), m.name))
	m.sh(`mkdir "$1" "$2" && mount --bind "$3" "$1"`, home, backupDisk, m.path())
	m.mount()
	testkit.Wait(s.t, patience, "libvirtd on "+m.name, func() bool {
		return m.command(s.t.Context(), "test", "-S", "/run/libvirt/libvirt-sock").Run() == nil
	})
	return m
}

// path returns the test's name for a file below the machine's home.
func (m *machine) path(names ...string) string {
	return filepath.Join(append([]string{m.Dir, m.name}, names...)...)
}

func (m *machine) mount()   { m.sh(`mount --bind "$1" "$2"`, m.disk, backupDisk) }
func (m *machine) unmount() { m.sh(`umount --lazy "$1"`, backupDisk) }

// destroy cuts the machine's power and deletes its disks, including the key file.
func (m *machine) destroy() {
	m.t.Helper()
	require.NoError(m.t, m.PowerOff(m.t.Context(), m.name))
	require.NoError(m.t, os.RemoveAll(m.path()))
	m.destroyed = true
}

func (m *machine) command(ctx context.Context, argv ...string) *exec.Cmd {
	m.t.Helper()
	cmd, err := m.Command(ctx, m.name, argv...)
	require.NoError(m.t, err)
	cmd.Env = slices.Concat(os.Environ(), []string{"HOME=" + home, "MICA_DATA_DIR=" + dataDir, "AWS_EC2_METADATA_DISABLED=true"}, m.env)
	return cmd
}

// sh runs a script on the machine.
func (m *machine) sh(script string, args ...string) {
	m.t.Helper()
	if out, err := m.command(m.t.Context(), append([]string{"sh", "-c", script, "sh"}, args...)...).CombinedOutput(); err != nil {
		m.t.Fatalf("%s on %s: %v\n%s", script, m.name, err, out)
	}
}

// try runs a mica command that may fail, and returns its standard output. The error has the rest.
func (m *machine) try(args ...string) (string, error) {
	m.t.Helper()
	ctx, cancel := context.WithTimeout(m.t.Context(), patience)
	defer cancel()
	out, err := m.command(ctx, append([]string{m.bin}, args...)...).Output()
	if ctx.Err() != nil {
		m.t.Fatalf("mica %s did not end on %s:\n%s", strings.Join(args, " "), m.name, out)
	}
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("mica %s on %s: %w\n%s%s", strings.Join(args, " "), m.name, err, out, exit.Stderr)
	}
	return strings.TrimSpace(string(out)), err
}

// mica runs a command that must succeed.
func (m *machine) mica(args ...string) string {
	m.t.Helper()
	out, err := m.try(args...)
	require.NoError(m.t, err)
	return out
}

// process is a mica command that runs in the background.
type process struct {
	*harness.Process
	m   *machine
	log string
}

var raftLines = regexp.MustCompile(`.*component=raft.*\n`)

// start runs a mica command in the background. A test that fails shows the end of its output.
func (m *machine) start(args ...string) *process {
	m.t.Helper()
	m.started++
	p := &process{m: m, log: filepath.Join(m.dir, fmt.Sprintf("%s-%d.log", m.name, m.started))}
	// Signals to nsenter do not reach its child, so the child writes down its id on the machine.
	argv := append([]string{"sh", "-c", `echo $$ >"$0.new" && mv "$0.new" "$0" && exec "$@"`, p.log + ".pid", m.bin}, args...)
	var err error
	p.Process, err = harness.Start(m.command(context.Background(), argv...), p.log)
	require.NoError(m.t, err)
	m.last = p
	m.t.Cleanup(func() {
		if m.t.Failed() && !m.destroyed && (m.daemon == p || m.last == p) {
			m.t.Logf("mica %s on %s ended with:\n%s", args[0], m.name, raftLines.ReplaceAllString(harness.Tail(p.log, 6000), ""))
		}
	})
	testkit.Wait(m.t, patience, "a process to start", func() bool { return harness.Tail(p.log+".pid", 20) != "" })
	return p
}

func (p *process) output() string { return harness.Tail(p.log, 1<<20) }

// end sends a signal, such as KILL, unless the process has ended, and waits for its end.
func (p *process) end(signal string) {
	p.m.t.Helper()
	if !p.Exited() {
		p.m.sh(`kill -s "$1" "$(cat "$2")" || true`, signal, p.log+".pid")
	}
	require.NoError(p.m.t, p.Wait(patience))
}

// succeeds waits until the process ends with status 0, and returns its output.
func (p *process) succeeds() string {
	p.m.t.Helper()
	if err := p.Wait(patience); err != nil || p.ExitCode() != 0 {
		p.m.t.Fatalf("a command on %s ended with status %d: %v", p.m.name, p.ExitCode(), err)
	}
	return p.output()
}

func (m *machine) api() string            { return m.address + ":8080" }
func (m *machine) clusterAddress() string { return m.address + ":7443" }

func (m *machine) serverFlags() []string {
	return []string{"--listen-http", m.api(), "--throttle=false", "--host-lease", "2m"}
}

func (m *machine) hostFlags() []string { return append([]string{"--accel", m.Spec.Accel}, m.flags...) }

// cloudFlags begin a new cloud. A restored cloud gets none of them: they must come back from the backup.
func (s *site) cloudFlags() []string {
	return []string{"--region", region, "--root-access-key", accessKey, "--root-secret-key", secretKey,
		"--public-pool", s.Spec.Pool().String(), "--cpu-overcommit", "32"}
}

// up starts `mica up`, and waits until it takes calls and its host is up.
func (m *machine) up(flags ...string) {
	m.t.Helper()
	m.daemon = m.start(slices.Concat([]string{"up"}, m.serverFlags(), m.hostFlags(), flags)...)
	require.NoError(m.t, m.daemon.Ready(m.api(), patience))
	require.NoError(m.t, m.daemon.HostsReady(patience))
	m.awaitStatus(m)
}

// serve starts `mica server`, and waits until it takes calls.
func (m *machine) serve(flags ...string) {
	m.t.Helper()
	m.daemon = m.start(slices.Concat([]string{"server", "--cluster-listen", m.clusterAddress()}, m.serverFlags(), flags)...)
	require.NoError(m.t, m.daemon.Ready(m.api(), patience))
}

// join makes the machine a host of a server's cluster, with a new token.
func (m *machine) join(server *machine, zone string) {
	m.t.Helper()
	token := server.mica("token", "create", "--role", "agent")
	m.daemon = m.start(append([]string{"agent", "--join", server.clusterAddress(), "--token", token, "--zone", zone}, m.hostFlags()...)...)
	m.awaitStatus(server)
}

// awaitStatus waits until a host is up and has sent its first status, which has its disk, firmware and repository.
func (m *machine) awaitStatus(server *machine) {
	m.t.Helper()
	onCeph := slices.Contains(m.flags, "--ceph-pool") // such a host reports no disk
	testkit.Wait(m.t, patience, m.name+" to be up", func() bool {
		return slices.ContainsFunc(tableRows(server.mica("host", "list")), func(row []string) bool {
			return slices.Contains(row, m.name) && slices.Contains(row, "up") && (onCeph || slices.Contains(row, "free,"))
		})
	})
}

// tableRows returns the words of each row of the tables in a command's output.
func tableRows(out string) (rows [][]string) {
	for line := range strings.Lines(out) {
		if strings.HasPrefix(line, "│") || strings.Contains(line, "\t") { // old releases print boxes into a pipe
			rows = append(rows, strings.Fields(strings.ReplaceAll(line, "│", " ")))
		}
	}
	return rows
}
