package vpctest

import (
	"fmt"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/store"
)

var (
	everywhere  = netip.MustParsePrefix("0.0.0.0/0")
	everywhere6 = netip.MustParsePrefix("::/0")
)

// A service is what a packet asks for.
type service struct {
	protocol string // tcp, udp or icmp; in a rule also -1
	port     int
}

// The services of every guest.
var (
	ssh    = service{"tcp", 22}
	web    = service{"tcp", 80}
	closed = service{"tcp", 81} // nothing listens, so the answer is a reset
	dns    = service{"udp", 53}
	ping   = service{"icmp", 0}

	services = []service{ssh, web, closed, dns, ping}
	anything = service{"-1", 0}
)

type group struct {
	id, vpc string
	rules   []rule
}

// A rule names either a block or a group.
type rule struct {
	egress  bool
	service service
	block   netip.Prefix
	group   *group
}

func (c *cloud) groupsOf(vpc string) []*group {
	return slices.DeleteFunc(slices.Clone(c.groups), func(g *group) bool { return g.vpc != vpc })
}

// drawGroups creates three groups in each VPC. Few allow the ports of clients, so most replies depend on connection tracking.
func (c *cloud) drawGroups() {
	for _, s := range c.subnets {
		for n := len(c.groupsOf(s.vpc)); n < 3; n++ {
			c.addGroup(s.vpc, fmt.Sprint("group", n))
		}
	}

	for _, g := range c.groups {
		c.drawRules(g, false, 15)
		c.drawRules(g, true, 50)
	}
}

// addGroup creates a group without rules.
func (c *cloud) addGroup(vpc, name string) *group {
	id := c.do(`CreateSecurityGroup {"VpcId":%q,"GroupName":%q,"GroupDescription":"test"}`, vpc, name).Get("GroupId")
	for r := range store.SecurityRulesByGroup.All(c.rows(), id) {
		c.api.Do(`RevokeSecurityGroupEgress {"GroupId":%q,"SecurityGroupRuleId":[%q]}`, id, r.ID)
	}

	g := &group{id: id, vpc: vpc}
	c.groups = append(c.groups, g)
	return g
}

// drawRules adds the rules of one direction. With a chance of open percent, they allow everything.
func (c *cloud) drawRules(g *group, egress bool, open int) {
	wanted := services
	if c.chance(open) {
		wanted = []service{anything}
	}

	for _, s := range wanted {
		switch n := c.rand.IntN(10); {
		case s == anything || n < 6:
			c.authorize(g, rule{egress: egress, service: s, block: everywhere})
			c.authorize(g, rule{egress: egress, service: s, block: everywhere6})
		case n == 6:
			peer := pick(c, c.subnets...)
			c.authorize(g, rule{egress: egress, service: s, block: peer.block})
			c.authorize(g, rule{egress: egress, service: s, block: peer.block6})
		case n < 9:
			c.authorize(g, rule{egress: egress, service: s, group: pick(c, c.groups...)})
		}
	}
}

func (c *cloud) authorize(g *group, r rule) {
	g.rules = append(g.rules, r)

	protocol, from, to := r.service.protocol, r.service.port, r.service.port
	if r.service == ping {
		from, to = 8, -1
	}
	if r.service == ping && r.block.Addr().Is6() {
		protocol, from = "icmpv6", 128
	}

	peer := fmt.Sprintf(`"IpRanges":[{"CidrIp":%q}]`, r.block)
	if r.block.Addr().Is6() {
		peer = fmt.Sprintf(`"Ipv6Ranges":[{"CidrIpv6":%q}]`, r.block)
	}
	if r.group != nil {
		peer = fmt.Sprintf(`"Groups":[{"GroupId":%q}]`, r.group.id)
	}

	direction := "Ingress"
	if r.egress {
		direction = "Egress"
	}
	c.do(`AuthorizeSecurityGroup%s {"GroupId":%q,"IpPermissions":[{"IpProtocol":%q,"FromPort":%d,"ToPort":%d,%s}]}`,
		direction, g.id, protocol, from, to, peer)
}

// allows reports whether a guest's groups allow an IPv4 service with a peer. It is the test's own reading of the rules,
// for the paths that only the guests' own routing tables know.
func (c *cloud) allows(g *guest, egress bool, s service, peer netip.Addr) bool {
	isMember := func(of *group) bool {
		return slices.ContainsFunc(c.guests, func(other *guest) bool {
			return slices.Contains(other.groups, of) && reach.Owns(c.interfaceOf(other), peer)
		})
	}

	for _, group := range g.groups {
		for _, r := range group.rules {
			if r.egress != egress || (r.service != s && r.service != anything) {
				continue
			}
			if r.block.Contains(peer) || isMember(r.group) {
				return true
			}
		}
	}
	return false
}

// drawACLs gives some subnets an ACL that denies a few things.
func (c *cloud) drawACLs(subnets []*subnet) {
	for _, s := range subnets {
		if !c.chance(40) {
			continue
		}

		acl := c.do(`CreateNetworkAcl {"VpcId":%q}`, s.vpc).Get("NetworkAcl.NetworkAclId")
		for _, egress := range []bool{false, true} {
			c.drawEntries(acl, egress)
		}

		for old := range store.NetworkACLsByVPC.All(c.rows(), s.vpc) {
			if association := old.Subnets[s.id]; association != "" {
				c.note("%s has %s", s.id, acl)
				c.api.Do(`ReplaceNetworkAclAssociation {"AssociationId":%q,"NetworkAclId":%q}`, association, acl)
				break
			}
		}
	}
}

func (c *cloud) drawEntries(acl string, egress bool) {
	number := 0
	add := func(action, match string, blocks ...netip.Prefix) {
		for _, block := range blocks {
			member := "CidrBlock"
			if block.Addr().Is6() {
				member = "Ipv6CidrBlock"
			}

			number++
			c.do(`CreateNetworkAclEntry {"NetworkAclId":%q,"RuleNumber":%d,"Egress":%t,"RuleAction":%q,%q:%q,%s}`,
				acl, number, egress, action, member, block, match)
		}
	}
	ports := func(protocol, from, to int) string {
		return fmt.Sprintf(`"Protocol":"%d","PortRange":{"From":%d,"To":%d}`, protocol, from, to)
	}

	for range c.rand.IntN(3) {
		peer := pick(c, c.subnets...)
		match := pick(c, ports(6, 22, 22), ports(17, 53, 53), ports(6, 1024, 65535), `"Protocol":"-1"`)
		add("deny", match, peer.block, peer.block6)
	}
	add("allow", `"Protocol":"-1"`, everywhere, everywhere6)
}
