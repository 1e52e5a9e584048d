package e2e

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// deviceNamesConfig mounts a volume without nofail, so the second boot ends only if the link comes in time. The disks have
// different sizes, which tell them apart.
const deviceNamesConfig = `#cloud-config
%s
fs_setup: [{label: data, filesystem: ext4, device: /dev/xvdd}]
mounts: [[/dev/xvdd, /data, ext4, defaults]]
write_files:
- path: /var/lib/cloud/scripts/per-boot/report
  permissions: "0755"
  content: |
    #!/bin/sh
    size() { echo $(($(blockdev --getsize64 "$1") / 1000000000)); }
    say() { echo "NAMES $* END" > /dev/ttyS0; }
    if [ -e /rebooted ]; then
      say "again: $(cat /data/mark) $(blkid -o value -s LABEL /dev/xvdf1)"
      exit
    fi

    say "boot: $(findmnt -no LABEL /data) $(size /dev/xvdd) $(blkid -o value -s LABEL /dev/xvda1) $(size /dev/sdz)"
    until [ -b /dev/xvdf ]; do sleep 1; done
    echo , | sfdisk /dev/xvdf
    until [ -b /dev/sdf1 ]; do sleep 1; done
    mkfs.ext4 -q -L late /dev/sdf1
    say "plugged: $(size /dev/xvdd) $(size /dev/xvdf) $(size /dev/sdf)"

    echo kept > /data/mark
    touch /rebooted
    systemctl reboot
`

// manualsBootCommand returns the line of user data that the manual gives to images without the links.
func manualsBootCommand(t *testing.T) string {
	file, err := testkit.RepositoryFile("docs/how-to/volumes.md")
	require.NoError(t, err)
	page, err := os.ReadFile(file)
	require.NoError(t, err)

	for line := range strings.Lines(string(page)) {
		if strings.HasPrefix(line, "bootcmd:") {
			return line
		}
	}
	t.Fatal("the manual has no bootcmd")
	return ""
}

func TestAVolumeByItsDeviceName(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	mountsByName(t, guestimg.Debian(t), "virtio", "")
}

// With SCSI, the kernel names the disks sda, sdb and so on. A hot-plugged disk's name may already exist as a link.
func TestDeviceNamesOfAnOfficialImageWithSCSI(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	mountsByName(t, guestimg.OfficialDebian(t), "scsi", manualsBootCommand(t))
}

func TestDeviceNamesOfAnOfficialImageWithSATA(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	mountsByName(t, guestimg.OfficialDebian(t), "compatible", manualsBootCommand(t))
}

func mountsByName(t *testing.T, disk, hardware, bootCommand string) {
	types := filepath.Join(t.TempDir(), "types.yaml")
	const withStore = "types: [{name: test.scratch, vcpus: 1, memory_mib: 1024, instance_store: {disks: 1, size_gb: 3}}]"
	require.NoError(t, os.WriteFile(types, []byte(withStore), 0o600))
	m := real(t, "--instance-types", types)
	image := strings.TrimSpace(m.CLI("image", "import", disk, "--name", "debian"))

	const data, mapping = "LaunchTemplateData.", "LaunchTemplateData.BlockDeviceMapping."
	m.must("CreateLaunchTemplate", "LaunchTemplateName", "web", data+"ImageId", image, data+"InstanceType", "test.scratch",
		data+"UserData", base64.StdEncoding.EncodeToString(fmt.Appendf(nil, deviceNamesConfig, bootCommand)),
		data+"MetadataOptions.HttpTokens", "required",
		data+"TagSpecification.1.ResourceType", "instance",
		data+"TagSpecification.1.Tag.1.Key", "mica:hardware", data+"TagSpecification.1.Tag.1.Value", hardware,
		mapping+"1.DeviceName", "/dev/sdd", mapping+"1.Ebs.VolumeSize", "1",
		mapping+"2.DeviceName", "/dev/sdz", mapping+"2.VirtualName", "ephemeral0")
	launched := m.must("RunInstances", "LaunchTemplate.LaunchTemplateName", "web", "MinCount", "1", "MaxCount", "1")
	id := member(launched, "instanceId")
	want := func(step, result string) {
		t.Helper()
		if got := m.WaitConsole(id, "NAMES "+step+": (.*) END", 3*patience)[1]; got != result {
			t.Fatalf("%s: the guest says %q, want %q\n%s", step, got, result, m.Console(id))
		}
	}

	want("boot", "data 1 rootfs 3")

	volume := member(m.must("CreateVolume", "Size", "2", "AvailabilityZone", member(launched, "availabilityZone")), "volumeId")
	m.must("AttachVolume", "VolumeId", volume, "InstanceId", id, "Device", "/dev/sdf")
	want("plugged", "1 2 2")
	want("again", "kept late")
}

// The tiny guest has neither systemd nor curl, like Alpine.
func TestDeviceNamesWithBusyBox(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	m := real(t)
	const script = `wget -qO- http://169.254.169.254/mica/device-names.sh | sh
echo "NAMES $(readlink /dev/xvda) $(readlink /dev/sdf) $(readlink /dev/xvdf) END" > /dev/console`

	id := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano", "--metadata-options", "HttpTokens=required",
		"--block-device-mappings", "DeviceName=/dev/sdf,Ebs={VolumeSize=1}", "--user-data", UserData(script))
	if got := m.WaitConsole(id, "NAMES (.*) END", patience)[1]; got != "vda vdb vdb" {
		t.Errorf("the links lead to %q\n%s", got, m.Console(id))
	}
}

func TestDeviceNamesAfterAFastLaunch(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	m := withSavedDebian(t)

	id := m.run("--user-data", UserData(`echo "NAMES $(blkid -o value -s LABEL /dev/xvda1) END" > /dev/ttyS0`))
	if got := m.WaitConsole(id, "NAMES (.*) END", 2*patience)[1]; got != "rootfs" {
		t.Errorf("/dev/xvda1 has the label %q\n%s", got, m.Console(id))
	}
}
