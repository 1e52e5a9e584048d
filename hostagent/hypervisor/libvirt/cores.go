package libvirt

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	golibvirt "github.com/digitalocean/go-libvirt"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/guest/cpuset"
)

// A dedicated guest has host cores to itself, out of those that the flag --dedicated-cpus reserves. All other guests
// run on the remaining CPUs, called the shared CPUs. To pin a thread is to restrict it to some CPUs.
//
// The control plane chooses the cores of a dedicated guest, but this file enforces the rule: no dedicated guest starts
// on a core that another guest can run on. It checks libvirt's running guests (domains), so the rule also holds after a
// crash or a change of --dedicated-cpus.

// repinInterval is the pause between attempts to bring running guests onto the shared CPUs.
const repinInterval = 5 * time.Second

// coreState is the driver's state for placing guests on the host's CPUs.
type coreState struct {
	mu sync.Mutex
	// leftover are CPUs that were removed from --dedicated-cpus, but on which dedicated guests still run. They become
	// shared CPUs when those guests end, so the set only shrinks.
	leftover cpuset.Set
	known    bool                  // readAffinities has filled in leftover
	starting map[string]cpuset.Set // by instance: the CPUs of dedicated guests that are starting, which libvirt may not list yet

	noWeight atomic.Bool // libvirt has failed to set a CPU weight, so no more are requested
}

// startTuned fills in spec.Tuning with the guest's host CPUs and CPU weight (its share of CPU time when guests
// compete), and calls start. If libvirt cannot set a weight, startTuned calls start again without one.
func (d *Driver) startTuned(ctx context.Context, spec hypervisor.Spec, start func(hypervisor.Spec) error) error {
	var err error
	if spec.Pinning != nil {
		if err = d.cores.claim(spec.Instance, spec.Pinning.CPUs()); err == nil {
			defer d.cores.release(spec.Instance)
			err = d.vacateCores(ctx, spec)
		}
	}
	if err == nil {
		spec.Tuning, err = d.tuningOf(ctx, spec)
	}
	if err != nil {
		return fmt.Errorf("choose the CPUs of %s/%d: %w", spec.Instance, spec.Epoch, err)
	}

	if err = start(spec); spec.Tuning.Shares == 0 || !isWeightUnsupported(err) {
		return err
	}

	d.opt.Log.Warn("all instances get the same CPU weight, because libvirt cannot use the cpu cgroup controller", "err", err)
	d.cores.noWeight.Store(true)
	spec.Tuning.Shares = 0
	return start(spec)
}

// isWeightUnsupported reports whether err means that libvirt cannot use the cpu cgroup controller, because qemu.conf
// disables it or a container does not provide it. The error may name the cgroup's file, or the systemd property through
// which libvirt sets the weight.
func isWeightUnsupported(err error) bool {
	e, ok := errors.AsType[golibvirt.Error](err)
	return ok && slices.ContainsFunc([]string{"CPU tuning is not available", "cpu.weight", "cpu.shares", "CPUWeight", "CPUShares"},
		func(words string) bool { return strings.Contains(e.Message, words) })
}

// claim reserves CPUs for a dedicated guest while it starts, so that two concurrent starts cannot take the same cores.
func (c *coreState) claim(instance string, cpus cpuset.Set) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for other, theirs := range c.starting {
		if other == instance || theirs.Overlaps(cpus) {
			return errCoresBusy
		}
	}
	if c.starting == nil {
		c.starting = map[string]cpuset.Set{}
	}
	c.starting[instance] = cpus
	return nil
}

// release ends the reservation that claim made.
func (c *coreState) release(instance string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.starting, instance)
}

// errCoresBusy means that another guest can still run on a dedicated guest's cores. Its text does not name that guest,
// because it is shown to the user who starts the instance.
var errCoresBusy = fmt.Errorf("%w: another guest still uses the dedicated cores", hypervisor.ErrTransient)

