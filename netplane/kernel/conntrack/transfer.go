package conntrack

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/vishvananda/netlink/nl"
	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/plan"
)

// MigratedFlow is a tracked connection of a migrating guest. It has what the destination host needs to recreate the
// conntrack entry, so that its firewall lets the connection continue.
type MigratedFlow struct {
	Protocol uint8          `json:"protocol"` // TCP or UDP
	From     netip.AddrPort `json:"from"`     // From and To are the addresses of the first packet
	To       netip.AddrPort `json:"to"`
	// ReplyFrom and ReplyTo are the addresses of replies. They differ from To and From if NAT applies.
	ReplyFrom netip.AddrPort `json:"reply_from"`
	ReplyTo   netip.AddrPort `json:"reply_to"`
	State     uint8          `json:"state,omitempty"` // the TCP state, in the kernel's numbering
	Status    uint32         `json:"status"`          // the kernel's status bits, such as "seen reply" and "assured"
	Seconds   uint32         `json:"seconds"`         // the time until the entry expires
	Mark      uint32         `json:"mark,omitempty"`  // the address of the load balancer that must get the replies, or 0
	// Labels are bits in the entry that record which guests' network interfaces have let the connection through their
	// firewall rules. A host with an earlier release of Mica sends none.
	Labels plan.State `json:"labels,omitzero"`
}

// Constants from linux/netfilter/nfnetlink_conntrack.h and nf_conntrack_common.h. Each cta constant is the type number
// of an attribute (a field) in a netlink message about a connection.
const (
	ctaNATSrc, ctaNATDst              = 6, 13 // the translation of the source, and of the destination
	ctaNATMinIP, ctaNATMaxIP          = 1, 2  // within a translation: the range of IPv4 addresses to use
	ctaNATMinIPv6, ctaNATMaxIPv6      = 4, 5  // the same for IPv6
	ctaNATProto                       = 3     // within a translation: holds the range of ports
	ctaPortMin, ctaPortMax            = 1, 2  // that range's first and last port
	ctaTCPFlagsOrig, ctaTCPFlagsReply = 4, 5  // the TCP tracking flags of each direction
	tcpLiberal                        = 0x08  // flag: do not check sequence numbers, because this host missed the handshake
)

// A Filter selects connections, and returns the labels that each selected connection keeps.
type Filter func(plan.Flow) (plan.State, bool)

// Export returns the TCP and UDP connections that filter selects, for Import on another host.
func Export(filter Filter) (out []MigratedFlow, err error) {
	list, err := List()
	for _, e := range list {
		if c, ok := e.MigratedFlow(); ok && c.applyFilter(filter) {
			out = append(out, c)
		}
	}
	return out, err
}

// Import adds the connections from another host that filter selects.
func Import(flows []MigratedFlow, filter Filter) error {
	var errs []error
	for _, c := range flows {
		if !c.valid() || !c.applyFilter(filter) {
			continue
		}
		if err := c.Restore(); err != nil {
			errs = append(errs, fmt.Errorf("transfer connection %v -> %v: %w", c.From, c.To, err))
		}
	}
	return errors.Join(errs...)
}

// MigratedFlow returns what is needed to recreate the entry. ok is false unless the protocol is TCP or UDP.
func (e Entry) MigratedFlow() (c MigratedFlow, ok bool) {
	c = MigratedFlow{
		Protocol: e.Orig.Protocol, From: e.Orig.Src, To: e.Orig.Dst, ReplyFrom: e.Reply.Src, ReplyTo: e.Reply.Dst,
		State: e.tcpState, Status: e.status, Seconds: e.timeoutSeconds, Mark: e.mark, Labels: e.State,
	}
	return c, c.valid()
}

// Restore adds the connection to the table. If the table has an entry for it, the two are merged.
func (c *MigratedFlow) Restore() error {
	merged := *c

	// Retry, because a packet can recreate the conflicting entry after merge has deleted it.
	for range 5 {
		_, err := merged.createRequest().Execute(unix.NETLINK_NETFILTER, 0)
		if !errors.Is(err, unix.EEXIST) {
			return err
		}

		if done, err := merged.merge(); done || err != nil {
			return err
		}
	}
	return errors.New("another entry with the same addresses keeps appearing")
}

// merge resolves a conflict with an existing entry for the same connection. If that entry's labels show that the
// connection's source or destination is a guest on this host, the entry has seen both directions. It stays, gains c's
// labels, and done is true.
//
// Any other entry is incomplete: it comes from a router that sees only one direction, or from a packet that arrived
// before the migrating guest. Such an entry is deleted, c gains its labels, and the caller must create the entry again.
func (c *MigratedFlow) merge() (done bool, err error) {
	// With translated addresses, only one of the two directions may match.
	existing, found, err := find(c.Protocol, c.From, c.To)
	sameDirection := existing.Orig.Src == c.From
	if err == nil && !found {
		existing, found, err = find(c.Protocol, c.ReplyFrom, c.ReplyTo)
		sameDirection = existing.Reply.Src == c.ReplyFrom
	}
	if err != nil || !found {
		return false, err
	}

	turned := func(s plan.State) plan.State {
		if sameDirection {
			return s
		}
		return s.Reversed()
	}

	if existing.State.AdmittedByEitherEnd() {
		if state := existing.State.Union(turned(c.Labels)); state != existing.State {
			return true, existing.SetState(state)
		}
		return true, nil
	}

	c.Labels = c.Labels.Union(turned(existing.State))
	return false, existing.Delete()
}

