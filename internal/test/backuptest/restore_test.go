package backuptest

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"net"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/johannesboyne/gofakes3"
	"github.com/johannesboyne/gofakes3/backend/s3mem"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// disaster destroys a cloud of one machine, and restores it on another machine with one command and one key.
type disaster struct {
	old, new *machine
	place    string
	// login has the flags with which the place is reached.
	login []string
	// afterBackups runs before the old machine is destroyed, if it is set.
	afterBackups func()
	// loseStorage runs after the old machine was destroyed, if it is set.
	loseStorage func()
	// loseRepository puts the repository out of the new machine's reach.
	loseRepository func()
}

// run returns the ids of the cloud's volumes.
func (d disaster) run(t *testing.T) (volumes []string) {
	old := d.old
	old.up(old.cloudFlags()...)
	image := old.importTiny()
	running, stopped := old.launch(image, zoneA, twoDisks...), old.launch(image, zoneA)
	detached := member(old.ec2("CreateVolume", "AvailabilityZone", zoneA, "Size", "1"), "volumeId")
	old.attach(detached, stopped)
	old.scribble(running)
	wantStopped := old.scribble(stopped)
	old.stop(stopped)
	old.ec2("DetachVolume", "VolumeId", detached)
	old.until("<status>available<", "DescribeVolumes", "VolumeId.1", detached)

	key := old.backupsOn(d.place, d.login...)
	old.backUp()
	wantRunning := old.scribble(running) // the restore needs blocks of both backups
	old.backUp()
	old.scribble(running) // is lost
	before := old.ec2("DescribeInstances", "InstanceId.1", running)
	if d.afterBackups != nil {
		d.afterBackups()
	}
	old.destroy()
	if d.loseStorage != nil {
		d.loseStorage()
	}

	m := d.new
	m.find(`Restored 5 volumes, 2 instances and 1 image from \S+ Missing: 0\.`, m.restore(d.place, key, d.login...).succeeds())
	d.loseRepository()
	m.up()
	m.wantState(stopped, "stopped")
	m.wantSums(running, wantRunning)
	after := m.ec2("DescribeInstances", "InstanceId.1", running)
	for _, name := range []string{"privateIpAddress", "ipAddress", "macAddress", "imageId"} {
		if got, want := member(after, name), member(before, name); got != want || want == "" {
			t.Errorf("%s of %s is %q, want %q", name, running, got, want)
		}
	}
	launched := m.launch(image, zoneA)
	m.ec2("StartInstances", "InstanceId.1", stopped)
	m.attach(detached, stopped)
	m.wantSums(stopped, wantStopped)
	for instance, want := range map[string]string{running: "2", stopped: "2", launched: "1"} {
		if got := m.guest(instance, "cat /disk/boots"); got != want {
			t.Errorf("the root file system of %s counts %q boots, want %s", instance, got, want)
		}
	}
	for _, instance := range []string{running, stopped} {
		for _, volume := range m.volumesOf(instance) {
			volumes = append(volumes, volume)
		}
	}
	return volumes
}

func (m *machine) attach(volume, instance string) {
	m.t.Helper()
	m.until("<name>running<", "DescribeInstances", "InstanceId.1", instance)
	m.until("<status>available<", "DescribeVolumes", "VolumeId.1", volume)
	m.ec2("AttachVolume", "VolumeId", volume, "InstanceId", instance, "Device", "/dev/sdh")
	m.until("<status>attached<", "DescribeVolumes", "VolumeId.1", volume)
}

// onStorage returns a disaster whose machines have shared storage, and so a guardian.
func (s *site) onStorage(flags ...string) (d disaster, storage string) {
	storage = filepath.Join(s.dir, "storage")
	require.NoError(s.t, os.Mkdir(storage, 0o711))
	flags = append(flags, "--storage-dir", storage, "--storage-name", "shared")
	d = disaster{old: s.newMachine(flags...), new: s.newMachine(flags...), place: backupDisk}
	d.loseRepository = d.new.unmount
	d.old.start("guardian")
	d.new.start("guardian")
	return d, storage
}

func TestRestoreOnLocalDisks(t *testing.T) {
	s := newSite(t)
	old, m := s.newMachine(), s.newMachine()
	disaster{old: old, new: m, place: backupDisk, loseRepository: m.unmount}.run(t)
}

//testrun:covers controlplane/compute/envelope controlplane/services/s3 cmd/mica/cli/backup internal/crypto/seal
func TestRestoreFromBucket(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	s, store := newSite(t), s3mem.New()
	require.NoError(t, store.CreateBucket("backups"))
	listener, err := net.Listen("tcp", s.outside()+":0")
	require.NoError(t, err)
	server := httptest.NewUnstartedServer(gofakes3.New(store).Server())
	require.NoError(t, server.Listener.Close())
	server.Listener = listener
	server.Start()
	t.Cleanup(server.Close)
	old, m := s.newMachine(), s.newMachine()
	old.env = []string{"AWS_ACCESS_KEY_ID=someone", "AWS_SECRET_ACCESS_KEY=secret"}
	m.env = old.env
	disaster{old: old, new: m, place: "s3://backups/of/mica?region=us-east-1&endpoint=" + server.URL, loseRepository: server.Close}.run(t)
}

