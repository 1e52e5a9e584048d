package labtest

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// ledgerBlocks is the number of a volume's blocks that the ledger tracks. They are 1 MiB apart.
const ledgerBlocks = 64

// ledger records the last value that a guest flushed to each block of a volume. The value grows with each write.
type ledger struct {
	*volume
	mu     sync.Mutex
	random *rand.Rand
	last   int
	acked  [ledgerBlocks]int // the newest number whose flush was answered
	tried  [ledgerBlocks]int // the newest number that was sent; it may not have been written
}

func newLedger(t *testing.T, v *volume) *ledger {
	return &ledger{volume: v, random: rand.New(rand.NewPCG(testkit.Seed(t), 0))}
}

// some returns the blocks to write next.
func (l *ledger) some() (at []int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for range 8 {
		at = append(at, l.random.IntN(ledgerBlocks))
	}
	return at
}

// put writes a new number to blocks, and flushes each.
func (l *ledger) put(from guest, at []int) {
	l.mu.Lock()
	l.last++
	last, number := l.last, strconv.Itoa(l.last)
	for _, n := range at {
		l.tried[n] = last
	}
	l.mu.Unlock()
	list := strings.Trim(fmt.Sprint(at), "[]")
	out, err := from.sh(l.in("for at in " + list + "; do echo " + number + " | dd of=$d bs=4096 seek=$((at*256)) conv=fsync,notrunc 2>/dev/null && echo $at; done"))
	if err != nil {
		return // the guest was killed, so the write may be partial
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, line := range strings.Fields(out) {
		if n, err := strconv.Atoi(line); err == nil && n < ledgerBlocks {
			l.acked[n] = last
		}
	}
}

// flushed returns what each block must have from now on.
func (l *ledger) flushed() [ledgerBlocks]int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.acked
}

// compare reads the ledger's blocks from a volume's disk. Each block must have its value in flushed, or a later value.
func (l *ledger) compare(t *testing.T, of *volume, from guest, flushed [ledgerBlocks]int) {
	t.Helper()
	out, err := from.sh(of.in("echo 3 >/proc/sys/vm/drop_caches; at=0; while [ $at -lt " + strconv.Itoa(ledgerBlocks) +
		" ]; do dd if=$d bs=4096 count=1 skip=$((at*256)) 2>/dev/null | tr -d '\\0' | head -n 1 | grep . || echo 0; at=$((at+1)); done"))
	lines := strings.Fields(out)
	if err != nil || len(lines) != ledgerBlocks {
		t.Fatalf("reading %s: %v: %s", of.id, err, out)
	}
	for i, line := range lines {
		if n, err := strconv.Atoi(line); err != nil || n < flushed[i] || n > l.tried[i] {
			t.Errorf("%s: block %d has %q; %d was flushed last, %d sent last", of.id, i, line, flushed[i], l.tried[i])
		}
	}
}

// whileWriting calls do while the guest writes all the time.
func (l *ledger) whileWriting(by guest, do func()) {
	var done sync.WaitGroup
	stop := make(chan struct{})
	done.Go(func() {
		for {
			select {
			case <-stop:
				return
			default:
				l.put(by, l.some())
			}
		}
	})
	defer done.Wait()
	defer close(stop)
	do()
}

// TestVolumesLast checks that volumes on hosts without shared storage survive killed processes and the loss of a host.
//
//testrun:takes 4m
func TestVolumesLast(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	need(t)
	snapshots := t.TempDir()
	require.NoError(t, os.Chmod(snapshots, 0o755))
	c := new(cluster)
	t.Cleanup(func() {
		if err := c.end(); err != nil {
			t.Error(err)
		}
	})
	flags := []string{"--snapshots", snapshots}
	err := c.raise(t, 2, time.Minute, func(s *lab.Spec) {
		s.Shared = false
		s.NodeFlags = map[string][]string{"h1": flags, "h2": flags}
	})
	c.logsOf(t)
	require.NoError(t, err)
	for _, g := range c.Guests {
		c.ask(t, "ModifyInstanceMaintenanceOptions", "InstanceId", g.ID, "AutoRecovery", "default")
	}
	t.Run("kills", c.killsBesideVolumes)
	t.Run("a destroyed host", c.aHostIsDestroyed)
}

