package agent

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/micacloud/mica/hostagent/api"
	"github.com/micacloud/mica/hostagent/balancer"
	"github.com/micacloud/mica/hostagent/boot"
	"github.com/micacloud/mica/hostagent/dhcp"
	"github.com/micacloud/mica/hostagent/dns"
	"github.com/micacloud/mica/hostagent/imds"
	"github.com/micacloud/mica/hostagent/metrics"
	"github.com/micacloud/mica/hostagent/ntp"
	"github.com/micacloud/mica/internal/failpoint"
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

// hostNetwork is the real network of a host: it keeps the kernel as planned from the
// assignments, and in each VPC's namespace the metadata, DHCP and DNS services.
type hostNetwork struct {
	a        *Agent
	kernel   *kernel.Kernel
	imds     *imds.Server
	holders  holders
	dhcp     *dhcp.Server
	dns      *dns.Server
	ntp      *ntp.Server
	api      *api.Server
	wake     chan struct{}
	applying sync.Mutex   // one Apply at a time; a second sees the newest assignments
	around   surroundings // of who applies, as are the next two
	plans    planner
	next     time.Time // when all is looked at again; of run
	missed   prometheus.Counter

	mu       sync.Mutex
	applied  uint64 // the assignments' revision that the kernel has
	services map[string]*service
	ctx      context.Context // of run; nil before
}

// service is one goroutine in a VPC: a server, or a subnet's DHCP.
type service struct {
	cancel context.CancelFunc
	done   chan struct{}
}

func newHostNetwork(a *Agent) (*hostNetwork, error) {
	n := &hostNetwork{a: a, kernel: a.cfg.Kernel, wake: make(chan struct{}, 1), services: map[string]*service{}, holders: holders{guests: guests{a.set}}}
	n.plans = planner{cfg: &a.cfg, over: a.over}
	n.missed = metrics.Missed(a.cfg.Metrics)
	counted := metrics.NewServices(a.cfg.Metrics)
	var err error
	n.imds, err = imds.New(imds.Config{
		Guests: &n.holders, InNamespace: n.kernel.InNamespace, Dir: filepath.Join(a.cfg.DataDir, "agent"), Step: a.steps.mark, Answered: counted.IMDS, Log: a.cfg.Log,
		Credentials: a.credentials, ConnectKeys: a.connectKeys, Trust: a.trust,
	})
	if err != nil {
		return nil, err
	}
	n.dhcp = dhcp.New(dhcp.Config{Guests: guests{a.set}, InNamespace: n.kernel.InNamespace, Step: a.steps.mark, Answered: counted.DHCP, MTU: a.cfg.MTU, Log: a.cfg.Log})
	n.ntp = ntp.New(ntp.Config{InNamespace: n.kernel.InNamespace, Answered: counted.NTP, Log: a.cfg.Log})
	n.api = api.New(api.Config{Boot: n.holders.Boot, InNamespace: n.kernel.InNamespace, Visit: a.visit, Log: a.cfg.Log})
	n.dns = dns.New(dns.Config{VPCs: names{guests{a.set}}, Resolvers: a.cfg.Resolvers, InNamespace: n.kernel.InNamespace, Answered: counted.DNS, Log: a.cfg.Log})
	return n, nil
}

// changed implements network.
func (n *hostNetwork) changed() {
	select {
	case n.wake <- struct{}{}:
	default:
	}
}

// run implements network.
func (n *hostNetwork) run(ctx context.Context) {
	n.mu.Lock()
	n.ctx = ctx
	n.mu.Unlock()
	n.serveAtOnce()
	for all := true; ; {
		if err := n.apply(ctx, all); err != nil && ctx.Err() == nil {
			n.a.cfg.Log.Error("the network is not as planned", "host_id", n.a.cfg.HostID, "err", err)
		}
		if all {
			n.next = time.Now().Add(n.pause())
		}
		if all = n.due(ctx); ctx.Err() != nil {
			n.stopServices(nil)
			return
		}
	}
}

// pause is how long it is until the next look at the whole: longer with thousands of interfaces, as that costs by them.
func (n *hostNetwork) pause() time.Duration {
	return resyncNetwork * time.Duration(max(1, n.a.set.interfaces()/interfacesALook))
}

// serveAtOnce serves in the namespaces that the agent before this one has left. Guests wait for
// that, and the look at the whole kernel takes long on a host with many. Where something is
// not as planned a service fails, and is started again.
func (n *hostNetwork) serveAtOnce() {
	found := n.a.set.index()
	input, _ := networkInput(n.a.set, n.a.cfg.Prefix, n.a.cfg.PublicPool, n.a.over) // apply tells of errors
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
func (n *hostNetwork) due(ctx context.Context) (all bool) {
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
		select {
		case <-ctx.Done():
			return false
		case <-time.After(gather):
		}
		if !n.current() { // else a boot has done it meanwhile
			return false
		}
	}
}