func TestRestoreOnNewSharedStorage(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	d, storage := newSite(t).onStorage()
	d.loseStorage = func() {
		require.NoError(t, os.RemoveAll(storage))
		require.NoError(t, os.Mkdir(storage, 0o711))
	}
	for _, volume := range d.run(t) {
		if _, err := os.Stat(filepath.Join(storage, "volumes", volume+".qcow2")); err != nil {
			t.Errorf("%s is not on the shared storage: %v", volume, err)
		}
	}
}

// The disks that survived are newer than the backup. The restore must neither use nor delete them.
func TestRestoreOnSurvivingSharedStorage(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	d, storage := newSite(t).onStorage()
	for _, volume := range d.run(t) {
		if aside, _ := filepath.Glob(filepath.Join(storage, "volumes", volume+".qcow2.before-restore-*")); len(aside) != 1 {
			t.Errorf("%s was set aside as %q, want one file", volume, aside)
		}
	}
}

// The pool survives, so its images are set aside too.
//
//testrun:takes 6m
func TestRestoreOnCeph(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	s := newSite(t)
	config, start := testkit.Ceph(t, s.outside())
	start()
	d, _ := s.onStorage("--ceph-pool", "volumes", "--ceph-config", config)
	volumes := d.run(t)
	images, err := exec.Command("rbd", "--conf", config, "ls", "volumes").Output()
	require.NoError(t, err)
	for _, volume := range volumes {
		if !bytes.Contains(images, []byte(volume+"\n")) || !bytes.Contains(images, []byte(volume+".before-restore-")) {
			t.Errorf("want a new and an old image of %s; the pool has\n%s", volume, images)
		}
	}
}

// A cluster with a host in each of two zones comes back as a cluster. An instance waits until its zone has a host.
func TestRestoreTwoZonesIntoCluster(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	s := newSite(t)
	old, oldA, oldB := s.newMachine(), s.newMachine(), s.newMachine()
	old.serve(append(s.cloudFlags(), "--bootstrap", "--zones", "a,b")...)
	oldA.join(old, "a")
	oldB.join(old, "b")
	image := old.importTiny()
	a, b := old.launch(image, zoneA), old.launch(image, zoneB, twoDisks...)
	wantA, wantB := old.scribble(a), old.scribble(b)
	key := old.backupsOn(backupDisk)
	old.backUp()
	for _, m := range []*machine{old, oldA, oldB} {
		m.destroy()
	}

	m, second, hostA, hostB := s.newMachine(), s.newMachine(), s.newMachine(), s.newMachine()
	m.find("each zone needs a host", m.mica("backup", "restore", backupDisk, "--key", key, "--cluster-listen", m.clusterAddress()))
	m.serve()
	hostA.join(m, "a")
	m.wantSums(a, wantA)
	if out, err := m.try("backup", "progress"); err == nil || !strings.Contains(out, "no host in "+zoneB) {
		t.Errorf("mica backup progress does not say that a zone lacks a host: %v\n%s", err, out)
	}
	m.wantState(b, "pending")
	second.serve("--join", m.clusterAddress(), "--token", m.mica("token", "create", "--role", "server"))
	hostB.join(m, "b")
	m.find(`Restored 4 volumes, 2 instances and 1 image from \S+ Missing: 0\.`, second.mica("backup", "progress", "--wait"))
	second.wantSums(b, wantB)
	m.backUp() // the restored cluster takes the repository over
	m.mica("backup", "verify", "--all")
	if problems := m.list().Problems; len(problems) > 0 {
		t.Errorf("the restored cluster has problems: %q", problems)
	}
}

// TPM 2.0 commands in hexadecimal, for an index of non-volatile memory.
const (
	// tpmDefine is TPM2_NV_DefineSpace of 8 bytes at 0x01000001, with the owner's empty password.
	tpmDefine = "8002" + "0000002d" + "0000012a" + "40000001" + "00000009" + "400000090000000000" + "0000" + "000e" + "01000001000b0002000200000008"
	// tpmRead is TPM2_NV_ReadPublic of that index, which fails unless it is defined.
	tpmRead = "8001" + "0000000e" + "00000169" + "01000001"
)

// tpm sends a command to a guest's TPM, and reports whether it succeeded.
func (m *machine) tpm(instance, command string) bool {
	m.t.Helper()
	out := m.guest(instance, "exec 3<>/dev/tpm0; echo "+command+" | xxd -r -p >/tmp/tpm; dd if=/tmp/tpm bs=4096 status=none >&3; dd bs=4096 count=1 status=none <&3 | xxd -p")
	return strings.HasSuffix(m.find(`^800[12][0-9a-f]{16}`, out), "00000000")
}

