package elbv2

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxGroups  = 3000 // of an account in a region
	maxTargets = 1000 // of a group
)

func registerGroups(r *wire.Registry[*action.Call]) {
	const group = "targetgroup"
	wire.Handle(r, partial(spec("CreateTargetGroup", group, true), "instance and ip targets only"), createTargetGroup)
	wire.Handle(r, spec("DescribeTargetGroups", group, false), describeTargetGroups)
	wire.Handle(r, spec("ModifyTargetGroup", group, true), modifyTargetGroup)
	wire.Handle(r, spec("DeleteTargetGroup", group, true), deleteTargetGroup)
	wire.Handle(r, spec("DescribeTargetGroupAttributes", group, false), describeTargetGroupAttributes)
	wire.Handle(r, spec("ModifyTargetGroupAttributes", group, true), modifyTargetGroupAttributes)
}

func isHTTP(protocol string) bool { return protocol == "HTTP" || protocol == "HTTPS" }

// findGroup returns a copy of one of the caller's target groups.
func findGroup(c *action.Call, id string) (*model.TargetGroup, error) {
	if g := store.TargetGroups.Get(c, id); g != nil && g.OwnedBy(c.Account, c.Region) {
		return new(*g), nil
	}
	if typeOf(id) != "targetgroup" {
		return nil, invalid("'%s' is not a valid target group ARN", apierr.Clip(id))
	}
	return nil, notFound("TargetGroupNotFound", "One or more target groups")
}

func groupNamed(c *action.Call, name string) (*model.TargetGroup, error) {
	if g := store.TargetGroupsByName.First(c, store.Key(c.Account, c.Region, name)); g != nil {
		return g, nil
	}
	return nil, notFound("TargetGroupNotFound", "One or more target groups")
}

func createTargetGroup(c *action.Call, in *elb.CreateTargetGroupInput) (*elb.CreateTargetGroupOutput, error) {
	if !c.Knows(schema.LoadBalancers) {
		return nil, store.ErrUpgrading
	}
	g := &model.TargetGroup{Owned: c.Owner(), Name: *in.Name, Type: model.TargetInstance, Protocol: ptr.Val(in.Protocol), Version: ptr.Val(in.ProtocolVersion), Port: int(ptr.Val(in.Port)), VPC: ptr.Val(in.VpcId), Created: c.Now()}
	ptr.Assign(&g.Type, in.TargetType)
	g.IPv6 = ptr.Val(in.IpAddressType) == "ipv6"
	if err := checkGroup(c, g); err != nil {
		return nil, err
	}
	var err error
	if g.Check, err = healthCheck(g, defaultCheck(g), &elb.ModifyTargetGroupInput{
		HealthCheckProtocol: in.HealthCheckProtocol, HealthCheckPort: in.HealthCheckPort, HealthCheckPath: in.HealthCheckPath, HealthCheckEnabled: in.HealthCheckEnabled, HealthCheckIntervalSeconds: in.HealthCheckIntervalSeconds,
		HealthCheckTimeoutSeconds: in.HealthCheckTimeoutSeconds, HealthyThresholdCount: in.HealthyThresholdCount, UnhealthyThresholdCount: in.UnhealthyThresholdCount, Matcher: in.Matcher,
	}); err != nil {
		return nil, err
	}
	if g.Tags, err = newTags(in); err != nil {
		return nil, err
	}
	if was, _ := groupNamed(c, g.Name); was != nil {
		if !sameGroup(g, was) {
			return nil, apierr.New("DuplicateTargetGroupName", "A target group with the same name '%s' exists, but with different settings", g.Name)
		}
		return &elb.CreateTargetGroupOutput{TargetGroups: []*elb.TargetGroup{toGroup(c, was)}}, nil
	}
	if n := store.TargetGroupsByName.Count(c, store.Key(c.Account, c.Region, "")); n >= maxGroups {
		return nil, apierr.New("TooManyTargetGroups", "The account already has %d target groups, the maximum allowed", n)
	}
	g.ClientAddress = defaultClientAddress(c, g)
	g.ID = c.ARN(service, "targetgroup/"+g.Name+"/"+digits())
	return &elb.CreateTargetGroupOutput{TargetGroups: []*elb.TargetGroup{toGroup(c, g)}}, store.TargetGroups.Put(c.Tx, g)
}

