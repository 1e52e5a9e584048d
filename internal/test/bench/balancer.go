package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/test/harness"
)

// served is what wrk has seen, as medians of some rounds.
type served struct{ rate, p99 float64 }

// balanced has the results for each path: "alb", "hand", "nlb" and "direct". It is measured once.
var balanced map[string]served

func throughBalancer(ours, baseline string, of func(served) float64) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (_, _ float64, err error) {
		if balanced == nil {
			err = withCloud(ctx, func(c *cloud) error { return c.balance(ctx) })
		}
		return of(balanced[ours]), of(balanced[baseline]), err
	}
}

// balancerNode is a load balancer's first node.
type balancerNode struct{ ENI, Private, Public string }

// balancer creates a load balancer that forwards to an address. Without an address it responds by itself, because
// emulated guests would be the bottleneck.
func (c *cloud) balancer(ctx context.Context, name, kind, protocol, to string) (_ balancerNode, err error) {
	call := func(action string, params ...string) string {
		response, failed := harness.Call(ctx, c.api(), action, params...)
		err = cmp.Or(err, failed)
		return response
	}
	const elb = "elasticloadbalancing:"
	subnets := call("DescribeSubnets")
	subnet, vpc := harness.Member(subnets, "subnetId"), harness.Member(subnets, "vpcId")
	made := call(elb+"CreateLoadBalancer", "Name", name, "Type", kind, "Subnets.member.1", subnet)

	const action = "DefaultActions.member.1."
	does := []string{action + "Type", "fixed-response", action + "FixedResponseConfig.StatusCode", "200"}
	if to != "" {
		group := harness.Member(call(elb+"CreateTargetGroup",
			"Name", name, "Protocol", protocol, "Port", "80", "VpcId", vpc, "TargetType", "ip"), "TargetGroupArn")
		call(elb+"RegisterTargets", "TargetGroupArn", group, "Targets.member.1.Id", to)
		does = []string{action + "Type", "forward", action + "TargetGroupArn", group}
	}
	arn := harness.Member(made, "LoadBalancerArn")
	call(elb+"CreateListener", append(does, "LoadBalancerArn", arn, "Protocol", protocol, "Port", "80")...)

	in := &gen.DescribeNetworkInterfacesRequest{Filters: []*gen.Filter{client.Filter("description", "*/"+name+"/*")}}
	out, failed := client.Do(ctx, c.api(), in)
	if err := cmp.Or(err, failed); err != nil {
		return balancerNode{}, err
	}
	eni := out.NetworkInterfaces[0]
	node := balancerNode{*eni.NetworkInterfaceId, *eni.PrivateIpAddress, ptr.Val(ptr.Val(eni.Association).PublicIp)}
	return node, command(ctx, "curl", "-sf", "--noproxy", "*", "--max-time", "2",
		"--retry", "30", "--retry-delay", "1", "--retry-all-errors", node.Public)
}

// plainHAProxy is what an operator would write for one web server. It runs beside the ALB's node, so both have the same network path.
const plainHAProxy = `global
  maxconn 4000
defaults
  mode http
  timeout connect 5s
  timeout client 50s
  timeout server 50s
listen web
  bind :81
  option forwardfor
  server web %s:80
`

func (c *cloud) balance(ctx context.Context) error {
	opened := c.call(ctx, nil, "AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "tcp", "FromPort", "80", "ToPort", "81", "CidrIp", "0.0.0.0/0")
	target, err1 := c.balancer(ctx, "target", "application", "HTTP", "")
	alb, err2 := c.balancer(ctx, "alb", "application", "HTTP", target.Private)
	nlb, err3 := c.balancer(ctx, "nlb", "network", "TCP", target.Private)
	if err := errors.Join(opened, err1, err2, err3); err != nil {
		return err
	}
	hand := exec.CommandContext(ctx, "ip", "netns", "exec", prefix+"-"+alb.ENI, "haproxy", "-db", "-f", "hand.cfg")
	hand.Dir = c.dir
	if err := cmp.Or(os.WriteFile(c.dir+"/hand.cfg", fmt.Appendf(nil, plainHAProxy, target.Private), 0o600), hand.Start()); err != nil {
		return err
	}
	defer func() { _, _ = hand.Process.Kill(), hand.Wait() }()
	each, slow := map[string][]time.Duration{}, map[string][]time.Duration{}
	for range 9 {
		for _, way := range [][2]string{{"alb", alb.Public}, {"hand", alb.Public + ":81"}, {"nlb", nlb.Public}, {"direct", target.Public}} {
			text, err := exec.CommandContext(ctx, "wrk", "-t1", "-c16", "-d2s", "--latency", "http://"+way[1]).CombinedOutput()
			found := regexp.MustCompile(`(?s)99% +(\S+)\s+\d+ requests in [^\n]*\nRequests/sec: +(\d+)`).FindSubmatch(text) // errors would be a line between
			if err != nil || found == nil {
				return fmt.Errorf("wrk by %s: %v: %s", way[0], err, text)
			}
			p99, _ := time.ParseDuration(string(found[1]))
			rate, _ := strconv.Atoi(string(found[2]))
			each[way[0]], slow[way[0]] = append(each[way[0]], time.Second/time.Duration(max(rate, 1))), append(slow[way[0]], p99)
		}
	}
	noteRounds(each["alb"], each["hand"])
	noteRounds(slow["alb"], slow["hand"])
	noteRounds(each["nlb"], each["direct"])
	balanced = map[string]served{}
	for way := range each {
		balanced[way] = served{1 / median(each[way]), median(slow[way])}
	}
	return nil
}
