package elbv2

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	elb "github.com/micacloud/mica/controlplane/api/wire/gen/elasticloadbalancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ruleregex"
	"github.com/micacloud/mica/internal/base/ptr"
)

// regexesOf returns the regular expressions of a condition whose plain values are already in r.
func regexesOf(x *elb.RuleCondition, r model.RuleCondition) ([]string, error) {
	var regexes []string
	switch r.Field {
	case "host-header":
		regexes = ptr.Val(x.HostHeaderConfig).RegexValues
	case "path-pattern":
		regexes = ptr.Val(x.PathPatternConfig).RegexValues
	case "http-header":
		regexes = ptr.Val(x.HttpHeaderConfig).RegexValues
	default:
		if len(x.RegexValues) > 0 {
			return nil, invalid("Regular expressions cannot be specified for field '%s'", r.Field)
		}
	}
	if len(regexes) == 0 {
		regexes = x.RegexValues
	}
	switch {
	case len(regexes) == 0:
		return nil, nil
	case len(r.Values) > 0:
		return nil, invalid("You can specify either Values or RegexValues for field '%s', not both", r.Field)
	}
	for _, v := range regexes {
		if _, err := ruleregex.Condition(v, r.Field != "path-pattern"); err != nil {
			return nil, invalid("The regular expression '%s' of field '%s' is not valid: %v", apierr.Clip(v), r.Field, err)
		}
	}
	return regexes, nil
}

// transformsOf reads how a rule rewrites requests.
func transformsOf(in []*elb.RuleTransform) (out []model.RuleTransform, _ error) {
	for _, x := range in {
		t := model.RuleTransform{Type: ptr.Val(x.Type)}
		rewrites, other := ptr.Val(x.UrlRewriteConfig).Rewrites, ptr.Val(x.HostHeaderRewriteConfig).Rewrites
		if t.Type == model.TransformHost {
			rewrites, other = other, rewrites
		}
		switch {
		case len(rewrites) != 1 || len(other) > 0:
			return nil, invalid("A transform of type '%s' must have exactly one rewrite, in the configuration for that type", t.Type)
		case slices.ContainsFunc(out, func(o model.RuleTransform) bool { return o.Type == t.Type }):
			return nil, invalid("A rule can only have one '%s' transform", t.Type)
		}
		t.Regex, t.Replace = ptr.Val(rewrites[0].Regex), ptr.Val(rewrites[0].Replace)
		if _, err := ruleregex.NewRewrite(t.Regex, t.Replace, t.Type == model.TransformHost); err != nil {
			return nil, invalid("The '%s' transform with the regular expression '%s' is not valid: %v", t.Type, apierr.Clip(t.Regex), err)
		}
		out = append(out, t)
	}
	return out, nil
}

func toTransform(t model.RuleTransform) *elb.RuleTransform {
	rewrites := []*elb.RewriteConfig{{Regex: &t.Regex, Replace: &t.Replace}}
	if t.Type == model.TransformHost {
		return &elb.RuleTransform{Type: &t.Type, HostHeaderRewriteConfig: &elb.HostHeaderRewriteConfig{Rewrites: rewrites}}
	}
	return &elb.RuleTransform{Type: &t.Type, UrlRewriteConfig: &elb.UrlRewriteConfig{Rewrites: rewrites}}
}

// putRule stores a rule, unless a server or a host is too old for it.
func putRule(c *action.Call, r *model.ListenerRule) error {
	if lifecycle.UsesRegexes(r) {
		if err := requireUpgraded(c, store.Listeners.Get(c, r.Listener).Balancer); err != nil {
			return err
		}
	}
	return store.ListenerRules.Put(c.Tx, r)
}

// requireUpgraded refuses a feature of schema 9 until all servers and the hosts of a load balancer's nodes have it. The ARN
// is empty for a target group that no load balancer uses.
func requireUpgraded(c *action.Call, balancer string) error {
	if !c.Knows(schema.RuleTransforms) {
		return store.ErrUpgrading
	}
	if balancer == "" {
		return nil
	}
	for _, n := range lifecycle.BalancerNodes(c, balancer) {
		if h := store.Hosts.Get(c, n.Host); h != nil && !slices.Contains(h.Features, model.FeatureBalancerRewrites) {
			return apierr.New("InvalidConfigurationRequest",
				"The load balancer runs on a host whose Mica release does not support this setting. Ask your operator to upgrade all hosts")
		}
	}
	return nil
}
