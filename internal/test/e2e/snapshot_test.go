package e2e

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// named returns the filter for a Name tag.
func named(name string) []string {
	return []string{"Filter.1.Name", "tag:Name", "Filter.1.Value.1", name}
}

// instanceNamed returns the ID of the running or stopped instance with a name.
func (m *Mica) instanceNamed(name string) string {
	m.t.Helper()
	live := append(named(name), "Filter.2.Name", "instance-state-name", "Filter.2.Value.1", "running", "Filter.2.Value.2", "stopped")
	id := member(m.must("DescribeInstances", live...), "instanceId")
	if id == "" {
		m.t.Fatalf("no instance is named %q", name)
	}
	return id
}

// attachedDisk is a volume as the snapshot tests compare it.
type attachedDisk struct {
	ID, Snapshot, Type string
	IOPS               int64
	Deleted            bool
	Tags               []string
}

// disksOf returns an instance's volumes by device.
func (m *Mica) disksOf(instance string) map[string]attachedDisk {
	m.t.Helper()
	disks := map[string]attachedDisk{}
	in := &gen.DescribeVolumesRequest{Filters: []*gen.Filter{client.Filter("attachment.instance-id", instance)}}
	for _, v := range harness.Must(m.t, m.API(), in).Volumes {
		at := v.Attachments[0]
		disk := attachedDisk{ID: *v.VolumeId, Snapshot: ptr.Val(v.SnapshotId), Type: ptr.Val(v.VolumeType),
			IOPS: ptr.Val(v.Iops), Deleted: ptr.Val(at.DeleteOnTermination)}
		for _, tag := range v.Tags {
			if *tag.Key != "mica:origin" {
				disk.Tags = append(disk.Tags, *tag.Key)
			}
		}
		disks[ptr.Val(at.Device)] = disk
	}
	return disks
}

// checkRolledBack checks that each of the volumes before was replaced from a snapshot and deleted, and that nothing remains of the rollback.
func (m *Mica) checkRolledBack(instance, snapshot string, before map[string]attachedDisk) {
	m.t.Helper()
	image, after := m.must("DescribeImages", named(snapshot)...), m.disksOf(instance)
	for device, old := range before {
		v := after[device]
		if v.ID == old.ID || v.Snapshot == "" || !strings.Contains(image, v.Snapshot) {
			m.t.Fatalf("%s was not restored from %q: %+v", device, snapshot, v)
		}
		if v.Type != old.Type || v.IOPS != old.IOPS || v.Deleted != old.Deleted || !slices.Equal(v.Tags, old.Tags) {
			m.t.Fatalf("%s lost its settings: %+v, before %+v", device, v, old)
		}
		testkit.Wait(m.t, patience, old.ID+" to be deleted", func() bool { return !strings.Contains(m.must("DescribeVolumes"), "<volumeId>"+old.ID) })
	}
	testkit.Wait(m.t, patience, "the rollback's tags to go", func() bool { return !strings.Contains(m.must("DescribeTags"), "mica:rollback") })
}

// asUser runs a mica command through the API with m's keys, and returns all that it printed.
func (m *Mica) asUser(args ...string) (string, error) {
	cmd := m.command(m.t.Context(), args[0], args[1:]...)
	cmd.Env = append(m.Env(), "HOME="+m.Dir)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// checkCommand runs a command that must succeed or fail, and print each of some texts.
func (m *Mica) checkCommand(succeeds bool, command []string, texts ...string) string {
	m.t.Helper()
	out, err := m.asUser(command...)
	if (err == nil) != succeeds || slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(out, text) }) {
		m.t.Fatalf("mica %q: %v, want success %v and %q in:\n%s", command, err, succeeds, texts, out)
	}
	return out
}

