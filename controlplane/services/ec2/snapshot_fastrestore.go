package ec2

import (
	"iter"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Fast snapshot restore settings are only stored and described. Nothing is preloaded, because every volume created from
// a snapshot is usable at once.
func (a *API) registerFastRestores(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "EnableFastSnapshotRestores", Resource: "snapshot", Mutates: true}, a.enableFastRestores)
	wire.Check(r, "EnableFastSnapshotRestores", func(in *gen.EnableFastSnapshotRestoresRequest) error {
		return checkFastRestoreZones(in.AvailabilityZones, in.AvailabilityZoneIds)
	})
	wire.Handle(r, wire.Spec{Name: "DisableFastSnapshotRestores", Resource: "snapshot", Mutates: true}, a.disableFastRestores)
	wire.Check(r, "DisableFastSnapshotRestores", func(in *gen.DisableFastSnapshotRestoresRequest) error {
		return checkFastRestoreZones(in.AvailabilityZones, in.AvailabilityZoneIds)
	})
	wire.Handle(r, wire.Spec{Name: "DescribeFastSnapshotRestores"}, a.describeFastRestores)
}

const fastRestoreReason = "Client.UserInitiated"

// maxFastRestores is how many snapshots of a region an account can have with fast restores, over all zones.
const maxFastRestores = 50

// checkFastRestoreZones returns an error unless a request has either zone names or zone ids.
func checkFastRestoreZones(names, zoneIDs []string) error {
	return resource.RequireOneZone(ptr.NonZero(strings.Join(names, "")), ptr.NonZero(strings.Join(zoneIDs, "")))
}

// fastRestoresOf returns the snapshots and the names of the zones that a request is about.
func (a *API) fastRestoresOf(c *action.Call, names, zoneIDs, snapshots []string) (all []*model.Snapshot, zones []string, err error) {
	if len(snapshots) == 0 {
		return nil, nil, resource.MissingParameter("sourceSnapshotId")
	}
	for _, z := range namedZones(names, zoneIDs) {
		zone, err := a.volumeZone(c, z.Name, z.ID)
		if err != nil {
			return nil, nil, err
		}
		zones = append(zones, zone)
	}
	for _, id := range slices.Compact(slices.Sorted(slices.Values(snapshots))) {
		s, err := ownStoredSnapshot(c, &id)
		if err != nil {
			return nil, nil, err
		}
		all = append(all, s)
	}
	return all, zones, checkFastRestoreZones(names, zoneIDs)
}

// namedZones returns the zones of a request. Each has either its name or its id.
func namedZones(names, zoneIDs []string) []Zone {
	return slices.Concat(
		kit.Map(names, func(name string) Zone { return Zone{Name: name} }),
		kit.Map(zoneIDs, func(id string) Zone { return Zone{ID: id} }),
	)
}

