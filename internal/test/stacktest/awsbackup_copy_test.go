package stacktest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/arn"
)

var farVault = Map{"BackupVaultName": "far"}

func keepFor(days int) Map { return Map{"Lifecycle": Map{"DeleteAfterDays": days}} }

// copyRequest completes a backup, and returns the request that copies it into a vault.
func (c *Cloud) copyRequest(backup, destination Map) Map {
	c.Pass(time.Minute)
	point := c.Do("backup:StartBackupJob", backup).Pick("RecoveryPointArn")
	c.readBack("")
	return point.With(Map{
		"SourceBackupVaultName": "main", "DestinationBackupVaultArn": destination["BackupVaultArn"], "IamRoleArn": backup["IamRoleArn"],
	})
}

// copyPoint completes a copy job, and returns the new recovery point.
func (c *Cloud) copyPoint(request Map) Map {
	c.t.Helper()
	job := c.Do("backup:StartCopyJob", request).Pick("CopyJobId")
	c.readBack("")
	done := c.want("backup:DescribeCopyJob", job, "CopyJob.State", "COMPLETED").Map("CopyJob")

	vault := done.Text("DestinationBackupVaultArn")
	return Map{"RecoveryPointArn": done["DestinationRecoveryPointArn"], "BackupVaultName": vault[strings.LastIndex(vault, ":")+1:]}
}

// wantProblem checks the cause of the account's problem of a kind. An empty cause means that there is no such problem.
func (c *Cloud) wantProblem(kind, cause string) {
	c.t.Helper()
	all := problem.Collect(c.DB.Stale(), problem.Scope{Account: Account}, c.Env().Problems())
	at := slices.IndexFunc(all, func(p problem.Problem) bool { return p.Kind == kind })
	if (at >= 0) != (cause != "") || (at >= 0 && !strings.Contains(all[at].Cause, cause)) {
		c.t.Errorf("want the problem %s with %q, got %+v", kind, cause, all)
	}
}

func TestACopyInAnotherRegionOutlivesItsOriginal(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		far, backup := c.addFarHost(), c.backupRequest()
		key := far.Do("kms:CreateKey", Map{}).Text("KeyMetadata.Arn")
		request := c.copyRequest(backup.With(keepFor(7)), far.Do("backup:CreateBackupVault", farVault.With(Map{"EncryptionKeyArn": key})))
		original := request.Pick("RecoveryPointArn").With(vault)

		c.setFarHost(false)
		job := c.Do("backup:StartCopyJob", request).Pick("CopyJobId")
		c.want("backup:DescribeCopyJob", job, "CopyJob.StatusMessage", "No host that is up can copy the data to eu-west-1.")
		c.Refused("ResourceNotFoundException", "backup:StopBackupJob", Map{"BackupJobId": job["CopyJobId"]})
		c.setFarHost(true)
		c.Pass(time.Minute)
		c.want("backup:DescribeCopyJob", job, "CopyJob.StatusMessage", "Reading the data back.")
		c.readBack("")

		done := c.want("backup:DescribeCopyJob", job, "CopyJob.State", "COMPLETED")
		c.want("backup:ListBackupJobs", Map{}, "BackupJobs.*.BackupVaultName", `["main"]`)
		c.want("backup:ListCopyJobs", Map{"ByState": "FAILED"}, "CopyJobs", "[]")
		c.want("backup:ListCopyJobs", Map{"BySourceRecoveryPointArn": request["RecoveryPointArn"]}, "CopyJobs.0.DestinationEncryptionKeyArn", key)

		// The copy has the time and the retention of its original.
		point := farVault.With(Map{"RecoveryPointArn": done.Get("CopyJob.DestinationRecoveryPointArn")})
		expiry := c.Do("backup:DescribeRecoveryPoint", original).Text("CalculatedLifecycle.DeleteAt")
		far.want("backup:DescribeRecoveryPoint", point, "CalculatedLifecycle.DeleteAt", expiry)
		far.want("backup:DescribeRecoveryPoint", point, "StatusMessage", "Only one host has the data now.")
		image := store.RecoveryPoints.Get(c.DB.Stale(), point.Text("RecoveryPointArn")).Image
		far.Refused("OperationNotPermitted: AWS Backup", "ec2:DeregisterImage", Map{"ImageId": image})

		c.Do("backup:DeleteRecoveryPoint", original)
		restore := point.Pick("RecoveryPointArn").With(Map{"IamRoleArn": backup["IamRoleArn"], "Metadata": Map{"InstanceType": "t3.micro"}})
		far.Refused("InvalidParameterValueException: Set SubnetId", "backup:StartRestoreJob", restore)

		subnet := far.Do("ec2:DescribeSubnets", Map{"Filters": Map{"Name": "availability-zone", "Values": otherRegion + "a"}}).Text("Subnets.0.SubnetId")
		restoring := far.Do("backup:StartRestoreJob", restore.With(Map{"Metadata": Map{"SubnetId": subnet}}))
		c.Pass(time.Minute)
		far.want("backup:DescribeRestoreJob", restoring, "Status", "COMPLETED")
		far.want("ec2:DescribeVolumes", Map{}, "Volumes.0.KmsKeyId", key)
	}, withOtherRegion)
}

