package labtest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// counting is a replicated guest that writes a counter to two volumes, and has a ledger on the first one.
type counting struct {
	c      *cluster
	guest  guest
	ledger *ledger
	second *volume
	seen   []count // since the guest last started
}

// count is a value that both volumes had by a time.
type count struct {
	value int
	by    time.Time
}

const counterBlock = "100000"

// TestReplicasSurviveAHost fails a guest over between two hosts that share nothing.
//
//testrun:takes 8m
//testrun:covers controlplane/compute/replication
func TestReplicasSurviveAHost(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	need(t)
	c := new(cluster)
	t.Cleanup(func() {
		if err := c.end(); err != nil {
			t.Error(err)
		}
	})
	err := c.raise(t, 2, 30*time.Second, func(s *lab.Spec) { s.Shared, s.HostDiskMiB = false, 100<<10 })
	c.logsOf(t)
	require.NoError(t, err)
	c.ask(t, "TerminateInstances", "InstanceId.1", c.Guests[1].ID)
	c.onceAtMost(t, c.Guests[:1])

	g := &counting{c: c, guest: c.Guests[0], ledger: newLedger(t, c.volume(t, c.Guests[0]))}
	g.ledger.put(g.guest, []int{0}) // replaces the line that a new volume gets
	zone := member(c.ask(t, "DescribeInstances", "InstanceId.1", g.guest.ID), "availabilityZone")
	g.second = &volume{c: c, id: member(c.ask(t, "CreateVolume", "AvailabilityZone", zone, "Size", "1", "Encrypted", "true"), "volumeId")}
	testkit.Wait(t, deadline, "the second volume", func() bool { return g.second.state(t) == "available" })
	c.ask(t, "AttachVolume", "VolumeId", g.second.id, "InstanceId", g.guest.ID, "Device", "/dev/sdh")
	testkit.Wait(t, deadline, "the second volume to be attached", func() bool { return g.second.state(t) == "attached" })
	c.ask(t, "CreateTags", "ResourceId.1", g.guest.ID, "Tag.1.Key", "mica:replicate", "Tag.1.Value", "1m")

	_ = t.Run("power cut and return", g.losesPower) && t.Run("partition", g.isCutOff) && t.Run("destroyed during a copy", g.isDestroyed)
}

// losesPower also takes a snapshot between two replicas, because each has its own record of the changed blocks.
func (g *counting) losesPower(t *testing.T) {
	c, old := g.c, g.guest.Host
	g.startCounter(t)
	g.awaitReplica(t)
	g.ledger.put(g.guest, g.ledger.some())
	snapshot := member(c.ask(t, "CreateSnapshot", "VolumeId", g.ledger.id), "snapshotId")
	c.restored(t, g.ledger, snapshot, g.guest, g.ledger.flushed())
	flushed := g.awaitReplica(t)

	shown, last := g.status(t), g.sample(t)
	g.mica(t, "replication", "set", "--failover", "automatic") // it applies from the next start
	require.NoError(t, c.PowerOff(t.Context(), old))
	testkit.Wait(t, deadline, "a failover without confirmation to be refused", func() bool {
		out, err := c.Mica(t.Context(), "s1", "host", "failover", old, "--yes")
		if err == nil {
			t.Fatalf("an unfenced guest failed over: %s", out)
		}
		return strings.Contains(out+err.Error(), "may still run")
	})
	g.mica(t, "host", "failover", old, "--yes", "--host-is-off")
	g.recovered(t, shown, flushed)

	require.NoError(t, c.PowerOn(t.Context(), old))
	out := c.ask(t, "DescribeVolumes", "Filter.1.Name", "tag:mica:kept-from", "Filter.1.Value.1", g.second.id)
	kept := &volume{c: c, id: member(out, "volumeId")}
	testkit.Wait(t, deadline, "the old disk to be a volume", func() bool {
		_, err := os.Stat(filepath.Join(c.data(old), "volumes", kept.id+".qcow2"))
		return err == nil
	})
	c.ask(t, "AttachVolume", "VolumeId", kept.id, "InstanceId", g.guest.ID, "Device", "/dev/sdg")
	testkit.Wait(t, deadline, "the old disk to be attached", func() bool { return kept.state(t) == "attached" })
	if got := g.counterOn(t, kept); got < last {
		t.Errorf("the old disk has %d, but %d was flushed to it", got, last)
	}
	c.ask(t, "DetachVolume", "VolumeId", kept.id)
	testkit.Wait(t, deadline, "the old disk to be detached", func() bool { return kept.state(t) == "available" })
}

