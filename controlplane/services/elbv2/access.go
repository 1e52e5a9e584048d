package elbv2

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	keyCreateAction = service + ":CreateAction"
	keyProtocol     = service + ":ListenerProtocol"
	keyPolicy       = service + ":SecurityPolicy"
	keyScheme       = service + ":Scheme"
	keyGroup        = service + ":SecurityGroup"
	keySubnet       = service + ":Subnet"
)

var unsetKeys = map[string]string{
	"CreateLoadBalancer " + keyProtocol: "only Classic Load Balancers are created together with their listeners",
}

// resources says what a request is about. As at AWS, the caller needs no permission on the certificates, subnets, security
// groups and Elastic IP addresses that a load balancer uses. Policies restrict subnets and security groups by condition keys.
func resources(c *action.Call, name string, in wire.Input) (out []wire.Resource) {
	if strings.HasPrefix(name, "Describe") {
		return nil // AWS has no resource-level permissions for these
	}
	for _, id := range namedARNs(c, in) {
		out = append(out, withKeys(c, wire.Resource{ARN: id}, in))
	}
	if in, ok := in.(wire.Tagging); ok && strings.HasPrefix(name, "Create") && len(in.RequestTags()) > 0 && len(out) > 0 {
		created := out[0].ARN
		if child := map[string]string{"CreateListener": "listener", "CreateRule": "listener-rule"}[name]; child != "" {
			created = childPrefix(created, child) + "*"
		}
		out = append(out, wire.Resource{ARN: created, Action: service + ":AddTags"}.With(keyCreateAction, name))
	}
	return out
}

// namedARNs returns the resources that a request creates or changes. A new listener or rule is authorized on its parent.
func namedARNs(c *action.Call, in wire.Input) []string {
	switch in := in.(type) {
	case *elb.CreateLoadBalancerInput:
		return []string{balancerPrefix(c, ptr.Val(in.Type), *in.Name) + "*"}
	case *elb.CreateTargetGroupInput:
		return []string{c.ARN(service, "targetgroup/"+*in.Name+"/*")}
	case *elb.CreateTrustStoreInput:
		return []string{c.ARN(service, "truststore/"+*in.Name+"/*")}
	case *elb.SetRulePrioritiesInput:
		return kit.Map(in.RulePriorities, func(p *elb.RulePriorityPair) string { return ptr.Val(p.RuleArn) })
	}
	return kit.Members(in, "LoadBalancerArn", "ListenerArn", "RuleArn", "TargetGroupArn", "TrustStoreArn", "ResourceArns")
}

// withKeys adds the service's condition keys. A key has the default that the handler would use, so that leaving a member
// out does not get around a Deny.
func withKeys(c *action.Call, r wire.Resource, in wire.Input) wire.Resource {
	switch in := in.(type) {
	case *elb.CreateLoadBalancerInput:
		subnets := subnetIDs(in.Subnets, in.SubnetMappings)
		b := &model.LoadBalancer{Type: cmp.Or(ptr.Val(in.Type), model.BalancerApplication), Internal: ptr.Val(in.Scheme) == "internal"}
		if s := store.Subnets.Get(c, cmp.Or(subnets...)); s != nil && s.OwnedBy(c.Account, c.Region) {
			b.VPC = s.VPC
		}
		return r.With(keyScheme, scheme(b)).With(keySubnet, subnets...).With(keyGroup, groupsOrDefault(c, b, in.SecurityGroups)...)
	case *elb.SetSubnetsInput:
		return r.With(keySubnet, subnetIDs(in.Subnets, in.SubnetMappings)...)
	case *elb.SetSecurityGroupsInput:
		b, _ := findBalancer(c, r.ARN)
		return r.With(keyGroup, groupsOrDefault(c, new(ptr.Val(b)), in.SecurityGroups)...)
	case *elb.CreateListenerInput:
		return withListenerKeys(r, ptr.Val(in.Protocol), ptr.Val(in.SslPolicy), "")
	case *elb.ModifyListenerInput:
		l, _ := findListener(c, r.ARN)
		return withListenerKeys(r, ptr.Val(in.Protocol), ptr.Val(in.SslPolicy), ptr.Val(l).Policy)
	}
	return r
}

func withListenerKeys(r wire.Resource, protocol, policy, currentPolicy string) wire.Resource {
	if isTLS(protocol) {
		policy = cmp.Or(policy, currentPolicy, balancing.DefaultPolicy)
	}
	return r.With(keyProtocol, protocol).With(keyPolicy, policy)
}

func subnetIDs(plain []string, mapped []*elb.SubnetMapping) []string {
	return slices.Concat(plain, kit.Map(mapped, func(m *elb.SubnetMapping) string { return ptr.Val(m.SubnetId) }))
}
