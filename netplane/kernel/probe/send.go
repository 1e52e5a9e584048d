// Package probe sends one real packet in a guest's place, and watches what the kernel does with it, on
// the host that sends it (Send) and on the one that is to receive it (Start).
package probe

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"time"

	"github.com/vishvananda/netlink"
	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/netplane/kernel/conntrack"
	"github.com/micacloud/mica/netplane/kernel/internal/nlmsg"
	"github.com/micacloud/mica/netplane/kernel/netns"
	"github.com/micacloud/mica/netplane/plan"
)

// Packet is a probe: a packet to be sent in an interface's place.
type Packet struct {
	VPC, ENI    string
	Source      netip.Addr // one of the interface's
	Destination netip.Addr
	Protocol    int // TCP, UDP, or ICMP or ICMPv6, which is an echo request
	SourcePort  int // the first one to try; one that is in use is passed over
	Port        int
	Others      []string // further VPCs that it may come to on this host
}

// Result is what the kernel did with a probe.
type Result struct {
	Unsent     string         // why there is no such packet; nothing else is said then
	SourcePort int            // ICMP: the echo's id
	Passed     []string       // the VPCs whose filters let it pass
	Reached    netip.AddrPort // where it went, after the address translation of its own VPC
	Answered   bool           // something came back
	Moved      []Counter      // in the order in which a packet meets them
}

// Counter is a rule, or a chain's policy, that counted packets meanwhile: the probe, and
// whatever else passed at that time.
type Counter struct{ VPC, Table, Rule string }

// The probe's veth pair. One end is a port of the subnet's bridge. The other has no name
// of ours: it goes with the first.
const (
	nearLink = "probe"
	farLink  = "probe-guest"
)

// How long is waited: for the links to be up, for a verdict, for an answer.
const (
	waitUp      = 5 * time.Second
	waitVerdict = time.Second
	waitAnswer  = time.Second
)

// sourcePorts is how many source ports are tried for one that nobody uses.
const sourcePorts = 256

// portFlags are a tap's except the lock: the bridge's one entry for the guest's MAC
// remains its tap's, and what is sent to it goes there. Nothing is learned nor flooded.
var portFlags = []nlmsg.PortFlag{
	{Attr: nl.IFLA_BRPORT_LOCKED, On: 0},
	{Attr: nl.IFLA_BRPORT_LEARNING, On: 0},
	{Attr: nl.IFLA_BRPORT_UNICAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_MCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_BCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_GUARD, On: 1},
}

// ErrNoInterface means that a probe is from or to an interface that the VPC's plan does not have.
var ErrNoInterface = errors.New("the interface is not in any applied network plan")

// Do makes one change to the kernel, and lets its caller note what that was.
type Do func(what string, change func() error) error

// Send sends one packet as an interface's guest would, from a port of its own beside the
// guest's, and reports what the filters did with it. What is checked at taps alone, such as
// whether the guest may use its address, is not tested. n is the interface's VPC, and others are
// those of p.Others that this host has. Their plans must stay in force meanwhile.
func Send(ctx context.Context, p Packet, n plan.Namespace, others []plan.Namespace, do Do) (out Result, err error) {
	from, ok := interfaceOf(n, p.ENI)
	if !ok {
		return out, fmt.Errorf("probe from %s: %w", p.ENI, ErrNoInterface)
	}
	if !from.Has(p.Source) {
		return out, fmt.Errorf("probe from %s: the interface does not have the address %s", p.ENI, p.Source)
	}
	family := plan.FamilyOf(p.Source)
	if family != plan.FamilyOf(p.Destination) {
		return out, fmt.Errorf("probe from %s: %s and %s are not of the same IP version", p.ENI, p.Source, p.Destination)
	}
	p.Protocol = protocolTo(p.Destination, p.Protocol)
	to := nextHop(n, from, p.Destination)
	if to == nil {
		out.Unsent = fmt.Sprintf("a guest in %s gets no ARP reply for %s", from.SubnetID, p.Destination)
		return out, nil
	}
	watched := append([]plan.Namespace{n}, others...)
	before, err := countersOf(ctx, family, watched)
	if err != nil {
		return out, err
	}
	if err := netns.In(n.Name, func() error { return send(ctx, p, n, from, to, watched, do, &out) }); err != nil {
		return out, fmt.Errorf("probe from %s: %w", p.ENI, err)
	}
	after, err := countersOf(ctx, family, watched)
	for i, w := range watched {
		out.Moved = append(out.Moved, movedCounters(w.VPCID, before[i], after[i])...)
	}
	return out, err
}

func interfaceOf(n plan.Namespace, id string) (plan.Interface, bool) {
	at := slices.IndexFunc(n.VPC.Interfaces, func(i plan.Interface) bool { return i.ID == id })
	if at < 0 {
		return plan.Interface{}, false
	}
	return n.VPC.Interfaces[at], true
}

