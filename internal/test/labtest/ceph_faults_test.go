package labtest

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/internal/ceph"
	"github.com/micacloud/mica/internal/test/lifetime"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// countingInCeph is a guest with UEFI and a TPM that writes a counter to a raw and an encrypted volume in Ceph.
type countingInCeph struct {
	counting
	w        *cephLab
	firmware lifetime.Firmware
	armed    string // names the failpoint at which the next agent dies
}

// TestCephSurvivesAHost checks after each fault that no flushed value and no object is missing.
//
//testrun:takes 16m
func TestCephSurvivesAHost(t *testing.T) {
	testkit.Long(t, testkit.GroupStorage)
	g := &countingInCeph{armed: filepath.Join(t.TempDir(), "failpoint")}
	t.Setenv("MICA_FAILPOINT", "@"+g.armed)
	w := newCephLab(t, 1, 3)
	for _, h := range w.hosts() {
		w.run(t, "storage ceph add --yes "+h+" "+w.NewDisk())
	}
	w.awaitRedundancy(t)
	w.useBucket(t)

	out := w.ask(t, "RunInstances", "ImageId", w.images[true], "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1", "ClientToken", "counter",
		"UserData", base64.StdEncoding.EncodeToString([]byte(firmwareShell)), "CpuOptions.CoreCount", "1", "CpuOptions.ThreadsPerCore", "1")
	g.w, g.c, g.guest = w, w.cluster, w.settled(t, member(out, "instanceId"))
	g.ledger = newLedger(t, w.volume(t, g.guest))
	g.ledger.put(g.guest, []int{0}) // replaces the line that a new volume gets
	g.second = &volume{c: g.c, id: member(w.ask(t, "CreateVolume", "AvailabilityZone", region+"a", "Size", "1", "Encrypted", "true"), "volumeId")}
	w.ask(t, "AttachVolume", "VolumeId", g.second.id, "InstanceId", g.guest.ID, "Device", "/dev/sdh")
	testkit.Wait(t, deadline, "the second volume to be attached", func() bool { return g.second.state(t) == "attached" })
	w.addresses.Store(g.guest.ID, g.guest.Address)
	require.NoError(t, w.SetVariable(g.guest.ID, "counter"))
	w.output(t, "h1", "until rados -p mica-fs-data ls | xargs -I% rados -p mica-fs-data get % - | grep -qa counter; do sleep 1; done") // nothing flushes it
	var err error
	g.firmware, err = w.Firmware(g.guest.ID)
	require.NoError(t, err)
	g.startCounter(t)

	_ = t.Run("partition and return", g.isCutOff) && t.Run("stuck mount", g.replacesStuckMount) &&
		t.Run("detached mount", g.replacesDetachedMount) &&
		t.Run("crash during a snapshot", g.crashesInSnapshot) && t.Run("full pool", g.fillsPool) &&
		t.Run("failed guardian", g.losesGuardian) && t.Run("destroyed, with a crash during the recovery", g.isDestroyed)
}

func (g *countingInCeph) others() []string {
	return slices.DeleteFunc(g.w.hosts(), func(h string) bool { return h == g.guest.Host })
}

// progress waits until the counter has advanced, and returns a value that both volumes have.
func (g *countingInCeph) progress(t *testing.T) int {
	t.Helper()
	g.ledger.put(g.guest, g.ledger.some())
	from := g.sample(t)
	testkit.Wait(t, deadline, "the counter to advance", func() bool { return g.sample(t) > from+3 })
	return g.sample(t)
}

// recovered waits until the guest has started on another host by itself, and checks all that it has.
func (g *countingInCeph) recovered(t *testing.T, flushed int) {
	t.Helper()
	var host string
	testkit.Wait(t, deadline, "the guest to start elsewhere", func() bool { host, _ = g.c.find(t, g.guest.ID, g.guest.Host); return host != "" })
	g.guest = g.c.settled(t, g.guest.ID)
	g.guest.Host = host

	first, second := g.counterOn(t, g.ledger.volume), g.counterOn(t, g.second)
	t.Logf("on %s, the counters are %d and %d; %d was flushed", host, first, second, flushed)
	if second < flushed || (first != second && first != second+1) {
		t.Error("a flushed value is missing")
	}
	g.ledger.compare(t, g.ledger.volume, g.guest, g.ledger.flushed())
	if now, err := g.w.Firmware(g.guest.ID); err != nil || now.TPM != g.firmware.TPM || now.Variable != "counter" {
		t.Errorf("the firmware was %+v, and is %+v (%v)", g.firmware, now, err)
	}
	g.w.useBucket(t)
}