// isCutOff partitions a host that keeps running, so only its guardian can stop the guest.
func (g *counting) isCutOff(t *testing.T) {
	c, old := g.c, g.guest.Host
	g.startCounter(t)
	flushed := g.awaitReplica(t)
	shown := g.status(t)
	if !shown.Automatic {
		t.Fatalf("the guardian does not fence the guest: %+v", shown)
	}

	var outlook []adminapi.Outlook
	require.NoError(t, json.Unmarshal([]byte(g.mica(t, "status", "--json")), &outlook))
	t.Log(g.mica(t, "status"), g.mica(t, "replication", "status"))
	for _, o := range outlook {
		if o.StopsAPI || (o.ByItself == 1) != (o.Name == old) {
			t.Errorf("mica status says %+v", o)
		}
	}

	require.NoError(t, c.Partition([]string{old}, append(c.servers(), c.other(old)), false))
	testkit.Wait(t, deadline, "the failover to be accepted", func() bool {
		_, err := c.Mica(t.Context(), "s1", "host", "failover", old, "--yes")
		return err == nil
	})
	g.recovered(t, shown, flushed)
	require.NoError(t, c.Heal())
}

// isDestroyed loses the host with its disks, after one replica has found the peer full, and while another is being copied.
func (g *counting) isDestroyed(t *testing.T) {
	c, old := g.c, g.guest.Host
	g.startCounter(t)
	flushed := g.awaitReplica(t)

	peer := c.data(c.other(old))
	g.on(t, c.other(old), "fallocate -l $(($(df -k --output=avail "+filepath.Join(c.Dir, c.other(old), "data")+" | tail -n 1) - 1048576))K "+
		filepath.Join(c.Dir, c.other(old), "data", "filler"))
	g.await(t, "the full peer to be reported", func(s replication.Status) bool { return strings.Contains(s.Problem, "has room for only") })
	if out, err := g.guest.sh(g.second.in("dd if=/dev/urandom of=$d bs=1M count=16 conv=fsync 2>/dev/null")); err != nil || out != "" {
		t.Fatalf("writing: %q, %v", out, err)
	}
	require.NoError(t, c.Slow(c.other(old), "2mbit"))
	require.NoError(t, os.Remove(filepath.Join(peer, "filler")))
	shown := g.await(t, "a replica to be half done", func(s replication.Status) bool { return s.Copying && s.Percent > 0 })

	require.NoError(t, c.PowerOff(t.Context(), old))
	require.NoError(t, c.Heal())
	testkit.Wait(t, deadline, "the host to be removed", func() bool {
		_, err := c.Mica(t.Context(), "s1", "host", "remove", old, "--lost", "--yes")
		return err == nil
	})
	g.recovered(t, shown, flushed)
}

func (g *counting) mica(t *testing.T, args ...string) string {
	t.Helper()
	out, err := g.c.Mica(t.Context(), "s1", args...)
	if err != nil {
		t.Fatalf("mica %v: %v: %s", args, err, out)
	}
	return out
}

func (g *counting) on(t *testing.T, node, script string) {
	t.Helper()
	command, err := g.c.Command(t.Context(), node, "sh", "-ec", script)
	require.NoError(t, err)
	if out, err := command.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", script, err, out)
	}
}

