package e2e

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A hibernated guest resumes with the data that it had only in memory, at whatever point Mica is killed.
//
//testrun:takes 2m
func TestHibernation(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	m := real(t)
	id := m.launch(t, m.ImportTiny(), m.withShell("HibernationOptions.Configured", "true",
		"BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.Encrypted", "true")...)
	const secret = "only-in-this-guests-memory"
	m.sh(t, id, "echo "+secret+" > /tmp/secret")
	remembers := func(when, want string) {
		t.Helper()
		if got := m.sh(t, id, "echo $(cat /tmp/secret /disk/boots)"); got != want {
			t.Fatalf("%s the guest has %q, want %q\n%s", when, got, want, m.CLI("explain", "instance", id))
		}
		if left := m.stored("volumes/*.memory"); len(left) > 0 {
			t.Errorf("%s the guest runs, and its old memory is still there: %s", when, left)
		}
	}

	m.stopped(id, "Hibernate", "true")
	files := m.stored("volumes/*.memory")
	if reason := m.describe(t, id)[0].Reason; len(files) != 1 || !strings.Contains(reason, "Client.UserInitiatedHibernate") {
		t.Fatalf("saved are %s, and the reason is %q", files, reason)
	}
	if saved, err := os.ReadFile(files[0]); err != nil || bytes.Contains(saved, []byte(secret)) {
		t.Errorf("the memory of a guest with an encrypted root is readable (%v)", err)
	}
	volume := m.attachNew(id, "/dev/sdf", "Size", "1")
	m.must("StartInstances", "InstanceId.1", id)
	remembers("after hibernation", secret+" 1")
	m.sh(t, id, "echo attached-while-asleep > $(disk "+volume+")")

	dies := func(point, action string, params ...string) {
		m.Kill()
		m.arm(t, point)
		m.must(action, append(params, "InstanceId.1", id)...)
		m.WaitDeath()
		m.disarm(t)
	}
	for _, at := range [][2]string{{"memory.written", "memory.read"}, {"boot.before.destroy", "boot.before.resume"}} {
		dies(at[0], "StopInstances", "Hibernate", "true")
		m.until("<name>stopped<", "DescribeInstances", "InstanceId.1", id)
		dies(at[1], "StartInstances")
		remembers(fmt.Sprint("after deaths at ", at), secret+" 1")
	}

	m.stopped(id, "Hibernate", "true")
	require.NoError(t, os.Truncate(files[0], 10<<20))
	m.must("StartInstances", "InstanceId.1", id)
	remembers("with its memory damaged", "2")
	if got := m.sh(t, id, "head -n 1 $(disk "+volume+")"); got != "attached-while-asleep" {
		t.Errorf("its second volume has %q", got)
	}
	if said := m.CLI("explain", "instance", id); !strings.Contains(said, "memory-not-restored") {
		t.Errorf("nothing says why it booted:\n%s", said)
	}
}

// An instance store survives a reboot, is empty after a start, and takes no space while the instance is stopped.
//
//testrun:covers internal/aws/customtype
func TestInstanceStore(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	types := filepath.Join(t.TempDir(), "types.yaml")
	require.NoError(t, os.WriteFile(types, []byte("types: [{name: d1.tiny, vcpus: 1, memory_mib: 256, instance_store: {disks: 2, size_gb: 1}}]"), 0o600))
	m := real(t, "--instance-types", types)
	id := m.launch(t, m.ImportTiny(), m.withShell("InstanceType", "d1.tiny")...)
	if got := m.sh(t, id, "echo scratch | dd of=$(disk ephemeral1) conv=fsync; blockdev --getsize64 $(disk ephemeral0)"); got != "1000000000" {
		t.Errorf("a disk of 1 GB has %q bytes", got)
	}
	const read = `head -c 7 $(disk ephemeral1) | tr '\0' 0`
	m.must("RebootInstances", "InstanceId.1", id)
	m.WaitConsole(id, "disk boots=2", patience)
	if got := m.sh(t, id, read); got != "scratch" {
		t.Errorf("after a reboot: %q", got)
	}
	m.stopped(id)
	testkit.Wait(t, patience, "the disks to be removed", func() bool { return len(m.stored("instances/*/store")) == 0 })
	m.must("StartInstances", "InstanceId.1", id)
	if got := m.sh(t, id, read); got != "0000000" {
		t.Errorf("after a start: %q", got)
	}
}

