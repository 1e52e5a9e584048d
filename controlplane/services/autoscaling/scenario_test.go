package autoscaling_test

import (
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// TestScenarios plays testdata/scenarios.txt in simulated time.
func TestScenarios(t *testing.T) {
	text, err := os.ReadFile("testdata/scenarios.txt")
	require.NoError(t, err)
	for _, part := range strings.Split(string(text), "\n== ")[1:] {
		lines := strings.Split(strings.TrimSpace(part), "\n")
		t.Run(lines[0], func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newScenario(t)
				for _, line := range lines[1:] {
					t.Log(line)
					s.play(line)
				}
			})
		})
	}
}

type scenario struct {
	*cloud
	made        []string // the group's instances, in launch order
	most, least int      // instances, and those in service, since the last call
}

func newScenario(t *testing.T) *scenario {
	s := &scenario{cloud: newCloud(t)}
	s.ok("ec2", "CreateLaunchTemplateVersion", "LaunchTemplateName=web&SourceVersion=1&LaunchTemplateData.InstanceType=t3.micro")
	s.watch = func() {
		n := s.counts()
		s.most, s.least = max(s.most, n["all"]), min(s.least, n["InService"])
	}
	return s
}

func (s *scenario) counts() map[string]int {
	v, n := s.db.Stale(), map[string]int{"most": s.most, "least": s.least}
	for m := range store.ScalingInstances.List(v) {
		if !slices.Contains(s.made, m.ID) {
			s.made = append(s.made, m.ID)
		}
		i := store.Instances.Get(v, m.ID)
		for _, key := range []string{"all", m.ID, string(m.State), strings.TrimPrefix(m.Zone, region), m.Type, lifecycle.State(v, i).Name, map[bool]string{true: "spot"}[i.Spot.Request != ""]} {
			n[key]++
		}
	}
	for g := range store.ScalingGroups.List(v) {
		n["desired"] = int(g.Desired)
		n["version"], _ = strconv.Atoi(g.Launch.Version)
		for _, r := range g.Refreshes {
			n[r.Status]++
		}
	}
	n["made"], n["targets"], n["alarms"] = len(s.made), len(slices.Collect(store.Targets.List(v))), len(slices.Collect(store.Alarms.List(v)))
	return n
}

func (s *scenario) value(name string) string {
	v := s.db.Stale()
	n, _ := strconv.Atoi(name)
	switch name {
	case "tg":
		return slices.Collect(store.TargetGroups.List(v))[0].ID
	case "a", "b":
		return region + name
	default:
		return s.made[n-1]
	}
}

var variable = regexp.MustCompile(`\$\w+`)

func (s *scenario) play(line string) {
	line, refusal, refused := strings.Cut(variable.ReplaceAllStringFunc(line, func(v string) string { return s.value(v[1:]) }), " ! ")
	words := strings.Fields(strings.NewReplacer("[", ".member.", "]", "").Replace(line))
	verb, form := words[0], strings.Join(words[1:], "&")
	switch verb {
	case "is":
		n := s.counts()
		for _, want := range words[1:] {
			if key, value, _ := strings.Cut(want, "="); strconv.Itoa(n[key]) != value {
				s.t.Fatalf("want %s: %v", want, n)
			}
		}
		return
	case "after":
		d, _ := time.ParseDuration(form)
		s.pass(d)
		return
	case "broken", "mended":
		s.broken = verb == "broken"
	case "sick":
		s.sick = form
	case "balancer":
		subnet := slices.Collect(store.Subnets.List(s.db.Stale()))[0]
		s.ok("elasticloadbalancing", "CreateTargetGroup", "Name=web&Protocol=TCP&Port=80&VpcId="+subnet.VPC)
		s.ok("elasticloadbalancing", "CreateLoadBalancer", "Name=web&Type=network&Subnets.member.1="+subnet.ID)
		s.ok("elasticloadbalancing", "CreateListener", "Protocol=TCP&Port=80&DefaultActions.member.1.Type=forward&DefaultActions.member.1.TargetGroupArn="+s.value("tg")+"&LoadBalancerArn="+slices.Collect(store.LoadBalancers.List(s.db.Stale()))[0].ID)
	case "group":
		s.ok("autoscaling", "CreateAutoScalingGroup", web+"&LaunchTemplate.Version=1&MinSize=0&DesiredCapacity="+words[1]+"&MaxSize="+strings.Join(words[2:], "&"))
	default:
		service, name, other := strings.Cut(verb, ":")
		if !other {
			service, name, form = "autoscaling", verb, "AutoScalingGroupName=web&"+form
		}
		s.most, s.least = 0, math.MaxInt
		if refused {
			s.refused("", refusal, name, form)
		} else {
			s.ok(service, name, form)
		}
	}
	s.settle()
}