func sameGroup(a, b *model.TargetGroup) bool {
	return a.Type == b.Type && a.IPv6 == b.IPv6 &&
		a.Protocol == b.Protocol && a.Version == b.Version && a.Port == b.Port && a.VPC == b.VPC && a.Check == b.Check
}

func checkGroup(c *action.Call, g *model.TargetGroup) error {
	if err := checkName("Target group", g.Name); err != nil {
		return err
	}
	switch {
	case g.Type != model.TargetInstance && g.Type != model.TargetIP:
		return invalid("Target type '%s' is not supported. Use 'instance' or 'ip'", g.Type)
	case g.Protocol == "":
		return invalid("A protocol must be specified")
	case g.Port == 0:
		return invalid("A port must be specified")
	case g.VPC == "":
		return invalid("A VPC ID must be specified")
	case g.Protocol == "GENEVE":
		return invalid("Protocol 'GENEVE' is not supported because Gateway Load Balancers are not available")
	case g.Version != "" && !isHTTP(g.Protocol):
		return invalid("Protocol version cannot be specified for a target group with protocol '%s'", g.Protocol)
	case g.Version != "" && !slices.Contains([]string{"HTTP1", "HTTP2", "GRPC"}, g.Version):
		return invalid("Protocol version '%s' must be one of 'HTTP1, HTTP2, GRPC'", apierr.Clip(g.Version))
	case g.Version == "" && isHTTP(g.Protocol):
		g.Version = "HTTP1"
	}
	if v := store.VPCs.Get(c, g.VPC); v == nil || !v.OwnedBy(c.Account, c.Region) {
		return invalid("The VPC ID '%s' is not found", apierr.Clip(g.VPC))
	}
	if g.IPv6 {
		return checkIPv6Group(c, g)
	}
	return nil
}

// defaultCheck returns a target group's default health check.
func defaultCheck(g *model.TargetGroup) model.HealthCheck {
	h := model.HealthCheck{Protocol: "TCP", Port: "traffic-port", Interval: 30, Timeout: 10, Healthy: 5, Unhealthy: 2}
	if isHTTP(g.Protocol) {
		h.Protocol, h.Timeout, h.Path, h.Matcher = "HTTP", 5, "/", "200"
	}
	if g.Version == "GRPC" {
		h.Path, h.Matcher = "/AWS.ALB/healthcheck", "12"
	}
	return h
}

