// Package probe tests connectivity with a real packet, called a probe. Send sends the probe on behalf of a guest and
// reports what the firewall did with it. Start watches for the probe on the host that should receive it.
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

// Packet describes a probe.
type Packet struct {
	VPC, ENI    string     // the IDs of the sending network interface and its VPC
	Source      netip.Addr // one of the interface's addresses
	Destination netip.Addr
	Protocol    int      // TCP, UDP, ICMP or ICMPv6; ICMP sends an echo request
	SourcePort  int      // the first source port to try; ports that are in use are skipped
	Port        int      // the destination port
	Others      []string // the IDs of other VPCs that the probe may enter on this host
}

// Result is what the kernel did with a probe.
type Result struct {
	Unsent              string         // why the probe could not be sent; if set, the other fields are empty
	SourcePort          int            // the source port that was used; for ICMP, the echo request's ID
	Passed              []string       // the IDs of the VPCs whose firewalls let the probe pass
	DestinationAfterNAT netip.AddrPort // the destination after NAT in the sender's VPC
	Answered            bool           // a reply or a refusal came back
	Increased           []Counter      // the firewall counters that increased, in the order in which a packet passes their rules
}

// Counter identifies an iptables rule, or a chain's default verdict, whose packet counter increased during the probe.
// Rule is in the notation of iptables-save. Other traffic at the same time also increases counters.
type Counter struct{ VPC, Table, Rule string }

// The names of the two ends of the veth pair (a virtual cable) through which a probe is injected. bridgeEnd is attached
// to the subnet's bridge, and guestEnd stands in for the guest. Deleting bridgeEnd also deletes guestEnd.
const (
	bridgeEnd = "probe"
	guestEnd  = "probe-guest"
)

// How long Send waits at each stage.
const (
	linkUpTimeout  = 5 * time.Second // for the veth pair to come up
	verdictTimeout = time.Second     // for the firewall to pass the probe
	replyTimeout   = time.Second     // for a reply, after the firewall has passed the probe
)

// maxPortAttempts is how many source ports are tried to find an unused port.
const maxPortAttempts = 256

// bridgeEndFlags are the bridge's settings for bridgeEnd. Unlike a guest's own device (its tap), bridgeEnd may send
// from any MAC, and so from the guest's. The bridge does not learn MACs from it, so frames for the guest still go to
// the tap.
var bridgeEndFlags = []nlmsg.PortFlag{
	{Attr: nl.IFLA_BRPORT_LOCKED, On: 0},
	{Attr: nl.IFLA_BRPORT_LEARNING, On: 0},
	{Attr: nl.IFLA_BRPORT_UNICAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_MCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_BCAST_FLOOD, On: 0},
	{Attr: nl.IFLA_BRPORT_GUARD, On: 1},
}

// ErrNoInterface means that a probe's sending or receiving interface is not configured in the VPC on this host.
var ErrNoInterface = errors.New("the interface is not in any applied network plan")

// StepRunner is a function that calls change, which makes one change to the kernel. Send makes its changes through a
// StepRunner, so that its caller can log the description what.
type StepRunner func(what string, change func() error) error

