package labtest

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// daemons returns the IDs of a host's HAProxy, OpenVPN and BIRD processes, by program.
func (c *cluster) daemons(t *testing.T, host string) map[string][]int {
	all, err := c.Processes(host)
	require.NoError(t, err)

	out := map[string][]int{}
	for _, p := range all {
		text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/comm", p.Pid)) // it may have exited
		if name := strings.TrimSpace(string(text)); slices.Contains([]string{"haproxy", "openvpn", "bird"}, name) {
			out[name] = append(out[name], p.Pid)
		}
	}
	return out
}

// The new agent must neither restart the daemons of an earlier release nor start a second set, and must be able to stop them.
//
//testrun:takes 6m (it may have to build the release)
func TestDaemonsAreAdoptedAfterAnUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	need(t)
	testkit.NeedProgram(t, "haproxy", "openvpn", "setpriv", "bird")
	old, err := harness.Released(t.Context(), "9240f03")
	require.NoError(t, err)
	link := filepath.Join(t.TempDir(), "mica")
	require.NoError(t, os.Symlink(old, link))

	s := &vpnSite{cluster: new(cluster)}
	t.Cleanup(func() { require.NoError(t, s.end()) })
	s.logsOf(t)
	require.NoError(t, s.raiseEmpty(t, 1, time.Minute, func(spec *lab.Spec) {
		spec.Servers, spec.Binary = 1, link
		spec.NodeFlags = map[string][]string{"h1": {"--bgp-as", "64512", "--bgp-peer", spec.Range.Addr().Next().Next().String() + "=64513"}}
	}))
	testkit.Wait(t, deadline, "the host", func() bool {
		out, _ := s.Mica(t.Context(), "s1", "cluster", "status")
		return strings.Contains(out, "1 of 1 ")
	})

	subnet := member(s.ask(t, "DescribeSubnets", "Filter.1.Name", "availability-zone", "Filter.1.Value.1", region+"a"), "subnetId")
	balancer := member(s.ask(t, "elasticloadbalancing:CreateLoadBalancer", "Name", "web", "Subnets.member.1", subnet), "LoadBalancerArn")
	listen := func(port string) {
		s.ask(t, "elasticloadbalancing:CreateListener", "LoadBalancerArn", balancer, "Protocol", "HTTP", "Port", port,
			"DefaultActions.member.1.Type", "fixed-response", "DefaultActions.member.1.FixedResponseConfig.StatusCode", "200")
	}
	listen("80")
	s.mica(t, "vpn", "add", "laptop", "--subnet", subnet, "--output", "-")

	// The balancer has two nodes, each with a master and a worker.
	var before map[string][]int
	testkit.Wait(t, deadline, "the three daemons", func() bool {
		active := member(s.ask(t, "elasticloadbalancing:DescribeLoadBalancers"), "Code") == "active"
		before = s.daemons(t, "h1")
		return active && len(before["haproxy"]) == 4 && len(before["openvpn"]) == 1 && len(before["bird"]) == 1
	})

	today, err := harness.Shared()
	require.NoError(t, errors.Join(err, os.Remove(link), os.Symlink(today, link), s.Restart(t.Context(), "s1", "server")))
	require.NoError(t, s.Restart(t.Context(), "h1", "agent"))

	// New workers under the old masters show that the new agent controls them.
	listen("81")
	var after map[string][]int
	kept := func() int {
		return len(slices.DeleteFunc(slices.Clone(after["haproxy"]), func(pid int) bool { return !slices.Contains(before["haproxy"], pid) }))
	}
	testkit.Wait(t, deadline, "HAProxy to reload", func() bool {
		after = s.daemons(t, "h1")
		return len(after["haproxy"]) == 4 && kept() <= 2
	})
	testkit.Wait(t, deadline, "the new agent to report BIRD's session", func() bool {
		out, _ := s.Mica(t.Context(), "s1", "host", "show", "h1") // it fails while the host is away
		return strings.Contains(out, "(AS 64513) is")
	})
	after = s.daemons(t, "h1")
	if kept() != 2 || !slices.Equal(after["openvpn"], before["openvpn"]) || !slices.Equal(after["bird"], before["bird"]) {
		t.Errorf("the daemons were %v before the upgrade, and are now %v", before, after)
	}

	s.ask(t, "elasticloadbalancing:DeleteLoadBalancer", "LoadBalancerArn", balancer)
	s.mica(t, "vpn", "rm", "--yes")
	testkit.Wait(t, deadline, "HAProxy and OpenVPN to be stopped", func() bool { return len(s.daemons(t, "h1")) == 1 })
}
