package ec2

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"maps"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/controlplane/tenancy/billing/price"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Market is the control loop of Spot requests and fleets. Its keys are their ids, and the names of regions that have requests.
type Market struct{ api *API }

const (
	// marketEvery is how often capacity and prices are checked, and launches that found no capacity are retried.
	marketEvery = 10 * time.Second
	// endedShown is how long requests and fleets are shown after their end.
	endedShown = 4 * time.Hour
)

// Keys yields all of the loop's keys.
func (m Market) Keys(v store.View) iter.Seq[string] {
	keys := map[string]bool{}
	for r := range store.SpotRequests.List(v) {
		keys[r.ID], keys[r.Region] = true, true
	}
	for f := range store.Fleets.List(v) {
		keys[f.ID] = true
	}
	for f := range store.SpotFleets.List(v) {
		keys[f.ID] = true
	}
	return maps.Keys(keys)
}

// marketAccount returns the account of a Spot request or a fleet.
func marketAccount(r store.Reader, key string) string {
	return cmp.Or(store.SpotRequests.Account(r, key), store.Fleets.Account(r, key), store.SpotFleets.Account(r, key))
}

// Hint passes on the keys that a written row concerns.
func (m Market) Hint(_ store.View, w store.Write, hint func(string)) {
	_, r, _ := store.SpotRequests.In(w)
	_, f, _ := store.Fleets.In(w)
	if f == nil {
		_, f, _ = store.SpotFleets.In(w)
	}
	switch _, i, _ := store.Instances.In(w); {
	case r != nil:
		hint(r.ID)
		hint(r.Region)
	case f != nil:
		hint(f.ID)
	case i != nil:
		for _, key := range []string{i.Spot.Request, i.Tags[fleetTags[false]], i.Tags[fleetTags[true]]} {
			if key != "" {
				hint(key)
			}
		}
	}
}

// Do runs the due work for a key. A refused launch is rolled back, and the refusal is recorded afterwards.
func (m Market) Do(ctx context.Context, db store.DB, key string, _ time.Time) (again time.Duration, err error) {
	meta := store.Meta{Action: "SpotMarket", Actor: "spot.amazonaws.com"}
	err = db.Update(ctx, meta, func(tx *store.Tx) (err error) {
		own := func(o model.Owned) *action.Call { // a zero delegation cannot fail
			c, _ := m.api.env.ActFor(ctx, tx, o, model.Delegation{}, meta.Actor)
			return c
		}
		if r := store.SpotRequests.Get(tx, key); r != nil {
			again, err = m.api.reconcileRequest(own(r.Owned), new(*r))
		} else if f := fleetTable(key).Get(tx, key); f != nil {
			again, err = m.api.reconcileFleet(own(f.Owned), new(*f))
		} else if store.SpotRequestsByRegion.Has(tx, key) {
			again, err = marketEvery, m.api.reconcileZones(own(model.Owned{Region: key}))
		}
		return err
	})
	if refusal, ok := errors.AsType[*apierr.Error](err); ok {
		return marketEvery, db.Update(ctx, meta, func(tx *store.Tx) error { return noteRefusal(tx, key, refusal) })
	}
	return again, err
}

func noteRefusal(tx *store.Tx, key string, e *apierr.Error) error {
	if f := ptr.Val(fleetTable(key).Get(tx, key)); f.ID != "" && f.Failure.Code != e.Code {
		f.Failure = model.Reason{Code: e.Code, Message: e.Message}
		return fleetTable(key).Put(tx, &f)
	}
	if r := ptr.Val(store.SpotRequests.Get(tx, key)); r.State == model.SpotOpen {
		code := map[string]string{"SpotMaxPriceTooLow": "price-too-low", "InsufficientInstanceCapacity": "capacity-not-available"}[e.Code]
		return setSpotStatus(tx, &r, r.State, cmp.Or(code, "constraint-not-fulfillable"), e.Message)
	}
	return nil
}

// reconcileZones keeps the reserve of each zone free, and its price up to date.
func (a *API) reconcileZones(c *action.Call) error {
	var errs []error
	prices := price.Current(c)
	for _, zone := range a.zonesOf(c.Region) {
		room, reserve := lifecycle.SpotCapacityIn(c, a.deps.Placement, c.Region, zone), float64(a.deps.Placement.SpotReserve)
		errs = append(errs, notePrice(c.Tx, zone, room.Price()))
		for _, b := range room.SpotBoots {
			i := store.Instances.Get(c, b.Instance)
			if !pays(store.SpotRequests.Get(c, i.Spot.Request), a.spotPrice(c, zone, prices.Instance(i.Type, b.VCPUs, b.MemoryMiB))) {
				errs = append(errs, lifecycle.GiveNotice(c.Tx, b.Instance, lifecycle.SpotByPrice))
			}
		}
		room = lifecycle.SpotCapacityIn(c, a.deps.Placement, c.Region, zone)
		for _, b := range room.ToInterrupt(1.5 * reserve) {
			errs = append(errs, lifecycle.MarkAtRisk(c.Tx, b.Instance))
		}
		for _, b := range room.ToInterrupt(reserve) {
			errs = append(errs, lifecycle.GiveNotice(c.Tx, b.Instance, lifecycle.SpotNoCapacity))
		}
	}
	return errors.Join(errs...)
}

