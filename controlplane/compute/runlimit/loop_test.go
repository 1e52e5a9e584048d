package runlimit_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/control"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

// cloud runs all control loops in simulated time, which begins at 2000-01-01T00:00Z.
type cloud struct {
	*servicetest.Caller
	t      *testing.T
	resign context.CancelFunc
}

func inCloud(t *testing.T, metrics servicetest.GuestMetrics, test func(*cloud)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cloud{Caller: servicetest.NewCaller(t, "ec2", func(cfg *services.Config) { cfg.Metrics = metrics }), t: t}
		c.lead()
		test(c)
	})
}

func quiet(string, string, time.Time) float64 { return 1 }

// lead starts the loops as a new leader does. They scan so rarely that later changes reach them only as hints.
func (c *cloud) lead() {
	var ctx context.Context
	ctx, c.resign = context.WithCancel(c.t.Context())
	core := &control.Control{DB: c.DB, Log: slog.New(slog.DiscardHandler), EnsureAccounts: func(*store.Tx) error { return nil }}
	go reconcile.Runner{DB: c.DB, Log: core.Log, Interval: time.Minute}.Run(ctx, append(core.Loops(), c.Env.Loops()...)...)
	synctest.Wait()
}

// tags turns "idle-stop=1h ..." into a JSON list of mica: tags.
func tags(text string) string {
	return "[" + strings.Join(kit.Map(strings.Fields("test=1 "+text), func(tag string) string {
		key, value, _ := strings.Cut(tag, "=")
		return fmt.Sprintf(`{"Key":"mica:%s","Value":%q}`, key, value)
	}), ",") + "]"
}

const (
	launch = `RunInstances {"ImageId":"` + servicetest.Image + `","InstanceType":"t3.nano","MinCount":1,"MaxCount":1,
		"TagSpecification":[{"ResourceType":"instance","Tag":%s}]%s}`
	tag   = `CreateTags {"ResourceId":[%q],"Tag":%s}`
	start = `StartInstances {"InstanceId":[%q]}`
)

func (c *cloud) run(limits string, members ...string) string {
	id := c.Do(launch, tags(limits), strings.Join(members, "")).Get("Instances.0.InstanceId")
	c.pass(0)
	return id
}

// pass lets time pass, and then reports as the host that each guest is in its desired state.
func (c *cloud) pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
	for i := range store.Instances.List(c.DB.Stale()) {
		r := lifecycle.BootReport{Instance: i.ID, Epoch: i.Epoch, Phase: model.PhaseRunning}
		if i.Effective() != model.WantRunning {
			r.Phase, r.Cause = model.PhaseReleased, model.EndAsked
		}
		c.Update(func(tx *store.Tx) error { return lifecycle.ReportBoot(tx, "host-1", r) })
	}
	synctest.Wait()
}

func (c *cloud) want(id, state, reason string) {
	c.t.Helper()
	const at = "Reservations.0.Instances.0."
	got := c.Do(`DescribeInstances {"InstanceId":[%q]}`, id).Want(at+"State.Name", state).Get(at + "StateReason.Message")
	if !strings.Contains(got, reason) {
		c.t.Errorf("the state reason is %q, want %q", got, reason)
	}
}

func TestExpiry(t *testing.T) {
	inCloud(t, quiet, func(c *cloud) {
		const atOne, terminate = "expires-at=2000-01-01T01:00Z", " expiry-action=terminate"
		dated, timed, extended := c.run(atOne), c.run("max-run-time=1h"), c.run(atOne)
		doomed, stopped := c.run("max-run-time=1h"+terminate), c.run(atOne+terminate)
		kept, protected := c.run(atOne+terminate, `,"DisableApiTermination":true`), c.run(atOne, `,"DisableApiStop":true`)
		c.Do(`StopInstances {"InstanceId":[%q]}`, stopped)
		c.pass(time.Hour - time.Second)
		c.want(dated, "running", "")
		c.want(timed, "running", "")
		c.want(stopped, "stopped", "User initiated")
		c.Do(tag, extended, tags("expires-at=2000-01-01T02:00Z"))
		c.pass(2 * time.Second)
		c.want(dated, "stopped", "Client.InstanceExpired: The instance expired at 2000-01-01T01:00:00Z")
		c.want(timed, "stopped", "maximum run time of 1h (tag mica:max-run-time)")
		c.want(doomed, "terminated", "InstanceExpired")
		c.want(stopped, "terminated", "InstanceExpired")
		c.want(kept, "stopped", "InstanceExpired")
		c.want(protected, "running", "")
		c.want(extended, "running", "")

		c.Refused("IncorrectInstanceState: mica:expires-at", start, dated)
		c.Refused("InvalidParameterValue: in the future", tag, dated, tags(terminate))
		c.Do(tag, dated, tags(atOne+" other=1")) // an unchanged tag is not checked again
		c.Do(tag, dated, tags("expires-at=never"))
		c.Do(start, dated)
		c.Do(start, timed)
		c.pass(time.Minute)
		c.want(timed, "running", "")

		c.resign()
		c.pass(2 * time.Hour)
		c.lead()
		c.pass(time.Second)
		c.want(extended, "stopped", "02:00:00Z")
		c.want(timed, "stopped", "maximum run time")
		c.want(dated, "running", "")
	})
}

