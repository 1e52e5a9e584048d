package kernel_test

import (
	"maps"
	"math/rand/v2"
	"net/netip"
	"slices"

	"golang.org/x/sys/unix"

	"github.com/micacloud/mica/netplane/plan"
)

// addIPv6 makes the site's VPCs dual-stack. The hosts have no IPv6 outside.
func (s *site) addIPv6() {
	s.dual = true
	for n := range s.vpcs {
		addIPv6(&s.vpcs[n])
	}
}

// bothFamilies draws once for IPv4 and, on a dual-stack site, once more for IPv6.
func bothFamilies[T any](s *site, draw func() []T, six func(T) T) []T {
	if !s.dual {
		return draw()
	}
	return slices.Concat(draw(), mapped(draw(), six))
}

// changes6 are the changes that only a dual-stack site has.
var changes6 = []change{
	{"delegated prefix", func(s *site, r *rand.Rand) string {
		i := guestOf(s.anyVPC(r), r)
		if len(i.Prefixes6) > 0 {
			i.Prefixes6 = nil
			return i.ID + " loses it"
		}
		block, _ := delegatedTo(*i)
		i.Prefixes6 = []netip.Prefix{block}
		return i.ID
	}},
}

// cells6 are the IPv6 cells: each address of each interface asks every other interface's addresses.
func (s *site) cells6() (out []cell) {
	var senders []cell
	targets := map[netip.Addr]bool{}
	for _, v := range s.vpcs {
		for _, i := range v.Interfaces {
			all := slices.Clone(i.IPv6)
			_, inPrefix := delegatedTo(i)
			if len(i.Prefixes6) > 0 {
				all = append(all, inPrefix)
			}
			for _, a := range all {
				senders, targets[a] = append(senders, cell{from: i.ID, vpc: v.ID, src: a}), true
			}
		}
	}
	for _, c := range senders {
		own := s.guests[c.from].iface
		_, inPrefix := delegatedTo(own)
		for _, dst := range slices.SortedFunc(maps.Keys(targets), netip.Addr.Compare) {
			if dst != own.IPv6[0] && dst != inPrefix {
				out = append(out,
					cell{c.from, c.vpc, c.src, dst, plan.ProtocolTCP, tcpPorts[0]}, cell{c.from, c.vpc, c.src, dst, plan.ProtocolTCP, tcpPorts[1]},
					cell{c.from, c.vpc, c.src, dst, plan.ProtocolUDP, udpPort}, cell{c.from, c.vpc, c.src, dst, plan.ProtocolICMPv6, 0})
			}
		}
	}
	return out
}

func echoRequest(to netip.Addr) int { return [...]int{plan.IPv4: 8, plan.IPv6: 128}[plan.FamilyOf(to)] }

// socketAt opens a non-blocking socket. An IPv6 one is bound to src, because a guest has several addresses.
func socketAt(src netip.Addr, kind, protocol int) (int, error) {
	domain, own := sockaddr(src, 0)
	fd, err := unix.Socket(domain, kind|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, protocol)
	if err != nil || src.Is4() {
		return fd, err
	}
	if err := unix.Bind(fd, own); err != nil {
		unix.Close(fd)
		return 0, err
	}
	return fd, nil
}
