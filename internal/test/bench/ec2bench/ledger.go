package ec2bench

import (
	"context"
	"errors"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/ledger"
)

// leaderDB does only a leader's work for an update: it has no log and no disk.
type leaderDB struct {
	store.DB
	cloud *Cloud
}

// Update implements store.DB.
func (d leaderDB) Update(_ context.Context, _ store.Meta, fn func(*store.Tx) error) error {
	return d.cloud.update(fn)
}

// Lifetime launches and terminates an instance, with or without the usage ledger. It returns how long the transactions of
// each half took, including those of the host's reports.
func (c *Cloud) Lifetime(ctx context.Context, withLedger bool) (launch, termination time.Duration, err error) {
	db := store.DB(leaderDB{cloud: c})
	if withLedger {
		db = ledger.Wrap(db)
	}
	run, err := c.registry.Find(wire.EC2, "RunInstances")
	if err != nil {
		return 0, 0, err
	}
	timed := func(updates ...func(*store.Tx) error) time.Duration {
		began := time.Now()
		for _, update := range updates {
			if err == nil {
				err = db.Update(ctx, store.Meta{}, update)
			}
		}
		return time.Since(began)
	}
	timed(func(tx *store.Tx) error { return tx.Raise(store.Schema) })
	before := c.replica.View()
	var id string
	report := func(phase model.Phase) func(*store.Tx) error {
		return func(tx *store.Tx) error {
			return lifecycle.ReportBoot(tx, "host-0", lifecycle.BootReport{Instance: id, Epoch: 1, Phase: phase, Steps: steps(tx.Now()), Ran: time.Second})
		}
	}
	image := store.ImagesByAccount.First(c.replica.View(), account)
	launch = timed(func(tx *store.Tx) error {
		in := &gen.RunInstancesRequest{ImageId: &image.ID, InstanceType: new("t3.micro"), MinCount: new(int64(1)), MaxCount: new(int64(1))}
		out, err := run.Call(&action.Call{Tx: tx, Context: ctx, Account: account, Region: region}, in)
		if err == nil {
			id = *any(out).(*gen.Reservation).Instances[0].InstanceId
		}
		return err
	}, report(model.PhasePreparing), report(model.PhaseRunning))
	termination = timed(func(tx *store.Tx) error { return lifecycle.Terminate(tx, store.Instances.Get(tx, id), false) },
		report(model.PhaseEnded), report(model.PhaseReleased))
	if err == nil && withLedger && store.OpenUsage.Same(before, c.replica.View()) {
		err = errors.New("the ledger recorded nothing")
	}
	return launch, termination, err
}
