package lifetime

import (
	"maps"
	"path"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file has the copy jobs of AWS Backup.

const secondVault = "lifetime-copies"

// vaultOf returns the name of the vault that has a recovery point.
func (o *Owner) vaultOf(point string) string {
	_, err := client.Do(o.ctx, o.api, &api.DescribeRecoveryPointInput{BackupVaultName: new(secondVault), RecoveryPointArn: &point})
	if err == nil {
		return secondVault
	}
	return backupVault
}

// awaitCopy runs a copy job, and returns the new recovery point.
func (o *Owner) awaitCopy(in *api.StartCopyJobInput) (point string, ok bool) {
	started, err := client.Do(o.ctx, o.api, in)
	ok = o.worked(err) && o.awaitVaultJob(func() (state, message *string) {
		out, _ := client.Do(o.ctx, o.api, &api.DescribeCopyJobInput{CopyJobId: started.CopyJobId})
		job := ptr.Val(out.CopyJob)
		point = ptr.Val(job.DestinationRecoveryPointArn)
		if ptr.Val(job.State) == "COMPLETED" { // the message only says where the copy is
			return job.State, nil
		}
		return job.State, job.StatusMessage
	})
	return point, ok
}

// copyPoint copies a recovery point into the other vault. The copy makes the same promises as its original, and outlives it.
func (o *Owner) copyPoint(args []string) func() {
	s := o.snapshotNamed(args[0])
	skipUnless(s.point != "" && o.snapshots[args[1]] == nil)
	role := o.recoveryRequest("ec2", "").IamRoleArn

	_, err := client.Do(o.ctx, o.api, &api.DescribeCopyJobInput{CopyJobId: new("none")})
	skipUnless(apierr.Is(err, "ResourceNotFoundException")) // an earlier release lacks the action

	from, to := o.vaultOf(s.point), secondVault
	if from == secondVault {
		to = backupVault
	}
	_, _ = client.Do(o.ctx, o.api, &api.CreateBackupVaultInput{BackupVaultName: &to})
	destination, err := client.Do(o.ctx, o.api, &api.DescribeBackupVaultInput{BackupVaultName: &to})
	o.must(err)

	return func() {
		point, ok := o.awaitCopy(&api.StartCopyJobInput{
			RecoveryPointArn: &s.point, SourceBackupVaultName: &from, DestinationBackupVaultArn: destination.BackupVaultArn, IamRoleArn: role,
		})
		if ok {
			saved := moment{id: path.Base(point), disks: maps.Clone(s.disks)}
			copied := &snapshot{moment: saved, of: s.of, isImage: true, copied: true, point: point, tpm: s.tpm}
			o.awaitImage(args[1], copied)
			copied.began, copied.step = s.began, s.step // its data is as old as its original's
		}
	}
}