// Send sends one packet as the interface's guest would, and reports what the firewall did with it. The packet enters
// the guest's bridge through a temporary device, so checks that apply only to the guest's own device, such as that of
// the source address, are not tested.
//
// n is the plan (the applied configuration) of the interface's VPC, and others are the plans of the VPCs in p.Others
// that exist on this host. These plans must not change during the call.
func Send(ctx context.Context, p Packet, n plan.Namespace, others []plan.Namespace, do StepRunner) (out Result, err error) {
	from, ok := interfaceOf(n, p.ENI)
	if !ok {
		return out, fmt.Errorf("probe from %s: %w", p.ENI, ErrNoInterface)
	}
	if !from.HasAddress(p.Source) {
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
	before, err := readCounters(ctx, family, watched)
	if err != nil {
		return out, err
	}
	if err := netns.In(n.Name, func() error { return injectAndWait(ctx, p, n, from, to, watched, do, &out) }); err != nil {
		return out, fmt.Errorf("probe from %s: %w", p.ENI, err)
	}

	after, err := readCounters(ctx, family, watched)
	for i, w := range watched {
		out.Increased = append(out.Increased, increasedCounters(w.VPCID, before[i], after[i])...)
	}
	return out, err
}

// interfaceOf returns the VPC's network interface with the given ID.
func interfaceOf(n plan.Namespace, id string) (plan.Interface, bool) {
	at := slices.IndexFunc(n.VPC.Interfaces, func(i plan.Interface) bool { return i.ID == id })
	if at < 0 {
		return plan.Interface{}, false
	}
	return n.VPC.Interfaces[at], true
}

// nextHop returns the destination MAC that the interface from would use for the address to: the MAC of that address if
// it is in the same subnet, or else the router's MAC. It returns nil for an unused address in the subnet, for which ARP
// would get no answer.
func nextHop(n plan.Namespace, from plan.Interface, to netip.Addr) net.HardwareAddr {
	if to.Is6() { // IPv6 packets always go through the router, even within a subnet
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

// injectAndWait creates the probe's veth pair, sends the packet to the MAC to, records the outcome in out, and removes
// the pair. watched lists the VPCs in which to look for the packet. It runs in the sender's VPC namespace.
func injectAndWait(ctx context.Context, p Packet, n plan.Namespace, from plan.Interface, to net.HardwareAddr, watched []plan.Namespace, do StepRunner, out *Result) (err error) {
	port, err := freePort(p)
	if err != nil {
		return err
	}
	p.SourcePort, out.SourcePort = port, port

	if err := removeLinks(); err != nil { // a killed agent may have left the veth pair behind
		return err
	}
	defer func() { err = errors.Join(err, removeLinks()) }()
	far, err := createLinks(ctx, plan.BridgeName(from.SubnetID), n.Name, do)
	if err != nil {
		return err
	}

	sights, done := make(chan conntrackEvent), make(chan struct{})
	w, err := watchConntrack(watchedNamespaces(watched), func(t tuple) bool { return t == p.tuple() }, func(s conntrackEvent) {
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
	return awaitOutcome(ctx, sights, n.VPCID, len(watched), out)
}

// freePort returns a source port, starting at p.SourcePort, with which the probe would not match a connection that the
// kernel already tracks.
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
	for n := range maxPortAttempts {
		p.SourcePort = first + n
		if p.SourcePort > 65535 {
			p.SourcePort -= 65536 - 1024
		}
		if !used[p.tuple()] {
			return p.SourcePort, nil
		}
	}
	return 0, fmt.Errorf("connections from %s to %s use all %d ports starting at %d", p.Source, p.Destination, maxPortAttempts, first)
}

// removeLinks deletes the probe's veth pair, if it exists.
func removeLinks() error {
	link, err := netlink.LinkByName(bridgeEnd)
	if errors.As(err, &netlink.LinkNotFoundError{}) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("find the bridge end of the probe link: %w", err)
	}
	return netlink.LinkDel(link)
}

// createLinks creates the probe's veth pair, attaches bridgeEnd to the bridge, and waits until both ends are up. It
// returns the device index of guestEnd.
func createLinks(ctx context.Context, bridgeName, namespace string, do StepRunner) (far int, err error) {
	bridge, err := netlink.LinkByName(bridgeName)
	if err != nil {
		return 0, fmt.Errorf("find the bridge %s: %w", bridgeName, err)
	}

	err = do("create link "+bridgeEnd+" in "+namespace, func() error {
		return netlink.LinkAdd(&netlink.Veth{
			LinkAttrs: netlink.LinkAttrs{Name: bridgeEnd, MTU: bridge.Attrs().MTU, TxQLen: 1000}, PeerName: guestEnd,
		})
	})
	if err != nil {
		return 0, err
	}

	near, err := netlink.LinkByName(bridgeEnd)
	if err != nil {
		return 0, fmt.Errorf("find the bridge end of the probe link: %w", err)
	}
	other, err := netlink.LinkByName(guestEnd)
	if err != nil {
		return 0, fmt.Errorf("find the guest end of the probe link: %w", err)
	}

	err = do("put "+bridgeEnd+" into "+bridgeName+" in "+namespace, func() error {
		if err := netlink.LinkSetMaster(near, bridge); err != nil {
			return err
		}
		// Set the flags while the device is still down. Otherwise the bridge could learn that the guest's MAC is behind
		// it.
		if err := nlmsg.SetPortFlags(near.Attrs().Index, bridgeEndFlags); err != nil {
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

	return other.Attrs().Index, awaitUp(ctx, bridgeEnd, guestEnd)
}

// awaitUp waits until the links are operational, because the kernel drops frames that are sent earlier.
func awaitUp(ctx context.Context, names ...string) error {
	ctx, cancel := context.WithTimeout(ctx, linkUpTimeout)
	defer cancel()
	for {
		up := 0
		for _, name := range names {
			l, err := netlink.LinkByName(name)
			if err != nil {
				return fmt.Errorf("find the link %s: %w", name, err)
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

// sendFrame sends a raw Ethernet frame from the device with the given index.
func sendFrame(link int, frame []byte) error {
	fd, err := unix.Socket(unix.AF_PACKET, unix.SOCK_RAW|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer unix.Close(fd)
	return unix.Sendto(fd, frame, 0, &unix.SockaddrLinklayer{Ifindex: link})
}
