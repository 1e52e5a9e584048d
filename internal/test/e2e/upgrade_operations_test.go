package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestCommandsAndBackupsContinueAfterAnUpgrade covers the operations that need real guests and disks. Package clustertest
// upgrades in the middle of the other kinds.
//
//testrun:takes 4m
//testrun:covers controlplane/services/kit/operation
func TestCommandsAndBackupsContinueAfterAnUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	today, err := harness.Shared()
	require.NoError(t, err)
	opt := realOptions(t)
	opt.Binary, err = harness.Released(t.Context(), "a8b884d")
	require.NoError(t, err)
	m := Start(t, opt)

	m.CLI("backup", "on", filepath.Join(m.Dir, "backups"))
	m.CLI("backup", "now")
	id := m.Run("--image-id", m.ImportDebian(), "--instance-type", savedType, m.managedProfile())
	b := newBackupTeam(t, m)
	zone := b.root.made("AvailabilityZones[0].ZoneName", "describe-availability-zones")
	vault := b.text(b.root, "BackupVaultList[0].BackupVaultName", "backup", "list-backup-vaults")
	volume := b.root.made("VolumeId", "create-volume", "--availability-zone", zone, "--size", "1")
	b.await(b.root, "available", "Volumes[0].State", "ec2", "describe-volumes", "--volume-ids", volume)

	m.WaitConsole(id, `Cloud-init v\. .* finished`, 5*patience)
	testkit.Wait(t, patience, "the guest to be online", func() bool {
		return m.ssm("InstanceInformationList[].PingStatus", "describe-instance-information") == "Online"
	})
	command := m.ssm("Command.CommandId", "send-command", "--instance-ids", id, "--document-name", "AWS-RunShellScript",
		"--parameters", `{"commands":["echo ran >>/runs","until [ -e /go ]; do sleep 1; done","cat /runs"]}`)
	testkit.Wait(t, patience, "the command to start", func() bool {
		return m.ssm("ExecutionStartDateTime", "get-command-invocation", "--command-id", command, "--instance-id", id) != ""
	})

	// The old release dies when it has committed the job, so the job is certain to be unfinished.
	m.Stop()
	m.arm(t, "server.committed.StartBackupJob")
	_, _ = b.root.AWS("backup", "start-backup-job", "--backup-vault-name", vault, "--iam-role-arn", b.role,
		"--resource-arn", fmt.Sprintf("arn:aws:ec2:%s:%s:volume/%s", Region, b.root.Keys.Account, volume))
	m.WaitDeath()

	m.Bin = today
	m.disarm(t)
	testkit.Wait(t, patience, "the upgrade to be finished", func() bool {
		out, err := m.tryCLI("cluster", "upgrade", "--finish")
		return err == nil && strings.Contains(out, fmt.Sprint("schema ", store.Schema))
	})

	b.await(b.root, "COMPLETED", "BackupJobs[].State", "backup", "list-backup-jobs")
	b.await(b.root, "COMPLETED", "RecoveryPoints[].Status", "backup", "list-recovery-points-by-backup-vault", "--backup-vault-name", vault)
	m.CLI("exec", id, "--", "touch", "/go")
	if runs := m.awaitCommand(command, id); runs != "ran\n" {
		t.Errorf("the command printed %q, want one run", runs)
	}
}
