package plan

// This file has the rules with which a load balancer's node forwards TCP connections in the kernel.

import (
	"fmt"
	"hash/crc32"
	"net/netip"
)

// A TCPGroup is a target group of a network load balancer.
type TCPGroup struct {
	Name        string
	Ports       []uint16         // the listeners that the kernel serves; HAProxy gets the connections of all others
	Serving     []netip.AddrPort // get new connections, in turn
	Connected   []netip.AddrPort // keep their open connections
	KeepsClient bool
}

// ChainListeners is the nat chain whose rules count new connections. It is not rewritten when targets change, so its counters continue.
const ChainListeners = "listeners"

// markGroup is set in the mark of every TCPGroup, and in no other mark of a node.
const markGroup = 1 << 31

// sourcePorts are Linux's ephemeral ports, so a network ACL that admits HAProxy's connections admits the kernel's too.
const sourcePorts = "32768-60999"

// Mark is the connection mark of the group's connections.
func (g TCPGroup) Mark() uint32 { return crc32.ChecksumIEEE([]byte(g.Name)) | markGroup }

// Chain is the nat chain that chooses a target.
func (g TCPGroup) Chain() string { return fmt.Sprintf("group-%x", g.Mark()) }

// addTCP adds the rules for connections to the node's own address. Those from a ServiceLink need their mark for routing, and go to HAProxy.
func (s Spread) addTCP(t *Table, node netip.Addr) {
	for _, g := range s.TCP {
		if len(g.Ports) == 0 {
			continue
		}
		for _, port := range g.Ports {
			t.add(ChainListeners, fmt.Sprintf("-p tcp -m tcp --dport %d -j %s", port, g.Chain()))
		}
		t.add(g.Chain(), fmt.Sprintf("-j CONNMARK --set-xmark %#x/0xffffffff", g.Mark()))
		for k, to := range g.Serving {
			turn := fmt.Sprintf("-m statistic --mode nth --every %d --packet 0 ", len(g.Serving)-k)
			t.add(g.Chain(), fmt.Sprintf("-p tcp %s-j DNAT --to-destination %s", turn, to))
		}
		if g.KeepsClient { // the port changes for the same reason as with UDP
			t.add(chainClient, fmt.Sprintf("-p tcp -m connmark --mark %#x -j SNAT --to-source :%s --random", g.Mark(), sourcePorts))
		}
	}
	if t.chain(ChainListeners) != nil {
		t.add("PREROUTING", fmt.Sprintf("-d %s/32 -i eth0 -j %s", node, ChainListeners))
		t.add("POSTROUTING", fmt.Sprintf("-p tcp -m connmark --mark %#x/%#[1]x -j MASQUERADE --to-ports %s", uint32(markGroup), sourcePorts))
	}
}

// Sysctls returns the settings of the node's connection tracker.
func (s Spread) Sysctls() []Sysctl {
	if len(s.TCP) == 0 {
		return nil
	}
	const tcp = "net/netfilter/nf_conntrack_tcp_"
	return []Sysctl{
		// HAProxy's connections are tracked too, and it must be able to close them after its own timeout.
		{Path: tcp + "timeout_established", Value: fmt.Sprint(s.IdleSeconds + 2)},
		// A closed connection holds its source port. With the default of 120 s, a target would get only 235 connections a second.
		{Path: tcp + "timeout_time_wait", Value: "2"},
		{Path: tcp + "timeout_close", Value: "2"},
		// A late segment would otherwise stay untranslated, and the node would answer it with a reset.
		{Path: tcp + "be_liberal", Value: "1"},
	}
}

// Forwarded has the counters of a node's rules. A counter returns to zero when its rule is rewritten.
type Forwarded struct {
	Bytes       uint64            // of TCP and UDP, in both directions and with headers
	Connections map[string]uint64 // by TCPGroup.Chain
}
