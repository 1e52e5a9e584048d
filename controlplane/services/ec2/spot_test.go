package ec2_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// inMarket runs a test in simulated time, with one host that has room for 16 t3.micro.
func inMarket(t *testing.T, test func(c *cloud)) {
	synctest.Test(t, func(t *testing.T) {
		c := newCloud(t)
		c.host("host-a1", zoneA, 64, 16<<10)
		test(c)
	})
}

// trade lets time pass for the market and the hosts. No host may ever run more than it has.
func (c *cloud) trade(d time.Duration) {
	c.t.Helper()
	for end := time.Now().Add(d); time.Now().Before(end); time.Sleep(5 * time.Second) {
		for key := range c.market.Keys(c.db.Stale()) {
			if _, err := c.market.Do(c.t.Context(), c.db, key, time.Now()); err != nil {
				c.t.Fatal(err)
			}
		}
		used := map[string]int{}
		for i := range store.Instances.List(c.db.Stale()) {
			switch b := lifecycle.Boot(c.db.Stale(), i); {
			case b.Phase == model.PhaseReleased:
			case b.Waits():
				c.update(func(tx *store.Tx) error { _, err := lifecycle.Settle(tx, i.ID); return err })
			case i.Effective() != model.WantRunning:
				c.report(i.ID, model.PhaseReleased, model.EndAsked)
			default:
				if b.Phase != model.PhaseRunning { // another report would erase the result of the probes
					c.report(i.ID, model.PhaseRunning, "")
				}
				if used[b.Host] += b.MemoryMiB; used[b.Host] > store.Hosts.Get(c.db.Stale(), b.Host).MemoryMiB {
					c.t.Fatalf("%s runs %d MiB", b.Host, used[b.Host])
				}
			}
		}
	}
}

func (c *cloud) askSpot(params ...string) string {
	c.t.Helper()
	params = append(params, "LaunchSpecification.ImageId", c.image, "LaunchSpecification.InstanceType", "t3.micro", "LaunchSpecification.Placement.AvailabilityZone", zoneA)
	return *ok[gen.RequestSpotInstancesResult](c, "RequestSpotInstances", params...).SpotInstanceRequests[0].SpotInstanceRequestId
}

// wantRequests lets some time pass, and checks the number of Spot requests in each status.
func (c *cloud) wantRequests(after time.Duration, want string) {
	c.t.Helper()
	c.trade(after)
	codes := map[string]int{}
	for _, r := range ok[gen.DescribeSpotInstanceRequestsResult](c, "DescribeSpotInstanceRequests").SpotInstanceRequests {
		codes[*r.Status.Code]++
	}
	if got := fmt.Sprint(codes); got != "map["+want+"]" {
		c.t.Fatalf("the requests are %s, want %s", got, want)
	}
}

func TestSpotGivesRoomBack(t *testing.T) {
	inMarket(t, func(c *cloud) {
		c.askSpot("InstanceCount", "14")
		c.wantRequests(time.Minute, "capacity-not-available:1 fulfilled:13")
		for _, name := range []string{"launch.image-id", "launch.instance-type"} {
			if out := ok[gen.DescribeSpotInstanceRequestsResult](c, "DescribeSpotInstanceRequests", "Filter.1.Name", name, "Filter.1.Value.1", c.image); (len(out.SpotInstanceRequests) == 14) != (name == "launch.image-id") {
				c.t.Errorf("%s finds %d", name, len(out.SpotInstanceRequests))
			}
		}
		c.run() // it fits, and the reserve stays free
		c.wantRequests(time.Minute, "capacity-not-available:1 fulfilled:13")
		large := c.run("InstanceType", "t3.large")
		c.wantRequests(115*time.Second, "capacity-not-available:1 fulfilled:5 marked-for-termination:8") // six for it, two for the reserve
		c.wantState(large, "pending")
		c.wantRequests(time.Minute, "capacity-not-available:1 fulfilled:5 instance-terminated-no-capacity:8")
		c.wantState(large, "running")
		c.fails("InsufficientInstanceCapacity", "", "RunInstances", c.launch("InstanceType", "t3.large")...) // not even without Spot
		c.host("host-a2", zoneA, 64, 16<<10)
		c.run("InstanceType", "t3.large") // nothing is interrupted for room that is free elsewhere
		c.wantRequests(5*time.Hour, "fulfilled:6")
	})
}

func TestPersistentSpot(t *testing.T) {
	inMarket(t, func(c *cloud) {
		request := c.askSpot("Type", "persistent", "InstanceInterruptionBehavior", "stop", "SpotPrice", "0.003")
		c.wantRequests(time.Minute, "fulfilled:1")
		id, large := c.ids("Filter.1.Name", "instance-lifecycle", "Filter.1.Value.1", "spot")[0], c.run("InstanceType", "t3.large")
		c.wantRequests(15*time.Minute, "instance-stopped-by-price:1")
		c.fails("SpotMaxPriceTooLow", "0.003600", "StartInstances", "InstanceId.1", id)
		ok[gen.TerminateInstancesResult](c, "TerminateInstances", "InstanceId.1", large)
		c.wantRequests(15*time.Minute, "fulfilled:1")
		c.wantState(id, "running")
		var prices []string
		for _, p := range ok[gen.DescribeSpotPriceHistoryResult](c, "DescribeSpotPriceHistory", "InstanceType.1", "t3.micro", "AvailabilityZone", zoneA).SpotPriceHistory {
			prices = append(prices, *p.SpotPrice)
		}
		if got := fmt.Sprint(prices); got != "[0.002400 0.003600 0.002400]" {
			c.t.Errorf("the prices were %s", got)
		}
		ok[gen.TerminateInstancesResult](c, "TerminateInstances", "InstanceId.1", id)
		c.wantRequests(time.Minute, "fulfilled:1") // by another instance
		ok[gen.CancelSpotInstanceRequestsResult](c, "CancelSpotInstanceRequests", "SpotInstanceRequestId.1", request)
		c.wantRequests(time.Minute, "request-canceled-and-instance-running:1")
		c.fails("UnsupportedOperation", "one-time", "StopInstances", "InstanceId.1", c.running("InstanceMarketOptions.MarketType", "spot"))
	})
}

