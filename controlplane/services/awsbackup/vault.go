package awsbackup

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxDays     = 36500
	minCoolDays = 3
	vaultType   = "BACKUP_VAULT"
)

func vaultARN(o model.Owned, name string) string { return o.ARNOf("backup", "backup-vault:"+name) }

func vaultName(vault string) *string { return new(vault[strings.LastIndexByte(vault, ':')+1:]) }

// findVault returns a copy of the caller's vault with an ARN.
func findVault(c *action.Call, id string) (*model.Vault, error) {
	if v := store.Vaults.Get(c, id); v != nil && v.Owned == c.Owner() {
		return new(*v), nil
	}
	return nil, notFound("backup vault", *vaultName(id))
}

func vaultNamed(c *action.Call, name *string) (*model.Vault, error) {
	return findVault(c, vaultARN(c.Owner(), *name))
}

func editVault(c *action.Call, name *string, change func(*model.Vault) error) error {
	v, err := vaultNamed(c, name)
	if err != nil {
		return err
	}
	if err := change(v); err != nil {
		return err
	}
	return store.Vaults.Put(c.Tx, v)
}

func (s *service) createVault(c *action.Call, in *api.CreateBackupVaultInput) (*api.CreateBackupVaultOutput, error) {
	tags, err := tagRule.Add(nil, in.RequestTags())
	if err = cmp.Or(err, s.mayCreate(c, &quotaVaults, store.VaultsByOwner.Count(c, ownerKey(c.Owner())), *in.BackupVaultName)); err != nil {
		return nil, err
	}
	v := &model.Vault{ID: vaultARN(c.Owner(), *in.BackupVaultName), Owned: c.Owner(), Name: *in.BackupVaultName, Created: c.Now(), Tags: tags}
	if store.Vaults.Get(c, v.ID) != nil {
		return nil, apierr.New("AlreadyExistsException", "The backup vault %s already exists.", v.Name)
	}

	if in.EncryptionKeyArn != nil {
		key := envelope.Find(c, c.Account, c.Region, *in.EncryptionKeyArn)
		if key == nil {
			return nil, invalid("The KMS key '%s' does not exist.", apierr.Clip(*in.EncryptionKeyArn))
		}
		v.KMSKey = key.ARN()
	}
	return kit.Alike[api.CreateBackupVaultOutput](vaultOf(c, v)), store.Vaults.Put(c.Tx, v)
}

func vaultOf(r store.Reader, v *model.Vault) *api.BackupVaultListMember {
	return &api.BackupVaultListMember{
		BackupVaultName: &v.Name, BackupVaultArn: &v.ID, VaultType: new(vaultType), VaultState: new("AVAILABLE"), CreationDate: &v.Created,
		EncryptionKeyArn: ptr.NonZero(v.KMSKey), NumberOfRecoveryPoints: new(int64(store.RecoveryPointsByVault.Count(r, v.ID))),
		Locked: &v.Locked, MinRetentionDays: ptr.NonZero(v.MinDays), MaxRetentionDays: ptr.NonZero(v.MaxDays), LockDate: ptr.NonZero(v.LockFinal),
	}
}

func describeVault(c *action.Call, in *api.DescribeBackupVaultInput) (*api.DescribeBackupVaultOutput, error) {
	v, err := vaultNamed(c, in.BackupVaultName)
	if err != nil {
		return nil, err
	}
	return kit.Alike[api.DescribeBackupVaultOutput](vaultOf(c, v)), nil
}

func listVaults(c *action.Call, in *api.ListBackupVaultsInput) (*api.ListBackupVaultsOutput, error) {
	type row = *model.Vault
	rows, next, err := kit.Page(c, pager, in.MaxResults, in.NextToken, kit.Listing[row]{
		Name: "ListBackupVaults", Rows: store.VaultsByOwner.All(c, ownerKey(c.Owner())), Key: store.Vaults.KeyOf,
		Match: func(row) bool { return is(in.ByVaultType, vaultType) && !ptr.Val(in.ByShared) },
	})
	list := kit.Map(rows, func(v row) *api.BackupVaultListMember { return vaultOf(c, v) })
	return &api.ListBackupVaultsOutput{BackupVaultList: list, NextToken: next}, err
}

func deleteVault(c *action.Call, in *api.DeleteBackupVaultInput) (*api.DeleteBackupVaultResult, error) {
	v, err := vaultNamed(c, in.BackupVaultName)
	if err != nil {
		return nil, err
	}
	if n := store.RecoveryPointsByVault.Count(c, v.ID); n > 0 {
		return nil, refused("The vault %s has %d recovery points. Delete them first.", v.Name, n)
	}
	return nil, store.Vaults.Delete(c.Tx, v.ID)
}