// vacateCores moves other guests' threads off a dedicated guest's cores. It returns nil only if no other guest can run
// on those cores.
func (d *Driver) vacateCores(ctx context.Context, spec hypervisor.Spec) error {
	host, cpus := d.opt.Topology, cpuset.Set(spec.Pinning.CPUs())
	if !slices.Equal(host.WholeCores(cpus).Intersect(host.Dedicated).Intersect(host.NodeCPUs(spec.Pinning.Node)), cpus) ||
		!slices.Equal(host.WholeCores(cpus), cpus) {
		return fmt.Errorf("the CPUs %v are no longer whole dedicated cores of NUMA node %d; start the instance again", cpus, spec.Pinning.Node)
	}

	guests, err := d.readAffinities(ctx)
	if err != nil {
		return err
	}

	for _, g := range guests {
		if g.instance == spec.Instance || !g.usableCPUs(host).Overlaps(cpus) {
			continue
		}
		if g.dedicatedCPUs(host).Overlaps(cpus) {
			return errCoresBusy
		}
		if err := d.repin(ctx, g); err != nil {
			d.opt.Log.Warn("cannot move a guest off the dedicated cores", "instance_id", g.instance, "err", err)
			return errCoresBusy
		}
	}
	return nil
}

// tuningOf returns the shared CPUs and the CPU weight for a new guest.
func (d *Driver) tuningOf(ctx context.Context, spec hypervisor.Spec) (t hypervisor.Tuning, err error) {
	host := d.opt.Topology
	if spec.Pinning == nil {
		t.Shares = d.weightOf(spec.VCPUs, spec.Burstable)
	}
	if len(host.Nodes) == 0 {
		return t, nil
	}

	var own cpuset.Set
	if spec.Pinning != nil {
		own, t.OneNode = spec.Pinning.CPUs(), len(host.Nodes) == 1
	}

	shared, err := d.sharedCPUs(ctx, own)
	if err == nil && len(shared) < len(host.Online()) {
		t.SharedCPUs = shared.String()
	}
	return t, err
}

// sharedCPUs returns the host CPUs for all of a guest's threads except dedicated vCPUs. own is the guest's dedicated
// CPUs, if any. If possible, the result is in the same NUMA node (a group of cores with their local memory) as own.
func (d *Driver) sharedCPUs(ctx context.Context, own cpuset.Set) (cpuset.Set, error) {
	leftover, known := d.cores.leftovers()
	if !known {
		// On a host without dedicated cores, ignore the error, so that one guest with an unreadable definition does not
		// prevent all others from starting. If that guest runs on leftover CPUs, repinExistingGuests later moves the
		// new guests off those CPUs.
		if _, err := d.readAffinities(ctx); err != nil && len(d.opt.Topology.Dedicated) > 0 {
			return nil, err
		}
		leftover, _ = d.cores.leftovers()
	}

	shared := d.opt.Topology.Shared(leftover)
	if len(shared) == 0 {
		return nil, errors.New("the host has no shared CPUs, because guests from before a change of --dedicated-cpus hold them; " +
			"stop or migrate those guests")
	}

	for _, n := range d.opt.Topology.Nodes {
		if near := shared.Intersect(n.CPUs()); len(near) > 0 && n.CPUs().Overlaps(own) {
			return near, nil
		}
	}
	return shared, nil
}

// leftovers returns the formerly dedicated CPUs on which dedicated guests still run. known is false until they have
// been read.
func (c *coreState) leftovers() (cpus cpuset.Set, known bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.leftover, c.known
}

// guestAffinity says on which host CPUs each thread of a running guest may run. An empty set means any CPU.
type guestAffinity struct {
	instance  string
	dom       golibvirt.Domain // libvirt's handle of the guest
	dedicated bool             // the guest has cores to itself
	vcpus     []cpuset.Set     // by vCPU number
	ioThreads []cpuset.Set     // the threads that serve disks; index 0 is libvirt's thread 1
	emulator  cpuset.Set       // QEMU's main thread
}

