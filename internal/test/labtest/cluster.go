// Package labtest injects faults into a real cluster of the lab, and checks that acknowledged writes survive and that
// guests keep running. Most of its tests share one lab, and each leaves it in working order.
package labtest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// The operator's keys in tests.
const (
	accessKey = "AKIAMICALABMICALAB00"
	secretKey = "mica/lab/secret/mica/lab/secret/mica0000"
	region    = "eu-central-1"
	smallest  = "lab.tiny" // the lab's own instance type
	// shell is user data that serves a shell to any client.
	shell = "#!/bin/sh\nnc -ll -p 2323 -e /bin/sh &\n"
)

// deadline is generous: the machine may be slow, and busy with other tests.
const deadline = 5 * time.Minute

// cluster is a lab with a client.
type cluster struct {
	*lab.Lab
	tmp        string // its folder
	ami, group string
	// Guests are the initial guests, one on each host, as they were when the test began. Only the first guest may be
	// recovered on another host when its host is lost.
	Guests []guest
	marks  map[string]int64 // sizes of the logs when the test began
	// leash stays open while this process lives. The lab's nodes end when it closes.
	leash *os.File
	// reservation keeps other labs from using the name and the range.
	reservation io.Closer
	// beforeGuests is called when the lab is up, if it is set.
	beforeGuests func()
}

// guest describes an instance at a time when it was healthy.
type guest struct {
	ID, Host, Address string
	Pid               int
}

// raise creates the cluster. Even after a failure, c records everything that was created, and the caller must end it.
func (c *cluster) raise(t testing.TB, hosts int, lease time.Duration, change ...func(*lab.Spec)) error {
	if err := c.raiseEmpty(t, hosts, lease, change...); err != nil {
		return err
	}
	if c.beforeGuests != nil {
		c.beforeGuests()
	}
	return c.populate(t)
}

// raiseEmpty is raise without an image and guests.
func (c *cluster) raiseEmpty(t testing.TB, hosts int, lease time.Duration, change ...func(*lab.Spec)) error {
	dir, err := os.MkdirTemp("", "mtlab")
	if err != nil {
		return err
	}
	c.tmp = dir
	if err := os.Chmod(dir, 0o711); err != nil { // QEMU's user must traverse it
		return err
	}
	binary, err := harness.Shared()
	if err != nil {
		return err
	}
	s := lab.Spec{
		Binary: binary, Servers: 3, Hosts: hosts, DiskMiB: 640, Region: region, Shared: true, Lease: lease, Accel: guestimg.Accel(t),
		Flags: []string{"--root-access-key", accessKey, "--root-secret-key", secretKey, "--cpu-overcommit", "32", "--instance-types", filepath.Join(dir, "types.yaml")},
	}
	types := fmt.Sprintf("types:\n  - name: %s\n    vcpus: 1\n    memory_mib: 128\n", smallest)
	if err := os.WriteFile(filepath.Join(dir, "types.yaml"), []byte(types), 0o644); err != nil {
		return err
	}
	if c.reservation, err = s.Reserve(); err != nil {
		return err
	}
	for _, c := range change {
		c(&s)
	}
	if c.Lab, err = lab.Create(filepath.Join(dir, "lab"), s, nil); err != nil {
		return err
	}
	if c.Leash, c.leash, err = os.Pipe(); err != nil {
		return err
	}
	return c.Up(context.Background())
}

// end takes the lab down and removes its folder.
func (c *cluster) end() error {
	var down error
	if c.Lab != nil {
		down = c.Down(context.Background())
	}
	if c.leash != nil {
		down = errors.Join(down, c.leash.Close(), c.Leash.Close())
	}
	if c.reservation != nil {
		down = errors.Join(down, c.reservation.Close())
	}
	return errors.Join(down, os.RemoveAll(c.tmp))
}

