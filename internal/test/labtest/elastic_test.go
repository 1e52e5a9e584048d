package labtest

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestKillItWhileItScales checks that a group behind a load balancer scales out and in without a failed request. In
// between, it kills a guest, a node, a host and the leader, and counts the requests that fail.
//
//testrun:takes 13m
func TestKillItWhileItScales(t *testing.T) {
	testkit.Long(t, testkit.GroupScaling)
	c := shared(t)
	group, addresses := c.scaledService(t)
	healthy := func(n int) []string {
		var ids []string
		testkit.Wait(t, 2*deadline, fmt.Sprint(n, " targets, all healthy"), func() bool {
			out := c.ask(t, "elasticloadbalancing:DescribeTargetHealth", "TargetGroupArn", group)
			ids = regexp.MustCompile(`i-[0-9a-f]{17}`).FindAllString(out, -1)
			return len(ids) == n && strings.Count(out, ">healthy<") == n
		})
		return ids
	}
	healthy(2)
	l := newLoad(t, addresses)
	l.during(t, "scaling out", 0, func() { healthy(4) })
	l.during(t, "a killed leader", 0, func() { require.NoError(t, c.Kill(c.lead(t), "server")); c.whole(t) })
	l.during(t, "a killed agent", 0, func() { require.NoError(t, c.Kill("h1", "agent")); c.whole(t) })
	l.during(t, "a killed guest", loadClients, func() {
		id := healthy(4)[0]
		host, _ := c.find(t, id)
		require.NoError(t, c.Kill(host, id))
		l.goesOn(t)
		healthy(4)
	})
	l.during(t, "a killed node", loadClients, func() {
		kill, err := c.Command(t.Context(), "h1", "sh", "-c", "kill -9 $(cat /run/mica/balancers/*/pid)")
		require.NoError(t, err)
		require.NoError(t, kill.Run())
	})
	l.during(t, "a host without power", 3*loadClients, func() {
		began := time.Now()
		require.NoError(t, c.PowerOff(t.Context(), "h2"))
		for _, a := range addresses {
			testkit.Wait(t, deadline, a+" to answer", func() bool {
				conn, err := net.DialTimeout("tcp", a+":80", 100*time.Millisecond)
				return err == nil && conn.Close() == nil
			})
		}
		t.Logf("both addresses answer %v after the cut", time.Since(began).Round(10*time.Millisecond))
		l.goesOn(t)
		require.NoError(t, c.PowerOn(t.Context(), "h2"))
		c.whole(t)
		healthy(4)
		testkit.Wait(t, 2*deadline, "the node to go back", func() bool {
			ls, err := c.Command(t.Context(), "h2", "sh", "-c", "ls /run/mica/balancers/*/pid")
			return err == nil && ls.Run() == nil
		})
	})
	l.during(t, "scaling in", 0, func() {
		l.pause.Store(int64(2 * time.Second))
		healthy(2)
		l.pause.Store(0)
	})
}

