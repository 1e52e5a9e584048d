package dhcp

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"strings"
	"syscall"
	"time"

	"github.com/insomniacslk/dhcp/dhcpv6"
	"github.com/insomniacslk/dhcp/iana"
	"github.com/mdlayher/packet"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

// changeCheckInterval is how often the guests' interfaces are checked for changes that need a router advertisement.
const changeCheckInterval = 2 * time.Second

// Segment6 is a segment (a subnet's bridge, or virtual switch) whose subnet has an IPv6 block.
type Segment6 struct {
	Segment
	CIDR   netip.Prefix // the subnet's IPv6 block
	Router netip.Addr   // the router's link-local address; the same on all hosts, because migrating guests keep their routes
}

// router6 acts as the IPv6 router and DHCPv6 server of one segment.
type router6 struct {
	*Server
	seg Segment6
	mac net.HardwareAddr // the router's MAC address
}

// Serve6 sends router advertisements and answers DHCPv6 on a segment, until its socket fails or ctx ends. In the latter
// case it returns nil. Every frame is addressed to one guest's MAC, because Mica's bridges do not flood multicast
// frames to all ports.
func (s *Server) Serve6(ctx context.Context, seg Segment6) error {
	filter, err := bpf.Assemble(filter6)
	if err != nil {
		return err
	}

	var conn *packet.Conn
	var bridge *net.Interface
	err = s.cfg.InNamespace(seg.VPCID, func() (err error) {
		if bridge, err = net.InterfaceByName(seg.Device); err == nil {
			conn, err = packet.Listen(bridge, packet.Raw, unix.ETH_P_IPV6, &packet.Config{Filter: filter})
		}
		return err
	})
	if err != nil {
		return fmt.Errorf("listen for DHCPv6 on %s in %s: %w", seg.Device, seg.VPCID, err)
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()

	err = router6{s, seg, bridge.HardwareAddr}.loop(conn, bridge)
	if ctx.Err() == nil {
		return fmt.Errorf("answer DHCPv6 on %s in %s: %w", seg.Device, seg.VPCID, err)
	}
	return nil
}

// loop answers requests and sends periodic router advertisements, until the socket fails or the bridge is gone.
func (l router6) loop(conn *packet.Conn, bridge *net.Interface) error {
	send := func(f frame6, kind string) {
		if _, err := conn.WriteTo(f.bytes(), &packet.Addr{HardwareAddr: f.dstMAC}); err != nil {
			l.cfg.Log.Debug("cannot send to a guest", "type", kind, "vpc_id", l.seg.VPCID, "err", err) // its bridge may be down
			return
		}
		l.cfg.Answered(kind)
	}

	var unsolicited schedule
	var nextChangeCheck, nextBridgeCheck time.Time
	for buf := make([]byte, 2048); ; {
		if now := time.Now(); !now.Before(nextChangeCheck) {
			if now.After(nextBridgeCheck) {
				if err := l.checkBridge(l.seg.Segment, bridge); err != nil {
					return err
				}
				nextBridgeCheck = now.Add(bridgeCheckInterval)
			}
			for _, g := range unsolicited.due(l.guests(), now) {
				send(l.advertisementFrame(g), kindAdvertisement)
			}
			nextChangeCheck = now.Add(changeCheckInterval)
			_ = conn.SetReadDeadline(nextChangeCheck) // this fails only on a closed socket, which the read reports
		}

		switch n, _, err := conn.ReadFrom(buf); {
		case err == nil:
			if out, kind := l.respond(buf[:n]); kind != "" {
				send(out, kind)
			}
		case !errors.Is(err, syscall.ENETDOWN) && !errors.Is(err, os.ErrDeadlineExceeded):
			return err
		}
	}
}

// guests returns the interfaces of this host's guests that are attached to the segment.
func (l router6) guests() (out []guest6) {
	for _, b := range l.cfg.Boots(l.seg.VPCID) {
		out = append(out, l.interfacesOf(b, l.seg)...)
	}
	return out
}

// kindAdvertisement is what Config.Answered is called with for a router advertisement.
const kindAdvertisement = "ROUTER-ADVERTISEMENT"

// advertisementFrame returns the frame with an interface's router advertisement. The IP destination is a multicast
// address, as usual, but the Ethernet destination is only that interface (RFC 6085).
func (l router6) advertisementFrame(g guest6) frame6 {
	return frame6{
		srcMAC: l.mac, dstMAC: g.mac, src: l.seg.Router, dst: netip.IPv6LinkLocalAllNodes(),
		protocol: unix.IPPROTO_ICMPV6, hops: onLinkHops, body: advertisement(g, l.mac),
	}
}

// respond returns the reply to a guest's frame and the reply's type, which is empty if there is no reply. Invalid
// frames are not logged, because a guest can send anything. The client is identified by its MAC address, not by its
// DHCPv6 identifier (DUID).
func (l router6) respond(b []byte) (out frame6, kind string) {
	f, ok := parseFrame6(b)
	if !ok {
		return out, ""
	}

	g, ok := l.lookup6(l.seg, f.srcMAC)
	if !ok || !l.allow(l.seg.Segment, f.srcMAC) {
		return out, ""
	}

	if f.solicitsRouter() {
		return l.advertisementFrame(g), kindAdvertisement
	}

	payload, ok := f.dhcpPayload()
	if !ok {
		return out, ""
	}
	server := &dhcpv6.DUIDLL{HWType: iana.HWTypeEthernet, LinkLayerAddr: l.mac}
	req, ok := parseRequest6(payload, server)
	if !ok {
		return out, ""
	}

	g.loadOptions(l.cfg.Guests.VPC(l.seg.VPCID))
	rep := answer6(req, g, server)
	if rep == nil {
		return out, ""
	}
	out = frame6{srcMAC: l.mac, dstMAC: g.mac, src: l.seg.Router, dst: f.src, protocol: unix.IPPROTO_UDP, hops: 1, body: replyDatagram6(rep.ToBytes())}
	return out, rep.MessageType.String()
}

// Lease6 returns a human-readable description of what an interface would get from DHCPv6 and router advertisements.
func (s *Server) Lease6(seg Segment6, mac net.HardwareAddr) string {
	g, ok := s.lookup6(seg, mac)
	if !ok || len(g.addresses) == 0 {
		return "no IPv6 address"
	}
	g.loadOptions(s.cfg.Guests.VPC(seg.VPCID))

	var list []string
	for _, a := range g.addresses {
		list = append(list, a.String())
	}
	out := fmt.Sprintf("%s in %s router %s lease %v", strings.Join(list, ","), seg.CIDR, seg.Router, leaseTime)
	if len(g.dns) > 0 {
		out += " dns " + joinIPs(g.dns)
	}
	return out
}
