package labtest

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/replication"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// unchangedMiB is how much random data a replicated guest has that no migration to its peer should send.
const unchangedMiB = 256

// changing is a replicated guest with a plain and an encrypted volume. Each has a ledger, and other data behind it.
type changing struct {
	counting
	encrypted *ledger
	point     string // names the failpoint at which the next agent dies
}

// TestMigrateOnlyTheChanges moves a guest to the host that has its replica, while it writes.
func TestMigrateOnlyTheChanges(t *testing.T) {
	testkit.Long(t, testkit.GroupMigration)
	c, point := apart(t)
	c.ask(t, "TerminateInstances", "InstanceId.1", c.Guests[1].ID)

	g := &changing{counting: counting{c: c, guest: c.Guests[0]}, point: point}
	g.ledger = newLedger(t, c.volume(t, g.guest))
	zone := member(c.ask(t, "DescribeInstances", "InstanceId.1", g.guest.ID), "availabilityZone")
	g.second = &volume{c: c, id: member(c.ask(t, "CreateVolume", "AvailabilityZone", zone, "Size", "1", "Encrypted", "true"), "volumeId")}
	testkit.Wait(t, deadline, "the second volume", func() bool { return g.second.state(t) == "available" })
	c.ask(t, "AttachVolume", "VolumeId", g.second.id, "InstanceId", g.guest.ID, "Device", "/dev/sdh")
	testkit.Wait(t, deadline, "the second volume to be attached", func() bool { return g.second.state(t) == "attached" })
	g.encrypted = newLedger(t, g.second)

	g.ledger.put(g.guest, []int{0}) // replaces the line that a new volume gets
	g.onBoth(t, "dd if=/dev/urandom of=$d bs=1M seek=500 count=8 conv=fsync")
	g.run(t, g.ledger.volume, "dd if=/dev/urandom of=/tmp/data bs=1M count=1; "+
		"for n in $(seq "+strconv.Itoa(unchangedMiB)+"); do dd if=/tmp/data of=$d bs=1M seek=$((600+n)); done; sync")
	c.ask(t, "CreateTags", "ResourceId.1", g.guest.ID, "Tag.1.Key", "mica:replicate", "Tag.1.Value", "24h")
	g.awaitReplicaAfter(t, time.Time{})

	_ = t.Run("interrupted", g.isInterrupted) && t.Run("canceled", g.isCanceled) &&
		t.Run("cut off", g.isCutOff) && t.Run("with the bitmap", g.sendsChanges) && t.Run("without the bitmap", g.sendsAll)
}

// isInterrupted kills the source's agent at each step. The guest must be able to replicate afterwards.
func (g *changing) isInterrupted(t *testing.T) {
	c, here := g.c, g.guest.Host
	for _, point := range []string{"move.before.changes", "move.amid.changes", "move.after.memory"} {
		g.change(t)
		want := g.checksums(t)
		require.NoError(t, os.WriteFile(g.point, []byte(point), 0o600))
		g.whileWriting(func() {
			if out, err := c.tryMigrate(g.guest.ID, c.other(here)); err == nil {
				t.Fatalf("the guest has moved despite %s: %s", point, out)
			}
		})
		if _, err := os.Stat(g.point); err == nil {
			t.Fatalf("no agent has reached %s", point)
		}
		g.verify(t, here, want)
		if jobs := c.qemuJobs(g.guest); strings.Contains(jobs, `"mirror"`) {
			t.Errorf("QEMU still has %s", jobs)
		}
		g.replicateNow(t)

		// The same guest would send whole disks next. This also shows that a bitmap survives a stop.
		g.restart(t)
	}
}

func (g *changing) restart(t *testing.T) {
	t.Helper()
	require.NoError(t, g.c.stopAndStart(t, g.guest.ID))
	g.guest = g.c.settled(t, g.guest.ID)
}

// isCanceled stops the instance during a migration, which cancels it.
func (g *changing) isCanceled(t *testing.T) {
	c, here := g.c, g.guest.Host
	g.change(t)
	want := g.checksums(t)
	ended := g.beginSlowly(t)

	g.restart(t)
	if err := <-ended; err == nil {
		t.Fatal("the guest has moved although its migration was canceled")
	}
	require.NoError(t, c.Heal())
	g.verify(t, here, want)
}

// isCutOff parts the hosts while each write of the guest waits for the destination. The guest must not wait forever.
func (g *changing) isCutOff(t *testing.T) {
	c, here := g.c, g.guest.Host
	want := g.checksums(t)
	ended := g.beginSlowly(t)

	require.NoError(t, c.Partition([]string{here}, []string{c.other(here)}, false))
	g.whileWriting(func() {
		if err := <-ended; err == nil {
			t.Fatal("the guest has moved to a host that cannot be reached")
		}
	})
	g.verify(t, here, want)

	require.NoError(t, c.Heal())
	g.restart(t)
}

// beginSlowly begins a migration over a slow network, and returns when its mirrors run.
func (g *changing) beginSlowly(t *testing.T) <-chan error {
	t.Helper()
	c, was := g.c, g.guest
	require.NoError(t, c.Slow(was.Host, slowly))
	ended := make(chan error, 1)
	go func() {
		_, err := c.tryMigrate(was.ID, c.other(was.Host))
		ended <- err
	}()

	g.whileWriting(func() {
		testkit.Wait(t, deadline, "the mirrors to start", func() bool { return strings.Contains(c.qemuJobs(was), `"mirror"`) })
	})
	return ended
}