func TestACopyThatAddsNoProtectionSaysSo(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		far, backup := c.addFarHost(), c.backupRequest()
		request := c.copyRequest(backup, c.Do("backup:CreateBackupVault", Map{"BackupVaultName": "second"}))

		near := c.copyPoint(request)
		c.want("backup:DescribeRecoveryPoint", near, "StatusMessage", string(copies.SharedBlocks))
		c.want("backup:ListCopyJobs", Map{}, "CopyJobs.0.StatusMessage", string(copies.SharedBlocks))
		shared := Map{"Filters": Map{"Name": "state-reason-code", "Values": model.ReasonSharedStorage}}
		c.want("ec2:DescribeImages", shared, "Images.*.StateReason.Message", value.JSON([]any{copies.SharedBlocks}))

		request["DestinationBackupVaultArn"] = far.Do("backup:CreateBackupVault", farVault)["BackupVaultArn"]
		apart := c.copyPoint(request)
		far.want("ec2:DescribeSnapshots", Map{"OwnerIds": "self"}, "Snapshots.0.StateMessage", "")

		// Turning backups on moves the snapshots of all regions into one repository.
		editAll(c, store.Hosts, func(h *model.Host) { h.Repository = "backups" })
		editAll(c, store.Snapshots, func(s *model.Snapshot) { s.Repository = "backups" })
		far.want("backup:DescribeRecoveryPoint", apart, "StatusMessage", string(copies.SharedRepository))
		far.want("ec2:DescribeSnapshots", Map{"OwnerIds": "self"}, "Snapshots.0.StateMessage", string(copies.SharedRepository))

		c.Do("backup:DeleteRecoveryPoint", request.Pick("RecoveryPointArn").With(vault))
		far.want("backup:DescribeRecoveryPoint", apart, "StatusMessage", string(copies.SharedRegion))
	}, withOtherRegion)
}

func TestCopiesOfVolumesAndFileSystemsGetTheKeysOfTheirRegion(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		far, backup := c.addFarHost(), c.backupRequest()
		distant, second := far.Do("backup:CreateBackupVault", farVault), c.Do("backup:CreateBackupVault", Map{"BackupVaultName": "second"})
		key := c.Do("kms:CreateKey", Map{}).Text("KeyMetadata.Arn")
		encrypted := Map{"Encrypted": true, "KmsKeyId": key}

		volume := c.Do("ec2:CreateVolume", encrypted.With(Map{"AvailabilityZone": Region + "a", "Size": 1})).Text("VolumeId")
		files := c.Do("elasticfilesystem:CreateFileSystem", encrypted.With(Map{"CreationToken": "a"})).Text("FileSystemArn")
		for _, resource := range []string{arn.Of("ec2", Region, Account, "volume/"+volume), files} {
			request := c.copyRequest(backup.With(Map{"ResourceArn": resource}), second)
			c.want("backup:DescribeRecoveryPoint", c.copyPoint(request), "EncryptionKeyArn", key)

			point := c.copyPoint(request.With(Map{"DestinationBackupVaultArn": distant["BackupVaultArn"]}))
			farKey := far.Do("backup:DescribeRecoveryPoint", point).Text("EncryptionKeyArn")
			if !strings.Contains(farKey, otherRegion) {
				t.Errorf("the copy of %s has the key %q", resource, farKey)
			}

			restore := point.Pick("RecoveryPointArn").With(Map{"IamRoleArn": backup["IamRoleArn"], "Metadata": Map{"aws:backup:request-id": "1"}})
			far.Refused("InvalidParameterValueException: Set availabilityZone", "backup:StartRestoreJob", restore)
			restoring := far.Do("backup:StartRestoreJob", restore.With(Map{"Metadata": Map{"availabilityZone": otherRegion + "a"}}))
			v := store.Volumes.Get(c.DB.Stale(), store.VaultJobs.Get(c.DB.Stale(), restoring.Text("RestoreJobId")).Volumes[0])
			if v.Region != otherRegion || v.KMSKey != farKey {
				t.Errorf("%s was restored in %s with the key %q", resource, v.Region, v.KMSKey)
			}
		}
	}, withOtherRegion)
}

