package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/testkit"
)

// volumeNamed waits until a volume with a Name tag exists and its description contains a text, and returns its ID.
func (o *owner) volumeNamed(name, text string) string {
	o.t.Helper()
	o.m.until(text, "DescribeVolumes", named(name)...)
	return member(o.m.must("DescribeVolumes", named(name)...), "volumeId")
}

// addDisk adds the volume "data" to web, detaches it, and attaches it again. It also creates and deletes a volume on the Storage page.
func (o *owner) addDisk() {
	o.openInstance("web")
	o.openTab("Storage")
	o.Click("Add volume…")
	o.Submit("Name", "data", "Size (GiB)", "2")
	id := o.volumeNamed("data", "<status>attached<")
	o.ClickInRow(id, "Detach…")
	o.Submit()
	o.volumeNamed("data", "<status>available<")
	o.Click("Attach volume…")
	o.Submit("Volume", id)
	o.volumeNamed("data", "<status>attached<")
	o.volumeNamed("data", o.m.instanceNamed("web"))

	o.open("Volumes")
	o.Click("Create volume…")
	o.Submit("Name", "spare", "Size (GiB)", "4", "Type", "io2", "IOPS", "200")
	o.volumeNamed("spare", "<iops>200<")
	o.ClickInRow("spare", "Delete")
	o.Submit()
	testkit.Wait(o.t, patience, "the volume to be deleted", func() bool { return member(o.m.must("DescribeVolumes", named("spare")...), "volumeId") == "" })
}

// growDisk enlarges the volume of addDisk.
func (o *owner) growDisk() {
	o.openInstance("web")
	o.openTab("Storage")
	o.ClickInRow(o.volumeNamed("data", "<size>2<"), "Resize…")
	o.Submit("New size (GiB)", "5")
	o.volumeNamed("data", "<size>5<")
	o.Sees("5 GiB, data")
}

// snapshotInstance takes the snapshot "before upgrade" of all of web's volumes.
func (o *owner) snapshotInstance() {
	o.openInstance("web")
	o.Click("Snapshot…")
	o.Submit("Name", "before upgrade")
	o.m.until("<imageState>available<", "DescribeImages", named("before upgrade")...)
	image := o.m.must("DescribeImages", named("before upgrade")...)
	if got, want := strings.Count(image, "<snapshotId>"), len(o.m.disksOf(o.m.instanceNamed("web"))); got != want {
		o.t.Errorf("the snapshot has %d volumes, want %d", got, want)
	}
	o.Sees("Roll back…")
	o.Inspect("instance with a snapshot")
}

// restoreDisk attaches a copy of one of web's volumes from snapshotInstance's snapshot, and detaches it again.
func (o *owner) restoreDisk() {
	o.openInstance("web")
	o.openTab("Storage")
	o.ClickInRow("/dev/xvda", "Restore as a new volume…")
	o.Sees("Zone")
	o.lacks("the same file system UUID") // the guest could boot from a copy of its root volume, so that is not the default
	o.Click("Cancel")

	o.open("Volume snapshots")
	o.ClickInRow("web: before upgrade (/dev/xvda)", "Restore…")
	o.Set("Attach to", o.m.instanceNamed("web"))
	o.Sees("the same file system UUID")
	o.Submit("Name", "old files")
	id := o.volumeNamed("old files", "<status>attached<")
	source := member(o.m.must("DescribeVolumes", "VolumeId.1", id), "snapshotId")
	if source == "" || !strings.Contains(o.m.must("DescribeImages", named("before upgrade")...), source) {
		o.t.Errorf("the volume was created from %q, which is not part of the snapshot", source)
	}
	o.open("Volumes")
	o.ClickInRow("old files", "Detach…")
	o.Submit()
	o.volumeNamed("old files", "<status>available<")
	o.holds(`document.querySelector("tbody").textContent.includes("Attach…")`) // in the row's menu
	o.Inspect("storage")
}

// rollBack returns web to snapshotInstance's snapshot. The page is loaded again while the rollback runs.
func (o *owner) rollBack() {
	web := o.m.instanceNamed("web")
	before := o.m.disksOf(web)
	o.openInstance("web")
	o.openTab("Snapshots")
	o.ClickInRow("before upgrade", "Roll back…")
	o.Sees("since then will be lost")
	o.Submit()
	o.Do(chromedp.Reload())
	o.jobEnds("Rolled back to “before upgrade”")
	o.m.checkRolledBack(web, "before upgrade", before)
	if state := o.m.state(web); state != "running" {
		o.t.Errorf("web is %s after the rollback", state)
	}
	o.Sees("Roll back…")
	o.openTab("Storage")
	o.Sees("Last snapshot")
	o.lacks("No snapshots")
	o.Inspect("instance after a rollback")
	o.Click("Dismiss")
}

