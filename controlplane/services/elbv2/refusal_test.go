package elbv2_test

import (
	"crypto/elliptic"
	"crypto/x509"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	toWeb       = `[{"Type":"forward","TargetGroupArn":"$web"}]`
	certificate = `"Certificates":[{"CertificateArn":"$cert"}]`
	newBalancer = `CreateLoadBalancer {"Name":"new",%s}`
	newGroup    = `CreateTargetGroup {"Name":%q,"Protocol":%q,"Port":80,"VpcId":"$vpc"}`
	newListener = `CreateListener {"LoadBalancerArn":"$alb","Port":443,"DefaultActions":` + toWeb + `,%s}`
	newRule     = `CreateRule {"ListenerArn":"$listener","Priority":%d,"Conditions":%s,"Actions":%s}`
	newStore    = `CreateTrustStore {"Name":%q,"CaCertificatesBundleS3Bucket":"ssm","CaCertificatesBundleS3Key":%q}`
	anyPath     = `[{"Field":"path-pattern","Values":["/*"]}]`
)

// setup creates the load balancers $alb and $nlb in $subnet of $vpc, the target groups $web and $tcp, $alb's HTTP $listener with
// a $rule, the certificate $cert, the trust store $store from the parameter "ca", and the security group $sg.
func setup(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "elasticloadbalancing")
	v := c.Vars
	subnet := store.SubnetsByAccount.First(c.DB.Stale(), servicetest.Account)
	v["subnet"], v["vpc"] = subnet.ID, subnet.VPC
	v["sg"] = c.Do(`ec2:CreateSecurityGroup {"GroupName":"web","GroupDescription":"web","VpcId":"$vpc"}`).Get("GroupId")
	const balancer = `CreateLoadBalancer {"Name":%q,"Type":%q,"Subnets":["$subnet"],"SecurityGroups":["$sg"]}`
	v["alb"] = c.Do(balancer, "alb", "application").Get("LoadBalancers.0.LoadBalancerArn")
	v["nlb"] = c.Do(balancer, "nlb", "network").Get("LoadBalancers.0.LoadBalancerArn")
	v["web"] = c.Do(newGroup, "web", "HTTP").Get("TargetGroups.0.TargetGroupArn")
	v["tcp"] = c.Do(newGroup, "tcp", "TCP").Get("TargetGroups.0.TargetGroupArn")
	v["listener"] = c.Do(`CreateListener {"LoadBalancerArn":"$alb","Protocol":"HTTP","Port":80,"DefaultActions":%s}`, toWeb).
		Get("Listeners.0.ListenerArn")
	v["rule"] = c.Do(newRule, 1, anyPath, toWeb).Get("Rules.0.RuleArn")

	ca, key := servicetest.Certificate(t, elliptic.P256(), x509.Certificate{IsCA: true, BasicConstraintsValid: true})
	blob := base64.StdEncoding.EncodeToString
	v["cert"] = c.Do(`acm:ImportCertificate {"Certificate":%q,"PrivateKey":%q}`, blob(ca), blob(key)).Get("CertificateArn")
	c.Do(`ssm:PutParameter {"Name":"ca","Type":"String","Value":%q}`, ca)
	v["store"] = c.Do(newStore, "clients", "ca").Get("TrustStores.0.TrustStoreArn")
	return c
}

