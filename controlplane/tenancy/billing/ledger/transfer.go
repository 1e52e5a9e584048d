package ledger

import (
	"fmt"
	"maps"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/base/ptr"
)

// ChargeTransfer charges what a host's meters have counted since their last readings. It must be given all of the host's meters.
func ChargeTransfer(tx *store.Tx, host string, readings []model.MeterReading) error {
	h := store.Hosts.Get(tx, host)
	if !tx.Knows(schema.DataTransfer) {
		return store.ErrUpgrading
	} else if h == nil {
		return fmt.Errorf("the host %s does not exist", host)
	}

	r, present := &recorder{tx: tx}, map[uint64]bool{}
	for _, reading := range readings {
		if vpc := store.VPCs.Get(tx, reading.VPC); vpc != nil && vpc.Region == h.Region && r.sheet(vpc.Account) != nil {
			r.chargeMeter(h, vpc, reading)
		}
		present[reading.Generation] = true
	}

	// A delayed report may lack a new meter, or repeat a deleted one, so rows stay for a day.
	for m := range store.TransferMeters.List(tx) {
		if tx.Now().Sub(m.Charged) > day && ((m.Host == host && !present[m.Generation]) || store.Hosts.Get(tx, m.Host) == nil) {
			r.check(store.TransferMeters.Delete(tx, store.TransferMeters.KeyOf(m)))
		}
	}
	for _, s := range r.sheets {
		r.check(s.save(tx, store.OpenUsage))
	}
	return r.err
}

func (r *recorder) chargeMeter(h *model.Host, vpc *model.VPC, reading model.MeterReading) {
	next := &model.TransferMeter{Host: h.ID, Generation: reading.Generation, Charged: r.tx.Now(), Bytes: map[string]uint64{}}
	before := ptr.Val(store.TransferMeters.Get(r.tx, store.TransferMeters.KeyOf(next))).Bytes
	s := r.sheet(vpc.Account)

	for _, kind := range model.TransferTypes {
		next.Bytes[kind] = max(before[kind], reading.Bytes[kind])
		if grown := next.Bytes[kind] - before[kind]; grown > 0 {
			line := model.UsageLine{Kind: model.UsageTransfer, Type: kind, Region: vpc.Region, Zone: h.Zone, Tags: allocationTags(vpc.Tags, s.tagKeys)}
			s.add(s.now, scaled(oneUnit(line, price.Current(r.tx).Of(line.Kind, kind)), float64(grown)/(1<<30)))
		}
	}
	if !maps.Equal(before, next.Bytes) {
		r.check(store.TransferMeters.Put(r.tx, next))
	}
}
