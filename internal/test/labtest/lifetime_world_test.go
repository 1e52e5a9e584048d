package labtest

import (
	"context"
	"crypto/tls"
	"fmt"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/lifetime"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// labWorld is a lifetime.World with two hosts on their own disks.
type labWorld struct {
	*cluster
	t      *testing.T
	images map[bool]string

	// endpoint is the cluster's API address, if it has one. The owner's AWS clients then use no other.
	endpoint string
	tls      *tls.Config

	mu        sync.Mutex // of Spec
	addresses sync.Map   // of guests, by instance
	variables int        // that were set so far
	wipedIDs  map[string]string
	restored  time.Time        // when the server was last wiped
	logsRead  map[string]int64 // by file
}

func newLabWorld(t *testing.T, change func(*lab.Spec)) *labWorld {
	w := &labWorld{cluster: new(cluster), t: t, images: map[bool]string{}, wipedIDs: map[string]string{}, logsRead: map[string]int64{}}
	t.Cleanup(func() { require.NoError(t, w.end()) })
	w.logsOf(t)
	require.NoError(t, w.raiseEmpty(t, 2, 30*time.Second, func(s *lab.Spec) {
		s.Shared, s.DiskMiB, s.HostDiskMiB, s.Addresses = false, 0, 100<<10, map[string]netip.Addr{}
		change(s)
		spare := []string{"--join", "https://" + otherAddress(s.Nodes()[0].Address).String() + ":7443"}
		if !s.Witness {
			s.NodeFlags = map[string][]string{"h1": spare, "h2": spare}
		}
	}))
	require.NoError(t, os.Mkdir(w.BackupPlace(), 0o700))

	for uefi, flags := range map[bool][]string{false: nil, true: {"--boot-mode", "uefi", "--tpm", "v2.0"}} {
		w.images[uefi] = w.mica(append([]string{"image", "import", guestimg.Tiny(t), "--name", fmt.Sprint("uefi-", uefi), "--root-size", "1"}, flags...)...)
	}
	_, err := harness.Call(t.Context(), &client.Client{Send: w.Send}, "AuthorizeSecurityGroupIngress",
		"GroupName", "default", "IpProtocol", "-1", "CidrIp", "0.0.0.0/0")
	require.NoError(t, err)
	return w
}

// must fails the test if the lab itself does not work. Faults call it from their own goroutines.
func (w *labWorld) must(err error) {
	if err != nil {
		w.t.Errorf("the lab failed: %v", err)
	}
}

// mica runs a command on a server that answers.
func (w *labWorld) mica(args ...string) (out string) {
	var err error
	testkit.Wait(w.t, deadline, strings.Join(args, " "), func() bool {
		return slices.ContainsFunc(w.servers(), func(s string) bool { out, err = w.Mica(w.t.Context(), s, args...); return err == nil })
	})
	return strings.TrimSpace(out)
}

// on runs a shell command on a node.
func (w *labWorld) on(node, format string, args ...any) {
	c, err := w.Command(context.Background(), node, "sh", "-ec", fmt.Sprintf(format, args...))
	w.must(err)
	if err != nil {
		return
	}
	if out, err := c.CombinedOutput(); err != nil {
		w.must(fmt.Errorf("%v on %s: %w: %s", c.Args, node, err, out))
	}
}

func (w *labWorld) data(node string) string { return filepath.Join(w.Dir, node, "data") }

func (w *labWorld) hosts() []string { return []string{"h1", "h2", "h3", "h4"}[:w.Spec.Hosts] }

func (w *labWorld) isOff(node string) bool {
	_, err := os.Stat(w.Path(node, "/"))
	return err != nil
}

// BackupPlace implements lifetime.Machines.
func (w *labWorld) BackupPlace() string { return filepath.Join(w.tmp, "backups") }

// Begin implements lifetime.Machines.
func (w *labWorld) Begin(f lifetime.Fault, machine string) (end func()) {
	nodes, unit, ctx := []string{machine}, "agent", context.Background()
	if machine == lifetime.Server {
		nodes, unit = w.servers(), "server"
	}
	each := func(nodes []string, do func(node string)) func() {
		return func() {
			for _, n := range nodes {
				do(n)
			}
		}
	}

	switch f {
	case lifetime.Cut:
		others := slices.DeleteFunc(append(w.servers(), w.hosts()...), func(n string) bool { return slices.Contains(nodes, n) })
		w.must(w.Partition(nodes, others, false))
		return func() { w.must(w.Heal()) }
	case lifetime.Power:
		each(nodes, func(n string) { w.must(w.PowerOff(ctx, n)) })()
		return each(nodes, func(n string) { w.must(w.PowerOn(ctx, n)) })
	case lifetime.Kill:
		each(nodes, func(n string) { w.stopUnit(n, unit) })()
		return each(nodes, func(n string) { w.must(w.Release(n, unit)) })
	case lifetime.Full:
		w.on(machine, "cd %s; for size in 1G 64M 1M 4K; do while fallocate -l $size $(mktemp filler.XXXXXX); do :; done; done", w.data(machine))
		return func() { w.on(machine, "rm -f %s/filler.*", w.data(machine)) }
	}

	own, running := filepath.Join(w.data(machine), "snapshots"), slices.DeleteFunc(w.hosts(), w.isOff)
	w.on(machine, "mkdir -p %s; mount -t tmpfs -o ro none %[1]s", own)
	each(running, func(h string) { w.on(h, "mount -t tmpfs -o ro none %s", w.BackupPlace()) })()
	return func() {
		w.on(machine, "umount -l %s", own)
		each(running, func(h string) { w.on(h, "umount -l %s", w.BackupPlace()) })()
	}
}

// stopUnit kills a unit, and keeps it down until it is released.
func (w *labWorld) stopUnit(node, unit string) {
	w.must(w.Hold(node, unit))
	_ = w.Kill(node, unit) // it may be between two runs
}

// Wipe implements lifetime.Machines.
func (w *labWorld) Wipe(host string) {
	var h adminapi.HostDetail
	if w.Admin(w.t.Context(), "GET /v1/hosts/"+host, nil, &h) == nil { // a retired host is not listed
		w.wipedIDs[host] = h.ID
	}
	w.must(w.Lab.Wipe(w.t.Context(), host))
	delete(w.Spec.Addresses, host)
}

// giveToken creates the token that a node waits for, and returns its file.
func (w *labWorld) giveToken(node string, flags ...string) string {
	file := filepath.Join(w.Dir, "tokens", node)
	w.must(os.WriteFile(file, []byte(w.mica(append([]string{"token", "create"}, flags...)...)+"\n"), 0o600))
	return file
}

// Install implements lifetime.Machines.
func (w *labWorld) Install(host string, sameID bool) {
	flags := []string{"--role", "agent"}
	if sameID {
		flags = append(flags, "--host", w.wipedIDs[host])
	}
	w.giveToken(host, flags...)
	w.must(w.PowerOn(w.t.Context(), host))
}

// otherAddress returns the second address of a node, or the first one again.
func otherAddress(a netip.Addr) netip.Addr {
	b := a.As4()
	b[3] ^= 128
	return netip.AddrFrom4(b)
}

// Readdress implements lifetime.Machines. A host notices its new address. A server is restarted, and so are the agents.
func (w *labWorld) Readdress(machine string) {
	w.mu.Lock()
	nodes := w.Spec.Nodes()
	n := nodes[max(slices.IndexFunc(nodes, func(n lab.Node) bool { return n.Name == machine }), 0)]
	w.Spec.Addresses[n.Name] = otherAddress(n.Address)
	if n.Server {
		join := []string{"--join", "https://" + n.Address.String() + ":7443"} // for the next change
		w.Spec.NodeFlags["h1"], w.Spec.NodeFlags["h2"] = join, join
	}
	w.mu.Unlock()

	if n.Host {
		w.on(n.Name, "routes=$(ip route show dev eth0 proto boot); ip addr del %s/%d dev eth0; ip addr add %s/%[2]d dev eth0; "+
			`echo "$routes" | while read route; do ip route replace $route dev eth0; done`, n.Address, w.Spec.Underlay().Bits(), otherAddress(n.Address))
		return
	}
	w.must(w.PowerOff(w.t.Context(), n.Name))
	w.must(w.PowerOn(w.t.Context(), n.Name))
	for _, h := range w.hosts() {
		w.must(w.Restart(w.t.Context(), h, "agent"))
	}
}

var stateName = regexp.MustCompile(`\((\d{8}T\d{6}\.\d{3}Z)_`)

// RestoreServer implements lifetime.Machines.
func (w *labWorld) RestoreServer(key, peer string, keepHosts bool) time.Time {
	ctx := w.t.Context()
	w.must(w.Lab.Wipe(ctx, "s1"))
	w.restored = time.Now()
	for _, h := range w.hosts() {
		if !keepHosts {
			w.stopUnit(h, "agent")
			_, err := w.Mica(ctx, h, "down")
			w.must(err)
		}
	}

	w.must(w.Hold("s1", "server"))
	w.must(w.PowerOn(ctx, "s1"))
	place := w.BackupPlace()
	if peer != "" {
		place = w.t.TempDir()
		w.on(peer, "cp -r %s/peer-copies/mica-* %s", w.data(peer), place)
	}
	out, err := w.Mica(ctx, "s1", "backup", "restore", place, "--key", key, "--quick", fmt.Sprint("--keep-hosts=", keepHosts),
		"--cluster-listen", w.Spec.Nodes()[0].Address.String()+":7443")
	w.t.Log(out, err)
	name := stateName.FindStringSubmatch(out)
	if name == nil || !strings.Contains(out, "is prepared") { // it fails if a bucket is in no backup
		w.t.Fatalf("the restore failed: %v", err)
	}
	w.must(w.Release("s1", "server"))
	saved, err := time.Parse("20060102T150405.000Z", name[1])
	w.must(err)
	return saved
}

// Rejoin implements lifetime.Machines.
func (w *labWorld) Rejoin(host string) {
	w.giveToken(host, "--role", "agent")
	w.must(w.Release(host, "agent"))
	w.must(w.PowerOn(w.t.Context(), host))
}

// onHosts returns the files below the hosts' data directories that match a pattern.
func (w *labWorld) onHosts(pattern string) (found []string) {
	for _, h := range w.hosts() {
		more, err := filepath.Glob(w.Path(h, filepath.Join(w.data(h), pattern)))
		w.must(err)
		found = append(found, more...)
	}
	return found
}

// HasSetAside implements lifetime.Machines.
func (w *labWorld) HasSetAside(volume string) bool {
	since := ".before-restore-" + w.restored.UTC().Format("20060102T150405Z")
	return slices.ContainsFunc(w.onHosts("volumes/"+volume+".qcow2.before-restore-*"), func(name string) bool {
		return name[strings.LastIndex(name, "."):] >= since
	})
}

// Stores implements lifetime.Machines.
func (w *labWorld) Stores(snapshot string) bool {
	_, err := os.Stat(filepath.Join(w.BackupPlace(), snapshot, "manifest"))
	if err == nil {
		return true
	}

	// The disk of a host that is off is not mounted, so a later step must check it.
	return len(w.onHosts("snapshots/"+snapshot+"/manifest")) > 0 || slices.ContainsFunc(w.hosts(), w.isOff)
}

var warning = regexp.MustCompile(`(?m)^time=(\S{16})\S* level=(?:WARN|ERROR) (.{0,120})`)

// MostRepeated implements lifetime.Machines.
func (w *labWorld) MostRepeated() (message string, times int) {
	files, err := filepath.Glob(filepath.Join(w.Dir, "*", "log", "*.log"))
	w.must(err)
	counts := map[string]int{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		w.must(err)
		for _, m := range warning.FindAllSubmatch(text[w.logsRead[file]:], -1) {
			counts[fmt.Sprintf("%s %s", m[1], m[2])]++
		}
		w.logsRead[file] = int64(len(text))
	}
	for _, m := range slices.Sorted(maps.Keys(counts)) {
		if counts[m] > times {
			message, times = m, counts[m]
		}
	}
	return message, times
}
