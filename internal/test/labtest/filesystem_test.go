package labtest

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	efs "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/base/atomicfile"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// sharing is a lab with a file system. Its clients are Debian guests, which mount it on /mnt. The first client writes.
type sharing struct {
	*cluster
	id      string
	clients []guest
}

func newSharing(t *testing.T, hosts int, change func(*cluster, *lab.Spec)) *sharing {
	need(t)
	testkit.NeedProgram(t, "ganesha.nfsd")
	for name, value := range guestimg.ApplianceEnv(t) {
		t.Setenv(name, value)
	}

	s := &sharing{cluster: new(cluster)}
	t.Cleanup(func() { require.NoError(t, s.end()) })
	err := s.raiseEmpty(t, hosts, 40*time.Second, func(spec *lab.Spec) {
		spec.Servers = 1
		change(s.cluster, spec)
	})
	s.logsOf(t)
	require.NoError(t, err)

	if s.beforeGuests != nil {
		s.beforeGuests()
	}
	s.ami = strings.TrimSpace(s.mica(t, "image", "import", guestimg.Debian(t), "--name", "debian"))
	return s
}

// TestFileSystemOnLocalDisks has its clients on h1 and h2. The file system moves to h3, which then fails.
func TestFileSystemOnLocalDisks(t *testing.T) {
	testkit.Long(t, testkit.GroupEFS)
	testkit.TerraformPrograms(t)
	s := newSharing(t, 3, func(_ *cluster, spec *lab.Spec) {
		spec.Shared, spec.Flags = false, append(spec.Flags, "--zones", "b") // which has no host
	})
	s.mica(t, "host", "cordon", "h3")
	s.mica(t, "backup", "on", filepath.Join(s.tmp, "backups"))

	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/efs")))
	tf := testkit.NewTerraform(t, dir, []string{
		"AWS_ACCESS_KEY_ID=" + accessKey, "AWS_SECRET_ACCESS_KEY=" + secretKey, "AWS_REGION=" + region, "AWS_EC2_METADATA_DISABLED=true",
		"AWS_ENDPOINT_URL=" + s.Spec.Endpoint(s.Spec.Nodes()[0]), "TF_VAR_ami=" + s.ami, "HOME=" + dir,
	})
	terraform := func(args ...string) {
		if out, err := tf.Run(args...); err != nil {
			t.Fatalf("terraform %s: %v\n%s", args[0], err, out)
		}
	}
	terraform("apply", "-auto-approve")
	terraform("plan", "-detailed-exitcode")

	s.id = *s.fileSystems(t)[0].FileSystemId
	s.findClients(t)
	if s.clients[0].Host == s.clients[1].Host {
		t.Fatalf("both guests are on %s", s.clients[0].Host)
	}
	s.mica(t, "host", "uncordon", "h3")

	ok := t.Run("security group", s.isBlocked) && t.Run("two guests", s.sharesAFile) && t.Run("kills", s.survivesKills) &&
		t.Run("full", s.fillsAndGrows) && t.Run("failover", s.failsOver) && t.Run("backup", s.returnsToABackup)
	if !ok {
		return
	}

	for _, f := range s.fileSystems(t) {
		if *f.FileSystemId != s.id {
			harness.Must(t, s.api("s1"), &efs.DeleteFileSystemRequest{FileSystemId: f.FileSystemId})
		}
	}
	terraform("destroy", "-auto-approve")
	testkit.Wait(t, deadline, "the end of all servers and volumes", func() bool {
		files, _ := filepath.Glob(filepath.Join(s.data("h*"), "volumes", "*.qcow2"))
		return len(s.fileSystems(t))+len(s.serving(t))+len(files) == 0
	})
}

