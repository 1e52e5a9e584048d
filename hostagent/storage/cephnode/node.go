// Package cephnode sets up one host's part of the Ceph cluster that Mica manages. It takes the steps that package ceph plans.
package cephnode

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/internal/child"
)

const (
	// Config is Ceph's configuration file. Debian's units and AppArmor's profile for QEMU expect it here.
	Config = "/etc/ceph/ceph.conf"
	// stateFile is not in Mica's data directory, because Ceph outlives that.
	stateFile = "/etc/ceph/mica.json"
	dataDir   = "/var/lib/ceph"
)

// state is the content of stateFile. While the file exists, Ceph's configuration on this machine is Mica's.
type state struct {
	Prefix  string // of the Mica that it belongs to
	Name    string // of this member
	Layout  ceph.Layout
	Daemons []daemon
	Claims  map[string]claim // by the OSD's UUID

	Monitor, Services, Serving bool

	KeyGeneration ceph.Generation            `json:",omitzero"` // of the keyrings in /etc/ceph
	OldClients    []process                  `json:",omitzero"` // that had volumes open when those keyrings were installed
	Rotated       map[string]ceph.Generation `json:",omitzero"` // of the daemons' keys, by entity
	Interrupted   string                     `json:",omitzero"` // see ceph.NodeKeys
}

// Node is this host.
type Node struct {
	prefix string
	system system
	log    *slog.Logger

	busy    sync.Mutex // held during every change
	state   atomic.Pointer[state]
	problem atomic.Pointer[string]
	probing atomic.Pointer[time.Time] // since when; nil between probes
	absence absence                   // only the running probe uses it
	halted  atomic.Bool               // Halt has stopped daemons
}

// Open reads what this host has set up. It needs neither Ceph's programs nor a running cluster.
func Open(prefix, runDir string, log *slog.Logger) (*Node, error) {
	n := &Node{prefix: prefix, system: processes{runDir}, log: log}
	if exists("/run/systemd/system") {
		n.system = units{}
	}
	n.problem.Store(new(""))

	s := new(state)
	text, err := os.ReadFile(stateFile)
	if err == nil {
		err = json.Unmarshal(text, s)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrPermission) {
		return nil, fmt.Errorf("read %s: %w", stateFile, err)
	}
	if s.Prefix != prefix {
		s = new(state)
	}
	n.state.Store(s)
	return n, nil
}

// Storage returns the storage name if this host's volumes are in Ceph, or else "".
func (n *Node) Storage() string {
	if s := n.state.Load(); s.Serving {
		return s.Layout.Storage()
	}
	return ""
}

// Ports returns the TCP ports that the other machines must reach.
func (n *Node) Ports() (ports []int) {
	m := n.member()
	if m.Monitor {
		ports = []int{ceph.MonitorPort, ceph.GatewayPort}
	}
	for port := range 2*len(ports) + 8*len(m.Disks) { // an OSD has four, and takes four others after it was marked down
		ports = append(ports, ceph.FirstPort+port)
	}
	return ports
}

// MemoryMiB returns the memory that Ceph needs on this host.
func (n *Node) MemoryMiB() int {
	s := n.state.Load()
	if m := s.Layout.Member(s.Name); m != nil {
		return m.MemoryMiB()
	}
	return 0
}

func (n *Node) member() ceph.Member {
	s := n.state.Load()
	return *cmp.Or(s.Layout.Member(s.Name), new(ceph.Member))
}

// edit durably changes the state.
func (n *Node) edit(change func(*state)) error {
	s := *n.state.Load()
	claims := map[string]claim{}
	maps.Copy(claims, s.Claims)
	s.Claims, s.Daemons = claims, slices.Clone(s.Daemons)
	s.Rotated = map[string]ceph.Generation{}
	maps.Copy(s.Rotated, n.state.Load().Rotated)
	change(&s)

	text, err := json.Marshal(s)
	if err == nil {
		err = write(stateFile, string(text), 0o600)
	}
	if err == nil {
		n.state.Store(&s)
	}
	return err
}

// Switch changes where the agent stores volumes. It calls commit first, at a moment at which the host has none.
type Switch func(commit func() error) error

