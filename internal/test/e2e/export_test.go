package e2e

import (
	"bufio"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/base/filelock"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	mountVariables = "cd /sys/firmware/efi/efivars; mount -t efivarfs none .; cd $PWD; "
	testVariable   = "Kept-" + keptUUID
	// exportActions are those that docs/how-to/export.md lists.
	exportActions = `"ec2:Describe*", "ec2:CreateImage", "ec2:CreateTags", "ec2:DeregisterImage", "ec2:DeleteSnapshot",
		"ebs:ListSnapshotBlocks", "ebs:GetSnapshotBlock", "kms:Decrypt"`
)

// An instance is exported by a user with few permissions, through kills and a full disk, and then boots in plain libvirt.
//
//testrun:takes 4m
func TestExportBootsInPlainLibvirt(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	m := real(t)
	shell := m.withShell("BlockDeviceMapping.1.DeviceName", "/dev/sdg", "BlockDeviceMapping.1.Ebs.VolumeSize", "100",
		"BlockDeviceMapping.2.DeviceName", "/dev/xvdf", "BlockDeviceMapping.2.Ebs.VolumeSize", "2", "BlockDeviceMapping.2.Ebs.Encrypted", "true",
		"InstanceType", "custom.1cpu-512mib") // under QEMU 7.2, an emulated guest with two vCPUs can hang while it boots
	id := m.launch(t, m.importGeneric("--boot-mode", "uefi"), withInstanceTags(shell, "Name=<shop> & café", "mica:watchdog=reset")...)

	// The last disk has more blocks than one page lists.
	m.prints(t, id, mountVariables+`printf '\7\0\0\0mine' > `+testVariable+`; echo secret > /dev/vdb; exec 3</dev/vdc
		for n in $(seq 300); do echo block$n | dd of=/dev/vdc bs=4k seek=$((n * 65536)); done; sync; echo $?`, "0")
	contents := mountVariables + "echo $(tail -c 4 " + testVariable + "; head -c 7 /dev/vdb; ls /dev/watchdog; " +
		"cat /sys/class/net/eth0/address /sys/block/vdc/size /sys/block/vdc/serial; " +
		"for n in 1 256 257 300; do dd if=/dev/vdc bs=4k count=1 skip=$((n * 65536)) 2>/dev/null | head -1; done)"
	want := m.sh(t, id, contents)
	if !strings.HasPrefix(want, "minesecret /dev/watchdog") || !strings.HasSuffix(want, "block257 block300") {
		t.Fatalf("the guest has %q", want)
	}

	disk := testkit.GuestDir(t, "mt-export", func(abandoned string) { _ = syscall.Unmount(abandoned, syscall.MNT_DETACH) })
	require.NoError(t, syscall.Mount("tmpfs", disk, "tmpfs", 0, "size=8m"))
	t.Cleanup(func() { _ = syscall.Unmount(disk, syscall.MNT_DETACH) })
	dir, bridge := filepath.Join(disk, `it's "a" <dir>, & café`), "mtx"+id[len(id)-8:]
	export := []string{"export", id, dir, "--accel", guestimg.Accel(t), "--bridge", bridge, "--decrypt"}
	before := m.must("DescribeSnapshots")

	m.refusesExports(t, export)
	user := m.userAllowed("exporter", exportActions)
	user.exportKilledAt(t, "export-snapshot", export)
	user.succeeds(append(export, "--abort")...)
	wantEntries(t, dir, "")

	user.checkCommand(false, export, "no space left", "repeat the command")
	require.NoError(t, syscall.Mount("", disk, "", syscall.MS_REMOUNT, "size=200m"))
	m.sh(t, id, "echo later! > /dev/vdb; sync") // the export continues from its snapshot
	for range 3 {
		user.exportKilledAt(t, "export-page", export)
	}
	if out := user.exportKilledAt(t, "export-moved", export); !strings.Contains(out, "disk2.qcow2: 100% of 22 MiB") {
		t.Errorf("the export did not continue with the last 44 blocks:\n%s", out)
	}
	user.checkCommand(true, export, "virsh start shop-café")

	wantEntries(t, dir, "disk0.qcow2 disk1.qcow2 disk2.qcow2 domain.xml uefi-vars.fd")
	if after := m.must("DescribeSnapshots"); strings.Count(after, "<snapshotId>") != strings.Count(before, "<snapshotId>") {
		t.Errorf("the export left snapshots: %s", after)
	}
	last := filepath.Join(dir, "disk2.qcow2")
	mustRun(t, "qemu-img", "check", last)
	if info, err := os.Stat(last); err != nil || info.Size() > 40<<20 || info.Mode().Perm() != 0o600 {
		t.Errorf("the last disk is not small and private: %+v, %v", info, err)
	}

	if got := runInExported(t, dir, "shop-café", bridge, contents); got != want {
		t.Errorf("in plain libvirt, the guest has %q, want %q", got, want)
	}
}

