package autoscaling_test

import (
	"context"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/services/autoscaling"

	gen "github.com/micacloud/mica/controlplane/api/wire/gen/autoscaling"
	"github.com/micacloud/mica/controlplane/monitor/alarm"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// samples are the values of one metric, a minute apart.
type samples []metric.Sample

func (s *samples) Read(_ context.Context, _ model.Owned, _ model.Metric, from, to time.Time) ([]metric.Series, error) {
	return []metric.Series{{Samples: slices.DeleteFunc(slices.Clone((*s)[max(0, len(*s)-20):]), func(x metric.Sample) bool { return x.At < from.UnixMilli() || x.At >= to.UnixMilli() })}}, nil
}

// TestAWeek checks that a group follows a noisy daily load curve with each type of policy, using real alarms. On the
// third day, metrics are lost for two hours.
func TestAWeek(t *testing.T) {
	const step = "PolicyType=StepScaling AdjustmentType=ChangeInCapacity StepAdjustments[1].ScalingAdjustment="
	for name, policies := range map[string][]string{
		"tracking": {"PolicyType=TargetTrackingScaling TargetTrackingConfiguration.TargetValue=50 TargetTrackingConfiguration.PredefinedMetricSpecification.PredefinedMetricType=ASGAverageCPUUtilization"},
		"simple":   {"AdjustmentType=ChangeInCapacity ScalingAdjustment=1", "AdjustmentType=ChangeInCapacity ScalingAdjustment=-1"},
		"step":     {step + "1 StepAdjustments[1].MetricIntervalLowerBound=0", step + "-1 StepAdjustments[1].MetricIntervalUpperBound=0"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newScenario(t)
				s.play("group 3 12")
				for n, p := range policies {
					s.play(fmt.Sprint("PutScalingPolicy PolicyName=", n, " ", p))
					if len(policies) > 1 {
						arn := *s.ok("autoscaling", "DescribePolicies", "").(*gen.PoliciesType).ScalingPolicies[n].PolicyARN
						s.play(fmt.Sprint("cloudwatch:PutMetricAlarm Namespace=AWS/EC2 MetricName=CPUUtilization Statistic=Average Period=60 EvaluationPeriods=3 AlarmName=", n, " AlarmActions[1]=", arn,
							[]string{" Threshold=60 ComparisonOperator=GreaterThanThreshold", " Threshold=35 ComparisonOperator=LessThanThreshold"}[n]))
					}
				}
				s.play("UpdateAutoScalingGroup MinSize=3")
				s.week()
			})
		})
	}
}

func (s *scenario) week() {
	cpu, chance, before := new(samples), rand.New(rand.NewPCG(1, 2)), 0
	alarms := alarm.Evaluator{Metrics: cpu, Actions: s.alarms}
	time.Sleep(10 * time.Second)
	for minute := range 7 * 1440 {
		n, lostFor := s.counts(), minute-(2*1440+840)
		use := (380 - 300*math.Cos(2*math.Pi*float64(minute)/1440)) * (0.9 + 0.2*chance.Float64()) / float64(n["InService"])
		switch {
		case s.most > 12 || s.least < 3 || max(n["a"]-n["b"], n["b"]-n["a"]) > 1:
			s.t.Fatalf("minute %d: out of bounds or balance: %v", minute, n)
		case use > 75 || (use < 25 && n["desired"] > 3):
			s.t.Fatalf("minute %d: %d instances are at %.0f%%", minute, n["InService"], use)
		case lostFor < 0 || lostFor > 120:
			*cpu = append(*cpu, metric.One(time.Now(), use))
		case lostFor > 20 && n["desired"] != before:
			s.t.Fatalf("minute %d: it scales without metrics", minute)
		}
		before = n["desired"]
		s.pass(time.Minute)
		version := s.db.Stale().Version()
		for id := range alarms.Keys(s.db.Stale()) {
			if _, err := alarms.Do(s.t.Context(), s.db, id, time.Now()); err != nil {
				s.t.Fatal(err)
			}
		}
		if s.db.Stale().Version() != version {
			s.settle()
		}
	}
	if needed := 3 + 7*9; len(s.made) > needed*3/2 {
		s.t.Errorf("it flaps: %d instances were launched where %d would do", len(s.made), needed)
	}
	s.t.Logf("%d instances were launched", len(s.made))
}

// days is a group's load at ten-second intervals, as hosts report it. At 50% utilization, nights need 2 instances and
// office hours need 8.
type days struct {
	metric.Store
	since time.Time
}

func officeHours(at time.Time) bool { return at.UTC().Hour() >= 9 && at.UTC().Hour() < 17 }

func (d days) Read(_ context.Context, _ model.Owned, _ model.Metric, from, to time.Time) ([]metric.Series, error) {
	var out metric.Series
	for at := from; at.Before(to) && !at.Before(d.since); at = at.Add(10 * time.Second) {
		out.Samples = append(out.Samples, metric.One(at, map[bool]float64{false: 90, true: 390}[officeHours(at)]))
	}
	return []metric.Series{out}, nil
}