// scaledService returns the target group and the public addresses of a load balancer, behind which 2 to 4 guests take two requests a second each.
func (c *cluster) scaledService(t *testing.T) (group string, addresses []string) {
	ask := func(action, params string) string { return c.ask(t, action, strings.Fields(params)...) }
	all := func(text, tag string) (out []string) {
		for _, m := range regexp.MustCompile("<"+tag+">([^<]+)").FindAllStringSubmatch(text, -1) {
			out = append(out, m[1])
		}
		return slices.Compact(out)
	}
	found := ask("DescribeSubnets", "Filter.1.Name default-for-az Filter.1.Value.1 true")
	subnets := all(found, "subnetId")
	const checks = "HealthCheckPath /id HealthCheckIntervalSeconds 5 HealthyThresholdCount 2"
	group = all(ask("elasticloadbalancing:CreateTargetGroup", "Name web Protocol HTTP Port 80 "+checks+" VpcId "+all(found, "vpcId")[0]), "TargetGroupArn")[0]
	ask("elasticloadbalancing:ModifyTargetGroupAttributes", "Attributes.member.1.Key deregistration_delay.timeout_seconds Attributes.member.1.Value 10 TargetGroupArn "+group)
	arn := all(ask("elasticloadbalancing:CreateLoadBalancer", fmt.Sprint("Name web SecurityGroups.member.1 ", c.group, " Subnets.member.1 ", subnets[0])), "LoadBalancerArn")[0]
	ask("elasticloadbalancing:CreateListener", "Protocol HTTP Port 80 DefaultActions.member.1.Type forward DefaultActions.member.1.TargetGroupArn "+group+" LoadBalancerArn "+arn)
	ask("autoscaling:CreateLaunchConfiguration", fmt.Sprint("LaunchConfigurationName web InstanceType ", smallest, " ImageId ", c.ami, " SecurityGroups.member.1 ", c.group))
	ask("autoscaling:CreateAutoScalingGroup", "AutoScalingGroupName web LaunchConfigurationName web MinSize 2 MaxSize 4 HealthCheckType ELB HealthCheckGracePeriod 120 DefaultInstanceWarmup 10 "+
		"VPCZoneIdentifier "+strings.Join(subnets, ",")+" TargetGroupARNs.member.1 "+group)
	ask("autoscaling:PutScalingPolicy", strings.ReplaceAll("AutoScalingGroupName web PolicyName requests PolicyType TargetTrackingScaling TargetTrackingConfiguration.TargetValue 20 @Period 10 @Statistic Sum "+
		"@Namespace AWS/ApplicationELB @MetricName RequestCountPerTarget @Dimensions.member.1.Name TargetGroup @Dimensions.member.1.Value "+group[strings.Index(group, "targetgroup/"):],
		"@", "TargetTrackingConfiguration.CustomizedMetricSpecification."))
	t.Cleanup(func() {
		ask("autoscaling:DeleteAutoScalingGroup", "AutoScalingGroupName web ForceDelete true")
		ask("elasticloadbalancing:DeleteLoadBalancer", "LoadBalancerArn "+arn)
	})
	return group, all(ask("DescribeNetworkInterfaces", "Filter.1.Name description Filter.1.Value.1 ELB*"), "publicIp")
}

const loadClients = 4

// load is clients that repeat no request. Like browsers, they try the next address when they cannot connect.
type load struct{ pause, good, bad atomic.Int64 }

func newLoad(t *testing.T, addresses []string) *load {
	l, clients := new(load), new(sync.WaitGroup)
	t.Cleanup(clients.Wait)
	for n := range loadClients {
		client := &http.Client{Timeout: 15 * time.Second, Transport: &http.Transport{DisableKeepAlives: true, DialContext: func(context.Context, string, string) (conn net.Conn, err error) {
			for k := 0; k < len(addresses) && conn == nil; k++ {
				conn, err = net.DialTimeout("tcp", addresses[(n+k)%len(addresses)]+":80", 2*time.Second)
			}
			return conn, err
		}}}
		clients.Go(func() {
			for t.Context().Err() == nil {
				answer, err := client.Get("http://web/")
				var body []byte
				if err == nil {
					body, err = io.ReadAll(answer.Body)
					answer.Body.Close()
				}
				if err == nil && bytes.HasPrefix(body, []byte("i-")) {
					l.good.Add(1)
				} else {
					l.bad.Add(1)
					t.Logf("failed: %.60q, %v", body, err)
				}
				<-time.After(max(200*time.Millisecond, time.Duration(l.pause.Load())))
			}
		})
	}
	return l
}

// goesOn waits for more responses than can arrive within one request's timeout.
func (l *load) goesOn(t *testing.T) {
	before := l.good.Load()
	testkit.Wait(t, deadline, "more answers", func() bool { return l.good.Load() > before+320 })
}

// during counts the requests that fail while something happens, and just after.
func (l *load) during(t *testing.T, what string, inFlight int64, happen func()) {
	happen()
	l.goesOn(t)
	good, bad := l.good.Swap(0), l.bad.Swap(0)
	t.Logf("%s: %d of %d requests failed", what, bad, good+bad)
	if bad > inFlight {
		t.Errorf("only %d may", inFlight)
	}
}