// Two guests resume from one saved Debian, each with its own identity. They have qemu-guest-agent, so the features that
// need it are tested too.
//
//testrun:takes 11m
func TestFastLaunch(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	m := real(t)
	ami, tiny := m.ImportDebian(), m.ImportTiny()
	m.must("EnableFastLaunch", "ImageId", tiny)
	m.until("the image lacks the fast launch agent", "DescribeFastLaunchImages", "ImageId.1", tiny)
	m.must("EnableFastLaunch", "ImageId", ami)
	key, group := filepath.Join(m.Dir, "key.pem"), m.Group("ssh", TCP(22))
	require.NoError(t, os.WriteFile(key, []byte(m.made("KeyMaterial", "create-key-pair", "--key-name", "k", "--key-type", "ed25519")+"\n"), 0o600))
	m.until("<state>enabled<", "DescribeFastLaunchImages", "ImageId.1", ami)

	in := func(id, command string) (said string) {
		t.Helper()
		testkit.Wait(t, patience, "ssh "+command, func() bool {
			address := m.describe(t, id)[0].Public
			if address == "" {
				return false
			}
			out, err := ssh(key, address, command).Output()
			said = strings.TrimSpace(string(out))
			return err == nil
		})
		return said
	}
	onTime := func(id string) bool {
		before := time.Now().Unix()
		now, _ := strconv.ParseInt(in(id, "date +%s"), 10, 64)
		return now >= before-1 && now <= time.Now().Unix()+1
	}
	var id string
	seen := map[string]bool{}
	for _, userData := range []string{"#cloud-config\nssh_genkeytypes: [ed25519]\nruncmd: ['echo ran > /proof']\n", UserData("echo ran > /proof\n")} {
		id = m.Run("--image-id", ami, "--instance-type", "t3.micro", "--key-name", "k", "--security-group-ids", group,
			"--hibernation-options", "Configured=true", "--user-data", userData)
		m.WaitConsole(id, "mica-fast-launch: this is "+id, patience)
		const identity = "sudo cat /etc/machine-id /etc/ssh/ssh_host_ed25519_key.pub /sys/class/net/eth0/address"
		first := in(id, identity)
		for line := range strings.Lines(first) {
			if seen[line] {
				t.Errorf("both guests have %s", line)
			}
			seen[line] = true
		}
		m.WaitConsole(id, `Cloud-init v\. .* finished`, 3*patience)
		want := fmt.Sprintf("%s\nstatus: done\nran\n%s\n%s", first, hypervisor.UUID(id), id)
		if got := in(id, identity+"; cloud-init status --wait | tail -n 1; cat /proof /sys/class/dmi/id/product_uuid /var/lib/cloud/data/instance-id"); got != want || !onTime(id) {
			t.Errorf("on time: %v; the guest says\n%s\nwant\n%s", onTime(id), got, want)
		}
	}
	m.must("DisableFastLaunch", "ImageId", ami)
	testkit.Wait(t, patience, "the template to be removed", func() bool { return len(m.stored("templates/*")) == 0 })
	if left := m.stored("volumes/*.qcow2"); len(left) != 2 || len(m.stored("volumes/*.memory")) > 0 {
		t.Errorf("two guests have %s", m.stored("volumes/*"))
	}

	// A snapshot includes data that the guest has not flushed. The guest is thawed even if Mica dies while it is
	// frozen.
	volume := m.attachNew(id, "/dev/sdf", "Size", "1")
	device := func(volume string) string { return "/dev/disk/by-id/virtio-" + strings.ReplaceAll(volume, "-", "") }
	in(id, "sudo sh -c 'echo 0 > /proc/sys/vm/dirty_writeback_centisecs && mkfs.ext2 -q "+device(volume)+" && mount "+device(volume)+" /mnt && echo unflushed > /mnt/file'")
	m.Kill()
	m.arm(t, "snapshot.frozen")
	_, _ = m.Call("CreateSnapshot", "VolumeId", volume) // it dies before it answers
	m.WaitDeath()
	m.disarm(t)
	m.until("<status>completed<", "DescribeSnapshots", "Filter.1.Name", "volume-id", "Filter.1.Value.1", volume)
	copied := m.attachNew(id, "/dev/sdg", "SnapshotId", member(m.must("DescribeSnapshots", "Filter.1.Name", "volume-id", "Filter.1.Value.1", volume), "snapshotId"))
	if got := in(id, "sudo sh -c 'touch /mnt/thawed && mount "+device(copied)+" /srv' && grep -hs . /srv/file | cat"); got != "unflushed" {
		t.Errorf("the snapshot has %q", got)
	}

	in(id, "sudo date -s '1 hour ago'") // as after a long sleep
	m.stopped(id, "Hibernate", "true")
	m.must("StartInstances", "InstanceId.1", id)
	testkit.Wait(t, patience, "the clock to be set after hibernation", func() bool { return onTime(id) })
	if strings.Contains(m.Console(id), "Linux version") {
		t.Errorf("the guest has booted:\n%s", m.CLI("explain", "instance", id))
	}
}
