package labtest

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// An owner upgrades the hosts one at a time, so guests must move between the libvirt and QEMU of both supported releases.
func TestGuestsMoveBetweenDebian12And13(t *testing.T) {
	testkit.Long(t, testkit.GroupVersions)
	moveBetweenReleases(t, guestimg.Debian12, guestimg.Debian13)
}

// Debian testing shows today what the next release will break. Debian 13 cannot be its partner: QEMU 10.0.13 gives all virtio
// queues 1024 entries, and QEMU 11.1 refuses to load queues that are larger than its own.
func TestGuestsMoveBetweenDebian12AndTesting(t *testing.T) {
	testkit.Long(t, testkit.GroupVersions)
	moveBetweenReleases(t, guestimg.Debian12, guestimg.DebianTesting)
}

// moveBetweenReleases runs one release on h1 and another on h2. Guests start on both, because libvirt records a guest's
// hardware when it starts, and each version records it differently.
func moveBetweenReleases(t *testing.T, older, newer guestimg.Release) {
	c := mixedLab(t, older, newer)

	for _, first := range []string{"h1", "h2"} {
		for name, instanceType := range map[string]string{"one vCPU": smallest, "two vCPUs": "t3.nano"} {
			t.Run(name+" from "+first, func(t *testing.T) {
				g := c.launchOn(t, first, instanceType)
				defer c.terminate(t, g.ID)

				// Only the guest's memory has this file, so it proves that the guest never booted again.
				g.prints(t, "echo remembered > /dev/note; cat /dev/note", "remembered")

				c.moves(t, g)

				for _, next := range []string{c.other(first), first} {
					g = c.resumeOn(t, g, next)
					g.prints(t, "cat /dev/note", "remembered")
				}
			})
		}
	}
}

// rootsOf returns lab.Spec.Roots for the hosts h1, h2 and so on. A host needs no root for this machine's own release.
func rootsOf(t *testing.T, releases ...guestimg.Release) map[string]string {
	t.Helper()

	roots := map[string]string{}
	for i, r := range releases {
		if !r.IsInstalled() {
			roots[fmt.Sprint("h", i+1)] = r.Root(t)
		}
	}

	return roots
}

// mixedLab returns a lab with an image and two hosts.
func mixedLab(t *testing.T, h1, h2 guestimg.Release) *cluster {
	t.Helper()
	need(t)
	roots := rootsOf(t, h1, h2)

	c := new(cluster)
	t.Cleanup(func() { require.NoError(t, c.end()) })
	err := c.raiseEmpty(t, 2, 2*time.Minute, func(s *lab.Spec) {
		s.Servers, s.DiskMiB = 1, 0
		s.Roots = roots
	})
	c.logsOf(t)
	require.NoError(t, err)

	const versions = "libvirtd --version; qemu-system-x86_64 --version | head -1"
	first, second := c.shell(t, "h1", versions), c.shell(t, "h2", versions)
	t.Logf("h1: %s\nh2: %s", first, second)
	if first == second {
		t.Fatal("both hosts run the same versions")
	}

	// A guest that starts before the zone has its common CPU model gets its host's own processor, and cannot move.
	testkit.Wait(t, deadline, "both hosts to report their processor", func() bool {
		out, _ := c.Mica(t.Context(), "s1", "host", "cpu-model", "list")
		return strings.Contains(out, "h1") && strings.Contains(out, "h2")
	})

	ami, err := c.Mica(t.Context(), "s1", "image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	require.NoError(t, err)
	c.ami = strings.TrimSpace(ami)
	c.ask(t, "AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "-1", "CidrIp", "0.0.0.0/0")

	return c
}

// onlyOnHost calls start, which starts an instance, while the other host is cordoned. It returns the guest when that answers.
func (c *cluster) onlyOnHost(t *testing.T, host string, start func() (id string)) guest {
	t.Helper()

	_, err := c.Mica(t.Context(), "s1", "host", "cordon", c.other(host))
	require.NoError(t, err)
	defer func() {
		_, err := c.Mica(t.Context(), "s1", "host", "uncordon", c.other(host))
		require.NoError(t, err)
	}()

	id := start()
	testkit.Wait(t, deadline, id+" to leave the state pending", func() bool {
		return !strings.Contains(c.ask(t, "DescribeInstances", "InstanceId.1", id), "<name>pending</name>")
	})
	if out := c.ask(t, "DescribeInstances", "InstanceId.1", id); !strings.Contains(out, "<name>running</name>") {
		t.Fatalf("%s has not started on %s: %s", id, host, member(out, "stateReason"))
	}

	g := c.settled(t, id)
	if g.Host != host {
		t.Fatalf("%s runs on %s, want %s", id, g.Host, host)
	}

	return g
}

// launchOn launches a guest that has a shell and can hibernate.
func (c *cluster) launchOn(t *testing.T, host, instanceType string) guest {
	t.Helper()

	return c.onlyOnHost(t, host, func() string {
		out := c.ask(t, "RunInstances", "ImageId", c.ami, "InstanceType", instanceType, "MinCount", "1", "MaxCount", "1",
			"HibernationOptions.Configured", "true", "UserData", base64.StdEncoding.EncodeToString([]byte(shell)),
			"ClientToken", host+instanceType)
		return member(out, "instanceId")
	})
}

// resumeOn hibernates a guest, and starts it on a host.
func (c *cluster) resumeOn(t *testing.T, g guest, host string) guest {
	t.Helper()

	c.ask(t, "StopInstances", "InstanceId.1", g.ID, "Hibernate", "true")
	testkit.Wait(t, deadline, g.ID+" to hibernate", func() bool {
		return strings.Contains(c.ask(t, "DescribeInstances", "InstanceId.1", g.ID), "<name>stopped</name>")
	})

	return c.onlyOnHost(t, host, func() string {
		c.ask(t, "StartInstances", "InstanceId.1", g.ID)
		return g.ID
	})
}