// An export whose snapshot was deleted starts over. The machine keeps its SCSI disk and its UUID.
func TestExportOfAStoppedSCSIInstance(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	m := real(t)
	id := m.launch(t, m.importGeneric("--boot-mode", "legacy-bios"), withInstanceTags(m.withShell(), "mica:hardware=scsi", "mica:uuid="+keptUUID)...)
	m.prints(t, id, "echo old > /disk/note; sync; sync; echo $?", "0")

	dir, bridge := testkit.GuestDir(t, "mt-scsi", func(string) {}), "mtx"+id[len(id)-8:]
	export := []string{"export", id, dir, "--accel", guestimg.Accel(t), "--bridge", bridge}
	m.exportKilledAt(t, "export-page", export)
	snapshot := member(m.must("DescribeImages", "Filter.1.Name", "tag:mica:snapshot-of", "Filter.1.Value.1", id), "imageId")
	m.must("DeregisterImage", "ImageId", snapshot, "DeleteAssociatedSnapshots", "true")

	m.sh(t, id, "echo new > /disk/note")
	m.stopped(id)
	t.Log(m.succeeds(export...))

	got := runInExported(t, dir, id, bridge, "cat /disk/note /sys/class/dmi/id/product_uuid; ls /sys/bus/virtio/devices/*/host*/target*/*/block")
	if want := "new " + keptUUID + " sda"; got != want {
		t.Errorf("in plain libvirt, the guest has %q, want %q", got, want)
	}

	// An unfinished export needs only its snapshot.
	m.must("CreateTags", "ResourceId.1", id, "Tag.1.Key", "Name", "Tag.1.Value", "my web")
	export[1], export[2] = "my web", t.TempDir()
	m.exportKilledAt(t, "export-page", export)
	m.succeeds("rm", "my web", "--yes")
	m.succeeds(export...)
}

// refusesExports tries the exports that must write nothing. The last word of export is --decrypt.
func (m *Mica) refusesExports(t *testing.T, export []string) {
	dir := export[2]
	m.checkCommand(true, append(export, "--dry-run"), "disk1.qcow2: 2 GiB", "running guest's memory", "The encryption of vol-")
	wantEntries(t, filepath.Dir(dir), "")

	m.checkCommand(false, export[:len(export)-1], "add --decrypt")
	m.userAllowed("reader", `"ec2:Describe*"`).checkCommand(false, export, "UnauthorizedOperation")
	wantEntries(t, dir, "")

	taken := filepath.Join(dir, "disk1.qcow2")
	require.NoError(t, os.Symlink("missing", taken))
	m.checkCommand(false, export, "disk1.qcow2 already exists")
	require.NoError(t, os.Remove(taken))

	require.NoError(t, os.Mkdir(filepath.Join(dir, ".mica-export"), 0o700))
	lock, err := filelock.Try(filepath.Join(dir, ".mica-export", "lock"), os.O_RDWR|os.O_CREATE)
	require.NoError(t, err)
	defer lock.Close()
	m.checkCommand(false, export, "another export")
}

// userAllowed returns a new IAM user who may call only some actions.
func (m *Mica) userAllowed(name, actions string) *Mica {
	var key struct {
		AccessKey struct{ AccessKeyId, SecretAccessKey string }
	}
	m.MustAWS(nil, "iam", "create-user", "--user-name", name)
	m.MustAWS(&key, "iam", "create-access-key", "--user-name", name)
	m.MustAWS(nil, "iam", "put-user-policy", "--user-name", name, "--policy-name", "p", "--policy-document",
		`{"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": [`+actions+`], "Resource": "*"}}`)

	user := *m
	user.Keys = Keys{Access: key.AccessKey.AccessKeyId, Secret: key.AccessKey.SecretAccessKey}
	return &user
}

func (m *Mica) exportKilledAt(t *testing.T, point string, export []string) string {
	t.Helper()
	cmd := m.command(t.Context(), export[0], export[1:]...)
	cmd.Env = append(m.Env(), "HOME="+m.Dir, "MICA_FAILPOINT="+point+"@/dev/null")
	out, err := cmd.CombinedOutput()
	if err == nil || !strings.Contains(err.Error(), "killed") {
		t.Fatalf("the export was not killed at %s: %v\n%s", point, err, out)
	}
	return string(out)
}

func wantEntries(t *testing.T, dir, want string) {
	t.Helper()
	if got := strings.Join(strings.Fields(mustRun(t, "ls", "-A", dir)), " "); got != want {
		t.Fatalf("%s has %q, want %q", dir, got, want)
	}
}

func mustRun(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := exec.Command(program, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %q: %v\n%s", program, args, err, out)
	}
	return strings.TrimSpace(string(out))
}

// runInExported boots an unchanged export in a libvirtd that Mica does not know, and runs a command on its serial console.
func runInExported(t *testing.T, dir, name, bridge, command string) string {
	mustRun(t, "ip", "link", "add", bridge, "type", "bridge") // it stays down
	t.Cleanup(func() { mustRun(t, "ip", "link", "del", bridge) })
	uri := "qemu+unix:///system?socket=" + testkit.NewLibvirtd(t).Socket()
	mustRun(t, "virsh", "-c", uri, "define", "--validate", filepath.Join(dir, "domain.xml"))
	mustRun(t, "virsh", "-c", uri, "start", "--paused", name)
	defer mustRun(t, "virsh", "-c", uri, "destroy", name)

	console, err := os.OpenFile(mustRun(t, "virsh", "-c", uri, "ttyconsole", name), os.O_RDWR|syscall.O_NOCTTY, 0)
	require.NoError(t, err)
	defer console.Close()
	require.NoError(t, console.SetDeadline(time.Now().Add(2*patience)))
	mustRun(t, "virsh", "-c", uri, "resume", name)

	reader := bufio.NewReader(console)
	until := func(end string) (text string) {
		for !strings.HasSuffix(text, end) {
			b, err := reader.ReadByte()
			if err != nil {
				t.Fatalf("waiting for %q: %v\n%s", end, err, text)
			}
			text += string(b)
		}
		return strings.TrimSuffix(text, end)
	}
	until("/ # ")
	fmt.Fprintf(console, "echo answer$((1))=$(%s)\n", command)
	until("answer1=")
	return until("\r")
}