// current says whether the kernel has what the assignments say now.
func (n *hostNetwork) current() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.applied > 0 && n.applied == n.a.set.revision()
}

// apply makes the kernel what the assignments say now: what changed in them, and then, if all is to be looked at, the whole.
func (n *hostNetwork) apply(ctx context.Context, all bool) error {
	n.applying.Lock()
	defer n.applying.Unlock()
	if err := n.lookAround(); err != nil {
		return err
	}
	amended := false
	v := n.a.set.look(all)
	s, err := n.plans.next(v, n.around)
	if err == nil && s.is != nil {
		err = n.enforce(v, s.is, func() error { return n.amend(ctx, s) })
		if amended = !errors.Is(err, kernel.ErrWhole); amended && !all {
			return err
		}
		if s.all == nil {
			v = n.a.set.look(true)
			s, err = n.plans.next(v, n.around)
		}
	}
	if s.all == nil {
		n.a.set.unshare()
		return err
	}
	if amended {
		n.judge(s.all.desired)
	}
	return n.enforce(v, s.all, func() error {
		if all {
			return n.kernel.Apply(ctx, s.all.desired)
		}
		return errors.Join(n.kernel.Update(ctx, s.all.desired), n.kernel.EndRevoked())
	})
}

func (n *hostNetwork) amend(ctx context.Context, s step) error {
	err := n.kernel.Amend(ctx, s.was.desired, s.is.desired)
	if errors.Is(err, kernel.ErrWhole) {
		return err
	}
	return errors.Join(err, n.kernel.EndRevoked())
}

// judge compares what differences have made of the plan with one that is made of the whole. Applying that mends what they missed.
func (n *hostNetwork) judge(d plan.Desired) {
	for _, what := range n.kernel.Missed(d) {
		n.missed.Inc()
		n.a.cfg.Log.Error("a change of the network was missed, and is made now", "host_id", n.a.cfg.HostID, "what", what)
	}
}

// enforce puts a plan of a view into force, with what is served in its VPCs.
func (n *hostNetwork) enforce(v view, p *planned, do func() error) error {
	for _, err := range p.errs {
		n.a.cfg.Log.Error("an assignment cannot be read", "host_id", n.a.cfg.HostID, "err", err)
	}
	wanted := n.wanted(p.input)
	n.stopServices(wanted) // before what they listen on goes
	if err := balancer.Sweep(n.a.cfg.RunDir, func(eni string) bool {
		return n.a.set.item("nat/"+eni).GetNat().GetBalancer() != nil || wanted["balancer/"+eni] != nil
	}); err != nil {
		n.a.cfg.Log.Warn("a load balancer's node could not be ended", "err", err)
	}
	failpoint.Hit("network.before")
	err := do()
	failpoint.Hit("network.after")
	if errors.Is(err, kernel.ErrWhole) {
		return err
	}
	n.holders.inForce(p.input.VPCs, v.found, n.kernel.AppliedVPC)
	n.serve(wanted) // also where one VPC failed: the others are in force
	n.a.tellNATs(v.some().nats(), n.kernel.NATState)
	if err != nil {
		return err
	}
	n.mu.Lock()
	n.applied = v.rev
	n.mu.Unlock()
	return nil
}

// wanted returns the services of every planned VPC, by name.
func (n *hostNetwork) wanted(input plan.Host) map[string]func(context.Context) error {
	out := map[string]func(context.Context) error{}
	for _, v := range input.VPCs {
		out["imds/"+v.ID] = func(ctx context.Context) error { return n.imds.Serve(ctx, v.ID) }
		out["ntp/"+v.ID] = func(ctx context.Context) error { return n.ntp.Serve(ctx, v.ID) }
		out["api/"+v.ID] = func(ctx context.Context) error { return n.api.Serve(ctx, v.ID) }
		if v.DNS {
			out["dns/"+v.ID] = func(ctx context.Context) error { return n.dns.Serve(ctx, v.ID) }
		}
		if v.LogFlows {
			out["flow/"+v.ID] = func(ctx context.Context) error { return n.logFlows(ctx, v.ID) }
		}
		for _, s := range v.Subnets {
			seg := dhcp.Segment{VPCID: v.ID, SubnetID: s.ID, Device: plan.BridgeName(s.ID)}
			out["dhcp/"+s.ID] = func(ctx context.Context) error { return n.dhcp.Serve(ctx, seg) }
		}
		for _, i := range v.Interfaces {
			if i.Balancer {
				out["balancer/"+i.ID] = func(ctx context.Context) error { return n.balance(ctx, v.ID, i.ID) }
			}
		}
		n.imds.Changed(v.ID)
	}
	return out
}

