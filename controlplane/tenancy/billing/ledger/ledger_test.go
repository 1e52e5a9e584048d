package ledger_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
	"github.com/micacloud/mica/internal/test/require"
)

func TestInstanceIsChargedByDayTagAndPrice(t *testing.T) {
	simulate(t, func(c *cloud) {
		c.Update(func(tx *store.Tx) error { return ledger.SetTagKeys(tx, []string{"team"}) })
		c.pass(22*time.Hour + 30*time.Minute)
		id := c.run("t3.micro", team("a"))
		if n := count(c, store.UsageMarks) + count(c, store.OpenUsage) + count(c, store.UsageDays); n != 0 {
			t.Errorf("an idle day and a launch wrote %d rows", n)
		}
		c.pass(15 * time.Minute)
		c.want("instance team=a", 0.25, 0.25)
		c.Do(`CreateTags {"ResourceId":[%q],"Tag":[{"Key":"team","Value":"b"}]}`, id)
		c.pass(90 * time.Minute)
		c.setPrice("instance:t3.micro", 10)
		c.pass(30 * time.Minute)
		c.terminate(id)
		for range 2 { // before and after the hour is closed
			c.want("2000-01-01 instance team=a", 0.25, 0.25)
			c.want("2000-01-01 instance team=b", 1.25, 1.25)
			c.want("2000-01-02 instance team=b", 0.75, 5.25)
			c.want("address", 2.25, 2.25*0.005)
			c.pass(3 * time.Hour)
		}
		if marks, open := count(c, store.UsageMarks), count(c, store.OpenUsage); marks != 1 || open != 0 {
			t.Errorf("%d marks and %d open days remain, want only the account's mark", marks, open)
		}
	})
}

func TestOtherResources(t *testing.T) {
	simulate(t, func(c *cloud) {
		c.setPrice("volume:gp2", model.HoursPerMonth)
		c.Vars["zone"], c.Vars["subnet"] = servicetest.Zone, c.Do(`DescribeSubnets {}`).Get("Subnets.0.SubnetId")
		c.Vars["volume"] = c.Do(`CreateVolume {"AvailabilityZone":"$zone","Size":10,"VolumeType":"gp2"}`).Get("VolumeId")
		c.Vars["address"] = c.Do(`AllocateAddress {}`).Get("AllocationId")
		c.Do(`elasticloadbalancing:CreateLoadBalancer {"Name":"a","Type":"network","Scheme":"internal","Subnets":["$subnet"]}`)
		c.Do(`CreateCapacityReservation {"InstanceType":"m5.large","InstancePlatform":"Linux/UNIX","AvailabilityZone":"$zone","InstanceCount":2}`)
		c.Update(func(tx *store.Tx) error {
			owner := model.Owned{Account: account, Region: servicetest.Region}
			snapshot := model.Snapshot{ID: "snap-1", Owned: owner, State: model.SnapshotCompleted, Completed: tx.Now(), Stored: 730 << 30}
			backup := snapshot
			backup.ID, backup.Backup = "snap-2", "the operator's"
			return errors.Join(store.Snapshots.Put(tx, &snapshot), store.Snapshots.Put(tx, &backup),
				store.NATGateways.Put(tx, &model.NetworkNode{ID: "nat-1", Owned: owner, State: model.NATAvailable}),
				store.FileSystems.Put(tx, &model.FileSystem{ID: "fs-1", Owned: owner, Server: model.FileServer{UsedBytes: 730 << 30}}),
				store.BucketSizes.Put(tx, &model.BucketSize{Name: "b", Owned: owner, Bytes: 730 << 30}))
		})
		c.pass(90 * time.Minute)
		c.Do(`ModifyVolume {"VolumeId":"$volume","Size":30}`)
		id := c.run("m5.large")
		c.pass(15 * time.Minute)
		c.Do(`AssociateAddress {"AllocationId":"$address","InstanceId":%q}`, id)
		c.pass(45 * time.Minute)
		c.Do(`DeleteVolume {"VolumeId":"$volume"}`)
		c.pass(30 * time.Minute)

		c.want("volume gp2", 45.0/model.HoursPerMonth, 45)
		c.want("address idle", 1.75, 1.75*0.005)
		c.want("address in-use", 1.5, 1.5*0.005)
		c.want("load-balancer network", 3, 3*0.0225)
		c.want("unused-capacity", 4.5, 18)
		c.want("snapshot", 3, 0.15)
		c.want("file-system", 3, 0.9)
		c.want("bucket", 3, 0.069)
		c.want("nat-gateway", 3, 0.135)
	})
}

func TestSpotIsChargedAtItsPrice(t *testing.T) {
	simulate(t, func(c *cloud) {
		c.run("m5.large", `"InstanceMarketOptions":{"MarketType":"spot"}`)
		c.Update(func(tx *store.Tx) error {
			history := []model.PricePoint{{At: tx.Now(), Share: 0.25}, {At: tx.Now().Add(30 * time.Minute), Share: 0.5}}
			return store.SpotPrices.Put(tx, &model.SpotPrice{ID: servicetest.Zone, History: history})
		})
		c.pass(2 * time.Hour)
		c.Do(`DescribeSpotPriceHistory {"InstanceType":["m5.large"]}`).Want("SpotPriceHistory.0.SpotPrice", "2.000000")
		c.want("instance purchase=spot", 2, 0.5*1+1.5*2)
	})
}