// Do answers a server's request.
func (n *Node) Do(ctx context.Context, r ceph.Request, switchStorage Switch) (out ceph.Response, err error) {
	switch r.Op {
	case ceph.Inspect:
		return n.inspect(ctx, r.Disk.Node)
	case ceph.ReadReport:
		out.Report, err = report(ctx)
		return out, err
	case ceph.MakeKeys:
		out.Keys, err = makeKeys(ctx, r.Layout.NextKeys)
		return out, err
	case ceph.Look:
		return n.look(ctx, r)
	}

	n.busy.Lock()
	defer n.busy.Unlock()
	if err := ctx.Err(); err != nil {
		return out, err
	}
	if err := n.configure(r); err != nil {
		return out, err
	}
	if r.Op != ceph.OKToStop {
		n.log.Info("changing Ceph", "step", r.Step.String())
	}
	return out, n.step(ctx, r, switchStorage)
}

func (n *Node) step(ctx context.Context, r ceph.Request, switchStorage Switch) error {
	id := ceph.Member{Name: r.Member}.ID()
	commit := func() error { return n.edit(func(s *state) { s.Serving = r.Op == ceph.Serve }) }
	switch r.Op {
	case ceph.StartMonitor:
		return n.startMonitor(ctx, r.Layout)
	case ceph.RemoveMonitor:
		return commands(ctx, "auth rm mgr."+id, "auth rm mds."+id, "auth rm client.rgw."+id, "mon rm "+id)
	case ceph.CreateOSD:
		return n.createOSD(ctx, r.Disk)
	case ceph.DrainOSD, ceph.PurgeOSD:
		return n.removeOSD(ctx, r.Step)
	case ceph.ReleaseDisk:
		return n.releaseDisk(ctx, r.Disk.UUID)
	case ceph.CreatePools:
		return createPools(ctx, r.Layout)
	case ceph.StartServices:
		return n.startServices(ctx, r.Layout)
	case ceph.SetNoOut:
		return commands(ctx, "osd set-group noout "+id)
	case ceph.UnsetNoOut:
		return commands(ctx, "osd unset-group noout "+id)
	case ceph.OKToStop:
		osds, err := run(ctx, "", "ceph", "osd", "ls-tree", id)
		if err != nil {
			return err
		}
		return commands(ctx, "osd ok-to-stop "+osds)
	case ceph.Serve:
		if err := n.prepareClient(ctx); err != nil {
			return err
		}
		return switchStorage(commit)
	case ceph.StopServing:
		if err := switchStorage(commit); err != nil {
			return err
		}
		return n.stop(context.WithoutCancel(ctx), n.mount()) // while the monitors still answer
	case ceph.Leave:
		return n.leave(ctx)
	case ceph.ImportKeys:
		return importKeys(ctx, r.Layout)
	case ceph.RotateKey:
		return n.rotateKey(ctx, r.Daemon, r.Layout.Keys)
	case ceph.UpgradeTickets:
		return upgradeTickets(ctx)
	case ceph.Remount:
		return n.remount(ctx)
	case ceph.RemoveOldKeys:
		return removeOldKeys(ctx, r.Layout.Keys)
	}
	return fmt.Errorf("unknown Ceph step %q: this agent is older than the server", r.Op)
}

func (n *Node) look(ctx context.Context, r ceph.Request) (out ceph.Response, err error) {
	s, m := n.state.Load(), r.Layout.Member(r.On)
	switch hasLeft := s.Name == "" && (m == nil || m.Leaving || r.Layout.Generation == 0); {
	case s.Layout.FSID == r.Layout.FSID && s.Layout.Generation > r.Layout.Generation:
		out.Layout = &s.Layout
	case !hasLeft && n.busy.TryLock():
		err = n.configure(r)
		n.busy.Unlock()
	}

	s = n.state.Load()
	out.Node = ceph.Node{
		Version: version(ctx), Configured: s.Name != "", Monitor: s.Monitor, Services: s.Services, Serving: s.Serving,
		Disks: map[string]bool{}, Devices: map[string]string{}, Problem: n.Problem(), Keys: n.describeKeys(ctx),
	}
	for _, d := range n.member().Disks {
		out.Node.Devices[d.UUID], _ = filepath.EvalSymlinks(d.Path)
	}
	for uuid, c := range s.Claims {
		out.Node.Disks[uuid] = c.Started
	}
	return out, err
}

