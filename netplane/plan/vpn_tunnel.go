package plan

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"strings"
)

// SiteWireGuardPort is the UDP port on which a site-to-site WireGuard tunnel listens. Each tunnel has its own address.
const SiteWireGuardPort = 51820

// The MTUs of tunnels. Both leave room for the tunnel's largest headers on a DSL line, whose MTU is 1492.
const (
	wireGuardMTU = 1420
	ipsecMTU     = 1400
)

// tunnelIDPattern matches the valid values of VPNTunnel.ID.
var tunnelIDPattern = regexp.MustCompile(`^vpn-[0-9a-f]{8,17}-[12]$`)

// TunnelNamespace is the network namespace in which a VPNTunnel's engine sends and receives encrypted packets. It is
// linked to the host like a VPC, so the host's rules for guests decide which peers the engine can reach.
//
// The engine's device for decrypted packets is created here, and then moved into the router box. Such a device keeps
// using the sockets and keys of the namespace in which it was created. This namespace therefore never sees a decrypted
// packet, and the box has no route by which a packet could leave unencrypted.
type TunnelNamespace struct {
	ID        string // the tunnel's ID
	Name      string // <prefix>-<tunnel id>
	Device    string // the name of the engine's device in the box
	MTU       int    // of Device
	WireGuard bool   // false means IPsec
	Sysctls   []Sysctl
	Tables    []Table
	HostLink  Link         // the host's end of the link; the other end is GatewayLink
	Outside   netip.Prefix // the tunnel's public address, on GatewayLink
	Neighbour Neighbour    // the host, on GatewayLink
	Route     Route        // the default route, via the host
}

// InsideAddresses returns the addresses of the box and of the other end in a tunnel's inside block.
func InsideAddresses(block netip.Prefix) (own, peer netip.Addr) {
	own = block.Masked().Addr().Next()
	return own, own.Next()
}

// TunnelDeviceName returns the name of a tunnel's device in its router box.
func TunnelDeviceName(tunnelID string) string {
	return TunnelDevicePrefix + tunnelDigits(tunnelID)[:11]
}

// tunnelDigits returns hex digits that stand for a tunnel in device names, for which its ID is too long.
func tunnelDigits(tunnelID string) string {
	sum := sha256.Sum256([]byte(tunnelID))
	return hex.EncodeToString(sum[:])
}

func (t VPNTunnel) mtu() int {
	if t.WireGuard {
		return wireGuardMTU
	}
	return ipsecMTU
}

// hostLinkName returns the name of the host's end of the link to the tunnel's namespace.
func (t VPNTunnel) hostLinkName(prefix string) string { return GatewayName(prefix, tunnelDigits(t.ID)) }

// checkTunnel validates a tunnel, and reserves its link's name and its public address in seen.
func (b *boxBuilder) checkTunnel(t VPNTunnel, seen claims) error {
	pool := b.host.PublicPool
	switch {
	case !tunnelIDPattern.MatchString(t.ID):
		return fmt.Errorf("its ID does not match %s", tunnelIDPattern)
	case !t.Outside.Is4() || (pool.IsValid() && !pool.Contains(t.Outside)):
		return fmt.Errorf("its outside address %s is not in %s", t.Outside, pool)
	case t.Peer.IsValid() && !t.Peer.Is4():
		return fmt.Errorf("its peer %s is not an IPv4 address", t.Peer)
	case !linkLocal.Contains(t.Inside.Addr()) || t.Inside.Bits() != 30:
		return fmt.Errorf("its inside block %s is not a link-local /30", t.Inside)
	case !t.CloudBlock.Addr().Is4() || !t.SiteBlock.Addr().Is4():
		return errors.New("the blocks at its two ends must be IPv4")
	}

	if err := seen.take("link", t.hostLinkName(b.host.Prefix), t.ID); err != nil {
		return err
	}
	return seen.takeAddr("public address", t.Outside, t.ID)
}

