package labtest

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// soaking reports whether the test runs under `make soak`, which allows more time.
func soaking() bool { return os.Getenv("MICA_ISOLATED_RUNS") != "" }

// runs is how often a host is isolated: once in the group lab, a hundred times in `make soak`.
func runs(t *testing.T) int {
	n, err := strconv.Atoi(os.Getenv("MICA_ISOLATED_RUNS"))
	if err != nil {
		n = 1
	}
	t.Logf("%d runs (MICA_ISOLATED_RUNS)", n)
	return n
}

// isolatedLease is short, because each run waits for it to expire. If the machine stalls for longer, the guardian kills
// the guest before the run has begun, and the run is repeated.
const isolatedLease = 10 * time.Second

// TestHostIsolated cuts a guest's host off from all servers, and from nothing else. The guardian must kill the guest
// before another host starts it from its disk, according to both hosts' clocks and in every run. The test has its own
// lab because of the short lease.
//
//testrun:covers controlplane/compute/lifecycle
func TestHostIsolated(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	c := &cluster{}
	t.Cleanup(func() {
		if err := c.end(); err != nil {
			t.Errorf("the lab does not end: %v", err)
		}
	})
	c.logsOf(t)
	require.NoError(t, c.raise(t, 2, isolatedLease))
	var apart []time.Duration
	wanted := runs(t)
	for again := 0; len(apart) < wanted; {
		require.NoError(t, c.begin(t))
		took, ok := c.isolate(t, c.Guests[0])
		if t.Failed() {
			t.Fatalf("in run %d of %d", len(apart)+1, wanted)
		}
		if !ok {
			again++
			if again > 3+wanted/10 {
				t.Fatalf("%d times the lease ran out before the partition: leases are not renewed in time", again)
			}
			continue
		}
		// The other guest kept running while its host was cut off, because it must not be started elsewhere.
		if other := c.Guests[1]; !alive(other.Pid, other.ID) {
			t.Fatalf("in run %d: %s was process %d on %s, which is gone", len(apart)+1, other.ID, other.Pid, other.Host)
		}
		apart = append(apart, took)
		t.Logf("run %d: %v from the end of the old QEMU to the start of the new one", len(apart), took.Round(time.Millisecond))
	}
	t.Logf("%d of %d runs: from the end of the old QEMU to the start of the new one at least %v, at most %v", len(apart), wanted,
		slices.Min(apart).Round(time.Millisecond), slices.Max(apart).Round(time.Millisecond))
}

// isolate does one run, and returns how long after the old QEMU's end the new one started.
// It is not ok if the guest was ended before its host was cut off.
func (c *cluster) isolate(t *testing.T, old guest) (apart time.Duration, ok bool) {
	t.Helper()
	id, boots, inner := old.ID, c.boots(old), c.inner(old)
	if inner == 0 {
		t.Logf("%s ended before the run began", id)
		return 0, false
	}
	begun := guardian.Now()
	require.NoError(t, c.Partition([]string{old.Host}, c.servers(), false))
	defer func() {
		if err := c.Heal(); err != nil {
			t.Error(err)
		}
		c.whole(t)
	}()
	end := c.ended(t, old, inner)
	if end.Gone < begun {
		t.Logf("the guest was ended %v before its host was cut off", begun-end.Gone)
		return 0, false
	}
	var host string
	var pid int
	testkit.Wait(t, deadline, id+" to be started on another host", func() bool {
		host, pid = c.find(t, id, old.Host)
		return pid != 0
	})
	started := startOf(t, pid)
	if alive(old.Pid, id) {
		t.Errorf("the old QEMU %d on %s lives while the new one %d runs on %s", old.Pid, old.Host, pid, host)
	}
	if apart = started - end.Gone; apart <= 0 {
		t.Errorf("by the clocks the old QEMU was gone at %v and the new one started at %v", end.Gone, started)
	}
	g := c.settled(t, id)
	if g.Address != old.Address {
		t.Errorf("the address was %s and is %s", old.Address, g.Address)
	}
	if n := c.boots(g); n != boots+1 {
		t.Errorf("the disk is not the old one: it counted %d boots, and now %d:\n%s", boots, n, c.console(t, id))
	}
	require.NoError(t, c.Heal())
	c.whole(t)
	// The reconnected host has nothing left of the guest.
	testkit.Wait(t, deadline, "the old host to be clean", func() bool {
		list, err := c.Command(context.Background(), old.Host, "virsh", "-c", "qemu:///system", "list", "--all", "--name")
		if err != nil {
			return false
		}
		b, err := list.Output()
		return err == nil && !strings.Contains(string(b), id)
	})
	return apart, true
}

// ended waits until the guardian has killed a guest. inner is the guest's PID in its host's PID namespace.
func (c *cluster) ended(t *testing.T, g guest, inner int) (end guardian.Ended) {
	t.Helper()
	file := c.guardianFile(g.Host, "ended/"+g.ID)
	testkit.Wait(t, deadline, "the guardian to end "+g.ID, func() bool {
		b, err := os.ReadFile(file)
		return err == nil && json.Unmarshal(b, &end) == nil && end.Pid == inner && !alive(g.Pid, g.ID)
	})
	return end
}

// inner returns a guest's PID in its host's PID namespace, or 0 if the guest has ended.
func (c *cluster) inner(g guest) int {
	all, _ := c.Processes(g.Host)
	for _, p := range all {
		if p.Pid == g.Pid && p.Guest == g.ID {
			return p.Inner
		}
	}
	return 0
}

var bootsLine = regexp.MustCompile(`disk boots=(\d+) `)

// boots returns the latest boot count that a guest has read from its disk and printed on its console.
func (c *cluster) boots(g guest) (n int) {
	said, _ := os.ReadFile(filepath.Join(c.Dir, g.Host, "data", "instances", g.ID, "console.log"))
	if all := bootsLine.FindAllSubmatch(said, -1); len(all) > 0 {
		n, _ = strconv.Atoi(string(all[len(all)-1][1]))
	}
	return n
}

// startOf returns when a process started, on the clock that the guardian uses.
func startOf(t *testing.T, pid int) time.Duration {
	t.Helper()
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	require.NoError(t, err)
	rest := string(b[strings.LastIndexByte(string(b), ')')+2:])
	ticks, err := strconv.ParseInt(strings.Fields(rest)[19], 10, 64)
	require.NoError(t, err)
	return time.Duration(ticks) * 10 * time.Millisecond // USER_HZ is 100
}

// alive reports whether a process is still a guest's QEMU.
func alive(pid int, id string) bool {
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", pid))
	return err == nil && strings.Contains(string(b), id)
}