// nextHop is the MAC that a guest would send to: the neighbour's that has the address,
// the router's, or nil where nobody answers.
func nextHop(n plan.Namespace, from plan.Interface, to netip.Addr) net.HardwareAddr {
	if to.Is6() { // always routed
		return plan.RouterMAC(n.VPCID)
	}
	bridge := plan.BridgeName(from.SubnetID)
	for _, nb := range n.Neighbours {
		if nb.Link == bridge && nb.IP == to {
			return nb.MAC
		}
	}
	s := n.VPC.Subnets[slices.IndexFunc(n.VPC.Subnets, func(s plan.Subnet) bool { return s.ID == from.SubnetID })]
	own := slices.ContainsFunc(n.Addresses, func(a plan.Address) bool { return a.Prefix.Addr() == to })
	if s.CIDR.Contains(to) && !own {
		return nil
	}
	return n.Links[slices.IndexFunc(n.Links, func(l plan.Link) bool { return l.Name == bridge })].MAC
}

// send makes the port, sends the packet, waits for what becomes of it and takes the port
// away. It runs in the namespace.
func send(ctx context.Context, p Packet, n plan.Namespace, from plan.Interface, to net.HardwareAddr, watched []plan.Namespace, do Do, out *Result) (err error) {
	port, err := freePort(p)
	if err != nil {
		return err
	}
	p.SourcePort, out.SourcePort = port, port
	if err := removeLinks(); err != nil { // of an agent that was killed
		return err
	}
	defer func() { err = errors.Join(err, removeLinks()) }()
	far, err := makeLinks(ctx, plan.BridgeName(from.SubnetID), n.Name, do)
	if err != nil {
		return err
	}
	sights, done := make(chan sight), make(chan struct{})
	w, err := watchTracked(placesOf(watched), func(t tuple) bool { return t == p.tuple() }, func(s sight) {
		select {
		case sights <- s:
		case <-done:
		}
	})
	if err != nil {
		return err
	}
	defer w.close()
	defer close(done)
	err = do(fmt.Sprintf("send a probe from %s to %s in %s", p.tuple().src, netip.AddrPortFrom(p.Destination, uint16(p.Port)), n.Name), func() error {
		return sendFrame(far, p.frame(to, from.MAC))
	})
	if err != nil {
		return err
	}
	return await(ctx, sights, n.VPCID, len(watched), out)
}

// freePort is a source port with which no connection to the destination is tracked.
func freePort(p Packet) (int, error) {
	list, err := conntrack.List()
	if err != nil {
		return 0, err
	}
	used := map[tuple]bool{}
	for _, e := range list {
		used[tupleOf(e.Orig)] = true
	}
	first := max(p.SourcePort, 1024)
	for n := range sourcePorts {
		p.SourcePort = first + n
		if p.SourcePort > 65535 {
			p.SourcePort -= 65536 - 1024
		}
		if !used[p.tuple()] {
			return p.SourcePort, nil
		}
	}
	return 0, fmt.Errorf("connections from %s to %s use all %d ports starting at %d", p.Source, p.Destination, sourcePorts, first)
}

// removeLinks takes the pair away, if it is there.
func removeLinks() error {
	link, err := netlink.LinkByName(nearLink)
	if errors.As(err, &netlink.LinkNotFoundError{}) {
		return nil
	}
	if err != nil {
		return err
	}
	return netlink.LinkDel(link)
}

// makeLinks makes the pair, one end a port of the bridge, and returns the other's index
// once both carry.
func makeLinks(ctx context.Context, bridgeName, namespace string, do Do) (far int, err error) {
	bridge, err := netlink.LinkByName(bridgeName)
	if err != nil {
		return 0, err
	}
	err = do("create link "+nearLink+" in "+namespace, func() error {
		return netlink.LinkAdd(&netlink.Veth{
			LinkAttrs: netlink.LinkAttrs{Name: nearLink, MTU: bridge.Attrs().MTU, TxQLen: 1000}, PeerName: farLink,
		})
	})
	if err != nil {
		return 0, err
	}
	near, err := netlink.LinkByName(nearLink)
	if err != nil {
		return 0, err
	}
	other, err := netlink.LinkByName(farLink)
	if err != nil {
		return 0, err
	}
	err = do("put "+nearLink+" into "+bridgeName+" in "+namespace, func() error {
		if err := netlink.LinkSetMaster(near, bridge); err != nil {
			return err
		}
		// While it is down: one that is up would learn the guest's MAC.
		if err := nlmsg.SetPortFlags(near.Attrs().Index, portFlags); err != nil {
			return err
		}
		if err := netlink.LinkSetUp(other); err != nil {
			return err
		}
		return netlink.LinkSetUp(near)
	})
	if err != nil {
		return 0, err
	}
	return other.Attrs().Index, awaitUp(ctx, nearLink, farLink)
}

// awaitUp waits until links carry: the kernel drops what is sent before.
func awaitUp(ctx context.Context, names ...string) error {
	ctx, cancel := context.WithTimeout(ctx, waitUp)
	defer cancel()
	for {
		up := 0
		for _, name := range names {
			l, err := netlink.LinkByName(name)
			if err != nil {
				return err
			}
			if l.Attrs().OperState == netlink.OperUp {
				up++
			}
		}
		if up == len(names) {
			return nil
		}
		if !backoff.Sleep(ctx, 10*time.Millisecond) {
			return fmt.Errorf("links %q did not come up: %w", names, ctx.Err())
		}
	}
}

func sendFrame(link int, frame []byte) error {
	fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer unix.Close(fd)
	return unix.Sendto(fd, frame, 0, &unix.SockaddrLinklayer{Ifindex: link})
}
