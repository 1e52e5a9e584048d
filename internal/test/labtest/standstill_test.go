package labtest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestStandStill pauses an agent, a libvirtd and a guest's QEMU together for ten seconds, on different hosts if there
// are enough. Guests and the network keep working without the agent and libvirtd. Requests made meanwhile are carried
// out afterwards, and nothing is mistaken for dead.
func TestStandStill(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	paused, other := c.Guests[1], c.Guests[0]
	if paused.Host == other.Host {
		t.Fatalf("the guests are on one host: %+v", c.Guests)
	}
	c.watchLeases(t)
	for _, stop := range [][2]string{{other.Host, "agent"}, {paused.Host, "libvirtd"}, {paused.Host, paused.ID}} {
		require.NoError(t, c.Pause(stop[0], stop[1]))
		t.Cleanup(func() { _ = c.Resume(stop[0], stop[1]) })
	}
	until := time.Now().Add(10 * time.Second)
	out := c.ask(t, "RunInstances", "ImageId", c.ami, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1", "SecurityGroupId.1", c.group, "ClientToken", fmt.Sprint(until.UnixNano()))
	launched := ids(out)[0]
	answered := 0
	for time.Now().Before(until) {
		if err := other.answers(); err != nil {
			t.Errorf("the guest of a host whose agent stands still: %v", err)
		}
		answered++
		for _, g := range c.Guests {
			if out := c.ask(t, "DescribeInstances", "InstanceId.1", g.ID); !strings.Contains(out, "<name>running</name>") {
				t.Fatalf("%s is taken for ended: %s", g.ID, out)
			}
		}
	}
	for _, stop := range [][2]string{{paused.Host, paused.ID}, {paused.Host, "libvirtd"}, {other.Host, "agent"}} {
		require.NoError(t, c.Resume(stop[0], stop[1]))
	}
	t.Logf("%s answered %d times meanwhile", other.ID, answered)
	c.settled(t, launched)
	c.terminate(t, launched)
	c.whole(t)
	c.untouched(t)
}

// TestRollingRestartWithGuests restarts all servers, and then the agents and libvirtds, under load and with real
// guests. Acknowledged writes survive, and the guests are unaffected.
func TestRollingRestartWithGuests(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	r := c.record(t)
	for _, s := range c.servers() {
		require.NoError(t, c.Restart(t.Context(), s, "server"))
		c.whole(t)
		r.again(t)
	}
	for _, n := range c.Spec.Nodes() {
		if !n.Host {
			continue
		}
		for _, unit := range []string{"guardian", "agent", "libvirtd", "virtlogd"} {
			require.NoError(t, c.Restart(t.Context(), n.Name, unit))
		}
	}
	c.untouched(t)
	r.stop(t)
	out := c.ask(t, "RunInstances", "ImageId", c.ami, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1", "SecurityGroupId.1", c.group, "ClientToken", fmt.Sprint(time.Now().UnixNano()))
	id := ids(out)[0]
	c.settled(t, id) // the hosts accept new guests
	c.terminate(t, id)
	c.untouched(t)
}
