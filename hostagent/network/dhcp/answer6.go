package dhcp

import (
	"encoding/binary"
	"net"
	"net/netip"
	"slices"

	"github.com/insomniacslk/dhcp/dhcpv6"
	"github.com/insomniacslk/dhcp/iana"
	"github.com/insomniacslk/dhcp/rfc1035label"
)

const (
	// maxAssociations limits the identity associations in a request, each of which needs an answer. An identity
	// association is DHCPv6's container for a set of addresses or prefixes. Clients send one or two.
	maxAssociations = 4
	// maxDUID is the greatest length in bytes of a DUID, the identifier of a DHCPv6 client or server (RFC 8415, section
	// 11.1).
	maxDUID = 130
	// maxSolicitInterval is the longest time, in seconds, that a client without an address waits before it asks again.
	// The default of an hour is too long, because the interface may get an address at any time.
	maxSolicitInterval = 60
)

// parseRequest6 parses a client's DHCPv6 message. It rejects relayed messages, and the messages that a server must
// discard according to RFC 8415, section 16.
func parseRequest6(payload []byte, server dhcpv6.DUID) (*dhcpv6.Message, bool) {
	m, err := dhcpv6.MessageFromBytes(payload)
	if err != nil {
		return nil, false
	}

	client, to := m.Options.ClientID(), m.Options.ServerID()
	associations := len(m.Options.IANA()) + len(m.Options.IAPD())
	if (to != nil && !server.Equal(to)) || (client != nil && len(client.ToBytes()) > maxDUID) || associations > maxAssociations {
		return nil, false
	}

	switch m.MessageType {
	case dhcpv6.MessageTypeSolicit, dhcpv6.MessageTypeConfirm, dhcpv6.MessageTypeRebind:
		return m, client != nil && to == nil
	case dhcpv6.MessageTypeRequest, dhcpv6.MessageTypeRenew, dhcpv6.MessageTypeRelease, dhcpv6.MessageTypeDecline:
		return m, client != nil && to != nil
	case dhcpv6.MessageTypeInformationRequest:
		return m, associations == 0
	}
	return nil, false
}

// answer6 returns the reply to a valid request (RFC 8415, section 18.3), or nil if there is none.
func answer6(req *dhcpv6.Message, g guest6, server dhcpv6.DUID) *dhcpv6.Message {
	rep := &dhcpv6.Message{MessageType: dhcpv6.MessageTypeReply, TransactionID: req.TransactionID}
	rep.AddOption(dhcpv6.OptServerID(server))
	if client := req.Options.ClientID(); client != nil {
		rep.AddOption(dhcpv6.OptClientID(client))
	}

	switch req.MessageType {
	// Nothing changes, because addresses are permanently assigned to the interface.
	case dhcpv6.MessageTypeRelease, dhcpv6.MessageTypeDecline:
		rep.AddOption(statusOption(iana.StatusSuccess, "done"))
		return rep
	case dhcpv6.MessageTypeConfirm:
		return confirm(req, rep, g)
	case dhcpv6.MessageTypeInformationRequest:
		rep.AddOption(dhcpv6.OptInformationRefreshTime(renewTime))
	case dhcpv6.MessageTypeSolicit:
		if req.GetOneOption(dhcpv6.OptionRapidCommit) != nil && len(g.addresses) > 0 {
			rep.AddOption(&dhcpv6.OptionGeneric{OptionCode: dhcpv6.OptionRapidCommit})
			break
		}
		// Offer addresses with the highest preference, 255, so that the client does not wait for other servers' offers.
		rep.MessageType = dhcpv6.MessageTypeAdvertise
		rep.AddOption(&dhcpv6.OptionGeneric{OptionCode: dhcpv6.OptionPreference, OptionData: []byte{255}})
	}

	addSettings(rep, g)
	addAssociations(req, rep, g)
	return rep
}

func statusOption(code iana.StatusCode, text string) dhcpv6.Option {
	return &dhcpv6.OptStatusCode{StatusCode: code, StatusMessage: text}
}

