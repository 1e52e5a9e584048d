package e2e

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/testkit"
)

// succeeds runs a mica command through the API, and returns what it printed.
func (m *Mica) succeeds(args ...string) string {
	m.t.Helper()
	return strings.TrimSpace(m.checkCommand(true, args))
}

// install launches the test installer, and waits until the installed system has booted with the CD still in its drive.
func (m *Mica) install(t *testing.T, ami, firmware string, params ...string) string {
	t.Helper()
	id := m.launch(t, ami, append(params, "BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.VolumeSize", "1")...)
	m.WaitConsole(id, `(?s)installer firmware=`+firmware+`.*installed disk=/dev/sda .*system firmware=`+firmware+` disk=/dev/sda nic=e1000e`, 2*patience)
	m.WaitConsole(id, "MICA-TINY: ready", patience)
	return id
}

// imageOf creates an image of an instance, and checks that it has no CD.
func (m *Mica) imageOf(t *testing.T, id string) string {
	t.Helper()
	ami := member(m.must("CreateImage", "InstanceId", id, "Name", "installed", "NoReboot", "true"), "imageId")
	m.until("<imageState>available<", "DescribeImages", "ImageId.1", ami)
	if image := m.must("DescribeImages", "ImageId.1", ami); strings.Contains(image, "/dev/sr") {
		t.Errorf("the image has a CD: %s", image)
	}
	return ami
}

// readCD is a command that prints the file of a guestimg.DataISO in a drive.
func readCD(drive string) string {
	return "until mount -t iso9660 -o ro " + drive + " /cd; do sleep 1; done; cat /cd/hello"
}

//testrun:takes 5m
func TestInstallFromISOByBIOS(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	iso, drivers := guestimg.InstallerISO(t), guestimg.DataISO(t, "second-cd")
	m := real(t)
	shell := m.withShell()
	installer := strings.TrimSpace(m.CLI("image", "import", iso, "--boot-mode", "legacy-bios"))
	id := m.install(t, installer, "bios", append(shell, "HibernationOptions.Configured", "true")...)
	sees := func(what, command, want string) {
		t.Helper()
		if got := m.sh(t, id, command); !strings.Contains(got, want) {
			t.Fatalf("%s: `%s` printed %q, want %q", what, command, got, want)
		}
	}
	sees("the SATA disk", "readlink /sys/block/sda", "/ata1/")
	sees("the tablet", "until grep Tablet /proc/bus/input/devices; do sleep 1; done", "QEMU USB Tablet")

	m.succeeds("image", "upload", drivers) // its CD is a snapshot, and the installer's is an imported file
	m.succeeds("cd", "insert", id, "drivers")
	sees("the second CD", readCD("/dev/sr1"), "second-cd")
	volume := m.attachNew(id, "/dev/sdf", "Size", "1")
	sees("a volume that was attached later", "disk "+volume, "/dev/vda")

	m.stopped(id, "Hibernate", "true")
	m.must("StartInstances", "InstanceId.1", id)
	sees("the CD after hibernation", "echo 3 > /proc/sys/vm/drop_caches; cat /disk/boots /cd/hello", "1\nsecond-cd")
	m.must("DetachVolume", "VolumeId", volume)
	m.until("<status>available<", "DescribeVolumes", "VolumeId.1", volume)

	m.must("CreateSnapshots", "InstanceSpecification.InstanceId", id) // with the CDs, as a backup takes them
	testkit.Wait(t, patience, "the snapshots", func() bool { return !strings.Contains(m.must("DescribeSnapshots"), ">pending<") })
	m.until("<status>completed<", "DescribeSnapshots") // fails the test if one has failed

	ami := m.imageOf(t, id)
	m.succeeds("cd", "eject", id) // the guest has the second CD mounted, which locks its tray
	sees("the drives after the eject", "umount /cd; for d in /dev/sr0 /dev/sr1; do head -c 1 $d 2>&1; done | grep -c 'No medium'", "2")
	if got := m.succeeds("cd", "list", id, "--json"); got != "[]" {
		t.Errorf("after the eject, the CDs are %s", got)
	}

	m.must("StopInstances", "InstanceId.1", id, "Force", "true")
	copied := m.launch(t, ami)
	m.WaitConsole(copied, `(?s)system firmware=bios disk=/dev/sda nic=e1000e.*disk boots=2`, patience)
	m.must("TerminateInstances", "InstanceId.1", copied)

	m.WaitState(id, "stopped")
	m.succeeds("cd", "insert", id, installer)
	m.succeeds("hardware", id, "virtio", "--boot", "cdrom")
	m.must("StartInstances", "InstanceId.1", id)
	m.WaitConsole(id, "installed disk=/dev/vda", patience) // although the disk can boot
}

// The installed system has no fallback loader, so it boots only where the installer's boot entry is in the UEFI variables.
//
//testrun:takes 5m
func TestInstallFromISOByUEFI(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	iso := guestimg.InstallerISO(t)
	m := real(t)
	id := m.install(t, strings.TrimSpace(m.CLI("image", "import", iso)), "uefi")
	ami := m.imageOf(t, id)
	const boots = `(?s)"Mica test system".*system firmware=uefi disk=/dev/sda nic=e1000e.*disk boots=2`

	m.succeeds("cd", "eject", id)
	m.must("CreateReplaceRootVolumeTask", "InstanceId", id, "ImageId", ami) // as `mica rollback` does
	m.WaitConsole(id, `(?s)disk boots=1.*`+strings.TrimPrefix(boots, "(?s)"), patience)
	m.must("TerminateInstances", "InstanceId.1", id)

	m.WaitConsole(m.launch(t, ami), boots, patience)
}