// affinityOf reads the CPU affinity from the definition of a running domain. libvirt writes CPU lists in the kernel's
// syntax, such as "0-3,8".
func affinityOf(d *libvirtxml.Domain) (g guestAffinity, err error) {
	if d.VCPU == nil {
		return g, errors.New("the domain has no vCPUs")
	}

	parse := func(list string) cpuset.Set {
		set, bad := cpuset.Parse(list)
		err = errors.Join(err, bad)
		return set
	}

	// The cpuset of the vcpu element is the default for all threads. cputune overrides it for single threads.
	g.emulator = parse(d.VCPU.CPUSet)
	g.vcpus = slices.Repeat([]cpuset.Set{g.emulator}, int(d.VCPU.Value))
	g.ioThreads = slices.Repeat([]cpuset.Set{g.emulator}, int(d.IOThreads))

	tune := d.CPUTune
	if tune == nil {
		return g, err
	}
	g.dedicated = len(tune.VCPUPin) > 0 && d.MemoryBacking != nil && d.MemoryBacking.MemoryHugePages != nil

	for _, p := range tune.VCPUPin {
		if p.VCPU < d.VCPU.Value {
			g.vcpus[p.VCPU] = parse(p.CPUSet)
		}
	}
	for _, p := range tune.IOThreadPin {
		if p.IOThread >= 1 && p.IOThread <= d.IOThreads {
			g.ioThreads[p.IOThread-1] = parse(p.CPUSet)
		}
	}
	if tune.EmulatorPin != nil {
		g.emulator = parse(tune.EmulatorPin.CPUSet)
	}
	return g, err
}

// dedicatedCPUs returns all CPUs of a dedicated guest's cores, and nil for other guests.
func (g guestAffinity) dedicatedCPUs(host topology.Host) cpuset.Set {
	if !g.dedicated {
		return nil
	}
	return host.WholeCores(cpuset.Of(slices.Concat(g.vcpus...)...))
}

// usableCPUs returns the CPUs that are dedicated to the guest, or on which any of its threads may run.
func (g guestAffinity) usableCPUs(host topology.Host) cpuset.Set {
	all := g.dedicatedCPUs(host)
	for _, set := range slices.Concat(g.vcpus, g.ioThreads, []cpuset.Set{g.emulator}) {
		if len(set) == 0 {
			return host.Online()
		}
		all = all.Union(set)
	}
	return all
}

// readAffinities returns the CPU affinity of each of this driver's running guests, and updates the leftover CPUs.
func (d *Driver) readAffinities(ctx context.Context) (guests []guestAffinity, err error) {
	var doms []golibvirt.Domain
	err = d.conn.call(ctx, d.opt.CallLimit, func(l *golibvirt.Libvirt) (err error) {
		doms, _, err = l.ConnectListAllDomains(1, golibvirt.ConnectListDomainsActive)
		return err
	})
	if err != nil {
		return nil, err
	}

	var held cpuset.Set
	for _, dom := range doms {
		instance, ours := strings.CutPrefix(dom.Name, d.opt.Prefix+"-")
		if !ours {
			continue
		}

		text, err := d.definitionXML(ctx, dom)
		if hasCode(err, golibvirt.ErrNoDomain) {
			continue
		} else if err != nil {
			return nil, err
		}
		var def libvirtxml.Domain
		if err := def.Unmarshal(text); err != nil {
			return nil, err
		}

		if def.ID == nil || !strings.EqualFold(def.UUID, hypervisor.UUID(instance)) {
			continue // the domain has ended meanwhile, or is not Mica's despite its name
		}
		g, err := affinityOf(&def)
		if err != nil {
			return nil, err
		}
		g.instance, g.dom = instance, dom
		guests, held = append(guests, g), held.Union(g.dedicatedCPUs(d.opt.Topology))
	}

	d.cores.mu.Lock()
	defer d.cores.mu.Unlock()
	held = held.Minus(d.opt.Topology.Dedicated)
	if d.cores.known {
		held = held.Intersect(d.cores.leftover) // never grow the set: a concurrent call may have seen a guest end since
	}
	d.cores.leftover, d.cores.known = held, true
	return guests, nil
}

