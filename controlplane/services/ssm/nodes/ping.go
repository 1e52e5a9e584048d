package nodes

import (
	"context"
	"errors"
	"iter"
	"maps"
	"time"

	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

// pingEvery is AWS's interval for an online guest. Other guests are asked each time the loop looks at all keys.
const pingEvery = 5 * time.Minute

// pingLoop keeps a ManagedNode for each instance whose role allows management.
func (s *service) pingLoop() reconcile.Loop {
	return reconcile.Loop{
		Name: "ssm-ping", Do: s.ping, Interval: 10 * time.Second, Workers: 8,
		Account: store.Instances.Account, Urgent: true, Timeout: 4 * callTimeout,
		Keys: func(v store.View) iter.Seq[string] {
			keys := map[string]bool{}
			for i := range store.InstancesByProfile.Prefix(v, "") {
				keys[i.ID] = true
			}
			for n := range store.ManagedNodes.List(v) {
				keys[n.ID] = true
			}
			return maps.Keys(keys)
		},
	}
}

func (s *service) ping(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	v, meta := db.Stale(), store.Meta{Action: "ssm:UpdateInstanceInformation", Actor: id}
	i, was := store.Instances.Get(v, id), store.ManagedNodes.Get(v, id)
	b, err := s.reachable(ctx, v.ReadOnly(), i)
	switch {
	case !v.Knows(schema.ManagedNodes), was == nil && err != nil:
		return 0, nil
	case terminated(i):
		return 0, db.Update(ctx, meta, func(tx *store.Tx) error { return forgetNode(tx, id) })
	case err == nil && was != nil && was.Problem == "" && was.Epoch == b.Epoch && now.Sub(was.LastPing) < pingEvery && !inventoryDue(v, i, was, now):
		return 0, nil
	}
	next := ptr.Or(was, model.ManagedNode{ID: id, Owned: i.Owned})
	if err == nil {
		err = s.identify(ctx, b, &next)
	}
	var found *model.Inventory
	if err == nil && inventoryDue(v, i, &next, now) {
		found, next.InventoryAsked = s.listPackages(ctx, b), now
	}
	if err == nil {
		next.Epoch, next.LastPing, next.Problem = b.Epoch, now, ""
	} else if next.Problem = guestexec.Printable(err.Error(), maxNote); was != nil && next.Problem == was.Problem {
		return 0, nil
	}
	return 0, db.Update(ctx, meta, func(tx *store.Tx) error {
		if found != nil {
			return putInventory(tx, next, *found, now)
		}
		latest := ptr.Val(store.ManagedNodes.Get(tx, id))
		next.Inventoried, next.InventoryEpoch = latest.Inventoried, latest.InventoryEpoch // invocations write them too
		return store.ManagedNodes.Put(tx, &next)
	})
}

// identify asks a guest for the values that it reports about itself.
func (s *service) identify(ctx context.Context, b *model.Boot, n *model.ManagedNode) error {
	version, err := s.run(ctx, b, "")
	if err != nil {
		return err
	}
	platform, err := s.run(ctx, b, guest.PlatformScript)
	if err != nil {
		return err
	}
	n.AgentVersion = guestexec.Printable(string(version), 64)
	n.PlatformName, n.PlatformVersion, n.ComputerName = guest.ParsePlatform(platform)
	return nil
}

func forgetNode(tx *store.Tx, id string) error {
	return errors.Join(
		store.ManagedNodes.Delete(tx, id), store.Inventories.Delete(tx, id), store.PatchStates.Delete(tx, id), deleteResults(tx, store.AssociationResultsByInstance, id),
	)
}
