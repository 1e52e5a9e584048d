package awsbackup

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func findPoint(c *action.Call, id string) (*model.RecoveryPoint, error) {
	if p := store.RecoveryPoints.Get(c, id); p != nil && p.Owned == c.Owner() {
		return new(*p), nil
	}
	return nil, notFound("recovery point", id)
}

func pointIn(c *action.Call, vault, id *string) (*model.Vault, *model.RecoveryPoint, error) {
	v, noVault := vaultNamed(c, vault)
	p, err := findPoint(c, *id)
	if err = cmp.Or(noVault, err); err != nil || p.Source.Vault != v.ID {
		return nil, nil, cmp.Or(err, notFound("recovery point", *id))
	}
	return v, p, nil
}

// damageOf says why a recovery point cannot be restored, or returns "".
func damageOf(r store.Reader, p *model.RecoveryPoint) string {
	for _, id := range p.Snapshots {
		x := store.Snapshots.Get(r, id)
		if x == nil || x.State == model.SnapshotDeleted {
			return "The snapshot " + id + " no longer exists."
		}
		if state, why := x.Shown(); state == model.SnapshotError {
			return fmt.Sprintf("The snapshot %s cannot be read: %s.", id, why)
		}
		if x.KMSKey == "" {
			continue
		}
		if key := envelope.ByARN(r, x.KMSKey); key == nil || envelope.Usable(key) != nil {
			return "The KMS key " + x.KMSKey + " is disabled or deleted."
		}
	}
	return ""
}

func statusOf(r store.Reader, p *model.RecoveryPoint) (status, message string) {
	if p.Completed.IsZero() {
		return "CREATING", ""
	}
	if damage := damageOf(r, p); damage != "" {
		return "PARTIAL", damage
	}

	for _, id := range p.Snapshots {
		x := store.Snapshots.Get(r, id)
		if keeper := lifecycle.HostWithRepository(r, x.Repository, ""); keeper != nil && x.PeerCopy == "" && !copies.Repositories(r, keeper.ID)[x.Repository] {
			message = "Only one host has the data now."
		} else if x.PeerCopy == "" && !copies.Repositories(r, p.Host)[x.Repository] && store.Hosts.Get(r, p.Host) != nil {
			message = "Only the resource's host has the data now."
		}
	}

	overlap := copies.SnapshotsOverlap(r, p.Snapshots)
	return completed, strings.TrimSpace(string(overlap) + " " + message)
}

func pointOf(r store.Reader, p *model.RecoveryPoint) *api.RecoveryPointByBackupVault {
	status, message := statusOf(r, p)
	s, key := p.Source, ptr.Val(store.Snapshots.Get(r, p.Snapshots[0])).KMSKey
	encrypted := !slices.ContainsFunc(p.Snapshots, func(id string) bool { return ptr.Val(store.Snapshots.Get(r, id)).KMSKey == "" })
	return &api.RecoveryPointByBackupVault{
		RecoveryPointArn: &p.ID, BackupVaultName: vaultName(s.Vault), BackupVaultArn: &s.Vault, VaultType: new(vaultType), IsParent: new(false),
		ResourceArn: &s.Resource, ResourceType: &s.Type, ResourceName: ptr.NonZero(s.Name), IamRoleArn: &s.Role, CreatedBy: creatorOf(ownerOf(s.Resource), s),
		SourceBackupVaultArn: ptr.NonZero(p.Original.Vault),
		Status:               &status, StatusMessage: ptr.NonZero(message), CreationDate: &p.Created, CompletionDate: ptr.NonZero(p.Completed),
		BackupSizeInBytes: new(int64(s.SizeGiB) << 30), EncryptionKeyArn: ptr.NonZero(key), IsEncrypted: &encrypted,
		Lifecycle: lifecycleOf(p.KeepDays), CalculatedLifecycle: &api.CalculatedLifecycle{DeleteAt: ptr.NonZero(p.Expires())},
	}
}

func describePoint(c *action.Call, in *api.DescribeRecoveryPointInput) (*api.DescribeRecoveryPointOutput, error) {
	_, p, err := pointIn(c, in.BackupVaultName, in.RecoveryPointArn)
	if err != nil {
		return nil, err
	}
	out := kit.Alike[api.DescribeRecoveryPointOutput](pointOf(c, p))
	out.StorageClass = new("WARM")
	return out, nil
}

func getMetadata(c *action.Call, in *api.GetRecoveryPointRestoreMetadataInput) (*api.GetRecoveryPointRestoreMetadataOutput, error) {
	v, p, err := pointIn(c, in.BackupVaultName, in.RecoveryPointArn)
	if err != nil {
		return nil, err
	}
	return &api.GetRecoveryPointRestoreMetadataOutput{
		BackupVaultArn: &v.ID, RecoveryPointArn: &p.ID, ResourceType: &p.Source.Type, RestoreMetadata: p.Metadata,
	}, nil
}

// points lists some of the caller's recovery points, the newest first.
func points(c *action.Call, match func(*model.RecoveryPoint) bool) kit.Listing[*model.RecoveryPoint] {
	all := slices.Collect(store.RecoveryPointsByOwner.All(c, ownerKey(c.Owner())))
	all = slices.DeleteFunc(all, func(p *model.RecoveryPoint) bool { return !match(p) })
	return kit.Sorted("ListRecoveryPoints", all, func(p *model.RecoveryPoint) string { return store.NewestFirst(p.Created, p.ID) })
}