func TestRefusedCopies(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		far, backup := c.addFarHost(), c.backupRequest()
		key := far.Do("kms:CreateKey", Map{}).Text("KeyMetadata.Arn")
		request := c.copyRequest(backup.With(keepFor(30)), far.Do("backup:CreateBackupVault", farVault.With(Map{"EncryptionKeyArn": key})))
		to := func(region, account, name string) Map {
			return request.With(Map{"DestinationBackupVaultArn": arn.Of("backup", region, account, "backup-vault:"+name)})
		}

		c.Root(Operator).Do("backup:CreateBackupVault", vault)
		c.Refused("InvalidParameterValueException: other accounts", "backup:StartCopyJob", to(Region, Operator, "main"))
		c.Refused("InvalidParameterValueException: another vault", "backup:StartCopyJob", to(Region, Account, "main"))
		c.Refused("ResourceNotFoundException", "backup:StartCopyJob", to("us-east-1", Account, "far"))
		c.Root(Operator).Refused("ResourceNotFoundException", "backup:StartCopyJob", request)
		c.User("amy", AllowAll, Deny("iam:PassRole")).Refused("UnauthorizedOperation: iam:PassRole", "backup:StartCopyJob", request)

		editAll(c, store.RecoveryPoints, func(p *model.RecoveryPoint) { p.Created = p.Created.AddDate(0, 0, -10) })
		c.Refused("InvalidParameterValueException: expire at once", "backup:StartCopyJob", request.With(keepFor(9)))

		far.Do("backup:PutBackupVaultLockConfiguration", farVault.With(Map{"MinRetentionDays": 60}))
		c.Refused("InvalidParameterValueException: lock", "backup:StartCopyJob", request)
		request = request.With(keepFor(60))

		for _, action := range []string{"backup:CopyFromBackupVault", "backup:CopyIntoBackupVault", "ec2:CopyImage", "kms:GenerateDataKeyWithoutPlaintext"} {
			c.Do("iam:PutRolePolicy", Map{"RoleName": "backup", "PolicyName": "no", "PolicyDocument": `{"Statement":` + Deny(action) + `}`})
			if _, err := c.Try("backup:StartCopyJob", request); !strings.Contains(fmt.Sprint(err), action) {
				t.Errorf("without %s: %v", action, err)
			}
		}
		c.Do("iam:DeleteRolePolicy", Map{"RoleName": "backup", "PolicyName": "no"})

		// An older host would copy the blocks without the firmware's state.
		editAll(c, store.Images, func(i *model.Image) { i.BootMode = "uefi" })
		waiting := c.Do("backup:StartCopyJob", request).Pick("CopyJobId")
		c.want("backup:DescribeCopyJob", waiting, "CopyJob.State", "CREATED")
		editAll(c, store.Hosts, func(h *model.Host) { h.Features = append(slices.Clone(h.Features), model.FeatureFirmwareCopies) })
		c.readBack("")
		point := c.want("backup:DescribeCopyJob", waiting, "CopyJob.State", "COMPLETED").Get("CopyJob.DestinationRecoveryPointArn")
		far.Refused("InvalidRequestException: locked", "backup:DeleteRecoveryPoint", farVault.With(Map{"RecoveryPointArn": point}))

		// Deleting the account removes a locked copy, and one that is still running.
		c.Do("backup:StartCopyJob", request)
		c.Write(func(tx *store.Tx) error { return accounts.BeginDelete(tx, Account) })
		c.Await("the deletion", func() bool {
			v := c.DB.Stale()
			return store.Accounts.Get(v, Account) == nil && store.Snapshots.Len(v)+store.RecoveryPoints.Len(v)+store.VaultJobs.Len(v) == 0
		})
	}, withOtherRegion)
}

