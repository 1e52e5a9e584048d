package hostnet

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"
	"strconv"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/proto/agentpb"
)

// Simulated is the network of a simulated host. Its tap devices are only records, so that simulated guests go through
// the same boot steps as real guests. The records are on the host's simulated disk, so they survive an agent restart as
// real devices do.
type Simulated struct {
	cfg   Config
	wake  chan struct{}
	nodes []string // the interface IDs of the load balancer nodes and VPN servers that were last reported
}

// NewSimulated returns the network of a host with cfg.Disk.
func NewSimulated(cfg Config) *Simulated {
	return &Simulated{cfg: cfg, wake: make(chan struct{}, 1)}
}

func (n *Simulated) setTapState(tap string, s boot.TapState) error {
	return n.cfg.Disk.Write(simdisk.Taps+tap, []byte(strconv.Itoa(int(s))))
}

// Apply implements boot.Network.
func (n *Simulated) Apply(context.Context, *agentpb.Boot) error { return nil }

// Tap implements boot.Network.
func (n *Simulated) Tap(_ context.Context, nic boot.NIC) (boot.TapState, error) {
	f, _ := n.cfg.Disk.Read(simdisk.Taps + nic.Tap)
	state, _ := strconv.Atoi(string(f.Content)) // a missing file gives 0, which is TapAbsent
	return boot.TapState(state), nil
}

// CreateTap implements boot.Network.
func (n *Simulated) CreateTap(_ context.Context, nic boot.NIC) error {
	return n.setTapState(nic.Tap, boot.TapInHost)
}

// AttachTap implements boot.Network.
func (n *Simulated) AttachTap(_ context.Context, nic boot.NIC) error {
	return n.setTapState(nic.Tap, boot.TapAttached)
}

// RemoveTap implements boot.Network.
func (n *Simulated) RemoveTap(_ context.Context, nic boot.NIC) error {
	return n.cfg.Disk.Remove(simdisk.Taps + nic.Tap)
}

// Changed tells Run that the assignments have changed.
func (n *Simulated) Changed() {
	select {
	case n.wake <- struct{}{}:
	default:
	}
}

// Run reports NAT gateways, load balancer nodes and VPN servers as ready after each change, until ctx ends.
func (n *Simulated) Run(ctx context.Context) {
	for {
		n.cfg.ReportNATs(NATStatuses(n.cfg.Set.NATs(), func(string, string) (bool, bool) { return true, true }))
		n.reportNodes()
		select {
		case <-ctx.Done():
			return
		case <-n.wake:
		}
	}
}

// Leases returns nil, because a simulated host has no DHCP server.
func (n *Simulated) Leases(*agentpb.Boot) []string { return nil }

// Answers reports true: a simulated guest configures every interface that it is given.
func (n *Simulated) Answers(context.Context, *agentpb.Interface) (bool, error) { return true, nil }

// Objects returns nil, because a simulated host has no kernel objects.
func (n *Simulated) Objects(context.Context, *agentpb.Boot) ([]kernel.Object, error) {
	return nil, nil
}

// Probe fails, because simulated guests have no network.
func (n *Simulated) Probe(context.Context, probe.Packet) (probe.Result, error) {
	return probe.Result{}, errors.New("cannot send a probe: this host's guests are simulated and have no network")
}

// DialFrom fails, because simulated guests have no network.
func (n *Simulated) DialFrom(context.Context, string, netip.AddrPort) (net.Conn, error) {
	return nil, errors.New("cannot connect: this host's guests are simulated and have no network")
}

// Watch fails, because simulated guests have no network.
func (n *Simulated) Watch(context.Context, probe.Watch) (ProbeWatch, error) {
	return nil, errors.New("cannot watch for a probe: this host's guests are simulated and have no network")
}

// reportNodes reports the status of simulated load balancer nodes and VPN servers. All of their targets are healthy.
func (n *Simulated) reportNodes() {
	var now []string
	for _, node := range n.cfg.Set.NATs() {
		if node.Balancer == nil && node.ClientVpn == nil {
			continue
		}
		s := &agentpb.NodeStatus{Id: node.Id, Targets: map[string]*agentpb.NodeStatus_Health{}}
		for _, g := range node.Balancer.GetGroups() {
			for _, t := range g.Targets {
				s.Targets[t.Id] = &agentpb.NodeStatus_Health{State: "healthy"}
			}
		}
		now = append(now, node.Interface.GetId())
		n.cfg.ReportNode(node.Interface.GetId(), s)
	}

	for _, eni := range n.nodes {
		if !slices.Contains(now, eni) {
			n.cfg.ReportNode(eni, nil)
		}
	}
	n.nodes = now
}
