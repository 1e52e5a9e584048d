package labtest

import (
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	efs "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func (s *sharing) mica(t *testing.T, args ...string) string {
	t.Helper()
	out, err := s.Mica(t.Context(), "s1", args...)
	require.NoError(t, err)
	return out
}

func (s *sharing) fileSystems(t *testing.T) []*efs.FileSystemDescription {
	return harness.Must(t, s.api("s1"), &efs.DescribeFileSystemsRequest{}).FileSystems
}

func (s *sharing) tag(t *testing.T, key, value string) {
	harness.Must(t, s.api("s1"), &efs.TagResourceRequest{ResourceId: &s.id, Tags: []*efs.Tag{{Key: &key, Value: &value}}})
}

func (s *sharing) awaitAvailable(t *testing.T, count int) {
	t.Helper()
	testkit.Wait(t, deadline, fmt.Sprint(count, " available file systems"), func() bool {
		return len(slices.DeleteFunc(s.fileSystems(t), func(f *efs.FileSystemDescription) bool { return *f.LifeCycleState != "available" })) == count
	})
}

// matching returns the processes of a node whose command line has a text.
func (s *sharing) matching(t *testing.T, node, text string) []lab.Process {
	all, err := s.Processes(node)
	require.NoError(t, err)
	return slices.DeleteFunc(all, func(p lab.Process) bool {
		line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", p.Pid))
		return !strings.Contains(strings.ReplaceAll(string(line), "\x00", " "), text)
	})
}

func (s *sharing) process(t *testing.T, node, text string) int {
	t.Helper()
	if text == "ganesha.nfsd" { // it is not in the node's PID namespace
		out, _ := exec.Command("pgrep", "-P", strconv.Itoa(s.process(t, node, "nfs serve")), text).Output()
		pid, err := strconv.Atoi(strings.TrimSpace(string(out)))
		require.NoError(t, err)
		return pid
	}

	all := s.matching(t, node, text)
	if len(all) != 1 {
		t.Fatalf("%s has %d processes with %q", node, len(all), text)
	}
	return all[0].Pid
}

// serving returns the hosts that have a file system's volume open.
func (s *sharing) serving(t *testing.T) []string {
	return slices.DeleteFunc([]string{"h1", "h2", "h3"}, func(h string) bool { return len(s.matching(t, h, "qemu-storage-daemon")) == 0 })
}

// arrives waits until a host serves the writer.
func (s *sharing) arrives(t *testing.T, host string) {
	t.Helper()
	testkit.Wait(t, deadline, "the server on "+host, func() bool {
		hosts := s.serving(t)
		if len(hosts) > 1 {
			t.Fatalf("the volume is open on %v", hosts)
		}
		return slices.Contains(hosts, host)
	})
	s.keepsWriting(t)
}

// findClients waits until all instances have their shell.
func (s *sharing) findClients(t *testing.T) {
	all, err := harness.Describe(t.Context(), s.api("s1"))
	require.NoError(t, err)
	for _, i := range all {
		g := guest{ID: i.ID}
		testkit.Wait(t, 3*deadline, "the shell of "+g.ID, func() bool {
			if g.Address = member(s.ask(t, "DescribeInstances", "InstanceId.1", g.ID), "ipAddress"); g.Address == "" {
				return false
			}
			out, _ := g.sh("echo up")
			return out == "up"
		})
		g.Host, g.Pid = s.find(t, g.ID)
		s.clients = append(s.clients, g)
	}
}

// in runs a script in a client, and returns its output. The script may wait for the server's return.
func (s *sharing) in(t *testing.T, client int, script string) string {
	t.Helper()
	c, err := net.DialTimeout("tcp", s.clients[client].Address+":2323", deadline)
	require.NoError(t, err)
	defer c.Close()

	_ = c.SetDeadline(time.Now().Add(deadline))
	fmt.Fprintf(c, "(set -e; %s; echo done) </dev/null 2>&1; exit\n", script)
	all, err := io.ReadAll(c)
	out, ok := strings.CutSuffix(string(all), "done\n")
	if !ok {
		t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return strings.TrimSpace(out)
}

func (s *sharing) expect(t *testing.T, client int, script, want string) {
	t.Helper()
	if got := s.in(t, client, script); got != want {
		t.Fatalf("%s printed %q, want %q", script, got, want)
	}
}

// mount uses the options that AWS recommends. The image lacks mount.nfs, which would resolve the name and retry.
func (s *sharing) mount(t *testing.T, client int, zonePrefix string) {
	t.Helper()
	const options = "nfsvers=4.1,rsize=1048576,wsize=1048576,hard,timeo=600,retrans=2,noresvport"
	s.in(t, client, fmt.Sprintf("n=%s%s.efs.%s.amazonaws.com; until mount -t nfs4 -o %s,addr=$(getent hosts $n | awk '{print $1; exit}') $n:/ /mnt; "+
		"do sleep 3; done", zonePrefix, s.id, region, options))
}

func (s *sharing) startWriter(t *testing.T) {
	s.in(t, 0, "echo 0 >/run/count; systemd-run -u writer writer /mnt/log")
	s.keepsWriting(t)
}

// count returns the last line that the writer has flushed. It fails if the writer has seen an error.
func (s *sharing) count(t *testing.T) int {
	t.Helper()
	n, err := strconv.Atoi(s.in(t, 0, "sleep 1; systemctl -q is-active writer || { journalctl -u writer; dmesg | tail; exit; }; cat /run/count"))
	require.NoError(t, err)
	return n
}

// keepsWriting requires that the writer continues, and has lost neither a line nor its lock.
func (s *sharing) keepsWriting(t *testing.T) {
	t.Helper()
	want, began := s.count(t)+10, time.Now()
	testkit.Wait(t, deadline, "more writes", func() bool { return s.count(t) >= want })
	t.Logf("line %d after %v", want, time.Since(began).Round(time.Second))

	s.hasLines(t, want)
	s.expect(t, len(s.clients)-1, "flock -sn /mnt/log true || echo status $?", "status 1")
}

// hasLines reads the writer's first lines from the server.
func (s *sharing) hasLines(t *testing.T, count int) {
	t.Helper()
	s.in(t, len(s.clients)-1, fmt.Sprintf("seq %d >/run/want; dd if=/mnt/log bs=1M count=1 iflag=direct status=none | head -n %[1]d | cmp - /run/want", count))
}