// cloneInstance clones web to web2, and creates the image "web image" from web.
func (o *owner) cloneInstance() {
	o.openInstance("web")
	o.Click("Clone…")
	o.Submit("Name", "web2")
	o.jobEnds("The clone web2 was created")
	o.Inspect("instance after a clone")
	clone := o.m.instanceNamed("web2")
	if got, want := len(o.m.disksOf(clone)), len(o.m.disksOf(o.m.instanceNamed("web"))); got != want || o.m.state(clone) != "running" {
		o.t.Errorf("the clone is %s with %d volumes, want running with %d", o.m.state(clone), got, want)
	}
	if images := o.m.must("DescribeImages"); strings.Contains(images, "temporary") {
		o.t.Errorf("the clone left an image: %s", images)
	}

	o.Click("Create image…")
	o.Submit("Name", "web image")
	o.Sees("is being created")
	o.Inspect("result of create image")
	o.Click("Done")
	o.m.until("<imageState>available<", "DescribeImages", "Filter.1.Name", "name", "Filter.1.Value.1", "web image")
}

// jobEnds waits until the instance's page shows the result of a rollback or clone, and checks it.
func (o *owner) jobEnds(want string) {
	o.t.Helper()
	var shown string
	testkit.Wait(o.t, 3*patience, want, func() bool {
		shown = o.text()
		return strings.Contains(shown, "Dismiss")
	})
	if !strings.Contains(shown, want) {
		o.t.Fatalf("the page does not show %q:\n%s", want, shown)
	}
}

// TestConsoleRollbackFailures checks that the page shows why a rollback failed or was refused, and that the snapshot of
// a terminated instance can be deleted.
//
//testrun:covers controlplane/services/jobs controlplane/client/instancesnapshot
func TestConsoleRollbackFailures(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	web := m.launchWeb()
	m.addDataVolume(web)
	m.must("ModifyInstanceAttribute", "InstanceId", web, "DisableApiStop.Value", "true")
	o := newOwner(t, m)
	o.snapshotInstance()
	o.ClickInRow("before upgrade", "Roll back…")
	o.Sees("it has stop protection")
	o.rollBackRootVolume(web)
	m.must("ModifyInstanceAttribute", "InstanceId", web, "DisableApiStop.Value", "false")

	o.SignOut()
	o.m = m.userDenied("DetachVolume")
	o.SignIn()
	o.openInstance("web")
	o.openTab("Snapshots")
	o.ClickInRow("before upgrade", "Roll back…")
	o.Sees("is not authorized to perform: ec2:DetachVolume")

	// This policy lets the plan pass, and the job fail.
	m.iamCall("PutUserPolicy", "UserName", "no-DetachVolume", "PolicyName", "own", "PolicyDocument", `{"Version":"2012-10-17","Statement":[`+
		`{"Effect":"Allow","Action":"ec2:*","Resource":"*"},{"Effect":"Deny","Action":"ec2:CreateVolume","Resource":"*",`+
		`"Condition":{"ForAnyValue:StringEquals":{"aws:CalledVia":"jobs.mica"}}}]}`)
	o.openInstance("web")
	o.openTab("Snapshots")
	o.ClickInRow("before upgrade", "Roll back…")
	o.Submit()
	o.jobEnds("ec2:CreateVolume")
	o.Inspect("instance after a failed rollback")

	m.must("TerminateInstances", "InstanceId.1", web)
	m.until("<name>terminated<", "DescribeInstances")
	o.open("Instance snapshots")
	o.Sees("web (terminated)")
	o.Inspect("storage with a terminated instance")
	o.ClickInRow("web (terminated)", "Delete")
	o.Submit()
	o.Sees("No instance snapshots")
	if all := m.must("DescribeSnapshots"); strings.Contains(all, "before upgrade") {
		t.Errorf("volume snapshots remain: %s", all)
	}
}

// rollBackRootVolume returns an instance to a snapshot of its root volume that was taken through the API.
func (o *owner) rollBackRootVolume(id string) {
	root := []string{"Filter.1.Name", "attachment.instance-id", "Filter.1.Value.1", id, "Filter.2.Name", "attachment.device", "Filter.2.Value.1", "/dev/xvda"}
	volume := member(o.m.must("DescribeVolumes", root...), "volumeId")
	snapshot := member(o.m.must("CreateSnapshot", "VolumeId", volume, "Description", "nightly"), "snapshotId")
	o.m.until("<status>completed<", "DescribeSnapshots", "SnapshotId.1", snapshot)
	o.open("Volume snapshots")
	o.ClickInRow("nightly", "Roll back…")
	o.Submit()
	o.wantMembers(o.m.must("DescribeVolumes", root...), "snapshotId", snapshot)
}
