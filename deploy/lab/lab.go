// Package lab runs a cluster on one machine, for learning and for tests. Its nodes see each other as separate machines,
// run real guests, and are connected by a switch that can be partitioned.
//
// A node is a set of namespaces (mount, network, PID, UTS, IPC) with its own init. Killing the init simulates a power
// cut: the node's mounts, links and processes disappear. The machine sees only one folder and the processes of each
// node, and one link for the whole lab.
//
// The package has no logic of Mica's. Like an init system, it only keeps a node's units running.
package lab

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/base/backoff"
)

// Switch is the name of the node that the others are wired to.
const Switch = "switch"

// Machine is the name of the machine itself in a partition.
const Machine = "machine"

// Lab is one cluster on this machine.
type Lab struct {
	Dir  string // the lab's state, with a subfolder for each node
	Spec Spec
	Log  io.Writer // receives each command that changes the machine, one per line; may be nil
	// Leash is the read end of a pipe, or nil. The nodes exit when the write end is closed, for example because a test
	// was killed.
	Leash *os.File
}

// ErrNone says that no lab is in the folder.
var ErrNone = errors.New("no lab exists here; create one with `mica lab up`")

// Open finds the lab in a folder.
func Open(dir string, log io.Writer) (*Lab, error) {
	b, err := os.ReadFile(filepath.Join(dir, "lab.json"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNone
	}
	if err != nil {
		return nil, err
	}
	l := &Lab{Dir: dir, Log: log}
	return l, json.Unmarshal(b, &l.Spec)
}

// Create records a new lab, but does not start it.
func Create(dir string, s Spec, log io.Writer) (*Lab, error) {
	if err := s.check(dir); err != nil {
		return nil, err
	}
	if err := vacant(s); err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o711); err != nil {
		return nil, err
	}
	b, err := json.MarshalIndent(s, "", "  ")
	if err != nil {
		return nil, err
	}
	return &Lab{Dir: dir, Spec: s, Log: log}, atomicfile.Write(filepath.Join(dir, "lab.json"), b, 0o600)
}

// vacant returns an error if the machine already has a route to the lab's range.
func vacant(s Spec) error {
	out, err := exec.Command("ip", "-j", "route", "show", "table", "all").Output()
	if err != nil {
		return fmt.Errorf("ip route: %w", err)
	}
	var routes []struct{ Dst string }
	if err := json.Unmarshal(out, &routes); err != nil {
		return err
	}
	for _, r := range routes {
		p, err := netip.ParsePrefix(r.Dst)
		if a, aerr := netip.ParseAddr(r.Dst); err != nil && aerr == nil {
			p, err = a.Prefix(a.BitLen())
		}
		if err == nil && p.Bits() > 0 && p.Overlaps(s.Range) {
			return fmt.Errorf("the range %s overlaps this machine's route to %s; choose another with --range", s.Range, p)
		}
	}
	for _, link := range s.links() {
		if linkExists(link) {
			return fmt.Errorf("the link %s already exists; another lab with this name may be running", link)
		}
	}
	return nil
}

func linkExists(name string) bool {
	_, err := os.Stat("/sys/class/net/" + name)
	return err == nil
}

// removeLink deletes the machine's link to the lab. The kernel also deletes it some time after the switch has ended.
func (l *Lab) removeLink() error {
	for _, link := range l.Spec.links() {
		if !linkExists(link) {
			continue
		}
		if err := l.run("ip", "link", "del", link); err != nil && linkExists(link) {
			return err
		}
	}
	return nil
}

// Up powers on every node that is off, and waits until the cluster is ready. It does not touch running nodes.
func (l *Lab) Up(ctx context.Context) error {
	for _, n := range append([]Node{{Name: Switch}}, l.Spec.Nodes()...) {
		if err := l.PowerOn(ctx, n.Name); err != nil {
			return fmt.Errorf("node %s: %w; see its log: %s", n.Name, err, filepath.Join(l.dir(n.Name), "log", "init.log"))
		}
	}
	if err := l.join(ctx); err != nil {
		return err
	}
	return l.whole(ctx)
}

