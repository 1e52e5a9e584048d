package labtest

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A guest with compatible hardware and a mounted CD moves between hosts that share no storage. libvirt copies no CD, so the
// agents must.
func TestMigrateWithACD(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	disk, iso := guestimg.TinyGeneric(t), guestimg.DataISO(t, "on-the-cd")
	c, _ := apart(t)
	imported := func(args ...string) string {
		out, err := c.Mica(t.Context(), "s1", append([]string{"image", "import"}, args...)...)
		require.NoError(t, err)
		return strings.TrimSpace(out)
	}
	ami, cd := imported(disk, "--name", "generic", "--root-size", "1"), imported(iso)
	c.ask(t, "CreateTags", "ResourceId.1", ami, "Tag.1.Key", "mica:hardware", "Tag.1.Value", "compatible")
	c.ami = ami
	id := c.launch(t, c.group, shell)
	g := c.settled(t, id)

	snapshot := member(c.ask(t, "DescribeImages", "ImageId.1", cd), "snapshotId")
	zone := member(c.ask(t, "DescribeInstances", "InstanceId.1", id), "availabilityZone")
	volume := member(c.ask(t, "CreateVolume", "SnapshotId", snapshot, "AvailabilityZone", zone, "ClientToken", "cd"), "volumeId")
	c.ask(t, "AttachVolume", "VolumeId", volume, "InstanceId", id, "Device", "/dev/sr1")
	testkit.Wait(t, deadline, "the CD to be inserted", func() bool {
		return strings.Contains(c.ask(t, "DescribeVolumes", "VolumeId.1", volume), "<status>attached<")
	})
	g.prints(t, "until mount -t iso9660 -o ro /dev/sr1 /cd; do sleep 1; done; readlink /sys/block/sda", "/ata1/")

	c.moves(t, g)
	g.prints(t, "echo 3 > /proc/sys/vm/drop_caches; cat /cd/hello", "on-the-cd")
	testkit.Wait(t, deadline, "one host to have the CD", func() bool {
		files, _ := filepath.Glob(filepath.Join(c.Dir, "h*", "data", "volumes", volume+".qcow2"))
		return len(files) == 1
	})
}