// launchWeb launches the instance "web" in a launch's own security group and in the default group.
func (m *Mica) launchWeb() string {
	m.t.Helper()
	image := m.ImportTiny()
	m.must("CreateTags", "ResourceId.1", image, "Tag.1.Key", "mica:login-user", "Tag.1.Value", "pat",
		"Tag.2.Key", "mica:requirements", "Tag.2.Value", "memory=1G")
	image = member(m.must("CopyImage", "SourceImageId", image, "SourceRegion", Region, "Name", "copy"), "imageId") // it has that user, but no tag
	m.until("<imageState>available<", "DescribeImages", "ImageId.1", image)
	shared := member(m.must("DescribeSecurityGroups"), "groupId")
	group := member(m.must("CreateSecurityGroup", "GroupName", "launch-web-1", "GroupDescription", "for web"), "groupId")
	m.must("AuthorizeSecurityGroupIngress", "GroupId", group, "IpProtocol", "tcp", "FromPort", "8080", "ToPort", "8080", "CidrIp", "10.0.0.0/8")
	m.must("AuthorizeSecurityGroupIngress", "GroupId", group, "IpPermissions.1.IpProtocol", "-1", "IpPermissions.1.Groups.1.GroupId", group)
	m.must("RevokeSecurityGroupEgress", "GroupId", group, "IpPermissions.1.IpProtocol", "-1", "IpPermissions.1.IpRanges.1.CidrIp", "0.0.0.0/0")
	m.must("CreateKeyPair", "KeyName", "me", "KeyType", "ed25519")
	m.iamCall("CreateInstanceProfile", "InstanceProfileName", "web-role")
	m.iamCall("CreateRole", "RoleName", "web-role", "AssumeRolePolicyDocument",
		`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole"}}`)
	m.iamCall("AddRoleToInstanceProfile", "InstanceProfileName", "web-role", "RoleName", "web-role")
	id := member(m.must("RunInstances", "ImageId", image, "InstanceType", "t3.small", "MinCount", "1", "MaxCount", "1", "KeyName", "me",
		"Placement.AvailabilityZone", Region+"a", "SecurityGroupId.1", group, "SecurityGroupId.2", shared, "IamInstanceProfile.Name", "web-role",
		"UserData", base64.StdEncoding.EncodeToString([]byte("#cloud-config\n")),
		"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", "web",
		"TagSpecification.2.ResourceType", "volume", "TagSpecification.2.Tag.1.Key", "backup", "TagSpecification.2.Tag.1.Value", "yes"), "instanceId")
	m.until("<name>running<", "DescribeInstances", "InstanceId.1", id)
	return id
}

func (m *Mica) iamCall(action string, params ...string) string {
	m.t.Helper()
	return m.must("iam:"+action, params...)
}

// userDenied returns m as a new user who may call all of EC2 except one action.
func (m *Mica) userDenied(action string) *Mica {
	m.t.Helper()
	name := "no-" + action
	m.iamCall("CreateUser", "UserName", name)
	m.iamCall("PutUserPolicy", "UserName", name, "PolicyName", "own", "PolicyDocument", `{"Version":"2012-10-17","Statement":[`+
		`{"Effect":"Allow","Action":["ec2:*","iam:PassRole"],"Resource":"*"},{"Effect":"Deny","Action":"ec2:`+action+`","Resource":"*"}]}`)
	key := m.iamCall("CreateAccessKey", "UserName", name)
	user := *m
	user.Keys.Access, user.Keys.Secret = member(key, "AccessKeyId"), member(key, "SecretAccessKey")
	return &user
}

// addDataVolume attaches a volume whose settings all differ from the defaults.
func (m *Mica) addDataVolume(instance string) {
	m.t.Helper()
	id := m.attachNew(instance, "/dev/sdf", "Size", "4", "VolumeType", "io2", "Iops", "300",
		"TagSpecification.1.ResourceType", "volume", "TagSpecification.1.Tag.1.Key", "team", "TagSpecification.1.Tag.1.Value", "a")
	m.until("<status>attached<", "DescribeVolumes", "VolumeId.1", id)
	m.must("ModifyInstanceAttribute", "InstanceId", instance,
		"BlockDeviceMapping.1.DeviceName", "/dev/sdf", "BlockDeviceMapping.1.Ebs.DeleteOnTermination", "true")
}

