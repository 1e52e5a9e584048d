package e2e

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// A guest can read a large volume as soon as it is created from a snapshot, however little has been loaded. Meanwhile
// the snapshot can be deleted, and the process that serves it can be killed. In the end the volume needs neither.
func TestVolumeIsUsedBeforeItIsLoaded(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	m := real(t)
	guest := m.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano")
	m.WaitConsole(guest, "disk boots=1(?s:.*)MICA-TINY: ready", patience)
	zone := m.made("Reservations[0].Instances[0].Placement.AvailabilityZone", "describe-instances", "--instance-ids", guest)
	disk := func(id string) string {
		return "/dev/$(cd /sys/class/block;grep -l " + strings.ReplaceAll(id, "-", "") + " */serial|cut -d/ -f1)"
	}
	attached := func(id, device string) {
		t.Helper()
		m.MustAWS(nil, "ec2", "wait", "volume-available", "--volume-ids", id)
		m.MustAWS(nil, "ec2", "attach-volume", "--volume-id", id, "--instance-id", guest, "--device", device)
		testkit.Wait(t, patience, id+" to be attached", func() bool {
			return m.made("Volumes[0].Attachments[0].State", "describe-volumes", "--volume-ids", id) == "attached"
		})
	}
	said := 0
	ask := func(command, want string) { // typed input appears in the console log too
		t.Helper()
		said++
		word := "answer-" + strings.Repeat("i", said)
		m.console(t, guest, "x=ans; "+command+"; echo ${x}wer-"+word[7:]+" $y.\n")
		m.WaitConsole(guest, word+" "+want+`\.`, patience)
	}
	first := m.made("VolumeId", "create-volume", "--availability-zone", zone, "--size", "100")
	attached(first, "/dev/sdf")
	ask("d="+disk(first)+"; for g in 0 50 99; do echo at-$g|dd of=$d bs=1M seek=$((g*1024)) conv=fsync; done; y=done", "done")
	snapshot := m.made("SnapshotId", "create-snapshot", "--volume-id", first)
	m.MustAWS(nil, "ec2", "wait", "snapshot-completed", "--snapshot-ids", snapshot)

	second := m.made("VolumeId", "create-volume", "--availability-zone", zone, "--snapshot-id", snapshot)
	attached(second, "/dev/sdg")
	read := "d=" + disk(second) + "; y=$(for g in 0 50 99; do dd if=$d bs=1M skip=$((g*1024)) count=1|head -n1; done 2>/dev/null|tr '\\n' ,)"
	ask(read, "at-0,at-50,at-99,")
	status := func() string {
		return m.made("VolumeStatuses[0].VolumeStatus.Details[?Name=='initialization-state'].Status | [0]", "describe-volume-status", "--volume-ids", second)
	}
	if got := status(); got != "initializing" {
		t.Errorf("all of it was read from its file already: %s", got)
	}
	m.MustAWS(nil, "ec2", "delete-snapshot", "--snapshot-id", snapshot)
	server, err := exec.Command("fuser", filepath.Join(m.Dir, "run", "blocks", "lock")).Output()
	if err != nil {
		t.Fatalf("nobody serves it: %v", err)
	}
	if out, err := exec.Command("kill", append([]string{"-9"}, strings.Fields(string(server))...)...).CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	m.Kill() // and the agent with it
	m.Up()
	// Loading 100 GiB can take many minutes beside other guests, so only a lack of progress is a failure.
	progress := func() string {
		body, err := m.Call("DescribeVolumeStatus", "VolumeId.1", second) // Debian's AWS CLI does not know the progress
		found := regexp.MustCompile(`<progress>(\d+)<`).FindSubmatch(body)
		if found == nil {
			t.Fatalf("the volume's status has no progress: %s %v", body, err)
		}
		return string(found[1])
	}
	for percent := progress(); percent != "100"; percent = progress() {
		t.Logf("%s%% loaded", percent)
		testkit.Wait(t, patience, "loading to advance from "+percent+"%", func() bool { return progress() != percent })
	}
	if got := status(); got != "completed" {
		t.Errorf("the volume is loaded, but its initialization state is %s", got)
	}
	ask(read, "at-0,at-50,at-99,")
	testkit.Wait(t, patience, "the snapshot's blocks to be gone", func() bool {
		left, _ := filepath.Glob(filepath.Join(m.Dir, "data", "snapshots", snapshot))
		return len(left) == 0
	})
}