func TestSilentHost(t *testing.T) {
	simulate(t, func(c *cloud) {
		c.run("t3.micro")
		dead := c.run("m5.large")
		c.pass(90 * time.Minute)
		c.setHostUp(false)
		c.pass(2 * day)
		c.want("instance", 3, 7.5)
		c.setHostUp(true)
		c.report(dead, model.PhaseEnded, model.EndHost, 105*time.Minute)
		c.want("t3.micro", 49.5, 49.5)
		c.pass(30 * time.Minute)
		c.want("2000-01-02 t3.micro", 24, 24)
		c.want("m5.large", 1.75, 7)
	})
}

func TestPowerCutOfTheWholeCloud(t *testing.T) {
	simulate(t, func(c *cloud) {
		loop := ledger.Loop(30 * time.Second)
		turn := func() time.Duration {
			again, err := loop.Do(c.t.Context(), c.DB, "", time.Now())
			require.NoError(c.t, err)
			return again
		}
		id := c.run("t3.micro")
		c.pass(90 * time.Minute)
		time.Sleep(10 * day)
		wait := turn()
		if hours := c.sum("instance").Quantity; hours > 2.5 {
			t.Errorf("before the host's report, a budget would see %v hours", hours)
		}
		c.report(id, model.PhaseEnded, model.EndHost, 90*time.Minute)
		time.Sleep(wait)
		if again := turn(); again != 29*time.Minute || count(c, store.UsageDays) != 11 {
			t.Errorf("the loop closed %d days and returns in %v", count(c, store.UsageDays), again)
		}
		c.want("2000-01-01 instance", 1.5, 1.5)
		c.want("instance", 1.5, 1.5)
	})
}

func TestHostMeasurementDecides(t *testing.T) {
	for name, test := range map[string]struct {
		sawItRun bool
		measured time.Duration
		hours    float64
	}{
		"the leader's clock was fast":  {true, time.Hour, 1},
		"the leader's clock was slow":  {true, 5 * time.Hour, 5},
		"an older agent":               {true, 0, 3.5},
		"an impossible measurement":    {true, 1000 * day, 3.5},
		"the first report has the end": {false, time.Hour, 1},
		"the guest never ran":          {false, 0, 0},
	} {
		t.Run(name, func(t *testing.T) {
			simulate(t, func(c *cloud) {
				id := c.launch("t3.micro")
				if test.sawItRun {
					c.report(id, model.PhaseRunning, "", 0)
				}
				c.pass(210 * time.Minute)
				for _, phase := range []model.Phase{model.PhaseEnded, model.PhaseEnded, model.PhaseReleased} {
					c.report(id, phase, model.EndPoweroff, test.measured)
					c.want("instance", test.hours, test.hours)
					c.pass(time.Hour)
				}
			})
		})
	}
}

func TestTimeBeforeTheUpgradeIsFree(t *testing.T) {
	simulate(t, func(c *cloud) {
		id := c.run("t3.micro")
		time.Sleep(30 * day)
		err := c.DB.Update(c.t.Context(), store.Meta{}, func(tx *store.Tx) error { // leaves what schema 11 has
			b := *store.Boots.Get(tx, model.BootID(id, 1))
			b.RunTime = model.RunTime{}
			return errors.Join(store.Boots.Put(tx, &b), store.UsageSettings.Delete(tx, store.UsageSettingsID))
		})
		require.NoError(c.t, err)
		c.closeHour()
		c.pass(90 * time.Minute)
		c.terminate(id)
		c.want("instance", 1.5, 1.5)
		c.want("address", 1.5, 1.5*0.005)
	})
}

func TestSizeDoesNotGrowWithShortLivedInstances(t *testing.T) {
	simulate(t, func(c *cloud) {
		c.Update(func(tx *store.Tx) error { return ledger.SetTagKeys(tx, []string{"team"}) })
		var sizes [2]int
		for round := range sizes {
			for n := range 360 {
				id := c.run("t3.micro", team(fmt.Sprint(round, "-", n)))
				time.Sleep(10 * time.Second)
				c.terminate(id)
			}
			c.pass(time.Hour)
			sizes[round] = len(c.days()[0].Lines) + count(c, store.UsageMarks) + count(c, store.OpenUsage)
		}
		if sizes[1] != sizes[0] || sizes[0] > 310 {
			t.Errorf("the ledger has %v entries after 360 and 720 instances", sizes)
		}
		c.want("instance", 2, 2)
	})
}

func TestOldMonthsKeepTheirSums(t *testing.T) {
	simulate(t, func(c *cloud) {
		c.Do(`AllocateAddress {}`)
		for range 5 {
			time.Sleep(100 * day)
			c.closeHour()
		}
		c.want("address", 500*24, 500*24*0.005)
		c.want("2000-03-01", 31*24, 31*24*0.005)
		c.want("2000-04-01", 24, 24*0.005)
	})
}