func (g *countingInCeph) migrate(t *testing.T, to string) {
	t.Helper()
	testkit.Wait(t, deadline, to+" to be ready", func() bool {
		var h adminapi.HostDetail
		return g.w.Admin(t.Context(), "GET /v1/hosts/"+to, nil, &h) == nil && h.Up && h.Unready == ""
	})
	g.c.migrate(t, g.guest.ID, to)
	testkit.Wait(t, deadline, "the source to end", func() bool { return len(g.c.processes(t, g.guest.ID)) == 1 })
	g.guest = g.c.settled(t, g.guest.ID)
	g.progress(t)
}

func (g *countingInCeph) isCutOff(t *testing.T) {
	old, stopWatching := g.guest.Host, g.c.onceAtMost(t, []guest{g.guest})
	flushed := g.progress(t)
	require.NoError(t, g.c.Partition([]string{old}, append(g.others(), "s1", "machine"), false))
	g.recovered(t, flushed)
	g.startCounter(t)

	require.NoError(t, g.c.Heal())
	g.w.awaitRedundancy(t)
	stopWatching() // a migration has two processes
	g.migrate(t, old)
}

// replacesStuckMount freezes ceph-fuse on another host. A partition has the same effect, but rarely.
func (g *countingInCeph) replacesStuckMount(t *testing.T) {
	host := g.others()[0]
	healthy := g.w.output(t, g.guest.Host, "pgrep -x ceph-fuse")
	g.w.output(t, host, "kill -STOP $(pgrep -x ceph-fuse)")
	g.w.await(t, "the stuck mount to be reported", func(s cephcluster.Status) bool {
		return slices.Contains(s.Problems, host+": CephFS does not answer")
	})

	g.w.awaitRedundancy(t)
	if now := g.w.output(t, g.guest.Host, "pgrep -x ceph-fuse"); now != healthy {
		t.Errorf("the guest's host has replaced ceph-fuse too: it was process %s, and is %s", healthy, now)
	}
	g.migrate(t, host)
}

// replacesDetachedMount leaves ceph-fuse running without a mount: a process that works in the file system keeps it alive.
func (g *countingInCeph) replacesDetachedMount(t *testing.T) {
	host := g.others()[0]
	g.w.output(t, host, "cd "+ceph.Mount+"; setsid sleep 3600 </dev/null >/dev/null 2>&1 & cd /; umount --lazy "+ceph.Mount)
	g.w.await(t, "the missing mount to be reported", func(s cephcluster.Status) bool {
		return slices.Contains(s.Problems, host+": CephFS is not mounted at "+ceph.Mount)
	})

	g.w.awaitRedundancy(t)
	g.w.output(t, host, "mountpoint "+ceph.Mount)
}

func (g *countingInCeph) crashesInSnapshot(t *testing.T) {
	snapshot := func() string {
		g.progress(t)
		id := member(g.c.ask(t, "CreateSnapshot", "VolumeId", g.ledger.id), "snapshotId")
		testkit.Wait(t, deadline, id, func() bool {
			return member(g.c.ask(t, "DescribeSnapshots", "SnapshotId.1", id), "status") == "completed"
		})
		return id
	}
	snapshot()
	require.NoError(t, os.WriteFile(g.armed, []byte("snapshot.diffed"), 0o600))
	interrupted, had := snapshot(), g.ledger.flushed()
	g.hasCrashed(t)
	snapshot()
	last := snapshot()

	marks := g.w.output(t, "h1", "rbd snap ls mica-volumes/$(rbd ls mica-volumes | grep "+g.ledger.id+")")
	if strings.Count(marks, "mica-") != 1 || !strings.Contains(marks, last) {
		t.Errorf("the RBD snapshots are\n%s", marks)
	}
	if log, _ := os.ReadFile(filepath.Join(g.c.Dir, g.guest.Host, "log", "agent.log")); strings.Count(string(log), "comparing the whole volume") > 1 {
		t.Error("a snapshot besides the interrupted one has not used rbd diff")
	}
	g.c.restored(t, g.ledger, last, g.guest, g.ledger.flushed())
	g.c.restored(t, g.ledger, interrupted, g.guest, had)
}

