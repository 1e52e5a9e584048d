package imds

import (
	"context"
	"encoding/binary"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/proto/agentpb"
)

// Address6 is where guests find the metadata service over IPv6, if their instance's option HttpProtocolIpv6 is enabled.
var Address6 = netip.MustParseAddrPort("[fd00:ec2::254]:80")

// Serve6 serves metadata at Address6 in a VPC, until listening fails or ctx ends.
func (s *Server) Serve6(ctx context.Context, vpcID string) error {
	v := s.vpc(vpcID)
	return v.listen(ctx, Address6, v.hint6)
}

// allowsAddress reports whether the guest b, which may be nil, can use the service from the source address from. IPv4
// is always allowed, and IPv6 only if the guest's metadata options enable it. A refused caller should get no response
// rather than a 403: cloud-init tries IPv4 and IPv6 at once, and takes a 403 from either to mean that the whole service
// is disabled.
func allowsAddress(b *agentpb.Boot, from netip.Addr) bool {
	return !from.Is6() || b.GetMetadata().GetHttpProtocolIpv6() == "enabled"
}

// limitKey returns the address under which the requests and connections from a source address are counted. All IPv6
// addresses of an interface count as its primary IPv4 address, so that a guest cannot multiply its limits by using many
// of them.
func limitKey(b *agentpb.Boot, vpcID string, from netip.Addr) netip.Addr {
	if !from.Is6() {
		return from
	}
	for _, n := range b.GetInterfaces() {
		if primary, err := netip.ParseAddr(n.GetPrivateIp()); err == nil && n.GetVpcId() == vpcID && slices.Contains(n.GetIpv6Addresses(), from.String()) {
			return primary
		}
	}
	return from
}

// hopOption returns the level and the name of the socket option that limits the hops of packets to an address.
func hopOption(a netip.Addr) (level, name int) {
	if a.Is6() {
		return unix.IPPROTO_IPV6, unix.IPV6_UNICAST_HOPS
	}
	return unix.IPPROTO_IP, unix.IP_TTL
}

// maxProgramAddresses6 is how many IPv6 addresses program6 can compare. A BPF program has at most 4,096 instructions,
// and each address takes nine.
const maxProgramAddresses6 = 450

// program6 returns a BPF program, which the kernel runs for each new IPv6 connection to choose a listening socket. A
// source address in limits gets the socket with its hop limit, and any other gets the default socket. Each address is
// compared as four 32-bit words.
func (g *listenerGroup) program6(limits map[netip.Addr]int) (prog []unix.SockFilter) {
	const sourceOffset = 8 // of the source address in the IPv6 header
	addrs := slices.SortedFunc(maps.Keys(limits), netip.Addr.Compare)
	for _, ip := range addrs[:min(len(addrs), maxProgramAddresses6)] {
		b := ip.As16()
		for word := 3; word >= 0; word-- { // a mismatch jumps to the code for the next address
			prog = append(prog,
				unix.SockFilter{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: netOffset + sourceOffset + 4*uint32(word)},
				unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: binary.BigEndian.Uint32(b[4*word:]), Jf: uint8(2*word + 1)})
		}
		prog = append(prog, unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: uint32(g.index[limits[ip]])})
	}
	return append(prog, unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: uint32(g.index[defaultIPTTL])})
}

// addIPv6 adds an interface's IPv6 entries to the directory at. A guest's cloud-init starts a DHCPv6 client only if
// "ipv6s" exists.
func (t *tree) addIPv6(at string, n *agentpb.InterfaceMeta) {
	t.set(at+"ipv6s", strings.Join(n.GetIpv6Addresses(), "\n"))
	t.set(at+"ipv6-prefix", strings.Join(n.GetIpv6Prefixes(), "\n"))
	t.set(at+"subnet-ipv6-cidr-blocks", n.GetSubnetIpv6Cidr())
	t.set(at+"vpc-ipv6-cidr-blocks", strings.Join(n.GetVpcIpv6Cidrs(), "\n"))
}
