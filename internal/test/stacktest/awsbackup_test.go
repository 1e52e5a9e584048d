package stacktest

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/test/require"
)

var vault = Map{"BackupVaultName": "main"}

// serviceRole creates a role that a service may assume, with managed policies of the path /service-role/.
func (c *Caller) serviceRole(service string, policies ...string) string {
	trust := Map{"Statement": Map{"Effect": "Allow", "Action": "sts:AssumeRole", "Principal": Map{"Service": service + ".amazonaws.com"}}}
	role := c.Do("iam:CreateRole", Map{"RoleName": service, "AssumeRolePolicyDocument": trust}).Text("Role.Arn")
	for _, name := range policies {
		c.Do("iam:AttachRolePolicy", Map{"RoleName": service, "PolicyArn": "arn:aws:iam::aws:policy/service-role/" + name})
	}
	return role
}

// backupRequest prepares a backup of a new instance.
func (c *Cloud) backupRequest() Map {
	c.Do("backup:CreateBackupVault", vault)
	return vault.With(Map{
		"IamRoleArn":  c.serviceRole("backup", "AWSBackupServiceRolePolicyForBackup", "AWSBackupServiceRolePolicyForRestores"),
		"ResourceArn": arn.Of("ec2", Region, Account, "instance/"+c.launchWeb(1)[0]),
	})
}

// editAll changes all rows of a table, and gives the loops time to react.
func editAll[R any](c *Cloud, table *store.Table[*R], change func(*R)) {
	c.Write(func(tx *store.Tx) (err error) {
		for row := range table.List(tx) {
			next := *row
			change(&next)
			err = cmp.Or(err, table.Put(tx, &next))
		}
		return err
	})
	c.Pass(time.Minute)
}

// readBack stands in for package backup, which the lifetime test covers.
func (c *Cloud) readBack(damage string) {
	c.Pass(time.Minute)
	editAll(c, store.Snapshots, func(x *model.Snapshot) { x.Verified, x.Damage = time.Now(), damage })
}

// want checks the text at a path of a response, and returns the response.
func (c *Caller) want(name string, request Map, path, want string) Map {
	c.cloud.t.Helper()
	got := c.Do(name, request)
	if got.Text(path) != want {
		c.cloud.t.Errorf("%s: want %s = %s, got %s", name, path, want, value.JSON(got))
	}
	return got
}

func TestARecoveryPointIsCompleteOnlyWhileItIsKnownToBeReadable(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		request := c.backupRequest()
		job := c.Do("backup:StartBackupJob", request).Pick("BackupJobId")
		c.Pass(time.Minute)
		point := c.want("backup:DescribeBackupJob", job, "StatusMessage", "Reading the data back.").Pick("RecoveryPointArn")
		restore := point.With(Map{"IamRoleArn": request["IamRoleArn"], "Metadata": Map{"instanceType": "t3.micro"}, "CopySourceTagsToRestoredResource": true})
		c.Refused("InvalidRequestException: CREATING", "backup:StartRestoreJob", restore)

		c.readBack("")
		c.Root(Operator).Refused("ResourceNotFoundException", "backup:StartRestoreJob", restore)
		c.Refused("InvalidParameterValueException: colour", "backup:StartRestoreJob", restore.With(Map{"Metadata": Map{"Colour": "red"}}))
		withTokens := func(word string) Map {
			return restore.With(Map{"Metadata": Map{"instanceType": "t3.micro", "RequireIMDSv2": word}})
		}
		c.Refused("InvalidParameterValueException: RequireIMDSv2 must be true or false", "backup:StartRestoreJob", withTokens("required"))

		restoring := c.Do("backup:StartRestoreJob", withTokens("True"))
		c.Pass(time.Minute)
		c.want("backup:DescribeRestoreJob", restoring, "Status", "COMPLETED")
		restored := Map{"Filters": Map{"Name": "instance-type", "Values": "t3.micro"}}
		c.want("ec2:DescribeInstances", restored, "Reservations.0.Instances.0.Tags.0.Value", "web")
		c.want("ec2:DescribeInstances", restored, "Reservations.0.Instances.0.MetadataOptions.HttpTokens", "required")

		job = c.Do("backup:StartBackupJob", request).Pick("BackupJobId")
		c.readBack("a block is missing")
		c.want("backup:DescribeBackupJob", job, "State", "FAILED")
		c.want("backup:ListRecoveryPointsByBackupVault", vault, "RecoveryPoints.*.Status", `["PARTIAL"]`)
		c.want("backup:ListProtectedResources", Map{}, "Results", "[]")

		// The repository is shared, but the state would be lost with the host.
		c.Write(func(tx *store.Tx) error {
			host := store.Hosts.Get(tx, slices.Collect(store.RecoveryPoints.List(tx))[0].Host)
			return store.Servers.Put(tx, &model.Server{ID: "server", Name: host.Name})
		})
		c.Refused("InvalidRequestException: mica backup on", "backup:StartBackupJob", request)

		editAll(c, store.Servers, func(s *model.Server) { s.Name = "other" })
		c.Do("backup:StartBackupJob", request)
		c.readBack("")

		editAll(c, store.Hosts, func(h *model.Host) { h.Repository = h.ID })
		c.Refused("InvalidRequestException: mica backup on", "backup:StartBackupJob", request)
	})
}