func (g *counting) startCounter(t *testing.T) {
	t.Helper()
	loop := fmt.Sprintf("while :; do n=$((n+1)); for d in $a $b; do echo $n | dd of=$d bs=4096 seek=%s conv=fsync,notrunc || exit; done; "+
		"echo $n >/tmp/next; mv /tmp/next /tmp/count; usleep 50000; done", counterBlock)
	start := fmt.Sprintf("n=%d; echo $n >/tmp/count; ", g.counterOn(t, g.ledger.volume)) + g.ledger.in("a=$d; ") + g.second.in("b=$d; ")
	if out, err := g.guest.sh(start + "(" + loop + ") </dev/null >/dev/null 2>&1 & :"); err != nil || out != "" {
		t.Fatalf("starting the counter: %q, %v", out, err)
	}
	g.seen = nil
}

func (g *counting) number(t *testing.T, command string) int {
	t.Helper()
	out, err := g.guest.sh(command)
	require.NoError(t, err)
	n, err := strconv.Atoi(out)
	require.NoError(t, err)
	return n
}

func (g *counting) counterOn(t *testing.T, v *volume) int {
	t.Helper()
	return g.number(t, v.in("dd if=$d bs=4096 count=1 skip="+counterBlock+" 2>/dev/null | tr -d '\\0' | head -n 1 | grep . || echo 0"))
}

func (g *counting) sample(t *testing.T) int {
	t.Helper()
	value := g.number(t, "cat /tmp/count")
	g.seen = append(g.seen, count{value, time.Now()})
	return value
}

func (g *counting) status(t *testing.T) replication.Status {
	t.Helper()
	var view adminapi.ReplicationView
	require.NoError(t, json.Unmarshal([]byte(g.mica(t, "replication", "status", "--json")), &view))
	if len(view.Instances) != 1 {
		t.Fatalf("the replicated instances are %+v", view.Instances)
	}
	return view.Instances[0]
}

// await samples the counter until the instance's status satisfies a condition.
func (g *counting) await(t *testing.T, what string, done func(replication.Status) bool) replication.Status {
	t.Helper()
	var s replication.Status
	defer func() {
		if t.Failed() {
			t.Logf("the last status is %+v", s)
		}
	}()
	everySecond := time.Tick(time.Second)
	testkit.Wait(t, deadline, what, func() bool {
		<-everySecond
		g.sample(t)
		s = g.status(t)
		return done(s)
	})
	return s
}

// awaitReplica writes to the ledger, and returns what it has when a replica has that too.
func (g *counting) awaitReplica(t *testing.T) [ledgerBlocks]int {
	t.Helper()
	g.ledger.put(g.guest, g.ledger.some())
	g.sample(t)
	written := time.Now()
	g.await(t, "a new replica", func(s replication.Status) bool { return s.At.After(written) })
	return g.ledger.flushed()
}

// recovered fails unless the guest runs on its peer, with disks of one moment that is no older than the status has shown.
func (g *counting) recovered(t *testing.T, shown replication.Status, flushed [ledgerBlocks]int) {
	t.Helper()
	was := g.guest
	if g.guest = g.c.settled(t, was.ID); g.guest.Host != shown.On || g.guest.Address != was.Address {
		t.Fatalf("the guest was %+v and recoverable on %s, and is %+v", was, shown.On, g.guest)
	}

	least := 0
	for _, c := range g.seen {
		if c.by.Before(shown.At) {
			least = c.value
		}
	}
	first, second := g.counterOn(t, g.ledger.volume), g.counterOn(t, g.second)
	t.Logf("the counters are %d and %d; by the time that was shown, %d was flushed", first, second, least)
	if least == 0 || second < least || (first != second && first != second+1) {
		t.Error("the disks are older than that, or from different moments")
	}
	g.ledger.compare(t, g.ledger.volume, g.guest, flushed)
}
