package vpc

import (
	"fmt"
	"net/netip"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/routerbox"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// permission identifies a rule within a group and direction. Rules with equal permissions are duplicates.
type permission struct {
	protocol string // as model.SecurityRule has it
	from, to int
	cidr     netip.Prefix // of either family
	source   string       // a group's id
	list     string       // a prefix list's id
}

func permissionOf(r *model.SecurityRule) permission {
	return permission{r.Protocol, r.FromPort, r.ToPort, rangeOf(r), r.Source, r.PrefixList}
}

// String writes a permission as EC2's messages do.
func (p permission) String() string {
	peer := p.source + p.list
	if peer == "" {
		peer = p.cidr.String()
	}
	any := func(n int) string {
		if n < 0 {
			return "ALL"
		}
		return strconv.Itoa(n)
	}
	switch p.protocol {
	case protoAll:
		return fmt.Sprintf("peer: %s, ALL, ALLOW", peer)
	case protoTCP, protoUDP:
		return fmt.Sprintf("peer: %s, %s, from port: %d, to port: %d, ALLOW", peer, strings.ToUpper(p.protocol), p.from, p.to)
	case protoICMP, protoICMPv6:
		return fmt.Sprintf("peer: %s, %s, type: %s, code: %s, ALLOW", peer, strings.ToUpper(p.protocol), any(p.from), any(p.to))
	}
	return fmt.Sprintf("peer: %s, protocol: %s, ALLOW", peer, p.protocol)
}

// statedRule is a validated rule from a request. Its source group is only a reference until resolveSources looks it up.
type statedRule struct {
	permission
	description string
	pair        *gen.UserIdGroupPair
	// account and vpc are set if the source group is in another VPC.
	account, vpc string
}

// The protocols that have names, as EC2 shows them.
const (
	protoAll    = "-1"
	protoTCP    = "tcp"
	protoUDP    = "udp"
	protoICMP   = "icmp"
	protoICMPv6 = "icmpv6"
)

// parseProtocol returns a protocol as EC2 shows it.
func parseProtocol(s string) (string, error) {
	switch strings.ToLower(s) {
	case "-1":
		return protoAll, nil
	case "tcp", "6":
		return protoTCP, nil
	case "udp", "17":
		return protoUDP, nil
	case "icmp", "1":
		return protoICMP, nil
	case "icmpv6", "58":
		return protoICMPv6, nil
	}
	n, err := strconv.ParseUint(s, 10, 8)
	if err != nil {
		return "", apierr.New("InvalidParameterValue", "Invalid value '%s' for IP protocol. Unknown protocol.", apierr.Clip(s))
	}
	if n == 0 { // iptables treats 0 as all protocols
		return "", apierr.New("InvalidParameterValue",
			"Invalid value '%s' for IP protocol. Protocol 0 is not supported; use -1 for all protocols.", apierr.Clip(s))
	}
	return strconv.FormatUint(n, 10), nil
}

// maxICMPType is the highest ICMP type in a rule. IANA reserves 255, and iptables treats it as any type.
const maxICMPType = 254

// parsePorts checks ports, or an ICMP type and code. It returns -1 for protocols without ports, whatever the request
// has.
func parsePorts(protocol string, from, to *int64) (int, int, error) {
	switch protocol {
	case protoTCP, protoUDP:
		if from == nil && to == nil {
			return 0, 0, apierr.New("InvalidParameterValue", "Invalid value 'Must specify both from and to ports with TCP/UDP.' for portRange.")
		}
		for _, p := range []*int64{from, to} {
			if p == nil {
				p = new(int64(-1))
			}
			if *p < 0 || *p > 65535 {
				return 0, 0, apierr.New("InvalidPermission.Malformed", "TCP/UDP port (%d) out of range", *p)
			}
		}
		if *from > *to {
			return 0, 0, apierr.New("InvalidParameterValue", "Invalid TCP/UDP port range (%d:%d)", *from, *to)
		}
		return int(*from), int(*to), nil
	case protoICMP, protoICMPv6:
		if protocol == protoICMPv6 && from == nil && to == nil {
			return -1, -1, nil
		}
		if from == nil || to == nil {
			return 0, 0, apierr.New("InvalidParameterValue", "Invalid value 'Must specify both from and to ports with ICMP.' for portRange.")
		}
		if *from < -1 || *from > maxICMPType {
			return 0, 0, apierr.New("InvalidPermission.Malformed", "ICMP type (%d) out of range", *from)
		}
		if *to < -1 || *to > 255 || (*from == -1 && *to != -1) {
			return 0, 0, apierr.New("InvalidPermission.Malformed", "ICMP code (%d) out of range", *to)
		}
		return int(*from), int(*to), nil
	}
	return -1, -1, nil
}

// parseCIDR reads an IPv4 range. EC2 drops the bits of the host part when rules are
// authorized and revoked.
func parseCIDR(s string) (netip.Prefix, error) {
	p, err := netip.ParsePrefix(s)
	if err != nil {
		return netip.Prefix{}, apierr.New("InvalidParameterValue", "CIDR block %s is malformed", apierr.Clip(s))
	}
	if !p.Addr().Is4() {
		return netip.Prefix{}, apierr.New("InvalidParameterValue",
			"CIDR block %s is malformed. This parameter takes an IPv4 range; IPv6 ranges have a separate parameter.", apierr.Clip(s))
	}
	return p.Masked(), nil
}

// The characters that EC2 allows in group names, group descriptions and rule descriptions (CreateSecurityGroup and
// IpRange in the EC2 API reference).
const (
	groupTextMax   = 255
	groupTextChars = " ._-:/()#,@[]+=&;{}!$*"
)

func validGroupText(s string) bool {
	return len(s) <= groupTextMax && !strings.ContainsFunc(s, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && !strings.ContainsRune(groupTextChars, r)
	})
}