func TestALockedVaultKeepsARecoveryPointUntilItExpires(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		keep := func(days int) Map { return Map{"Lifecycle": Map{"DeleteAfterDays": days}} }
		request := c.backupRequest()
		c.Pass(time.Minute)
		c.Do("backup:PutBackupVaultLockConfiguration", vault.With(Map{"MinRetentionDays": 7, "ChangeableForDays": 3}))
		c.Refused("InvalidParameterValueException: lock", "backup:StartBackupJob", request.With(keep(1)))
		point := c.Do("backup:StartBackupJob", request.With(keep(30))).Pick("RecoveryPointArn").With(vault)
		c.readBack("")

		require.NoError(t, accounts.CheckNoLocks(c.DB.Stale(), Account))
		editAll(c, store.Vaults, func(v *model.Vault) { v.LockFinal = v.LockFinal.AddDate(0, 0, -3) })
		if err := accounts.CheckNoLocks(c.DB.Stale(), Account); !strings.Contains(fmt.Sprint(err), "the backup vault main") {
			t.Errorf("a teacher's reset gets %v", err)
		}

		row := store.RecoveryPoints.Get(c.DB.Stale(), point.Text("RecoveryPointArn"))
		c.Refused("InvalidRequestException: final", "backup:DeleteBackupVaultLockConfiguration", vault)
		c.Refused("InvalidRequestException: locked", "backup:DeleteRecoveryPoint", point)
		c.Refused("InvalidRequestException: extended", "backup:UpdateRecoveryPointLifecycle", point.With(keep(7)))
		c.Refused("InvalidRequestException", "backup:DeleteBackupVault", vault)
		c.Refused("OperationNotPermitted: AWS Backup", "ec2:DeregisterImage", Map{"ImageId": row.Image})
		c.Refused("OperationNotPermitted: AWS Backup", "ec2:DisableImage", Map{"ImageId": row.Image})

		editAll(c, store.RecoveryPoints, func(p *model.RecoveryPoint) { p.Created = p.Created.AddDate(0, 0, -30) })
		c.want("ec2:DescribeSnapshots", Map{"OwnerIds": "self"}, "Snapshots", "[]")
		c.Do("backup:DeleteBackupVault", vault)
	})
}

func TestABackupPlanFollowsANamedVolume(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		const replaced, mistyped = "vol-0000000000000000a", "vol-0000000000000000b"
		arnOf := func(id string) string { return arn.Of("ec2", Region, Account, "volume/"+id) }
		role := c.backupRequest()["IamRoleArn"]
		id := c.Do("ec2:CreateVolume", Map{"AvailabilityZone": Region + "a", "Size": 1}).Text("VolumeId")
		editAll(c, store.Volumes, func(v *model.Volume) {
			if v.ID == id {
				v.Ancestors = []string{replaced}
			}
		})
		plan := c.Do("backup:CreateBackupPlan", Map{"BackupPlan": Map{"BackupPlanName": "hourly",
			"Rules": Map{"RuleName": "all", "TargetBackupVaultName": "main", "ScheduleExpression": "cron(5 * * * ? *)"}}}).Pick("BackupPlanId")
		c.Do("backup:CreateBackupSelection", plan.With(Map{"BackupSelection": Map{
			"SelectionName": "named", "IamRoleArn": role, "Resources": []any{arnOf(replaced), arnOf(mistyped)},
		}}))

		c.Pass(5 * time.Minute)
		c.readBack("")
		c.want("backup:ListBackupJobs", Map{"ByState": "COMPLETED"}, "BackupJobs.*.ResourceArn", value.JSON([]any{arnOf(id)}))
		c.want("backup:ListBackupJobs", Map{"ByState": "FAILED", "ByResourceType": "EBS"}, "BackupJobs.*.ResourceArn", value.JSON([]any{arnOf(mistyped)}))
		if found := fmt.Sprint(c.Env().Findings(t.Context(), c.DB.Stale())); !strings.Contains(found, mistyped) {
			t.Errorf("doctor finds %s", found)
		}
	})
}

