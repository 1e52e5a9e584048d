package costoptimizationhub_test

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
)

func newCaller(t *testing.T, changes ...func(*services.Config)) *servicetest.Caller {
	c := servicetest.NewCaller(t, "costoptimizationhub", changes...)
	c.Update(func(tx *store.Tx) error {
		return price.Set(tx, "EUR", map[string]*float64{
			"vcpu": new(0.1), "memory": new(0.01), "volume": new(2.0), "snapshot": new(0.5), "address": new(0.01),
		})
	})
	return c
}

func TestAdviceForInstances(t *testing.T) {
	for name, x := range map[string]struct {
		instanceType             string
		cpu, nightlyCPU, memory  float64 // a negative value is missing
		action, saving, evidence string
	}{
		"idle":                {"m5.large", 1, 1, 90, "Stop the instance", "204.4", "idle for 100% of the last 48 hours"},
		"oversized":           {"m5.2xlarge", 10, 10, 10, "Change the type to m5.large", "613.2", "peak CPU 10%, peak memory 10%"},
		"needs some memory":   {"m5.2xlarge", 10, 10, 30, "Change the type to m5.xlarge", "408.8", "peak memory 30%"},
		"custom":              {"custom.4cpu-8gib", 20, 20, -1, "Change the type to custom.2cpu-8gib", "146", "memory not measured"},
		"one busy thread":     {instanceType: "m5.8xlarge", cpu: 3, nightlyCPU: 3, memory: 90},
		"busy at night":       {instanceType: "m5.2xlarge", cpu: 1, nightlyCPU: 90, memory: 10},
		"no metrics":          {instanceType: "m5.2xlarge", cpu: -1, nightlyCPU: -1, memory: -1},
		"a gap each night":    {instanceType: "m5.2xlarge", cpu: 1, nightlyCPU: -1, memory: 10},
		"memory is not known": {instanceType: "m5.2xlarge", cpu: 10, nightlyCPU: 10, memory: -1},
	} {
		metrics := servicetest.GuestMetrics(func(_, name string, at time.Time) float64 {
			if name == "CPUUtilization" && at.UTC().Hour() < 2 {
				return x.nightlyCPU
			}
			return map[string]float64{"CPUUtilization": x.cpu, "MemoryUtilization": x.memory}[name]
		})
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newCaller(t, func(cfg *services.Config) { cfg.Metrics = metrics })
				c.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":%q,"MinCount":1,"MaxCount":1}`, servicetest.Image, x.instanceType)
				time.Sleep(23 * time.Hour)
				c.Do(`ListRecommendations {}`).Want("Items.#", "0")
				time.Sleep(25*time.Hour + time.Minute)
				got := c.Do(`ListRecommendations {}`).
					Want("Items.0.RecommendedResourceSummary", x.action).Want("Items.0.EstimatedMonthlySavings", x.saving)
				if evidence := got.Get("Items.0.CurrentResourceSummary"); !strings.Contains(evidence, x.evidence) {
					t.Errorf("the evidence is %q, want %q", evidence, x.evidence)
				}
			})
		})
	}
}

// addSnapshots adds snap-old, and a snapshot for each reason not to list it.
func addSnapshots(tx *store.Tx) (err error) {
	owner, later := model.Owned{Account: servicetest.Account, Region: servicetest.Region}, tx.Now().Add(time.Hour)
	for id, s := range map[string]model.Snapshot{
		"old": {}, "image": {}, "new": {}, "backup": {Backup: "b"}, "binned": {Bin: model.Bin{Entered: tx.Now(), Leaves: later}},
		"locked": {Lock: model.SnapshotLock{Mode: model.Governance, Expires: later}},
	} {
		s.ID, s.Owned, s.State, s.Stored, s.Created = "snap-"+id, owner, model.SnapshotCompleted, 3<<30, tx.Now().AddDate(0, 0, -91)
		if id == "new" {
			s.Created = tx.Now().AddDate(0, 0, -89)
		}
		err = errors.Join(err, store.Snapshots.Put(tx, &s))
	}
	return errors.Join(err, store.Images.Put(tx, &model.Image{ID: "ami-1", Owned: owner, State: "available", SnapshotID: "snap-image"}))
}

func TestAdviceForUnusedResources(t *testing.T) {
	c := newCaller(t)
	c.Update(addSnapshots)
	c.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`, servicetest.Image) // its volume is in use
	volume := c.Do(`ec2:CreateVolume {"AvailabilityZone":%q,"Size":10}`, servicetest.Zone).Get("VolumeId")
	address := c.Do(`ec2:AllocateAddress {}`).Get("AllocationId")
	c.Do(`ec2:CreateTags {"ResourceId":[%q],"Tag":[{"Key":"team","Value":"a"}]}`, address)

	reader := c.User(kit.AllowAll("cost-optimization-hub:List*"))
	reader.Do(`ListRecommendations {}`).Want("Items.#", "3").Want("Items.0.CurrencyCode", "EUR").
		Want("Items.0.ResourceId", volume).Want("Items.0.EstimatedMonthlySavings", "20").
		Want("Items.1.ResourceId", address).Want("Items.1.EstimatedMonthlySavings", "7.3").
		Want("Items.2.ResourceId", "snap-old").Want("Items.2.EstimatedMonthlySavings", "1.5")
	reader.Do(`ListRecommendationSummaries {"groupBy":"ActionType"}`).
		Want("EstimatedTotalDedupedSavings", "28.8").Want("Items.0.Group", "Delete").Want("Items.0.RecommendationCount", "3")
	c.Do(`ListRecommendations {"orderBy":{"order":"Asc"}}`).Want("Items.0.ResourceId", "snap-old")
	c.Do(`ListRecommendations {"filter":{"tags":[{"key":"team","value":"a"}]}}`).Want("Items.#", "1").Want("Items.0.ResourceId", address)
	c.Do(`ListRecommendations {"filter":{"resourceTypes":["EbsVolume"]}}`).Want("Items.#", "1")
	c.Refused("ValidationException: ResourceType", `ListRecommendationSummaries {"groupBy":"Color"}`)
	c.User(kit.AllowAll("ec2:*")).Denied(`ListRecommendations {}`)
	c.Root(servicetest.Operator, servicetest.Region).
		Do(`ListRecommendations {"filter":{"accountIds":[%q]}}`, servicetest.Account).Want("Items.#", "0")

	token := c.Do(`ListRecommendations {"maxResults":1}`).Get("NextToken")
	c.Do(`ec2:DeleteVolume {"VolumeId":%q}`, volume)
	c.Do(`ListRecommendations {"nextToken":%q}`, token).Want("Items.#", "2").Want("Items.0.ResourceId", address)
}
