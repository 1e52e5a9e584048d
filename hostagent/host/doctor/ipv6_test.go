package doctor

import (
	"errors"
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

func TestIPv6Filters(t *testing.T) {
	missing := errors.New("operation not supported")
	for _, tt := range []struct {
		cmdline string
		err     error
		want    Status
		fix     string
	}{
		{"ro quiet", nil, Pass, ""},
		{"ro quiet", missing, Warn, "modprobe -a nf_tables"},
		{"ro ipv6.disable=1", missing, Warn, "remove ipv6.disable=1"},
	} {
		h := sick(t, map[string]string{"proc/cmdline": tt.cmdline}, nil)
		h.supportsIPv6 = func() error { return tt.err }
		if c := h.ipv6Filters(t.Context(), Config{}); c.Status != tt.want || !strings.Contains(c.Fix, tt.fix) {
			t.Errorf("%+v: got %+v", tt, c)
		}
	}
}

// outsideIn returns the settings of a host whose IPv6 leaves in a mode, or cannot leave because of problem.
func outsideIn(mode plan.Mode6, problem error) Config {
	return Config{Prefix: "mica", Outside6: func(up kernel.Uplink6) (plan.Outside6, error) {
		return plan.Outside6{Mode: mode, LANPrefix: up.Prefix, LANLink: up.PrefixLink}, problem
	}}
}

var homeUplink = kernel.Uplink6{
	Devices: []string{"eth0"}, Prefix: netip.MustParsePrefix("2001:db8:1::/64"), PrefixLink: "eth0",
	Addresses: []netip.Addr{netip.MustParseAddr("2001:db8:1::2")},
}

func TestIPv6Outside(t *testing.T) {
	check := func(cfg Config, up kernel.Uplink6, forwarding, acceptRA string) Check {
		const conf = "proc/sys/net/ipv6/conf/eth0/"
		h := sick(t, map[string]string{conf + "forwarding": forwarding, conf + "accept_ra": acceptRA}, nil)
		h.uplink6, h.chains = &up, func(string) ([]kernel.FilterChain, error) { return nil, nil }
		return h.ipv6Outside(t.Context(), cfg)
	}
	lan, routed := outsideIn(plan.Mode6LAN, nil), outsideIn(plan.Mode6Routed, nil)
	expect(t, check(outsideIn(plan.Mode6Off, nil), homeUplink, "1", "1"), Pass, "off", "")
	expect(t, check(outsideIn(plan.Mode6LAN, errors.New("no prefix")), kernel.Uplink6{}, "0", "1"), Pass, "inside their VPCs, because no prefix", "")
	expect(t, check(lan, homeUplink, "0", "1"), Pass, "2001:db8:1::/64 on eth0", "")
	expect(t, check(routed, homeUplink, "1", "2"), Pass, "routed through eth0", "")
	expect(t, check(lan, homeUplink, "1", "1"), Warn, "eth0 ignores router advertisements", "net/ipv6/conf/eth0/accept_ra=2")
	expect(t, check(routed, kernel.Uplink6{Devices: []string{"eth0"}}, "0", "1"), Warn, "no IPv6 address", "give the uplink")
}

// The firewalls are real, and the suggested commands are run.
func TestIPv6OutsideFindsFirewalls(t *testing.T) {
	testkit.NeedProgram(t, "nft", "ip6tables")
	ns, h := place(t)
	h.uplink6 = &homeUplink
	h.chains = func(prefix string) (out []kernel.FilterChain, err error) {
		err = ns.Do(func() (err error) {
			out, err = kernel.FilterChains(prefix)
			return err
		})
		return out, err
	}
	cfg := outsideIn(plan.Mode6LAN, nil)
	sh(t, ns, "ip6tables -P FORWARD DROP") // as Docker does
	expect(t, h.ipv6Outside(t.Context(), cfg), Pass, "guests appear", "")
	sh(t, ns, "ip6tables -N MICA-FORWARD; ip6tables -A MICA-FORWARD -o mica-+ -j ACCEPT; ip6tables -I FORWARD -j MICA-FORWARD")
	for _, table := range []string{"mine", "filter"} {
		sh(t, ns, "nft add table ip6 "+table+"; nft add chain ip6 "+table+" routed '{ type filter hook forward priority 0; policy drop; }'")
		c := h.ipv6Outside(t.Context(), cfg)
		expect(t, c, Warn, "ip6 "+table+" routed drops packets", "nft insert rule ip6 "+table+" routed")
		expect(t, h.otherFirewalls(t.Context(), cfg), Pass, "", "")
		sh(t, ns, c.Commands[0].Script)
		expect(t, h.ipv6Outside(t.Context(), cfg), Pass, "guests appear", "")
	}
}