// TestFileSystemInCeph has its client on h1. The file system goes back and forth between h2 and h3, and loses no write or lock.
func TestFileSystemInCeph(t *testing.T) {
	testkit.Long(t, testkit.GroupEFS)
	s := newSharing(t, 3, func(c *cluster, spec *lab.Spec) {
		var config string
		config, c.beforeGuests = testkit.Ceph(t, spec.Underlay().Addr().Next().String())
		flags := []string{"--ceph-pool", "volumes", "--ceph-config", config}
		spec.NodeFlags = map[string][]string{"h1": flags, "h2": flags, "h3": flags}
	})
	s.mica(t, "host", "cordon", "h2")
	s.mica(t, "host", "cordon", "h3")
	s.ask(t, "AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "-1", "CidrIp", "0.0.0.0/0")
	userData, err := os.ReadFile("testdata/efs/client.sh")
	require.NoError(t, err)
	launched := s.ask(t, "RunInstances", "ImageId", s.ami, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
		"UserData", base64.StdEncoding.EncodeToString(userData), "ClientToken", "client")

	s.mica(t, "host", "cordon", "h1")
	s.mica(t, "host", "uncordon", "h2")
	tags := []*efs.Tag{{Key: new("mica:size"), Value: new("1GiB")}, {Key: new("Name"), Value: new("shared")}}
	s.id = *harness.Must(t, s.api("s1"), &efs.CreateFileSystemRequest{CreationToken: new("a"), Tags: tags}).FileSystemId
	harness.Must(t, s.api("s1"), &efs.CreateMountTargetRequest{FileSystemId: &s.id, SubnetId: new(member(launched, "subnetId"))})
	s.findClients(t)
	s.mount(t, 0, "")
	s.startWriter(t)

	s.mica(t, "host", "uncordon", "h3")
	s.mica(t, "host", "drain", "h2", "--wait")
	s.arrives(t, "h3")
	s.mica(t, "host", "uncordon", "h2")
	if out := s.mica(t, "status", "--json"); !strings.Contains(out, "file_systems_by_itself") {
		t.Errorf("mica status says %s", out)
	}

	// h3 still reaches Ceph and the client.
	require.NoError(t, s.Partition([]string{"h3"}, s.servers(), false))
	s.arrives(t, "h2")
	require.NoError(t, s.Heal())
	s.arrives(t, "h2")

	require.NoError(t, s.PowerOff(t.Context(), "h2"))
	s.arrives(t, "h3")

	require.NoError(t, s.PowerOn(t.Context(), "h2"))
	s.isBlocklisted(t)

	// The second backup has only what rbd diff reports.
	s.tag(t, "mica:size", "2GiB")
	s.mica(t, "backup", "on", filepath.Join(s.tmp, "backups"))
	s.mica(t, "backup", "now")
	s.returnsToABackup(t)
	log, err := os.ReadFile(filepath.Join(s.Dir, "h2", "log", "agent.log"))
	if err != nil || strings.Contains(string(log), "comparing the whole volume") {
		t.Errorf("a backup did not use rbd diff: %v", err)
	}
}

// isBlocklisted cuts h3 off without its guardian, so that only Ceph keeps its server from writing.
func (s *sharing) isBlocklisted(t *testing.T) {
	stale := fmt.Sprintf("/proc/%d/root/volume/files/stale", s.process(t, "h3", "ganesha.nfsd"))
	require.NoError(t, errors.Join(s.Hold("h3", "guardian"), s.Kill("h3", "guardian"), s.Partition([]string{"h3"}, s.servers(), false)))
	testkit.Wait(t, deadline, "the server on h2", func() bool { return slices.Contains(s.serving(t), "h2") })

	if atomicfile.Write(stale, []byte("late"), 0o644) == nil {
		t.Fatal("the old server can still write")
	}
	testkit.Wait(t, deadline, "the old server to close the volume", func() bool { return len(s.serving(t)) == 1 })
	s.keepsWriting(t)
	s.arrives(t, "h2")
	require.NoError(t, errors.Join(s.Release("h3", "guardian"), s.Heal()))
}

func (s *sharing) isBlocked(t *testing.T) {
	target := harness.Must(t, s.api("s1"), &efs.DescribeMountTargetsRequest{FileSystemId: &s.id}).MountTargets[0]
	own := harness.Must(t, s.api("s1"), &efs.DescribeMountTargetSecurityGroupsRequest{MountTargetId: target.MountTargetId}).SecurityGroups

	for _, groups := range [][]string{own, nil, own} { // the default group does not admit the clients
		harness.Must(t, s.api("s1"), &efs.ModifyMountTargetSecurityGroupsRequest{MountTargetId: target.MountTargetId, SecurityGroups: groups})
		status := map[bool]string{true: "124", false: "0"}[groups == nil]
		for n := range s.clients {
			testkit.Wait(t, deadline, "a connection with the status "+status, func() bool {
				return s.in(t, n, "s=0; timeout 5 bash -c ': </dev/tcp/"+*target.IpAddress+"/2049' || s=$?; echo $s") == status
			})
		}
	}
}

func (s *sharing) sharesAFile(t *testing.T) {
	s.mount(t, 0, region+"a.")
	s.mount(t, 1, region+"b.")
	s.in(t, 0, "mkdir /mnt/d; echo hello >/mnt/d/a; chown 1234:99 /mnt/d/a; chmod 640 /mnt/d/a; ln /mnt/d/a /mnt/hard; ln -s hard /mnt/soft")
	s.expect(t, 1, "cat /mnt/soft; stat -c '%u:%g %a' /mnt/d/a; echo again >>/mnt/d/a", "hello\n1234:99 640")
	s.expect(t, 0, "tail -n 1 /mnt/d/a; setpriv --reuid 5 cat /mnt/d/a 2>/dev/null || echo denied", "again\ndenied")

	s.startWriter(t)
	s.mica(t, "volume", "move", s.id, "--to", "h3")
	s.arrives(t, "h3")
}

func (s *sharing) survivesKills(t *testing.T) {
	require.NoError(t, s.Hold("h3", "agent"))
	require.NoError(t, s.Kill("h3", "agent"))
	s.keepsWriting(t)
	for _, name := range []string{"ganesha.nfsd", "qemu-storage-daemon", "nfs disk", "nfs serve"} {
		require.NoError(t, syscall.Kill(s.process(t, "h3", name), syscall.SIGKILL))
		if name == "nfs serve" { // only that needs the agent
			require.NoError(t, s.Release("h3", "agent"))
		}
		s.keepsWriting(t)
	}
}

func (s *sharing) fillsAndGrows(t *testing.T) {
	s.in(t, 0, "systemctl kill -s STOP writer")

	// An emulated guest would take minutes for most of it.
	ganesha := s.process(t, "h3", "ganesha.nfsd")
	fill := `cd "/proc/$0/root/volume/files" && fallocate -l $(($(stat -f -c %a .) * 4 - 2048))K filler`
	require.NoError(t, exec.Command("sh", "-c", fill, strconv.Itoa(ganesha)).Run())
	const write = "dd if=/dev/zero of=/mnt/more bs=1M count=8 conv=fsync status=none"
	s.expect(t, 1, write+" 2>&1 | grep -om1 'No space left'", "No space left")

	require.NoError(t, syscall.Kill(ganesha, syscall.SIGKILL))
	s.expect(t, 1, "head -n 1 /mnt/hard", "hello")
	s.tag(t, "mica:size", "2GiB")
	testkit.Wait(t, deadline, "more space", func() bool { return s.in(t, 1, "echo $(($(stat -f -c '%b * %S' /mnt) >> 30))") == "1" })
	s.in(t, 1, write+"; rm /mnt/filler")

	s.in(t, 0, "systemctl kill -s CONT writer")
	s.keepsWriting(t)
}

func (s *sharing) failsOver(t *testing.T) {
	s.tag(t, "mica:replicate", "1m")
	flushed := 0
	for range 2 { // the second replica has only the changes
		flushed = s.count(t)
		began := time.Now()
		testkit.Wait(t, deadline, "a replica", func() bool {
			var view adminapi.ReplicationView
			require.NoError(t, json.Unmarshal([]byte(s.mica(t, "replication", "status", "--json")), &view))
			return view.FileSystems[0].At.After(began)
		})
	}
	t.Log(s.mica(t, "status"), s.mica(t, "replication", "status"), s.mica(t, "host", "show", "h3"))

	require.NoError(t, s.PowerOff(t.Context(), "h3"))
	testkit.Wait(t, deadline, "the failover", func() bool {
		_, err := s.Mica(t.Context(), "s1", "host", "failover", "h3", "--yes", "--host-is-off")
		return err == nil
	})
	s.hasLines(t, flushed)

	require.NoError(t, s.PowerOn(t.Context(), "h3"))
	s.awaitAvailable(t, 2) // the second one has the old disk
}

func (s *sharing) returnsToABackup(t *testing.T) {
	s.in(t, 0, "systemctl stop writer; echo saved >/mnt/note")
	s.mica(t, "backup", "now")
	s.in(t, 0, "rm /mnt/note")
	if out := s.mica(t, "backup", "files", "shared", "/note", "--to", "-"); !strings.Contains(out, "saved") {
		t.Errorf("the file in the backup has %q", out)
	}

	for n := range s.clients {
		s.in(t, n, "umount /mnt")
	}
	before := len(s.fileSystems(t))
	t.Log(s.mica(t, "backup", "restore-file-system", s.id, "--in-place"))
	s.awaitAvailable(t, before+1)
	s.mount(t, 0, "")
	s.expect(t, 0, "cat /mnt/note; umount /mnt", "saved")
}
