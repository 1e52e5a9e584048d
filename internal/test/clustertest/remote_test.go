package clustertest

import (
	"bufio"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestCommandsThroughAFollower runs the operator's commands on a machine that reaches only a follower's API.
func TestCommandsThroughAFollower(t *testing.T) {
	t.Parallel()
	c := Start(t, 3, 0)
	c.Agent("a1", "--host-name", "a1", "--zone", "a", "--join", c.Servers[0].Address, "--token", c.Token("agent")).Up()
	c.Wait("the host to be up", func(o *cluster.Overview) bool { return o.Up == 1 })
	leader, follower := c.Leader()
	home := t.TempDir()
	laptop := func(args ...string) *exec.Cmd {
		cmd := exec.CommandContext(t.Context(), c.bin, args...)
		cmd.Env = []string{
			"HOME=" + home, "MICA_RUN_DIR=" + home, "MICA_DATA_DIR=" + home, "AWS_ENDPOINT_URL=http://" + follower.HTTP,
			"AWS_REGION=" + region, "AWS_ACCESS_KEY_ID=" + accessKey, "AWS_SECRET_ACCESS_KEY=" + secretKey,
		}
		return cmd
	}
	prints := func(want string, args ...string) {
		t.Helper()
		if out, err := laptop(args...).CombinedOutput(); err != nil || !strings.Contains(string(out), want) {
			t.Errorf("mica %v: %v, want %q in:\n%s", args, err, want, out)
		}
	}

	prints("leader "+leader.ID(), "cluster", "status")
	prints("secret key", "account", "create", "amy")
	prints("amy", "account", "show", "amy")
	prints("created token", "token", "create", "--role", "agent", "--host", "a1")

	// A stream must not wait in a buffer on its way through the follower.
	events := laptop("events", "--follow")
	stream, err := events.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, events.Start())
	t.Cleanup(func() { _ = events.Wait() })
	var seen atomic.Bool
	go func() { seen.Store(bufio.NewScanner(stream).Scan()) }()
	prints("is running", "launch", c.image(leader), "web")
	testkit.Wait(t, patience, "an event", func() bool {
		prints("is stopped", "stop", "web") // the stream may have begun after the launch
		prints("is running", "start", "web")
		return seen.Load()
	})

	prints("Removed a1", "cluster", "delete", "a1")
}
