package ec2

import (
	"cmp"
	"errors"
	"iter"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerSnapshots(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateSnapshot", Resource: "+snapshot volume", Mutates: true}, a.createSnapshot)
	wire.Check(r, "CreateSnapshot", checkCreateSnapshot)
	wire.Awaits(r, "CreateSnapshot", func(c *action.Call, made string) bool { return begun(store.Snapshots.Get(c, made)) })
	a.registerCreateSnapshots(r)
	wire.Handle(r, wire.Spec{Name: "CopySnapshot", Resource: "+snapshot", Mutates: true, Partial: "only within this cloud"}, a.copySnapshot)
	wire.Check(r, "CopySnapshot", checkCopySnapshot)
	wire.Handle(r, wire.Spec{Name: "DeleteSnapshot", Resource: "snapshot", Mutates: true}, a.deleteSnapshot)
	a.revealMissingSnapshots(r)
	wire.Handle(r, wire.Spec{Name: "DescribeSnapshots"}, a.describeSnapshots)
	a.registerSnapshotSharing(r)
	a.registerSnapshotLocks(r)
	a.registerSnapshotTiers(r)
	a.registerFastRestores(r)
	a.registerRecycleBin(r)
}

// maxDescription is how many characters a snapshot's description may have.
const maxDescription = 255

func checkCreateSnapshot(in *gen.CreateSnapshotRequest) error {
	if in.VolumeId == nil {
		return resource.MissingParameter("volumeId")
	}
	if err := checkSnapshotDescription(in.Description); err != nil {
		return err
	}
	if in.OutpostArn != nil {
		return apierr.New("Unsupported", "The requested configuration is currently not supported: snapshots on Outposts.")
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "snapshot")
}

func checkSnapshotDescription(d *string) error {
	if len([]rune(ptr.Val(d))) > maxDescription {
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter description is invalid. Invalid description: it must be no longer than %d characters.", apierr.Clip(*d), maxDescription)
	}
	return nil
}

func (a *API) createSnapshot(c *action.Call, in *gen.CreateSnapshotRequest) (*gen.Snapshot, error) {
	if err := checkCreateSnapshot(in); err != nil {
		return nil, err
	}
	v, err := resource.Volumes.Require(c, *in.VolumeId)
	if err != nil {
		return nil, err
	}
	if err := a.moreSnapshots(c, v.SizeGiB); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "snapshot")
	s, err := beginSnapshot(c, v, model.Snapshot{Description: ptr.Val(in.Description), Tags: tags})
	if err != nil {
		return nil, err
	}
	c.Made = s.ID

	out := toSnapshot(s)
	out.Tags = resource.TagsOrEmpty(s.Tags) // only descriptions omit an empty list
	return out, nil
}

// begun reports whether a snapshot's point in time has passed, so that later writes are not part of it.
func begun(s *model.Snapshot) bool {
	return s == nil || s.Begun || s.State != model.SnapshotPending
}

// beginSnapshot makes a volume's host create a snapshot for the caller.
func beginSnapshot(c *action.Call, v *model.Volume, s model.Snapshot) (*model.Snapshot, error) {
	if v.State != model.VolumeInUse && v.State != model.VolumeAvailable {
		return nil, apierr.New("IncorrectState", "The volume '%s' is %s. It must be 'available' or 'in-use' to create a snapshot.", v.ID, v.State)
	}
	if err := opensVolume(c, v); err != nil {
		return nil, err
	}
	s.Owned = c.Owner()
	made, err := lifecycle.BeginSnapshot(c.Tx, v, s)
	if errors.Is(err, lifecycle.ErrNoRepository) {
		return nil, apierr.New("Unsupported", "Cannot create a snapshot of the volume '%s': %v.", v.ID, err)
	}
	return made, err
}

func (a *API) deleteSnapshot(c *action.Call, in *gen.DeleteSnapshotRequest) (*gen.DeleteSnapshotResult, error) {
	s, err := ownSnapshot(c, in.SnapshotId)
	if err != nil {
		return nil, err
	}
	if user := imageWith(c, s.ID); user != nil {
		return nil, snapshotInUse(c, s, user)
	}
	if err := notInBackup(c, s, "deleted"); err != nil {
		return nil, err
	}
	if s.Locked(c.Now()) {
		return nil, apierr.New("OperationNotPermitted", "The snapshot '%s' is locked and cannot be deleted. Its lock state is %s.",
			s.ID, s.LockState(c.Now()))
	}
	return &gen.DeleteSnapshotResult{}, lifecycle.DiscardSnapshot(c.Tx, s)
}