func checkRuleDescription(s *string) error {
	if !validGroupText(ptr.Val(s)) {
		return apierr.New("InvalidParameterValue", "Invalid rule description. Valid descriptions are strings less than 256 characters from the following set:  a-zA-Z0-9. _-:/()#,@[]+=&;{}!$*")
	}
	return nil
}

// parsePermissions validates a request's permissions without reading the state. It returns one rule for each source.
func parsePermissions(perms []*gen.IpPermission) ([]statedRule, error) {
	var out []statedRule
	for _, p := range perms {
		if p == nil || ptr.Val(p.IpProtocol) == "" {
			return nil, apierr.New("InvalidParameterValue", "Invalid value 'null' for protocol. VPC security group rules must specify protocols explicitly.")
		}
		protocol, err := parseProtocol(*p.IpProtocol)
		if err != nil {
			return nil, err
		}
		from, to, err := parsePorts(protocol, p.FromPort, p.ToPort)
		if err != nil {
			return nil, err
		}
		sources, err := parseSources(p)
		if err != nil {
			return nil, err
		}
		for _, s := range sources {
			s.protocol, s.from, s.to = protocol, from, to
			out = append(out, s)
		}
	}
	return out, nil
}

func parseSources(p *gen.IpPermission) ([]statedRule, error) {
	var out []statedRule
	add := func(r statedRule, description *string) error {
		r.description = ptr.Val(description)
		out = append(out, r)
		return checkRuleDescription(description)
	}
	for _, r := range p.IpRanges {
		cidr, err := parseCIDR(ptr.Val(r.CidrIp))
		if err != nil {
			return nil, err
		}
		if err := add(statedRule{permission: permission{cidr: cidr}}, r.Description); err != nil {
			return nil, err
		}
	}
	for _, r := range p.Ipv6Ranges {
		cidr, err := parseIPv6CIDR(ptr.Val(r.CidrIpv6))
		if err != nil {
			return nil, err
		}
		if err := add(statedRule{permission: permission{cidr: cidr}}, r.Description); err != nil {
			return nil, err
		}
	}
	for _, l := range p.PrefixListIds {
		if err := resource.PrefixLists.Kind.Check(ptr.Val(l.PrefixListId)); err != nil {
			return nil, err
		}
		if err := add(statedRule{permission: permission{list: *l.PrefixListId}}, l.Description); err != nil {
			return nil, err
		}
	}
	for _, g := range p.UserIdGroupPairs {
		if ptr.Val(g.GroupId) == "" && ptr.Val(g.GroupName) == "" {
			return nil, apierr.New("MissingParameter", "Missing source specification: include source security group or CIDR information")
		}
		if err := add(statedRule{pair: g}, g.Description); err != nil {
			return nil, err
		}
	}
	if len(out) == 0 {
		return nil, apierr.New("MissingParameter", "Missing source specification: include source security group or CIDR information")
	}
	return out, nil
}

