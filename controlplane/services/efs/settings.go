package efs

import (
	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The settings in this file are stored so that configurations written for AWS apply. They change nothing on the hosts.

const enabled, disabled = "ENABLED", "DISABLED"

func statusOf(on bool) *string {
	if on {
		return new(enabled)
	}
	return new(disabled)
}

func setThroughput(f *model.FileSystem, mode *string, mib *float64) error {
	ptr.Assign(&f.ThroughputMode, mode)
	if f.ThroughputMode != "provisioned" {
		f.ProvisionedMiB = 0
	}
	ptr.Assign(&f.ProvisionedMiB, mib)
	if (f.ThroughputMode == "provisioned") != (f.ProvisionedMiB > 0) {
		return badRequest("ProvisionedThroughputInMibps is required with the throughput mode provisioned, and not allowed with other modes.")
	}
	return nil
}

func updateFileSystem(c *action.Call, in *api.UpdateFileSystemRequest) (*api.FileSystemDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err == nil {
		err = setThroughput(f, in.ThroughputMode, in.ProvisionedThroughputInMibps)
	}
	if err != nil {
		return nil, err
	}
	return show(c, f), store.FileSystems.Put(c.Tx, f)
}

func protectionOf(f *model.FileSystem) *api.FileSystemProtectionDescription {
	return &api.FileSystemProtectionDescription{ReplicationOverwriteProtection: statusOf(!f.Overwritable)}
}

func updateProtection(c *action.Call, in *api.UpdateFileSystemProtectionRequest) (*api.FileSystemProtectionDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	if in.ReplicationOverwriteProtection != nil {
		f.Overwritable = *in.ReplicationOverwriteProtection == disabled
	}
	return protectionOf(f), store.FileSystems.Put(c.Tx, f)
}

func backupsAreOn(c *action.Call) bool {
	return ptr.Val(store.BackupPlans.Get(c, model.BackupPlanID)).Enabled
}

// setBackup refuses to enable automatic backups, because Mica would not take them.
func setBackup(c *action.Call, f *model.FileSystem, on bool) error {
	f.Backup = on
	if on && !backupsAreOn(c) {
		return badRequest("Automatic backups cannot be enabled, because this cloud's backups are off. Ask the operator to run `mica backup on`.")
	}
	return nil
}

func putBackupPolicy(c *action.Call, in *api.PutBackupPolicyRequest) (*api.BackupPolicyDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err == nil {
		err = setBackup(c, f, *in.BackupPolicy.Status == enabled)
	}
	if err != nil {
		return nil, err
	}
	return &api.BackupPolicyDescription{BackupPolicy: in.BackupPolicy}, store.FileSystems.Put(c.Tx, f)
}

func describeBackupPolicy(c *action.Call, in *api.DescribeBackupPolicyRequest) (*api.BackupPolicyDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	return &api.BackupPolicyDescription{BackupPolicy: &api.BackupPolicy{Status: statusOf(f.Backup && backupsAreOn(c))}}, nil
}

func putLifecycle(c *action.Call, in *api.PutLifecycleConfigurationRequest) (*api.LifecycleConfigurationDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	f.Transitions = kit.Map(in.LifecyclePolicies, func(p *api.LifecyclePolicy) model.FileTransition {
		return model.FileTransition{
			ToIA: ptr.Val(p.TransitionToIA), ToArchive: ptr.Val(p.TransitionToArchive), ToPrimary: ptr.Val(p.TransitionToPrimaryStorageClass),
		}
	})
	return lifecycleOf(f), store.FileSystems.Put(c.Tx, f)
}

func describeLifecycle(c *action.Call, in *api.DescribeLifecycleConfigurationRequest) (*api.LifecycleConfigurationDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	return lifecycleOf(f), nil
}

func lifecycleOf(f *model.FileSystem) *api.LifecycleConfigurationDescription {
	return &api.LifecycleConfigurationDescription{LifecyclePolicies: kit.Map(f.Transitions, func(t model.FileTransition) *api.LifecyclePolicy {
		return &api.LifecyclePolicy{
			TransitionToIA: ptr.NonZero(t.ToIA), TransitionToArchive: ptr.NonZero(t.ToArchive), TransitionToPrimaryStorageClass: ptr.NonZero(t.ToPrimary),
		}
	})}
}