// notInBackup refuses to change a snapshot that belongs to the operator's backups, or to AWS Backup.
func notInBackup(r store.Reader, s *model.Snapshot, change string) error {
	if s.Backup == "" {
		return notInVault(r, s.ID, change)
	}
	return apierr.New("OperationNotPermitted", "The snapshot '%s' belongs to the operator's backup %s and cannot be %s. It expires with that backup.", s.ID, s.Backup, change)
}

// notInVault refuses to change an image or a snapshot that is part of a recovery point.
func notInVault(r store.Reader, id, change string) error {
	if p := store.RecoveryPointsByPart.First(r, id); p != nil {
		return apierr.New("OperationNotPermitted", "'%s' is managed by AWS Backup and cannot be %s. Delete the recovery point %s instead.", id, change, p.ID)
	}
	return nil
}

// ownSnapshot returns one of the caller's snapshots, or a not-found error.
func ownSnapshot(c *action.Call, id *string) (*model.Snapshot, error) {
	if id == nil {
		return nil, resource.MissingParameter("snapshotId")
	}
	if err := resource.Snapshots.Kind.Check(*id); err != nil {
		return nil, err
	}
	s, ok := snapshotByID(c, *id)
	if !ok {
		return nil, resource.Snapshots.Kind.NotFound(*id)
	}
	return s, nil
}

// ownStoredSnapshot is like ownSnapshot, but excludes the snapshots that represent imported images' files.
func ownStoredSnapshot(c *action.Call, id *string) (*model.Snapshot, error) {
	s, err := ownSnapshot(c, id)
	if err == nil && store.Snapshots.Get(c, s.ID) == nil {
		return nil, apierr.New("UnsupportedOperation",
			"The snapshot '%s' is the file of an imported image. Share, copy or deregister the image instead.", s.ID)
	}
	return s, err
}

// imageWith returns an image of any account that uses a snapshot, or nil.
func imageWith(r store.Reader, snapshot string) *model.Image {
	for i := range store.Images.List(r) {
		if i.State != imageDeregistered && slices.Contains(i.Snapshots(), snapshot) {
			return i
		}
	}
	return nil
}

func snapshotInUse(c *action.Call, s *model.Snapshot, by *model.Image) error {
	user := by.ID
	if by.Account != c.Account {
		user = "an image in another account that the snapshot was shared with"
	}
	return apierr.New("InvalidSnapshot.InUse", "The snapshot %s is currently in use by %s", s.ID, user)
}

// deleteWithImage deletes the snapshots of a deregistered image, unless other images use them.
func deleteWithImage(c *action.Call, i *model.Image) ([]*gen.DeleteSnapshotReturnCode, error) {
	out := []*gen.DeleteSnapshotReturnCode{}
	for _, id := range i.Snapshots() {
		code := "success"
		switch s, ok := resource.OwnedByID(store.Snapshots)(c, id); {
		case imageWith(c, id) != nil, ok && notInBackup(c, s, "deleted") != nil:
			code = "skipped"
		case ok && s.Locked(c.Now()):
			code = "client-error"
		case ok:
			if err := lifecycle.DiscardSnapshot(c.Tx, s); err != nil {
				return nil, err
			}
		}
		out = append(out, &gen.DeleteSnapshotReturnCode{SnapshotId: &id, ReturnCode: &code})
	}
	return out, nil
}

var snapshotListing = &resource.Listing[*model.Snapshot]{
	Action: "DescribeSnapshots",
	Kind:   resource.Snapshots.Kind,
	Rows:   visibleSnapshots,
	Get:    visibleSnapshot,
	ID:     func(s *model.Snapshot) string { return s.ID },
	Limits: wire.PageLimits{Min: 5, Max: 1000},
	Filters: wire.FilterTable[*model.Snapshot]{
		Tags: func(s *model.Snapshot) map[string]string { return s.Tags },
		Fields: map[string]func(*model.Snapshot) []string{
			"description":   func(s *model.Snapshot) []string { return resource.StringValue(s.Description) },
			"encrypted":     func(s *model.Snapshot) []string { return resource.BoolValue(s.KMSKey != "") },
			"owner-alias":   resource.NoValue[*model.Snapshot],
			"owner-id":      func(s *model.Snapshot) []string { return resource.StringValue(s.Account) },
			"progress":      func(s *model.Snapshot) []string { return resource.StringValue(strconv.Itoa(s.Progress) + "%") },
			"snapshot-id":   func(s *model.Snapshot) []string { return resource.StringValue(s.ID) },
			"start-time":    func(s *model.Snapshot) []string { return resource.TimeValue(s.Created) },
			"status":        func(s *model.Snapshot) []string { state, _ := s.Shown(); return resource.StringValue(string(state)) },
			"storage-tier":  func(s *model.Snapshot) []string { return resource.StringValue(storageTier(s)) },
			"transfer-type": resource.NoValue[*model.Snapshot],
			"volume-id":     func(s *model.Snapshot) []string { return resource.StringValue(s.Volume) },
			"volume-size":   func(s *model.Snapshot) []string { return resource.IntValue(s.SizeGiB) },
		},
	},
}

