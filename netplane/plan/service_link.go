package plan

import (
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
)

// This file plans PrivateLink, with which clients in one VPC (the consumer) reach a load balancer in another. They
// connect to an endpoint, an interface in their own VPC. A ServiceLink is a veth pair (a virtual cable) between the
// namespaces of the endpoint and of one of the load balancer's interfaces (a node).
//
// The endpoint translates each packet's destination to the node's address on the link. The source remains the client's
// address, which may also exist in the service's VPC or at another consumer. So the node tells connections apart by
// their destination, and routes replies by a number (mark) that it stores with each connection (ADR 207).

// ServiceLinkNamePrefix begins the device names of both ends of a ServiceLink.
const ServiceLinkNamePrefix = "pl-"

// substituteSource replaces a client's source address if the load balancer node has the same address. The node would
// otherwise drop the packet as coming from itself.
var substituteSource = netip.MustParseAddr("169.254.0.4")

// LinkEnd is one namespace's end of a ServiceLink.
type LinkEnd struct {
	Name         string // the device's name, the same at both ends
	Peer         string // the namespace of the other end
	MAC, PeerMAC net.HardwareAddr
	Address      netip.Addr // the load balancer's address on the link; set only at its end
	// Mark is the packet mark that routes a packet into the link. It is also the number of the routing table for such
	// packets.
	Mark int
}

// Route returns the default route that leads into the link, in the routing table with the number Mark.
func (e LinkEnd) Route() Route {
	return Route{To: netip.PrefixFrom(netip.IPv4Unspecified(), 0), Via: peerNextHop, Link: e.Name, Table: e.Mark}
}

// Neighbour returns the permanent neighbour entry for the next hop of Route.
func (e LinkEnd) Neighbour() Neighbour {
	return Neighbour{Link: e.Name, IP: peerNextHop, MAC: e.PeerMAC}
}

// linkService adds a ServiceLink to the namespaces of its endpoint and its load balancer node. services has those
// namespaces by interface ID. It does nothing while the endpoint or the node is on another host.
func linkService(d *Desired, consumer Namespace, l ServiceLink, services map[string]*ServiceNamespace) error {
	endpoint, node := services[l.Endpoint], services[l.Node]
	if endpoint == nil || node == nil || endpoint.VPCNamespace != consumer.Name {
		return nil
	}

	provider := d.Namespaces[slices.IndexFunc(d.Namespaces, func(n Namespace) bool { return n.Name == node.VPCNamespace })].VPC
	balancer := provider.Interfaces[slices.IndexFunc(provider.Interfaces, func(i Interface) bool { return i.ID == l.Node })]
	if !linkLocal.Contains(l.Address) || l.Address.As4()[2] == 0 || !balancer.Balancer || len(endpoint.LinkEnds) > 0 {
		return fmt.Errorf("its address %v or its node %s is invalid", l.Address, l.Node)
	}

	name, mark := ServiceLinkNamePrefix+idSuffix(l.Endpoint, 11), int(l.Address.As4()[2])<<8|int(l.Address.As4()[3])
	if slices.ContainsFunc(node.LinkEnds, func(e LinkEnd) bool { return e.Mark == mark || e.Name == name }) {
		return fmt.Errorf("%s has another link with the same name or address", l.Node)
	}

	near, far := derivedMAC(l.Endpoint, "endpoint"), derivedMAC(l.Endpoint, "service")
	endpoint.LinkEnds = []LinkEnd{{Name: name, Peer: node.Name, MAC: near, PeerMAC: far, Mark: mark}}
	admitted := []string{"-j ACCEPT"}
	if l.Filtered {
		admitted = provider.consumerIngressRules(balancer)
	}
	endpoint.Tables = endpointTables(endpoint.LinkEnds[0], l.Address, balancer.PrivateIP, admitted)

	if len(node.LinkEnds) == 0 {
		// Copy the connection's mark to each reply, so that the reply is routed into the link that the request came
		// from.
		restore := "-m conntrack --ctdir REPLY -j CONNMARK --restore-mark --nfmask 0xffffffff --ctmask 0xffffffff"
		node.Tables = append(node.Tables, Table{Name: "mangle", Chains: []Chain{
			{Name: "PREROUTING", Policy: "ACCEPT", Rules: []string{restore}},
			{Name: "OUTPUT", Policy: "ACCEPT", Rules: []string{restore}},
		}})
		// Guests of the service's VPC (on eth0) must not reach the node's addresses on its links, which are all
		// link-local.
		tableNamed(node.Tables, "filter").add("INPUT", fmt.Sprintf("-d %s -i eth0 -j DROP", linkLocal))
	}

	node.LinkEnds = append(node.LinkEnds, LinkEnd{Name: name, Peer: endpoint.Name, MAC: far, PeerMAC: near, Address: l.Address, Mark: mark})
	tableNamed(node.Tables, "mangle").add("PREROUTING", fmt.Sprintf("-i %s -j CONNMARK --set-xmark %#x/0xffffffff", name, mark))
	return nil
}

