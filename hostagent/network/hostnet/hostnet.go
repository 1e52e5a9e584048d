// Package hostnet keeps a host's network in line with its assignments, the desired state that the control plane sends.
// It maintains the kernel's namespaces, devices and firewall rules, and runs the services that guests use in each VPC's
// network namespace. Simulated replaces Network on a simulated host.
package hostnet

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/agent/metrics"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/network/api"
	"github.com/micacloud/mica/hostagent/network/balancer"
	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/hostagent/network/dhcp"
	"github.com/micacloud/mica/hostagent/network/dns"
	"github.com/micacloud/mica/hostagent/network/imds"
	"github.com/micacloud/mica/hostagent/network/ntp"
	"github.com/micacloud/mica/hostagent/network/sitevpn"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// fullCheckInterval is the time between full checks. A full check compares the kernel's whole network configuration
// with the plan (the devices, routes and rules that should exist), and so restores anything that was deleted by hand.
const fullCheckInterval = 10 * time.Second

// interfacesPerInterval slows down full checks on a busy host: each 2,000 interfaces add one fullCheckInterval between
// two checks.
const interfacesPerInterval = 2000

// Network is the network of a real host. It computes a plan from the assignments and applies it to the kernel. It also
// runs the metadata, DHCP, DNS and time services in each VPC's network namespace.
type Network struct {
	cfg           Config
	kernel        *kernel.Kernel
	imds          *imds.Server  // the instance metadata service
	owners        addressOwners // finds the guest that has a source address
	dhcp          *dhcp.Server
	dns           *dns.Server
	ntp           *ntp.Server
	api           *api.Server        // lets guests call the cloud's API
	speaker       *bgp.Speaker       // advertises public addresses to routers over BGP
	wake          chan struct{}      // tells Run that the assignments have changed
	applying      sync.Mutex         // serializes apply; a waiting call then sees the newest assignments
	env           environment        // the host's uplinks and kernel features; applying guards it and the next two fields
	plans         planner            // turns assignments into plans
	lans          appliedLANs        // the guest interfaces that were last connected directly to a physical LAN
	nextFullCheck time.Time          // used only by Run
	missed        prometheus.Counter // counts the changes that only a full check found; each is a bug
	vpns          sync.Map           // the running *clientvpn.Server of each Client VPN endpoint, by interface ID

	outside6  atomic.Pointer[outside6]       // the host's IPv6 connectivity outside the cloud; nil until it is first read
	throttled atomic.Pointer[[]netip.Prefix] // addresses that may open no new outside connections
	outdated  atomic.Bool                    // an input of the plan other than the assignments has changed

	encryption encryptionState // the state of the encryption of traffic between hosts

	mu       sync.Mutex          // guards the fields below
	applied  uint64              // the revision of the assignments that was last applied to the kernel
	services map[string]*service // the running services, by a name such as "dns/vpc-ID"
	ctx      context.Context     // Run's context; nil before Run
}

// New prepares the network of a real host. Nothing is changed before Run or Apply.
func New(cfg Config) (*Network, error) {
	n := &Network{cfg: cfg, kernel: cfg.Kernel, wake: make(chan struct{}, 1), services: map[string]*service{}, owners: addressOwners{guests: guests{cfg.Set}}}
	n.plans = planner{cfg: &n.cfg, checkIPv6: cfg.CheckIPv6, canPreserveClientIP: kernel.CanReturnReplies}
	n.speaker = newSpeaker(&n.cfg)

	n.missed = metrics.MissedNetworkChanges(cfg.Metrics)
	counted := metrics.NewServices(cfg.Metrics)
	n.api = api.New(api.Config{
		FindBoot: n.owners.Boot, InNamespace: n.kernel.InNamespace, OpenStream: cfg.Servers.Visit, FetchCAs: cfg.Servers.CACertificates, Log: cfg.Log,
	})

	var err error
	n.imds, err = imds.New(imds.Config{
		Guests: &n.owners, InNamespace: n.kernel.InNamespace, Dir: filepath.Join(cfg.DataDir, "agent"), Step: cfg.Step, Answered: counted.IMDS, Log: cfg.Log,
		Credentials: cfg.Servers.Credentials, ConnectKeys: cfg.Servers.ConnectKeys, CACertificates: cfg.Servers.CACertificates, RelayPut: n.api.Put, CloudNow: cfg.CloudNow,
	})
	if err != nil {
		return nil, err
	}

	n.dhcp = dhcp.New(dhcp.Config{
		Guests: guests{cfg.Set}, Boots: guests{cfg.Set}.Boots, InNamespace: n.kernel.InNamespace,
		Step: cfg.Step, Answered: counted.DHCP, MTU: cfg.MTU, MaxMTU: n.encryptedMTU, Log: cfg.Log,
	})
	n.ntp = ntp.New(ntp.Config{InNamespace: n.kernel.InNamespace, Answered: counted.NTP, Log: cfg.Log})
	n.dns = dns.New(dns.Config{
		VPCs: dnsSource{guests{cfg.Set}}, Boot: n.owners.Boot, Records: cfg.Set.Records, Resolvers: cfg.Resolvers,
		InNamespace: n.kernel.InNamespace, Answered: counted.DNS, Log: cfg.Log,
	})
	return n, nil
}

