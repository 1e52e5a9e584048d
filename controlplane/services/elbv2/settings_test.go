package elbv2_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	regexPath   = `[{"Field":"path-pattern","PathPatternConfig":{"RegexValues":["^/api/"]}}]`
	urlRewrite  = `{"Type":"url-rewrite","UrlRewriteConfig":{"Rewrites":[{"Regex":"^/api/(.*)","Replace":"/$1"}]}}`
	hostRewrite = `{"Type":"host-header-rewrite","HostHeaderRewriteConfig":{"Rewrites":[{"Regex":"^www[.]","Replace":""}]}}`
	transforms  = `ModifyRule {"RuleArn":"$rule","Transforms":[%s]}`
	modify      = `Modify%sAttributes {"%[1]sArn":%q,"Attributes":[{"Key":%q,"Value":%q}]}`
)

// setFeatures gives the host features, and places the nodes again.
func setFeatures(c *servicetest.Caller, place bool, features ...string) {
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Features = features
		err := store.Hosts.Put(tx, &h)
		for _, n := range slices.Collect(store.BalancerNodes.List(tx)) {
			if place {
				err = errors.Join(err, lifecycle.ReconcileNetworkNode(tx, n.ID))
			}
		}
		return err
	})
}

// assigned returns what the host is told about a load balancer.
func assigned(c *servicetest.Caller, balancer string) *agentpb.Balancer {
	for _, item := range dispatch.Assignments(c.DB.Stale(), "host-1") {
		if b := item.GetNat().GetBalancer(); b.GetArn() == c.Vars[balancer] {
			return b
		}
	}
	return nil
}

func TestRegexesAndTransforms(t *testing.T) {
	c := setup(t)
	setFeatures(c, true, model.FeatureBalancer, model.FeatureBalancerRewrites)
	c.Vars["1"], c.Vars["2"] = "$1", "$2" // references to groups are not variables
	c.Do(transforms, hostRewrite+","+urlRewrite)
	c.Do(`ModifyRule {"RuleArn":"$rule","Conditions":%s}`, regexPath)
	c.Do(`DescribeRules {"RuleArns":["$rule"]}`).Want("Rules.0.Conditions.0.PathPatternConfig.RegexValues.0", "^/api/").
		Want("Rules.0.Transforms.0.HostHeaderRewriteConfig.Rewrites.0.Regex", "^www[.]").
		Want("Rules.0.Transforms.1.UrlRewriteConfig.Rewrites.0.Regex", "^/api/(.*)")
	route := assigned(c, "alb").Listeners[0].Routes[0]
	if route.Conditions[0].Regexes[0] != "^/api/" || route.HostRewrite.Regex != "^www[.]" || route.UrlRewrite.Replace != "/$1" {
		t.Errorf("the host is told %v", route)
	}
	c.Do(`ModifyRule {"RuleArn":"$rule","ResetTransforms":true}`).Want("Rules.0.Transforms.0.Type", "")
	c.Do(newRule, 2, `[{"Field":"host-header","RegexValues":["^a"]}]`, toWeb+`,"Transforms":[`+urlRewrite+`]`).
		Want("Rules.0.Conditions.0.HostHeaderConfig.RegexValues.0", "^a").Want("Rules.0.Transforms.0.Type", "url-rewrite")

	c.Refused("ValidationError: not both", `ModifyRule {"RuleArn":"$rule","ResetTransforms":true,"Transforms":[%s]}`, urlRewrite)
	c.Refused("ValidationError: only have one", transforms, urlRewrite+","+urlRewrite)
	c.Refused("ValidationError: exactly one rewrite", transforms, `{"Type":"url-rewrite"}`)
	c.Refused("ValidationError: no group", transforms, strings.Replace(urlRewrite, "$1", "$2", 1))
	for conditions, want := range map[string]string{
		`{"Field":"path-pattern","RegexValues":["(?=a)"]}`:                                     "RE2",
		`{"Field":"path-pattern","Values":["/a"],"RegexValues":["a"]}`:                         "not both",
		`{"Field":"http-request-method","RegexValues":["a"]}`:                                  "cannot be specified",
		`{"Field":"host-header","HostHeaderConfig":{"RegexValues":["a","b","c","d","e","f"]}}`: "6 condition values",
	} {
		c.Refused("ValidationError: "+want, newRule, 3, "["+conditions+"]", toWeb)
	}
}

