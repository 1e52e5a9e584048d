package e2e

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// backupTeam is an account that has the guide's role and vault.
type backupTeam struct {
	t *testing.T
	// user has only AWSBackupFullAccess.
	root, user *Mica
	role       string
}

// TestAWSBackup backs up an instance and a volume by tag. After the host has lost their files, an IAM user restores both.
//
//testrun:covers controlplane/services/awsbackup
func TestAWSBackup(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	m := real(t)
	m.CLI("backup", "on", filepath.Join(m.Dir, "backups"))
	m.CLI("backup", "now") // the operator's first backup is over before the team has data
	b := newBackupTeam(t, m)
	team := b.root

	key := b.text(team, "KeyMetadata.Arn", "kms", "create-key")
	id := team.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano",
		"--block-device-mappings", "DeviceName=/dev/sdf,Ebs={VolumeSize=1,Encrypted=true,KmsKeyId="+key+"}")
	m.WaitConsole(id, "MICA-TINY: ready", patience)
	zone := team.made("Volumes[0].AvailabilityZone", "describe-volumes")
	volume := team.made("VolumeId", "create-volume", "--availability-zone", zone, "--size", "1", "--volume-type", "gp3")
	b.attach(volume, id)

	const plugged = "until [ -b /dev/vdc ]; do sleep 1; done; "
	const mount = "for d in vdb vdc; do mkdir /$d; mount -t ext4 /dev/$d /$d; done; "
	checksums := func(id, before string) string {
		mark := rand.Text()
		m.console(t, id, before+"echo "+mark+" $(md5sum /disk/f /vdb/f /vdc/f; umount /vdc; sync; sync) end$?\n")
		return m.WaitConsole(id, mark+` ([^$]*?)end\d`, patience)[1]
	}
	want := checksums(id, plugged+"for d in vdb vdc; do mke2fs /dev/$d 16384; done; "+mount+
		"for d in disk vdb vdc; do head -c 700000 /dev/urandom > /$d/f; done; grep -q vdb /proc/mounts && ")
	if len(strings.Fields(want)) != 6 {
		t.Fatalf("the guest has not written three files:\n%s", m.Console(id))
	}
	team.MustAWS(nil, "ec2", "detach-volume", "--volume-id", volume)
	b.await(team, "available", "Volumes[0].State", "ec2", "describe-volumes", "--volume-ids", volume)

	team.MustAWS(nil, "ec2", "create-tags", "--resources", id, volume, "--tags", "Key=backup,Value=daily")
	b.runPlan()
	m.loseVolumes(3)

	restored, restoredVolume := path.Base(b.restore(id)), b.restore(volume)
	m.WaitConsole(restored, "disk boots=2(?s:.*)MICA-TINY: ready", patience)
	b.attach(path.Base(restoredVolume), restored)
	if got := checksums(restored, plugged+mount); got != want {
		t.Errorf("the restored files are %q, want %q", got, want)
	}
	keys := team.made("Volumes[].KmsKeyId", "describe-volumes", "--filters", "Name=attachment.instance-id,Values="+restored)
	if keys != key {
		t.Errorf("the restored volumes have the keys %q, want only %s", keys, key)
	}
}

func newBackupTeam(t *testing.T, m *Mica) *backupTeam {
	b := &backupTeam{t: t, root: m.NewAccount("team")}
	b.root.followGuide("aws-backup.md", "Create a role and a vault")
	b.role = b.text(b.root, "Role.Arn", "iam", "get-role", "--role-name", "AWSBackupTeam")

	b.root.MustAWS(nil, "iam", "create-user", "--user-name", "amy")
	b.root.MustAWS(nil, "iam", "attach-user-policy", "--user-name", "amy", "--policy-arn", "arn:aws:iam::aws:policy/AWSBackupFullAccess")
	b.user = new(*b.root)
	b.root.MustAWS(&b.user.Keys, "iam", "create-access-key", "--user-name", "amy",
		"--query", "AccessKey.{access_key: AccessKeyId, secret_key: SecretAccessKey}")
	return b
}

func (b *backupTeam) text(who *Mica, query string, args ...string) string {
	b.t.Helper()
	return who.MustAWS(nil, append(args, "--query", query, "--output", "text")...)
}