// healthCheck returns h with a request's changes.
func healthCheck(g *model.TargetGroup, h model.HealthCheck, in *elb.ModifyTargetGroupInput) (model.HealthCheck, error) {
	if p := in.HealthCheckProtocol; p != nil && *p != h.Protocol {
		if !slices.Contains([]string{"HTTP", "HTTPS", "TCP"}, *p) || (*p == "TCP" && isHTTP(g.Protocol)) {
			return h, invalid("Health check protocol '%s' is not supported for a target group with protocol '%s'", *p, g.Protocol)
		}
		h.Protocol = *p
		if isHTTP(*p) && h.Path == "" {
			h.Path, h.Matcher = "/", "200-399"
		} else if *p == "TCP" {
			h.Path, h.Matcher = "", ""
		}
	}
	h.Off = !ptr.Or(in.HealthCheckEnabled, !h.Off)
	// The decoder has checked the ranges of these numbers.
	h.Interval = int(ptr.Or(in.HealthCheckIntervalSeconds, int64(h.Interval)))
	h.Timeout = int(ptr.Or(in.HealthCheckTimeoutSeconds, int64(h.Timeout)))
	h.Healthy = int(ptr.Or(in.HealthyThresholdCount, int64(h.Healthy)))
	h.Unhealthy = int(ptr.Or(in.UnhealthyThresholdCount, int64(h.Unhealthy)))
	if in.HealthCheckIntervalSeconds != nil && in.HealthCheckTimeoutSeconds == nil && h.Timeout >= h.Interval {
		h.Timeout = max(2, h.Interval-1)
	}
	// For Network Load Balancers the two may be equal, as they are in the Kubernetes controller's defaults.
	if h.Timeout > h.Interval || (h.Timeout == h.Interval && isHTTP(g.Protocol)) {
		return h, invalid("Health check timeout '%d' must be smaller than the interval '%d'", h.Timeout, h.Interval)
	}
	if p := in.HealthCheckPort; p != nil {
		if n, err := strconv.Atoi(*p); *p != "traffic-port" && (err != nil || n < 1 || n > 65535) {
			return h, invalid("Health check port '%s' must be 'traffic-port' or a number between 1 and 65535", apierr.Clip(*p))
		}
		h.Port = *p
	}
	if p := in.HealthCheckPath; p != nil {
		if h.Protocol == "TCP" {
			return h, invalid("Health check path cannot be specified for protocol 'TCP'")
		}
		if !strings.HasPrefix(*p, "/") || len(*p) > 1024 || strings.ContainsFunc(*p, func(r rune) bool { return r <= ' ' || r > '~' }) {
			return h, invalid("Health check path '%s' must begin with '/', and have at most 1024 printable ASCII "+
				"characters without spaces", apierr.Clip(*p))
		}
		h.Path = *p
	}
	if m := in.Matcher; m != nil {
		if h.Protocol == "TCP" {
			return h, invalid("Health check matcher cannot be specified for protocol 'TCP'")
		}
		codes, most := ptr.Val(m.HttpCode), 499
		if g.Version == "GRPC" {
			codes, most = ptr.Val(m.GrpcCode), 99
		}
		if !codesValid(codes, most) {
			return h, invalid("Health check matcher '%s' must be a code, a comma-separated list of codes, or "+
				"a range such as '200-299'", apierr.Clip(codes))
		}
		h.Matcher = codes
	}
	return h, nil
}

func codesValid(codes string, most int) bool {
	least := 200
	if most < 200 {
		least = 0
	}
	if len(codes) > 200 {
		return false
	}
	for part := range strings.SplitSeq(codes, ",") {
		from, to, ranged := strings.Cut(part, "-")
		a, err := strconv.Atoi(from)
		if err != nil || a < least || a > most || fmt.Sprint(a) != from {
			return false
		}
		if b, err := strconv.Atoi(to); ranged && (err != nil || b < a || b > most) {
			return false
		}
	}
	return true
}

func describeTargetGroups(c *action.Call, in *elb.DescribeTargetGroupsInput) (*elb.DescribeTargetGroupsOutput, error) {
	show := func(g *model.TargetGroup) *elb.TargetGroup { return toGroup(c, g) }
	if len(in.TargetGroupArns) > 0 || len(in.Names) > 0 {
		byARN, errARN := findAll(c, in.TargetGroupArns, findGroup)
		byName, errName := findAll(c, in.Names, groupNamed)
		return &elb.DescribeTargetGroupsOutput{TargetGroups: kit.Map(append(byARN, byName...), show)}, cmp.Or(errARN, errName)
	}
	if in.LoadBalancerArn != nil {
		if _, err := findBalancer(c, *in.LoadBalancerArn); err != nil {
			return nil, err
		}
	}
	found, next, err := kit.Page(c, pager, in.PageSize, in.Marker, kit.Listing[*model.TargetGroup]{
		Name: "DescribeTargetGroups", Rows: store.TargetGroupsByAccount.All(c, c.Account), Key: func(g *model.TargetGroup) string { return g.ID },
		Match: func(g *model.TargetGroup) bool {
			return g.Region == c.Region && (in.LoadBalancerArn == nil || balancing.BalancerOf(c, g.ID) == *in.LoadBalancerArn)
		},
	})
	return &elb.DescribeTargetGroupsOutput{TargetGroups: kit.Map(found, show), NextMarker: next}, err
}