// snapshots yields the caller's snapshots, including those of imported images, which have no rows.
func snapshots(c *action.Call) iter.Seq[*model.Snapshot] {
	var all []*model.Snapshot
	all = slices.AppendSeq(all, resource.OwnedRows(store.SnapshotsByAccount)(c))
	seen := map[string]bool{}
	for i := range resource.OwnedRows(store.ImagesByAccount)(c) {
		if s := importedSnapshot(c, i); s != nil && !seen[s.ID] {
			seen[s.ID] = true
			all = append(all, s)
		}
	}
	slices.SortFunc(all, func(x, y *model.Snapshot) int { return cmp.Compare(x.ID, y.ID) })
	return slices.Values(all)
}

func snapshotByID(c *action.Call, id string) (*model.Snapshot, bool) {
	if s, ok := resource.OwnedByID(store.Snapshots)(c, id); ok {
		return s, true
	}
	for i := range resource.OwnedRows(store.ImagesByAccount)(c) {
		if s := importedSnapshot(c, i); s != nil && s.ID == id {
			return s, true
		}
	}
	return nil, false
}

// importedSnapshot returns the snapshot that represents an imported image's file, or nil.
func importedSnapshot(r store.Reader, i *model.Image) *model.Snapshot {
	if i.State != imageAvailable || i.Digest == "" || store.Snapshots.Get(r, i.SnapshotID) != nil {
		return nil
	}
	return &model.Snapshot{
		ID: i.SnapshotID, Owned: i.Owned, Volume: lifecycle.UnknownVolume, SizeGiB: sizeGiB(i), Description: "Imported for " + i.ID,
		Created: i.Created, Completed: i.Created, State: model.SnapshotCompleted, Progress: 100,
	}
}

func (a *API) describeSnapshots(c *action.Call, in *gen.DescribeSnapshotsRequest) (*gen.DescribeSnapshotsResult, error) {
	l := snapshotListing.Where(func(s *model.Snapshot) bool {
		return ownedByAny(c, s.Account, in.OwnerIds) && restorableByOne(c, s, in.RestorableByUserIds)
	})
	size := ptr.NonZero(ptr.Val(in.MaxResults)) // the EBS CSI driver sends 0 for no limit
	rows, next, err := l.Page(c, in.SnapshotIds, in.Filters, size, in.NextToken)
	list := kit.Map(rows, func(s *model.Snapshot) *gen.Snapshot { return describedSnapshot(c, s) })
	return &gen.DescribeSnapshotsResult{Snapshots: list, NextToken: next}, err
}

// describedSnapshot also tells the owner of a copy if that copy adds no protection. EC2 has no member for this, and
// clients treat a StateMessage as an error only in the state error.
func describedSnapshot(c *action.Call, s *model.Snapshot) *gen.Snapshot {
	out := toSnapshot(s)
	if out.StateMessage == nil && s.Account == c.Account {
		out.StateMessage = ptr.NonZero(string(copies.SnapshotOverlap(c, s)))
	}
	return out
}

func toSnapshot(s *model.Snapshot) *gen.Snapshot {
	state, message := s.Shown()
	return &gen.Snapshot{
		SnapshotId: &s.ID, VolumeId: &s.Volume, VolumeSize: new(int64(s.SizeGiB)), OwnerId: &s.Account, Description: &s.Description,
		StartTime: &s.Created, State: new(string(state)), StateMessage: ptr.NonZero(message), Progress: new(strconv.Itoa(s.Progress) + "%"),
		Encrypted: new(s.KMSKey != ""), KmsKeyId: ptr.NonZero(s.KMSKey), StorageTier: new(storageTier(s)),
		RestoreExpiryTime: resource.NonZeroTime(s.Tier.Until), Tags: resource.ToTags(s.Tags),
	}
}
