package plan

import (
	"fmt"
	"net/netip"
)

// HAProxy needs root to connect from a client's address, so the kernel does that in a node's namespace. HAProxy connects *to*
// the client's address, *from* the target's RelayAddress. NAT then makes the target the destination, and the original
// destination the source (ADR 206).

// RelayRange is local in the namespace of a Forwarder, and never leaves it.
var RelayRange = netip.MustParsePrefix("240.0.0.0/4")

// markRelayed is the mark of a connection from RelayRange whose target is known. The marks of links are higher.
const markRelayed = 1

// RelayAddress returns the address in RelayRange that stands for an IPv4 target. Private addresses never share one.
func RelayAddress(target netip.Addr) netip.Addr {
	a := target.As4()
	a[0] |= 0xf0
	return netip.AddrFrom4(a)
}

// Spread is the part of a load balancer node's rules that follows its targets.
type Spread struct {
	UDP map[uint16][]netip.AddrPort // the targets that get new flows, by listener port
	// KeptUDP are the listener ports whose target groups keep the client's address.
	KeptUDP []uint16
	// Relayed are the targets that HAProxy reaches through their RelayAddress.
	Relayed []netip.Addr
	// SeeClient are the targets whose hosts return replies to the node. All others see the node's address.
	SeeClient []netip.Addr

	TCP         []TCPGroup
	IdleSeconds int // the longest idle timeout of its listeners
}

// Empty reports whether the node needs no rules.
func (s Spread) Empty() bool { return len(s.UDP)+len(s.Relayed)+len(s.TCP) == 0 }

// chainClient has the exceptions to masquerading.
const chainClient = "client"

// Table returns the nat table of the node with a private address.
func (s Spread) Table(node netip.Addr) Table {
	t, masquerade := udpTable(s.UDP), "-p udp -j MASQUERADE"
	if len(s.Relayed)+len(s.KeptUDP) > 0 {
		s.keepClients(&t)
		masquerade = "-o eth0 -j MASQUERADE"
	}
	s.addTCP(&t, node)
	t.add("POSTROUTING", masquerade)
	return t
}

func (s Spread) keepClients(t *Table) {
	for _, a := range s.Relayed {
		t.add("OUTPUT",
			fmt.Sprintf("-s %s/32 -j CONNMARK --set-xmark %#x/0xffffffff", RelayAddress(a), markRelayed),
			fmt.Sprintf("-s %s/32 -j DNAT --to-destination %s", RelayAddress(a), a))
	}
	for _, a := range s.SeeClient { // unless the target is its own client: it would drop a packet from its own address
		t.add("POSTROUTING", fmt.Sprintf("-d %[1]s/32 -m conntrack ! --ctorigsrc %[1]s ! --ctorigdst %[1]s -j %s", a, chainClient))
	}
	t.add(chainClient,
		fmt.Sprintf("-m conntrack --ctorigdst %s -j RETURN", linkLocal), // from a ServiceLink
		fmt.Sprintf("-s %s -j ACCEPT", RelayRange))                      // see NATBox.Relays
	for _, port := range s.KeptUDP { // with the client's own port, its flows through two nodes would be one flow to the target
		t.add(chainClient, fmt.Sprintf("-p udp -m conntrack --ctorigdstport %d -j SNAT --to-source :1024-65535 --random", port))
	}
}

// finishNodes adds to the boxes of a plan what forwarders and service links need.
func finishNodes(d *Desired) {
	boxes := map[string]*NATBox{}
	for i := range d.NATs {
		boxes[d.NATs[i].ENI] = &d.NATs[i]
	}
	for _, n := range d.Namespaces {
		for _, f := range n.VPC.Forwarders {
			if b := boxes[f.ID]; b != nil && b.VPC == n.Name {
				b.Relays = true
				// Until the target is in the nat table, the packet would go to the client.
				tableNamed(b.Tables, "filter").add("OUTPUT", fmt.Sprintf("-s %s -m connmark ! --mark %#x -j DROP", RelayRange, markRelayed))
			}
		}
		for _, l := range n.VPC.ServiceLinks {
			if err := linkService(d, n, l, boxes); err != nil {
				d.Warnings = append(d.Warnings, fmt.Sprintf("%s: the link of %s is skipped: %v", n.VPCID, l.Endpoint, err))
			}
		}
	}
}
