package labtest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// follower names a server that does not lead.
func (c *cluster) follower(t *testing.T) string {
	t.Helper()
	leader := c.leader("")
	for _, s := range c.servers() {
		if s != leader {
			return s
		}
	}
	t.Fatal("all servers lead")
	return ""
}

// lead returns the leader's name, when there is one.
func (c *cluster) lead(t *testing.T) (name string) {
	t.Helper()
	testkit.Wait(t, deadline, "a leader", func() bool { name = c.leader(""); return name != "" })
	return name
}

func TestKillTheLeader(t *testing.T) {
	c := shared(t)
	c.watchLeases(t)
	r := c.record(t)
	old := c.lead(t)
	require.NoError(t, c.Kill(old, "server"))
	r.again(t)
	r.stop(t)
	c.untouched(t)
}

func TestKillAFollower(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	r := c.record(t)
	require.NoError(t, c.Kill(c.follower(t), "server"))
	r.again(t)
	r.stop(t)
	c.untouched(t)
}

// TestPowerOfTheLeader cuts the power of the leader's machine, which then returns with its disk.
func TestPowerOfTheLeader(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	c.watchLeases(t)
	r := c.record(t)
	old := c.lead(t)
	require.NoError(t, c.PowerOff(t.Context(), old))
	r.again(t)
	require.NoError(t, c.PowerOn(t.Context(), old))
	r.stop(t)
	c.untouched(t)
}

// TestPauseTheLeader pauses the leader for ten seconds. The other servers continue, and the old leader serves no stale
// data when it resumes.
func TestPauseTheLeader(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	c.watchLeases(t)
	r := c.record(t)
	old := c.lead(t)
	require.NoError(t, c.Pause(old, "server"))
	t.Cleanup(func() { _ = c.Resume(old, "all") })
	resume := time.Now().Add(10 * time.Second)
	r.again(t)
	name := fmt.Sprintf("during-%d", time.Now().UnixNano())
	c.askOthers(t, old, "CreateKeyPair", "KeyName", name, "KeyType", "ed25519")
	testkit.Wait(t, deadline, "ten seconds to pass", func() bool { return time.Now().After(resume) })
	require.NoError(t, c.Resume(old, "server"))
	// Its first responses must be correct, if it responds at all.
	for range 20 {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		out, err := c.call(ctx, old, "DescribeKeyPairs")
		cancel()
		if err == nil && !strings.Contains(out, name) {
			t.Fatalf("the old leader answers from before its pause")
		}
	}
	r.stop(t)
	c.untouched(t)
}

// askOthers sends a call to any server except one.
func (c *cluster) askOthers(t *testing.T, but, action string, params ...string) {
	t.Helper()
	others := slices.DeleteFunc(c.servers(), func(s string) bool { return s == but })
	n := 0
	testkit.Wait(t, deadline, action, func() bool {
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
		defer cancel()
		n++
		_, err := c.call(ctx, others[n%2], action, params...)
		return err == nil || strings.Contains(err.Error(), "Duplicate") // an earlier attempt succeeded, but its response was lost
	})
}

// TestPartitionTheLeader cuts the leader off from the other servers and the hosts, but not from its clients. It must
// not respond with wrong data.
func TestPartitionTheLeader(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	c.watchLeases(t)
	r := c.record(t)
	old := c.lead(t)
	var others []string
	for _, n := range c.Spec.Nodes() {
		if n.Name != old {
			others = append(others, n.Name)
		}
	}
	require.NoError(t, c.Partition([]string{old}, others, false))
	t.Cleanup(func() { _ = c.Heal() })
	name := fmt.Sprintf("partition-%d", time.Now().UnixNano())
	c.askOthers(t, old, "CreateKeyPair", "KeyName", name, "KeyType", "ed25519")
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	out, err := c.call(ctx, old, "DescribeKeyPairs")
	cancel()
	if err == nil && !strings.Contains(out, name) {
		t.Error("the leader that was cut off answers from the past")
	}
	ctx, cancel = context.WithTimeout(t.Context(), 3*time.Second)
	_, err = c.call(ctx, old, "CreateKeyPair", "KeyName", name+"-lost", "KeyType", "ed25519")
	cancel()
	if err == nil {
		t.Error("the leader that was cut off acknowledged a write")
	}
	require.NoError(t, c.Heal())
	r.stop(t)
	c.untouched(t)
}

