// Package hostnet keeps a host's network as its assignments say: the kernel's objects, and in each
// VPC's namespace the services that guests use. Simulated stands in for it on a simulated host.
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
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// resyncNetwork is how often the kernel is compared with the plan without a hint: what
// somebody deleted by hand is back by then.
const resyncNetwork = 10 * time.Second

// interfacesALook is by how many interfaces of its VPCs that takes as long once more.
const interfacesALook = 2000

// Network is the real network of a host: it keeps the kernel as planned from the
// assignments, and in each VPC's namespace the metadata, DHCP and DNS services.
type Network struct {
	cfg      Config
	kernel   *kernel.Kernel
	imds     *imds.Server
	holders  holders
	dhcp     *dhcp.Server
	dns      *dns.Server
	ntp      *ntp.Server
	api      *api.Server
	speaker  *bgp.Speaker
	wake     chan struct{}
	applying sync.Mutex   // one Apply at a time; a second sees the newest assignments
	around   surroundings // of who applies, as are the next three
	plans    planner
	lans     appliedLANs
	next     time.Time // when all is looked at again; of Run
	missed   prometheus.Counter
	vpns     sync.Map // the running *clientvpn.Server of each interface

	outside6  atomic.Pointer[outside6] // nil before the first look
	throttled atomic.Pointer[[]netip.Prefix]

	encryption encryption

	mu       sync.Mutex
	applied  uint64 // the assignments' revision that the kernel has
	services map[string]*service
	ctx      context.Context // of Run; nil before
}

// New prepares the network of a real host. Nothing is changed before Run or Apply.
func New(cfg Config) (*Network, error) {
	n := &Network{cfg: cfg, kernel: cfg.Kernel, wake: make(chan struct{}, 1), services: map[string]*service{}, holders: holders{guests: guests{cfg.Set}}}
	n.plans = planner{cfg: &n.cfg, checkIPv6: cfg.CheckIPv6, returnsReplies: kernel.ReturnsReplies}
	n.speaker = newSpeaker(&n.cfg)
	n.missed = metrics.Missed(cfg.Metrics)
	counted := metrics.NewServices(cfg.Metrics)
	n.api = api.New(api.Config{
		Boot: n.holders.Boot, InNamespace: n.kernel.InNamespace, Visit: cfg.Servers.Visit, Trust: cfg.Servers.Trust, Log: cfg.Log,
	})
	var err error
	n.imds, err = imds.New(imds.Config{
		Guests: &n.holders, InNamespace: n.kernel.InNamespace, Dir: filepath.Join(cfg.DataDir, "agent"), Step: cfg.Step, Answered: counted.IMDS, Log: cfg.Log,
		Credentials: cfg.Servers.Credentials, ConnectKeys: cfg.Servers.ConnectKeys, Trust: cfg.Servers.Trust, Put: n.api.Put, CloudNow: cfg.CloudNow,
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
		VPCs: names{guests{cfg.Set}}, Boot: n.holders.Boot, Records: cfg.Set.Records, Resolvers: cfg.Resolvers,
		InNamespace: n.kernel.InNamespace, Answered: counted.DNS, Log: cfg.Log,
	})
	return n, nil
}

// Changed says that the assignments have changed.
func (n *Network) Changed() {
	select {
	case n.wake <- struct{}{}:
	default:
	}
}

// Run keeps the network as assigned until ctx ends.
func (n *Network) Run(ctx context.Context) {
	n.mu.Lock()
	n.ctx = ctx
	n.mu.Unlock()
	n.serveAtOnce()

	var background sync.WaitGroup
	defer n.stopServices(nil)
	defer background.Wait()
	background.Go(func() { n.speaker.Run(ctx) })
	background.Go(func() { n.shareConnections(ctx) })

	for all := true; ; {
		if err := n.apply(ctx, all); err != nil && ctx.Err() == nil {
			n.cfg.Log.Error("cannot apply the network plan", "host_id", n.cfg.HostID, "err", err)
		}
		if all {
			n.next = time.Now().Add(n.pause())
		}
		all = n.due(ctx)
		if ctx.Err() != nil {
			return
		}
	}
}