// applyFilter reports whether filter selects the connection, and sets the connection's labels. It never selects
// connections to a host's own services, such as instance metadata, because they cannot continue on another host.
func (c *MigratedFlow) applyFilter(filter Filter) (selected bool) {
	if c.To.Addr().IsLinkLocalUnicast() || plan.Services6.Contains(c.To.Addr()) {
		return false
	}

	c.Labels, selected = filter(plan.Flow{Src: c.From.Addr(), Dst: c.ReplyFrom.Addr(), State: c.Labels})
	return selected
}

// valid reports whether the connection is TCP or UDP, and all its addresses are of one IP version.
func (c *MigratedFlow) valid() bool {
	otherFamily := func(a netip.AddrPort) bool { return a.Addr().BitLen() != c.From.Addr().BitLen() }
	return (c.Protocol == unix.IPPROTO_TCP || c.Protocol == unix.IPPROTO_UDP) &&
		c.From.IsValid() && !slices.ContainsFunc([]netip.AddrPort{c.To, c.ReplyFrom, c.ReplyTo}, otherFamily)
}

// createRequest returns the netlink request that creates the connection's entry. The kernel expects both directions
// without NAT, and the translated addresses in separate attributes.
func (c *MigratedFlow) createRequest() *nl.NetlinkRequest {
	req := request(nl.IPCTNL_MSG_CT_NEW, unix.NLM_F_CREATE|unix.NLM_F_EXCL|unix.NLM_F_ACK, familyOf(c.From))
	req.AddData(tupleAttr(nl.CTA_TUPLE_ORIG, c.Protocol, c.From, c.To))
	req.AddData(tupleAttr(nl.CTA_TUPLE_REPLY, c.Protocol, c.To, c.From))

	if c.ReplyFrom != c.To {
		req.AddData(natAttr(ctaNATDst, c.ReplyFrom))
	}
	if c.ReplyTo != c.From {
		req.AddData(natAttr(ctaNATSrc, c.ReplyTo))
	}

	req.AddData(nl.NewRtAttr(nl.CTA_STATUS, be32(c.Status&(statusSeenReply|statusAssured)|statusConfirmed)))
	req.AddData(nl.NewRtAttr(nl.CTA_TIMEOUT, be32(max(c.Seconds, 1))))
	if c.Mark != 0 {
		req.AddData(nl.NewRtAttr(nl.CTA_MARK, be32(c.Mark)))
	}
	if c.Labels != (plan.State{}) {
		req.AddData(labelsAttr(c.Labels))
	}

	if c.Protocol == unix.IPPROTO_TCP {
		info := nl.NewRtAttr(nl.CTA_PROTOINFO|unix.NLA_F_NESTED, nil)
		tcp := info.AddRtAttr(nl.CTA_PROTOINFO_TCP|unix.NLA_F_NESTED, nil)
		tcp.AddRtAttr(ctaTCPState, []byte{c.State})
		tcp.AddRtAttr(ctaTCPFlagsOrig, []byte{tcpLiberal, tcpLiberal})
		tcp.AddRtAttr(ctaTCPFlagsReply, []byte{tcpLiberal, tcpLiberal})
		req.AddData(info)
	}
	return req
}

// tupleAttr returns the netlink attribute with the protocol, addresses and ports of one direction of a connection.
func tupleAttr(kind int, protocol uint8, from, to netip.AddrPort) *nl.RtAttr {
	t := nl.NewRtAttr(kind|unix.NLA_F_NESTED, nil)
	ip := t.AddRtAttr(nl.CTA_TUPLE_IP|unix.NLA_F_NESTED, nil)

	src, dst := nl.CTA_IP_V4_SRC, nl.CTA_IP_V4_DST
	if from.Addr().Is6() {
		src, dst = nl.CTA_IP_V6_SRC, nl.CTA_IP_V6_DST
	}
	ip.AddRtAttr(src, from.Addr().AsSlice())
	ip.AddRtAttr(dst, to.Addr().AsSlice())

	proto := t.AddRtAttr(nl.CTA_TUPLE_PROTO|unix.NLA_F_NESTED, nil)
	proto.AddRtAttr(nl.CTA_PROTO_NUM, []byte{protocol})
	proto.AddRtAttr(nl.CTA_PROTO_SRC_PORT, be16(from.Port()))
	proto.AddRtAttr(nl.CTA_PROTO_DST_PORT, be16(to.Port()))
	return t
}

// natAttr returns the netlink attribute that translates a connection's source or destination, as kind says, to one
// address and port.
func natAttr(kind int, to netip.AddrPort) *nl.RtAttr {
	n := nl.NewRtAttr(kind|unix.NLA_F_NESTED, nil)
	first, last := ctaNATMinIP, ctaNATMaxIP
	if to.Addr().Is6() {
		first, last = ctaNATMinIPv6, ctaNATMaxIPv6
	}
	n.AddRtAttr(first, to.Addr().AsSlice())
	n.AddRtAttr(last, to.Addr().AsSlice())

	p := n.AddRtAttr(ctaNATProto|unix.NLA_F_NESTED, nil)
	p.AddRtAttr(ctaPortMin, be16(to.Port()))
	p.AddRtAttr(ctaPortMax, be16(to.Port()))
	return n
}
