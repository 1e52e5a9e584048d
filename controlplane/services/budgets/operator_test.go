package budgets_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
)

const launch = `ec2:RunInstances {"ImageId":"$image","InstanceType":"t3.nano","MinCount":1,"MaxCount":1%s}`

func (c cloud) limit(l budget.Limit) {
	c.Update(func(tx *store.Tx) error { return budget.Set(tx, servicetest.Account, l) })
}

// settle runs the loops that launch and replace instances, and reports for a host that obeys at once.
func (c cloud) settle() {
	for range 4 {
		for _, s := range c.Env.Services {
			if s.API.Name == "ec2" || s.API.Name == "autoscaling" {
				c.run(s.Loops...)
			}
		}
		c.Update(func(tx *store.Tx) (err error) {
			for i := range store.Instances.List(tx) {
				r := lifecycle.BootReport{Instance: i.ID, Epoch: i.Epoch, Phase: model.PhaseRunning}
				if i.Effective() != model.WantRunning {
					r.Phase, r.Cause = model.PhaseReleased, model.EndAsked
				}
				err = errors.Join(err, lifecycle.ReportBoot(tx, "host-1", r))
			}
			return err
		})
	}
}

// wantOnly checks that the cloud has exactly n instances, all in one state.
func (c cloud) wantOnly(n int, state model.State) {
	c.t.Helper()
	c.settle()
	v := c.DB.Stale()
	got := kit.Map(slices.Collect(store.Instances.List(v)), func(i *model.Instance) model.State { return lifecycle.State(v, i) })
	if !slices.Equal(got, slices.Repeat([]model.State{state}, n)) {
		c.t.Fatalf("the instances are %v, want %d that are %v", got, n, state)
	}
}

func TestOperatorBudgetStopsAndRefuses(t *testing.T) {
	const start = `ec2:StartInstances {"InstanceId":["$instance"]}`
	withCloud(t, func(c cloud) {
		c.Vars["instance"] = c.Do(launch, `,"DisableApiStop":true,"InstanceInitiatedShutdownBehavior":"terminate"`).Get("Instances.0.InstanceId")
		c.limit(budget.Limit{Amount: 10, Notify: []string{c.Vars["topic"]}})
		c.pass(9)
		c.wantOnly(1, model.StateRunning)
		c.wantSent(1, "ACTUAL")
		c.pass(1)
		c.wantOnly(1, model.StateStopped)
		c.wantSent(1, "instances were stopped")
		c.Refused("BudgetExceeded: 2000-02-01", start)
		c.Refused("BudgetExceeded: 10.00 USD", launch, "")

		fixed := strings.NewReplacer(`"team"`, `"operator-budget"`).Replace
		c.Do("%s", fixed(describe)).Want("Budget.BudgetLimit.Amount", "10.0")
		c.Refused("AccessDeniedException", fixed(update), monthly("1000"))
		c.Refused("AccessDeniedException", "DeleteBudget {%s}", fixed(named))
		c.Refused("InvalidParameterException: reserved", fixed(create), monthly("1000"))

		c.limit(budget.Limit{Amount: 20})
		c.Do(start)
		c.limit(budget.Limit{Amount: 5, NotifyOnly: true})
		c.wantOnly(1, model.StateRunning)
		c.limit(budget.Limit{Amount: 5})
		c.wantOnly(1, model.StateStopped)
		c.pass(734) // a new month
		c.Do(start)

		c.limit(budget.Limit{Amount: 700, Term: true, Start: time.Now().AddDate(0, -1, 0), End: time.Now().AddDate(0, 2, 0)})
		c.pass(744)
		c.Refused("BudgetExceeded: 2000-04-01", launch, "")
		c.Root(servicetest.Operator, servicetest.Region).Do(launch, "")
		c.pass(744)
		c.Do(launch, "")
	})
}

// Groups, fleets and Spot requests have their own reasons to terminate a stopped instance, or to launch another.
func TestOperatorBudgetTerminatesNothing(t *testing.T) {
	const (
		group = `autoscaling:CreateAutoScalingGroup {"AutoScalingGroupName":%q,"MinSize":1,"MaxSize":1,
			"AvailabilityZones":["eu-central-1a"],"LaunchTemplate":{"LaunchTemplateName":"web"}%s}`
		hook  = `,"LifecycleHookSpecificationList":[{"LifecycleHookName":"ready","LifecycleTransition":"autoscaling:EC2_INSTANCE_LAUNCHING"}]`
		spot  = `ec2:RequestSpotInstances {"LaunchSpecification":{"ImageId":"$image","InstanceType":"t3.nano"}%s}`
		fleet = `ec2:CreateFleet {"LaunchTemplateConfigs":[{"LaunchTemplateSpecification":{"LaunchTemplateName":"web","Version":"1"}}],
			"ReplaceUnhealthyInstances":true,"TargetCapacitySpecification":{"TotalTargetCapacity":1,"DefaultTargetCapacityType":"spot"}}`
	)
	withCloud(t, func(c cloud) {
		c.Do(`ec2:CreateLaunchTemplate {"LaunchTemplateName":"web","LaunchTemplateData":{"ImageId":"$image","InstanceType":"t3.nano"}}`)
		c.Do(group, "serving", `,"MaxInstanceLifetime":86400`)
		c.Do(group, "starting", hook)
		c.Do(spot, "")
		c.Do(spot, `,"Type":"persistent","ValidUntil":"2000-01-02T00:00:00Z"`)
		c.Do(fleet)
		c.wantOnly(5, model.StateRunning)

		c.limit(budget.Limit{})
		c.Do(group, "late", "")
		c.Refused("BudgetExceeded", spot, "")
		c.Do(fleet)
		c.wantOnly(5, model.StateStopped)
		c.pass(10 * 24)
		c.wantOnly(5, model.StateStopped)
	})
}