// TestSnapshotCommands runs mica snapshot, snapshots, rollback and clone.
func TestSnapshotCommands(t *testing.T) {
	m := Start(t, Options{Sim: true})
	web := m.launchWeb()
	m.checkCommand(false, []string{"rollback", "web", "--yes"}, "web has no snapshots")
	m.checkCommand(true, []string{"snapshot", "web", "first *one*"}, "1 volume")
	m.checkCommand(false, []string{"snapshot", "web", "first *one*"}, "already has a snapshot named")

	before, address := m.disksOf(web), m.publicAddress(web)
	m.checkCommand(false, []string{"rollback", "web"}, "will be lost", "add --yes")
	m.checkCommand(true, []string{"rollback", "web", "--yes"}, "keep its addresses")
	m.checkRolledBack(web, "first *one*", before)
	if got := m.publicAddress(web); got != address {
		t.Errorf("the public address changed from %s to %s", address, got)
	}

	m.addDataVolume(web)
	m.checkCommand(true, []string{"snapshot", "web", "second"}, "2 volumes")
	before = m.disksOf(web)
	m.userDenied("AttachVolume").checkCommand(false, []string{"rollback", "web", "--yes"}, "nothing was changed", "ec2:AttachVolume")
	m.userDenied("DeregisterImage").checkCommand(false, []string{"clone", "web", "web2"}, "nothing was changed", "ec2:DeregisterImage")
	m.userDenied("AuthorizeSecurityGroupIngress").checkCommand(false, []string{"clone", "web", "web2"}, "ec2:AuthorizeSecurityGroupIngress")
	m.must("ModifyInstanceAttribute", "InstanceId", web, "DisableApiStop.Value", "true")
	m.checkCommand(false, []string{"rollback", "web", "--yes"}, "web was not changed", "stop protection")
	m.must("ModifyInstanceAttribute", "InstanceId", web, "DisableApiStop.Value", "false")
	if left := m.must("DescribeImages") + m.must("DescribeSecurityGroups"); strings.Contains(left, "web2") {
		t.Fatalf("refused clones left something: %s", left)
	}
	if all := m.must("DescribeVolumes"); m.disksOf(web)["/dev/sdf"].ID != before["/dev/sdf"].ID || strings.Contains(all, "<status>available<") {
		t.Fatalf("refused rollbacks changed the volumes: %s", all)
	}
	m.checkCommand(true, []string{"rollback", "web", "--yes"}, `"second"`, "stop and start")
	m.checkRolledBack(web, "second", before)

	m.checkClones(web)
	m.checkOtherVolumesSurvive(web)

	m.must("TerminateInstances", "InstanceId.1", web)
	m.checkCommand(true, []string{"snapshots", "web"}, "web (terminated)", "second")
	m.checkCommand(true, []string{"snapshot", "web", "second", "--delete", "--yes"})
	var left []instancesnapshot.Snapshot
	if err := json.Unmarshal([]byte(m.checkCommand(true, []string{"snapshots", "--json"})), &left); err != nil || len(left) != 1 || left[0].Name != "first *one*" {
		t.Errorf("the remaining snapshots: %+v, %v", left, err)
	}
	if all := m.must("DescribeSnapshots"); strings.Contains(all, "web: second") || strings.Contains(all, "temporary") {
		t.Errorf("volume snapshots remain: %s", all)
	}
	if tags := m.must("DescribeTags", "Filter.1.Name", "resource-type", "Filter.1.Value.1", "image"); strings.Contains(tags, "second") {
		t.Errorf("the tags of a deleted snapshot are listed: %s", tags)
	}
}