// reconcileRequest takes one step, and returns when to run again. Any write that it makes triggers the next run.
func (a *API) reconcileRequest(c *action.Call, r *model.SpotRequest) (time.Duration, error) {
	i, ended := store.Instances.Get(c, r.Instance), r.State == model.SpotClosed || r.State == model.SpotCancelled
	status := func(state, code string) error { // a request that has ended keeps its state
		return setSpotStatus(c.Tx, r, map[bool]string{true: r.State, false: state}[ended], code, "")
	}
	why, left := cmp.Or(ptr.Val(i).Spot.Why, "by-user"), func(t time.Time) time.Duration { return max(0, t.Sub(c.Now())) }
	switch {
	case !ended && !r.Until.IsZero() && left(r.Until) == 0:
		return 0, cancelSpot(c.Tx, r, "schedule-expired")
	case r.State == model.SpotOpen && left(r.From) > 0:
		return left(r.From), status(r.State, "not-scheduled-yet")
	case r.State == model.SpotOpen:
		return 0, a.launchRequest(c, r)
	case i == nil || i.Effective() == model.WantTerminated:
		switch {
		case r.Persistent && !ended: // wait before relaunching, because its image may be broken
			if wait := left(ptr.Val(i).Created.Add(time.Minute)); wait > 0 {
				return wait, status(r.State, "instance-terminated-"+why)
			}
			r.Instance = ""
			return 0, status(model.SpotOpen, "pending-evaluation")
		case r.Instance != "" && !strings.HasPrefix(r.Code, "instance-terminated"):
			return 0, status(model.SpotClosed, "instance-terminated-"+why)
		case left(r.Updated.Add(endedShown)) == 0:
			return 0, store.SpotRequests.Delete(c.Tx, r.ID)
		}
		return left(r.Updated.Add(endedShown)), nil
	case i.Effective() == model.WantStopped:
		interrupted := !ended && strings.HasPrefix(i.Reason.Code, "Server.Spot")
		if interrupted && r.State == model.SpotDisabled && lifecycle.State(c, i) == model.StateStopped {
			return 0, a.start(c, i)
		}
		return map[bool]time.Duration{true: marketEvery, false: left(r.Until)}[interrupted], status(model.SpotDisabled, "instance-stopped-"+why)
	case i.Spot.Ends.IsZero():
		return left(r.Until), nil
	case left(i.Spot.Ends) > 0:
		return left(i.Spot.Ends), status(r.State, map[string]string{"stop": "marked-for-stop", "terminate": "marked-for-termination"}[r.Action])
	}
	return 0, lifecycle.Interrupt(c.Tx, i)
}

func (a *API) launchRequest(c *action.Call, r *model.SpotRequest) error {
	in := unpacked[gen.RunInstancesRequest](r.Launch)
	in.MinCount, in.MaxCount = new(int64(1)), new(int64(1))
	c, err := a.env.ActFor(c.Context, c.Tx, r.Owned, r.ActsFor, r.ARNOf("ec2", resource.SpotRequests.Name+"/"+r.ID))
	if err != nil {
		return err
	}
	if err := a.checkSpotLaunch(c, *in); err != nil {
		return err
	}
	in.LaunchTemplate = nil // the request has the template's values
	l, err := a.resolveLater(c, in)
	if err != nil {
		return err
	}
	l.spot = r
	place, err := a.placeLaunch(c, l)
	if err != nil {
		return err
	}
	return a.launchForMarket(c, l, place)
}

// admitLaunch checks the budgets and the quota on stored data. Admission does not see the launches of Spot requests and fleets,
// because their loop calls no action. The runner does not check that loop either, because it must always be able to interrupt.
func (a *API) admitLaunch(c *action.Call) error {
	if err := budget.Check(c.Tx, c.Account); err != nil {
		return err
	}
	if a.env.CheckGrowth == nil {
		return nil
	}
	return a.env.CheckGrowth(c, store.Growth{Account: c.Account, Rows: 1, Bytes: 1})
}

// launchForMarket launches an instance of a fleet or a Spot request. The audit trail shows it as a call of RunInstances.
func (a *API) launchForMarket(c *action.Call, l *launch, place scheduler.Placement) error {
	shown := &gen.RunInstancesRequest{
		ImageId: &l.image.ID, InstanceType: &l.instanceType.Name, MinCount: new(int64(1)), MaxCount: new(int64(1)),
	}
	return a.env.RunAs(c, "ec2:RunInstances", shown, func() (wire.Output, error) { return a.launchAt(c, l, place) })
}