// pause is how long it is until the next look at the whole: longer with thousands of interfaces, as that costs by them.
func (n *Network) pause() time.Duration {
	return resyncNetwork * time.Duration(max(1, n.cfg.Set.Interfaces()/interfacesALook))
}

// serveAtOnce serves in the namespaces that the agent before this one has left. Guests wait for
// that, and the look at the whole kernel takes long on a host with many. Where something is
// not as planned a service fails, and is started again.
func (n *Network) serveAtOnce() {
	found := n.cfg.Set.Index()
	input, _ := networkInput(n.cfg.Set, n.cfg.Prefix, n.cfg.PublicPool, n.cfg.Over) // apply tells of errors
	input.VPCs = slices.DeleteFunc(input.VPCs, func(v plan.VPC) bool {
		return n.kernel.InNamespace(v.ID, func() error { return nil }) != nil
	})
	n.holders.inForce(input.VPCs, found, func(string) bool { return true })
	n.serve(n.wanted(input))
}

// gather is how long changes gather before they are applied: those of many launches come
// in a burst, and those of one would hold up the making of its own tap.
const gather = 20 * time.Millisecond

// due waits until the kernel is to be compared with the plan again: as a whole, or, after a change,
// where the plan differs from the last one.
func (n *Network) due(ctx context.Context) (all bool) {
	tick := time.NewTimer(time.Until(n.next))
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return false
		case <-tick.C:
			return true
		case <-n.wake:
		}
		if !backoff.Sleep(ctx, gather) {
			return false
		}
		if !n.current() { // else a boot has done it meanwhile
			return false
		}
	}
}

// current says whether the kernel has what the assignments say now.
func (n *Network) current() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.applied > 0 && n.applied == n.cfg.Set.Revision()
}

// apply makes the kernel what the assignments say now: what changed in them, and then, if all is to be looked at, the whole.
func (n *Network) apply(ctx context.Context, all bool) error {
	n.applying.Lock()
	defer n.applying.Unlock()
	if err := n.lookAround(); err != nil {
		return err
	}
	n.around.throttled = n.throttledAddresses()
	n.lans.valid = n.lans.valid && !all
	n.encryption.recheck = n.encryption.recheck || all
	amended := false
	v := n.cfg.Set.Look(all)
	s, err := n.plans.next(v, n.around)
	if err == nil && s.is != nil {
		err = n.enforce(ctx, v, s.is, func() error { return n.amend(ctx, s) })
		if amended = !errors.Is(err, kernel.ErrWhole); amended && !all {
			return err
		}
		if s.all == nil {
			v = n.cfg.Set.Look(true)
			s, err = n.plans.next(v, n.around)
		}
	}
	if s.all == nil {
		n.cfg.Set.Unshare()
		return err
	}
	if amended {
		n.judge(s.all.desired)
	}
	return n.enforce(ctx, v, s.all, func() error {
		if all {
			return n.kernel.Apply(ctx, s.all.desired)
		}
		return errors.Join(n.kernel.Update(ctx, s.all.desired), n.kernel.EndRevoked())
	})
}

func (n *Network) amend(ctx context.Context, s step) error {
	err := n.kernel.Amend(ctx, s.was.desired, s.is.desired)
	if errors.Is(err, kernel.ErrWhole) {
		return err
	}
	return errors.Join(err, n.kernel.EndRevoked())
}

// judge compares what differences have made of the plan with one that is made of the whole. Applying that mends what they missed.
func (n *Network) judge(d plan.Desired) {
	for _, what := range n.kernel.Missed(d) {
		n.missed.Inc()
		n.cfg.Log.Error("applying a network change that was missed", "host_id", n.cfg.HostID, "what", what)
	}
}