// endpointTables returns the firewall of a PrivateLink endpoint. Only the consumer's VPC (eth0) can open connections,
// and that VPC has already checked the endpoint's security groups. service is the load balancer's address on the link,
// and node is its address in its own VPC. admitted has the rules for the connections that the service accepts.
func endpointTables(end LinkEnd, service, node netip.Addr, admitted []string) []Table {
	const chainService = "service"
	return []Table{
		{Name: "filter", Chains: []Chain{
			{Name: "INPUT", Policy: "DROP"},
			{Name: "FORWARD", Policy: "DROP", Rules: []string{
				"-m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT",
				fmt.Sprintf("-i eth0 -o %s -m conntrack --ctstate DNAT -j %s", end.Name, chainService),
			}},
			{Name: "OUTPUT", Policy: "ACCEPT"},
			{Name: chainService, Rules: admitted},
		}},
		// The mark routes packets from the consumer into the link.
		{Name: "mangle", Chains: []Chain{
			{Name: "PREROUTING", Policy: "ACCEPT", Rules: []string{fmt.Sprintf("-i eth0 -j MARK --set-xmark %#x/0xffffffff", end.Mark)}},
		}},
		{Name: "nat", Chains: []Chain{
			{Name: "PREROUTING", Policy: "ACCEPT", Rules: []string{
				fmt.Sprintf("-i eth0 -p tcp -j DNAT --to-destination %s", service),
				fmt.Sprintf("-i eth0 -p udp -j DNAT --to-destination %s", service),
			}},
			{Name: "INPUT", Policy: "ACCEPT"},
			{Name: "OUTPUT", Policy: "ACCEPT"},
			{Name: "POSTROUTING", Policy: "ACCEPT", Rules: []string{
				fmt.Sprintf("-s %s/32 -o %s -j SNAT --to-source %s", node, end.Name, substituteSource),
			}},
		}},
	}
}

// consumerIngressRules compiles an interface's ingress rules for clients in other VPCs. It skips rules that name a
// security group as their source, because these clients belong to no group of this VPC.
func (v VPC) consumerIngressRules(i Interface) []string {
	var out []string
	for _, g := range v.Groups {
		if !slices.Contains(i.Groups, g.ID) {
			continue
		}
		for _, r := range g.Ingress {
			if r.check() != nil {
				continue
			}
			for _, from := range append([]netip.Prefix{r.CIDR}, v.prefixes(r.PrefixList)...) {
				r.CIDR, r.Group, r.PrefixList = from, "", ""
				if match, err := r.match(IPv4, true); err == nil && from.Addr().Is4() {
					out = append(out, match+"-j ACCEPT")
				}
			}
		}
	}

	slices.Sort(out)
	return slices.Compact(out)
}

// writeBalancerSettings prints the settings that only load balancer nodes and PrivateLink endpoints have.
func (x ServiceNamespace) writeBalancerSettings(b *strings.Builder) {
	if x.Relays {
		fmt.Fprintf(b, "  relays from %s\n", RelayRange)
	}
	for _, e := range x.LinkEnds {
		fmt.Fprintf(b, "  link %s mac %s to %s mark %#x", e.Name, e.MAC, e.Peer, e.Mark)
		if e.Address.IsValid() {
			fmt.Fprintf(b, " address %s", e.Address)
		}
		b.WriteByte('\n')
	}
}
