package doctor

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The firewalls are real, and the suggested commands are run. TestFixes in internal/test/hosttest adds ufw and firewalld.
func TestIncomingPorts(t *testing.T) {
	testkit.NeedProgram(t, "nft", "ipset", "iptables-legacy")
	cfg := Config{Prefix: "mica", Incoming: []Port{
		{Protocol: "tcp", Address: ":7443", Purpose: "cluster"},
		{Protocol: "udp", Address: "10.214.0.2:4789", Purpose: "tunnels"},
		{Protocol: "tcp", Address: "127.0.0.1:8080", Purpose: "local"},
		{Protocol: "udp", Address: ":7447", Purpose: "encryption", WireGuard: true},
		{Protocol: "tcp", Purpose: "off"},
	}}
	const (
		both  = "TCP 7443 (cluster), UDP 4789 (tunnels)"
		drop  = "iptables -P INPUT DROP; "
		table = "nft add table inet own; nft add chain inet own in '{ type filter hook input priority 0; policy drop; }'; "
	)

	checkFirewalls(t, cfg, both, []firewallCase{
		{"no firewall", "true", Pass, "no firewall on this machine blocks " + both},
		{"a policy", drop, Warn, "iptables blocks " + both + " on eth0"},
		{"one rejected port", "iptables -A INPUT -p udp --dport 4000:5000 -j REJECT", Warn, "blocks UDP 4789 (tunnels) on"},
		{"legacy tables", "iptables-legacy -P INPUT DROP", Warn, "iptables-legacy blocks " + both},
		{"a set of ports", table + "nft add rule inet own in tcp dport '{ 22, 7443 }' accept", Warn, "nft blocks UDP 4789 (tunnels) on"},
		{"two firewalls", drop + table, Warn, "on eth0; nft blocks " + both},
		{"an open interface", drop + "iptables -A INPUT -i eth0 -j ACCEPT", Pass, both},
		{"another open interface", drop + "iptables -A INPUT -i vpn -j ACCEPT", Warn, both},
		{"an open network behind another interface", drop + "iptables -A INPUT -s 10.215.0.0/24 -j ACCEPT", Warn, both},
		{"only one neighbour", drop + "iptables -A INPUT -s 10.214.0.9 -j ACCEPT", Pass, "admits only [10.214.0.9/32] to TCP 7443"},
		{"only a routed network, in an ipset", drop + "ipset create hosts hash:net; ipset add hosts 10.99.0.0/16; " +
			"iptables -A INPUT -m set --match-set hosts src -j ACCEPT", Pass, "admits only [10.99.0.0/16]"},
		{"Mica's own rules", "iptables -N MICA-INPUT; iptables -A MICA-INPUT -p udp -j DROP; iptables -A INPUT -j MICA-INPUT", Pass, both},
	})
}

func TestIncomingPortsOverIPv6(t *testing.T) {
	testkit.NeedProgram(t, "nft")
	cfg := Config{Prefix: "mica", Incoming: []Port{
		{Protocol: "tcp", Address: "[2001:db8:214::2]:7443", Purpose: "cluster"},
		{Protocol: "udp", Address: "[2001:db8:214::2]:53", Purpose: "DNS"},
		{Protocol: "tcp", Address: "[::1]:8080", Purpose: "local"},
	}}
	const (
		both  = "TCP 7443 (cluster), UDP 53 (DNS)"
		drop  = "ip6tables -P INPUT DROP; ip6tables -A INPUT -p icmpv6 -j ACCEPT; "
		table = "nft add table ip6 own; nft add chain ip6 own in '{ type filter hook input priority 0; tcp dport 7443 reject; }'"
	)

	checkFirewalls(t, cfg, both, []firewallCase{
		{"only IPv4 is closed", "iptables -P INPUT DROP", Pass, "no firewall on this machine blocks " + both},
		{"a policy", drop, Warn, "iptables blocks " + both + " on eth0 over IPv6"},
		{"a table", table, Warn, "nft blocks TCP 7443 (cluster) on"},
		{"only one neighbour", drop + "ip6tables -A INPUT -s 2001:db8:214::9 -j ACCEPT", Pass, "admits only [2001:db8:214::9/128] to UDP 53"},
	})
}

type firewallCase struct {
	name, firewall string
	want           Status
	detail         string
}

// checkFirewalls checks doctor's finding about each firewall, and that all ports are open after its commands.
func checkFirewalls(t *testing.T, cfg Config, ports string, cases []firewallCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			ns, h := place(t)
			ns.MustIP(t, "link add eth0 type veth peer name vpn", "addr add 10.214.0.2/24 dev eth0", "addr add 10.215.0.2/24 dev vpn",
				"link set eth0 up", "link set vpn up", "route add default via 10.214.0.1", "addr add 2001:db8:214::2/64 dev eth0 nodad")
			sh(t, ns, c.firewall)
			look := func() (c Check) {
				require.NoError(t, ns.Do(func() error { c = h.incomingPorts(t.Context(), cfg); return nil }))
				return c
			}

			got := look()
			if got.Status != c.want || !strings.Contains(got.Detail, c.detail) || (len(got.Commands) == 0) != (c.want == Pass) {
				t.Fatalf("want %s, %q: got %+v", c.want, c.detail, got)
			}
			for _, command := range got.Commands {
				sh(t, ns, command.Script)
			}
			if c.want != Pass {
				expect(t, look(), Pass, ports, "")
			}
		})
	}
}

func TestWireGuardPortsAreNeededWithItsDevices(t *testing.T) {
	cfg := Config{Prefix: "mica", Incoming: []Port{{Protocol: "udp", Address: ":7447", WireGuard: true}}}
	if needed := sick(t, map[string]string{"sys/class/net/micawg1/mtu": "1440"}, nil).neededPorts(t.Context(), cfg); len(needed) != 1 {
		t.Errorf("needed ports: %v", needed)
	}
}
