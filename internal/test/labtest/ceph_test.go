package labtest

import (
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// Volumes in Ceph are saved, restored and grown, move with their guest, and outlive its host.
//
//testrun:takes 6m
func TestVolumesInCeph(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	need(t)
	c, config := new(cluster), ""
	t.Cleanup(func() { require.NoError(t, c.end()) })
	err := c.raise(t, 2, 20*time.Second, func(s *lab.Spec) {
		config, c.beforeGuests = testkit.Ceph(t, s.Underlay().Addr().Next().String()) // this machine, as the nodes reach it
		flags := []string{"--ceph-pool", "volumes", "--ceph-config", config, "--snapshots", filepath.Join(c.tmp, "snapshots")}
		s.NodeFlags = map[string][]string{"h1": flags, "h2": flags}
	})
	c.logsOf(t)
	require.NoError(t, err)
	g, other := c.Guests[0], c.Guests[1]
	zone := member(c.ask(t, "DescribeInstances", "InstanceId.1", g.ID), "availabilityZone")
	var l *ledger
	for _, encrypted := range []string{"true", "false"} {
		made := c.ask(t, "CreateVolume", "AvailabilityZone", zone, "Size", "1", "Encrypted", encrypted, "ClientToken", encrypted)
		l = newLedger(t, &volume{c: c, id: member(made, "volumeId")})
		snapshot := func() string {
			return member(c.ask(t, "CreateSnapshot", "VolumeId", l.id), "snapshotId")
		}
		l.attach(t, other)
		l.put(other, l.some())
		c.restored(t, l, snapshot(), g, l.flushed())
		l.put(other, l.some())
		c.ask(t, "ModifyVolume", "VolumeId", l.id, "Size", "2")
		testkit.Wait(t, deadline, "the volume to be larger", func() bool {
			out, _ := other.sh(l.in("cat /sys/class/block/${d#/dev/}/size"))
			return out == strconv.Itoa(2<<21) && strings.Contains(c.ask(t, "DescribeVolumesModifications", "VolumeId.1", l.id), "completed")
		})
		c.ask(t, "DetachVolume", "VolumeId", l.id)
		testkit.Wait(t, deadline, "the volume to be free", func() bool { return l.state(t) == "available" })
		c.restored(t, l, snapshot(), g, l.flushed())
	}

	l.attach(t, g)
	l.whileWriting(g, func() { c.moves(t, g) })
	l.put(g, l.some())
	require.NoError(t, c.PowerOff(t.Context(), g.Host))
	now := c.settled(t, g.ID)
	if now.Host == g.Host {
		t.Fatalf("the guest is on %s, which has no power", now.Host)
	}
	l.compare(t, l.volume, now, l.flushed())

	out, err := exec.Command("rbd", "--conf", config, "ls", "volumes").Output()
	if files, _ := filepath.Glob(filepath.Join(c.Dir, "shared", "volumes", "*.qcow2")); err != nil || len(files) > 0 || len(strings.Fields(string(out))) != 5 {
		t.Errorf("want two roots, their base and two volumes, and no files; the pool has\n%s(%v), and the files are %s", out, err, files)
	}
}