// resolveSources replaces the source group references in a group's rules with ids, and rejects duplicate rules.
func resolveSources(c *action.Call, group *model.SecurityGroup, rules []statedRule) error {
	seen := map[permission]bool{}
	for i := range rules {
		r := &rules[i]
		if r.pair != nil {
			source, err := sourceGroup(c, group, r.pair)
			if err != nil {
				return err
			}
			r.source = source.ID
			if source.VPC != group.VPC {
				r.account, r.vpc = source.Account, source.VPC
			}
		}
		if seen[r.permission] {
			return apierr.New("InvalidParameterValue", "The same permission must not appear multiple times")
		}
		seen[r.permission] = true
	}
	return nil
}

func sourceGroup(c *action.Call, group *model.SecurityGroup, pair *gen.UserIdGroupPair) (*model.SecurityGroup, error) {
	if id := ptr.Val(pair.GroupId); id != "" {
		source, err := sourceByID(c, group, pair)
		if err != nil {
			return nil, err
		}
		if name := ptr.Val(pair.GroupName); name != "" && name != source.Name {
			return nil, groupNameNotFound(name, group.VPC)
		}
		return source, nil
	}
	if user := ptr.Val(pair.UserId); user != "" && user != c.Account {
		return nil, otherNetwork() // a group name in another account does not identify the VPC
	}
	source := store.SecurityGroupsByName.First(c, store.Key(group.VPC, *pair.GroupName))
	if source == nil {
		return nil, groupNameNotFound(*pair.GroupName, group.VPC)
	}
	return source, nil
}

// resolveLists looks for the prefix lists that new rules name.
func resolveLists(c *action.Call, rules []statedRule) error {
	for _, r := range rules {
		if r.list == "" {
			continue
		}
		if err := checkListUsable(c, r.list); err != nil {
			return err
		}
	}
	return nil
}

func otherNetwork() error {
	return apierr.New("InvalidGroup.NotFound", "You have specified two resources that belong to different networks.")
}

// sourceByID finds the source group of a rule. It must be in the same VPC, in a VPC with an active peering
// connection, or in one that shares its groups through a transit gateway. A group of another account must be given with that account's id.
func sourceByID(c *action.Call, group *model.SecurityGroup, pair *gen.UserIdGroupPair) (*model.SecurityGroup, error) {
	user := ptr.Val(pair.UserId)
	if user == "" || user == c.Account {
		source, err := resource.SecurityGroups.Require(c, *pair.GroupId)
		if err != nil || source.VPC == group.VPC {
			return source, err
		}
	}
	if err := resource.SecurityGroups.Kind.Check(*pair.GroupId); err != nil {
		return nil, err
	}
	source := store.SecurityGroups.Get(c, *pair.GroupId)
	if source == nil || (user != "" && source.Account != user) || source.Region != group.Region {
		return nil, otherNetwork()
	}
	p := peeringBetween(c, group.VPC, source.VPC)
	switch {
	case !isPeered(c, group.VPC, source.VPC) && !sharesGroups(c, group.VPC, source.VPC):
		return nil, unconnectedGroup(c, group.VPC, source.VPC)
	case pair.VpcPeeringConnectionId != nil && *pair.VpcPeeringConnectionId != ptr.Val(p).ID:
		return nil, apierr.New("InvalidVpcPeeringConnectionID.NotFound", "The vpcPeeringConnection ID '%s' does not exist", apierr.Clip(*pair.VpcPeeringConnectionId))
	case pair.VpcId != nil && *pair.VpcId != source.VPC:
		return nil, otherNetwork()
	}
	return source, nil
}

