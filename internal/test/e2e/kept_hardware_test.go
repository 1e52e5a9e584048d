package e2e

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	keptUUID = "6f1c2a9e-4b7d-4e35-9a10-c3d58e7f0b24"
	// scsiDisk defines a shell function that waits for the disk at a SCSI target, and prints its name.
	scsiDisk = `at() { until d=$(ls /sys/bus/virtio/devices/*/host*/target*:0:$1/*/block) && [ -b "/dev/$d" ]; do usleep 50000; done; echo $d; }; `
)

// importGeneric imports the test guest that has drivers for SCSI disks and the watchdog.
func (m *Mica) importGeneric(flags ...string) string {
	args := []string{"image", "import", guestimg.TinyGeneric(m.t), "--name", "generic", "--root-size", "1"}
	return strings.TrimSpace(m.CLI(append(args, flags...)...))
}

// withInstanceTags adds tags in the form KEY=VALUE to the parameters of a launch.
func withInstanceTags(params []string, tags ...string) []string {
	params = append(params, "TagSpecification.1.ResourceType", "instance")
	for n, tag := range tags {
		key, value, _ := strings.Cut(tag, "=")
		at := fmt.Sprintf("TagSpecification.1.Tag.%d.", n+1)
		params = append(params, at+"Key", key, at+"Value", value)
	}
	return params
}

// prints requires the output of a command in a guest that was launched withShell.
func (m *Mica) prints(t *testing.T, id, command, want string) {
	t.Helper()
	if got := m.sh(t, id, scsiDisk+command); got != want {
		t.Fatalf("`%s` printed %q, want %q", command, got, want)
	}
}

func TestKeptHardware(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	m := real(t)
	ami := m.importGeneric()
	shell := m.withShell("HibernationOptions.Configured", "true",
		"BlockDeviceMapping.1.DeviceName", "/dev/sdg", "BlockDeviceMapping.1.Ebs.VolumeSize", "3",
		"BlockDeviceMapping.2.DeviceName", "/dev/sdf", "BlockDeviceMapping.2.Ebs.VolumeSize", "2")
	id := m.launch(t, ami, withInstanceTags(shell,
		"mica:hardware=scsi", "mica:uuid="+strings.ToUpper(keptUUID), "mica:ec2-identity=off", "mica:watchdog=reset")...)

	const identity = "cd /sys/class/dmi/id; cat product_uuid product_serial board_asset_tag"
	m.prints(t, id, identity, keptUUID)
	m.prints(t, id, "for n in 0 1 2; do echo $(($(cat /sys/block/$(at $n)/size) >> 21)); done", "1\n2\n3")
	m.checkCommand(true, []string{"hardware", id}, "Hardware:    scsi\n", "Watchdog:    reset")

	twin := m.launch(t, ami, withInstanceTags(nil, "mica:uuid="+keptUUID)...)
	m.WaitState(twin, "running")
	m.must("TerminateInstances", "InstanceId.1", twin)

	m.changesSCSIDisks(t, id)

	m.succeeds("clone", id, "copy")
	clone := member(m.must("DescribeInstances", "Filter.1.Name", "tag:Name", "Filter.1.Value.1", "copy"), "instanceId")
	if got := m.sh(t, clone, identity); len(got) != len(keptUUID) || got == keptUUID || strings.HasPrefix(got, "ec2") {
		t.Errorf("the clone's identity is %q", got)
	}
	m.prints(t, clone, "head -c 4 /dev/$(at 3)", "data")
	m.must("TerminateInstances", "InstanceId.1", clone)

	// The watchdog stays armed through hibernation, and resets the guest only when nothing feeds it.
	m.prints(t, id, "watchdog -T 20 -t 1 /dev/watchdog; echo $?", "0")
	m.stopped(id, "Hibernate", "true")
	m.must("StartInstances", "InstanceId.1", id)
	m.prints(t, id, "echo 3 > /proc/sys/vm/drop_caches; cat /disk/boots; head -c 4 /dev/$(at 3)", "1\ndata")

	for n, starve := range []string{"kill -STOP $(pidof watchdog)", "watchdog -T 3 -t 600 /dev/watchdog"} {
		m.sh(t, id, starve)
		m.WaitConsole(id, fmt.Sprint("disk boots=", n+2), patience)
		reported := regexp.MustCompile(fmt.Sprintf(`watchdog-reset .*\(reset %d\)`, n+1))
		testkit.Wait(t, patience, "the reset in the timeline", func() bool { return reported.MatchString(m.CLI("explain", "instance", id)) })
	}
	m.prints(t, id, identity, keptUUID)
}

// changesSCSIDisks attaches, enlarges, snapshots and detaches volumes. It leaves a volume that begins with "data" at target 3.
func (m *Mica) changesSCSIDisks(t *testing.T, id string) {
	volume := m.attachNew(id, "/dev/sdh", "Size", "1", "Encrypted", "true")
	m.prints(t, id, "echo data > /dev/$(at 3); sync; echo $?", "0")
	m.must("ModifyVolume", "VolumeId", volume, "Size", "4")
	m.prints(t, id, "until [ $(cat /sys/block/$(at 3)/size) = 8388608 ]; do usleep 100000; done; echo grown", "grown")

	snapshot := member(m.must("CreateSnapshot", "VolumeId", volume), "snapshotId")
	m.until("<status>completed<", "DescribeSnapshots", "SnapshotId.1", snapshot)
	for _, force := range []string{"false", "true"} {
		m.must("DetachVolume", "VolumeId", volume, "Force", force)
		m.until("<status>available<", "DescribeVolumes", "VolumeId.1", volume)
		m.prints(t, id, "while [ -e /sys/block/sdd ]; do usleep 100000; done; echo gone", "gone")

		volume = m.attachNew(id, "/dev/sdh", "SnapshotId", snapshot)
		m.prints(t, id, "head -c 4 /dev/$(at 3)", "data")
	}
}
