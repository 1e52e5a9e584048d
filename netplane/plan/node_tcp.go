package plan

// This file has the NAT rules with which a load balancer node (one of its interfaces) forwards TCP connections in the
// kernel. Connections that these rules do not take go to the node's HAProxy process.

import (
	"fmt"
	"hash/crc32"
	"net/netip"
)

// A TCPGroup is a target group, a set of servers among which a network load balancer distributes connections.
type TCPGroup struct {
	Name              string
	Ports             []uint16         // the listener ports that the kernel serves; HAProxy serves all others
	ActiveTargets     []netip.AddrPort // the targets that get new connections, round robin
	RetainedTargets   []netip.AddrPort // the targets that may keep their open connections
	PreservesClientIP bool             // targets see the client's address
}

// ChainListeners is the nat chain that passes each new connection to its group's chain. Its rules also count those
// connections. It is not rewritten when targets change, so the counters are not reset.
const ChainListeners = "listeners"

// groupMarkBit is set in every result of TCPGroup.Mark, and in no other connection mark that a node uses.
const groupMarkBit = 1 << 31

// ephemeralPorts is Linux's range of ephemeral ports, which HAProxy uses. NAT uses it too, so that one network ACL entry
// admits both.
const ephemeralPorts = "32768-60999"

// Mark returns the number that labels the group's connections in the kernel's connection tracker.
func (g TCPGroup) Mark() uint32 { return crc32.ChecksumIEEE([]byte(g.Name)) | groupMarkBit }

// Chain returns the name of the nat chain that chooses one of the group's targets.
func (g TCPGroup) Chain() string { return fmt.Sprintf("group-%x", g.Mark()) }

// addTCP adds the rules that forward to a target the connections that arrive at the address node. Connections that come
// through PrivateLink go to HAProxy instead. A connection has only one mark, and theirs already selects the route for
// replies.
func (s BalancerRules) addTCP(t *Table, node netip.Addr) {
	for _, g := range s.TCP {
		if len(g.Ports) == 0 {
			continue
		}

		for _, port := range g.Ports {
			t.add(ChainListeners, fmt.Sprintf("-p tcp -m tcp --dport %d -j %s", port, g.Chain()))
		}

		t.add(g.Chain(), fmt.Sprintf("-j CONNMARK --set-xmark %#x/0xffffffff", g.Mark()))
		// The rules take every nth, every (n-1)th, ... of the remaining connections, which results in round robin.
		for k, to := range g.ActiveTargets {
			turn := fmt.Sprintf("-m statistic --mode nth --every %d --packet 0 ", len(g.ActiveTargets)-k)
			t.add(g.Chain(), fmt.Sprintf("-p tcp %s-j DNAT --to-destination %s", turn, to))
		}

		// Leave the client's address as the source, but choose a random port. A client can use the same port through
		// two nodes, and the target could not tell those connections apart.
		if g.PreservesClientIP {
			t.add(chainPreserveClientIP, fmt.Sprintf("-p tcp -m connmark --mark %#x -j SNAT --to-source :%s --random", g.Mark(), ephemeralPorts))
		}
	}

	if t.chain(ChainListeners) != nil {
		t.add("PREROUTING", fmt.Sprintf("-d %s/32 -i eth0 -j %s", node, ChainListeners))
		// All other connections get the node's address as their source, so that replies return through the node.
		t.add("POSTROUTING", fmt.Sprintf("-p tcp -m connmark --mark %#x/%#[1]x -j MASQUERADE --to-ports %s", uint32(groupMarkBit), ephemeralPorts))
	}
}

// Sysctls returns the settings of the node's connection tracker.
func (s BalancerRules) Sysctls() []Sysctl {
	if len(s.TCP) == 0 {
		return nil
	}

	const tcp = "net/netfilter/nf_conntrack_tcp_"
	return []Sysctl{
		// HAProxy's connections are tracked too. Their entries must outlive HAProxy's idle timeout, so that it can
		// still close them.
		{Path: tcp + "timeout_established", Value: fmt.Sprint(s.IdleSeconds + 2)},
		// A closed connection's source port cannot be reused until its entry expires. With the default of 120 s, the
		// ephemeral ports would last for only 235 connections a second to a target.
		{Path: tcp + "timeout_time_wait", Value: "2"},
		{Path: tcp + "timeout_close", Value: "2"},
		// Accept segments outside the TCP window. By default, NAT skips such a segment, so the node would take it as
		// its own and answer with a reset.
		{Path: tcp + "be_liberal", Value: "1"},
	}
}

// BalancerCounters has the traffic counters of a node's firewall rules. A counter returns to zero when its rule is
// rewritten.
type BalancerCounters struct {
	Bytes       uint64            // TCP and UDP bytes in both directions, including headers
	Connections map[string]uint64 // new connections, by TCPGroup.Chain
}