// populate imports the tiny guest and launches one instance on each host with the AWS CLI.
func (c *cluster) populate(t testing.TB) error {
	ctx := context.Background()
	ami, err := c.Mica(ctx, c.Spec.Nodes()[0].Name, "image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	if err != nil {
		return err
	}
	c.ami = strings.TrimSpace(ami)
	var made struct{ GroupId string }
	if err := c.aws(&made, "create-security-group", "--group-name", "lab", "--description", "all"); err != nil {
		return err
	}
	c.group = made.GroupId
	if err := c.aws(nil, "authorize-security-group-ingress", "--group-id", c.group, "--protocol", "-1", "--cidr", "0.0.0.0/0"); err != nil {
		return err
	}
	for n := range c.Spec.Hosts {
		recovery := "AutoRecovery=default"
		if n > 0 {
			recovery = "AutoRecovery=disabled"
		}
		var run struct{ Instances []struct{ InstanceId string } }
		if err := c.aws(&run, "run-instances", "--image-id", c.ami, "--instance-type", "t3.nano", "--security-group-ids", c.group, "--maintenance-options", recovery, "--user-data", shell); err != nil {
			return err
		}
		c.Guests = append(c.Guests, guest{ID: run.Instances[0].InstanceId})
	}
	return c.begin(t)
}

// begin records the state of the guests and the logs at the start of a test, so that the test is not blamed for an
// earlier test's effects.
func (c *cluster) begin(t testing.TB) error {
	t.Helper()
	c.mark()
	for i, g := range c.Guests {
		out := c.ask(t, "DescribeInstances", "InstanceId.1", g.ID)
		if strings.Contains(out, "<name>stopped</name>") {
			t.Logf("%s was left stopped: %s", g.ID, member(out, "stateReason"))
			c.ask(t, "StartInstances", "InstanceId.1", g.ID)
		}
		c.Guests[i] = c.settled(t, g.ID)
	}
	return nil
}

// mark notes how long the logs are.
func (c *cluster) mark() {
	c.marks = map[string]int64{}
	files, _ := filepath.Glob(filepath.Join(c.Dir, "*", "log", "*.log"))
	for _, f := range files {
		if i, err := os.Stat(f); err == nil {
			c.marks[f] = i.Size()
		}
	}
}

// aws runs the AWS CLI against the first server.
func (c *cluster) aws(out any, args ...string) error {
	env := []string{"AWS_ACCESS_KEY_ID=" + accessKey, "AWS_SECRET_ACCESS_KEY=" + secretKey, "AWS_DEFAULT_REGION=" + region,
		"AWS_PAGER=", "AWS_EC2_METADATA_DISABLED=true"}
	endpoint := c.Spec.Endpoint(c.Spec.Nodes()[0])
	answer, err := testkit.DebianAWS(env, append([]string{"--endpoint-url", endpoint, "--output", "json", "ec2"}, args...)...)
	if err != nil || out == nil {
		return err
	}
	return json.Unmarshal([]byte(answer), out)
}

var member = harness.Member

// api returns a client of one server.
func (c *cluster) api(server string) *client.Client {
	endpoint := ""
	for _, n := range c.Spec.Nodes() {
		if n.Name == server {
			endpoint = c.Spec.Endpoint(n)
		}
	}
	web := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	return harness.Client(web, endpoint, region, accessKey, secretKey)
}

// call makes one call to one server. The action is EC2's, or written as SERVICE:ACTION.
func (c *cluster) call(ctx context.Context, server, action string, params ...string) (string, error) {
	return harness.Call(ctx, c.api(server), action, params...)
}

// servers are the names of the servers.
func (c *cluster) servers() (names []string) {
	for _, n := range c.Spec.Nodes() {
		if n.Server {
			names = append(names, n.Name)
		}
	}
	return names
}

// ask sends an idempotent call to any server that responds.
func (c *cluster) ask(t testing.TB, action string, params ...string) string {
	t.Helper()
	said := map[string]error{}
	until, limit := time.Now().Add(deadline), 10*time.Second
	// It responds only after the host has fixed the point in time, and each call creates another snapshot.
	if action == "CreateSnapshot" {
		limit = deadline
	}
	for try := 0; ; try++ {
		server := c.servers()[try%c.Spec.Servers]
		ctx, cancel := context.WithTimeout(context.Background(), limit)
		out, err := c.call(ctx, server, action, params...)
		cancel()
		if err == nil {
			return out
		}
		said[server] = err
		if time.Now().After(until) {
			t.Fatalf("no server answers %s: %v", action, said)
		}
		<-time.After(50 * time.Millisecond)
	}
}

