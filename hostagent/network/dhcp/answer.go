package dhcp

import (
	"net"
	"net/netip"
	"strings"

	"github.com/insomniacslk/dhcp/dhcpv4"

	"github.com/micacloud/mica/proto/agentpb"
)

// parseRequest parses a client's DHCP message. It rejects replies, relayed messages, and messages whose client hardware
// address is not the Ethernet address that sent the frame.
func parseRequest(f frame) (*dhcpv4.DHCPv4, bool) {
	m, err := dhcpv4.FromBytes(f.payload)
	if err != nil || m.OpCode != dhcpv4.OpcodeBootRequest || !m.GatewayIPAddr.IsUnspecified() ||
		len(m.ClientHWAddr) != 6 || m.ClientHWAddr.String() != f.srcMAC.String() {
		return nil, false
	}
	return m, true
}

// answer returns the reply to a request (RFC 2131, table 4), or nil if the request gets no reply.
func answer(req *dhcpv4.DHCPv4, g guest) *dhcpv4.DHCPv4 {
	forThisServer := req.ServerIdentifier() == nil || req.ServerIdentifier().Equal(toNetIP(g.router()))
	switch req.MessageType() {
	case dhcpv4.MessageTypeDiscover:
		return reply(req, g, dhcpv4.MessageTypeOffer)
	case dhcpv4.MessageTypeRequest:
		want := req.RequestedIPAddress()
		if want == nil {
			want = req.ClientIPAddr // a client that extends its lease sends its address in this field instead
		}
		switch {
		case !forThisServer:
			return nil // the client accepted another server's offer
		case want.Equal(toNetIP(g.ip)):
			return reply(req, g, dhcpv4.MessageTypeAck)
		default:
			return nak(req, g)
		}
	case dhcpv4.MessageTypeInform:
		if !forThisServer || !req.ClientIPAddr.Equal(toNetIP(g.ip)) {
			return nil
		}
		return reply(req, g, dhcpv4.MessageTypeAck)
	default:
		// RELEASE and DECLINE change nothing, because the address is permanently assigned to the interface.
		return nil
	}
}

// reply builds an OFFER or ACK with all of the guest's settings. The reply to an INFORM, which asks only for settings,
// has no address and no lease time.
func reply(req *dhcpv4.DHCPv4, g guest, kind dhcpv4.MessageType) *dhcpv4.DHCPv4 {
	rep := baseReply(req, g, kind)
	inform := req.MessageType() == dhcpv4.MessageTypeInform
	rep.ClientIPAddr = req.ClientIPAddr
	if kind == dhcpv4.MessageTypeOffer {
		rep.ClientIPAddr = net.IPv4zero.To4()
	}
	if !inform {
		rep.YourIPAddr = toNetIP(g.ip)
		rep.UpdateOption(dhcpv4.OptIPAddressLeaseTime(leaseTime))
		rep.UpdateOption(dhcpv4.OptRenewTimeValue(renewTime))
		rep.UpdateOption(dhcpv4.OptRebindingTimeValue(rebindTime))
	}

	rep.UpdateOption(dhcpv4.OptSubnetMask(net.CIDRMask(g.onLinkPrefix().Bits(), 32)))
	if !g.ipv6Only() {
		rep.UpdateOption(dhcpv4.OptRouter(toNetIP(g.router())))
	}
	rep.UpdateOption(dhcpv4.OptBroadcastAddress(broadcastAddress(g.onLinkPrefix())))

	var dns []net.IP
	for _, a := range g.dns {
		dns = append(dns, toNetIP(a))
	}
	if len(dns) > 0 {
		rep.UpdateOption(dhcpv4.OptDNS(dns...))
	}
	if g.domain != "" {
		rep.UpdateOption(dhcpv4.OptDomainName(g.domain))
	}

	if len(g.ntp) > 0 {
		rep.UpdateOption(dhcpv4.OptNTPServers(g.ntp...))
	}
	if len(g.netbios) > 0 {
		rep.UpdateOption(dhcpv4.OptNetBIOSNameServers(g.netbios...))
	}
	if g.netbiosNodeType > 0 {
		rep.UpdateOption(dhcpv4.Option{Code: dhcpv4.OptionNetBIOSOverTCPIPNodeType, Value: dhcpv4.OptionGeneric{Data: []byte{g.netbiosNodeType}}})
	}

	if g.hostName != "" {
		rep.UpdateOption(dhcpv4.OptHostName(g.hostName))
	}
	rep.UpdateOption(dhcpv4.Option{Code: dhcpv4.OptionInterfaceMTU, Value: dhcpv4.Uint16(g.mtu)})
	return rep
}

// nak builds the refusal for an address that does not belong to the interface.
func nak(req *dhcpv4.DHCPv4, g guest) *dhcpv4.DHCPv4 {
	rep := baseReply(req, g, dhcpv4.MessageTypeNak)
	rep.UpdateOption(dhcpv4.OptMessage("the address does not belong to this interface"))
	return rep
}