// qemuJobs returns QEMU's list of a guest's jobs.
func (c *cluster) qemuJobs(g guest) string {
	return c.virsh(g.Host, "qemu-monitor-command", "mica-"+g.ID, `{"execute":"query-jobs"}`)
}

func (g *changing) sendsChanges(t *testing.T) {
	there := g.c.other(g.guest.Host)
	g.change(t)
	want, before := g.checksums(t), g.receivedMiB(t, there)
	g.whileWriting(func() { g.c.migrate(t, g.guest.ID, there) })

	sent := g.receivedMiB(t, there) - before
	t.Logf("the migration has sent %d MiB", sent)
	if sent >= unchangedMiB {
		t.Errorf("that is more than the %d MiB that have not changed", unchangedMiB)
	}

	g.verify(t, there, want)
	g.awaitLoaded(t)
	g.verify(t, there, want)
}

// sendsAll kills QEMU after a replica, which leaves its bitmaps unusable. Data that was zeroed since must not return from the replica.
func (g *changing) sendsAll(t *testing.T) {
	c, here := g.c, g.guest.Host
	g.onBoth(t, "dd if=/dev/urandom of=$d bs=1M seek=500 count=8 conv=fsync")
	g.replicateNow(t)
	g.change(t)
	want := g.checksums(t)

	c.ask(t, "ModifyInstanceMaintenanceOptions", "InstanceId", g.guest.ID, "AutoRecovery", "default")
	epoch := c.epochs(t, g.guest.ID)
	require.NoError(t, c.Kill(here, g.guest.ID))
	testkit.Wait(t, deadline, "the instance to start again", func() bool { return c.epochs(t, g.guest.ID) > epoch })
	g.verify(t, here, want)

	g.whileWriting(func() { c.migrate(t, g.guest.ID, c.other(here)) })
	g.awaitLoaded(t)
	g.verify(t, c.other(here), want)

	log, err := os.ReadFile(filepath.Join(c.Dir, here, "log", "agent.log"))
	require.NoError(t, err)
	if !strings.Contains(string(log), "sending the whole disk") {
		t.Error("the source did not miss a bitmap")
	}
}

func (g *changing) run(t *testing.T, v *volume, script string) string {
	t.Helper()
	out, err := g.guest.sh(v.in("(set -e; " + script + ") 2>/dev/null || echo failed"))
	if err != nil || strings.Contains(out, "failed") {
		t.Fatalf("%s: %q, %v", script, out, err)
	}
	return out
}

func (g *changing) onBoth(t *testing.T, script string) string {
	t.Helper()
	return g.run(t, g.ledger.volume, script) + g.run(t, g.second, script)
}

// change overwrites, zeroes and discards data that the replica has, and writes where the replica has none.
func (g *changing) change(t *testing.T) {
	t.Helper()
	g.onBoth(t, "dd if=/dev/urandom of=$d bs=512 seek=1024003 count=300 conv=fsync; dd if=/dev/zero of=$d bs=1M seek=502 count=1 conv=fsync; "+
		"blkdiscard -o $(((504+RANDOM%4)<<20)) -l 1048576 $d; dd if=/dev/urandom of=$d bs=1M seek=510 count=2 conv=fsync")
}

// checksums covers what change touches, and the beginning of the unchanged data.
func (g *changing) checksums(t *testing.T) string {
	t.Helper()
	return g.onBoth(t, "echo 3 >/proc/sys/vm/drop_caches; (dd if=$d bs=1M skip=499 count=14; dd if=$d bs=1M skip=600 count=3) | md5sum")
}

func (g *changing) whileWriting(do func()) {
	g.ledger.whileWriting(g.guest, func() { g.encrypted.whileWriting(g.guest, do) })
}

// verify fails unless the guest runs on a host, with all that it has written.
func (g *changing) verify(t *testing.T, host, checksums string) {
	t.Helper()
	testkit.Wait(t, deadline, "the guest to be only on "+host, func() bool { return g.c.onlyOn(t, g.guest.ID) == host })
	g.guest = g.c.settled(t, g.guest.ID)

	if got := g.checksums(t); got != checksums {
		t.Errorf("the checksums are %q, want %q", got, checksums)
	}
	for _, l := range []*ledger{g.ledger, g.encrypted} {
		l.compare(t, l.volume, g.guest, l.flushed())
	}
}

func (g *changing) replicateNow(t *testing.T) {
	t.Helper()
	began := time.Now()
	g.mica(t, "replication", "now", g.guest.ID)
	g.awaitReplicaAfter(t, began)
}

func (g *changing) awaitReplicaAfter(t *testing.T, after time.Time) {
	t.Helper()
	var s replication.Status
	testkit.Wait(t, deadline, "a replica", func() bool {
		s = g.status(t)
		return s.At.After(after) && !s.Copying
	})
}

func (g *changing) awaitLoaded(t *testing.T) {
	t.Helper()
	testkit.Wait(t, deadline, "the volumes to be loaded", func() bool {
		definition := g.c.virsh(g.c.onlyOn(t, g.guest.ID), "dumpxml", "mica-"+g.guest.ID)
		return strings.Contains(definition, "<disk") && !strings.Contains(definition, "protocol='nbd'")
	})
}

func (g *changing) receivedMiB(t *testing.T, node string) int {
	t.Helper()
	command, err := g.c.Command(t.Context(), node, "awk", `$1 == "eth0:" { print int($2 / 1048576) }`, "/proc/net/dev")
	require.NoError(t, err)
	out, err := command.Output()
	require.NoError(t, err)

	mib, err := strconv.Atoi(strings.TrimSpace(string(out)))
	require.NoError(t, err)
	return mib
}
