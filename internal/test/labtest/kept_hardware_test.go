package labtest

import (
	"encoding/base64"
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A guest keeps its SCSI disks, its UUID and its armed watchdog through migrations. Whether its memory can be merged follows
// the host that it is on.
func TestMigrateWithKeptHardware(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	need(t)
	if _, err := os.Stat("/sys/kernel/mm/ksm"); err != nil {
		testkit.Skip(t, "needs a kernel with KSM")
	}
	disk, c := guestimg.TinyGeneric(t), new(cluster)
	t.Cleanup(func() { require.NoError(t, c.end()) })
	err := c.raise(t, 2, time.Minute, func(s *lab.Spec) {
		s.Servers, s.Shared, s.NodeFlags = 1, false, map[string][]string{"h1": {"--memory-sharing"}}
	})
	c.logsOf(t)
	require.NoError(t, err)

	ami, err := c.Mica(t.Context(), "s1", "image", "import", disk, "--name", "generic", "--root-size", "1")
	require.NoError(t, err)
	const uuid, tag = "6f1c2a9e-4b7d-4e35-9a10-c3d58e7f0b24", "TagSpecification.1.Tag."
	out := c.ask(t, "RunInstances", "ImageId", strings.TrimSpace(ami), "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
		"SecurityGroupId.1", c.group, "ClientToken", t.Name(), "UserData", base64.StdEncoding.EncodeToString([]byte(shell)),
		"BlockDeviceMapping.1.DeviceName", "/dev/sdg", "BlockDeviceMapping.1.Ebs.VolumeSize", "1",
		"TagSpecification.1.ResourceType", "instance", tag+"1.Key", "mica:hardware", tag+"1.Value", "scsi",
		tag+"2.Key", "mica:uuid", tag+"2.Value", uuid, tag+"3.Key", "mica:watchdog", tag+"3.Value", "reset")
	g := c.settled(t, member(out, "instanceId"))

	// This volume has the last target, although its device name is not the last.
	volume := member(c.ask(t, "CreateVolume", "Size", "1", "AvailabilityZone", member(out, "availabilityZone"), "ClientToken", "late"), "volumeId")
	c.ask(t, "AttachVolume", "VolumeId", volume, "InstanceId", g.ID, "Device", "/dev/sdf")
	testkit.Wait(t, deadline, "the volume to be attached", func() bool {
		return strings.Contains(c.ask(t, "DescribeVolumes", "VolumeId.1", volume), "<status>attached<")
	})
	g.prints(t, "until [ -b /dev/sdc ]; do sleep 1; done; echo late > /dev/sdc; sync; watchdog -T 20 -t 1 /dev/watchdog && echo armed", "armed")

	for range 2 {
		wantMergeable(t, g, g.Host == "h1")
		there := c.other(g.Host)
		c.migrate(t, g.ID, there)
		testkit.Wait(t, deadline, "the guest to be only on "+there, func() bool { return c.onlyOn(t, g.ID) == there })
		g = c.settled(t, g.ID)
		g.prints(t, "echo 3 > /proc/sys/vm/drop_caches; head -c 4 /dev/sdc; pidof watchdog >/dev/null && echo -fed", "late-fed")
	}
	wantMergeable(t, g, g.Host == "h1")

	g.prints(t, "kill -STOP $(pidof watchdog) && echo starved", "starved")
	testkit.Wait(t, deadline, "the guest to be reset, and to have its UUID", func() bool {
		out, _ := g.sh("pidof watchdog || cat /sys/class/dmi/id/product_uuid")
		return strings.Contains(out, uuid)
	})
}

// wantMergeable checks whether a guest's QEMU has offered any memory to KSM.
func wantMergeable(t *testing.T, g guest, want bool) {
	t.Helper()
	mappings, err := os.ReadFile(fmt.Sprintf("/proc/%d/smaps", g.Pid))
	require.NoError(t, err)
	if got := regexp.MustCompile(`VmFlags:.* mg\b`).Match(mappings); got != want {
		t.Errorf("on %s, the guest's memory is mergeable: %t, want %t", g.Host, got, want)
	}
}