// confirm completes rep, the reply that tells a restarted client whether it may keep its addresses. It returns nil if
// the client names none. Each address must be the interface's own, and not merely in its subnet, because a guest that
// boots from an image of another guest has that guest's lease.
func confirm(req, rep *dhcpv6.Message, g guest6) *dhcpv6.Message {
	var held []netip.Addr
	for _, ia := range req.Options.IANA() {
		held = append(held, addressesIn(ia)...)
	}
	switch {
	case len(held) == 0:
		return nil
	case slices.ContainsFunc(held, func(a netip.Addr) bool { return !slices.Contains(g.addresses, a) }):
		rep.AddOption(statusOption(iana.StatusNotOnLink, "the address does not belong to this interface"))
	default:
		rep.AddOption(statusOption(iana.StatusSuccess, "the addresses belong to this interface"))
	}
	return rep
}

// addressesIn returns the addresses that a client lists in an identity association.
func addressesIn(ia *dhcpv6.OptIANA) (out []netip.Addr) {
	for _, o := range ia.Options.Addresses() {
		if a, ok := netip.AddrFromSlice(o.IPv6Addr); ok {
			out = append(out, a)
		}
	}
	return out
}

// addSettings adds all options other than addresses. Some clients replace their whole resolver configuration with the
// DHCPv6 options, so the search list is sent only together with DNS servers.
func addSettings(rep *dhcpv6.Message, g guest6) {
	if len(g.dns) > 0 {
		rep.AddOption(dhcpv6.OptDNS(g.dns...))
		if len(g.search) > 0 {
			rep.AddOption(dhcpv6.OptDomainSearchList(&rfc1035label.Labels{Labels: g.search}))
		}
	}
	for _, server := range g.ntp { // an option holds one server (RFC 5908)
		rep.AddOption(&dhcpv6.OptNTPServer{Suboptions: dhcpv6.Options{new(dhcpv6.NTPSuboptionSrvAddr(server))}})
	}
	rep.AddOption(&dhcpv6.OptionGeneric{OptionCode: dhcpv6.OptionSolMaxRT, OptionData: binary.BigEndian.AppendUint32(nil, maxSolicitInterval)})
}

// addAssociations answers each identity association in the request. The first association that asks for addresses
// (IANA) gets all of the interface's addresses that fit in a packet. As on EC2, requests for whole prefixes (IAPD) are
// refused: guests learn their prefixes from the instance metadata service.
func addAssociations(req, rep *dhcpv6.Message, g guest6) {
	for _, asked := range req.Options.IAPD() {
		ia := &dhcpv6.OptIAPD{IaId: asked.IaId}
		ia.Options.Add(statusOption(iana.StatusNoPrefixAvail, "prefixes are not delegated"))
		rep.AddOption(ia)
	}

	var first *dhcpv6.OptIANA
	for n, asked := range req.Options.IANA() {
		ia := &dhcpv6.OptIANA{IaId: asked.IaId}
		if n == 0 && len(g.addresses) > 0 {
			first, ia.T1, ia.T2 = ia, renewTime, rebindTime
		} else {
			ia.Options.Add(statusOption(iana.StatusNoAddrsAvail, "no address is assigned"))
		}
		rep.AddOption(ia)
	}

	const addressLen = 28 // the size of one address option
	room := (g.mtu - ip6HeaderLen - udpHeaderLen - len(rep.ToBytes())) / addressLen
	add := func(ia *dhcpv6.OptIANA, o *dhcpv6.OptIAAddress) {
		room--
		if room >= 0 {
			ia.Options.Add(o)
		}
	}
	if first != nil {
		for _, a := range g.addresses {
			add(first, &dhcpv6.OptIAAddress{IPv6Addr: net.IP(a.AsSlice()), PreferredLifetime: leaseTime, ValidLifetime: leaseTime})
		}
	}

	// In a renewal, also revoke the addresses that the interface no longer has.
	if req.MessageType != dhcpv6.MessageTypeRenew && req.MessageType != dhcpv6.MessageTypeRebind {
		return
	}
	answered := rep.Options.IANA()
	for n, asked := range req.Options.IANA() {
		for _, a := range addressesIn(asked) {
			if !slices.Contains(g.addresses, a) { // lifetimes of zero revoke the address
				add(answered[n], &dhcpv6.OptIAAddress{IPv6Addr: net.IP(a.AsSlice())})
			}
		}
	}
}
