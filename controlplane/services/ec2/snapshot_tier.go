package ec2

import (
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerSnapshotTiers(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ModifySnapshotTier", Resource: "snapshot", Mutates: true}, modifySnapshotTier)
	wire.Handle(r, wire.Spec{Name: "RestoreSnapshotTier", Resource: "snapshot", Mutates: true}, restoreSnapshotTier)
	wire.Handle(r, wire.Spec{Name: "DescribeSnapshotTierStatus"}, describeSnapshotTiers)
}

// The statuses of a snapshot's last tiering operation.
const (
	tierArchived  = "archival-completed"
	tierRestored  = "permanent-restore-completed"
	tierTemporary = "temporary-restore-completed"
)

// longestRestore is the maximum number of days for a temporary restore from the archive.
const longestRestore = 180

func storageTier(s *model.Snapshot) string {
	if s.Tier.Archived.IsZero() {
		return "standard"
	}
	return "archive"
}

func modifySnapshotTier(c *action.Call, in *gen.ModifySnapshotTierRequest) (*gen.ModifySnapshotTierResult, error) {
	if in.StorageTier == nil {
		return nil, resource.MissingParameter("storageTier")
	}
	s, err := ownStoredSnapshot(c, in.SnapshotId)
	if err != nil {
		return nil, err
	}
	switch {
	case s.State != model.SnapshotCompleted:
		return nil, apierr.New("IncorrectState", "The snapshot '%s' is %s. Only completed snapshots can be archived.", s.ID, s.State)
	case !s.Tier.Archived.IsZero():
		return nil, apierr.New("IncorrectState", "The snapshot '%s' is already in the archive tier.", s.ID)
	}
	if err := notInBackup(c, s, "archived"); err != nil {
		return nil, err
	}
	if user := imageWith(c, s.ID); user != nil {
		return nil, snapshotInUse(c, s, user)
	}
	next := *s
	next.Tier = model.SnapshotTier{Archived: c.Now(), Last: tierArchived, LastAt: c.Now()}
	next.FastRestores = nil
	return &gen.ModifySnapshotTierResult{SnapshotId: &s.ID, TieringStartTime: new(c.Now())}, store.Snapshots.Put(c.Tx, &next)
}

func restoreSnapshotTier(c *action.Call, in *gen.RestoreSnapshotTierRequest) (*gen.RestoreSnapshotTierResult, error) {
	permanent, days := ptr.Val(in.PermanentRestore), ptr.Val(in.TemporaryRestoreDays)
	switch {
	case permanent && in.TemporaryRestoreDays != nil:
		return nil, apierr.New("InvalidParameterCombination", "Specify either permanentRestore or temporaryRestoreDays, not both.")
	case !permanent && in.TemporaryRestoreDays == nil:
		return nil, resource.MissingParameter("temporaryRestoreDays or permanentRestore")
	case !permanent && (days < 1 || days > longestRestore):
		return nil, apierr.New("InvalidParameterValue", "Value (%d) for parameter temporaryRestoreDays is invalid. Expecting 1 to %d.", days, longestRestore)
	}
	s, err := ownStoredSnapshot(c, in.SnapshotId)
	if err != nil {
		return nil, err
	}
	if s.Tier.Archived.IsZero() {
		return nil, apierr.New("IncorrectState", "The snapshot '%s' is not in the archive tier.", s.ID)
	}
	next := *s
	out := &gen.RestoreSnapshotTierResult{SnapshotId: &s.ID, RestoreStartTime: new(c.Now()), IsPermanentRestore: &permanent}
	if permanent {
		next.Tier = model.SnapshotTier{Last: tierRestored, LastAt: c.Now()}
	} else {
		next.Tier.Until, next.Tier.Last, next.Tier.LastAt = c.Now().AddDate(0, 0, int(days)), tierTemporary, c.Now()
		out.RestoreDuration = &days
	}
	return out, store.Snapshots.Put(c.Tx, &next)
}

func describeSnapshotTiers(c *action.Call, in *gen.DescribeSnapshotTierStatusRequest) (*gen.DescribeSnapshotTierStatusResult, error) {
	l := resource.Listing[*model.Snapshot]{
		Action: "DescribeSnapshotTierStatus", Kind: resource.Snapshots.Kind, ID: snapshotListing.ID, Limits: wire.PageLimits{Min: 5, Max: 1000},
		Rows: resource.OwnedRows(store.SnapshotsByAccount),
		Filters: wire.FilterTable[*model.Snapshot]{Fields: map[string]func(*model.Snapshot) []string{
			"last-tiering-operation": func(s *model.Snapshot) []string { return resource.StringValue(s.Tier.Last) },
			"snapshot-id":            func(s *model.Snapshot) []string { return resource.StringValue(s.ID) },
			"volume-id":              func(s *model.Snapshot) []string { return resource.StringValue(s.Volume) },
		}},
	}
	tiered := l.Where(func(s *model.Snapshot) bool { return s.Tier.Last != "" })
	rows, next, err := tiered.Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeSnapshotTierStatusResult{SnapshotTierStatuses: kit.Map(rows, func(s *model.Snapshot) *gen.SnapshotTierStatus {
		return &gen.SnapshotTierStatus{
			SnapshotId: &s.ID, VolumeId: &s.Volume, Status: new(string(s.State)), OwnerId: &s.Account, Tags: resource.TagsOrEmpty(s.Tags), StorageTier: new(storageTier(s)),
			LastTieringStartTime: &s.Tier.LastAt, LastTieringProgress: new(int64(100)), LastTieringOperationStatus: &s.Tier.Last,
			ArchivalCompleteTime: resource.NonZeroTime(s.Tier.Archived), RestoreExpiryTime: restoreEnds(s, c.Now()),
		}
	}), NextToken: next}, err
}

// restoreEnds returns the time at which the temporary restore of an archived snapshot expires.
func restoreEnds(s *model.Snapshot, now time.Time) *time.Time {
	if !now.Before(s.Tier.Until) {
		return nil
	}
	return &s.Tier.Until
}
