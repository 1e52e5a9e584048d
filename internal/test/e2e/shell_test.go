package e2e

import (
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// withShell returns the launch parameters for a tiny guest that runs the commands that sh sends.
func (m *Mica) withShell(more ...string) []string {
	m.must("AuthorizeSecurityGroupIngress", "GroupName", "default", "IpProtocol", "tcp", "FromPort", "2323", "ToPort", "2323", "CidrIp", "0.0.0.0/0")
	return append(more, "UserData", base64.StdEncoding.EncodeToString([]byte(UserData("nc -ll -p 2323 -e /bin/sh &\n"))))
}

// sh runs a command in such a guest as soon as it answers. There, `disk SERIAL` waits for a disk and prints its device.
func (m *Mica) sh(t *testing.T, id, command string) string {
	t.Helper()
	var c net.Conn
	defer func() {
		if c == nil {
			console := m.Console(id)
			t.Logf("%s is %s. Its processors: %s\nIts console ends with:\n%s", id, m.state(id), m.processors(id), console[max(0, len(console)-3000):])
		}
	}()
	testkit.Wait(t, patience, "the shell of "+id, func() bool {
		if i := m.describe(t, id)[0]; i.State == "running" && i.Public != "" {
			c, _ = net.DialTimeout("tcp", i.Public+":2323", time.Second)
		}
		return c != nil
	})
	defer c.Close()
	_ = c.SetDeadline(time.Now().Add(patience))
	const disk = `disk() { until d=/dev/$(grep -l "^${1/-/}" /sys/block/*/serial | cut -d/ -f4); [ -b $d ]; do usleep 50000; done; echo $d; }`
	fmt.Fprintf(c, "%s; { %s; } 2>/dev/null; exit\n", disk, command)
	out, err := io.ReadAll(c)
	if err != nil {
		t.Fatalf("%s: %v", command, err)
	}
	return strings.TrimSpace(string(out))
}

// must makes a call that has to succeed.
func (m *Mica) must(action string, params ...string) string {
	m.t.Helper()
	out, err := m.Call(action, params...)
	require.NoError(m.t, err)
	return string(out)
}

// until repeats a call until its answer has a text.
func (m *Mica) until(text, action string, params ...string) {
	m.t.Helper()
	testkit.Wait(m.t, 2*patience, fmt.Sprint(text, " in ", action, params), func() bool {
		out := m.must(action, params...)
		if strings.Contains(out, ">error<") || (strings.Contains(out, "-failed<") && !strings.Contains(out, text)) {
			m.t.Fatal(out)
		}
		return strings.Contains(out, text)
	})
}

var member = harness.Member

// attachNew makes a volume and gives it to an instance.
func (m *Mica) attachNew(instance, device string, params ...string) string {
	m.t.Helper()
	id := member(m.must("CreateVolume", append(params, "AvailabilityZone", Region+"a")...), "volumeId")
	m.must("AttachVolume", "VolumeId", id, "InstanceId", instance, "Device", device)
	return id
}

func (m *Mica) stopped(id string, params ...string) {
	m.t.Helper()
	m.must("StopInstances", append(params, "InstanceId.1", id)...)
	m.until("<name>stopped<", "DescribeInstances", "InstanceId.1", id)
}

// stored returns the files in the data folder that a pattern matches.
func (m *Mica) stored(pattern string) []string {
	all, _ := filepath.Glob(filepath.Join(m.Dir, "data", pattern))
	return all
}