func (g *countingInCeph) hasCrashed(t *testing.T) {
	if _, err := os.Stat(g.armed); err == nil {
		t.Fatal("no agent has crashed")
	}
}

// fillsPool lowers Ceph's limit to below what is stored. The guest's host then loses power while its writes wait.
func (g *countingInCeph) fillsPool(t *testing.T) {
	g.c.onceAtMost(t, []guest{g.guest})
	g.progress(t)
	admin := g.others()[0]
	g.w.output(t, admin, "ceph osd set-nearfull-ratio 0.001; ceph osd set-backfillfull-ratio 0.002; ceph osd set-full-ratio 0.003")
	g.w.await(t, "Ceph to be full", func(s cephcluster.Status) bool {
		var hosts []adminapi.HostView
		return s.Health == "HEALTH_ERR" && g.w.Admin(t.Context(), "GET /v1/hosts", nil, &hosts) == nil &&
			!slices.ContainsFunc(hosts, func(h adminapi.HostView) bool { return h.FreeMiB > 0 })
	})
	if _, err := g.c.call(t.Context(), "s1", "RunInstances", "ImageId", g.w.images[false], "InstanceType", smallest, "MinCount", "1", "MaxCount", "1"); err == nil ||
		!strings.Contains(err.Error(), "Insufficient") {
		t.Errorf("a launch into a full pool: %v", err)
	}
	g.w.refused(t, "doctor", "full osd")

	flushed := g.sample(t)
	powerOn := g.w.Begin(lifetime.Power, g.guest.Host)
	testkit.Wait(t, deadline, "the recovery to begin", func() bool {
		var h adminapi.HostDetail
		return g.w.Admin(t.Context(), "GET /v1/hosts/"+g.guest.Host, nil, &h) == nil && h.Guests == 0
	})
	g.w.output(t, admin, "ceph osd set-full-ratio 0.95; ceph osd set-backfillfull-ratio 0.9; ceph osd set-nearfull-ratio 0.85")
	powerOn()
	g.recovered(t, flushed)
	g.startCounter(t)
	g.w.awaitRedundancy(t)
}

// losesGuardian leaves the old guest running with its access to Ceph, so only the blocklist protects the volumes.
func (g *countingInCeph) losesGuardian(t *testing.T) {
	old, flushed := g.guest, g.progress(t)
	g.w.stopUnit(old.Host, "guardian")
	require.NoError(t, g.c.Partition([]string{old.Host}, []string{"s1", "machine"}, false))
	g.recovered(t, flushed)

	was := g.counterOn(t, g.ledger.volume)
	g.ledger.put(g.guest, g.ledger.some())
	if now, running := g.counterOn(t, g.ledger.volume), g.c.processes(t, old.ID); now != was || len(running[old.Host]) != 1 {
		t.Errorf("the old guest has counted from %d to %d; the processes are %v", was, now, running)
	}

	require.NoError(t, g.c.Release(old.Host, "guardian"))
	require.NoError(t, g.c.Heal())
	testkit.Wait(t, deadline, "the old guest to end", func() bool { return len(g.c.processes(t, old.ID)) == 1 })
	g.startCounter(t)
	g.w.awaitRedundancy(t)
}

func (g *countingInCeph) isDestroyed(t *testing.T) {
	old, stopWatching := g.guest.Host, g.c.onceAtMost(t, []guest{g.guest})
	require.NoError(t, os.WriteFile(g.armed, []byte("volume.blocklisted"), 0o600))
	flushed := g.progress(t)
	g.w.Wipe(old)
	g.recovered(t, flushed)
	g.hasCrashed(t)
	g.startCounter(t)

	g.w.run(t, "storage ceph remove --yes --lost "+old)
	g.w.run(t, "host remove --yes --lost "+old)
	g.w.Install(old, false)
	g.w.mica("storage", "ceph", "add", "--yes", "--wait=false", old, g.w.NewDisk())
	g.w.awaitRedundancy(t)
	stopWatching()
	g.migrate(t, old)
	g.w.useBucket(t)
}