// enforce puts a plan of a view into force, with what is served in its VPCs.
func (n *Network) enforce(ctx context.Context, v assigned.View, p *planned, do func() error) error {
	for _, err := range p.errs {
		n.cfg.Log.Error("cannot parse an assignment", "host_id", n.cfg.HostID, "err", err)
	}
	wanted := n.wanted(p.input)
	n.stopServices(wanted) // before what they listen on goes
	if err := balancer.Sweep(n.cfg.RunDir, func(eni string) bool {
		return n.cfg.Set.Item("nat/"+eni).GetNat().GetBalancer() != nil || wanted["balancer/"+eni] != nil
	}); err != nil {
		n.cfg.Log.Warn("cannot stop a load balancer node", "err", err)
	}
	n.sweepVPNs(wanted)
	failpoint.Hit("network.before")
	n.applyEncryption(ctx, assignedEncryption(v.Current()))
	err := errors.Join(n.applyLANs(ctx, p.lans), do())
	failpoint.Hit("network.after")
	n.speaker.Hint()
	if errors.Is(err, kernel.ErrWhole) {
		return err
	}
	n.holders.inForce(p.input.VPCs, v.Found, n.kernel.AppliedVPC)
	n.serve(wanted) // also where one VPC failed: the others are in force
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

// Apply implements boot.Network: when it returns, a plan with the boot's interfaces is in
// force and its VPC's services have been started.
func (n *Network) Apply(ctx context.Context, b *agentpb.Boot) error {
	for _, i := range b.Interfaces {
		if n.cfg.Set.VPC(i.VpcId) == nil {
			return boot.ErrNotYet
		}
	}
	if n.current() {
		return nil
	}
	err := n.apply(ctx, false)
	for _, i := range b.Interfaces {
		if !n.kernel.AppliedVPC(i.VpcId) {
			return err
		}
		if _, applied := n.kernel.LANPort(i.Id); i.Lan != nil && boot.Served(i) && !applied {
			return err
		}
	}
	return nil // what failed, if anything, is another VPC
}

// Tap implements boot.Network.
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

// CreateTap implements boot.Network.
func (n *Network) CreateTap(ctx context.Context, nic boot.NIC) error {
	if nic.Queues > 1 {
		return n.kernel.CreateMultiqueueTap(ctx, nic.Tap)
	}
	return n.kernel.CreateTap(ctx, nic.Tap)
}

// AttachTap implements boot.Network.
func (n *Network) AttachTap(ctx context.Context, nic boot.NIC) error {
	err := n.kernel.MoveTap(ctx, nic.Tap, nic.VPC)
	if err == nil && nic.Local {
		go n.announceOnLAN(nic.ID)
	}
	return err
}

// RemoveTap implements boot.Network.
func (n *Network) RemoveTap(ctx context.Context, nic boot.NIC) error {
	return n.kernel.DeleteTap(ctx, nic.Tap)
}

// Objects lists what a boot has in the kernel, for people.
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

// Probe sends one packet in an interface's place.
func (n *Network) Probe(ctx context.Context, p probe.Packet) (probe.Result, error) {
	return n.kernel.Probe(ctx, p)
}

// Watch looks out for a probe that is sent elsewhere.
func (n *Network) Watch(ctx context.Context, w probe.Watch) (Watching, error) {
	return n.kernel.Watch(ctx, w)
}

// Leases says what DHCP gives each of a boot's interfaces, for people.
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

// connecting is how long a guest may take to answer a connection of an instance connect endpoint's.
const connecting = 8 * time.Second

// DialFrom connects to a guest from an instance connect endpoint that is here.
func (n *Network) DialFrom(ctx context.Context, eni string, to netip.AddrPort) (c net.Conn, err error) {
	err = n.kernel.AtEndpoint(eni, func() error {
		d := net.Dialer{Timeout: connecting}
		d.SetMultipathTCP(false)
		c, err = d.DialContext(ctx, "tcp4", to.String()) // an address: no goroutine of the dialer's, which would be elsewhere
		return err
	})
	return c, err
}

// Watching is a probe that is looked out for.
type Watching interface {
	End(ctx context.Context, sourcePort int) (probe.WatchResult, error)
	Close()
}