// serve starts what is wanted and does not run yet.
func (n *hostNetwork) serve(wanted map[string]func(context.Context) error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.ctx == nil || n.ctx.Err() != nil {
		return
	}
	for key, serve := range wanted {
		n.start(key, serve)
	}
}

// start runs a service until it is stopped, again after a pause if it fails.
// The caller holds mu.
func (n *hostNetwork) start(key string, serve func(context.Context) error) {
	if n.services[key] != nil {
		return
	}
	ctx, cancel := context.WithCancel(n.ctx)
	s := &service{cancel: cancel, done: make(chan struct{})}
	n.services[key] = s
	go func() {
		defer close(s.done)
		for ctx.Err() == nil {
			if err := serve(ctx); err != nil && ctx.Err() == nil {
				n.a.cfg.Log.Warn("a service of a VPC failed; it is started again", "service", key, "err", err)
			}
			select {
			case <-ctx.Done():
			case <-time.After(200 * time.Millisecond):
			}
		}
	}()
}

// stopServices ends those that are not to be kept, and waits for them.
func (n *hostNetwork) stopServices(keep map[string]func(context.Context) error) {
	n.mu.Lock()
	var ended []*service
	for key, s := range n.services {
		if keep[key] == nil {
			s.cancel()
			ended = append(ended, s)
			delete(n.services, key)
		}
	}
	n.mu.Unlock()
	for _, s := range ended {
		<-s.done
	}
}

// Apply implements boot.Network: when it returns, a plan with the boot's interfaces is in
// force and its VPC's services have been started.
func (n *hostNetwork) Apply(ctx context.Context, b *agentpb.Boot) error {
	for _, i := range b.Interfaces {
		if n.a.set.vpc(i.VpcId) == nil {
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
	}
	return nil // what failed, if anything, is another VPC
}

// Tap implements boot.Network.
func (n *hostNetwork) Tap(ctx context.Context, nic boot.NIC) (boot.TapState, error) {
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
func (n *hostNetwork) CreateTap(ctx context.Context, nic boot.NIC) error {
	return n.kernel.CreateTap(ctx, nic.Tap)
}

// AttachTap implements boot.Network.
func (n *hostNetwork) AttachTap(ctx context.Context, nic boot.NIC) error {
	return n.kernel.MoveTap(ctx, nic.Tap, nic.VPC)
}

// RemoveTap implements boot.Network.
func (n *hostNetwork) RemoveTap(ctx context.Context, nic boot.NIC) error {
	return n.kernel.DeleteTap(ctx, nic.Tap)
}

func (n *hostNetwork) objects(ctx context.Context, b *agentpb.Boot) ([]kernel.Object, error) {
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

// probe implements network.
func (n *hostNetwork) probe(ctx context.Context, p probe.Packet) (probe.Result, error) {
	return n.kernel.Probe(ctx, p)
}

// watch implements network.
func (n *hostNetwork) watch(ctx context.Context, w probe.Watch) (watching, error) {
	return n.kernel.Watch(ctx, w)
}

// leases implements network.
func (n *hostNetwork) leases(b *agentpb.Boot) []string {
	var out []string
	for _, i := range b.Interfaces {
		mac, err := net.ParseMAC(i.Mac)
		if err != nil {
			continue
		}
		seg := dhcp.Segment{VPCID: i.VpcId, SubnetID: i.SubnetId, Device: plan.BridgeName(i.SubnetId)}
		out = append(out, fmt.Sprintf("%s %s", i.Id, n.dhcp.Lease(seg, mac)))
	}
	return out
}

// guests answers the services' questions from the assignments.
type guests struct{ set *assignments }

// Boot implements imds.Guests.
func (g guests) Boot(vpcID string, ip netip.Addr) *agentpb.Boot {
	return g.set.index().byAddress[vpcID+"/"+ip.String()]
}

// Boots implements imds.Guests.
func (g guests) Boots(vpcID string) []*agentpb.Boot { return g.set.index().byVPC[vpcID] }

// BootByMAC implements dhcp.Guests.
func (g guests) BootByMAC(vpcID, mac string) *agentpb.Boot {
	return g.set.index().byMAC[vpcID+"/"+mac]
}

// VPC implements dhcp.Guests.
func (g guests) VPC(vpcID string) *agentpb.VPC { return g.set.withNames(vpcID) }

// InterfaceAt implements dns.VPCs.
func (g guests) InterfaceAt(vpcID string, a netip.Addr) string {
	return g.set.index().interfaces[vpcID+"/"+a.String()]
}

// names answers the resolver's.
type names struct{ guests }

// VPC implements dns.VPCs.
func (n names) VPC(vpcID string) *agentpb.VPC { return n.set.vpc(vpcID) }

// Names implements dns.VPCs.
func (n names) Names(vpcID string, since uint64) (gone, come []*agentpb.Name, now uint64, all bool) {
	return n.set.names(vpcID, since)
}
