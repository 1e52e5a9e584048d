package stacktest

import (
	"context"
	"encoding/base64"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// withSmallQuota limits Account to 1 MiB of stored records once limit is called.
func withSmallQuota(config *services.Config) { config.EC2.Quotas = map[string]int{"state-mib": 1} }

func (c *Cloud) limit() {
	c.Write(func(tx *store.Tx) error {
		account := *store.Accounts.Get(tx, Account)
		account.Limited = true
		return store.Accounts.Put(tx, &account)
	})
}

// noteLargestSize returns the greatest size that the account's rows have had after any commit.
func (c *Cloud) noteLargestSize() *atomic.Int64 {
	largest := new(atomic.Int64)
	c.SetHook(func(ctx context.Context, m store.Meta, change func(*store.Tx) error) error {
		err := c.DB.Update(ctx, m, change)
		largest.Store(max(largest.Load(), store.AccountBytes(c.DB.Stale(), Account)))
		return err
	})
	return largest
}

// quotaWithHeadroom is the quota of withSmallQuota, the 2 MiB that admitted work may add, and room for its events.
const quotaWithHeadroom = 3<<20 + 200<<10

func TestStacksStayWithinTheQuotaOnStoredRecords(t *testing.T) {
	lines := []string{"Go: {Type: AWS::EC2::Instance, Properties: {InstanceType: t3.nano, ImageId: " + Image + "}}"}
	for n := range 4 {
		lines = append(lines, fmt.Sprintf(`Note%d: {Type: AWS::CloudFormation::WaitConditionHandle, DependsOn: Go, Metadata: {text: !Sub "%s"}}`,
			n, strings.Repeat("${Text}", 100)))
	}
	template := resources(lines...) + "Parameters: {Text: {Type: String}}"

	Run(t, func(t *testing.T, c *Cloud) {
		c.limit()
		largest := c.noteLargestSize()
		c.HostsPaused.Store(true) // the stacks are admitted while they are small
		var stacks []Stack
		for n := range 4 {
			stacks = append(stacks, c.Create(fmt.Sprint("s", n), template, Parameters("Text", strings.Repeat("x", 4000))))
		}
		c.HostsPaused.Store(false)
		c.Pass(10 * time.Minute)

		refused := 0
		for _, s := range stacks {
			row := store.Stacks.Get(c.DB.Stale(), s.ID)
			if row.Status == model.StackRolledBack && strings.Contains(row.Operation.Cause, "state-mib") {
				refused++
			}
			s.Delete().Want(model.StackDeleted)
		}
		if refused != 3 || largest.Load() > quotaWithHeadroom {
			t.Errorf("%d of 4 stacks were rolled back for the quota, want 3; the account had up to %d KiB", refused, largest.Load()>>10)
		}
	}, withSmallQuota)
}

func TestFleetsStayWithinTheQuotaOnStoredRecords(t *testing.T) {
	const target = 400
	userData := base64.StdEncoding.EncodeToString([]byte(strings.Repeat("x", 16000)))

	Run(t, func(t *testing.T, c *Cloud) {
		c.limit()
		largest := c.noteLargestSize()
		c.Do("ec2:CreateLaunchTemplate", Map{
			"LaunchTemplateName": "large",
			"LaunchTemplateData": Map{"ImageId": Image, "InstanceType": "t3.nano", "UserData": userData},
		})
		fleet := c.Do("ec2:CreateFleet", Map{
			"LaunchTemplateConfigs":       []any{Map{"LaunchTemplateSpecification": Map{"LaunchTemplateName": "large", "Version": "1"}}},
			"TargetCapacitySpecification": Map{"TotalTargetCapacity": 1, "DefaultTargetCapacityType": "on-demand"},
		}).Text("FleetId")
		c.Do("ec2:ModifyFleet", Map{"FleetId": fleet, "TargetCapacitySpecification": Map{"TotalTargetCapacity": target}})
		c.Pass(5 * time.Minute)

		failure := store.Fleets.Get(c.DB.Stale(), fleet).Failure.Message
		if !strings.Contains(failure, "state-mib") || largest.Load() > quotaWithHeadroom {
			t.Errorf("the fleet's failure is %q, and the account had up to %d KiB", failure, largest.Load()>>10)
		}
		c.Do("ec2:DeleteFleets", Map{"FleetIds": []any{fleet}, "TerminateInstances": true})
	}, func(config *services.Config) {
		config.EC2.Quotas = map[string]int{"state-mib": 1, "vcpus-standard": 2 * target, "memory-gib": target}
	})
}

// loopingRunbook repeats one step 200 times. Each attempt stores a text of some length as its input.
func loopingRunbook(length int) string {
	return `parameters: {Text: {type: String, default: ` + strings.Repeat("x", length) + `}}
mainSteps: [{name: a, action: "aws:branch", inputs: {Choices: [{NextStep: a, Variable: "{{ Text }}", StartsWith: x}]}}]`
}

func TestRunbooksStayWithinTheQuotaOnStoredRecords(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.limit()
		largest := c.noteLargestSize()
		var all []Map
		for range 10 {
			all = append(all, c.automate(loopingRunbook(10_000)))
		}
		for _, id := range all {
			c.wantAutomation(id, "Cancelled", "state-mib")
		}
		if largest.Load() > quotaWithHeadroom {
			t.Errorf("the account had up to %d KiB", largest.Load()>>10)
		}
	}, withSmallQuota)
}

func TestARunbookWritesEachStepOnlyAFewTimes(t *testing.T) {
	const length = 1000
	Run(t, func(t *testing.T, c *Cloud) {
		var written atomic.Int64
		c.SetHook(func(ctx context.Context, m store.Meta, change func(*store.Tx) error) error {
			return c.DB.Update(ctx, m, func(tx *store.Tx) error {
				err := change(tx)
				for _, row := range tx.Changes() {
					written.Add(int64(len(value.JSON(row.After))))
				}
				return err
			})
		})

		got := c.wantAutomation(c.automate(loopingRunbook(length)), "Failed", "limit of 200")
		if steps := len(got.List("StepExecutions")); steps != 200 || store.AutomationParts.Len(c.DB.Stale()) != 0 {
			t.Errorf("the ended execution has %d steps and %d parts", steps, store.AutomationParts.Len(c.DB.Stale()))
		}
		// Writing the whole state at each turn would take 300 times the length for each step.
		if each := written.Load() / 200; each > 15*length {
			t.Errorf("a step with an input of %d bytes wrote %d bytes", length, each)
		}
	})
}