func TestABackupPlanCopiesAndKeepsTheLastCopy(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		far, backup := c.addFarHost(), c.backupRequest()
		topic := c.Create("inbox", resources(queueLine("Q", ""),
			"T: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: sqs, Endpoint: !GetAtt Q.Arn}]}}",
			`P: {Type: AWS::SQS::QueuePolicy, Properties: {Queues: [!Ref Q], PolicyDocument: {Statement: [
     {Effect: Allow, Action: "sqs:SendMessage", Resource: "*", Principal: {Service: sns.amazonaws.com}}]}}}`)).Want(model.StackCreated).Physical("T")
		c.Do("backup:PutBackupVaultNotifications", vault.With(Map{"SNSTopicArn": topic, "BackupVaultEvents": "COPY_JOB_FAILED"}))

		action := keepFor(2).With(Map{"DestinationBackupVaultArn": far.Do("backup:CreateBackupVault", farVault)["BackupVaultArn"]})
		rule := Map{"RuleName": "all", "TargetBackupVaultName": "main", "ScheduleExpression": "cron(10 * * * ? *)", "CopyActions": action}
		plan := c.Do("backup:CreateBackupPlan", Map{"BackupPlan": Map{"BackupPlanName": "hourly", "Rules": rule}}).Pick("BackupPlanId")
		selection := Map{"SelectionName": "web", "IamRoleArn": backup["IamRoleArn"], "Resources": backup["ResourceArn"]}
		c.Do("backup:CreateBackupSelection", plan.With(Map{"BackupSelection": selection}))

		// runPlan waits for the next backup, and lets it and its copy end.
		runPlan := func() {
			before := store.VaultJobs.Len(c.DB.Stale())
			c.Await("the backup", func() bool { return store.VaultJobs.Len(c.DB.Stale()) > before })
			c.readBack("")
			c.ReplaceLeader()
			c.readBack("")
		}

		runPlan()
		first := c.want("backup:ListCopyJobs", Map{}, "CopyJobs.*.State", `["COMPLETED"]`).Map("CopyJobs.0")
		c.want("backup:ListBackupJobs", Map{}, "BackupJobs.0.BackupJobId", first.Text("CreatedByBackupJobId"))
		far.want("backup:ListRecoveryPointsByBackupVault", farVault, "RecoveryPoints.0.CreatedBy.BackupPlanArn", first.Text("CreatedBy.BackupPlanArn"))

		c.Do("iam:PutRolePolicy", Map{"RoleName": "backup", "PolicyName": "no", "PolicyDocument": `{"Statement":` + Deny("ec2:CopyImage") + `}`})
		runPlan()
		c.want("backup:ListCopyJobs", Map{}, "CopyJobs.*.State", `["FAILED","COMPLETED"]`)
		c.wantProblem("copy-job-failed", "ec2:CopyImage")
		if sent := slices.Collect(store.Deliveries.List(c.DB.Stale())); len(sent) != 1 || !strings.Contains(sent[0].Event, "Copy job FAILED") {
			t.Errorf("the topic got %+v", sent)
		}

		// The first copy is past its retention, but the later backup is only in the first region.
		editAll(c, store.RecoveryPoints, func(p *model.RecoveryPoint) { p.Created = p.Created.AddDate(0, 0, -3) })
		c.Pass(2 * time.Minute)
		kept := value.JSON([]any{first["DestinationRecoveryPointArn"]})
		far.want("backup:ListRecoveryPointsByBackupVault", farVault, "RecoveryPoints.*.RecoveryPointArn", kept)

		c.Do("iam:DeleteRolePolicy", Map{"RoleName": "backup", "PolicyName": "no"})
		runPlan()
		c.Pass(2 * time.Minute)
		newest := c.Do("backup:ListCopyJobs", Map{}).Get("CopyJobs.0.DestinationRecoveryPointArn")
		far.want("backup:ListRecoveryPointsByBackupVault", farVault, "RecoveryPoints.*.RecoveryPointArn", value.JSON([]any{newest}))
		c.wantProblem("copy-job-failed", "")
	}, withOtherRegion)
}