// firmwareBoots returns the UEFI variable MTC, which the firmware raises at each boot. The file has its earlier values too.
func (m *machine) firmwareBoots(volume string) (boots uint32) {
	m.t.Helper()
	variables, err := os.ReadFile(m.path("data", "volumes", volume+".vars"))
	require.NoError(m.t, err)
	for _, value := range bytes.Split(variables, []byte("M\x00T\x00C\x00\x00\x00"))[1:] {
		boots = max(boots, binary.LittleEndian.Uint32(value))
	}
	return boots
}

//testrun:covers hostagent/host/firmware internal/guest/uefivars
func TestRestoreFirmwareState(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	testkit.NeedProgram(t, "swtpm", "swtpm_setup")
	s := newSite(t)
	old, m := s.newMachine(), s.newMachine()
	old.up(s.cloudFlags()...)
	image := old.importTiny("--boot-mode", "uefi", "--tpm", "v2.0")
	running, stopped := old.launch(image, zoneA), old.launch(image, zoneA)
	boots := map[string]uint32{}
	for _, instance := range []string{running, stopped} {
		if old.tpm(instance, tpmRead) || !old.tpm(instance, tpmDefine) {
			t.Fatalf("the index cannot be defined in the TPM of %s, or existed already", instance)
		}
		boots[instance] = old.firmwareBoots(old.volumesOf(instance)["/dev/xvda"])
	}
	old.stop(stopped)
	key := old.backupsOn(backupDisk)
	old.backUp()
	old.destroy()

	m.restore(backupDisk, key).succeeds()
	m.unmount()
	m.up()
	m.ec2("StartInstances", "InstanceId.1", stopped)
	for instance, before := range boots {
		if !m.tpm(instance, tpmRead) {
			t.Errorf("the TPM of %s has lost its index", instance)
		}
		if got := m.firmwareBoots(m.volumesOf(instance)["/dev/xvda"]); got != before+1 {
			t.Errorf("the UEFI variables of %s count %d boots, want %d", instance, got, before+1)
		}
	}
}

// An instance of a running cloud comes back as a copy and in place, from the backup that the operator chooses.
//
//testrun:covers controlplane/adminapi cmd/mica/cli/backup
func TestRestoreInstance(t *testing.T) {
	testkit.Long(t, testkit.GroupBackup)
	m := newSite(t).newMachine()
	m.up(m.cloudFlags()...)
	original := m.launch(m.importTiny(), zoneA, twoDisks...)
	m.ec2("CreateTags", "ResourceId.1", original, "Tag.1.Key", "Name", "Tag.1.Value", "db")
	first := m.scribble(original)
	m.backupsOn(backupDisk)
	firstBackup := m.backUp()
	second := m.scribble(original)
	m.backUp()
	present := m.scribble(original)
	volumes := m.volumesOf(original)
	restoreCopy := func(flags ...string) string {
		out := m.mica(append([]string{"backup", "restore-instance", original}, flags...)...)
		return strings.Fields(m.find(`i-[0-9a-f]+ is a copy of `+original, out))[0]
	}
	terminate := func(instance string) {
		m.ec2("TerminateInstances", "InstanceId.1", instance)
		m.until(">terminated<", "DescribeInstances", "InstanceId.1", instance)
	}

	m.find(volumes["/dev/sdf"]+" would be restored", m.mica("backup", "restore-instance", "db", "--dry-run"))
	copied := restoreCopy()
	m.wantSums(copied, second)
	m.find(`<encrypted>true<`, m.ec2("DescribeVolumes", "VolumeId.1", m.volumesOf(copied)["/dev/sdg"]))
	terminate(copied)
	inPlace := []string{"backup", "restore-instance", original, "--in-place", "--from", firstBackup}
	if out, err := m.try(inPlace...); err == nil {
		t.Fatalf("a running instance was restored in place:\n%s", out)
	}
	m.wantSums(original, present)

	m.stop(original)
	out := m.mica(inPlace...)
	m.ec2("StartInstances", "InstanceId.1", original)
	m.wantSums(original, first)
	if got := m.volumesOf(original); fmt.Sprint(got) != fmt.Sprint(volumes) {
		t.Errorf("the instance has the volumes %v, want %v", got, volumes)
	}
	kept := m.find(`snap-[0-9a-f]+`, m.find(volumes["/dev/sdf"]+` was restored; its previous data is in .*`, out))
	m.attach(member(m.ec2("CreateVolume", "AvailabilityZone", zoneA, "SnapshotId", kept), "volumeId"), original)
	if got := m.sums(original)["/dev/sdh"]; got != present["/dev/sdf"] {
		t.Errorf("%s has %s, want the replaced content %s", kept, got, present["/dev/sdf"])
	}

	third := m.scribble(original) // a backup after the restore must not build on the replaced content
	m.backUp()
	terminate(original)
	m.wantSums(restoreCopy(), third)
}
