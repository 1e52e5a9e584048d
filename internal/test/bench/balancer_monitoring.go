package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/monitor/telemetry"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/test/harness"
)

// served is what wrk has seen, as medians of some rounds.
type served struct{ rate, p99 float64 }

// balanced is by way: "alb", "hand", "nlb" and "direct". It is measured once.
var balanced map[string]served

func throughBalancer(ours, baseline string, of func(served) float64) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (_, _ float64, err error) {
		if balanced == nil {
			err = withCloud(ctx, func(c *cloud) error { return c.balance(ctx) })
		}
		return of(balanced[ours]), of(balanced[baseline]), err
	}
}

// balancerNode is the first of a load balancer.
type balancerNode struct{ ENI, Private, Public string }

// balancer makes one that forwards to an address, or without one answers by itself: emulated guests would be the limit.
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

func (c *cloud) balance(ctx context.Context) error {
	opened := c.call(ctx, nil, "AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "tcp", "FromPort", "80", "ToPort", "81", "CidrIp", "0.0.0.0/0")
	target, err1 := c.balancer(ctx, "target", "application", "HTTP", "")
	alb, err2 := c.balancer(ctx, "alb", "application", "HTTP", target.Private)
	nlb, err3 := c.balancer(ctx, "nlb", "network", "TCP", target.Private)
	config, err := os.ReadFile(filepath.Join(c.dir, "run/balancers", alb.ENI, "haproxy.cfg"))
	if err := errors.Join(opened, err1, err2, err3, err); err != nil {
		return err
	}
	hand := exec.CommandContext(ctx, "ip", "netns", "exec", prefix+"-"+alb.ENI, "haproxy", "-db", "-f", "hand.cfg")
	hand.Dir = c.dir
	if err := cmp.Or(os.Mkdir(c.dir+"/jail", 0o711), os.WriteFile(c.dir+"/hand.cfg", bytes.Replace(config, []byte("bind :80"), []byte("bind :81"), 1), 0o600), hand.Start()); err != nil {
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
	balanced = map[string]served{}
	for way := range each {
		balanced[way] = served{1 / median(each[way]), median(slow[way])}
	}
	return nil
}

// idleMetrics is the share of a core that Mica, libvirt and QEMU use more for each idle guest when it is measured.
func idleMetrics(ctx context.Context, _ bool) (share float64, err error) {
	const guests, span = 4, time.Minute
	err = withCloud(ctx, func(c *cloud) error {
		image, err := c.importGuest(ctx, "tiny")
		for n := 0; n < guests && err == nil; n++ {
			_, err = c.run(ctx, "ImageId", image, "InstanceType", "t3.nano")
		}
		if err != nil {
			return err
		}
		spent := func() float64 {
			time.Sleep(span / 2) // guests have booted, and the engine has started
			before := ticksOfGuests(c.process.Pid())
			time.Sleep(span)
			return float64(ticksOfGuests(c.process.Pid())-before) / 100
		}
		with := spent()
		c.stop()
		defer os.Unsetenv("MICA_GUEST_METRICS")
		if err := cmp.Or(os.Setenv("MICA_GUEST_METRICS", "false"), c.up()); err != nil {
			return err
		}
		share = (with - spent()) / span.Seconds() / guests
		return nil
	})
	return share, err
}

// ticksOfGuests is the processor time of Mica, its telemetry engines, libvirtd and all QEMUs, in hundredths of a second.
func ticksOfGuests(mica int) (sum int) {
	files, _ := filepath.Glob("/proc/[0-9]*/stat")
	for _, file := range files {
		text, _ := os.ReadFile(file) // it may have ended
		if f := strings.Fields(string(text)); len(f) > 14 && (f[0] == strconv.Itoa(mica) || f[1] == "(mica-telemetry)" && f[3] == strconv.Itoa(mica) ||
			f[1] == "(libvirtd)" || strings.HasPrefix(f[1], "(qemu-system")) {
			user, _ := strconv.Atoi(f[13])
			system, _ := strconv.Atoi(f[14])
			sum += user + system
		}
	}
	return sum
}

// alarmRound is how long one goroutine takes to evaluate 10,000 alarms that keep their states, each over a series of its own.
func alarmRound(ctx context.Context, _ bool) (seconds float64, err error) {
	dir, err := os.MkdirTemp("", "alarms")
	if err != nil {
		return 0, err
	}
	defer os.RemoveAll(dir)
	samples, db, now := telemetry.OpenMetrics(dir, slog.New(slog.DiscardHandler)), store.NewMemory(), time.Now()
	defer samples.Close()
	var all []metric.Series
	for n := 0; n < 10_000 && err == nil; n++ {
		s := metric.Series{Owner: model.Owned{Account: strconv.Itoa(n % 10), Region: "r"}, Metric: metric.Named("AWS/EC2", "CPUUtilization", "InstanceId", strconv.Itoa(n)), Source: "bench"}
		for k := range 40 {
			s.Samples = append(s.Samples, metric.One(now.Add(time.Duration(k-40)*10*time.Second), float64(k)))
		}
		all = append(all, s)
		err = db.Update(ctx, store.Meta{}, func(tx *store.Tx) error {
			return alarm.Put(tx, model.Alarm{Owned: s.Owner, Name: strconv.Itoa(n), N: 3, Compare: "GreaterThanThreshold", Limit: 80, Queries: []model.MetricQuery{{Metric: s.Metric, Stat: "Average", Period: 60}}})
		})
	}
	if err := cmp.Or(err, samples.Put(all), samples.Flush()); err != nil {
		return 0, err
	}
	var rounds []time.Duration
	for range 5 {
		e := alarm.Evaluator{Metrics: samples, Actions: new(alarm.Actions)} // it must remember nothing of the last round
		began := time.Now()
		for id := range e.Keys(db.Stale()) {
			if _, err := e.Do(ctx, db, id, now); err != nil || store.Alarms.Get(db.Stale(), id).State != model.AlarmOK {
				return 0, errors.Join(err, errors.New("an alarm has not seen its samples"))
			}
		}
		rounds = append(rounds, time.Since(began))
	}
	return median(rounds), nil
}
