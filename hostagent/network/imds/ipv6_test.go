package imds

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/internal/nstest"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

const addrA6 = "2001:db8:0:1::5"

// dualStackA is guest A with IPv6.
func dualStackA(protocol, tokens string, hops int32) *agentpb.Boot {
	b := bootA(func(m *agentpb.Metadata) {
		m.HttpProtocolIpv6, m.HttpTokens, m.HopLimit = protocol, tokens, hops
		n := m.Interfaces[0]
		n.Ipv6Addresses, n.Ipv6Prefixes = []string{addrA6, "2001:db8:0:1::6"}, []string{"2001:db8:0:1:1::/80"}
		n.SubnetIpv6Cidr, n.VpcIpv6Cidrs = "2001:db8:0:1::/64", []string{"2001:db8::/56"}
	})
	b.Interfaces[0].Ipv6Addresses = b.Metadata.Interfaces[0].Ipv6Addresses
	return b
}

func TestIPv6Entries(t *testing.T) {
	s, _ := newServer(t)
	at := "network/interfaces/macs/" + strings.ToLower(macA) + "/"
	with, without := newTree(dualStackA("", "optional", 1), s.hostKeys), newTree(bootA(), s.hostKeys)
	for path, want := range map[string]string{
		"ipv6": addrA6, at + "ipv6s": addrA6 + "\n2001:db8:0:1::6", at + "ipv6-prefix": "2001:db8:0:1:1::/80",
		at + "subnet-ipv6-cidr-blocks": "2001:db8:0:1::/64", at + "vpc-ipv6-cidr-blocks": "2001:db8::/56",
	} {
		if got, _, _ := with.read("latest/meta-data/" + path); string(got) != want {
			t.Errorf("%s is %q, want %q", path, got, want)
		}
		if _, kind, _ := without.read("latest/meta-data/" + path); kind != nil {
			t.Errorf("%s exists without IPv6", path)
		}
	}
}

func TestIPv6AddressesShareTheLimitOfTheirInterface(t *testing.T) {
	s, g := newServer(t)
	b := dualStackA("enabled", "optional", 1)
	addresses := append([]string{b.Interfaces[0].PrivateIp}, b.Interfaces[0].Ipv6Addresses...)
	open := 0
	for _, text := range addresses {
		a := netip.MustParseAddr(text)
		g.boots[testVPC][a] = b
		for range maxConns / 2 {
			if _, ok := s.vpc(testVPC).acquireConn(a); ok {
				open++
			}
		}
	}
	if open != maxConns {
		t.Errorf("%d connections were accepted from %v, want %d", open, addresses, maxConns)
	}
}

// talk6 returns the status of a request over IPv6, or how far it came.
func talk6(ns *nstest.NS, request string) string {
	ctx, cancel := context.WithTimeout(context.Background(), 700*time.Millisecond)
	defer cancel()
	c, err := ns.Dial(nil)(ctx, "tcp6", Address6.String())
	if err != nil {
		return "no connection"
	}
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(700 * time.Millisecond))
	_, _ = io.WriteString(c, request) // the read tells
	r, err := http.ReadResponse(bufio.NewReader(c), nil)
	if err != nil {
		return "no response"
	}
	defer r.Body.Close()
	return fmt.Sprint(r.StatusCode)
}

// TestServesIPv6 asks from a guest, and from a container that is one routed hop behind it.
func TestServesIPv6(t *testing.T) {
	w := newWorld(t)
	testkit.NeedProgram(t, "ip6tables")
	w.vpc.MustIP(t, "addr add 2001:db8:0:1::1/64 dev br0 nodad", "addr add fd00:ec2::254/128 dev lo")
	w.a.MustIP(t, "addr add "+addrA6+"/64 dev eth0 nodad", "route add default via 2001:db8:0:1::1", "addr add 2001:db8:99::1/64 dev docker0 nodad")
	w.container.MustIP(t, "addr add 2001:db8:99::2/64 dev eth0 nodad", "route add default via 2001:db8:99::1")
	const route = "echo 1 >/proc/sys/net/ipv6/conf/all/forwarding && ip6tables -t nat -A POSTROUTING -s 2001:db8:99::/64 -j MASQUERADE"
	if out, err := w.a.Command(t.Context(), "sh", "-c", route).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	s, g := newServer(t, func(c *Config) { c.InNamespace = w.inNamespace })
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- s.Serve6(ctx, testVPC) }()
	defer func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	}()
	type outcome struct {
		from          *nstest.NS
		request, want string
	}
	// The first outcome of each case differs from the previous case, so it shows that the change has arrived.
	for _, c := range []struct {
		protocol, tokens string
		hops             int32
		outcomes         []outcome
	}{
		{"enabled", "optional", 1, []outcome{{w.container, getID, "200"}, {w.a, putToken, "200"}, {w.container, putToken, "no response"}}},
		{"enabled", "required", 1, []outcome{{w.container, getID, "no connection"}, {w.a, putToken, "200"}, {w.a, getID, "401"}}},
		{"enabled", "required", 2, []outcome{{w.container, putToken, "200"}}},
		{"", "optional", 2, []outcome{{w.a, getID, "no response"}}},
	} {
		g.mu.Lock()
		g.boots[testVPC][netip.MustParseAddr(addrA6)] = dualStackA(c.protocol, c.tokens, c.hops)
		g.mu.Unlock()
		s.Changed(testVPC)
		for _, o := range c.outcomes {
			what := fmt.Sprintf("%s for %.3s from %s, with %q, %s tokens and %d hops", o.want, o.request, o.from.Name, c.protocol, c.tokens, c.hops)
			testkit.Wait(t, 20*time.Second, what, func() bool { return talk6(o.from, o.request) == o.want })
		}
	}
}

func TestIPv6OnlyMetadataHidesTheLinkLocalAddress(t *testing.T) {
	s, _ := newServer(t)
	b := dualStackA("", "optional", 1)
	n := b.Metadata.Interfaces[0]
	n.PrivateIp, n.SubnetCidr = "169.254.64.9", "169.254.64.0/18"
	if all := fmt.Sprintf("%s %s", newTree(b, s.hostKeys).bodies, document(b)); strings.Contains(all, "169.254.64.") || !strings.Contains(all, addrA6) {
		t.Errorf("the metadata is %s", all)
	}
}