func TestOlderHostsServeNoRuleThatTheyMisread(t *testing.T) {
	c := setup(t)
	setFeatures(c, true, model.FeatureBalancer)
	const upgrade = "InvalidConfigurationRequest: upgrade"
	c.Refused(upgrade, newRule, 2, regexPath, toWeb)
	c.Refused(upgrade, transforms, urlRewrite)
	c.Refused(upgrade, modify, "LoadBalancer", "$alb", "connection_logs.s3.enabled", "true")
	c.Do(modify, "LoadBalancer", "$alb", "health_check_logs.s3.enabled", "false")
	c.Do(modify, "TargetGroup", "$web", "target_group_health.dns_failover.minimum_healthy_targets.count", "off")
	c.Do(`ModifyRule {"RuleArn":"$rule","ResetTransforms":true}`)

	setFeatures(c, true, model.FeatureBalancer, model.FeatureBalancerRewrites)
	c.Do(transforms, urlRewrite)
	setFeatures(c, false, model.FeatureBalancer)
	if b := assigned(c, "alb"); b == nil || len(b.Listeners) > 0 {
		t.Errorf("before its nodes move, an older host is told %v", b)
	}
	setFeatures(c, true, model.FeatureBalancer)
	if assigned(c, "alb") != nil || assigned(c, "nlb") == nil {
		t.Error("an older host must keep only the load balancer without transforms")
	}
}

func TestAttributesReachTheHost(t *testing.T) {
	c := setup(t)
	setFeatures(c, true, model.FeatureBalancer, model.FeatureBalancerRewrites)
	c.Vars["https"] = c.Do(newListener, `"Protocol":"HTTPS",`+certificate).Get("Listeners.0.ListenerArn")
	c.Vars["flow"] = c.Do(`CreateListener {"LoadBalancerArn":"$nlb","Protocol":"TCP","Port":80,
		"DefaultActions":[{"Type":"forward","TargetGroupArn":"$tcp"}]}`).Get("Listeners.0.ListenerArn")
	const version, mitigation = "routing.http.request.x_amzn_tls_version.header_name", "load_balancing.algorithm.anomaly_mitigation"
	c.Refused("ValidationError: weighted_random", modify, "TargetGroup", "$web", mitigation, "on")
	for _, x := range [][4]string{
		{"LoadBalancer", "$alb", "connection_logs.s3.enabled", "true"}, {"LoadBalancer", "$alb", "health_check_logs.s3.enabled", "true"},
		{"LoadBalancer", "$nlb", "access_logs.s3.enabled", "true"},
		{"LoadBalancer", "$nlb", "dns_record.client_routing_policy", "availability_zone_affinity"},
		{"Listener", "$https", version, "Tls"}, {"Listener", "$flow", "tcp.idle_timeout.seconds", "60"},
		{"TargetGroup", "$web", "load_balancing.algorithm.type", "weighted_random"}, {"TargetGroup", "$web", mitigation, "on"},
		{"TargetGroup", "$tcp", "target_health_state.unhealthy.connection_termination.enabled", "false"},
		{"TargetGroup", "$tcp", "target_health_state.unhealthy.draining_interval_seconds", "600"},
	} {
		c.Do(modify, x[0], x[1], x[2], x[3])
		shown, found := c.Do(`Describe%sAttributes {"%[1]sArn":%q}`, x[0], x[1]), false
		for i := range 40 {
			found = found || (shown.Get(fmt.Sprint("Attributes.", i, ".Key")) == x[2] && shown.Get(fmt.Sprint("Attributes.", i, ".Value")) == x[3])
		}
		if !found || !strings.Contains(fmt.Sprint(assigned(c, "alb"), assigned(c, "nlb")), x[2]) {
			t.Errorf("%q is not shown, or not sent to the host", x)
		}
	}
	c.Refused("ValidationError: from 60 to 6000", modify, "Listener", "$flow", "tcp.idle_timeout.seconds", "59")
	c.Refused("ValidationError: not recognized", modify, "Listener", "$listener", version, "Tls")
	c.Refused("ValidationError: more than one", modify, "Listener", "$https", "routing.http.request.x_amzn_tls_cipher_suite.header_name", "TLS")
	for _, name := range []string{"Host", "content-length", "a b"} {
		c.Refused("ValidationError: reserved header", modify, "Listener", "$https", version, name)
	}
	c.Do(`ModifyListener {"ListenerArn":"$https","Protocol":"HTTP"}`)
	if strings.Contains(assigned(c, "alb").String(), version) {
		t.Error("an HTTP listener still renames a header")
	}
}
