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

// Simulated is the network of a simulated host. It creates no real tap devices (a guest's virtual network devices), but
// stores the state of each in a file, so that simulated guests go through the same boot steps as real guests. The files
// are on the host's simulated disk, so they survive an agent restart as real devices do.
type Simulated struct {
	cfg                Config
	wake               chan struct{} // tells Run that the assignments have changed
	reportedInterfaces []string      // the IDs of the router boxes, and of the interfaces of load balancers and VPN servers, whose status was last reported
}

// NewSimulated returns the network of a simulated host, which stores its state on cfg.Disk.
func NewSimulated(cfg Config) *Simulated {
	return &Simulated{cfg: cfg, wake: make(chan struct{}, 1)}
}

func (n *Simulated) setTapState(tap string, s boot.TapState) error {
	return n.cfg.Disk.Write(simdisk.Taps+tap, []byte(strconv.Itoa(int(s))))
}

// Apply does nothing, because a simulated guest needs no network setup.
func (n *Simulated) Apply(context.Context, *agentpb.Boot) error { return nil }

// Tap returns the stored state of an interface's tap device.
func (n *Simulated) Tap(_ context.Context, nic boot.NIC) (boot.TapState, error) {
	f, _ := n.cfg.Disk.Read(simdisk.Taps + nic.Tap)
	state, _ := strconv.Atoi(string(f.Content)) // a missing file gives 0, which is TapAbsent
	return boot.TapState(state), nil
}

// CreateTap stores that an interface's tap device exists, but is not yet connected to its VPC.
func (n *Simulated) CreateTap(_ context.Context, nic boot.NIC) error {
	return n.setTapState(nic.Tap, boot.TapInHost)
}

// AttachTap stores that an interface's tap device is connected to its VPC.
func (n *Simulated) AttachTap(_ context.Context, nic boot.NIC) error {
	return n.setTapState(nic.Tap, boot.TapAttached)
}

// RemoveTap deletes the stored state of an interface's tap device.
func (n *Simulated) RemoveTap(_ context.Context, nic boot.NIC) error {
	return n.cfg.Disk.Remove(simdisk.Taps + nic.Tap)
}

// Changed tells Run that the assignments, the desired state from the control plane, have changed.
func (n *Simulated) Changed() {
	select {
	case n.wake <- struct{}{}:
	default:
	}
}

// Run reports all NAT gateways, load balancers and VPN servers as ready after each change, until ctx ends.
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

// Answers reports whether a guest answers ARP requests on an interface. A simulated guest always does.
func (n *Simulated) Answers(context.Context, *agentpb.Interface) (bool, error) { return true, nil }

// Objects returns nil, because a simulated host has no devices or firewall rules to list.
func (n *Simulated) Objects(context.Context, *agentpb.Boot) ([]kernel.Object, error) {
	return nil, nil
}

// Probe would send a test packet from a guest's interface. It fails, because simulated guests have no network.
func (n *Simulated) Probe(context.Context, probe.Packet) (probe.Result, error) {
	return probe.Result{}, errors.New("cannot send a probe: this host's guests are simulated and have no network")
}

// DialFrom would connect to a guest. It fails, because simulated guests have no network.
func (n *Simulated) DialFrom(context.Context, string, netip.AddrPort) (net.Conn, error) {
	return nil, errors.New("cannot connect: this host's guests are simulated and have no network")
}

// Watch would wait for a test packet. It fails, because simulated guests have no network.
func (n *Simulated) Watch(context.Context, probe.Watch) (ProbeWatch, error) {
	return nil, errors.New("cannot watch for a probe: this host's guests are simulated and have no network")
}

// reportNodes tells the control plane that this host's load balancers and VPN servers (its nodes) work, and that all
// load balancer targets are healthy. It withdraws the status of nodes that no longer exist.
func (n *Simulated) reportNodes() {
	now := n.reportBoxes()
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

	for _, eni := range n.reportedInterfaces {
		if !slices.Contains(now, eni) {
			n.cfg.ReportNode(eni, nil)
		}
	}
	n.reportedInterfaces = now
}