func TestLoadBalancerRefusals(t *testing.T) {
	c := setup(t)
	for _, name := range []string{"-a", "a-", "a_b", "a/b", "internal-a", strings.Repeat("x", 33)} {
		c.Refused("ValidationError: name", `CreateLoadBalancer {"Name":%q,"Subnets":["$subnet"]}`, name)
	}
	c.Vars["foreign"] = store.SubnetsByAccount.First(c.DB.Stale(), servicetest.Operator).ID
	c.Vars["foreignSG"] = store.SecurityGroupsByAccount.First(c.DB.Stale(), servicetest.Operator).ID
	c.Vars["foreignIP"] = c.Root(servicetest.Operator, servicetest.Region).Do(`ec2:AllocateAddress {}`).Get("AllocationId")
	c.Vars["ip"] = c.Do(`ec2:AllocateAddress {}`).Get("AllocationId")
	const mapped = `"Type":"network","SubnetMappings":[{"SubnetId":"$subnet",`
	c.Do(`CreateLoadBalancer {"Name":"holder",` + mapped + `"AllocationId":"$ip"}]}`)
	for _, x := range []struct{ members, want string }{
		{`"Type":"gateway","Subnets":["$subnet"]`, "ValidationError: type"},
		{`"IpAddressType":"dualstack","Subnets":["$subnet"]`, "InvalidSubnet: IPv6 CIDR block"},
		{`"IpAddressType":"dualstack-without-public-ipv4","Subnets":["$subnet"]`, "ValidationError: not supported"},
		{`"Type":"network"`, "ValidationError: At least one subnet"},
		{`"Subnets":["$subnet"],"SubnetMappings":[{"SubnetId":"$subnet"}]`, "ValidationError: not both"},
		{`"Subnets":["$foreign"]`, "SubnetNotFound"},
		{`"Subnets":["$subnet"],"SecurityGroups":["$foreignSG"]`, "InvalidSecurityGroup: does not exist"},
		{`"SubnetMappings":[{"SubnetId":"$subnet","AllocationId":"$ip"}]`, "ValidationError: application"},
		{mapped + `"AllocationId":"$foreignIP"}]`, "AllocationIdNotFound"},
		{mapped + `"AllocationId":"$ip"}]`, "ResourceInUse"},
		{mapped + `"AllocationId":"$ip"}],"Scheme":"internal"`, "ValidationError: internal"},
		{mapped + `"PrivateIPv4Address":"10.9.9.9"}]`, "ValidationError: internal"},
		{mapped + `"PrivateIPv4Address":"10.9.9.9"}],"Scheme":"internal"`, "ValidationError: not in the subnet"},
	} {
		c.Refused(x.want, newBalancer, x.members)
	}
	c.Refused("InvalidConfigurationRequest: cannot be changed",
		`SetSubnets {"LoadBalancerArn":"$nlb","SubnetMappings":[{"SubnetId":"$subnet","AllocationId":"$ip"}]}`)
	c.Refused("ValidationError: not a valid load balancer ARN", `DeleteLoadBalancer {"LoadBalancerArn":"$web"}`)
	c.Refused("ValidationError: from 1 to 4000",
		`ModifyLoadBalancerAttributes {"LoadBalancerArn":"$alb","Attributes":[{"Key":"idle_timeout.timeout_seconds","Value":"4001"}]}`)
}

func TestPrivateLinkSetting(t *testing.T) {
	c := setup(t)
	const key = "EnforceSecurityGroupInboundRulesOnPrivateLinkTraffic"
	const describe, attributes = `DescribeLoadBalancers {"Names":["nlb"]}`, `DescribeLoadBalancerAttributes {"LoadBalancerArn":"$nlb"}`
	before := c.Do(attributes).Get("Attributes")
	c.Do(describe).Want("LoadBalancers.0."+key, "")
	c.Do(`SetSecurityGroups {"LoadBalancerArn":"$nlb","SecurityGroups":["$sg"],%q:"off"}`, key).Want(key, "off")
	c.Do(`SetSecurityGroups {"LoadBalancerArn":"$nlb","SecurityGroups":["$sg"]}`)
	c.Do(describe).Want("LoadBalancers.0."+key, "off")
	c.Do(attributes).Want("Attributes", before)
	c.Refused("ValidationError: network", `SetSecurityGroups {"LoadBalancerArn":"$alb","SecurityGroups":["$sg"],%q:"off"}`, key)
}

func TestLoadBalancerLimitIsPerRegion(t *testing.T) {
	c := setup(t)
	fill := func(region string, n int) {
		c.Update(func(tx *store.Tx) (err error) {
			for i := 0; i < n && err == nil; i++ {
				owner, name := model.Owned{Account: servicetest.Account, Region: region}, fmt.Sprint("b", i)
				id := owner.ARNOf("elasticloadbalancing", fmt.Sprintf("loadbalancer/net/%s/%016x", name, i))
				err = store.LoadBalancers.Put(tx, &model.LoadBalancer{ID: id, Owned: owner, Name: name})
			}
			return err
		})
	}
	fill("us-east-1", 50)
	fill(servicetest.Region, 47)
	c.Do(newBalancer, `"Subnets":["$subnet"]`)
	c.Refused("TooManyLoadBalancers", `CreateLoadBalancer {"Name":"more","Subnets":["$subnet"]}`)
	marker := c.Do(`DescribeLoadBalancers {"PageSize":30}`).Want("LoadBalancers.#", "30").Get("NextMarker")
	c.Do(`DescribeLoadBalancers {"Marker":%q}`, marker).Want("LoadBalancers.#", "20").Want("NextMarker", "")
	c.Refused("ValidationError: token", `DescribeTargetGroups {"Marker":%q}`, marker)
}