// repin moves the threads of a running guest, except dedicated vCPUs, to the shared CPUs.
func (d *Driver) repin(ctx context.Context, g guestAffinity) error {
	host := d.opt.Topology
	if !g.usableCPUs(host).Overlaps(host.Online()) {
		return nil // the host has fast and slow cores; the guest is on the kind that Mica no longer uses, and cannot move
	}

	want, err := d.sharedCPUs(ctx, g.dedicatedCPUs(host))
	if err != nil {
		return err
	}

	anywhere := len(want) == len(host.Online())
	wrong := func(has cpuset.Set) bool { return !slices.Equal(has, want) && !(anywhere && len(has) == 0) }
	if g.dedicated {
		g.vcpus = nil
	}
	if wrong(g.emulator) || slices.ContainsFunc(slices.Concat(g.vcpus, g.ioThreads), wrong) {
		d.opt.Log.Info("moving a guest to the shared CPUs", "instance_id", g.instance, "cpus", want.String())
		if err := d.pinThreads(ctx, g, want); err != nil {
			return err
		}
	} else if len(g.emulator) == 0 {
		return nil // it was never pinned
	}

	// Pin QEMU's helper threads, which libvirt does not pin. This is needed even if libvirt's pinning was right
	// already, because Mica's host agent may have died just after pinThreads.
	if err := pinHelperThreads(g.dom.Name, want); err != nil {
		d.opt.Log.Warn("only the cpuset cgroup confines QEMU's helper threads", "instance_id", g.instance, "err", err)
	}
	return nil
}

// pinThreads has libvirt move QEMU's main thread, its I/O threads and the vCPUs in g.vcpus to cpus. AffectLive changes
// the running guest, and not its stored definition.
func (d *Driver) pinThreads(ctx context.Context, g guestAffinity, cpus cpuset.Set) error {
	mask := make([]byte, cpus[len(cpus)-1]/8+1)
	for _, cpu := range cpus {
		mask[cpu/8] |= 1 << (cpu % 8)
	}

	return d.callQEMU(ctx, g.instance, d.opt.CallLimit, false, func(l *golibvirt.Libvirt) error {
		for n := range g.vcpus {
			if err := l.DomainPinVcpuFlags(g.dom, uint32(n), mask, uint32(golibvirt.DomainAffectLive)); err != nil {
				return err
			}
		}
		for n := range g.ioThreads {
			if err := l.DomainPinIothread(g.dom, uint32(n+1), mask, golibvirt.DomainAffectLive); err != nil {
				return err
			}
		}
		return l.DomainPinEmulator(g.dom, mask, golibvirt.DomainAffectLive)
	})
}

// repinExistingGuests moves the guests that were running before the driver was opened to the current shared CPUs,
// because --dedicated-cpus may have changed. It returns when all have moved and no dedicated guest runs outside
// --dedicated-cpus, or when ctx ends.
func (d *Driver) repinExistingGuests(ctx context.Context) {
	for logged := false; len(d.opt.Topology.Nodes) > 0; {
		guests, err := d.readAffinities(ctx)
		leftover, _ := d.cores.leftovers()
		for _, g := range guests {
			err = errors.Join(err, d.repin(ctx, g))
		}

		if err == nil && len(leftover) == 0 {
			return
		}
		if err != nil && !logged && ctx.Err() == nil && !errors.Is(err, hypervisor.ErrUnavailable) {
			d.opt.Log.Warn("cannot move all guests to the shared CPUs yet; trying again", "err", err)
			logged = true
		}
		if !backoff.Sleep(ctx, repinInterval) {
			return
		}
	}
}
