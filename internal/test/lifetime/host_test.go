package lifetime

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/keepalive"

	"github.com/micacloud/mica/hostagent/agent"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/test/simnet"
	"github.com/micacloud/mica/internal/test/simqemu"
	"github.com/micacloud/mica/internal/upkeep"
)

// host is a machine with its own disk, which holds its data directory, its volumes and its repository.
type host struct {
	c         *cloud
	name, id  string
	region    string // empty for the first
	addresses int    // how often its address has changed

	mu    sync.Mutex
	qemu  *simqemu.Machine // nil without power
	taps  *simdisk.Disk
	boots int
	stop  func() // ends the agent

	stopGuardian func() // nil if none runs
}

func (h *host) dir() string        { return filepath.Join(h.c.dir, h.name) }
func (h *host) runDir() string     { return filepath.Join(h.c.dir, h.name+"-run") }
func (h *host) repository() string { return filepath.Join(h.dir(), "snapshots") }

func (h *host) machine() *simqemu.Machine {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.qemu
}

// Install implements Machines.
func (c *cloud) Install(name string, sameID bool) {
	h := c.hosts[name]
	if !sameID {
		h.takeNewID()
	}
	c.log.note("%s is installed as %s", name, h.id)
	c.mount(h.dir())
	c.mount(c.SecondDisk(name))
	h.powerOn()
}

// Wipe implements Machines.
func (c *cloud) Wipe(name string) {
	c.log.note("%s is wiped", name)
	c.hosts[name].powerOff()
	c.must(syscall.Unmount(c.hosts[name].dir(), syscall.MNT_DETACH))
	c.HideSecondDisk(name)
}

// SecondDisk implements SecondDisks.
func (c *cloud) SecondDisk(name string) string { return filepath.Join(c.dir, name+"-second") }

// HideSecondDisk implements SecondDisks.
func (c *cloud) HideSecondDisk(name string) (mount func()) {
	c.mount(c.SecondDisk(name))
	return func() { c.must(syscall.Unmount(c.SecondDisk(name), syscall.MNT_DETACH)) }
}

// Files implements SecondDisks.
func (c *cloud) Files(volume string) int { return len(c.disks(volume + ".qcow2")) }

// disks returns the regular files that match a pattern, in all pools of all hosts.
func (c *cloud) disks(pattern string) (found []string) {
	for _, dir := range []string{"volumes", "pools/default", "mica-pool-*"} {
		more, err := filepath.Glob(filepath.Join(c.dir, "*", dir, pattern))
		c.must(err)
		found = append(found, more...)
	}
	return slices.DeleteFunc(found, func(path string) bool {
		info, err := os.Lstat(path)
		return err != nil || !info.Mode().IsRegular()
	})
}

// Readdress implements Machines. The daemon restarts the agent when it notices another address.
func (c *cloud) Readdress(name string) {
	if h := c.hosts[name]; h != nil {
		h.stopAgent()
		h.addresses++
		h.startAgent()
		return
	}

	c.server.stop()
	for _, h := range c.hosts {
		h.stopAgent()
	}
	c.server.addresses++
	c.server.start()
	for _, h := range c.hosts {
		h.startAgent()
	}
}

// Rejoin implements Machines.
func (c *cloud) Rejoin(name string) {
	h := c.hosts[name]
	h.takeNewID()
	c.must(agent.Follow(h.dir()))
	h.powerOn()
}

func (h *host) takeNewID() {
	h.c.joined++
	h.id = fmt.Sprintf("host-%017x", h.c.joined)
}

// HasSetAside implements Machines.
func (c *cloud) HasSetAside(volume string) bool {
	found := c.disks(volume + ".qcow2.before-restore-*")
	return slices.ContainsFunc(found, func(name string) bool { // one of an earlier restore does not count
		at, err := time.Parse("20060102T150405Z", name[strings.LastIndex(name, "-")+1:])
		return err == nil && at.After(c.restored)
	})
}

