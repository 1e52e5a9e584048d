package agent

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"strconv"

	"github.com/micacloud/mica/hostagent/boot"
	"github.com/micacloud/mica/hostagent/simdisk"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/proto/agentpb"
)

// simNetwork serves simulated guests: their taps are names in a table, so that boots go
// through the same steps as on a real host. As a kernel does, it keeps them when the agent
// ends: on the host's disk.
type simNetwork struct {
	a     *Agent
	wake  chan struct{}
	nodes []string // interfaces of the load balancers' nodes that were reported
}

func newSimNetwork() *simNetwork {
	return &simNetwork{wake: make(chan struct{}, 1)}
}

func (n *simNetwork) set(tap string, s boot.TapState) error {
	return n.a.cfg.Disk.Write(simdisk.Taps+tap, []byte(strconv.Itoa(int(s))))
}

// Apply implements boot.Network.
func (n *simNetwork) Apply(context.Context, *agentpb.Boot) error { return nil }

// Tap implements boot.Network.
func (n *simNetwork) Tap(_ context.Context, nic boot.NIC) (boot.TapState, error) {
	f, _ := n.a.cfg.Disk.Read(simdisk.Taps + nic.Tap)
	state, _ := strconv.Atoi(string(f.Content)) // none is absent
	return boot.TapState(state), nil
}

// CreateTap implements boot.Network.
func (n *simNetwork) CreateTap(_ context.Context, nic boot.NIC) error {
	return n.set(nic.Tap, boot.TapInHost)
}

// AttachTap implements boot.Network.
func (n *simNetwork) AttachTap(_ context.Context, nic boot.NIC) error {
	return n.set(nic.Tap, boot.TapAttached)
}

// RemoveTap implements boot.Network.
func (n *simNetwork) RemoveTap(_ context.Context, nic boot.NIC) error {
	return n.a.cfg.Disk.Remove(simdisk.Taps + nic.Tap)
}

func (n *simNetwork) changed() {
	select {
	case n.wake <- struct{}{}:
	default:
	}
}

// run says that NAT gateways are as they should be: nothing else here takes time.
func (n *simNetwork) run(ctx context.Context) {
	for {
		n.a.tellNATs(n.a.set.nats(), func(string, string) (bool, bool) { return true, true })
		n.tellNodes()
		select {
		case <-ctx.Done():
			return
		case <-n.wake:
		}
	}
}

func (n *simNetwork) leases(*agentpb.Boot) []string { return nil }

func (n *simNetwork) objects(context.Context, *agentpb.Boot) ([]kernel.Object, error) {
	return nil, nil
}

func (n *simNetwork) probe(context.Context, probe.Packet) (probe.Result, error) {
	return probe.Result{}, errors.New("this host's guests are simulated: it has no network to send a probe in")
}

func (n *simNetwork) dialFrom(context.Context, string, netip.AddrPort) (net.Conn, error) {
	return nil, errors.New("this host's guests are simulated: nothing can connect to them")
}

func (n *simNetwork) watch(context.Context, probe.Watch) (watching, error) {
	return nil, errors.New("this host's guests are simulated: it has no network to watch")
}
