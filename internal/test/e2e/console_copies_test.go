package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleCopiesBackups copies a real backup to a region that has no repository, and edits the copies of a plan and a policy.
//
//testrun:covers controlplane/services/awsbackup controlplane/services/dlm
func TestConsoleCopiesBackups(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := real(t, "--region", otherRegion)
	m.CLI("backup", "on", filepath.Join(m.Dir, "backups"))
	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t2.nano",
		"--tag-specifications", "ResourceType=instance,Tags=[{Key=backup,Value=daily},{Key=Name,Value=web}]")
	m.WaitState(id, "running")

	o := newOwner(t, m)
	o.editPlanCopies()
	o.editPolicyCopies()

	o.Click("Back up now…")
	o.Submit("Resource", "web")
	o.seesRow("web", "Completed")
	o.open("Recovery points")
	o.ClickInRow("web", "Copy…")
	o.Inspect("copy a recovery point")
	o.Submit("Destination vault", "far")
	o.seesRow("far in "+otherRegion, "shares its blocks with the original")
	o.fitsLaptop("copy jobs")

	o.open("Recovery points")
	o.seesRow("Copied from Default in "+Region, "adds no protection")
	o.Inspect("a copied recovery point")
	o.ClickInRow("Copied from", "Restore…")
	o.Sees("Subnet")
	o.Click("Cancel")

	for _, page := range []string{"AMIs", "Volume snapshots"} {
		o.open(page)
		o.Sees("shares its blocks with the original")
	}
	for _, command := range [][]string{{"image", "list"}, {"volume", "snapshot", "list", "--region", otherRegion}} {
		if out, err := m.tryCLI(command...); err != nil || !strings.Contains(out, "shares its blocks with the original") {
			t.Errorf("mica %v: %v\n%s", command, err, out)
		}
	}
}

func (o *owner) editPlanCopies() {
	o.open("Backup plans")
	o.Click("Create backup plan…")
	o.Set("Copy each backup", "on")
	o.Inspect("new backup plan with a copy")
	o.Submit("Name", "nightly", "Tag key", "backup", "Tag value", "daily", "Days to keep the copy", "90",
		"Day", "Custom schedule", "Schedule", "cron(0 1 1 1 ? 2099)")
	o.seesRow("nightly", "Copied to Copies in "+otherRegion+" for 90 d")

	o.ClickInRow("nightly", "Edit schedule…")
	o.Submit("Destination vault", "archive")
	o.seesRow("nightly", "Copied to archive in "+otherRegion+" for 90 d")
}

func (o *owner) editPolicyCopies() {
	o.Click("Create lifecycle policy…")
	o.Set("Copy to another region", "on")
	o.Inspect("new lifecycle policy")
	o.Submit("Name", "images", "Create", "Images of instances", "Tag key", "backup", "Tag value", "never")
	o.seesRow("backup=never", otherRegion+", for 7 days")

	o.ClickInRow("backup=never", "Edit copies…")
	o.Submit("Days to keep the copy", "30")
	o.seesRow("backup=never", otherRegion+", for 30 days")
	o.fitsLaptop("lifecycle policies")
}