// fill shrinks the disk to what is in use. Deleting a file makes room again.
func (h *host) fill() (free func()) {
	resize := func(size string) error { return syscall.Mount("", h.dir(), "", syscall.MS_REMOUNT, size) }
	for {
		var fs syscall.Statfs_t
		h.c.must(syscall.Statfs(h.dir(), &fs))
		if resize(fmt.Sprint("size=", int64(fs.Blocks-fs.Bfree)*fs.Bsize)) == nil { // it fails if the agent has just written
			return func() { h.c.must(resize(diskSize)) }
		}
	}
}

func (h *host) powerOn() {
	m, err := simqemu.New()
	h.c.must(err)
	taps, err := simdisk.Open("")
	h.c.must(err)

	h.mu.Lock()
	h.qemu, h.taps = m, taps
	h.boots++
	h.mu.Unlock()
	h.c.net.PowerOn(h.name)
	h.startGuardian()
	h.startAgent()
}

func (h *host) powerOff() {
	h.mu.Lock()
	m := h.qemu
	h.qemu = nil
	h.mu.Unlock()
	if m == nil {
		return
	}
	h.c.net.PowerOff(h.name)
	h.stopAgent()
	if h.stopGuardian != nil {
		h.stopGuardian()
	}
	m.PowerOff()
	h.c.must(os.RemoveAll(h.runDir()))
}

func (h *host) startAgent() {
	if h.stop != nil {
		h.c.must(fmt.Errorf("the agent of %s is started twice", h.name))
	}

	m, run := h.machine(), fmt.Sprint("boot ", h.boots)
	images, err := imagestore.Open(h.dir())
	h.c.must(err)
	images.UseTools(m.Tools())
	address := fmt.Sprintf("%s:peers-%d", h.name, h.addresses)

	a, err := agent.New(agent.Config{
		HostID: h.id, Name: h.name, Zone: cmp.Or(h.region, region) + "a", Region: cmp.Or(h.region, region), Arch: "x86_64", VCPUs: 16, MemoryMiB: 32 << 10,
		HostRun: func() string { return run }, DataDir: h.dir(), RunDir: h.runDir(), Prefix: "l", Log: h.c.log.With("host", h.name),
		HypervisorName: "simqemu", Hypervisor: m, Accel: "tcg", SnapshotDisks: m.Disks(), Blocks: m.BlockServer(), UseVolumesWhileLoading: true,
		Images: images, Repository: h.repository(), SimTaps: h.taps, FirmwareRoot: h.c.firmware(), FileServers: m.FileServers(),
		Peers: simnet.Peers{Network: h.c.net, Node: h.name, ID: h.id, Address: address}, PeerAddress: address, Dial: h.dial,
		Guardian: h.guardianFolder(), Processes: guests{m}, DomainName: func(instance string) string { return instance },
		Upkeep: &upkeep.Machine{RunDir: h.runDir()}, Diagnose: func(context.Context) []doctor.Check { return nil },
		FetchImage: func(context.Context, string) (io.ReadCloser, error) {
			return io.NopCloser(bytes.NewReader(h.c.imageFile)), nil
		},
	})
	h.c.must(err)

	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); a.Run(ctx) }()
	h.stop = func() {
		cancel()
		<-done
		h.c.must(images.Close())
	}
}

// stopAgent ends only the agent, which sends no further messages.
func (h *host) stopAgent() {
	if h.stop != nil {
		h.c.net.Kill(h.name)
		h.stop()
		h.stop = nil
	}
}

func (h *host) dial(string) (*grpc.ClientConn, error) {
	return grpc.NewClient("passthrough:///"+h.c.server.address(),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) { return h.c.net.Dial(ctx, h.name, address) }),
		grpc.WithKeepaliveParams(keepalive.ClientParameters{Time: 10 * time.Second, Timeout: 5 * time.Second}))
}