// PowerOn starts a node that is off, and wires it.
func (l *Lab) PowerOn(ctx context.Context, name string) error {
	if l.init(name) != 0 {
		return nil
	}
	if name == Switch {
		if err := l.prepare(Node{Name: Switch}); err != nil {
			return err
		}
		if err := l.boot(ctx, name); err != nil {
			return err
		}
		return l.wireMachine(ctx)
	}
	n, err := l.node(name)
	if err != nil {
		return err
	}
	if err := l.prepare(n); err != nil {
		return err
	}
	if err := l.boot(ctx, name); err != nil {
		return err
	}
	if err := l.wire(ctx, n); err != nil {
		return err
	}
	return l.ready(ctx, name)
}

// prepare creates a node's folders, and its disk if it has its own.
func (l *Lab) prepare(n Node) error {
	dir := l.dir(n.Name)
	if err := os.MkdirAll(filepath.Join(dir, "log"), 0o711); err != nil {
		return err
	}
	if l.Spec.Shared {
		if err := os.MkdirAll(filepath.Join(l.Dir, "shared"), 0o711); err != nil {
			return err
		}
	}
	for _, d := range []string{"units", "data", "libvirt/lib", "libvirt/log", "libvirt/cache", "libvirt/etc"} {
		if err := os.MkdirAll(filepath.Join(dir, d), 0o711); err != nil {
			return err
		}
	}
	_ = os.Remove(filepath.Join(dir, "ready"))
	in := nodeSpec{Node: n, Gateway: l.Spec.addr(machineIndex), Prefix: l.Spec.Underlay(), Pool: l.Spec.Pool(), Units: l.Spec.Units(n, l.Dir)}
	in.Root, in.Binary = l.Spec.Roots[n.Name], l.Spec.Binary
	if l.Spec.Site != nil {
		in.SiteRoute = l.Spec.route()
	}
	b, err := json.MarshalIndent(in, "", "  ")
	if err != nil {
		return err
	}
	if err := atomicfile.Write(filepath.Join(dir, "hosts"), []byte(l.Spec.names()), 0o644); err != nil {
		return err
	}
	if n.DiskMiB > 0 {
		if err := l.disk(dir, n.DiskMiB); err != nil {
			return err
		}
	}
	return atomicfile.Write(filepath.Join(dir, "node.json"), b, 0o600)
}

// disk creates a small file system in a file, so that a test can fill it.
func (l *Lab) disk(dir string, mib int) error {
	file := filepath.Join(dir, "disk.img")
	if _, err := os.Stat(file); err == nil {
		return nil // keep the node's data
	}
	if err := l.run("truncate", "-s", strconv.Itoa(mib)+"M", file+".new"); err != nil {
		return err
	}
	if err := l.run("mkfs.ext4", "-q", "-F", "-m", "0", file+".new"); err != nil {
		return err
	}
	return os.Rename(file+".new", file)
}

