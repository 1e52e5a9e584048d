package e2e

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// instanceStatus returns the instance status, or "" if the instance is not running.
func (m *Mica) instanceStatus(id string) string {
	_, check, _ := strings.Cut(m.must("DescribeInstanceStatus", "InstanceId.1", id), "<instanceStatus>")
	check, _, _ = strings.Cut(check, "</instanceStatus>")
	before, rest, _ := strings.Cut(check, "<details>")
	_, after, _ := strings.Cut(rest, "</details>")
	return member(before+after, "status")
}

func (m *Mica) awaitStatus(id, want string, limit time.Duration) {
	m.t.Helper()
	testkit.Wait(m.t, limit, id+" to be "+want, func() bool { return m.instanceStatus(id) == want })
}

func TestStatusOfASimulatedGuest(t *testing.T) {
	m := Start(t, Options{Sim: true})
	id := m.launch(t, m.ImportTiny(), withInstanceTags(nil, "mica:simulate=hang")...)
	m.awaitStatus(id, "initializing", patience)
	operator := serverTerminal(t, m)
	operator.prints("running (initializing)", "ls")
	operator.prints("status      initializing", "explain", "instance", id)

	m.must("DeleteTags", "ResourceId.1", id, "Tag.1.Key", "mica:simulate")
	m.awaitStatus(id, "ok", patience)
	operator.prints(`"status": "ok"`, "ls", "--json")
}

// TestGroupsReplaceOnlyDeadGuests uses groups without a grace period.
//
//testrun:covers hostagent/guest/statuscheck
func TestGroupsReplaceOnlyDeadGuests(t *testing.T) {
	testkit.Long(t, testkit.GroupScaling)
	m := real(t)
	shell := m.withShell()
	group := func(name, ami string) string {
		m.must("autoscaling:CreateLaunchConfiguration", append(shell, "LaunchConfigurationName", name, "ImageId", ami, "InstanceType", "t3.nano")...)
		m.must("autoscaling:CreateAutoScalingGroup", "AutoScalingGroupName", name, "LaunchConfigurationName", name,
			"MinSize", "1", "MaxSize", "1", "HealthCheckGracePeriod", "0", "AvailabilityZones.member.1", Region+"a")
		testkit.Wait(t, patience, "an instance of "+name, func() bool { return m.runningMember(name) != "" })
		return m.runningMember(name)
	}
	slowImage := strings.TrimSpace(m.CLI("image", "import", slowTiny(t, 5*time.Minute), "--name", "slow", "--root-size", "1"))
	slow, halted := group("slow", slowImage), group("halts", m.ImportTiny())

	// A reboot and a restart of Mica are no failures.
	m.awaitStatus(halted, "ok", patience)
	m.sh(t, halted, "(sleep 1; reboot -f) > /dev/null & true")
	m.awaitStatus(halted, "initializing", patience)
	m.Kill()
	m.Up()
	m.awaitStatus(halted, "ok", patience)

	m.sh(t, halted, "(sleep 15; halt -f) > /dev/null & true")
	testkit.Wait(t, 4*patience, "the slow guest to boot", func() bool {
		status := m.instanceStatus(slow)
		if status != "initializing" && (status != "ok" || !strings.Contains(m.CLI("explain", "instance", slow), "dhcp-answered")) {
			t.Fatalf("a guest that has not booted has the status %q", status)
		}
		return status == "ok"
	})

	testkit.Wait(t, 4*patience, "the halted guest to be replaced", func() bool {
		return !slices.Contains([]string{"", halted}, m.runningMember("halts"))
	})
	m.until("EC2 instance status checks failure", "autoscaling:DescribeScalingActivities", "AutoScalingGroupName", "halts")
	m.awaitStatus(m.runningMember("halts"), "ok", patience)
	if now := m.runningMember("slow"); now != slow {
		t.Errorf("the slow guest %s was replaced by %q", slow, now)
	}
}

func (m *Mica) runningMember(group string) string {
	return member(m.must("DescribeInstances", "Filter.1.Name", "tag:aws:autoscaling:groupName", "Filter.1.Value.1", group,
		"Filter.2.Name", "instance-state-name", "Filter.2.Value.1", "running"), "instanceId")
}

// slowTiny returns an image of the tiny guest whose boot sector waits before it starts the real boot sector.
func slowTiny(t *testing.T, delay time.Duration) string {
	const sectorSize, spareSector = 512, 2047 // the last sector before the first partition
	path := filepath.Join(t.TempDir(), "slow.raw")
	mustRun(t, "qemu-img", "convert", "-O", "raw", guestimg.Tiny(t), path)

	ticks := uint16(delay.Seconds() * 18.21) // of the BIOS's timer
	code := slices.Concat(
		[]byte{0xfa, 0x31, 0xc0, 0x8e, 0xd8, 0x8e, 0xc0, 0x8e, 0xd0, 0xbc, 0x00, 0x7c, 0xfb, 0xfc}, // set the segments and the stack
		[]byte{0xbe, 0x00, 0x7c, 0xbf, 0x00, 0x06, 0xb9, 0x00, 0x01, 0xf3, 0xa5},                   // copy this sector to 0x600
		[]byte{0xea, 30, 0x06, 0x00, 0x00},                                                         // continue in the copy
		binary.LittleEndian.AppendUint16([]byte{0xb9}, ticks),
		[]byte{0xf4, 0xe2, 0xfd},                       // wait for that many interrupts
		[]byte{0xbe, 48, 0x06, 0xb4, 0x42, 0xcd, 0x13}, // have the BIOS read the sector that is described below
		[]byte{0xea, 0x00, 0x7c, 0x00, 0x00},           // run it
		binary.LittleEndian.AppendUint64([]byte{16, 0, 1, 0, 0x00, 0x7c, 0, 0}, spareSector),
	)

	disk, err := os.OpenFile(path, os.O_RDWR, 0)
	require.NoError(t, err)
	defer disk.Close()
	original := make([]byte, sectorSize)
	_, err = disk.ReadAt(original, 0)
	require.NoError(t, err)
	_, err = disk.WriteAt(original, spareSector*sectorSize)
	require.NoError(t, err)
	_, err = disk.WriteAt(code, 0)
	require.NoError(t, err)
	return path
}