// Changed tells Run that the assignments have changed.
func (n *Network) Changed() {
	select {
	case n.wake <- struct{}{}:
	default:
	}
}

// replan tells Run that the plan has changed although the assignments have not. It does not wait.
func (n *Network) replan() {
	n.outdated.Store(true)
	n.Changed()
}

// Run applies the assignments after each change and at each full check, until ctx ends.
func (n *Network) Run(ctx context.Context) {
	n.mu.Lock()
	n.ctx = ctx
	n.mu.Unlock()
	n.resumeServices()

	var background sync.WaitGroup
	defer n.stopServices(nil)
	defer background.Wait()
	background.Go(func() { n.speaker.Run(ctx) })
	background.Go(func() { n.limitConnections(ctx) })

	for all := true; ; {
		if err := n.apply(ctx, all); err != nil && ctx.Err() == nil {
			n.cfg.Log.Error("cannot apply the network plan", "host_id", n.cfg.HostID, "err", err)
		}
		if all {
			n.nextFullCheck = time.Now().Add(n.fullCheckDelay())
		}
		all = n.waitForWork(ctx)
		if ctx.Err() != nil {
			return
		}
	}
}

// fullCheckDelay returns the time until the next full check. It is longer with thousands of interfaces, because the
// cost of a check grows with their number.
func (n *Network) fullCheckDelay() time.Duration {
	return fullCheckInterval * time.Duration(max(1, n.cfg.Set.InterfaceCount()/interfacesPerInterval))
}

// resumeServices starts the services in the network namespaces that still exist from before the agent restarted. It
// does not wait for the first full check, which is slow on a host with many guests. If a namespace does not match the
// plan, its services fail and are restarted.
func (n *Network) resumeServices() {
	found := n.cfg.Set.Index()
	// Network.apply logs the same errors later.
	input, _ := networkInput(n.cfg.Set, n.cfg.Prefix, n.cfg.PublicPool, n.cfg.BootEnded)
	input.VPCs = slices.DeleteFunc(input.VPCs, func(v plan.VPC) bool {
		return n.kernel.InNamespace(v.ID, func() error { return nil }) != nil
	})
	n.owners.markApplied(input.VPCs, found, func(string) bool { return true })
	n.startServices(n.wantedServices(input))
}

// debounceDelay is how long changes are collected before they are applied. Many launches arrive in a burst, and
// applying a single launch immediately would delay the creation of its own tap device.
const debounceDelay = 20 * time.Millisecond

// waitForWork waits until the plan must be applied again. It returns true if a full check is due, and false if the
// assignments have changed or ctx has ended.
func (n *Network) waitForWork(ctx context.Context) (all bool) {
	tick := time.NewTimer(time.Until(n.nextFullCheck))
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return false
		case <-tick.C:
			return true
		case <-n.wake:
		}

		if !backoff.Sleep(ctx, debounceDelay) {
			return false
		}
		if !n.upToDate() || n.outdated.Load() { // Apply, called for a starting guest, may have applied the change already
			return false
		}
	}
}

// upToDate reports whether the current revision of the assignments has been applied to the kernel.
func (n *Network) upToDate() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.applied > 0 && n.applied == n.cfg.Set.Revision()
}

