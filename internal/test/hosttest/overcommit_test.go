package hosttest

import (
	"fmt"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// crowd is the guests of an overcommitted host. The last is a Spot Instance.
type crowd struct {
	*host
	guests []crowdGuest
}

type crowdGuest struct{ instance, public, pid string }

// TestOvercommit runs twice as many guests of 1 GiB as the host has memory for. Swap and the kernel's out-of-memory killer
// are machine-wide, so no cheaper test can see them.
//
//testrun:takes 20m
func TestOvercommit(t *testing.T) {
	testkit.Long(t, testkit.GroupHost)
	h := openHost(t, "host")
	c := &crowd{host: h}
	h.runSteps(t, []step{
		{"boot", h.boot},
		{"install", h.install},
		{"start", h.startService},
		{"overcommit", func(t *testing.T) {
			c.launch(t)
			c.readFiles(t)
			c.useAllMemory(t)
		}},
	})
}

// launch fills the host at the default ratio, and again at a ratio of 2.
func (c *crowd) launch(t *testing.T) {
	image := c.run(t, "%s; mica image import /mnt/tiny.qcow2 --name tiny --root-size 1 2> /dev/null", mountShared)
	add := func(params ...string) {
		c.Instance = c.runInstance(t, image, append(params, "InstanceType", "t3.micro")...)
		c.awaitGuest(t)
		c.guests = append(c.guests, crowdGuest{c.Instance, c.Public, c.qemuPID(t)})
	}

	c.run(t, "mica host set $(hostname) --cpu-ratio 16")
	add()
	add()
	if _, err := harness.Launch(t.Context(), c.api(), image, "InstanceType", "t3.micro"); !apierr.Is(err, "InsufficientInstanceCapacity") {
		t.Fatalf("a third guest at the default ratio: %v", err)
	}
	expect(t, "the scores at the default ratio", c.scores(t), "0 0 0")

	// The swap is far too small, so only the guests' caches can make room.
	c.run(t, "mkswap --quiet --file --size 128MiB /swapfile; swapon /swapfile")
	wait(t, "a warning of too little swap", func() bool {
		return strings.Contains(c.run(t, "mica host set $(hostname) --memory-ratio 2 2>&1"), "has 127 MiB of swap")
	})

	// A Spot Instance starts only while the zone has room to spare.
	add("InstanceMarketOptions.MarketType", "spot")
	add()
	c.guests[2], c.guests[3] = c.guests[3], c.guests[2]
	wait(t, "the scores", func() bool { return c.scores(t) == "-900 100 100 100 1000" })
	if locked := c.run(t, "grep VmLck /proc/%s/status", c.unitProperty(t, "MainPID")); strings.HasSuffix(locked, " 0 kB") {
		t.Errorf("Mica's program is not locked in memory: %s", locked)
	}
}

// scores returns the oom_score_adj of Mica and of each guest.
func (c *crowd) scores(t *testing.T) string {
	pids := c.unitProperty(t, "MainPID")
	for _, g := range c.guests {
		pids += " " + g.pid
	}
	return c.run(t, "for pid in %s; do cat /proc/$pid/oom_score_adj; done | xargs", pids)
}

// dead returns the numbers of the guests whose first QEMU has ended.
func (c *crowd) dead(t *testing.T) (numbers []int) {
	for n, g := range c.guests {
		if c.run(t, "cat /proc/%s/comm 2> /dev/null || true", g.pid) == "" {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// readFiles makes all guests read 600 MiB at once, twice. A sparse file fills the cache like any other.
func (c *crowd) readFiles(t *testing.T) {
	for range 2 {
		var wg sync.WaitGroup
		for _, g := range c.guests {
			wg.Go(func() {
				if _, err := c.tryGuestAt(t.Context(), g.public, "truncate -s 600M /disk/large; dd if=/disk/large of=/dev/null bs=1M"); err != nil {
					t.Errorf("%s: %v", g.instance, err)
				}
			})
		}
		wg.Wait()
	}

	if dead := c.dead(t); len(dead) > 0 {
		t.Fatalf("the guests %v have died:\n%s", dead, c.run(t, "journalctl -u mica -n 40; dmesg | tail -60"))
	}
	if n, _ := strconv.Atoi(c.run(t, "journalctl -u mica | grep -c 'taking file cache back' || true")); n == 0 {
		t.Error("the host was never short of memory")
	}
	shown := c.run(t, "mica host show $(hostname)")
	if !strings.Contains(shown, "4096 MiB promised") {
		t.Errorf("the host does not show its guests' memory:\n%s", shown)
	}
}

// useAllMemory fills the other guests with data that they cannot drop, until the kernel kills a guest.
func (c *crowd) useAllMemory(t *testing.T) {
	const spot, pieces = 3, 16
	const fill = "[ -d /fill ] || { mkdir /fill; mount -t tmpfs -o size=100%% fill /fill; }; dd if=/dev/zero of=/fill/%d bs=1M count=50"
	agent := c.unitProperty(t, "MainPID")

	for n := 0; len(c.dead(t)) == 0; n++ {
		if n == spot*pieces {
			t.Fatalf("no guest was killed:\n%s", c.run(t, "free -m"))
		}
		_, err := c.tryGuestAt(t.Context(), c.guests[n/pieces].public, fmt.Sprintf(fill, n))
		check(t, err)
	}
	t.Log(c.run(t, "dmesg | grep 'Killed process'"))

	c.Instance = c.guests[spot].instance
	wait(t, "the reason", func() bool { return strings.Contains(c.instance(t).Reason, "the host ran out of memory") })
	expect(t, "the killed guests", fmt.Sprint(c.dead(t)), fmt.Sprint([]int{spot}))
	expect(t, "Mica's process", c.unitProperty(t, "MainPID"), agent)
	wait(t, "the host's state", func() bool { return strings.Contains(c.run(t, "mica host list"), "low memory") })

	// The Spot Instance returns by itself when there is room.
	for _, g := range c.guests[:spot] {
		_, err := c.tryGuestAt(t.Context(), g.public, "rm -rf /fill/*")
		check(t, err)
	}
	c.awaitGuest(t)
	wait(t, "the reason to go", func() bool { return c.instance(t).Reason == "" })
}