// version returns the version of the installed packages, or "".
func version(ctx context.Context) (v string) {
	text, _ := run(ctx, "", "ceph-conf", "--version")
	_, _ = fmt.Sscanf(text, "ceph version %s", &v)
	return v
}

// start starts a daemon now and at each boot.
func (n *Node) start(ctx context.Context, d daemon) error {
	if !slices.Contains(n.state.Load().Daemons, d) {
		if err := n.edit(func(s *state) { s.Daemons = append(s.Daemons, d) }); err != nil {
			return err
		}
	}
	return n.system.start(ctx, d)
}

// stop is the reverse of start.
func (n *Node) stop(ctx context.Context, d daemon) error {
	if !slices.Contains(n.state.Load().Daemons, d) {
		return nil
	}
	if err := n.system.stop(ctx, d); err != nil {
		return err
	}
	if d.isMount() {
		unmount()
	}
	return n.edit(func(s *state) {
		s.Daemons = slices.DeleteFunc(s.Daemons, func(other daemon) bool { return other == d })
		delete(s.Rotated, d.entity())
		if s.Interrupted == d.entity() {
			s.Interrupted = ""
		}
	})
}

// Run keeps CephFS mounted until ctx ends. Without systemd, it also keeps the daemons running.
// While shuttingDown returns true, it starts nothing. If the machine then stays on, Run starts what Halt has stopped.
func (n *Node) Run(ctx context.Context, shuttingDown func() bool) {
	for {
		_, supervises := n.system.(processes)
		if (supervises || n.halted.Load()) && !shuttingDown() && n.busy.TryLock() {
			n.halted.Store(false)
			for _, d := range n.state.Load().Daemons {
				if err := n.system.start(ctx, d); err != nil {
					n.log.Warn("cannot start a Ceph daemon", "daemon", d.unit(), "err", err)
				}
			}
			n.busy.Unlock()
		}
		if !n.halted.Load() {
			n.checkMount(ctx)
		}
		if !backoff.Sleep(ctx, 5*time.Second) {
			return
		}
	}
}

// run runs a program with some input, and returns its output. The program ends with the agent, so that it never runs beside the
// repetition of its step.
func run(ctx context.Context, input string, args ...string) (string, error) {
	var out, said bytes.Buffer
	c := exec.CommandContext(ctx, args[0], args[1:]...)
	c.Stdin, c.Stdout, c.Stderr, c.WaitDelay = strings.NewReader(input), &out, &said, 5*time.Second
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) } // a worker leads its own process group
	worker, err := child.StartWorker(c, c.Wait)
	if err == nil {
		<-worker.Exited
		err = worker.Err
	}
	if err != nil {
		text := strings.Join(strings.Fields(said.String()), " ")
		return "", fmt.Errorf("%s: %w: %s", strings.Join(args[:min(len(args), 4)], " "), cmp.Or(ctx.Err(), err), text[max(len(text)-400, 0):])
	}
	return strings.TrimSpace(out.String()), nil
}

// do is run without input and output.
func do(ctx context.Context, args ...string) error {
	_, err := run(ctx, "", args...)
	return err
}

// commands runs commands of the program ceph, whose words contain no spaces, until one fails.
func commands(ctx context.Context, lines ...string) error {
	for _, line := range lines {
		if err := do(ctx, strings.Fields("ceph "+line)...); err != nil {
			return err
		}
	}
	return nil
}

func report(ctx context.Context) (*ceph.Report, error) {
	text, err := run(ctx, "", "ceph", "report", "--connect-timeout=20")
	if err != nil {
		return nil, err
	}
	return ceph.ParseReport([]byte(text))
}

// await polls until something that was just started works.
func await(ctx context.Context, d daemon, works func(context.Context) bool) error {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Minute)
	defer cancel()
	if backoff.Between(time.Second, 10*time.Second).Poll(ctx, func() (bool, error) { return works(ctx), nil }) != nil {
		return fmt.Errorf("%s has not come up; on that host, see /var/log/ceph, and run `mica doctor` to check the firewall", d.unit())
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// write durably replaces a file, unless it has the text already.
func write(path, text string, mode fs.FileMode) error {
	if old, err := os.ReadFile(path); err == nil && string(old) == text {
		return nil
	}
	return atomicfile.Write(path, []byte(text), mode)
}