func TestABackupPlanSelectsByTags(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		request, excluded := c.backupRequest(), c.launchWeb(1)
		c.Do("ec2:CreateTags", Map{"Resources": excluded, "Tags": Map{"stage": "test-1"}})
		var volume Map
		for _, role := range []string{"db", "web"} {
			volume = c.Do("ec2:CreateVolume", Map{"AvailabilityZone": Region + "a", "Size": 1,
				"TagSpecifications": Map{"ResourceType": "volume", "Tags": Map{"role": role}}})
		}
		plan := c.Do("backup:CreateBackupPlan", Map{"BackupPlan": Map{"BackupPlanName": "hourly",
			"Rules": Map{"RuleName": "all", "TargetBackupVaultName": "main", "ScheduleExpression": "cron(5 * * * ? *)"}}}).Pick("BackupPlanId")
		c.Do("backup:CreateBackupSelection", plan.With(Map{"BackupSelection": Map{
			"SelectionName": "web", "IamRoleArn": request["IamRoleArn"],
			"ListOfTags": Map{"ConditionType": "STRINGEQUALS", "ConditionKey": "role", "ConditionValue": "web"},
			"Conditions": Map{"StringNotLike": Map{"ConditionKey": "aws:ResourceTag/stage", "ConditionValue": "test-*"}},
		}}))

		c.Pass(5 * time.Minute)
		c.ReplaceLeader()
		c.readBack("")
		c.want("backup:ListProtectedResources", Map{}, "Results.*.ResourceArn",
			value.JSON([]any{request["ResourceArn"], arn.Of("ec2", Region, Account, "volume/"+volume.Text("VolumeId"))}))
		snapshot := store.SnapshotsByVolume.First(c.DB.Stale(), volume.Text("VolumeId"))
		c.Refused("OperationNotPermitted: AWS Backup", "ec2:DeleteSnapshot", Map{"SnapshotId": snapshot.ID})

		c.Do("iam:PutRolePolicy", Map{"RoleName": "backup", "PolicyName": "no", "PolicyDocument": `{"Statement":` + Deny("ec2:CreateImage") + `}`})
		c.Pass(time.Hour)
		c.want("backup:ListBackupJobs", Map{"ByResourceType": "EC2"}, "BackupJobs.*.State", `["FAILED","COMPLETED"]`)
		if found := fmt.Sprint(c.Env().Findings(t.Context(), c.DB.Stale())); !strings.Contains(found, "ec2:CreateImage") {
			t.Errorf("doctor finds %s", found)
		}

		c.readBack("")
		editAll(c, store.RecoveryPoints, func(p *model.RecoveryPoint) { p.KeepDays, p.Created = 1, p.Created.AddDate(0, 0, -2) })
		c.Pass(time.Minute)
		c.want("backup:ListProtectedResources", Map{}, "Results.*.ResourceType", `["EC2"]`) // its last good backup does not expire
	})
}

func init() {
	samplesOfOperations[store.VaultJobs.Name()] = sample{
		prepare: prepareBackupJob,
		// The job would complete once package backup had read the snapshots back.
		succeeded: func(row model.Operation) bool { return row.(*model.VaultJob).Message == "Reading the data back." },
		call:      "ec2:CreateImage", service: "backup.amazonaws.com", principal: "assumed-role/backup/",
	}
}

// prepareBackupJob prepares a job that cannot begin while the hosts are paused.
func prepareBackupJob(c *Cloud, user *Caller) func() {
	request := c.backupRequest()
	c.Pass(time.Minute)
	c.SetHook(func(ctx context.Context, m store.Meta, change func(*store.Tx) error) error {
		if m.Action == "backup:RunJob" && c.HostsPaused.Load() {
			return store.ErrNotLeader
		}
		return c.DB.Update(ctx, m, change)
	})

	return func() {
		rule := Map{"RuleName": "all", "TargetBackupVaultName": "main", "ScheduleExpression": "cron(5 0 * * ? *)"}
		plan := user.Do("backup:CreateBackupPlan", Map{"BackupPlan": Map{"BackupPlanName": "daily", "Rules": rule}}).Pick("BackupPlanId")
		selection := Map{"SelectionName": "web", "IamRoleArn": request["IamRoleArn"], "Resources": request["ResourceArn"]}
		user.Do("backup:CreateBackupSelection", plan.With(Map{"BackupSelection": selection}))
		c.Await("the job", func() bool { return store.VaultJobs.Len(c.DB.Stale()) > 0 })
	}
}