// unconnectedGroup returns the error for a rule that names a group of another VPC, although nothing allows that.
func unconnectedGroup(r store.Reader, vpc, other string) error {
	for x := range store.TransitAttachmentsByResource.All(r, vpc) {
		if routerbox.AttachmentOf(r, x.Gateway, other) != nil {
			return apierr.New("InvalidGroup.NotFound",
				"The group is in %s. Enable SecurityGroupReferencingSupport for %s and for the attachments of both VPCs.", other, x.Gateway)
		}
	}
	return otherNetwork()
}

func isPeered(r store.Reader, one, other string) bool {
	return ptr.Val(peeringBetween(r, one, other)).State == model.PeeringActive
}

// sharesGroups reports whether a transit gateway lets the inbound rules of one VPC name the groups of another.
func sharesGroups(r store.Reader, vpc, other string) bool {
	return len(routerbox.GatewaysSharingGroups(r, vpc, other)) > 0
}

// checkSourceDirection refuses outbound rules that name a group across a transit gateway, as EC2 does.
func checkSourceDirection(r store.Reader, g *model.SecurityGroup, egress bool, rules []statedRule) error {
	for _, rule := range rules {
		if egress && rule.vpc != "" && !isPeered(r, g.VPC, rule.vpc) {
			return apierr.New("InvalidParameterValue",
				"Only inbound rules can name the group %s across a transit gateway. Name its addresses instead.", rule.source)
		}
	}
	return nil
}

// peeringBetween returns the peering of two VPCs: the active one, else the one that
// changed last, or nil.
func peeringBetween(r store.Reader, one, other string) *model.Peering {
	var found *model.Peering
	for p := range store.PeeringsByVPC.All(r, one) {
		if side := p.Other(one); side == nil || side.VPC != other {
			continue
		}
		if p.State == model.PeeringActive {
			return p
		}
		if found == nil || p.Changed.After(found.Changed) {
			found = p
		}
	}
	return found
}

// listWeight returns how many rules or routes one entry counts as. A prefix list counts with its maximum size.
func listWeight(r store.Reader, list string) int {
	if l := store.PrefixLists.Get(r, list); list != "" && l != nil {
		return l.MaxEntries
	}
	return 1
}

// flatPermission is the legacy form of a request, which has a single rule.
type flatPermission struct {
	CIDR, Protocol, SourceName, SourceOwner *string
	From, To                                *int64
}

// permissions returns a request's permissions from either form.
func (f flatPermission) permissions(perms []*gen.IpPermission) ([]*gen.IpPermission, error) {
	if f == (flatPermission{}) {
		return perms, nil
	}
	if len(perms) > 0 {
		return nil, apierr.New("InvalidParameterCombination", "The parameter ipPermissions may not be used together with cidrIp, ipProtocol, fromPort, toPort or a source security group")
	}
	if f.SourceName == nil && f.SourceOwner != nil {
		return nil, apierr.New("MissingParameter", "The request must contain the parameter sourceSecurityGroupName")
	}
	if f.SourceName == nil {
		p := &gen.IpPermission{IpProtocol: f.Protocol, FromPort: f.From, ToPort: f.To}
		if f.CIDR != nil {
			p.IpRanges = []*gen.IpRange{{CidrIp: f.CIDR}}
		}
		return []*gen.IpPermission{p}, nil
	}
	if f.CIDR != nil || f.Protocol != nil || f.From != nil || f.To != nil {
		return nil, apierr.New("InvalidParameterCombination", "The parameter sourceSecurityGroupName may not be used together with cidrIp, ipProtocol, fromPort or toPort")
	}
	// A source group without other parameters means all ICMP, UDP and TCP traffic.
	pairs := []*gen.UserIdGroupPair{{GroupName: f.SourceName, UserId: f.SourceOwner}}
	return []*gen.IpPermission{
		{IpProtocol: new(protoICMP), FromPort: new(int64(-1)), ToPort: new(int64(-1)), UserIdGroupPairs: pairs},
		{IpProtocol: new(protoTCP), FromPort: new(int64(0)), ToPort: new(int64(65535)), UserIdGroupPairs: pairs},
		{IpProtocol: new(protoUDP), FromPort: new(int64(0)), ToPort: new(int64(65535)), UserIdGroupPairs: pairs},
	}, nil
}
