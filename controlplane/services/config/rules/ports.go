package rules

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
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

// openTo names one of some ports that a security group opens to all addresses, or returns "".
func openTo(group Item, protocol string, ports []span) string {
	for _, rule := range group.Maps("IpPermissions") {
		open := span{rule.Int("FromPort", 0), rule.Int("ToPort", lastPort)}
		if rule.Text("IpProtocol") == "-1" {
			open = span{0, lastPort}
		} else if rule.Text("IpProtocol") != protocol {
			continue
		}

		sources := append(rule.Texts("IpRanges.*.CidrIp"), rule.Texts("Ipv6Ranges.*.CidrIpv6")...)
		world := slices.IndexFunc(sources, func(cidr string) bool { return strings.HasSuffix(cidr, "/0") })
		for _, s := range ports {
			if first := max(s.from, open.from); world >= 0 && first <= min(s.to, open.to) {
				return fmt.Sprintf("%s port %d is open to %s.", strings.ToUpper(protocol), first, sources[world])
			}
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