func TestListenerRefusals(t *testing.T) {
	c := setup(t)
	const https = `"Protocol":"HTTPS",` + certificate
	for _, x := range []struct{ members, want string }{
		{`"Protocol":"HTTPS"`, "ValidationError: A certificate must be"},
		{`"Protocol":"HTTP",` + certificate, "ValidationError: cannot be specified"},
		{`"Protocol":"HTTPS","Certificates":[{"CertificateArn":"$cert"},{"CertificateArn":"$cert"}]`, "ValidationError: Only one"},
		{https + `,"SslPolicy":"none"`, "SSLPolicyNotFound"},
		{https + `,"AlpnPolicy":["HTTP2Only"]`, "ValidationError: ALPN"},
		{https + `,"MutualAuthentication":{"Mode":"verify"}`, "ValidationError: trust store"},
		{https + `,"MutualAuthentication":{"Mode":"verify","TrustStoreArn":"${store}0"}`, "TrustStoreNotFound"},
		{`"Protocol":"HTTP","MutualAuthentication":{"Mode":"passthrough"}`, "ValidationError: HTTPS"},
	} {
		c.Refused(x.want, newListener, x.members)
	}
	c.Refused("ValidationError: HTTP", `AddListenerCertificates {"ListenerArn":"$listener",%s}`, certificate)
	secure := c.Do(newListener, https+`,"MutualAuthentication":{"Mode":"verify","TrustStoreArn":"$store"}`).Get("Listeners.0.ListenerArn")
	c.Refused("OperationNotPermitted", `RemoveListenerCertificates {"ListenerArn":%q,%s}`, secure, certificate)
	c.Refused("DuplicateListener", `ModifyListener {"ListenerArn":%q,"Port":80}`, secure)
	c.Refused("TrustStoreInUse", `DeleteTrustStore {"TrustStoreArn":"$store"}`)

	marker := c.Do(`DescribeListeners {"LoadBalancerArn":"$alb","PageSize":1}`).Get("NextMarker")
	c.Refused("ValidationError: token", `DescribeListeners {"LoadBalancerArn":"$nlb","Marker":%q}`, marker)
	for i := range 48 {
		c.Do(`CreateListener {"LoadBalancerArn":"$alb","Protocol":"HTTP","Port":%d,"DefaultActions":%s}`, 8000+i, toWeb)
	}
	c.Refused("TooManyListeners", `CreateListener {"LoadBalancerArn":"$alb","Protocol":"HTTP","Port":81,"DefaultActions":%s}`, toWeb)
}

func TestNetworkListenerNeedsATargetGroupOfItsTransport(t *testing.T) {
	c := setup(t)
	const create = `CreateListener {"LoadBalancerArn":"$nlb","Protocol":%q,"Port":53,"DefaultActions":[{"Type":"forward","TargetGroupArn":%q}]}`
	udp := c.Do(newGroup, "udp", "UDP").Get("TargetGroups.0.TargetGroupArn")
	c.Refused("IncompatibleProtocols", create, "TCP", udp)
	c.Refused("IncompatibleProtocols", create, "UDP", "$tcp")
	listener := c.Do(create, "TCP", "$tcp").Get("Listeners.0.ListenerArn")
	c.Refused("IncompatibleProtocols", `ModifyListener {"ListenerArn":%q,"Protocol":"UDP"}`, listener)
	c.Refused("DuplicateListener", create, "TCP_UDP", udp)
	c.Do(create, "UDP", udp)
	c.Refused("InvalidConfigurationRequest", `CreateRule {"ListenerArn":%q,"Priority":1,"Conditions":%s,"Actions":%s}`, listener, anyPath, toWeb)
}

