package inspector

import (
	"cmp"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/inspector2"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// strangers stand for the clients that no rule names.
var strangers = []netip.Addr{netip.MustParseAddr("198.51.100.1"), netip.MustParseAddr("3fff::1")}

// riskyPorts has the services that should not be open to everybody. Logins without encryption and data stores are rated high.
var riskyPorts = map[int]string{
	21: "HIGH", 23: "HIGH", 445: "HIGH", 2049: "HIGH", 2375: "HIGH", 3306: "HIGH", 5432: "HIGH", 5900: "HIGH", 6379: "HIGH", 9200: "HIGH",
	11211: "HIGH", 27017: "HIGH", 22: "MEDIUM", 3389: "MEDIUM", 5985: "MEDIUM",
}

// openPorts returns a finding for each range of ports that a stranger can reach through an internet gateway.
func openPorts(c *action.Call, x *subject) []*finding {
	found := map[string]*finding{}
	for n := range store.InterfacesByInstance.All(c, x.ID) {
		gateway := store.InternetGatewaysByVPC.First(c, n.VPC)
		if gateway == nil || !n.PublicIP.IsValid() && !n.HasIPv6() {
			continue
		}
		for _, group := range n.Groups {
			for rule := range store.SecurityRulesByGroup.All(c, group) {
				for _, h := range admitted(c, rule) {
					if f := probe(c, rule, reach.Query{Source: gateway.ID, Destination: n.ID, Header: h}); f != nil {
						f.on, found[f.title] = x, f
					}
				}
			}
		}
	}
	return slices.Collect(maps.Values(found))
}

// admitted returns the strangers and protocols that a rule lets in.
func admitted(r store.Reader, rule *model.SecurityRule) (out []model.Header) {
	blocks := []netip.Prefix{rule.CIDR, rule.IPv6CIDR}
	for _, e := range ptr.Val(store.PrefixLists.Get(r, rule.PrefixList)).Entries {
		blocks = append(blocks, e.CIDR)
	}
	for _, client := range strangers {
		open := slices.ContainsFunc(blocks, func(p netip.Prefix) bool { return p.Bits() <= 8 && p.Contains(client) })
		for _, protocol := range []string{"tcp", "udp"} {
			if open && !rule.Egress && (rule.Protocol == protocol || rule.Protocol == "-1") {
				out = append(out, model.Header{Source: client, Protocol: protocol})
			}
		}
	}
	return out
}

// probe tries the risky ports and the ends of a rule's range, because routes and network ACLs may block some of them.
func probe(r store.Reader, rule *model.SecurityRule, q reach.Query) *finding {
	from, to := rule.FromPort, rule.ToPort
	if rule.Protocol == "-1" {
		from, to = 0, 65535
	}
	ports := slices.SortedFunc(maps.Keys(riskyPorts), func(a, b int) int { return rank(riskyPorts[a]) - rank(riskyPorts[b]) })
	for _, port := range append(ports, max(from, 1), to, 80, 443) {
		if q.Header.ToPort = port; port < from || port > to || !reach.Walk(r, q).Found {
			continue
		}

		protocol, what := strings.ToUpper(q.Header.Protocol), fmt.Sprint("Port ", from)
		if to != from {
			what = fmt.Sprintf("Port range %d to %d", from, to)
		}
		step := func(kind, id string) *api.Step {
			return &api.Step{ComponentType: new("AWS::EC2::" + kind), ComponentId: &id}
		}
		return &finding{
			kind: inNetwork, severity: cmp.Or(riskyPorts[port], "INFORMATIONAL"), title: what + " is open to the internet - " + protocol, rule: rule,
			ports: &api.NetworkReachabilityDetails{
				OpenPortRange: &api.PortRange{Begin: new(int64(from)), End: new(int64(to))}, Protocol: &protocol,
				NetworkPath: &api.NetworkPath{Steps: []*api.Step{
					step("InternetGateway", q.Source), step("SecurityGroup", rule.Group), step("NetworkInterface", q.Destination),
				}},
			},
		}
	}
	return nil
}