// checkClones clones web from its current state and from its first snapshot.
func (m *Mica) checkClones(web string) {
	m.t.Helper()
	m.checkCommand(true, []string{"clone", "web", "web2"}, "is running")
	m.checkCommand(false, []string{"clone", "web", "web2"}, "already exists")
	clone := m.instanceNamed("web2")
	original, copied := m.must("DescribeInstances", "InstanceId.1", web), m.must("DescribeInstances", "InstanceId.1", clone)
	for _, field := range []string{"instanceType", "subnetId", "keyName", "arn"} {
		if got, want := member(copied, field), member(original, field); got != want || want == "" {
			m.t.Errorf("the clone's %s is %q, want %q", field, got, want)
		}
	}
	if !strings.Contains(copied, "<value>pat<") {
		m.t.Errorf("the clone does not have the image's login user: %s", copied)
	}
	userData := member(m.must("DescribeInstanceAttribute", "InstanceId", clone, "Attribute", "userData"), "value")
	if data := m.disksOf(clone)["/dev/sdf"]; userData == "" || data.IOPS != 300 || !slices.Equal(data.Tags, []string{"team"}) {
		m.t.Errorf("the clone has the user data %q and the volume %+v", userData, data)
	}
	group := member(m.must("DescribeSecurityGroups", "Filter.1.Name", "group-name", "Filter.1.Value.1", "launch-web2-*"), "groupId")
	rules := m.must("DescribeSecurityGroupRules", "Filter.1.Name", "group-id", "Filter.1.Value.1", group)
	if strings.Contains(copied, "launch-web-1") || !strings.Contains(copied, group) || !strings.Contains(copied, "<groupName>default<") {
		m.t.Errorf("the clone is not in its own group and the default group: %s", copied)
	}
	if !strings.Contains(rules, ">8080<") || strings.Count(rules, "<groupId>"+group) != 3 || strings.Contains(rules, "<isEgress>true<") {
		m.t.Errorf("the clone's group has the rules %s", rules)
	}

	m.must("DeleteKeyPair", "KeyName", "me")
	m.checkCommand(true, []string{"clone", "web", "old web", "--from", "first *one*"})
	if disks := m.disksOf(m.instanceNamed("old web")); len(disks) != 1 {
		m.t.Errorf("the clone of the first snapshot has %v", slices.Collect(maps.Keys(disks)))
	}

	// The requirements survive rollbacks and cloning. The API shows them only when it checks a launch.
	for _, name := range []string{"web", "web2", "old web"} {
		image := member(m.must("CreateImage", "InstanceId", m.instanceNamed(name), "Name", "of "+name, "NoReboot", "true"), "imageId")
		m.until("<imageState>available<", "DescribeImages", "ImageId.1", image)
		_, err := m.Call("RunInstances", "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1")
		if err == nil || !strings.Contains(err.Error(), "at least 1024 MiB") {
			m.t.Errorf("%s lost its requirements: a launch of its image with 512 MiB returned %v", name, err)
		}
		m.must("DeregisterImage", "ImageId", image, "DeleteAssociatedSnapshots", "true")
	}
}

// checkOtherVolumesSurvive rolls back a stopped instance that has volumes that are not in the snapshot.
func (m *Mica) checkOtherVolumesSurvive(web string) {
	m.t.Helper()
	m.stopped(web)
	data := m.disksOf(web)["/dev/sdf"].ID
	m.must("DetachVolume", "VolumeId", data)
	inTheWay, added := m.attachNew(web, "/dev/sdf", "Size", "1"), m.attachNew(web, "/dev/sdg", "Size", "1")
	m.checkCommand(true, []string{"rollback", "web", "second", "--yes"}, inTheWay+" is not in the snapshot", added+") was added", "stays stopped")
	if disks := m.disksOf(web); m.state(web) != "stopped" || disks["/dev/sdg"].ID != added || disks["/dev/sdf"].IOPS != 300 {
		m.t.Errorf("web is %s with %+v", m.state(web), disks)
	}
	for _, id := range []string{data, inTheWay} {
		if got := member(m.must("DescribeVolumes", "VolumeId.1", id), "status"); got != "available" {
			m.t.Errorf("%s is %s, want available", id, got)
		}
	}

	// The detached volume returns at another device, beside the volume that took its place.
	m.must("AttachVolume", "VolumeId", data, "InstanceId", web, "Device", "/dev/sde")
	m.checkCommand(true, []string{"rollback", "web", "second", "--yes"}, data+") was added")
	if got := m.disksOf(web)["/dev/sde"].ID; got != data {
		m.t.Errorf("/dev/sde is %q, want %s", got, data)
	}
}

// jobs returns a client of the jobs API with m's keys.
func (m *Mica) jobs() instancesnapshot.Client { return instancesnapshot.Client{API: m.API()} }