// TestKillTheAgentAndLibvirtd kills both on one host. The host's guest keeps running, and the host accepts new guests.
func TestKillTheAgentAndLibvirtd(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	for _, unit := range []string{"agent", "libvirtd", "virtlogd", "guardian"} {
		require.NoError(t, c.Kill("h1", unit))
	}
	c.untouched(t)
	c.whole(t)
	c.untouched(t)
	testkit.Wait(t, deadline, "the host's libvirtd to be back", func() bool { // until then launches go elsewhere
		out, err := c.Mica(t.Context(), c.lead(t), "host", "list")
		return err == nil && !strings.Contains(out, "not ready")
	})
	out := c.ask(t, "RunInstances", "ImageId", c.ami, "InstanceType", "t3.nano", "MinCount", "2", "MaxCount", "2", "SecurityGroupId.1", c.group, "ClientToken", fmt.Sprint(time.Now().UnixNano()))
	hosts := map[string]bool{}
	for _, id := range ids(out) {
		hosts[c.settled(t, id).Host] = true
		defer c.terminate(t, id)
	}
	if !hosts["h1"] {
		t.Errorf("new guests are on %v", hosts)
	}
}

// ids returns the instance IDs in a RunInstances response.
func ids(out string) (all []string) {
	for _, part := range strings.Split(out, "<instanceId>")[1:] {
		id, _, _ := strings.Cut(part, "<")
		all = append(all, id)
	}
	return all
}

func (c *cluster) terminate(t *testing.T, id string) {
	t.Helper()
	c.ask(t, "TerminateInstances", "InstanceId.1", id)
	testkit.Wait(t, deadline, id+" to be gone", func() bool { _, pid := c.find(t, id); return pid == 0 })
}

// TestKillQEMU checks that the instance restarts automatically and unchanged.
func TestKillQEMU(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	out := c.ask(t, "RunInstances", "ImageId", c.ami, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1", "SecurityGroupId.1", c.group, "ClientToken", fmt.Sprint(time.Now().UnixNano()))
	id := ids(out)[0]
	defer c.terminate(t, id)
	g := c.settled(t, id)
	require.NoError(t, c.Kill(g.Host, id))
	c.runsAgain(t, g, 1)
	c.untouched(t)
}

// TestShortPartitionOfAHost cuts a host off for half of its lease. Its guest would be fenced if the lease ran out. Here the
// guest answers all the time and keeps its process, and the host renews its lease afterwards.
func TestShortPartitionOfAHost(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	c := shared(t)
	c.watchLeases(t)
	host := c.Guests[0].Host // of the guest that may be started elsewhere
	require.NoError(t, c.Partition([]string{host}, c.servers(), false))
	t.Cleanup(func() { _ = c.Heal() })
	cut := time.Now()
	// The lease only gets this short if the partition works. A lease that was too short from the start ends the guest first.
	testkit.Wait(t, deadline, "half of the lease to pass", func() bool {
		for _, g := range c.Guests {
			if err := g.answers(); err != nil {
				t.Fatalf("%s on %s, %v after the cut: %v", g.ID, g.Host, time.Since(cut), err)
			}
		}
		return c.leaseLeft(t, host) < c.Spec.Lease/2 && time.Since(cut) > c.Spec.Lease/3
	})
	require.NoError(t, c.Heal())
	testkit.Wait(t, deadline, "a new lease", func() bool { return c.leaseLeft(t, host) > c.Spec.Lease/2 })
	c.whole(t)
	c.untouched(t)
}
