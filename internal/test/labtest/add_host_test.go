package labtest

import (
	"context"
	"encoding/base64"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestAddHostToASingleMachine starts a plain `mica up` with a guest, and adds a second host. A guest there must exchange
// full-size packets with the first guest, which still has the MTU from before the tunnels existed.
//
//testrun:covers cmd/mica/cli/cluster cmd/mica/cli/setup internal/crypto/join
func TestAddHostToASingleMachine(t *testing.T) {
	testkit.Long(t, testkit.GroupLab)
	need(t)
	c := new(cluster)
	t.Cleanup(func() { require.NoError(t, c.end()) })
	require.NoError(t, c.raiseEmpty(t, 2, time.Minute, func(s *lab.Spec) { s.Servers, s.Shared = 1, false }))
	address := c.Spec.Nodes()[1].Address.String() // of h1
	c.replaceAgent(t, "h1", "up", "--region", region, "--zones", "a", "--public-pool", c.Spec.Pool().String(),
		"--listen-http", address+":8080", "--root-access-key", accessKey, "--root-secret-key", secretKey)
	mica := func(args ...string) string {
		t.Helper()
		out, err := c.Mica(t.Context(), "h1", append(args, c.ownDirs("h1")...)...)
		require.NoError(t, err)
		return strings.TrimSpace(out)
	}
	c.awaitAnswer(t, "<vpcId>", "DescribeVpcs")
	ami := mica("image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	launch := func(script string) (id, privateIP string) {
		out := c.awaitAnswer(t, "<instanceId>", "RunInstances", "ImageId", ami, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
			"UserData", base64.StdEncoding.EncodeToString([]byte("#!/bin/sh\n"+script)))
		return member(out, "instanceId"), member(out, "privateIpAddress")
	}
	first, firstIP := launch(`head -c 307200 /dev/zero > /www/file; echo "serving with MTU $(cat /sys/class/net/eth0/mtu)"`)
	c.awaitConsole(t, first, "serving with MTU 1500")

	token := mica("token", "create", "--role", "agent", "--cluster-listen", address+":7443")
	c.replaceAgent(t, "h2", "agent", "--join", "https://"+address+":7443", "--token", token)
	mica("host", "cordon", "h1")
	second, _ := launch(`while :; do echo "MTU $(cat /sys/class/net/eth0/mtu) got $(timeout 20 wget -qO- http://` + firstIP + `/file | wc -c)"; sleep 1; done &`)
	c.awaitConsole(t, second, "MTU 1450 got 307200")
}

// ownDirs returns the flags that separate a process of replaceAgent from the lab's own cloud.
func (c *cluster) ownDirs(node string) []string {
	return []string{"--data-dir", filepath.Join(c.tmp, node, "data"), "--run-dir", filepath.Join(c.tmp, node, "run")}
}

// replaceAgent stops a host's agent, and runs another mica command on that host until the test ends.
func (c *cluster) replaceAgent(t *testing.T, node string, args ...string) {
	t.Helper()
	require.NoError(t, c.Hold(node, "agent"))
	require.NoError(t, c.Kill(node, "agent"))
	argv := append(append([]string{c.Spec.Binary}, args...), "--accel", c.Spec.Accel)
	cmd, err := c.Command(context.Background(), node, append(argv, c.ownDirs(node)...)...)
	require.NoError(t, err)
	log := filepath.Join(c.tmp, node+".log")
	p, err := harness.Start(cmd, log)
	require.NoError(t, err)
	t.Cleanup(func() {
		_ = p.End(syscall.SIGKILL, deadline) // this ends only nsenter; the command ends with its node
		if t.Failed() {
			t.Logf("mica %s on %s:\n%s", args[0], node, harness.Tail(log, 6000))
		}
	})
}

// awaitAnswer repeats a call to h1 until its response contains a text, and returns that response.
func (c *cluster) awaitAnswer(t *testing.T, want, action string, params ...string) (out string) {
	t.Helper()
	testkit.Wait(t, deadline, action+" to answer with "+want, func() bool {
		out, _ = c.call(t.Context(), "h1", action, params...)
		return strings.Contains(out, want)
	})
	return out
}

// awaitConsole waits until an instance of the cloud on h1 has printed a text.
func (c *cluster) awaitConsole(t *testing.T, id, want string) {
	t.Helper()
	testkit.Wait(t, deadline, id+" to print "+want, func() bool {
		out := c.awaitAnswer(t, "<instanceId>", "GetConsoleOutput", "InstanceId", id, "Latest", "true")
		text, _ := base64.StdEncoding.DecodeString(member(out, "output"))
		return strings.Contains(string(text), want)
	})
}
