package elbv2_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
)

var allowELB = kit.AllowAll("elasticloadbalancing:*")

func TestDenyOnAResourceOrItsTagHolds(t *testing.T) {
	c := setup(t)
	for resource, request := range map[string]string{
		"$alb":      `DeleteLoadBalancer {"LoadBalancerArn":"$alb"}`,
		"$tcp":      `DeleteTargetGroup {"TargetGroupArn":"$tcp"}`,
		"$listener": `ModifyListenerAttributes {"ListenerArn":"$listener","Attributes":[{"Key":"routing.http.response.server.enabled","Value":"false"}]}`,
		"$rule":     `SetRulePriorities {"RulePriorities":[{"RuleArn":"$rule","Priority":2}]}`,
		"$store":    `DeleteTrustStore {"TrustStoreArn":"$store"}`,
	} {
		c.Do(`AddTags {"ResourceArns":[%q],"Tags":[{"Key":"team","Value":"a"}]}`, resource)
		c.User(allowELB, servicetest.DenyOn("*", resource)).Denied("%s", request)
		c.User(allowELB, servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a")).Denied("%s", request)
		c.User(allowELB, servicetest.DenyIf("StringEquals", "elasticloadbalancing:ResourceTag/team", "a")).Denied("%s", request)
	}
	c.User(allowELB, servicetest.DenyIf("ForAnyValue:StringEquals", "aws:TagKeys", "team")).
		Denied(`RemoveTags {"ResourceArns":["$alb"],"TagKeys":["team"]}`)
}

func TestConditionKeysHaveTheDefaults(t *testing.T) {
	c := setup(t)
	without := func(key, value string) *servicetest.Caller {
		return c.User(allowELB, servicetest.DenyIf("ForAnyValue:StringEquals", "elasticloadbalancing:"+key, value))
	}
	user := without("Scheme", "internet-facing")
	user.Denied(newBalancer, `"Subnets":["$subnet"]`)
	user.Do(newBalancer, `"Subnets":["$subnet"],"Scheme":"internal"`)

	user = without("Subnet", "$subnet")
	user.Denied(newBalancer, `"SubnetMappings":[{"SubnetId":"$subnet"}]`)
	user.Denied(`SetSubnets {"LoadBalancerArn":"$alb","Subnets":["$subnet"]}`)

	c.Vars["default"] = store.SecurityGroupsByName.First(c.DB.Stale(), store.Key(c.Vars["vpc"], "default")).ID
	user = without("SecurityGroup", "$default")
	user.Denied(newBalancer, `"Subnets":["$subnet"]`)
	user.Denied(`SetSecurityGroups {"LoadBalancerArn":"$alb","SecurityGroups":["$sg","$default"]}`)
	user.Do(`SetSecurityGroups {"LoadBalancerArn":"$alb","SecurityGroups":["$sg"]}`)

	without("ListenerProtocol", "HTTP").Denied(newListener, `"Protocol":"HTTP"`)

	user = without("SecurityPolicy", balancing.DefaultPolicy)
	user.Denied(newListener, `"Protocol":"HTTPS",`+certificate)
	user.Denied(`ModifyListener {"ListenerArn":"$listener","Protocol":"HTTPS",%s}`, certificate)
	user.Do(newListener, `"Protocol":"HTTPS","SslPolicy":"ELBSecurityPolicy-TLS13-1-3-2021-06",`+certificate)
}

// The policy of Kubernetes' load balancer controller allows AddTags only in this way.
func TestTagsOnCreationNeedAddTags(t *testing.T) {
	c := setup(t)
	const tags = `"Tags":[{"Key":"team","Value":"a"}]`
	const group = `CreateTargetGroup {"Name":"new","Protocol":"TCP","Port":80,"VpcId":"$vpc",` + tags + `}`
	create := kit.AllowAll("elasticloadbalancing:Create*")
	c.User(create).Denied(group)
	c.User(create).Denied(newListener, `"Protocol":"HTTP",`+tags)

	user := c.User(create, `{"Effect":"Allow","Action":"elasticloadbalancing:AddTags","Resource":"arn:aws:elasticloadbalancing:*:*:targetgroup/*/*",
		"Condition":{"StringEquals":{"elasticloadbalancing:CreateAction":"CreateTargetGroup","aws:RequestTag/team":"a"}}}`,
		`{"Effect":"Allow","Action":"elasticloadbalancing:AddTags","Resource":"arn:aws:elasticloadbalancing:*:*:listener/app/*/*/*"}`)
	user.Do(group)
	user.Do(newListener, `"Protocol":"HTTP",`+tags)
	user.Denied(`AddTags {"ResourceArns":["$web"],%s}`, tags)
}

func TestTrustStoreNeedsItsParameter(t *testing.T) {
	c := setup(t)
	const parameter = "arn:aws:ssm:" + servicetest.Region + ":" + servicetest.Account + ":parameter/ca"
	user := c.User(allowELB, kit.AllowAll("ssm:*"), servicetest.DenyOn("ssm:*", parameter))
	for _, name := range []string{"ca", "ca:1", parameter, parameter + ":1"} {
		user.Denied(newStore, "new", name)
		user.Denied(`ModifyTrustStore {"TrustStoreArn":"$store","CaCertificatesBundleS3Bucket":"ssm","CaCertificatesBundleS3Key":%q}`, name)
	}
	c.User(allowELB, kit.AllowAll("ssm:GetParameter")).Do(newStore, "new", "ca")
}
