package ledger_test

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
)

// reservedMicro costs 0.6 an hour for ten hours, half of it upfront.
var reservedMicro = model.Offering{
	Purchase: model.PurchaseReserved, Region: servicetest.Region, InstanceType: "t3.micro", Term: 10 * time.Hour, Discount: 40, Upfront: 50,
}

const january = `"TimePeriod":{"Start":"2000-01-01","End":"2000-02-01"}`

const purchase = `PurchaseReservedInstancesOffering {"ReservedInstancesOfferingId":%q,"InstanceCount":%d}`

func TestReservedInstanceCoversEachHourSeparately(t *testing.T) {
	simulate(t, func(c *cloud) {
		first, second := c.run("t3.micro"), c.run("t3.micro")
		c.run("m5.large")
		c.pass(30 * time.Minute)
		c.Do(purchase, c.offer(reservedMicro), 1)
		c.pass(150 * time.Minute)
		c.terminate(first)
		c.terminate(second)
		c.pass(12 * time.Hour)

		c.want("instance purchase=reserved", 2.5, 0)
		c.want("instance t3.micro purchase=", 3.5, 3.5)
		c.want("upfront-fee", 0, 3)
		c.want("recurring-fee", 10, 3)
		if all, unused := c.sum(""), c.sum("recurring-fee").Amortized; !near(all.Cost, all.Amortized) || !near(unused, 7.5*0.6) {
			t.Errorf("after the term, the cost is %v, amortized %v, and unused %v", all.Cost, all.Amortized, unused)
		}
		c.Do(`ce:GetReservationCoverage {%s,"GroupBy":[{"Type":"DIMENSION","Key":"INSTANCE_TYPE"}]}`, january).
			Want("Total.CoverageHours.TotalRunningHours", "21").
			Want("CoveragesByTime.0.Groups.1.Attributes.instanceType", "t3.micro").
			Want("CoveragesByTime.0.Groups.1.Coverage.CoverageHours.OnDemandHours", "3.5")
		c.Do(`ce:GetReservationUtilization {%s,"Granularity":"DAILY"}`, january).Want("UtilizationsByTime.#", "31").
			Want("Total.UtilizationPercentage", "25").Want("Total.NetRISavings", "-3.5").Want("Total.AmortizedUpfrontFee", "3")
		c.Do(`DescribeReservedInstances {}`).Want("ReservedInstances.0.State", "retired").Want("ReservedInstances.0.FixedPrice", "3")
	})
}

func TestSavingsPlanCoversWhatReservationsLeave(t *testing.T) {
	simulate(t, func(c *cloud) {
		const create = `savingsplans:CreateSavingsPlan {"savingsPlanOfferingId":%q,"commitment":%q}`
		plan := model.Offering{Purchase: model.PurchaseSavingsPlan, Term: day, Discount: 25}
		c.Do(create, c.offer(plan), "1.5")
		for _, bad := range []string{"0", "NaN", "1e9", "1,5"} {
			c.Refused("ValidationException: hourly amount", create, c.offer(plan), bad)
		}
		plan.Family, plan.Region = "c5", servicetest.Region
		c.Do(create, c.offer(plan), "10")
		c.Do(purchase, c.offer(reservedMicro), 1)
		c.run("t3.micro")
		c.run("m5.large")
		c.run("m5.large", `"InstanceMarketOptions":{"MarketType":"spot"}`)
		c.pass(150 * time.Minute)

		c.want("instance t3.micro purchase=reserved", 2.5, 0)
		c.want("instance purchase=savings-plan", 1.25, 0) // 1.5 buys half an hour at 3
		c.want("instance purchase=", 1.25, 5)
		c.want("recurring-fee purchase=savings-plan", 5, 2.5*11.5)
		c.Do(`ce:GetSavingsPlansCoverage {%s}`, january).Want("SavingsPlansCoverages.0.Coverage.CoveragePercentage", "50")
		c.Do(`ce:GetSavingsPlansUtilization {%s}`, january).
			Want("Total.Utilization.UsedCommitment", "3.75").Want("Total.Utilization.UnusedCommitment", "25")
		c.Do(`savingsplans:DescribeSavingsPlans {"filters":[{"name":"ec2-instance-family","values":["c5"]}]}`).
			Want("SavingsPlans.#", "1").Want("SavingsPlans.0.Commitment", "10").Want("SavingsPlans.0.SavingsPlanType", "EC2Instance")
		c.Do(`DescribeReservedInstances {}`).Want("ReservedInstances.#", "1")
		other := c.Root(servicetest.Operator, servicetest.Region)
		other.Do(`DescribeReservedInstances {}`).Want("ReservedInstances.#", "0")
		other.Do(`savingsplans:DescribeSavingsPlans {}`).Want("SavingsPlans.#", "0")
	})
}

func TestZonalReservationHoldsCapacity(t *testing.T) {
	simulate(t, func(c *cloud) {
		c.Update(func(tx *store.Tx) error {
			h := *store.Hosts.Get(tx, "host-1")
			h.MemoryMiB = 2048 // two t3.micro
			return store.Hosts.Put(tx, &h)
		})
		zonal := reservedMicro
		zonal.Zone = servicetest.Zone
		c.Refused("InsufficientInstanceCapacity", purchase, c.offer(zonal), 3)
		id := c.Do(purchase, c.offer(zonal), 2).Get("ReservedInstancesId")

		const launch = `RunInstances {"ImageId":"` + servicetest.Image + `","InstanceType":"t3.micro","MinCount":1,"MaxCount":1}`
		other := c.Root(servicetest.Operator, servicetest.Region)
		other.Refused("InsufficientInstanceCapacity", launch)
		c.run("t3.micro")
		held := c.Do(`DescribeCapacityReservations {}`).Get("CapacityReservations.0.CapacityReservationId")
		c.Refused("OperationNotPermitted", `CancelCapacityReservation {"CapacityReservationId":%q}`, held)
		c.pass(2 * time.Hour)

		c.Update(func(tx *store.Tx) error { return commitment.End(tx, store.Commitments.Get(tx, id)) })
		other.Do(launch)
		c.pass(time.Hour)
		c.want("unused-capacity", 0, 0)
		c.want("upfront-fee", 0, 1.2)
		c.want("recurring-fee", 4, 1.2)
		c.want("instance", 3, 1)
	})
}