// leader asks a server for the leader's name, or any server if the argument is empty. It returns "" if the leader is
// unknown.
func (c *cluster) leader(server string) string {
	for _, s := range c.servers() {
		if server != "" && s != server {
			continue
		}
		ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
		out, err := c.Mica(ctx, s, "cluster", "status")
		cancel()
		if err != nil {
			continue
		}
		for line := range strings.Lines(out) {
			if f := strings.Fields(strings.ReplaceAll(line, "│", " ")); len(f) > 4 && f[3] == "leader" {
				return f[1]
			}
		}
	}
	return ""
}

// processes returns all processes of a guest, by node.
func (c *cluster) processes(t testing.TB, id string) map[string][]int {
	t.Helper()
	out := map[string][]int{}
	for _, n := range c.Spec.Nodes() {
		if !n.Host {
			continue
		}
		all, err := c.Processes(n.Name)
		require.NoError(t, err)
		for _, p := range all {
			if p.Guest == id {
				out[n.Name] = append(out[n.Name], p.Pid)
			}
		}
	}
	return out
}

// find returns the node and the process of a guest that runs, on any host except some.
func (c *cluster) find(t testing.TB, id string, except ...string) (host string, pid int) {
	t.Helper()
	all := c.processes(t, id)
	for _, n := range c.Spec.Nodes() {
		if pids := all[n.Name]; len(pids) > 0 && !slices.Contains(except, n.Name) {
			return n.Name, pids[0]
		}
	}
	return "", 0
}

// settled waits until a guest runs and answers, and describes it.
func (c *cluster) settled(t testing.TB, id string) guest {
	t.Helper()
	g := guest{ID: id}
	testkit.Wait(t, deadline, id+" to answer", func() bool {
		out := c.ask(t, "DescribeInstances", "InstanceId.1", id)
		if member(out, "instanceState") == "" || !strings.Contains(out, "<name>running</name>") {
			return false
		}
		g.Address = member(out, "ipAddress")
		g.Host, g.Pid = c.find(t, id)
		return g.Pid != 0 && g.answers() == nil
	})
	return g
}

// answers checks that the guest serves its own ID at its public address.
func (g guest) answers() error {
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: 20 * time.Second}
	resp, err := client.Get("http://" + g.Address + "/")
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err == nil && strings.TrimSpace(string(b)) != g.ID {
		err = fmt.Errorf("%s answers as %q", g.ID, b)
	}
	return err
}

// untouched fails unless the initial guests still have the same processes as at the start of the test, and respond.
func (c *cluster) untouched(t testing.TB) {
	t.Helper()
	for _, g := range c.Guests {
		if host, pid := c.find(t, g.ID); pid != g.Pid {
			t.Errorf("%s was process %d on %s, and is %d on %s", g.ID, g.Pid, g.Host, pid, host)
		}
		var last error
		testkit.Wait(t, deadline, g.ID+" to answer", func() bool { last = g.answers(); return last == nil })
	}
}

// whole waits until all servers answer and vote, all hosts are up, and a write goes through.
func (c *cluster) whole(t testing.TB) {
	t.Helper()
	var last string
	t.Cleanup(func() {
		if t.Failed() && last != "" {
			t.Log("not whole: ", last)
		}
	})
	testkit.Wait(t, deadline, "the cluster to be whole", func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		for _, s := range c.servers() {
			out, err := c.Mica(ctx, s, "cluster", "status")
			if err != nil || !strings.Contains(out, "3 of 3 voters are reachable") ||
				!strings.Contains(out, fmt.Sprintf("%d of %d hosts are up", c.Spec.Hosts, c.Spec.Hosts)) {
				last = fmt.Sprint(s, ": ", out, err)
				return false
			}
			if _, err := c.call(ctx, s, "DescribeKeyPairs"); err != nil {
				last = fmt.Sprint(s, ": ", err)
				return false
			}
		}
		last = ""
		return true
	})
}
