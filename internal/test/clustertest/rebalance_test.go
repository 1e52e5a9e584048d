package clustertest

import (
	"encoding/base64"
	"encoding/json"
	"net"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/testkit"
)

// migratingHost starts a simulated host of 4 CPUs in zone a, which can migrate guests.
func (c *Cluster) migratingHost(name, processor string, flags ...string) {
	c.t.Helper()
	_, port, _ := net.SplitHostPort(testkit.FreeAddress(c.t))
	a := c.Agent(name, "--join", c.live().Address, "--token", c.Token("agent"), "--zone", "a", "--host-name", name,
		"--sim-vcpus", "4", "--sim-cpu-models", processor, "--underlay", "127.0.0.1", "--migration-port", port)
	a.args = append(a.args, flags...)
	a.Up()
	c.Agents = append(c.Agents, a)
	c.Wait(name+" to be up", func(o *cluster.Overview) bool { return o.Up == len(c.Agents) })
}

// prints waits until a command's output, or its error, contains a text.
func (c *Cluster) prints(want string, args ...string) (out string) {
	c.t.Helper()
	defer func() {
		if !strings.Contains(out, want) {
			c.t.Logf("the last output was:\n%s", out)
		}
	}()
	testkit.Wait(c.t, 3*patience, "mica "+strings.Join(args, " ")+" to print "+want, func() bool {
		text, err := c.live().CLI(args...)
		out = text
		if err != nil {
			out += err.Error()
		}
		return strings.Contains(out, want)
	})
	return out
}

// TestCPUModelOfMixedHosts adds an older host to a zone. The running guest keeps its processor and cannot move there,
// until it is stopped and started.
func TestCPUModelOfMixedHosts(t *testing.T) {
	t.Parallel()
	c := Start(t, 1, 0)
	s := c.Servers[0]
	c.migratingHost("new", "Icelake-Server")
	c.prints("new guests get the host's own processor", "host", "show", "new")
	id := c.launch()
	c.migratingHost("old", "Haswell")
	c.prints("new guests get Haswell", "host", "show", "new")
	t.Log(c.prints("Host old limits guests to x86-64-v3", "host", "list"))
	c.prints("Host old limits guests to x86-64-v3", "doctor", "--json")
	c.prints("stop and start the instance to give it the zone's CPU model Haswell", "instance", "migrate", id, "--to", "old")

	s.Must("StopInstances", "InstanceId.1", id)
	c.prints(": stopped", "explain", "instance", id)
	s.Must("StartInstances", "InstanceId.1", id)
	c.running(id)
	t.Log(s.MustCLI("host", "cpu-model", "set", region+"a", "Nehalem", "--feature", "aes"))
	s.MustCLI("host", "drain", "new", "--wait")
	c.running(id)
	c.prints(id, "host", "show", "old")
	var e struct {
		OnHost struct{ Domain struct{ Definition string } }
	}
	if err := json.Unmarshal([]byte(s.MustCLI("explain", "instance", id, "--json")), &e); err != nil ||
		!strings.Contains(e.OnHost.Domain.Definition, `"Name": "Haswell"`) {
		t.Errorf("the migrated guest does not have the model that it booted with: %v\n%s", err, e.OnHost.Domain.Definition)
	}

	s.MustCLI("host", "cpu-model", "set", region+"a", "auto")
	c.migratingHost("weak", "qemu64")
	if out := c.prints("Host weak is left out", "host", "cpu-model", "list"); !strings.Contains(out, "Haswell with") {
		t.Errorf("a weak host changed the zone's model:\n%s", out)
	}
}

// TestRebalancingSurvivesTheLeader kills the leader between turning rebalancing on and the move, and the next one after it.
func TestRebalancingSurvivesTheLeader(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	c := Start(t, 3, 0)
	c.migratingHost("busy", "Haswell")
	s := c.Servers[0]
	ids := s.Launch(c.image(s), "MinCount", "2", "MaxCount", "2",
		"UserData", base64.StdEncoding.EncodeToString([]byte("#mica-sim-load cpu=95 memory=50")))
	s.Must("CreateTags", "ResourceId.1", min(ids[0], ids[1]), "Tag.1.Key", "mica:rebalance", "Tag.1.Value", "off")
	moves := max(ids[0], ids[1]) // of equal guests, the first would move
	c.migratingHost("idle", "Haswell")
	t.Log(c.prints("Would move "+moves+" from busy to idle", "rebalance", "plan", "--period", "30s"))
	c.prints("No instance was moved", "rebalance", "status")
	c.prints("from 20 to 99", "rebalance", "on", "--cpu", "100")

	s.MustCLI("host", "cordon", "idle")
	s.MustCLI("rebalance", "on", "--period", "30s")
	c.prints("busy is overloaded, and no guest can be moved", "doctor", "--json")
	for _, step := range []func(){
		func() {
			c.prints("Rebalancing is on", "rebalance", "status")
			c.live().MustCLI("host", "uncordon", "idle")
			t.Log(c.prints("Rebalancing moved "+moves, "rebalance", "status"))
		},
		func() { c.prints("busy used 95% of its CPU", "explain", "instance", moves) },
	} {
		leader, _ := c.Leader()
		leader.Kill()
		step()
		leader.Up()
		leader.Ready()
		c.Settled()
	}
	c.prints(moves, "host", "show", "idle")
	testkit.Wait(t, 3*patience, "both hosts to be below the thresholds", func() bool {
		out, _ := c.live().CLI("rebalance", "plan")
		return strings.Count(out, "below the thresholds") == 2
	})
	var r adminapi.Rebalancing
	if err := json.Unmarshal([]byte(c.live().MustCLI("rebalance", "status", "--json")), &r); err != nil || len(r.Moves) != 1 {
		t.Errorf("%+v, %v", r, err)
	}
}
