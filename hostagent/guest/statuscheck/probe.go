package statuscheck

import (
	"bytes"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// maxFrames is how many frames are read from an interface in one probe, so that a guest cannot keep the host busy.
	maxFrames = 32
	// maxLearned is how many IP addresses are remembered and probed for an interface on a physical LAN. Mica does not
	// assign these addresses, so it learns them from the guest's frames.
	maxLearned = 4
)

// The source addresses of probes on a physical LAN, where the router's address is unknown. They belong to no machine:
// the IPv4 address is among the first 256 link-local addresses, which RFC 3927 reserves. The source 0.0.0.0 is avoided,
// because a guest that is just configuring its address would take the request for an address conflict.
var (
	lanSourceIPv4 = netip.MustParseAddr("169.254.0.254")
	lanSourceIPv6 = netip.MustParseAddr("fe80::f86d:69ff:fe63:6101")
)

// Network has what probes need to know about the host's network. It is not used for simulated guests.
type Network struct {
	Prefix string // the prefix of the names of network namespaces and taps
	// VPC returns the VPC with the given ID, or nil if this host does not have it.
	VPC func(id string) *agentpb.VPC
	// LANPort returns how an interface is connected to a physical LAN, including its bridge, or false if that is not
	// set up yet.
	LANPort func(eni string) (plan.LANPort, bool)
	Log     *slog.Logger
}

// NewProbe returns a probe that sends requests to a guest through its taps, which are the host's ends of its
// interfaces.
func (n Network) NewProbe() Probe { return &tapProbe{network: n} }

// tapProbe probes a guest on each of its interfaces. Many guests configure only some of them, so one answer is enough.
type tapProbe struct {
	network    Network
	interfaces []*interfaceProbe // one for each interface with an open socket
}

// interfaceProbe is the socket and state with which one of a guest's network interfaces is probed.
type interfaceProbe struct {
	id     string           // the interface's ID
	socket socket           // on the interface's tap
	source probeSource      // the addresses from which the requests are sent
	mac    net.HardwareAddr // the MAC address of the guest's interface
	// learned has the addresses that the guest has used on a LAN, the latest first.
	learned []netip.Addr
	// hasAnswered means that the guest has answered a request on this interface before, so silence indicates a failure.
	hasAnswered bool
}

// Ask returns what the replies to the earlier requests say about the guest, and sends new requests on each interface.
func (p *tapProbe) Ask(b *agentpb.Boot) Reply {
	p.interfaces = slices.DeleteFunc(p.interfaces, func(o *interfaceProbe) bool {
		gone := !slices.ContainsFunc(b.Interfaces, func(i *agentpb.Interface) bool { return i.Id == o.id })
		if gone {
			o.socket.close()
		}
		return gone
	})

	var heard, failed, proven, onLAN bool
	for _, i := range b.Interfaces {
		o, err := p.probeFor(i)
		if err == nil {
			heard = o.readFrames(i) || heard
			err = o.sendRequests(i)
		}
		if err != nil {
			p.network.Log.Debug("cannot probe a guest", "instance_id", b.InstanceId, "interface", i.Id, "err", err)
			p.drop(i.Id)
			failed = true
			continue
		}

		proven = proven || o.hasAnswered
		onLAN = onLAN || i.Lan != nil
	}

	switch {
	case heard:
		return Answered
	case proven:
		return Silent
	case failed:
		return Failed
	case onLAN:
		return Unheard
	}
	return Silent
}

// Close implements Probe.
func (p *tapProbe) Close() {
	for _, o := range p.interfaces {
		o.socket.close()
	}
	p.interfaces = nil
}

// probeFor returns an interface's probe, and opens its socket if necessary.
func (p *tapProbe) probeFor(i *agentpb.Interface) (*interfaceProbe, error) {
	if at := slices.IndexFunc(p.interfaces, func(o *interfaceProbe) bool { return o.id == i.Id }); at >= 0 {
		return p.interfaces[at], nil
	}

	mac, err := net.ParseMAC(i.Mac)
	if err != nil {
		return nil, err
	}

	namespace, askerOf := plan.NamespaceName(p.network.Prefix, i.VpcId), p.network.routerSource
	if i.Lan != nil {
		namespace, askerOf = plan.LANNamespaceName(p.network.Prefix), p.network.lanSource
	}
	o := &interfaceProbe{id: i.Id, mac: mac}
	if o.source, err = askerOf(i); err != nil {
		return nil, err
	}

	o.socket, err = openSocket(namespace, plan.TapName(p.network.Prefix, i.Id), i.Lan != nil)
	if err != nil {
		return nil, err
	}
	p.interfaces = append(p.interfaces, o)
	return o, nil
}