// apply brings the kernel in line with the current assignments. It applies only the changes, if that is possible. If
// all is true, it then also compares the whole kernel state with a full plan.
func (n *Network) apply(ctx context.Context, all bool) error {
	n.applying.Lock()
	defer n.applying.Unlock()

	if err := n.refreshEnvironment(); err != nil {
		return err
	}
	n.env.throttled = n.throttledAddresses()

	// Clear the flag first, so that a tunnel that changes during this call causes another one.
	n.outdated.Store(false)
	n.env.upTunnels = sitevpn.UpTunnels(n.cfg.RunDir)

	n.lans.valid = n.lans.valid && !all
	n.encryption.recheck = n.encryption.recheck || all

	// First try an incremental update, which plans only the changed part of the assignments. If the change cannot be
	// applied that way, it fails with ErrNeedsFullPlan and a full plan follows.
	amended := false
	v := n.cfg.Set.NextView(all)
	s, err := n.plans.next(v, n.env)
	if err == nil && s.after != nil {
		err = n.enforce(ctx, v, s.after, func() error { return n.applyDelta(ctx, s) })
		if amended = !errors.Is(err, kernel.ErrNeedsFullPlan); amended && !all {
			return err
		}
		if s.full == nil {
			v = n.cfg.Set.NextView(true)
			s, err = n.plans.next(v, n.env)
		}
	}

	// Planning failed, so the next attempt must start from a full plan.
	if s.full == nil {
		n.cfg.Set.ResetDelta()
		return err
	}

	if amended {
		n.reportMissedChanges(s.full.desired)
	}
	return n.enforce(ctx, v, s.full, func() error {
		if all {
			return n.kernel.Apply(ctx, s.full.desired)
		}
		return errors.Join(n.kernel.Update(ctx, s.full.desired), n.kernel.EndRevoked())
	})
}

// applyDelta changes the kernel from the partial plan s.before to s.after, and then ends the connections that the
// firewall no longer allows.
func (n *Network) applyDelta(ctx context.Context, s planUpdate) error {
	err := n.kernel.Amend(ctx, s.before.desired, s.after.desired)
	if errors.Is(err, kernel.ErrNeedsFullPlan) {
		return err
	}
	return errors.Join(err, n.kernel.EndRevoked())
}

// reportMissedChanges compares the result of all incremental updates so far with the new full plan d. Any difference is
// a bug, so it is counted and logged. The caller then repairs it by applying d.
func (n *Network) reportMissedChanges(d plan.Desired) {
	for _, what := range n.kernel.DiffFromAmended(d) {
		n.missed.Inc()
		n.cfg.Log.Error("applying a network change that was missed", "host_id", n.cfg.HostID, "what", what)
	}
}

// enforce calls do, which must apply the plan p to the kernel; v has the assignments from which p was built. Before
// that, enforce stops the services that p no longer needs. Afterwards it starts the new services.
func (n *Network) enforce(ctx context.Context, v assigned.View, p *planResult, do func() error) error {
	for _, err := range p.errs {
		n.cfg.Log.Error("cannot parse an assignment", "host_id", n.cfg.HostID, "err", err)
	}

	wanted := n.wantedServices(p.input)
	n.stopServices(wanted) // before the devices that they listen on are removed
	if err := balancer.Sweep(n.cfg.RunDir, func(eni string) bool {
		return n.cfg.Set.Item("nat/"+eni).GetNat().GetBalancer() != nil || wanted["balancer/"+eni] != nil
	}); err != nil {
		n.cfg.Log.Warn("cannot stop a load balancer node", "err", err)
	}
	n.sweepVPNs(wanted)
	n.sweepBoxes(wanted)

	failpoint.Hit("network.before")
	n.applyEncryption(ctx, assignedEncryption(v.Current()))
	err := errors.Join(n.applyLANs(ctx, p.lans), do())
	failpoint.Hit("network.after")
	n.speaker.Hint()
	if errors.Is(err, kernel.ErrNeedsFullPlan) {
		return err
	}

	n.owners.markApplied(p.input.VPCs, v.Index, n.kernel.AppliedVPC)
	n.startServices(wanted) // even if one VPC failed, because the others were applied
	n.cfg.ReportNATs(NATStatuses(v.Current().NATs(), n.kernel.NATState))
	if err != nil {
		return err
	}

	n.confirmEncryption()
	n.mu.Lock()
	n.applied = v.Rev
	n.mu.Unlock()
	return nil
}

// Apply prepares the network for a guest that is about to start. When it succeeds, the guest's interfaces are
// configured in the kernel, and the services of its VPCs have been started.
func (n *Network) Apply(ctx context.Context, b *agentpb.Boot) error {
	for _, i := range b.Interfaces {
		if n.cfg.Set.VPC(i.VpcId) == nil {
			return boot.ErrNotYet
		}
	}
	if n.upToDate() {
		return nil
	}

	err := n.apply(ctx, false)
	for _, i := range b.Interfaces {
		if !n.kernel.AppliedVPC(i.VpcId) {
			return err
		}
		if _, applied := n.kernel.LANPort(i.Id); i.Lan != nil && boot.CarriesTraffic(i) && !applied {
			return err
		}
	}
	return nil // any error concerns another VPC
}

