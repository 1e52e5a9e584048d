package ledger_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
)

func TestDataTransferIsChargedOnce(t *testing.T) {
	simulate(t, func(c *cloud) {
		vpc := c.Do(`CreateVpc {"CidrBlock":"10.9.0.0/16"}`).Get("Vpc.VpcId")
		report := func(gibByGeneration map[uint64]uint64) {
			var all []model.MeterReading
			for generation, gib := range gibByGeneration {
				all = append(all, model.MeterReading{VPC: vpc, Generation: generation, Bytes: map[string]uint64{"nat": gib << 30, "unknown": 1 << 30}})
			}
			c.Update(func(tx *store.Tx) error { return ledger.ChargeTransfer(tx, "host-1", all) })
		}
		report(map[uint64]uint64{1: 2})
		c.want("transfer", 2, 0)

		c.setPrice("transfer:nat", 0.5)
		report(map[uint64]uint64{1: 3, 2: 4})
		report(map[uint64]uint64{1: 2}) // delayed
		report(map[uint64]uint64{1: 3, 2: 4})
		c.want("transfer nat", 7, 2.5)

		c.pass(2 * day)
		report(map[uint64]uint64{2: 4})
		report(map[uint64]uint64{2: 5})
		c.want("transfer", 8, 3)
		if n := count(c, store.TransferMeters); n != 1 {
			c.t.Errorf("%d meters are stored, want 1", n)
		}
	})
}