func toGroup(r store.Reader, g *model.TargetGroup) *elb.TargetGroup {
	h := g.Check
	out := &elb.TargetGroup{
		TargetGroupArn: &g.ID, TargetGroupName: &g.Name, Protocol: &g.Protocol, Port: new(int64(g.Port)), VpcId: &g.VPC, TargetType: &g.Type, ProtocolVersion: ptr.NonZero(g.Version), IpAddressType: groupAddressType(g),
		HealthCheckProtocol: &h.Protocol, HealthCheckPort: &h.Port, HealthCheckEnabled: new(!h.Off), HealthCheckPath: ptr.NonZero(h.Path), HealthCheckIntervalSeconds: new(int64(h.Interval)), HealthCheckTimeoutSeconds: new(int64(h.Timeout)),
		HealthyThresholdCount: new(int64(h.Healthy)), UnhealthyThresholdCount: new(int64(h.Unhealthy)), LoadBalancerArns: []string{},
	}
	switch {
	case h.Matcher == "":
	case g.Version == "GRPC":
		out.Matcher = &elb.Matcher{GrpcCode: &h.Matcher}
	default:
		out.Matcher = &elb.Matcher{HttpCode: &h.Matcher}
	}
	if b := balancing.BalancerOf(r, g.ID); b != "" {
		out.LoadBalancerArns = []string{b}
	}
	return out
}

func modifyTargetGroup(c *action.Call, in *elb.ModifyTargetGroupInput) (*elb.ModifyTargetGroupOutput, error) {
	g, err := findGroup(c, *in.TargetGroupArn)
	if err != nil {
		return nil, err
	}
	if g.Check, err = healthCheck(g, g.Check, in); err != nil {
		return nil, err
	}
	return &elb.ModifyTargetGroupOutput{TargetGroups: []*elb.TargetGroup{toGroup(c, g)}}, store.TargetGroups.Put(c.Tx, g)
}

// deleteTargetGroup also succeeds if the target group does not exist.
func deleteTargetGroup(c *action.Call, in *elb.DeleteTargetGroupInput) (*elb.DeleteTargetGroupOutput, error) {
	g, err := findGroup(c, *in.TargetGroupArn)
	if apierr.Is(err, "TargetGroupNotFound") {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	if balancing.BalancerOf(c, g.ID) != "" {
		return nil, apierr.New("ResourceInUse", "Target group '%s' is currently in use by a listener or a rule", g.ID)
	}
	for t := range store.TargetsByGroup.All(c, g.ID) {
		if err := store.Targets.Delete(c.Tx, t.ID); err != nil {
			return nil, err
		}
	}
	return nil, store.TargetGroups.Delete(c.Tx, g.ID)
}

func describeTargetGroupAttributes(c *action.Call, in *elb.DescribeTargetGroupAttributesInput) (*elb.DescribeTargetGroupAttributesOutput, error) {
	g, err := findGroup(c, *in.TargetGroupArn)
	if err != nil {
		return nil, err
	}
	return &elb.DescribeTargetGroupAttributesOutput{Attributes: toGroupAttributes(g)}, nil
}

func toGroupAttributes(g *model.TargetGroup) []*elb.TargetGroupAttribute {
	return toAttributes[elb.TargetGroupAttribute](groupAttributes(g), allGroupAttributes(g))
}

func modifyTargetGroupAttributes(c *action.Call, in *elb.ModifyTargetGroupAttributesInput) (*elb.ModifyTargetGroupAttributesOutput, error) {
	g, err := findGroup(c, *in.TargetGroupArn)
	if err != nil {
		return nil, err
	}
	all, err := setAttributes(groupAttributes(g), "Target group", allGroupAttributes(g), in.Attributes)
	if err != nil {
		return nil, err
	}
	if err := checkGroupAttributes(all); err != nil {
		return nil, err
	}
	if err := takeClientAddress(c, g, all); err != nil {
		return nil, err
	}
	if g.Attributes, g.Settings, err = splitAttributes(c, balancing.BalancerOf(c, g.ID), groupAttributes(g), all, g.Settings); err != nil {
		return nil, err
	}
	return &elb.ModifyTargetGroupAttributesOutput{Attributes: toGroupAttributes(g)}, store.TargetGroups.Put(c.Tx, g)
}