// Tap reports whether an interface's tap device is absent, in the host's network namespace, or attached to its VPC. A
// tap is the virtual network device through which QEMU passes a guest's packets.
func (n *Network) Tap(ctx context.Context, nic boot.NIC) (boot.TapState, error) {
	state, err := n.kernel.TapState(ctx, nic.Tap, nic.VPC)
	switch state {
	case kernel.TapInHost:
		return boot.TapInHost, err
	case kernel.TapAttached:
		return boot.TapAttached, err
	}
	return boot.TapAbsent, err
}

// CreateTap creates an interface's tap device in the host's network namespace, where QEMU can open it.
func (n *Network) CreateTap(ctx context.Context, nic boot.NIC) error {
	if nic.Queues > 1 {
		return n.kernel.CreateMultiqueueTap(ctx, nic.Tap)
	}
	return n.kernel.CreateTap(ctx, nic.Tap)
}

// AttachTap moves an interface's tap device into its VPC's network namespace, and connects it to its bridge. If the
// interface is on a physical LAN, it announces the interface there.
func (n *Network) AttachTap(ctx context.Context, nic boot.NIC) error {
	err := n.kernel.MoveTap(ctx, nic.Tap, nic.VPC)
	if err == nil && nic.Local {
		go n.announceOnLAN(nic.ID)
	}
	return err
}

// RemoveTap deletes an interface's tap device, in whichever namespace it is.
func (n *Network) RemoveTap(ctx context.Context, nic boot.NIC) error {
	return n.kernel.DeleteTap(ctx, nic.Tap)
}

// Objects lists what the kernel has for a guest's interfaces, such as devices and rules, for diagnostics.
func (n *Network) Objects(ctx context.Context, b *agentpb.Boot) ([]kernel.Object, error) {
	var out []kernel.Object
	for _, i := range b.Interfaces {
		all, err := n.kernel.Observe(ctx, i.VpcId, i.Id)
		if err != nil {
			return out, fmt.Errorf("%s: %w", i.Id, err)
		}
		out = append(out, all...)
	}
	return out, nil
}

// Probe sends one test packet as if it came from a guest's interface.
func (n *Network) Probe(ctx context.Context, p probe.Packet) (probe.Result, error) {
	return n.kernel.Probe(ctx, p)
}

// Watch starts to watch an interface for a test packet that Probe sends, possibly on another host.
func (n *Network) Watch(ctx context.Context, w probe.Watch) (ProbeWatch, error) {
	return n.kernel.Watch(ctx, w)
}

// Leases describes the addresses and settings that DHCP gives each of a guest's interfaces, for people to read.
func (n *Network) Leases(b *agentpb.Boot) []string {
	var out []string
	for _, i := range b.Interfaces {
		if i.Lan != nil {
			out = append(out, n.describeLAN(i))
			continue
		}

		mac, err := net.ParseMAC(i.Mac)
		if err != nil {
			continue
		}
		seg := dhcp.Segment{VPCID: i.VpcId, SubnetID: i.SubnetId, Device: plan.BridgeName(i.SubnetId)}
		out = append(out, fmt.Sprintf("%s %s", i.Id, n.dhcp.Lease(seg, mac)))

		for _, s := range n.cfg.Set.VPC(i.VpcId).AllSubnets() {
			if block, err := netip.ParsePrefix(s.Ipv6Cidr); err == nil && s.Id == i.SubnetId {
				seg6 := dhcp.Segment6{Segment: seg, CIDR: block, Router: plan.RouterLinkLocal}
				out = append(out, fmt.Sprintf("%s %s", i.Id, n.dhcp.Lease6(seg6, mac)))
			}
		}
	}
	return out
}

// dialTimeout is how long a guest may take to accept a connection from DialFrom.
const dialTimeout = 8 * time.Second

// DialFrom connects to a guest from the network namespace of an Instance Connect endpoint, EC2's tunnel to instances
// without a public address. eni is the ID of the endpoint's interface on this host.
func (n *Network) DialFrom(ctx context.Context, eni string, to netip.AddrPort) (c net.Conn, err error) {
	err = n.kernel.InServiceNamespace(eni, func() error {
		d := net.Dialer{Timeout: dialTimeout}
		d.SetMultipathTCP(false)
		// With a literal address, the dialer starts no goroutine, which would run outside the namespace.
		c, err = d.DialContext(ctx, "tcp4", to.String())
		return err
	})
	return c, err
}

// ProbeWatch observes an interface until End or Close, to see whether a test packet arrives.
type ProbeWatch interface {
	// End stops watching, and reports what happened to the test packet with the given source port.
	End(ctx context.Context, sourcePort int) (probe.WatchResult, error)
	Close()
}
