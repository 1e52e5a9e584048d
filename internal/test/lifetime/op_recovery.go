package lifetime

import (
	"errors"
	"path"

	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/api/wire/gen/iam"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// This file has the operations of AWS Backup.

const backupVault = "lifetime"

// recoveryRequest returns the request that backs up a resource. It creates the vault and the role, which a restore of the cloud can lose.
func (o *Owner) recoveryRequest(service, resource string) *api.StartBackupJobInput {
	_, err := client.Do(o.ctx, o.api, &api.ListBackupVaultsInput{}) // an earlier release lacks the service
	skipUnless(err == nil && (o.backupsOn || o.peerStatus().Enabled))

	name := new(backupVault)
	const trust = `{"Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"backup.amazonaws.com"}}}`
	_, _ = client.Do(o.ctx, o.api, &api.CreateBackupVaultInput{BackupVaultName: name})
	_, _ = client.Do(o.ctx, o.api, &iam.CreateRoleRequest{RoleName: name, AssumeRolePolicyDocument: new(trust)})
	_, err = client.Do(o.ctx, o.api, &iam.AttachRolePolicyRequest{
		RoleName: name, PolicyArn: new("arn:aws:iam::aws:policy/service-role/AWSBackupServiceRolePolicyForBackup"),
	})
	o.must(err)
	vault, err := client.Do(o.ctx, o.api, &api.DescribeBackupVaultInput{BackupVaultName: name})
	o.must(err)

	at, _ := arn.Parse(*vault.BackupVaultArn)
	return &api.StartBackupJobInput{
		BackupVaultName: name, IamRoleArn: new(arn.IAM(at.Account, "role/"+*name)), ResourceArn: new(arn.Of(service, at.Region, at.Account, resource)),
	}
}

// awaitVaultJob reports whether a job has completed.
func (o *Owner) awaitVaultJob(describe func() (state, message *string)) bool {
	var outcome string
	o.await(func() string {
		state, message := describe()
		outcome = ptr.Val(state) + " " + ptr.Val(message)
		if state == nil || *state == "CREATED" || *state == "RUNNING" {
			return "the job of AWS Backup is " + outcome
		}
		return ""
	})
	return outcome == "COMPLETED " || o.worked(errors.New("the job of AWS Backup is "+outcome))
}

func (o *Owner) createPoint(in *api.StartBackupJobInput) (point string, ok bool) {
	started, err := client.Do(o.ctx, o.api, in)
	ok = o.worked(err) && o.awaitVaultJob(func() (state, message *string) {
		job, _ := client.Do(o.ctx, o.api, &api.DescribeBackupJobInput{BackupJobId: started.BackupJobId})
		point = ptr.Val(job.RecoveryPointArn)
		return job.State, job.StatusMessage
	})
	return point, ok
}

// restorePoint returns the ID of the new resource.
func (o *Owner) restorePoint(point string) (id string, ok bool) {
	started, err := client.Do(o.ctx, o.api, &api.StartRestoreJobInput{RecoveryPointArn: &point, Metadata: map[string]string{"aws:backup:request-id": "1"}})
	ok = o.worked(err) && o.awaitVaultJob(func() (state, message *string) {
		job, _ := client.Do(o.ctx, o.api, &api.DescribeRestoreJobInput{RestoreJobId: started.RestoreJobId})
		id = path.Base(ptr.Val(job.CreatedResourceArn))
		return job.Status, job.StatusMessage
	})
	return id, ok
}

func (o *Owner) deletePoint(point string) {
	_, err := client.Do(o.ctx, o.api, &api.DeleteRecoveryPointInput{BackupVaultName: new(o.vaultOf(point)), RecoveryPointArn: &point})
	o.must(err)
}

// recoveryPoint backs up an instance. Once the job has completed, the loss of one host must not cost the recovery point.
func (o *Owner) recoveryPoint(args []string) func() {
	i := o.instanceIn(args[0])
	skipUnless(o.snapshots[args[1]] == nil)
	in := o.recoveryRequest("ec2", "instance/"+i.id)
	return func() {
		if point, ok := o.createPoint(in); ok {
			o.awaitImage(args[1], &snapshot{moment: i.moment(path.Base(point)), of: i, isImage: true, copied: true, point: point, tpm: i.tpm})
		}
	}
}

// restoreInstance is launchFrom for a recovery point, which also has the TPM.
func (o *Owner) restoreInstance(name string, s *snapshot) {
	if id, ok := o.restorePoint(s.point); ok {
		i := copyOf(name, s.of, s.moment)
		i.tpm, i.sharesTPM, i.hibernates = s.tpm, true, s.of.hibernates
		o.adopt(i, id)
	}
}

// recoverVolume restores a detached volume as a new one, and deletes the recovery point, which that volume must no longer need.
func (o *Owner) recoverVolume(args []string) func() {
	d := o.detached[args[0]]
	skipUnless(d != nil && !d.isBlank() && o.detached[args[1]] == nil)
	in := o.recoveryRequest("ec2", "volume/"+d.volume)
	return func() {
		point, _ := o.createPoint(in)
		restored := newDisk(d.now(), d.sizeGiB)
		restored.volume, _ = o.restorePoint(point)
		o.detached[args[1]] = restored
		o.deletePoint(point)
	}
}

// recoverFiles backs up the file system, changes it, and restores the earlier content as another file system.
func (o *Owner) recoverFiles([]string) func() {
	skipUnless(o.files != nil)
	in := o.recoveryRequest("elasticfilesystem", "file-system/"+o.files.volume)
	return func() {
		point, _ := o.createPoint(in)
		saved := o.files.now().Content
		o.writeFiles(nil)()
		o.restorePoint(point)
		o.deletePoint(point)
		o.expectKept(saved)
	}
}