func TestRuleRefusals(t *testing.T) {
	c := setup(t)
	for _, x := range []struct{ conditions, want string }{
		{`{"Field":"cookie"}`, "must be one of"},
		{`{"Field":"host-header"}`, "must be specified"},
		{`{"Field":"host-header","Values":["a b"]}`, "not valid"},
		{`{"Field":"host-header","Values":["a"]},{"Field":"host-header","Values":["b"]}`, "only have one"},
		{`{"Field":"host-header","Values":["a","b","c"]},{"Field":"path-pattern","Values":["/a","/b","/c"]}`, "6 condition values"},
		{`{"Field":"http-header","HttpHeaderConfig":{"HttpHeaderName":"a:b","Values":["v"]}}`, "header name"},
		{`{"Field":"http-request-method","HttpRequestMethodConfig":{"Values":["get"]}}`, "not valid"},
		{`{"Field":"source-ip","SourceIpConfig":{"Values":["10.0.0.1/8"]}}`, "CIDR"},
		{`{"Field":"query-string","QueryStringConfig":{"Values":[{"Key":"a"}]}}`, "query string"},
	} {
		c.Refused("ValidationError: "+x.want, newRule, 2, "["+x.conditions+"]", toWeb)
	}
	const groups, redirect = `{"Type":"forward","ForwardConfig":{"TargetGroups":`, `{"Type":"redirect","RedirectConfig":{"StatusCode":"HTTP_301",`
	for _, x := range []struct{ actions, want string }{
		{`{"Type":"forward"}`, "InvalidLoadBalancerAction: target group ARN"},
		{`{"Type":"forward"},{"Type":"forward"}`, "InvalidLoadBalancerAction: exactly one forward"},
		{`{"Type":"authenticate-oidc"}`, "InvalidLoadBalancerAction: not supported"},
		{`{"Type":"forward","TargetGroupArn":"$tcp"}`, "IncompatibleProtocols"},
		{groups + `[{"TargetGroupArn":"$web","Weight":1000}]}}`, "ValidationError: weight"},
		{groups + `[{"TargetGroupArn":"$web"},{"TargetGroupArn":"$web"}]}}`, "InvalidLoadBalancerAction: more than once"},
		{groups + `[{"TargetGroupArn":"$web"}],"TargetGroupStickinessConfig":{"Enabled":true}}}`, "ValidationError: stickiness"},
		{redirect + `"Port":"65536"}}`, "InvalidLoadBalancerAction: port"},
		{redirect + `"Host":"a/b"}}`, "InvalidLoadBalancerAction: host"},
		{redirect + `"Path":"a"}}`, "InvalidLoadBalancerAction: path"},
		{`{"Type":"fixed-response","FixedResponseConfig":{"StatusCode":"301"}}`, "InvalidLoadBalancerAction: status code"},
		{`{"Type":"fixed-response","FixedResponseConfig":{"StatusCode":"200","ContentType":"a/b"}}`, "InvalidLoadBalancerAction: content type"},
	} {
		c.Refused(x.want, newRule, 2, anyPath, "["+x.actions+"]")
	}
	for priority := 2; priority <= 100; priority++ {
		c.Do(newRule, priority, anyPath, toWeb)
	}
	c.Refused("TooManyRules", newRule, 101, anyPath, toWeb)
	c.Refused("PriorityInUse", `SetRulePriorities {"RulePriorities":[{"RuleArn":"$rule","Priority":2}]}`)
	marker := c.Do(`DescribeRules {"ListenerArn":"$listener","PageSize":9}`).Want("Rules.0.Priority", "1").Get("NextMarker")
	c.Do(`DescribeRules {"ListenerArn":"$listener","Marker":%q}`, marker).Want("Rules.0.Priority", "10").Want("Rules.91.Priority", "default")
}