// addTunnel adds a tunnel's device to the box, and plans its namespace and that namespace's link to the host.
func (b *boxBuilder) addTunnel(t VPNTunnel) {
	prefix := b.host.Prefix
	name, hostLink := BoxNamespaceName(prefix, t.ID), t.hostLinkName(prefix)
	outer, inner := derivedMAC(prefix, t.ID, "host"), derivedMAC(prefix, t.ID, "gateway")

	namespace := TunnelNamespace{
		ID:        t.ID,
		Name:      name,
		Device:    TunnelDeviceName(t.ID),
		MTU:       t.mtu(),
		WireGuard: t.WireGuard,
		Sysctls:   append([]Sysctl{{Path: "net/ipv4/ip_forward", Value: "0"}}, isolationSysctls()...),
		Tables:    t.outsideTables(),
		HostLink:  Link{Name: hostLink, Kind: KindVeth, MAC: outer, MTU: VPNMTU, Peer: GatewayLink, PeerMAC: inner, PeerIn: name},
		Outside:   hostPrefix(t.Outside),
		Neighbour: Neighbour{GatewayLink, hostNextHop, outer},
		Route:     Route{To: IPv4.Everywhere(), Via: hostNextHop, Link: GatewayLink},
	}
	b.out.Tunnels = append(b.out.Tunnels, namespace)

	root := &b.plan.Host
	root.Links = append(root.Links, namespace.HostLink)
	root.Sysctls = append(root.Sysctls, Sysctl{Path: "net/ipv6/conf/" + hostLink + "/disable_ipv6", Value: "1", Optional: true})
	root.Neighbours = append(root.Neighbours, Neighbour{hostLink, vpcNextHop, inner})
	root.Routes = append(root.Routes, Route{To: namespace.Outside, Via: vpcNextHop, Link: hostLink, Source: b.host.Address})

	own, _ := InsideAddresses(t.Inside)
	b.out.Addresses = append(b.out.Addresses, Address{namespace.Device, netip.PrefixFrom(own, t.Inside.Bits())})
	b.firewall.addTunnel(namespace.Device, t, b.cloudBlocks)
	b.addPort(t.ID, boxPort{link: namespace.Device, up: t.Up}, t.Table)
}

// outsideTables returns the firewall of the tunnel's namespace. It passes only the engine's own protocols, and only
// from and to the peer if its address is known.
func (t VPNTunnel) outsideTables() []Table {
	// IKE negotiates keys on port 500, and ESP carries the packets. If there is NAT on the way, both use port 4500.
	ports, others := []int{500, 4500}, []string{"esp"}
	if t.WireGuard {
		ports, others = []int{SiteWireGuardPort}, nil
	}

	var from, to string
	if t.Peer.IsValid() {
		from, to = fmt.Sprintf("-s %s ", hostPrefix(t.Peer)), fmt.Sprintf("-d %s ", hostPrefix(t.Peer))
	}

	// Any router on the path may report that a packet was too big.
	input := []string{"-p icmp -m icmp --icmp-type 3/4 -j ACCEPT", from + "-p icmp -m icmp --icmp-type 8 -j ACCEPT"}
	output := []string{to + "-p icmp -m icmp --icmp-type 0 -j ACCEPT"}
	for _, port := range ports {
		input = append(input, fmt.Sprintf("%s-p udp -m udp --dport %d -j ACCEPT", from, port))
		output = append(output, fmt.Sprintf("%s-p udp -m udp --sport %d -j ACCEPT", to, port))
	}
	for _, protocol := range others {
		input = append(input, from+"-p "+protocol+" -j ACCEPT")
		output = append(output, to+"-p "+protocol+" -j ACCEPT")
	}

	return []Table{{Name: "filter", Chains: []Chain{
		{Name: "INPUT", Policy: "DROP", Rules: input},
		{Name: "FORWARD", Policy: "DROP"},
		{Name: "OUTPUT", Policy: "DROP", Rules: output},
	}}}
}

// write appends the tunnel's namespace to the plan's text.
func (t TunnelNamespace) write(b *strings.Builder) {
	fmt.Fprintf(b, "namespace %s behind %s\n", t.Name, t.HostLink.Name)
	writeSysctls(b, t.Sysctls)
	writeTables(b, "iptables", t.Tables)
	writeLinks(b, nil, []Address{{GatewayLink, t.Outside}}, []Route{t.Route}, []Neighbour{t.Neighbour})
}
