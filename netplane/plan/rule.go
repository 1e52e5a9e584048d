package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
)

// groupRules compiles a security group's ingress or egress rules into iptables rules. An invalid rule is skipped with a
// warning, because iptables loads all rules at once and would reject them all.
func (n *namespaceBuilder) groupRules(group string, rules []Rule, ingress bool) []string {
	out := slices.Grow([]string(nil), len(rules))
	for _, r := range rules {
		match, err := r.match(n.family, ingress)
		if err != nil {
			n.warn("%s: rule %s is skipped: %v", group, r.ID, err)
			continue
		}

		// A packet that passes the sender's egress rules must still pass the receiver's ingress rules. -g (goto)
		// continues there and does not return.
		target := "-g " + chainIngress
		if ingress {
			target = "-j ACCEPT"
		}
		for _, at := range n.subnetMatches(r, ingress) {
			out = append(out, at+match+target)
		}
	}

	slices.Sort(out)
	return slices.Compact(out)
}

// anySubnetMatches is the result of subnetMatches for a rule that applies in all subnets: one empty match.
var anySubnetMatches = []string{""}

// subnetMatches returns the iptables matches that restrict a rule to certain subnets. A rule that names a group of
// another VPC applies only in subnets with a route to that VPC, because another peered VPC may use the same addresses.
func (n *namespaceBuilder) subnetMatches(r Rule, ingress bool) []string {
	if !n.peerGroups[r.Group] {
		return anySubnetMatches
	}

	ways, _ := n.vpc.waysToGroup(r.Group)
	flag := "-i"
	if ingress {
		flag = "-o"
	}

	var out []string
	for _, s := range n.vpc.Subnets {
		if ways.usedBy(s) {
			out = append(out, fmt.Sprintf("%s %s ", flag, BridgeName(s.ID)))
		}
	}
	return out
}

// check returns an error if iptables cannot enforce the rule exactly.
func (r Rule) check() error {
	switch {
	case r.Protocol < ProtocolAll || r.Protocol > 255:
		return fmt.Errorf("protocol %d", r.Protocol)
	case r.Protocol == 0:
		// iptables treats 0 as all protocols, which would allow far more than the rule says.
		return fmt.Errorf("protocol 0 cannot be matched")
	case r.Protocol == ProtocolICMP || r.Protocol == ProtocolICMPv6:
		// iptables treats type 255 as any type.
		if r.ICMPType < -1 || r.ICMPType > 254 || r.ICMPCode < -1 || r.ICMPCode > 255 {
			return fmt.Errorf("invalid ICMP type %d code %d", r.ICMPType, r.ICMPCode)
		}
		if r.ICMPType == -1 && r.ICMPCode != -1 {
			return fmt.Errorf("ICMP code %d requires an ICMP type", r.ICMPCode)
		}
	case r.hasPorts():
		if !r.allPorts() && (r.FromPort < 0 || r.ToPort > 65535 || r.FromPort > r.ToPort) {
			return fmt.Errorf("invalid port range %d-%d", r.FromPort, r.ToPort)
		}
	}

	peers := 0
	for _, named := range []bool{r.Group != "", r.PrefixList != "", r.CIDR.IsValid()} {
		if named {
			peers++
		}
	}
	switch {
	case peers > 1:
		return fmt.Errorf("only one of %q, %q and %s can be set", r.Group, r.PrefixList, r.CIDR)
	case r.PrefixList != "" && !isID(r.PrefixList):
		return fmt.Errorf("invalid prefix list ID %q", r.PrefixList)
	case r.Group != "" && !isID(r.Group):
		return fmt.Errorf("invalid group ID %q", r.Group)
	case peers == 0:
		return fmt.Errorf("no source or destination")
	case r.CIDR.Addr().Is4In6():
		return fmt.Errorf("%s is an IPv4-mapped block", r.CIDR)
	}
	return nil
}

// hasPorts reports whether the rule's protocol has ports.
func (r Rule) hasPorts() bool { return r.Protocol == ProtocolTCP || r.Protocol == ProtocolUDP }

// allPorts reports whether the rule covers every port.
func (r Rule) allPorts() bool {
	return (r.FromPort == -1 && r.ToPort == -1) || (r.FromPort == 0 && r.ToPort == 65535)
}

// match returns the rule's conditions in the syntax of iptables-save, without a target such as -j ACCEPT.
func (r Rule) match(f Family, ingress bool) (string, error) {
	if err := r.check(); err != nil {
		return "", err
	}
	if f.excludes(r.CIDR) {
		return "", fmt.Errorf("%s is not %s", r.CIDR, f)
	}

	flag, side := "-d", "dst"
	if ingress {
		flag, side = "-s", "src"
	}
	var m string
	if r.CIDR.IsValid() && r.CIDR.Bits() > 0 {
		m += fmt.Sprintf("%s %s ", flag, r.CIDR.Masked())
	}

	switch r.Protocol {
	case ProtocolAll:
	case ProtocolTCP:
		m += "-p tcp " + r.portMatch("tcp")
	case ProtocolUDP:
		m += "-p udp " + r.portMatch("udp")
	case f.ICMP():
		m += r.icmpMatch(f)
	default:
		m += fmt.Sprintf("-p %d ", r.Protocol)
	}

	if set := cmp.Or(r.Group, r.PrefixList); set != "" {
		m += "-m set --match-set " + f.setName(set) + " " + side + " "
	}
	return m, nil
}

// portMatch returns the iptables match for the rule's destination ports, or "" for all ports.
func (r Rule) portMatch(proto string) string {
	switch {
	case r.allPorts():
		return ""
	case r.FromPort == r.ToPort:
		return "-m " + proto + " --dport " + strconv.Itoa(r.FromPort) + " "
	}
	return fmt.Sprintf("-m %s --dport %d:%d ", proto, r.FromPort, r.ToPort)
}

// icmpMatch returns the iptables match for ICMP packets of the rule's type and code.
func (r Rule) icmpMatch(f Family) string {
	protocol, byType := "-p icmp ", "-m icmp --icmp-type"
	if f == IPv6 {
		protocol, byType = "-p ipv6-icmp ", "-m icmp6 --icmpv6-type"
	}
	switch {
	case r.ICMPType == -1:
		return protocol
	case r.ICMPCode == -1:
		return fmt.Sprintf("%s%s %d ", protocol, byType, r.ICMPType)
	}
	return fmt.Sprintf("%s%s %d/%d ", protocol, byType, r.ICMPType, r.ICMPCode)
}