func TestTargetGroupRefusals(t *testing.T) {
	c := setup(t)
	c.Refused("ValidationError: GENEVE", newGroup, "new", "GENEVE")
	c.Refused("ValidationError: lambda", `CreateTargetGroup {"Name":"new","TargetType":"lambda"}`)
	for _, x := range []struct{ group, members, want string }{
		{"$web", `"HealthCheckProtocol":"TCP"`, "protocol"},
		{"$web", `"HealthCheckPort":"0"`, "port"},
		{"$web", `"HealthCheckPath":"/a b"`, "path"},
		{"$web", `"Matcher":{"HttpCode":"299-200"}`, "matcher"},
		{"$web", `"Matcher":{"HttpCode":"100"}`, "matcher"},
		{"$tcp", `"HealthCheckPath":"/"`, "TCP"},
	} {
		c.Refused("ValidationError: "+x.want, `ModifyTargetGroup {"TargetGroupArn":%q,%s}`, x.group, x.members)
	}
	c.Refused("ValidationError: cookie name", `ModifyTargetGroupAttributes {"TargetGroupArn":"$web","Attributes":
		[{"Key":"stickiness.enabled","Value":"true"},{"Key":"stickiness.type","Value":"app_cookie"}]}`)

	byIP := c.Do(`CreateTargetGroup {"Name":"ip","TargetType":"ip","Protocol":"TCP","Port":80,"VpcId":"$vpc"}`).Get("TargetGroups.0.TargetGroupArn")
	for address, want := range map[string]string{"i-1": "IPv4", "2001:db8::1": "IPv4", "192.88.99.1": "must be within the VPC", "192.168.0.1": "'all'"} {
		c.Refused("ValidationError: "+want, `RegisterTargets {"TargetGroupArn":%q,"Targets":[{"Id":%q}]}`, byIP, address)
	}
}

func TestTrustStoreRefusals(t *testing.T) {
	c := setup(t)
	leaf, _ := servicetest.Certificate(t, elliptic.P256(), x509.Certificate{})
	c.Do(`ssm:PutParameter {"Name":"leaf","Type":"String","Value":%q}`, leaf)
	c.Do(`ssm:PutParameter {"Name":"text","Type":"String","Value":"text"}`)
	c.Refused("DuplicateTrustStoreName", newStore, "clients", "ca")
	c.Refused("CaCertificatesBundleNotFound", newStore, "new", "missing")
	c.Refused("InvalidCaCertificatesBundle: not a CA certificate", newStore, "new", "leaf")
	c.Refused("InvalidCaCertificatesBundle: no PEM certificates", newStore, "new", "text")
	for i := range 19 {
		c.Do(newStore, fmt.Sprint("s", i), "ca")
	}
	c.Refused("TooManyTrustStores", newStore, "new", "ca")
}

func TestTagRefusals(t *testing.T) {
	c := setup(t)
	const add = `AddTags {"ResourceArns":[%q],"Tags":%s}`
	c.Refused("ValidationError: not a valid resource ARN", add, "$cert", `[{"Key":"a"}]`)
	for _, resource := range []string{"$alb", "$web", "$listener", "$rule", "$store"} {
		c.Refused("DuplicateTagKeys", add, resource, `[{"Key":"a"},{"Key":"a"}]`)
		c.Refused("ValidationError: reserved", add, resource, `[{"Key":"aws:a"}]`)
		c.Do(add, resource, servicetest.Tags(50))
		c.Refused("TooManyTags", add, resource, `[{"Key":"a"}]`)
		c.Do(`RemoveTags {"ResourceArns":[%q],"TagKeys":["key0"]}`, resource)
		c.Do(`DescribeTags {"ResourceArns":[%q]}`, resource).Want("TagDescriptions.0.Tags.#", "49")
	}
}

func TestOtherAccountsAndRegionsFindNothing(t *testing.T) {
	c := setup(t)
	for _, other := range []*servicetest.Caller{c.Root(servicetest.Operator, servicetest.Region), c.Root(servicetest.Account, "us-east-1")} {
		for resource, code := range map[string]string{
			"$alb": "LoadBalancerNotFound", "$web": "TargetGroupNotFound", "$listener": "ListenerNotFound",
			"$rule": "RuleNotFound", "$store": "TrustStoreNotFound",
		} {
			other.Refused(code, `DescribeTags {"ResourceArns":[%q]}`, resource)
		}
		other.Do(`DeleteLoadBalancer {"LoadBalancerArn":"$nlb"}`)
		other.Do(`DescribeTargetGroups {}`).Want("TargetGroups.#", "0")
	}
	c.Do(`DescribeLoadBalancers {}`).Want("LoadBalancers.#", "2")
}

// Terraform sends ResetTransforms with each change of a rule that has no transforms.
func TestModifyRuleAcceptsResetTransforms(t *testing.T) {
	c := setup(t)
	c.Do(`ModifyRule {"RuleArn":"$rule","ResetTransforms":true,"Conditions":[{"Field":"path-pattern","Values":["/new"]}]}`).
		Want("Rules.0.Conditions.0.Values.0", "/new").Want("Rules.0.Actions.0.TargetGroupArn", c.Vars["web"])
}