func listPointsOfVault(c *action.Call, in *api.ListRecoveryPointsByBackupVaultInput) (*api.ListRecoveryPointsByBackupVaultOutput, error) {
	v, err := vaultNamed(c, in.BackupVaultName)
	if err != nil {
		return nil, err
	}
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, points(c, func(p *model.RecoveryPoint) bool {
		return p.Source.Vault == v.ID && is(in.ByResourceArn, p.Source.Resource) && is(in.ByResourceType, p.Source.Type) &&
			is(in.ByBackupPlanId, p.Source.Plan) && between(in.ByCreatedAfter, p.Created, in.ByCreatedBefore)
	}))
	list := kit.Map(rows, func(p *model.RecoveryPoint) *api.RecoveryPointByBackupVault { return pointOf(c, p) })
	return &api.ListRecoveryPointsByBackupVaultOutput{RecoveryPoints: list, NextToken: next}, err
}

func listPointsOfResource(c *action.Call, in *api.ListRecoveryPointsByResourceInput) (*api.ListRecoveryPointsByResourceOutput, error) {
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken,
		points(c, func(p *model.RecoveryPoint) bool { return p.Source.Resource == *in.ResourceArn }))
	list := kit.Map(rows, func(p *model.RecoveryPoint) *api.RecoveryPointByResource {
		out := kit.Alike[api.RecoveryPointByResource](pointOf(c, p))
		out.BackupSizeBytes = new(int64(p.Source.SizeGiB) << 30)
		return out
	})
	return &api.ListRecoveryPointsByResourceOutput{RecoveryPoints: list, NextToken: next}, err
}

// protected returns the resources that have a recovery point which can be restored, by their ARNs.
func protected(c *action.Call) map[string]*api.ProtectedResource {
	out := map[string]*api.ProtectedResource{}
	for p := range points(c, func(p *model.RecoveryPoint) bool { return !p.Completed.IsZero() }).Rows {
		if s := p.Source; out[s.Resource] == nil && damageOf(c, p) == "" {
			out[s.Resource] = &api.ProtectedResource{
				ResourceArn: &s.Resource, ResourceType: &s.Type, ResourceName: ptr.NonZero(s.Name),
				LastBackupTime: &p.Created, LastBackupVaultArn: &s.Vault, LastRecoveryPointArn: &p.ID,
			}
		}
	}
	return out
}

func listProtected(c *action.Call, in *api.ListProtectedResourcesInput) (*api.ListProtectedResourcesOutput, error) {
	all := protected(c)
	names, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken,
		kit.Sorted("ListProtectedResources", slices.Collect(maps.Keys(all)), strings.Clone))
	list := kit.Map(names, func(name string) *api.ProtectedResource { return all[name] })
	return &api.ListProtectedResourcesOutput{Results: list, NextToken: next}, err
}

func describeProtected(c *action.Call, in *api.DescribeProtectedResourceInput) (*api.DescribeProtectedResourceOutput, error) {
	if x := protected(c)[*in.ResourceArn]; x != nil {
		return kit.Alike[api.DescribeProtectedResourceOutput](x), nil
	}
	return nil, notFound("backup of", *in.ResourceArn)
}

func updateLifecycle(c *action.Call, in *api.UpdateRecoveryPointLifecycleInput) (*api.UpdateRecoveryPointLifecycleOutput, error) {
	v, p, err := pointIn(c, in.BackupVaultName, in.RecoveryPointArn)
	if err != nil {
		return nil, err
	}
	days, err := retention(v, in.Lifecycle)
	if err != nil || (v.Locked && days > 0 && (p.KeepDays == 0 || days < p.KeepDays)) {
		return nil, cmp.Or(err, refused("The vault %s is locked, so the retention can only be extended.", v.Name))
	}
	p.KeepDays = days
	return kit.Alike[api.UpdateRecoveryPointLifecycleOutput](pointOf(c, p)), store.RecoveryPoints.Put(c.Tx, p)
}

func deletePoint(c *action.Call, in *api.DeleteRecoveryPointInput) (*api.DeleteRecoveryPointResult, error) {
	v, p, err := pointIn(c, in.BackupVaultName, in.RecoveryPointArn)
	if err != nil {
		return nil, err
	}
	if v.Locked {
		return nil, refused("The vault %s is locked, so its recovery points are deleted only when they expire.", v.Name)
	}
	return nil, removePoint(c.Tx, p)
}

// removePoint deletes a recovery point. Parts that the user has locked, protected or put into another image stay in EC2.
func removePoint(tx *store.Tx, p *model.RecoveryPoint) error {
	if err := store.RecoveryPoints.Delete(tx, p.ID); err != nil {
		return err
	}
	if i := store.Images.Get(tx, p.Image); i != nil && i.Protection == "" && !tx.Now().Before(i.ProtectedUntil) {
		if err := lifecycle.DeregisterImage(tx, i); err != nil {
			return err
		}
	}

	used := map[string]bool{}
	for i := range store.Images.List(tx) {
		for _, id := range i.Snapshots() {
			used[id] = used[id] || i.State != lifecycle.ImageDeregistered
		}
	}
	for _, id := range p.Snapshots {
		switch x := store.Snapshots.Get(tx, id); {
		case x == nil || x.State == model.SnapshotDeleted || used[id] || x.Locked(tx.Now()):
		case x.FileSystem != "": // the Recycle Bin could not show it
			if err := lifecycle.DeleteSnapshot(tx, x); err != nil {
				return err
			}
		default:
			if err := lifecycle.DiscardSnapshot(tx, x); err != nil {
				return err
			}
		}
	}
	return nil
}
