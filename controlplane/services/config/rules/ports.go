package rules

import (
	"cmp"
	"fmt"
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/internal/net/addrset"
)

var portList = regexp.MustCompile(`^\s*(\d{1,5}(-\d{1,5})?\s*(,\s*|$))*$`)

// span is a range of ports, with both ends.
type span struct{ from, to int }

const lastPort = 65535

func only(port int) []span { return []span{{port, port}} }

func spans(p value.Map, name string) (all []span) {
	for _, text := range list(p, name) {
		first, last, _ := strings.Cut(text, "-")
		from, _ := strconv.Atoi(first)
		to, _ := strconv.Atoi(cmp.Or(last, first))
		all = append(all, span{min(from, to), max(from, to)})
	}
	return all
}

// besides returns the ports that are in none of some spans.
func besides(some []span) (rest []span) {
	slices.SortFunc(some, func(a, b span) int { return a.from - b.from })
	next := 0
	for _, s := range some {
		rest, next = append(rest, span{next, s.from - 1}), max(next, s.to+1)
	}
	return append(rest, span{next, lastPort})
}

// ingress is a rule of a security group.
type ingress struct {
	span
	sources []netip.Prefix
}

var protocolNumbers = map[string]string{"tcp": "6", "udp": "17"}

// ingressOf returns the rules of a security group that apply to a protocol.
func ingressOf(group Item, protocol string) (all []ingress) {
	for _, rule := range group.Maps("IpPermissions") {
		in := ingress{span: span{rule.Int("FromPort", 0), rule.Int("ToPort", lastPort)}}
		switch rule.Text("IpProtocol") {
		case protocol, protocolNumbers[protocol]:
		case "-1":
			in.span = span{0, lastPort}
		default:
			continue
		}

		blocks := append(rule.Texts("IpRanges.*.CidrIp"), rule.Texts("Ipv6Ranges.*.CidrIpv6")...)
		for _, id := range rule.Texts("PrefixListIds.*.PrefixListId") {
			blocks = append(blocks, group.PrefixLists[id]...)
		}
		for _, text := range blocks {
			block, _ := netip.ParsePrefix(text) // EC2 has checked it
			in.sources = append(in.sources, block)
		}
		all = append(all, in)
	}
	return all
}

// openTo names one of some ports that a security group opens to all public addresses, or returns "". Several rules can
// do that together, such as those for 0.0.0.0/1 and 128.0.0.0/1.
func openTo(group Item, protocol string, ports []span) string {
	rules := ingressOf(group, protocol)

	// A port gains clients only where a rule begins, so these ports stand for all others.
	var candidates []int
	for _, s := range ports {
		for _, in := range rules {
			if first := max(s.from, in.from); first <= min(s.to, in.to) {
				candidates = append(candidates, first)
			}
		}
	}
	slices.Sort(candidates)

	for _, port := range slices.Compact(candidates) {
		var sources []netip.Prefix
		for _, in := range rules {
			if in.from <= port && port <= in.to {
				sources = append(sources, in.sources...)
			}
		}

		switch admitted := addrset.Of(sources...); {
		case len(addrset.PublicIPv4.Without(admitted)) == 0:
			return fmt.Sprintf("%s port %d is open to 0.0.0.0/0.", strings.ToUpper(protocol), port)
		case len(addrset.PublicIPv6.Without(admitted)) == 0:
			return fmt.Sprintf("%s port %d is open to ::/0.", strings.ToUpper(protocol), port)
		}
	}
	return ""
}

func blockedPortOpen(group Item, p value.Map) string {
	var blocked []span
	for _, name := range p.Names() {
		blocked = append(blocked, spans(p, name)...)
	}
	return openTo(group, "tcp", blocked)
}

func otherPortOpen(group Item, p value.Map) string {
	return cmp.Or(openTo(group, "tcp", besides(spans(p, "authorizedTcpPorts"))), openTo(group, "udp", besides(spans(p, "authorizedUdpPorts"))))
}
