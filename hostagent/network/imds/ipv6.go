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

// Address6 is where guests find the service over IPv6, if their instance has HttpProtocolIpv6 enabled.
var Address6 = netip.MustParseAddrPort("[fd00:ec2::254]:80")

// Serve6 is like Serve, for Address6.
func (s *Server) Serve6(ctx context.Context, vpcID string) error {
	v := s.vpc(vpcID)
	return v.listen(ctx, Address6, v.hint6)
}

// allowsAddress reports whether a guest, which may be nil, can use the service from an address. IPv6 must be enabled in
// its metadata options. Other IPv6 callers get no response at all, because cloud-init tries both addresses at once and
// would take a 403 from either to mean that the service is disabled.
func allowsAddress(b *agentpb.Boot, from netip.Addr) bool {
	return !from.Is6() || b.GetMetadata().GetHttpProtocolIpv6() == "enabled"
}

// limitKey returns the address under which a caller's limits are counted. For an IPv6 address, that is its interface's
// primary IPv4 address. Otherwise each of an interface's many addresses could hold maxConns file descriptors.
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

// maxProgramAddresses6 is how many IPv6 addresses fit in a BPF program of 4,096 instructions. Each takes nine
// instructions.
const maxProgramAddresses6 = 450

// program6 returns the BPF program that selects a listening socket by a connection's IPv6 source address. It compares
// each address as four 32-bit words.
func (g *listenerGroup) program6(limits map[netip.Addr]int) (prog []unix.SockFilter) {
	const sourceOffset = 8
	addrs := slices.SortedFunc(maps.Keys(limits), netip.Addr.Compare)
	for _, ip := range addrs[:min(len(addrs), maxProgramAddresses6)] {
		b := ip.As16()
		for word := 3; word >= 0; word-- { // a mismatch skips the remaining words and the return
			prog = append(prog,
				unix.SockFilter{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, K: netOffset + sourceOffset + 4*uint32(word)},
				unix.SockFilter{Code: unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K, K: binary.BigEndian.Uint32(b[4*word:]), Jf: uint8(2*word + 1)})
		}
		prog = append(prog, unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: uint32(g.index[limits[ip]])})
	}
	return append(prog, unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K, K: uint32(g.index[defaultIPTTL])})
}

// addIPv6 adds an interface's IPv6 entries. cloud-init starts a DHCPv6 client only if "ipv6s" exists.
func (t *tree) addIPv6(at string, n *agentpb.InterfaceMeta) {
	t.set(at+"ipv6s", strings.Join(n.GetIpv6Addresses(), "\n"))
	t.set(at+"ipv6-prefix", strings.Join(n.GetIpv6Prefixes(), "\n"))
	t.set(at+"subnet-ipv6-cidr-blocks", n.GetSubnetIpv6Cidr())
	t.set(at+"vpc-ipv6-cidr-blocks", strings.Join(n.GetVpcIpv6Cidrs(), "\n"))
}