func TestFleet(t *testing.T) {
	inMarket(t, func(c *cloud) {
		const config, size = "LaunchTemplateConfigs.1.", "TargetCapacitySpecification."
		params := []string{
			config + "LaunchTemplateSpecification.LaunchTemplateId", c.template("web", "ImageId", c.image), size + "TotalTargetCapacity", "6", size + "OnDemandTargetCapacity", "2", "SpotOptions.AllocationStrategy", "diversified",
			config + "Overrides.1.InstanceType", "t3.nano", config + "Overrides.2.InstanceType", "t3.micro", config + "Overrides.2.WeightedCapacity", "2", config + "Overrides.3.InstanceType", "t3.2xlarge",
		}
		id := *ok[gen.CreateFleetResult](c, "CreateFleet", params...).FleetId
		want := func(want string) (one string) {
			c.t.Helper()
			c.trade(time.Minute)
			sorts := map[string]int{}
			for _, i := range ok[gen.DescribeFleetInstancesResult](c, "DescribeFleetInstances", "FleetId", id).ActiveInstances {
				sorts[fmt.Sprint(*i.InstanceType, " ", i.SpotInstanceRequestId != nil)]++
				one = *i.InstanceId
			}
			if got := fmt.Sprint(sorts); got != want {
				c.t.Fatalf("the fleet has %s, want %s", got, want)
			}
			return one
		}
		const whole = "map[t3.micro false:1 t3.micro true:1 t3.nano true:2]"
		ok[gen.TerminateInstancesResult](c, "TerminateInstances", "InstanceId.1", want(whole))
		want(whole)
		ok[gen.ModifyFleetResult](c, "ModifyFleet", "FleetId", id, size+"TotalTargetCapacity", "2")
		want("map[t3.micro false:1]")
		ok[gen.DeleteFleetsResult](c, "DeleteFleets", "FleetId.1", id, "TerminateInstances", "true")
		want("map[]")
		if out := ok[gen.CreateFleetResult](c, "CreateFleet", append(params, "Type", "instant")...); len(out.Instances) != 3 || len(out.Errors) != 1 || *out.Errors[0].ErrorCode != "InsufficientInstanceCapacity" {
			c.t.Errorf("an instant fleet has %d sorts and %d errors", len(out.Instances), len(out.Errors))
		}
	})
}

// TestSpotFleet has launch specifications instead of a template.
func TestSpotFleet(t *testing.T) {
	inMarket(t, func(c *cloud) {
		const config, spec = "SpotFleetRequestConfig.", "SpotFleetRequestConfig.LaunchSpecifications.1."
		params := []string{
			config + "IamFleetRole", "any", config + "TargetCapacity", "4", config + "ClientToken", "once", spec + "ImageId", c.image, spec + "InstanceType", "t3.micro", spec + "WeightedCapacity", "2",
			spec + "TagSpecificationSet.1.ResourceType", "instance", spec + "TagSpecificationSet.1.Tag.1.Key", "job", spec + "TagSpecificationSet.1.Tag.1.Value", "render",
		}
		id := *ok[gen.RequestSpotFleetResponse](c, "RequestSpotFleet", params...).SpotFleetRequestId
		if again := *ok[gen.RequestSpotFleetResponse](c, "RequestSpotFleet", params...).SpotFleetRequestId; again != id {
			c.t.Errorf("one client token made %s and %s", id, again)
		}
		want := func(want string) {
			c.t.Helper()
			c.trade(time.Minute)
			f := ok[gen.DescribeSpotFleetRequestsResponse](c, "DescribeSpotFleetRequests").SpotFleetRequestConfigs[0]
			active := ok[gen.DescribeSpotFleetInstancesResponse](c, "DescribeSpotFleetInstances", "SpotFleetRequestId", id).ActiveInstances
			tagged := c.ids("Filter.1.Name", "tag:job", "Filter.1.Value.1", "render", "Filter.2.Name", "instance-state-name", "Filter.2.Value.1", "running", "Filter.3.Name", "instance-lifecycle", "Filter.3.Value.1", "spot")
			if got := fmt.Sprintf("%s: capacity %v, %d instances, %d tagged", *f.SpotFleetRequestState, *f.SpotFleetRequestConfig.FulfilledCapacity, len(active), len(tagged)); got != want {
				c.t.Fatalf("got %s, want %s", got, want)
			}
		}
		want("active: capacity 4, 2 instances, 2 tagged")
		if fleets := ok[gen.DescribeFleetsResult](c, "DescribeFleets").Fleets; len(fleets) > 0 {
			c.t.Errorf("it is listed as an EC2 Fleet too")
		}
		ok[gen.ModifySpotFleetRequestResponse](c, "ModifySpotFleetRequest", "SpotFleetRequestId", id, "TargetCapacity", "6")
		want("active: capacity 6, 3 instances, 3 tagged")
		ok[gen.CancelSpotFleetRequestsResponse](c, "CancelSpotFleetRequests", "SpotFleetRequestId.1", id, "TerminateInstances", "true")
		want("cancelled: capacity 0, 0 instances, 0 tagged")
		c.fails("FleetNotInModifiableState", "", "ModifySpotFleetRequest", "SpotFleetRequestId", id, "TargetCapacity", "1")
	})
}