// TestAWeekWithAForecast uses a load that jumps every morning. From the second day on, instances are launched before
// the peak, and target tracking removes them afterwards.
func TestAWeekWithAForecast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, cpu := newScenario(t), new(samples)
		forecasts, alarms := autoscaling.Forecaster{Metrics: days{since: time.Now()}}, alarm.Evaluator{Metrics: cpu, Actions: s.alarms}
		const spec = " PredictiveScalingConfiguration.MetricSpecifications[1]."
		s.play("group 2 12")
		s.play("PutScalingPolicy PolicyName=now PolicyType=TargetTrackingScaling TargetTrackingConfiguration.TargetValue=50 TargetTrackingConfiguration.PredefinedMetricSpecification.PredefinedMetricType=ASGAverageCPUUtilization")
		s.play("PutScalingPolicy PolicyName=ahead PolicyType=PredictiveScaling PredictiveScalingConfiguration.Mode=ForecastAndScale PredictiveScalingConfiguration.SchedulingBufferTime=1800" +
			spec + "TargetValue=50" + spec + "PredefinedMetricPairSpecification.PredefinedMetricType=ASGCPUUtilization")
		time.Sleep(10 * time.Second)
		group, due := slices.Collect(forecasts.Keys(s.db.Stale()))[0], time.Now()
		for minute := range 7 * 1440 {
			version := s.db.Stale().Version()
			if !time.Now().Before(due) {
				next, err := forecasts.Do(t.Context(), s.db, group, time.Now())
				due = time.Now().Add(next)
				if err != nil || next <= 0 {
					t.Fatal(next, err)
				}
			}
			for id := range alarms.Keys(s.db.Stale()) {
				if _, err := alarms.Do(t.Context(), s.db, id, time.Now()); err != nil {
					t.Fatal(err)
				}
			}
			if s.db.Stale().Version() != version {
				s.settle()
			}
			n, now := s.counts()["InService"], time.Now()
			switch ahead := officeHours(now) || officeHours(now.Add(29*time.Minute)); {
			case minute == 9*60 && n != 2, minute > 1440 && ahead && n != 8, now.UTC().Hour() == 23 && n > 3:
				t.Fatalf("day %d, %s: %d instances", minute/1440, now.UTC().Format(time.TimeOnly), n)
			}
			*cpu = append(*cpu, metric.One(now, map[bool]float64{false: 90, true: 390}[officeHours(now)]/float64(n)))
			s.pass(time.Minute)
		}
	})
}

// TestAThousandGroups scales the groups of ten accounts out and in by schedule, all in the same minute.
func TestAThousandGroups(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCloud(t)
		for n := range 40 {
			c.host(fmt.Sprint("host-", n), []string{zoneA, zoneB}[n%2], 256)
		}
		for n := range 1000 {
			if n%100 == 0 {
				c.become(fmt.Sprint(200_000_000_000 + n))
				for s := range store.Subnets.List(c.db.Stale()) {
					if s.Account == c.account { // the pool is too small for all
						c.ok("ec2", "ModifySubnetAttribute", "MapPublicIpOnLaunch.Value=false&SubnetId="+s.ID)
					}
				}
			}
			name := fmt.Sprint("AutoScalingGroupName=g", n)
			c.ok("autoscaling", "CreateAutoScalingGroup", name+"&MinSize=1&MaxSize=2&LaunchTemplate.LaunchTemplateName=web&AvailabilityZones.member.1="+zoneA+"&AvailabilityZones.member.2="+zoneB)
			c.ok("autoscaling", "PutScheduledUpdateGroupAction", name+"&ScheduledActionName=more&DesiredCapacity=2&Recurrence=10 * * * *")
			c.ok("autoscaling", "PutScheduledUpdateGroupAction", name+"&ScheduledActionName=less&DesiredCapacity=1&Recurrence=20 * * * *")
		}
		c.settle()
		serving := map[string][]string{} // the zones of each group's instances
		c.watch = func() {
			clear(serving)
			now := c.db.Stale()
			for m := range store.ScalingInstances.List(now) {
				if m.State.Counts() {
					serving[m.Group] = append(serving[m.Group], store.Instances.Get(now, m.ID).Zone)
				}
			}
			for g := range store.ScalingGroups.List(now) {
				if z := serving[g.ID]; len(z) != 1 && (len(z) != 2 || z[0] == z[1]) {
					t.Fatalf("%s has instances in %v", g.Name, z)
				}
			}
		}
		for _, want := range []int{2000, 1000} {
			c.pass(11 * time.Minute)
			if got := len(slices.Concat(slices.Collect(maps.Values(serving))...)); got != want {
				t.Errorf("%d instances, want %d", got, want)
			}
		}
	})
}
