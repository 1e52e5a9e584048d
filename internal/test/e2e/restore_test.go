package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestRootComesBack checks that overwritten data returns when the root volume is replaced from a snapshot. The data is
// also in a copy of that snapshot that went to another region and back.
func TestRootComesBack(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	const elsewhere = "us-west-2"
	m := real(t, "--region", elsewhere)
	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano", "--block-device-mappings", "DeviceName=/dev/xvda,Ebs={VolumeSize=2}")
	m.WaitConsole(id, "disk boots=1(?s:.*)MICA-TINY: ready", patience)
	asked := 0
	sum := func(before, disk string) string { // of 4 MiB behind the partitions
		asked++
		m.console(t, id, fmt.Sprintf("%s; echo sum%d $(dd if=%s bs=1M skip=1500 count=4 2>/dev/null | md5sum)\n", before, asked, disk))
		return m.WaitConsole(id, fmt.Sprintf("sum%d ([0-9a-f]{32})", asked), patience)[1]
	}
	complete := func(region string, args ...string) string {
		snapshot := m.made("SnapshotId", append(args, "--region", region)...)
		testkit.Wait(t, patience, snapshot+" to be complete", func() bool {
			return m.made("Snapshots[0].State", "describe-snapshots", "--snapshot-ids", snapshot, "--region", region) == "completed"
		})
		return snapshot
	}
	const scribble = "dd if=/dev/urandom of=/dev/vda bs=1M seek=1500 count=4 conv=fsync"
	want := sum(scribble, "/dev/vda")
	root := strings.Fields(m.made("Volumes[0].[VolumeId,AvailabilityZone]", "describe-volumes"))
	snapshot := complete(Region, "create-snapshot", "--volume-id", root[0])
	if sum(scribble, "/dev/vda") == want {
		t.Fatal("the guest's writes change nothing")
	}

	m.MustAWS(nil, "ec2", "create-replace-root-volume-task", "--instance-id", id, "--snapshot-id", snapshot, "--delete-replaced-root-volume")
	m.WaitConsole(id, "disk boots=2(?s:.*)MICA-TINY: ready", patience)
	if got := sum("true", "/dev/vda"); got != want {
		t.Errorf("the replaced root has %s, want %s", got, want)
	}

	for _, way := range [][2]string{{Region, elsewhere}, {elsewhere, Region}} {
		copied := complete(way[1], "copy-snapshot", "--source-region", way[0], "--source-snapshot-id", snapshot)
		m.MustAWS(nil, "ec2", "delete-snapshot", "--snapshot-id", snapshot, "--region", way[0])
		snapshot = copied
	}
	volume := m.made("VolumeId", "create-volume", "--availability-zone", root[1], "--snapshot-id", snapshot)
	m.MustAWS(nil, "ec2", "wait", "volume-available", "--volume-ids", volume)
	m.MustAWS(nil, "ec2", "attach-volume", "--volume-id", volume, "--instance-id", id, "--device", "/dev/sdf")
	if got := sum("until [ -b /dev/vdb ]; do sleep 1; done", "/dev/vdb"); got != want {
		t.Errorf("the copy has %s, want %s", got, want)
	}
}
