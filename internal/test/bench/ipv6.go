package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"slices"
	"time"

	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// ipv6Of is the IPv6 address of the crowd's interface that has the IPv4 address.
func ipv6Of(a netip.Addr) netip.Addr {
	b := a.As4()
	return netip.AddrFrom16([16]byte{0x20, 0x01, 0x0d, 0xb8, 14: b[2], 15: b[3]})
}

// dualStack gives a crowd an IPv6 block, each interface an address, and each rule for 0.0.0.0/0 a twin for ::/0.
func dualStack(v plan.VPC) plan.VPC {
	v.CIDRs6, v.Subnets[0].CIDR6 = []netip.Prefix{netip.MustParsePrefix("2001:db8::/56")}, netip.MustParsePrefix("2001:db8::/64")
	for n, i := range v.Interfaces {
		v.Interfaces[n].IPv6 = []netip.Addr{ipv6Of(i.PrivateIP)}
	}
	both := func(rules []plan.Rule) []plan.Rule {
		out := slices.Clone(rules)
		for _, r := range rules {
			if r.CIDR == anywhere {
				r.CIDR = plan.IPv6.Everywhere()
				out = append(out, r)
			}
		}
		return out
	}
	for n, g := range v.Groups {
		v.Groups[n].Ingress, v.Groups[n].Egress = both(g.Ingress), both(g.Egress)
	}
	return v
}

// againstIPv4 measures something between two guests of one subnet over IPv6 and over IPv4. measure returns the time for a
// unit of work, and the results are units a second. IPv6 is routed there, while IPv4 is bridged.
func againstIPv4(measure func(ctx context.Context, guest, to string, quick bool) (time.Duration, error)) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, quick bool) (ours, baseline float64, err error) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		v := dualStack(crowd(2))
		n, err := newNetwork(v)
		if err != nil {
			return 0, 0, err
		}
		defer n.cleanup(ctx, &err)
		if err := n.apply(ctx); err != nil {
			return 0, 0, err
		}
		var guests [2]string
		for k, i := range v.Interfaces {
			name, done, err := n.guest(ctx, i)
			defer done()
			if err != nil {
				return 0, 0, err
			}
			guests[k] = name
			script := fmt.Sprintf("ip -n %[1]s addr add %[2]s/128 dev eth0 nodad; ip -n %[1]s route add default via %[3]s dev eth0", name, i.IPv6[0], plan.RouterLinkLocal)
			if err := command(ctx, "sh", "-ec", script); err != nil {
				return 0, 0, err
			}
		}
		if err := listen(ctx, guests[1], func(c net.Conn) { _, _ = io.Copy(io.Discard, c) }); err != nil {
			return 0, 0, err
		}
		side := func(to netip.Addr) func() (time.Duration, error) {
			return func() (time.Duration, error) {
				return measure(ctx, guests[0], netip.AddrPortFrom(to, 5432).String(), quick)
			}
		}
		// Many short rounds let other load on the machine affect both sides.
		ours, baseline, err = turns(pick(quick, 1, 100), side(v.Interfaces[1].IPv6[0]), side(v.Interfaces[1].PrivateIP))
		return 1 / ours, 1 / baseline, err
	}
}

var (
	ipv6Throughput = againstIPv4(func(ctx context.Context, guest, to string, _ bool) (time.Duration, error) {
		return perGiB(ctx, guest, to, 100*time.Millisecond)
	})
	ipv6Connections = againstIPv4(func(ctx context.Context, guest, to string, quick bool) (time.Duration, error) {
		return connects(ctx, guest, to, pick(quick, 20, 80))
	})
)

// dualStackMembership compares a membership change in a dual-stack VPC of 20,000 interfaces with one in an IPv4 VPC.
func dualStackMembership(ctx context.Context, quick bool) (ours, baseline float64, err error) {
	size := pick(quick, 400, 20_000)
	var sides [2]func() (time.Duration, error)
	for n, v := range []plan.VPC{dualStack(crowd(size)), crowd(size)} {
		prefix := fmt.Sprintf("%s%d", netPrefix, n)
		var k *kernel.Kernel
		if k, err = kernel.New(kernel.Config{Prefix: prefix, Logger: slog.New(slog.DiscardHandler)}); err != nil {
			return 0, 0, err
		}
		v.Subnets[0].CIDR, v.Subnets[0].VNI = netip.MustParsePrefix("10.0.0.0/17"), 5001+n
		host := &network{k, plan.Host{Prefix: prefix, Underlay: netip.MustParseAddr("127.9.0.1")}}
		defer host.cleanup(ctx, &err)
		if sides[n], err = host.regrouping(ctx, v); err != nil {
			return 0, 0, err
		}
	}
	return turns(pick(quick, 1, 41), sides[0], sides[1])
}

// regrouping applies a VPC of which 100 interfaces are on this host. Each call of the result moves an interface on another
// host to another group, as the agent does it: it plans a share before and after the change, and amends the kernel.
func (n *network) regrouping(ctx context.Context, all plan.VPC) (func() (time.Duration, error), error) {
	const local = 100
	// with returns the host's input if it knows only these remote interfaces.
	with := func(remotes []plan.Interface) plan.Host {
		v, members := all, map[string][]netip.Addr{}
		v.Interfaces, v.Groups = all.Interfaces[:local], slices.Clone(all.Groups)
		for _, i := range remotes {
			v.Remotes = append(v.Remotes, plan.Remote{
				ID: i.ID, SubnetID: i.SubnetID, MAC: i.MAC, PrivateIP: i.PrivateIP, IPv6: i.IPv6, Host: netip.MustParseAddr("127.9.0.2"),
			})
			members[i.Groups[0]] = append(append(members[i.Groups[0]], i.PrivateIP), i.IPv6...)
		}
		for k, g := range v.Groups {
			v.Groups[k].Members = members[g.ID]
		}
		h := n.host
		h.VPCs = []plan.VPC{v}
		return h
	}
	n.host = with(all.Interfaces[local:])
	for range 2 { // the second pass learns how the kernel prints the rules that the first pass wrote
		if err := n.apply(ctx); err != nil {
			return nil, err
		}
	}
	moved, round := all.Interfaces[local], 0
	return func() (time.Duration, error) {
		before := with([]plan.Interface{moved})
		round++
		moved.Groups = []string{all.Groups[1+round%2].ID}
		after := with([]plan.Interface{moved})
		return timed(func() error {
			was, errWas := plan.Build(before)
			is, errIs := plan.Build(after)
			if err := errors.Join(errWas, errIs); err != nil {
				return err
			}
			return n.k.Amend(ctx, was, is)
		})
	}, nil
}