func checkChangeable(v *model.Vault, now time.Time) error {
	if !v.LockFinal.IsZero() && !now.Before(v.LockFinal) {
		return refused("The lock of the vault %s has been final since %s.", v.Name, v.LockFinal.Format(time.RFC3339))
	}
	return nil
}

func lockVault(c *action.Call, in *api.PutBackupVaultLockConfigurationInput) (*api.PutBackupVaultLockConfigurationResult, error) {
	least, most, cool := ptr.Or(in.MinRetentionDays, 1), ptr.Or(in.MaxRetentionDays, maxDays), ptr.Or(in.ChangeableForDays, minCoolDays)
	if least < 1 || least > most || most > maxDays || cool < minCoolDays || cool > maxDays {
		return nil, invalid("The retention must be a range within 1 to %d days, and ChangeableForDays must be at least %d.", maxDays, minCoolDays)
	}

	return nil, editVault(c, in.BackupVaultName, func(v *model.Vault) error {
		err := checkChangeable(v, c.Now())
		v.Locked, v.MinDays, v.MaxDays, v.LockFinal = true, ptr.Val(in.MinRetentionDays), ptr.Val(in.MaxRetentionDays), time.Time{}
		if in.ChangeableForDays != nil {
			v.LockFinal = c.Now().AddDate(0, 0, int(cool))
		}
		return err
	})
}

func unlockVault(c *action.Call, in *api.DeleteBackupVaultLockConfigurationInput) (*api.DeleteBackupVaultLockConfigurationResult, error) {
	return nil, editVault(c, in.BackupVaultName, func(v *model.Vault) error {
		err := checkChangeable(v, c.Now())
		v.Locked, v.MinDays, v.MaxDays, v.LockFinal = false, 0, 0, time.Time{}
		return err
	})
}

// retention returns the days of a lifecycle, if a vault allows them. Zero is forever.
func retention(v *model.Vault, l *api.Lifecycle) (int64, error) {
	days := ptr.Or(ptr.Val(l).DeleteAfterDays, -1)
	if days < -1 || days == 0 || days > maxDays {
		return 0, invalid("DeleteAfterDays must be from 1 to %d, or -1 to keep the backup forever.", maxDays)
	}
	days = max(days, 0)
	if (days > 0 && days < v.MinDays) || (v.MaxDays > 0 && (days == 0 || days > v.MaxDays)) {
		return 0, invalid("The lock of the vault %s requires DeleteAfterDays from %d to %d.", v.Name, max(v.MinDays, 1), cmp.Or(v.MaxDays, maxDays))
	}
	return days, nil
}

func lifecycleOf(days int64) *api.Lifecycle {
	if days == 0 {
		return nil
	}
	return &api.Lifecycle{DeleteAfterDays: &days}
}

func putNotifications(c *action.Call, in *api.PutBackupVaultNotificationsInput) (*api.PutBackupVaultNotificationsResult, error) {
	return nil, editVault(c, in.BackupVaultName, func(v *model.Vault) error {
		if t := store.Topics.Get(c, *in.SNSTopicArn); t == nil || t.Owned != c.Owner() {
			return invalid("The topic '%s' does not exist in this account and region.", apierr.Clip(*in.SNSTopicArn))
		}
		v.Topic, v.Events = *in.SNSTopicArn, slices.Compact(slices.Sorted(slices.Values(in.BackupVaultEvents)))
		return nil
	})
}

func getNotifications(c *action.Call, in *api.GetBackupVaultNotificationsInput) (*api.GetBackupVaultNotificationsOutput, error) {
	v, err := vaultNamed(c, in.BackupVaultName)
	if err != nil || v.Topic == "" {
		return nil, cmp.Or(err, notFound("notification setting of the vault", *in.BackupVaultName))
	}
	return &api.GetBackupVaultNotificationsOutput{BackupVaultName: &v.Name, BackupVaultArn: &v.ID, SNSTopicArn: &v.Topic, BackupVaultEvents: v.Events}, nil
}

func deleteNotifications(c *action.Call, in *api.DeleteBackupVaultNotificationsInput) (*api.DeleteBackupVaultNotificationsResult, error) {
	return nil, editVault(c, in.BackupVaultName, func(v *model.Vault) error {
		v.Topic, v.Events = "", nil
		return nil
	})
}