// baseReply returns a reply with the fields that all message types share.
func baseReply(req *dhcpv4.DHCPv4, g guest, kind dhcpv4.MessageType) *dhcpv4.DHCPv4 {
	zero := func() net.IP { return net.IPv4zero.To4() }
	rep := &dhcpv4.DHCPv4{
		OpCode: dhcpv4.OpcodeBootReply, HWType: req.HWType, ClientHWAddr: req.ClientHWAddr,
		TransactionID: req.TransactionID, Flags: req.Flags,
		ClientIPAddr: zero(), YourIPAddr: zero(), ServerIPAddr: zero(), GatewayIPAddr: zero(),
		Options: dhcpv4.Options{},
	}

	rep.UpdateOption(dhcpv4.OptMessageType(kind))
	rep.UpdateOption(dhcpv4.OptServerIdentifier(toNetIP(g.router())))
	// RFC 6842 requires a reply to repeat the client's identifier.
	if id := req.Options.Get(dhcpv4.OptionClientIdentifier); len(id) > 0 {
		rep.UpdateOption(dhcpv4.OptGeneric(dhcpv4.OptionClientIdentifier, id))
	}
	return rep
}

// isNewLease reports whether rep acknowledges a new lease rather than a renewal. In a renewal, the request already has
// the client's address.
func isNewLease(req, rep *dhcpv4.DHCPv4) bool {
	return rep.MessageType() == dhcpv4.MessageTypeAck && req.MessageType() == dhcpv4.MessageTypeRequest &&
		req.ClientIPAddr.IsUnspecified()
}

// replyFrame puts rep into a frame. It is broadcast if rep is a refusal, or if a client without an address asked for a
// broadcast (RFC 2131, section 4.1). Otherwise it goes directly to the guest.
func replyFrame(req, rep *dhcpv4.DHCPv4, g guest) frame {
	everyone := net.HardwareAddr{0xff, 0xff, 0xff, 0xff, 0xff, 0xff}
	f := frame{src: g.router(), dst: netip.AddrFrom4([4]byte{255, 255, 255, 255}), dstMAC: everyone, payload: rep.ToBytes()}
	switch {
	case rep.MessageType() == dhcpv4.MessageTypeNak:
	case !req.ClientIPAddr.IsUnspecified():
		f.dst, f.dstMAC = g.ip, g.mac
	case !req.IsBroadcast():
		f.dst, f.dstMAC = g.ip, g.mac
	}
	return f
}

// resolvers returns the IPv4 DNS servers from the VPC's DHCP options. If the control plane sent no options, it returns
// the VPC's own resolver.
func resolvers(vpc *agentpb.VPC) []netip.Addr {
	options := vpc.GetDhcp()
	if options == nil {
		return vpcResolver(vpc)
	}

	var out []netip.Addr
	for _, s := range options.GetDomainNameServers() {
		if a, err := netip.ParseAddr(s); err == nil && a.Is4() {
			out = append(out, a)
		} else if s == providedDNS {
			out = append(out, vpcResolver(vpc)...)
		}
	}
	return out
}

// ipv4Addresses parses a list and returns only its IPv4 addresses.
func ipv4Addresses(list []string) (out []net.IP) {
	for _, s := range list {
		if a, err := netip.ParseAddr(s); err == nil && a.Is4() {
			out = append(out, toNetIP(a))
		}
	}
	return out
}

// vpcResolver returns the address of the VPC's own DNS resolver as a list of one, or nil if the VPC has no valid CIDR
// block. As on EC2, it is the start of the first block plus two, such as 10.0.0.2.
func vpcResolver(vpc *agentpb.VPC) []netip.Addr {
	if len(vpc.GetCidrs()) == 0 {
		return nil
	}
	p, err := netip.ParsePrefix(vpc.GetCidrs()[0])
	if err != nil {
		return nil
	}
	return []netip.Addr{p.Masked().Addr().Next().Next()}
}

// shortHostName returns the host name, without the domain, for the guest b at the address ip. That is the VPC's DNS
// name for ip if there is one, and otherwise the instance's own host name. An instance that is named after its ID
// always uses that name at its primary address.
//
// The result is "" unless the name has only letters, digits and dashes, because DHCP client scripts in guests are known
// to use it unchecked.
func shortHostName(vpc *agentpb.VPC, ip netip.Addr, b *agentpb.Boot) string {
	name := b.GetMetadata().GetHostname()
	all := b.GetInterfaces()
	byResource := strings.HasPrefix(name, b.GetInstanceId()+".") && len(all) > 0 && all[0].GetPrivateIp() == ip.String()
	for _, n := range vpc.GetNames() {
		if n.GetIp() == ip.String() && n.GetHost() != "" && !byResource {
			name = n.GetHost()
		}
	}

	label, _, _ := strings.Cut(name, ".")
	label = strings.ToLower(label)
	if len(label) > 63 || strings.Trim(label, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
		return ""
	}
	return label
}

func toNetIP(a netip.Addr) net.IP { return net.IP(a.AsSlice()) }

// broadcastAddress returns the last address of an IPv4 prefix.
func broadcastAddress(p netip.Prefix) net.IP {
	b := p.Masked().Addr().As4()
	for i := range b {
		b[i] |= ^net.CIDRMask(p.Bits(), 32)[i]
	}
	return net.IP(b[:])
}
