package labtest

import (
	"encoding/base64"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestARM64Guest runs an emulated arm64 guest beside an x86-64 guest. h1 is the x86-64 host, and h2 and h3 are arm64 hosts.
//
//testrun:covers deploy/guests/build-tiny-arm64-guest.sh
func TestARM64Guest(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	need(t)
	testkit.NeedProgram(t, "qemu-system-aarch64")
	armImage, x86Image := guestimg.TinyARM64(t), guestimg.Tiny(t)
	c := new(cluster)
	t.Cleanup(func() { require.NoError(t, c.end()) })
	c.logsOf(t)
	require.NoError(t, c.raiseEmpty(t, 3, time.Minute, func(s *lab.Spec) {
		arm := []string{"--guest-arch", "arm64", "--accel", "auto"}
		s.Servers, s.NodeFlags = 1, map[string][]string{"h2": arm, "h3": arm}
	}))
	c.group = member(c.ask(t, "CreateSecurityGroup", "GroupName", "all", "GroupDescription", "all"), "groupId")
	c.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", c.group, "IpProtocol", "-1", "CidrIp", "0.0.0.0/0")

	const userData = shell + "uname -m > /run/from-user-data\n"
	armID := c.launchImage(t, c.importFile(t, armImage, "--arch", "arm64", "--root-size", "1"), "t4g.nano", userData)
	x86 := c.settled(t, c.launchImage(t, c.importFile(t, x86Image, "--root-size", "1"), "t3.nano", userData))
	g := c.settled(t, armID)
	if x86.Host != "h1" || g.Host == "h1" {
		t.Fatalf("the x86-64 guest is on %s, and the arm64 guest on %s", x86.Host, g.Host)
	}
	g.prints(t, "cat /run/from-user-data", "aarch64")
	g.prints(t, "ip -4 address show eth0", "inet "+c.privateIP(t, g.ID)+"/")
	g.prints(t, "cut -c1-3 /sys/class/dmi/id/product_uuid", "ec2") // cloud-init looks for this
	g.prints(t, `wget -qO- --header "X-aws-ec2-metadata-token: $(cat /run/imds-token)" http://169.254.169.254/latest/dynamic/instance-identity/document`,
		`"arm64"`)
	g.prints(t, "wget -qO- http://"+c.privateIP(t, x86.ID)+"/", x86.ID)
	testkit.Wait(t, deadline, "the console output", func() bool { return strings.Contains(c.console(t, g.ID), "MICA-TINY: user-data exit=0") })
	c.terminate(t, x86.ID)

	v := c.volume(t, g)
	v.read(t, g)
	c.insertCD(t, g, "on-the-cd")

	t.Log("it migrates to the other arm64 host, and not to the x86-64 host")
	if _, err := c.tryMigrate(g.ID, "h1"); err == nil || !strings.Contains(err.Error(), "architecture") {
		t.Errorf("migration to h1: %v", err)
	}
	to := map[string]string{"h2": "h3", "h3": "h2"}[g.Host]
	connection := echo(t, g.Address)
	require.NoError(t, connection.say())
	c.migrate(t, g.ID, to)
	require.NoError(t, connection.say())
	testkit.Wait(t, deadline, "the guest to be only on "+to, func() bool { return c.onlyOn(t, g.ID) == to })

	t.Log("it hibernates and resumes")
	g.prints(t, "echo remembered > /run/memory", "")
	c.ask(t, "StopInstances", "InstanceId.1", g.ID, "Hibernate", "true")
	c.awaitText(t, "<name>stopped<", "DescribeInstances", "InstanceId.1", g.ID)
	c.ask(t, "StartInstances", "InstanceId.1", g.ID)
	g = c.settled(t, g.ID)
	g.prints(t, "echo 3 > /proc/sys/vm/drop_caches; cat /run/memory /cd/hello", "remembered\non-the-cd")

	t.Log("it stops at the power button, and starts with its volumes")
	require.NoError(t, c.stopAndStart(t, g.ID))
	if said := c.consoleOf(g); !strings.Contains(said, "MICA-TINY: power button") {
		t.Errorf("the guest did not notice the power button:\n%s", said)
	}
	g = c.settled(t, g.ID)
	g.prints(t, "cat /disk/boots", "2")
	v.read(t, g)

	t.Log("an image of it boots with its UEFI variables")
	ami := member(c.ask(t, "CreateImage", "InstanceId", g.ID, "Name", "copy", "NoReboot", "true"), "imageId")
	c.awaitText(t, "<imageState>available<", "DescribeImages", "ImageId.1", ami)
	if out := c.ask(t, "DescribeImageAttribute", "ImageId", ami, "Attribute", "uefiData"); member(out, "value") == "" {
		t.Errorf("the image has no UEFI variables: %s", out)
	}
	c.terminate(t, g.ID)
	c.settled(t, c.launchImage(t, ami, "t4g.nano", userData)).prints(t, "cat /disk/boots", "3")
}

// insertCD inserts a CD with a text in its file hello into a running guest, which mounts it at /cd.
func (c *cluster) insertCD(t *testing.T, g guest, text string) {
	t.Helper()
	iso := c.importFile(t, guestimg.DataISO(t, text), "--arch", "arm64")
	snapshot := member(c.ask(t, "DescribeImages", "ImageId.1", iso), "snapshotId")
	volume := member(c.ask(t, "CreateVolume", "SnapshotId", snapshot, "AvailabilityZone", region+"a", "ClientToken", text), "volumeId")
	c.ask(t, "AttachVolume", "VolumeId", volume, "InstanceId", g.ID, "Device", "/dev/sr1")
	c.awaitText(t, "<status>attached<", "DescribeVolumes", "VolumeId.1", volume)
	g.prints(t, "mkdir /cd; mount -t iso9660 -o ro /dev/sr1 /cd; cat /cd/hello", text)
}

// awaitText repeats a call until its response contains a text.
func (c *cluster) awaitText(t *testing.T, want, action string, params ...string) {
	t.Helper()
	testkit.Wait(t, deadline, action+" to answer with "+want, func() bool { return strings.Contains(c.ask(t, action, params...), want) })
}

// importFile imports an image and returns its ID.
func (c *cluster) importFile(t *testing.T, file string, flags ...string) string {
	t.Helper()
	ami, err := c.Mica(t.Context(), "s1", append([]string{"image", "import", file}, flags...)...)
	require.NoError(t, err)
	return strings.TrimSpace(ami)
}

// launchImage launches an instance that can hibernate in the cluster's security group.
func (c *cluster) launchImage(t *testing.T, ami, instanceType, userData string) string {
	t.Helper()
	out := c.ask(t, "RunInstances", "ImageId", ami, "InstanceType", instanceType, "MinCount", "1", "MaxCount", "1", "ClientToken", ami,
		"SecurityGroupId.1", c.group, "HibernationOptions.Configured", "true", "UserData", base64.StdEncoding.EncodeToString([]byte(userData)))
	return member(out, "instanceId")
}

// prints fails the test unless a command's output in the guest contains a text.
func (g guest) prints(t *testing.T, command, want string) {
	t.Helper()
	if out, err := g.sh(command); err != nil || !strings.Contains(out, want) {
		t.Errorf("%s printed %q, %v; want %q", command, out, err, want)
	}
}