// finishDespiteKills runs a plan's job, and kills the server after each step that it can catch.
func (m *Mica) finishDespiteKills(armed string, plan *instancesnapshot.Plan, err error) {
	m.t.Helper()
	arm := func() { err = errors.Join(err, os.WriteFile(armed, []byte("job.step"), 0o600)) }
	arm()
	if err != nil {
		m.t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() {
		_, err := m.jobs().Run(m.t.Context(), plan)
		ended <- err
	}()

	kills := 0
	testkit.Wait(m.t, 5*patience, "the job to end", func() bool {
		if m.process.Exited() {
			m.WaitDeath()
			m.Up()
			kills++
			if len(ended) == 0 {
				arm()
			}
		}
		return len(ended) > 0
	})
	m.Kill() // it may be about to kill itself
	_ = os.Remove(armed)
	m.Up()
	if err = errors.Join(err, <-ended); err != nil || kills == 0 {
		m.t.Fatalf("after %d kills: %v", kills, err)
	}
}

func TestJobsSurviveKills(t *testing.T) {
	m := Start(t, Options{Sim: true})
	web := m.launchWeb()
	m.addDataVolume(web)
	m.checkCommand(true, []string{"snapshot", "web", "saved"})
	armed := filepath.Join(m.Dir, "armed")
	m.Stop()
	m.Extra = map[string]string{"MICA_FAILPOINT": "@" + armed}
	m.Up()

	before := m.disksOf(web)
	plan, err := m.jobs().PlanRollback(t.Context(), web, "")
	m.finishDespiteKills(armed, plan, err)
	m.checkRolledBack(web, "saved", before)

	plan, err = m.jobs().PlanClone(t.Context(), web, "", "web2")
	m.finishDespiteKills(armed, plan, err)

	plan, err = m.jobs().PlanResize(t.Context(), web, "t3.medium")
	m.finishDespiteKills(armed, plan, err)
	m.checkCommand(true, []string{"show", "web"}, "t3.medium")
	if volumes := strings.Count(m.must("DescribeVolumes"), "<size>"); volumes != 4 || m.state(web) != "running" {
		t.Errorf("there are %d volumes, and web is %s", volumes, m.state(web))
	}
	if out := m.checkCommand(true, []string{"job", "list", "web"}, m.instanceNamed("web2")); strings.Count(out, "succeeded") != 3 {
		t.Errorf("the jobs:\n%s", out)
	}
}

// TestOutdatedRollbackPlan confirms a rollback after another one has replaced the volumes that its plan named.
func TestOutdatedRollbackPlan(t *testing.T) {
	m := Start(t, Options{Sim: true})
	web := m.launchWeb()
	m.checkCommand(true, []string{"snapshot", "web", "saved"})
	plan, err := m.jobs().PlanRollback(t.Context(), web, "")
	require.NoError(t, err)

	m.checkCommand(true, []string{"rollback", "web", "--yes"})
	root := m.disksOf(web)["/dev/xvda"].ID
	m.checkCommand(true, []string{"rollback", "web", "--dry-run", "--yes"}, "will be lost", "nothing was changed")
	if _, err := m.jobs().Run(t.Context(), plan); err == nil || root == "" || m.disksOf(web)["/dev/xvda"].ID != root {
		t.Errorf("the root volume %q was replaced, or the outdated plan was not refused: %v", root, err)
	}
}

func TestAVolumeKeepsItsSnapshotsAcrossRollbacks(t *testing.T) {
	m := Start(t, Options{Sim: true})
	m.launchWeb()
	for _, command := range []string{
		"volume create data --size 1 --zone a", "volume attach data web", "snapshot web saved",
		"volume snapshot create data first", "rollback web --yes", "volume snapshot create data second", "rollback web --yes",
		"volume create other --size 1", "volume snapshot create other unrelated",
	} {
		m.checkCommand(true, strings.Fields(command))
	}
	if out := m.checkCommand(true, strings.Fields("volume snapshot list data"), "first", "second"); strings.Contains(out, "unrelated") {
		t.Errorf("the list has another volume's snapshot:\n%s", out)
	}
}