func TestIdleStop(t *testing.T) {
	for name, x := range map[string]struct {
		metric          string
		from, to, value int // the metric has the value in these minutes
		stops           int // the earliest minute of the stop
	}{
		"idle from the start":  {stops: 30},
		"busy CPU":             {"CPUUtilization", 0, 60, 50, 90},
		"network traffic":      {"NetworkOut", 20, 21, 1e6, 51},
		"no CPU metrics":       {"CPUUtilization", 0, 120, -1, 150},
		"one missing minute":   {"NetworkIn", 25, 26, -1, 56},
		"work that just began": {"CPUUtilization", 30, 33, 100, 63},
	} {
		t.Run(name, func(t *testing.T) {
			metrics := func(_, name string, at time.Time) float64 {
				if minute := at.UTC().Hour()*60 + at.UTC().Minute(); name == x.metric && minute >= x.from && minute < x.to {
					return float64(x.value)
				}
				return 1
			}
			inCloud(t, metrics, func(c *cloud) {
				id := c.run("idle-stop=30m expiry-action=terminate")
				c.pass(time.Duration(x.stops) * time.Minute)
				c.want(id, "running", "")
				c.pass(2 * time.Minute)
				c.want(id, "stopped", "Client.InstanceIdle: The instance was idle for 30m")
			})
		})
	}
}

func TestALimitThatIsRemovedDuringTheCheckStopsNothing(t *testing.T) {
	var reading, removed chan bool // channels must be made in simulated time
	metrics := func(string, string, time.Time) float64 {
		select {
		case reading <- true:
			<-removed
		default:
		}
		return 1
	}
	inCloud(t, metrics, func(c *cloud) {
		reading, removed = make(chan bool), make(chan bool)
		id := c.run("idle-stop=30m")
		<-reading
		c.Do(`DeleteTags {"ResourceId":[%q]}`, id)
		close(removed)
		c.pass(time.Hour)
		c.want(id, "running", "")
	})
}

func TestAnAccountCannotEscapeTheOperatorsLimits(t *testing.T) {
	inCloud(t, quiet, func(c *cloud) {
		limit := func(runTime, idle time.Duration) {
			c.Update(func(tx *store.Tx) error { return runlimit.SetAccount(tx, servicetest.Account, runTime, idle) })
		}
		other := &cloud{Caller: c.Root(servicetest.Operator, servicetest.Region), t: c.t}
		unlimited := other.run("")
		id := c.run("max-run-time=9h idle-stop=none expiry-action=terminate", `,"DisableApiStop":true`)
		limit(time.Hour, 0)
		c.Do(`DescribeAccountAttributes {"AttributeName":["mica:max-run-time"]}`).
			Want("AccountAttributes.0.AttributeValues.0.AttributeValue", "1h")
		c.Do(`CreateLaunchTemplate {"LaunchTemplateName":"web","LaunchTemplateData":{"ImageId":%q,"InstanceType":"t3.nano"}}`, servicetest.Image)
		c.Do(`autoscaling:CreateAutoScalingGroup {"AutoScalingGroupName":"web","MinSize":1,"MaxSize":1,
			"LaunchTemplate":{"LaunchTemplateName":"web"},"AvailabilityZones":[%q]}`, servicetest.Zone)
		c.pass(time.Minute)
		member := c.Do(`autoscaling:DescribeAutoScalingInstances {}`).Get("AutoScalingInstances.0.InstanceId")
		c.pass(time.Hour)
		c.pass(20 * time.Minute)
		c.want(id, "stopped", "1h (the operator's limit")
		c.want(member, "stopped", "1h (the operator's limit")
		c.Do(`DescribeInstances {}`).Want("Reservations.#", "2")

		limit(0, 10*time.Minute)
		c.Do(start, id)
		c.pass(9 * time.Minute)
		c.want(id, "running", "")
		c.pass(3 * time.Minute)
		c.want(id, "stopped", "idle for 10m (the operator's limit")
		other.want(unlimited, "running", "")
	})
}

func TestTagsAreValidatedAndAuthorized(t *testing.T) {
	inCloud(t, quiet, func(c *cloud) {
		id := c.run("")
		for _, bad := range []string{"expires-at=8h", "expires-at=1999-01-01", "max-run-time=8", "idle-stop=5m", "idle-stop=8d", "expiry-action=x"} {
			key, _, _ := strings.Cut(bad, "=")
			c.Refused("InvalidParameterValue: "+key, launch, tags(bad), "")
			c.Refused("InvalidParameterValue: "+key, tag, id, tags(bad))
		}
		tagger, stopper := c.User(kit.AllowAll("ec2:CreateTags")), c.User(kit.AllowAll("ec2:CreateTags", "ec2:StopInstances"))
		for _, limit := range []string{"expires-at=2001-01-01", "max-run-time=1h", "idle-stop=1h"} {
			tagger.Denied(tag, id, tags(limit))
			stopper.Do(tag, id, tags(limit))
		}
		tagger.Do(tag, id, tags("other=1"))
		stopper.Denied(tag, id, tags("expiry-action=terminate"))
		c.Do(tag, id, tags("expiry-action=terminate"))
		stopper.Denied(tag, id, tags("max-run-time=1m"))
	})
}