// killsBesideVolumes has a guest write to a volume while the volume is saved, restored, grown and moved to another
// host. A process is killed during each operation. No flushed write may be lost, a snapshot must have all writes that
// were flushed before it, and no file may be left over.
func (c *cluster) killsBesideVolumes(t *testing.T) {
	l := newLedger(t, c.volume(t, c.Guests[0]))
	all := make([]int, ledgerBlocks)
	for i := range all {
		all[i] = i
	}
	l.put(c.Guests[0], all)
	has, other := 0, 1 // which guest has the volume
	size := 1
	kills := 4
	if soaking() {
		kills = 50
	}
	moments := rand.New(rand.NewPCG(testkit.Seed(t), 1))
	for round := range kills {
		by := c.settled(t, c.Guests[has].ID)
		victim := []string{by.ID, "agent", "libvirtd", "server"}[(round+round/4)%4]
		kill := func() {
			<-time.After(time.Duration(moments.IntN(1500)) * time.Millisecond) // at a random point of the operation
			node := by.Host
			if victim == "server" {
				node = c.lead(t)
			}
			if err := c.Kill(node, victim); err != nil {
				t.Error(err)
			}
		}
		switch round % 4 {
		case 0, 2:
			t.Logf("round %d: a snapshot, and %s is killed", round, victim)
			var flushed [ledgerBlocks]int
			var snapshot string
			l.whileWriting(by, func() {
				flushed = l.flushed()
				snapshot = member(c.ask(t, "CreateSnapshot", "VolumeId", l.id), "snapshotId")
				kill()
			})
			c.restored(t, l, snapshot, c.settled(t, c.Guests[other].ID), flushed)
		case 1:
			t.Logf("round %d: it changes hands, and %s is killed", round, victim)
			c.ask(t, "DetachVolume", "VolumeId", l.id)
			if victim == by.ID {
				victim = "agent"
			}
			kill()
			l.attach(t, c.settled(t, c.Guests[other].ID))
			has, other = other, has
		case 3:
			t.Logf("round %d: it grows, and %s is killed", round, victim)
			size++
			l.whileWriting(by, func() {
				c.ask(t, "ModifyVolume", "VolumeId", l.id, "Size", strconv.Itoa(size))
				kill()
			})
			now := c.settled(t, by.ID)
			testkit.Wait(t, deadline, "the guest to see the new size", func() bool {
				out, err := now.sh(l.in("cat /sys/class/block/${d#/dev/}/size"))
				return err == nil && out == strconv.Itoa(size<<21)
			})
		}
		now := c.settled(t, c.Guests[has].ID)
		testkit.Wait(t, deadline, "the volume to be attached", func() bool { return l.state(t) == "attached" })
		l.compare(t, l.volume, now, l.flushed())
		if t.Failed() {
			t.FailNow()
		}
		l.put(now, l.some())
	}
	testkit.Wait(t, deadline, "one host to have the volume", func() bool { return len(l.hosts()) == 1 })
	c.ask(t, "DetachVolume", "VolumeId", l.id)
	testkit.Wait(t, deadline, "the volume to be free", func() bool { return l.state(t) == "available" })
	c.ask(t, "DeleteVolume", "VolumeId", l.id)
}

// restored waits for a snapshot, creates a volume from it, compares the volume, and deletes both.
func (c *cluster) restored(t *testing.T, l *ledger, snapshot string, in guest, flushed [ledgerBlocks]int) {
	t.Helper()
	testkit.Wait(t, deadline, snapshot+" to be complete", func() bool {
		out := c.ask(t, "DescribeSnapshots", "SnapshotId.1", snapshot)
		if strings.Contains(out, "<status>error</status>") {
			t.Fatalf("the snapshot failed: %s", member(out, "statusMessage"))
		}
		return strings.Contains(out, "<status>completed</status>")
	})
	zone := member(c.ask(t, "DescribeInstances", "InstanceId.1", in.ID), "availabilityZone")
	v := &volume{c: c, id: member(c.ask(t, "CreateVolume", "AvailabilityZone", zone, "SnapshotId", snapshot, "ClientToken", snapshot), "volumeId")}
	testkit.Wait(t, deadline, v.id+" to be free", func() bool { return v.state(t) == "available" })
	c.ask(t, "AttachVolume", "VolumeId", v.id, "InstanceId", in.ID, "Device", "/dev/sdg")
	testkit.Wait(t, deadline, v.id+" to be attached", func() bool { return v.state(t) == "attached" })
	l.compare(t, v, in, flushed)
	c.ask(t, "DetachVolume", "VolumeId", v.id)
	testkit.Wait(t, deadline, v.id+" to be free again", func() bool { return v.state(t) == "available" })
	c.ask(t, "DeleteVolume", "VolumeId", v.id)
	c.ask(t, "DeleteSnapshot", "SnapshotId", snapshot)
	testkit.Wait(t, deadline, "its file to be gone", func() bool { return len(v.hosts()) == 0 })
}
