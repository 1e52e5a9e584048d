package labtest

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/selftest"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestSelfTestOfTwoHosts passes on a healthy lab, although the leader loses power. It then finds three faults of one host.
//
//testrun:takes 10m
//testrun:covers hostagent/host/survey
func TestSelfTestOfTwoHosts(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	c := &cluster{}
	t.Cleanup(func() { require.NoError(t, c.end()) })
	require.NoError(t, c.raiseEmpty(t, 2, 2*time.Minute, func(s *lab.Spec) { s.Shared, s.DiskMiB = false, 0 }))

	// The command runs on a follower, so the leader must also get the guest's file from another server.
	leader := c.leader("s1")
	follower := "s1"
	if leader == follower {
		follower = "s2"
	}

	t.Run("healthy", func(t *testing.T) {
		cut := make(chan error, 1)
		go func() { cut <- c.powerOffAtFirstGuest(t, leader) }()

		unpassed, err := c.selfTest(t, follower, "--report")

		require.NoError(t, <-cut)
		require.NoError(t, c.PowerOn(t.Context(), leader))
		if err != nil || len(unpassed) > 0 {
			t.Errorf("%v: %q", err, unpassed)
		}
	})

	t.Run("faults", func(t *testing.T) {
		c.breakSecondHost(t, follower)

		unpassed, err := c.selfTest(t, follower)

		want := map[string]string{
			"fail h2: UEFI and TPM":             "h2 has no UEFI firmware",
			"fail h1 and h2: full-size packets": "path MTU is too small: the guests' MTU is 1450, but packets larger than 1350 bytes are lost",
			"fail h1 to h2: live migration":     "cannot connect to the migration port of h2",
		}
		for check, cause := range want {
			if !strings.Contains(unpassed[check], cause) {
				t.Errorf("%s: %q, want %q in it", check, unpassed[check], cause)
			}
		}
		if err == nil || len(unpassed) != len(want) {
			t.Errorf("%v: %q", err, unpassed)
		}
	})
}

// TestSelfTestLosesItsHost cuts the power of the host under test. Its volumes are shared, so an ordinary instance would be recovered.
//
//testrun:takes 4m
func TestSelfTestLosesItsHost(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	c := &cluster{}
	t.Cleanup(func() { require.NoError(t, c.end()) })
	require.NoError(t, c.raiseEmpty(t, 2, 20*time.Second, func(s *lab.Spec) { s.Servers = 1 }))

	cut := make(chan error, 1)
	go func() { cut <- c.powerOffAtFirstGuest(t, "h1") }()
	out, err := c.Mica(t.Context(), "s1", "self-test", "--host", "h1", "--guest", guestimg.Tiny(t))
	require.NoError(t, <-cut)
	if err == nil || !strings.Contains(out, "h1 is down") || !strings.Contains(out, " 1 failed") {
		t.Errorf("one check must fail because of the host, and the rest be skipped: %v\n%s", err, out)
	}

	require.NoError(t, c.PowerOn(t.Context(), "h1"))
	testkit.Wait(t, 5*time.Minute, "the temporary account and its network to go", func() bool {
		accounts, err := c.Mica(t.Context(), "s1", "account", "list")
		namespaces, _ := os.ReadDir(c.Path("h1", "/run/netns"))
		return err == nil && !strings.Contains(accounts, "self-test") && len(namespaces) == 0
	})
	if hosts, err := c.Mica(t.Context(), "s1", "host", "list"); err != nil || strings.Contains(hosts, "self-test") {
		t.Errorf("a guest of the test is left: %v\n%s", err, hosts)
	}
}

// selfTest returns the details of the checks that have not passed, and the command's error.
func (c *cluster) selfTest(t *testing.T, server string, flags ...string) (map[string]string, error) {
	out, failure := c.Mica(t.Context(), server, append([]string{"self-test", "--json", "--guest", guestimg.Tiny(t)}, flags...)...)
	var run selftest.Run
	if err := json.Unmarshal([]byte(out), &run); err != nil {
		t.Fatalf("%v\n%s", failure, out)
	}

	unpassed := map[string]string{}
	migrations := 0
	for _, r := range run.Results {
		name := fmt.Sprintf("%s %s: %s", r.Status, selftest.Where(run.Hosts, r), r.Check)
		t.Log(name, r.Figures, r.Detail)
		if r.Status != selftest.Pass {
			unpassed[name] = r.Detail
		}
		if r.Check == "live migration" {
			migrations++
		}
	}
	if migrations != 2 {
		t.Errorf("the self-test has %d migrations, want one in each direction", migrations)
	}
	return unpassed, failure
}

// powerOffAtFirstGuest cuts a node's power as soon as h1 runs a guest.
func (c *cluster) powerOffAtFirstGuest(t *testing.T, node string) error {
	wait, err := c.Command(t.Context(), "h1", "timeout", "600", "sh", "-c", "until virsh list --name | grep -q .; do sleep 1; done")
	if err != nil {
		return err
	}
	if err := wait.Run(); err != nil {
		return fmt.Errorf("waiting for a guest: %w", err)
	}
	return c.PowerOff(t.Context(), node)
}

// breakSecondHost closes the migration port of h2, drops large packets of its tunnels, and hides its UEFI firmware.
func (c *cluster) breakSecondHost(t *testing.T, server string) {
	const script = `
		iptables -I INPUT -p tcp --dport 7446 -j DROP
		iptables -t raw -I PREROUTING -p udp --dport 4789 -m length --length 1401: -j DROP
		mount -t tmpfs tmpfs /usr/share/qemu/firmware`
	cmd, err := c.Command(t.Context(), "h2", "sh", "-ec", script)
	require.NoError(t, err)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}

	testkit.Wait(t, 5*time.Minute, "h2 to report its firmware", func() bool {
		out, err := c.Mica(t.Context(), server, "host", "show", "h2", "--json")
		return err == nil && !strings.Contains(out, `"uefi"`)
	})
}
