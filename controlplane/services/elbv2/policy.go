package elbv2

import (
	"maps"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/internal/aws/apierr"
)

func registerPolicies(r *wire.Registry[*action.Call]) {
	wire.Handle(r, partial(spec("DescribeSSLPolicies", "*", false), "common policies only"), describeSSLPolicies)
	wire.Handle(r, spec("DescribeAccountLimits", "*", false), describeAccountLimits)
}

func describeSSLPolicies(_ *action.Call, in *elb.DescribeSSLPoliciesInput) (*elb.DescribeSSLPoliciesOutput, error) {
	names := in.Names
	if len(names) == 0 {
		names = slices.Sorted(maps.Keys(balancing.TLSPolicies))
	}
	out := &elb.DescribeSSLPoliciesOutput{SslPolicies: []*elb.SslPolicy{}}
	for _, name := range names {
		p := balancing.TLSPolicies[name]
		if p == nil {
			return nil, apierr.New("SSLPolicyNotFound", "SSL policy '%s' not found", apierr.Clip(name))
		}
		x := &elb.SslPolicy{Name: &name, SslProtocols: p.Protocols, SupportedLoadBalancerTypes: []string{"application", "network"}}
		for k, c := range p.Ciphers {
			x.Ciphers = append(x.Ciphers, &elb.Cipher{Name: &c, Priority: new(int64(k + 1))})
		}
		out.SslPolicies = append(out.SslPolicies, x)
	}
	return out, nil
}

func describeAccountLimits(*action.Call, *elb.DescribeAccountLimitsInput) (*elb.DescribeAccountLimitsOutput, error) {
	limit := func(name string, most int) *elb.Limit { return &elb.Limit{Name: &name, Max: new(strconv.Itoa(most))} }
	return &elb.DescribeAccountLimitsOutput{Limits: []*elb.Limit{
		limit("application-load-balancers", maxBalancers), limit("network-load-balancers", maxBalancers),
		limit("target-groups", maxGroups), limit("targets-per-application-load-balancer", maxTargets),
		limit("listeners-per-application-load-balancer", maxListeners), limit("listeners-per-network-load-balancer", maxListeners),
		limit("rules-per-application-load-balancer", maxRules), limit("condition-values-per-alb-rule", maxValues),
		limit("certificates-per-application-load-balancer", maxCertificates),
	}}, nil
}
