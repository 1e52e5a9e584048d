package ec2

import (
	"slices"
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

func (a *API) registerSnapshotLocks(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "LockSnapshot", Resource: "snapshot", Mutates: true}, lockSnapshot)
	wire.Check(r, "LockSnapshot", checkLockSnapshot)
	wire.Handle(r, wire.Spec{Name: "UnlockSnapshot", Resource: "snapshot", Mutates: true}, unlockSnapshot)
	wire.Handle(r, wire.Spec{Name: "DescribeLockedSnapshots"}, describeLockedSnapshots)
}

// How long a lock may last, in days, and its cooling-off period, in hours.
const (
	maxLockDays = 36500
	maxCoolOff  = 72
)

func checkLockSnapshot(in *gen.LockSnapshotRequest) error {
	days, coolOff := ptr.Or(in.LockDuration, 1), ptr.Or(in.CoolOffPeriod, 1)
	switch {
	case in.SnapshotId == nil:
		return resource.MissingParameter("snapshotId")
	case in.LockMode == nil:
		return resource.MissingParameter("lockMode")
	case in.LockDuration == nil && in.ExpirationDate == nil:
		return resource.MissingParameter("lockDuration or expirationDate")
	case in.LockDuration != nil && in.ExpirationDate != nil:
		return apierr.New("InvalidParameterCombination", "Specify either lockDuration or expirationDate, not both.")
	case in.CoolOffPeriod != nil && *in.LockMode != model.Compliance:
		return apierr.New("InvalidParameterCombination", "The parameter coolOffPeriod can be used only in compliance mode.")
	case days < 1 || days > maxLockDays:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter lockDuration is invalid. Expecting 1 to %d days.", days, maxLockDays)
	case coolOff < 1 || coolOff > maxCoolOff:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter coolOffPeriod is invalid. Expecting 1 to %d hours.", coolOff, maxCoolOff)
	}
	return nil
}

func lockSnapshot(c *action.Call, in *gen.LockSnapshotRequest) (*gen.LockSnapshotResult, error) {
	s, err := ownStoredSnapshot(c, in.SnapshotId)
	if err != nil {
		return nil, err
	}
	now := c.Now()
	if e := in.ExpirationDate; e != nil && (e.Before(now.AddDate(0, 0, 1)) || e.After(now.AddDate(0, 0, maxLockDays))) {
		return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter expirationDate is invalid. It must be 1 to %d days in the future.",
			e.Format(time.RFC3339), maxLockDays)
	}
	next := *s
	next.Lock = model.SnapshotLock{Mode: *in.LockMode, Created: now, Days: int(ptr.Val(in.LockDuration)), Expires: ptr.Val(in.ExpirationDate).UTC(), CoolOff: int(ptr.Val(in.CoolOffPeriod))}
	if s.LockState(now) == model.Compliance {
		_, had := s.LockSpan()
		_, has := next.LockSpan()
		if *in.LockMode != model.Compliance || in.CoolOffPeriod != nil || has.Before(had) {
			return nil, apierr.New("OperationNotPermitted", "The snapshot '%s' is locked in compliance mode. The lock can only be extended.", s.ID)
		}
		next.Lock.Created = s.Lock.Created
		if next.Lock.Days > 0 { // counted from now on
			next.Lock.Days, next.Lock.Expires = 0, has
		}
	}
	if next.Lock.CoolOff > 0 {
		next.Lock.CoolOffEnd = now.Add(time.Duration(next.Lock.CoolOff) * time.Hour)
	}
	i := lockInfo(&next, now)
	return &gen.LockSnapshotResult{
		SnapshotId: i.SnapshotId, LockState: i.LockState, LockDuration: i.LockDuration, CoolOffPeriod: i.CoolOffPeriod, CoolOffPeriodExpiresOn: i.CoolOffPeriodExpiresOn,
		LockCreatedOn: i.LockCreatedOn, LockExpiresOn: i.LockExpiresOn, LockDurationStartTime: i.LockDurationStartTime,
	}, store.Snapshots.Put(c.Tx, &next)
}

func unlockSnapshot(c *action.Call, in *gen.UnlockSnapshotRequest) (*gen.UnlockSnapshotResult, error) {
	s, err := ownStoredSnapshot(c, in.SnapshotId)
	if err != nil {
		return nil, err
	}
	switch s.LockState(c.Now()) {
	case "":
		return nil, apierr.New("IncorrectState", "The snapshot '%s' is not locked.", s.ID)
	case model.Compliance:
		_, ends := s.LockSpan()
		return nil, apierr.New("OperationNotPermitted", "The snapshot '%s' is locked in compliance mode until %s.", s.ID, ends.Format(time.RFC3339))
	}
	next := *s
	next.Lock = model.SnapshotLock{}
	return &gen.UnlockSnapshotResult{SnapshotId: &s.ID}, store.Snapshots.Put(c.Tx, &next)
}

func lockInfo(s *model.Snapshot, now time.Time) *gen.LockedSnapshotsInfo {
	begins, ends := s.LockSpan()
	out := &gen.LockedSnapshotsInfo{
		OwnerId: &s.Account, SnapshotId: &s.ID, LockState: new(s.LockState(now)), CoolOffPeriodExpiresOn: resource.NonZeroTime(s.Lock.CoolOffEnd),
		LockCreatedOn: &s.Lock.Created, LockDurationStartTime: resource.NonZeroTime(begins), LockExpiresOn: resource.NonZeroTime(ends),
	}
	out.CoolOffPeriod = ptr.NonZero(int64(s.Lock.CoolOff))
	if days := s.Lock.Days; days > 0 {
		out.LockDuration = new(int64(days))
	} else if !begins.IsZero() {
		out.LockDuration = new(int64(ends.Sub(begins).Round(24*time.Hour) / (24 * time.Hour)))
	}
	return out
}

func describeLockedSnapshots(c *action.Call, in *gen.DescribeLockedSnapshotsRequest) (*gen.DescribeLockedSnapshotsResult, error) {
	l := resource.Listing[*model.Snapshot]{
		Action: "DescribeLockedSnapshots", Kind: resource.Snapshots.Kind, Get: snapshotByID, ID: snapshotListing.ID, Limits: wire.PageLimits{Min: 5, Max: 1000},
		Rows: resource.OwnedRows(store.SnapshotsByAccount),
		Filters: wire.FilterTable[*model.Snapshot]{Fields: map[string]func(*model.Snapshot) []string{
			"lock-state": func(s *model.Snapshot) []string { return resource.StringValue(s.LockState(c.Now())) },
		}},
	}
	locked := func(s *model.Snapshot) bool { return s.Lock.Mode != "" }
	rows, next, err := l.Where(locked).Page(c, in.SnapshotIds, in.Filters, in.MaxResults, in.NextToken)
	rows = slices.DeleteFunc(rows, func(s *model.Snapshot) bool { return !locked(s) }) // the request may have named them
	to := func(s *model.Snapshot) *gen.LockedSnapshotsInfo { return lockInfo(s, c.Now()) }
	return &gen.DescribeLockedSnapshotsResult{Snapshots: kit.Map(rows, to), NextToken: next}, err
}