// await repeats a command until its result is want, or shows a failed job.
func (b *backupTeam) await(who *Mica, want, query string, args ...string) {
	b.t.Helper()
	testkit.Wait(b.t, patience, fmt.Sprint(args, " to show ", want), func() bool {
		got := b.text(who, query, args...)
		if strings.Contains(got, "FAILED") {
			b.t.Fatal(who.MustAWS(nil, args...))
		}
		return got == want
	})
}

func (b *backupTeam) attach(volume, instance string) {
	b.t.Helper()
	b.await(b.root, "available", "Volumes[0].State", "ec2", "describe-volumes", "--volume-ids", volume)
	b.root.MustAWS(nil, "ec2", "attach-volume", "--volume-id", volume, "--instance-id", instance, "--device", "/dev/sdg")
}

// runPlan creates a plan that is due at the next full minute, and waits for its two jobs.
func (b *backupTeam) runPlan() {
	const document = `{"BackupPlanName":"daily","Rules":[{"RuleName":"soon","TargetBackupVaultName":"team","ScheduleExpression":"cron(%s)"}]}`
	plan := b.text(b.user, "BackupPlanId", "backup", "create-backup-plan", "--backup-plan", fmt.Sprintf(document, "0 0 1 1 ? *"))
	b.user.MustAWS(nil, "backup", "create-backup-selection", "--backup-plan-id", plan, "--backup-selection",
		"SelectionName=tagged,IamRoleArn="+b.role+",ListOfTags=[{ConditionType=STRINGEQUALS,ConditionKey=backup,ConditionValue=daily}]")

	// A slow request can arrive after the minute that it names.
	for scheduled := false; !scheduled; {
		due := time.Now().UTC().Truncate(time.Minute).Add(time.Minute)
		b.user.MustAWS(nil, "backup", "update-backup-plan", "--backup-plan-id", plan,
			"--backup-plan", fmt.Sprintf(document, due.Format("4 15 ? * * *")))
		scheduled = time.Now().Before(due) || b.text(b.user, "length(BackupJobs)", "backup", "list-backup-jobs") != "0"
	}
	b.await(b.user, "COMPLETED\tCOMPLETED", "BackupJobs[:2].State", "backup", "list-backup-jobs")
}

// loseVolumes ends the guests, and restarts Mica without the files of its n volumes and without its local snapshots.
func (m *Mica) loseVolumes(n int) {
	m.t.Helper()
	m.Kill()
	m.CLI("down")

	files, _ := filepath.Glob(filepath.Join(m.Dir, "data", "volumes", "vol-*"))
	if len(files) < n {
		m.t.Fatalf("found the files %v, want those of %d volumes", files, n)
	}
	for _, name := range append(files, filepath.Join(m.Dir, "data", "snapshots")) {
		require.NoError(m.t, os.RemoveAll(name))
	}
	m.Up()
}

// restore restores an instance or a volume with the guide's commands, and returns the new resource's ARN.
func (b *backupTeam) restore(id string) string {
	b.t.Helper()
	var job struct{ RestoreJobID, CreatedResourceARN string }
	require.NoError(b.t, json.Unmarshal(b.user.followGuide("aws-backup.md", "Restore", "instance="+id, "role="+b.role), &job))
	b.await(b.user, "COMPLETED", "Status", "backup", "describe-restore-job", "--restore-job-id", job.RestoreJobID)
	return job.CreatedResourceARN
}

// backupCloud prepares testdata/services-backup.txt. Its host is real, because simulated hosts store no backups.
func backupCloud(t *testing.T) (user *Mica, values []string) {
	m := real(t)
	m.CLI("backup", "on", filepath.Join(m.Dir, "backups"))
	b := newBackupTeam(t, m)
	team := b.root
	team.MustAWS(nil, "iam", "attach-user-policy", "--user-name", "amy", "--policy-arn", "arn:aws:iam::aws:policy/AmazonSNSFullAccess")

	id := team.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano")
	team.WaitState(id, "running")
	team.MustAWS(nil, "ec2", "stop-instances", "--force", "--instance-ids", id)
	team.WaitState(id, "stopped")
	volume := team.made("Volumes[0].VolumeId", "describe-volumes")
	team.MustAWS(nil, "ec2", "detach-volume", "--volume-id", volume)

	arn := "arn:aws:ec2:" + Region + ":" + team.Keys.Account
	return b.user, []string{"role=" + b.role, "volume=" + arn + ":volume/" + volume, "rootless=" + arn + ":instance/" + id}
}