// boot starts a node's init in new namespaces.
func (l *Lab) boot(ctx context.Context, name string) error {
	dir := l.dir(name)
	log, err := os.OpenFile(filepath.Join(dir, "log", "init.log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	c := exec.Command(l.Spec.Binary, "lab", "node", dir)
	c.Dir, c.Env = "/", os.Environ()
	c.Stdout, c.Stderr = log, log
	if l.Leash != nil {
		c.ExtraFiles = []*os.File{l.Leash}
		c.Args = append(c.Args, "--leash")
	}
	c.SysProcAttr = &syscall.SysProcAttr{
		Setsid:     true,
		Cloneflags: syscall.CLONE_NEWNS | syscall.CLONE_NEWPID | syscall.CLONE_NEWNET | syscall.CLONE_NEWUTS | syscall.CLONE_NEWIPC,
	}
	if err := c.Start(); err != nil {
		return err
	}
	ctx, ended := context.WithCancelCause(ctx)
	defer ended(nil)
	go func() { // reaps the init, unless it outlives this process
		_ = c.Wait()
		ended(errors.New("its init process exited"))
	}()
	if err := atomicfile.Write(filepath.Join(dir, "init.pid"), []byte(strconv.Itoa(c.Process.Pid)), 0o600); err != nil {
		return err
	}
	return l.awaitInit(ctx, name)
}

// awaitInit waits until a node's new init can be recognized by its command line. Starting a process returns before the
// kernel has finished exec, and until then the command line is empty.
func (l *Lab) awaitInit(ctx context.Context, name string) error {
	for l.init(name) == 0 {
		if !backoff.Sleep(ctx, time.Millisecond) {
			return context.Cause(ctx)
		}
	}
	return nil
}

// wireMachine gives the machine its one link to the lab.
func (l *Lab) wireMachine(ctx context.Context) error {
	if err := l.ready(ctx, Switch); err != nil {
		return err
	}
	link, s := l.Spec.Link(), l.Spec
	pid := strconv.Itoa(l.init(Switch))
	if err := l.removeLink(); err != nil { // left from before the switch was powered off
		return err
	}
	if err := l.run("ip", "link", "add", link, "type", "veth", "peer", "name", Machine, "netns", pid); err != nil {
		return err
	}
	return errors.Join(
		quickNeighbours(link),
		l.plug(Machine),
		l.run("ip", "addr", "add", netip.PrefixFrom(s.addr(machineIndex), s.Underlay().Bits()).String(), "dev", link),
		l.run("ip", "link", "set", link, "up"),
		l.run("ip", "route", "replace", s.Pool().String(), "dev", link),
	)
}

// wire plugs a node's eth0 into the switch.
func (l *Lab) wire(_ context.Context, n Node) error {
	port, pid := strconv.Itoa(l.init(Switch)), strconv.Itoa(l.init(n.Name))
	if port == "0" {
		return errors.New("the switch is off; power it on with `mica lab up`")
	} else if pid == "0" {
		return errors.New("its init process exited")
	}
	_ = l.enter(Switch, "ip", "link", "del", n.Name).Run() // may remain from before a power cut
	if err := l.run("ip", "link", "add", n.Name, "netns", port, "type", "veth", "peer", "name", "eth0", "netns", pid); err != nil {
		return err
	}
	return l.plug(n.Name)
}

func (l *Lab) plug(port string) error {
	return l.do(l.enter(Switch, "ip", "link", "set", port, "master", "br0", "up"))
}

// ready waits until a node's init has set up the node and started its units.
func (l *Lab) ready(ctx context.Context, name string) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for {
		if _, err := os.Stat(filepath.Join(l.dir(name), "ready")); err == nil {
			return nil
		}
		if l.init(name) == 0 {
			return errors.New("its init process exited")
		}
		if !backoff.Sleep(ctx, 20*time.Millisecond) {
			return fmt.Errorf("it did not start: %w", context.Cause(ctx))
		}
	}
}

// Down stops every node and removes the lab's state. It continues after an error, and can be called again.
func (l *Lab) Down(ctx context.Context) error {
	var errs []error
	for _, n := range append(l.Spec.Nodes(), Node{Name: Switch}) {
		errs = append(errs, l.PowerOff(ctx, n.Name))
	}
	errs = append(errs, l.removeLink())
	if err := errors.Join(errs...); err != nil {
		return err
	}
	return os.RemoveAll(l.Dir)
}

// PowerOff cuts a node's power: its init is killed, and the kernel ends all the rest.
func (l *Lab) PowerOff(ctx context.Context, name string) error {
	pid := l.init(name)
	if pid == 0 {
		return nil
	}
	fd, err := pidfd(pid)
	if err != nil {
		return err
	}
	defer fd.close()
	if err := fd.kill(); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	for l.init(name) != 0 || l.attached(name) {
		if !backoff.Sleep(ctx, 10*time.Millisecond) {
			return fmt.Errorf("cannot stop node %s: one of its processes is stuck in the kernel", name)
		}
	}
	_ = os.Remove(filepath.Join(l.dir(name), "init.pid"))
	return nil
}

// attached reports whether the node's disk is still attached in the kernel.
func (l *Lab) attached(name string) bool {
	file := filepath.Join(l.dir(name), "disk.img")
	backing, _ := filepath.Glob("/sys/block/loop*/loop/backing_file")
	return slices.ContainsFunc(backing, func(f string) bool {
		b, _ := os.ReadFile(f)
		return strings.TrimSpace(string(b)) == file
	})
}

func (l *Lab) dir(node string) string { return filepath.Join(l.Dir, node) }

func (l *Lab) node(name string) (Node, error) {
	var names []string
	for _, n := range l.Spec.Nodes() {
		if n.Name == name {
			return n, nil
		}
		names = append(names, n.Name)
	}
	return Node{}, fmt.Errorf("node %q does not exist; the nodes are %s", name, strings.Join(names, ", "))
}

// init returns the PID of a node's init in the machine's namespace, or 0 if the node is off.
func (l *Lab) init(name string) int {
	b, err := os.ReadFile(filepath.Join(l.dir(name), "init.pid"))
	if err != nil {
		return 0
	}
	pid, _ := strconv.Atoi(strings.TrimSpace(string(b)))
	// PIDs are reused, so check that the command line contains the node's folder.
	line, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	if err != nil || !slices.Contains(strings.Split(string(line), "\x00"), l.dir(name)) {
		return 0
	}
	return pid
}

// Path returns how this machine reaches a file as a running node sees it.
func (l *Lab) Path(node, path string) string {
	return fmt.Sprintf("/proc/%d/root%s", l.init(node), path)
}

// Wipe turns a node off, and erases its disks and its token. Its logs stay.
func (l *Lab) Wipe(ctx context.Context, name string) error {
	n, err := l.node(name)
	if err == nil {
		err = l.PowerOff(ctx, name)
	}
	if err != nil {
		return err
	}
	files, err := os.ReadDir(l.dir(name))
	for _, f := range files {
		if f.Name() != "log" {
			err = errors.Join(err, os.RemoveAll(filepath.Join(l.dir(name), f.Name())))
		}
	}
	return errors.Join(err, os.RemoveAll(tokenFile(l.Dir, n)), os.Mkdir(filepath.Join(l.dir(name), "units"), 0o711))
}

// Command returns a command that runs inside a node, as its root.
func (l *Lab) Command(ctx context.Context, node string, argv ...string) (*exec.Cmd, error) {
	if node != Switch {
		if _, err := l.node(node); err != nil {
			return nil, err
		}
	}
	if l.init(node) == 0 {
		return nil, fmt.Errorf("node %s is off; power it on with `mica lab start %s`", node, node)
	}
	in := l.enter(node, argv...)
	c := exec.CommandContext(ctx, in.Path, in.Args[1:]...)
	c.WaitDelay = time.Second // a process that nsenter started can outlive it and hold the output open
	return c, nil
}

func (l *Lab) enter(node string, argv ...string) *exec.Cmd {
	args := append([]string{"-t", strconv.Itoa(l.init(node)), "-m", "-n", "-p", "-u", "-i", "--"}, argv...)
	return exec.Command("nsenter", args...)
}

func (l *Lab) run(name string, args ...string) error { return l.do(exec.Command(name, args...)) }

// do runs a command that changes the machine, and shows it.
func (l *Lab) do(c *exec.Cmd) error {
	if l.Log != nil {
		fmt.Fprintln(l.Log, "+", strings.Join(c.Args, " "))
	}
	out, err := c.CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s: %w: %s", strings.Join(c.Args, " "), err, strings.TrimSpace(string(out)))
	}
	return nil
}
