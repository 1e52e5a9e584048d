package e2e

import (
	"path/filepath"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleAWSBackup creates a plan, backs up a real guest and its volume, and restores them after the guest was terminated.
//
//testrun:covers controlplane/services/awsbackup
func TestConsoleAWSBackup(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := real(t)
	group := m.made("GroupId", "create-security-group", "--group-name", "old", "--description", "old")
	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t2.nano", "--security-group-ids", group,
		"--tag-specifications", "ResourceType=instance,Tags=[{Key=backup,Value=daily},{Key=Name,Value=web}]")
	m.WaitState(id, "running")

	o := newOwner(t, m)
	o.open("Backup plans")
	o.Click("Back up now…")
	o.Refused("Ask the operator", "Resource", "web")
	o.prints("[]", "backup list-backup-vaults", "BackupVaultList")
	m.CLI("backup", "on", filepath.Join(m.Dir, "backups"))

	o.createBackupPlan()
	o.Click("Back up now…")
	o.Submit("Resource", "web")
	o.seesRow("web", "Completed")
	o.Click("Back up now…")
	o.Submit("Type", "Volume", "Resource", "vol-", "Days to keep", "")
	o.seesRow("vol-", "Completed")

	m.MustAWS(nil, "ec2", "terminate-instances", "--instance-ids", id)
	m.WaitState(id, "terminated")
	m.MustAWS(nil, "ec2", "delete-security-group", "--group-id", group)
	o.restoreIntoNewVPC(group)

	o.open("Recovery points")
	o.ClickInRow("Never", "Restore…")
	o.Submit("Availability zone", Region, "Role", "AWSBackupDefaultServiceRole")
	o.holds(`document.querySelector("td a[href*=vol-]")?.closest("tr").innerText.includes("Completed")`)
	o.Inspect("backup jobs")
	o.fitsLaptop("backup jobs")
	o.click(`//td/a[starts-with(., "vol-")]`)
	o.Sees("1 match")

	o.deleteBackups()
}

func (o *owner) createBackupPlan() {
	o.Click("Create backup plan…")
	o.Sees("Time zone")
	o.Inspect("new backup plan")
	o.Submit("Name", "nightly", "Tag key", "backup", "Tag value", "daily", "Days to keep", "7", "Time zone", "Europe/Berlin",
		"Day", "Custom schedule", "Schedule", "cron(0 1 1 1 ? 2099)") // it must not run during the test
	o.seesRow("backup=daily", "cron(0 1 1 1 ? 2099), Europe/Berlin. Kept in Default for 7 d")
	o.Inspect("backup plans")
	o.fitsLaptop("backup plans")
}

func (o *owner) restoreIntoNewVPC(deletedGroup string) {
	vpc := o.m.made("Vpc.VpcId", "create-vpc", "--cidr-block", "10.9.0.0/16")
	subnet := o.m.made("Subnet.SubnetId", "create-subnet", "--vpc-id", vpc, "--cidr-block", "10.9.1.0/24")
	o.m.made("GroupId", "create-security-group", "--vpc-id", vpc, "--group-name", "rescue", "--description", "rescue")

	o.open("Recovery points")
	o.seesRow("web", "Completed")
	o.Inspect("recovery points")
	o.fitsLaptop("recovery points")
	o.ClickInRow("web", "Restore…")
	o.Refused(deletedGroup)

	o.ClickInRow("web", "Restore…")
	o.Set("Change the subnet", "on")
	o.Inspect("restore an instance")
	o.Submit("VPC", "10.9.0.0", "Subnet", "10.9.1.0", "rescue", "on")
	o.Sees("aws backup start-restore-job")
	o.holds(`document.querySelector("td a[href*=instances]")?.closest("tr").innerText.includes("Completed")`)
	o.prints("[[running rescue daily]]", "ec2 describe-instances --filters Name=subnet-id,Values="+subnet,
		"Reservations[].Instances[].[State.Name, SecurityGroups[0].GroupName, Tags[?Key=='backup'].Value | [0]]")

	o.Do(chromedp.SendKeys(".find", "web\r"))
	o.ClickInRow("recovery point", "web")
	o.Sees("1 match")
}

func (o *owner) deleteBackups() {
	o.open("Recovery points")
	for _, kind := range []string{"Instance", "Volume"} {
		o.ClickInRow(kind, "Delete")
		o.Submit()
	}
	o.Sees("No recovery points.")
	o.Sees("aws backup delete-recovery-point")

	o.open("Backup plans")
	o.ClickInRow("nightly", "Delete")
	o.Submit()
	o.Sees("No backup plans.")
	o.ClickInRow("Default", "Delete")
	o.Submit()
	o.Sees("No vaults.")
}