func (a *API) enableFastRestores(c *action.Call, in *gen.EnableFastSnapshotRestoresRequest) (*gen.EnableFastSnapshotRestoresResult, error) {
	all, zones, err := a.fastRestoresOf(c, in.AvailabilityZones, in.AvailabilityZoneIds, in.SourceSnapshotIds)
	if err != nil {
		return nil, err
	}
	have := 0
	for s := range resource.OwnedRows(store.SnapshotsByAccount)(c) {
		have += len(s.FastRestores)
	}
	out := &gen.EnableFastSnapshotRestoresResult{Successful: []*gen.EnableFastSnapshotRestoreSuccessItem{}, Unsuccessful: []*gen.EnableFastSnapshotRestoreErrorItem{}}
	for _, s := range all {
		next := *s
		if next.FastRestores = maps.Clone(s.FastRestores); next.FastRestores == nil {
			next.FastRestores = map[string]time.Time{}
		}
		var refused []*gen.EnableFastSnapshotRestoreStateErrorItem
		refuse := func(zone, code, message string) {
			refused = append(refused, &gen.EnableFastSnapshotRestoreStateErrorItem{AvailabilityZone: &zone, Error: &gen.EnableFastSnapshotRestoreStateError{Code: &code, Message: &message}})
		}
		for _, zone := range zones {
			since, on := next.FastRestores[zone]
			switch {
			case s.State != model.SnapshotCompleted || !s.Tier.Archived.IsZero():
				refuse(zone, "IncorrectState", "Fast snapshot restore requires a completed snapshot in the standard tier.")
				continue
			case !on && have >= maxFastRestores:
				refuse(zone, "FastSnapshotRestoreLimitExceeded", "The maximum number of fast snapshot restores has been reached.")
				continue
			case !on:
				since, next.FastRestores[zone] = c.Now(), c.Now()
				have++
			}
			out.Successful = append(out.Successful, &gen.EnableFastSnapshotRestoreSuccessItem{
				SnapshotId: &s.ID, AvailabilityZone: &zone, State: new("enabling"), StateTransitionReason: new(fastRestoreReason), OwnerId: &s.Account, EnablingTime: &since,
				AvailabilityZoneId: new(model.ZoneID(zone)),
			})
		}
		if refused != nil {
			out.Unsuccessful = append(out.Unsuccessful, &gen.EnableFastSnapshotRestoreErrorItem{SnapshotId: &s.ID, FastSnapshotRestoreStateErrors: refused})
		}
		if err := store.Snapshots.Put(c.Tx, &next); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func (a *API) disableFastRestores(c *action.Call, in *gen.DisableFastSnapshotRestoresRequest) (*gen.DisableFastSnapshotRestoresResult, error) {
	all, zones, err := a.fastRestoresOf(c, in.AvailabilityZones, in.AvailabilityZoneIds, in.SourceSnapshotIds)
	if err != nil {
		return nil, err
	}
	out := &gen.DisableFastSnapshotRestoresResult{Successful: []*gen.DisableFastSnapshotRestoreSuccessItem{}, Unsuccessful: []*gen.DisableFastSnapshotRestoreErrorItem{}}
	for _, s := range all {
		next := *s
		next.FastRestores = maps.Clone(s.FastRestores)
		var refused []*gen.DisableFastSnapshotRestoreStateErrorItem
		for _, zone := range zones {
			since, on := next.FastRestores[zone]
			if !on {
				refused = append(refused, &gen.DisableFastSnapshotRestoreStateErrorItem{AvailabilityZone: &zone, Error: &gen.DisableFastSnapshotRestoreStateError{
					Code: new("IncorrectState"), Message: new("Fast snapshot restore is not enabled for the snapshot in this Availability Zone."),
				}})
				continue
			}
			delete(next.FastRestores, zone)
			out.Successful = append(out.Successful, &gen.DisableFastSnapshotRestoreSuccessItem{
				SnapshotId: &s.ID, AvailabilityZone: &zone, State: new("disabling"), StateTransitionReason: new(fastRestoreReason), OwnerId: &s.Account,
				AvailabilityZoneId: new(model.ZoneID(zone)),
				EnablingTime:       &since, OptimizingTime: &since, EnabledTime: &since, DisablingTime: new(c.Now()),
			})
		}
		if refused != nil {
			out.Unsuccessful = append(out.Unsuccessful, &gen.DisableFastSnapshotRestoreErrorItem{SnapshotId: &s.ID, FastSnapshotRestoreStateErrors: refused})
		}
		if err := store.Snapshots.Put(c.Tx, &next); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// fastRestore is a snapshot's fast restore state in one zone.
type fastRestore struct {
	*model.Snapshot
	zone string
}

func (a *API) describeFastRestores(c *action.Call, in *gen.DescribeFastSnapshotRestoresRequest) (*gen.DescribeFastSnapshotRestoresResult, error) {
	l := resource.Listing[fastRestore]{
		Action: "DescribeFastSnapshotRestores", Kind: resource.Snapshots.Kind, ID: func(f fastRestore) string { return store.Key(f.ID, f.zone) }, Limits: wire.PageLimits{Min: 1, Max: 200},
		Rows: func(c *action.Call) iter.Seq[fastRestore] {
			return func(yield func(fastRestore) bool) {
				for s := range resource.OwnedRows(store.SnapshotsByAccount)(c) {
					for _, zone := range slices.Sorted(maps.Keys(s.FastRestores)) {
						if !yield(fastRestore{s, zone}) {
							return
						}
					}
				}
			}
		},
		Filters: wire.FilterTable[fastRestore]{Fields: map[string]func(fastRestore) []string{
			"availability-zone":    func(f fastRestore) []string { return resource.StringValue(f.zone) },
			"availability-zone-id": func(f fastRestore) []string { return resource.StringValue(model.ZoneID(f.zone)) },
			"owner-id":             func(f fastRestore) []string { return resource.StringValue(f.Account) },
			"snapshot-id":          func(f fastRestore) []string { return resource.StringValue(f.ID) },
			"state":                resource.ConstantValue[fastRestore]("enabled"),
		}},
	}
	rows, next, err := l.Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeFastSnapshotRestoresResult{FastSnapshotRestores: kit.Map(rows, func(f fastRestore) *gen.DescribeFastSnapshotRestoreSuccessItem {
		since := f.FastRestores[f.zone]
		return &gen.DescribeFastSnapshotRestoreSuccessItem{
			SnapshotId: &f.ID, AvailabilityZone: &f.zone, State: new("enabled"), StateTransitionReason: new(fastRestoreReason), OwnerId: &f.Account,
			AvailabilityZoneId: new(model.ZoneID(f.zone)),
			EnablingTime:       &since, OptimizingTime: &since, EnabledTime: &since,
		}
	}), NextToken: next}, err
}