// drop closes and forgets an interface's probe. If the tap was deleted and created again, the next Ask then opens the
// new tap.
func (p *tapProbe) drop(id string) {
	if at := slices.IndexFunc(p.interfaces, func(o *interfaceProbe) bool { return o.id == id }); at >= 0 {
		p.interfaces[at].socket.close()
		p.interfaces = slices.Delete(p.interfaces, at, at+1)
	}
}

// routerSource returns the addresses of the subnet's router, as the source of probes. The guest already knows the
// router, so the requests add no entry to its ARP or neighbour cache.
func (n Network) routerSource(i *agentpb.Interface) (probeSource, error) {
	for _, s := range n.VPC(i.VpcId).AllSubnets() {
		if s.Id != i.SubnetId {
			continue
		}
		block, err := netip.ParsePrefix(s.Cidr)
		if err != nil {
			return probeSource{}, err
		}
		router := probeSource{mac: plan.RouterMAC(i.VpcId), ipv4: block.Masked().Addr().Next(), ipv6: plan.RouterLinkLocal}

		// Prefer the router's global IPv6 address. The kernel does not have the router's link-local address configured
		// in the VPC's network namespace, and would answer each reply to it with an ICMP error. The link-local address
		// is only the fallback for a subnet that gets its IPv6 block while the guest runs.
		if block6, err := netip.ParsePrefix(s.Ipv6Cidr); err == nil {
			router.ipv6 = block6.Masked().Addr().Next()
		}
		return router, nil
	}

	return probeSource{}, fmt.Errorf("the subnet %s is not assigned to this host", i.SubnetId)
}

// lanSource returns the source addresses of probes for an interface on a LAN. The MAC address is that of the
// interface's bridge, so that the bridge takes the replies itself and does not flood them to the LAN.
func (n Network) lanSource(i *agentpb.Interface) (probeSource, error) {
	port, planned := n.LANPort(i.Id)
	if !planned {
		return probeSource{}, fmt.Errorf("%s has no bridge yet", i.Id)
	}
	return probeSource{mac: port.Bridge.MAC, ipv4: lanSourceIPv4, ipv6: lanSourceIPv6}, nil
}

// readFrames reads the frames that arrived since the previous probe, and reports whether they show that the guest is
// alive. That takes a reply to a probe or, on a LAN, any frame in which the guest claims an IP address.
func (o *interfaceProbe) readFrames(i *agentpb.Interface) (heard bool) {
	var buffer [headersLength]byte
	for range maxFrames {
		frame := o.socket.receive(buffer[:])
		if frame == nil {
			break
		}
		c, ok := parseClaim(frame)
		if !ok {
			continue
		}

		if c.answers(o.source) {
			heard, o.hasAnswered = true, true
		}
		if i.Lan != nil {
			heard = true
			o.learn(c)
		}
	}
	return heard
}

// learn remembers an address that the guest uses on a LAN. It ignores frames from other MAC addresses, which come from
// the guest's containers.
func (o *interfaceProbe) learn(c claim) {
	if !bytes.Equal(c.from, o.mac) {
		return
	}

	others := slices.DeleteFunc(o.learned, func(a netip.Addr) bool { return a == c.address })
	o.learned = slices.Insert(others[:min(len(others), maxLearned-1)], 0, c.address)
}

// sendRequests sends a request for each address that the guest should have. On a LAN where no address is known yet, it
// only checks that the tap still exists.
func (o *interfaceProbe) sendRequests(i *agentpb.Interface) error {
	targets := o.learned
	if i.Lan == nil {
		targets = assignedAddresses(i)
	} else if len(targets) == 0 {
		return o.socket.checkLink()
	}

	for _, target := range targets {
		if err := o.socket.send(o.source.request(o.mac, target)); err != nil {
			return err
		}
	}
	return nil
}

// assignedAddresses returns the interface's primary IPv4 address and its first IPv6 address. Both are probed, because
// in an IPv6-only subnet the IPv4 address is link-local, and a guest may not configure it.
func assignedAddresses(i *agentpb.Interface) (addresses []netip.Addr) {
	if a, err := netip.ParseAddr(i.PrivateIp); err == nil {
		addresses = append(addresses, a)
	}
	if len(i.Ipv6Addresses) > 0 {
		if a, err := netip.ParseAddr(i.Ipv6Addresses[0]); err == nil {
			addresses = append(addresses, a)
		}
	}
	return addresses
}
