package ceph

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

type cluster struct {
	Layout
	World
}

func (c *cluster) add(name, disk string) {
	if c.Member(name) == nil {
		c.Members, c.Hosts[name], c.Nodes[name] = append(c.Members, Member{Name: name}), Host{}, Node{}
	}
	m := c.Member(name)
	m.Disks = append(m.Disks, Disk{UUID: disk, State: Adding, Device: Device{Node: disk}})
}

func (c *cluster) fail(disk string) {
	osd := c.Report.OSDs[disk]
	osd.Up, c.Report.Clean = false, 0
	c.Report.OSDs[disk] = osd
}

func (c *cluster) lose(name string) {
	m := c.Member(name)
	m.Leaving, m.Lost, m.Disks[0].State, c.Report.Monitors[name] = true, true, Lost, false
	c.fail(m.Disks[0].UUID)
	delete(c.Nodes, name)
}

func (c *cluster) settle() (steps, waits string) {
	p := Preview(c.Layout, &c.World)
	var all []string
	for _, s := range p.Steps {
		all = append(all, strings.TrimSpace(string(s.Op)+" "+s.Member+s.Disk.Node))
	}
	c.Layout = p.Layout
	return strings.Join(all, ", "), strings.Join(p.Waits, "; ")
}

func (c *cluster) dissolve() {
	for n := range c.Members {
		c.Dissolving, c.Members[n].Leaving = true, true
	}
}

func TestPlans(t *testing.T) {
	for _, test := range []struct {
		reason       string
		change       func(*cluster)
		steps, waits string
	}{
		{"a host with local volumes only stores", func(c *cluster) { c.add("d", "4"); c.Hosts["d"] = Host{HasVolumes: true} }, "create-osd d4", ""},
		{"a replacement comes first", func(c *cluster) { c.Members[0].Disks[0].State = Leaving; c.add("a", "4") },
			"create-osd a4, drain-osd a1, purge-osd a1, release-disk a1", ""},
		{"a disk stays while copies are missing", func(c *cluster) { c.Members[0].Disks[0].State = Leaving; c.add("a", "4"); c.fail("2") },
			"create-osd a4, drain-osd a1", "copying the data"},
		{"a lost host needs no new copies", func(c *cluster) { c.lose("c") }, "remove-monitor c, purge-osd c3", ""},
		{"a lost disk may have the last copy", func(c *cluster) { c.lose("c"); c.Report.Active = 0 }, "remove-monitor c", "last copy"},
		{"a lost host is cleaned up if it returns", func(c *cluster) {
			node := c.Nodes["c"]
			c.lose("c")
			c.settle()
			c.Nodes["c"], c.Hosts["c"] = node, Host{Cordoned: true}
		}, "stop-serving c, leave c", ""},
		{"a working monitor leaves after its successor has joined", func(c *cluster) {
			c.add("d", "4")
			c.settle()
			c.Members[2].Leaving, c.Members[2].Disks[0].State, c.Hosts["c"] = true, Leaving, Host{Cordoned: true}
		}, "start-monitor d, drain-osd c3, purge-osd c3, release-disk c3, remove-monitor c, start-services d, stop-serving c, leave c", ""},
		{"a disk is erased only once", func(c *cluster) { delete(c.Report.OSDs, "1"); clear(c.Nodes["a"].Disks) }, "", ""},
		{"no quorum never creates a second cluster", func(c *cluster) { c.Report, c.Nodes["a"] = nil, Node{} }, "", "quorum"},
		{"the operator's own OSDs and flags stay", func(c *cluster) { c.Report.OSDs["own"], c.Report.NoOut["a"] = OSD{}, true }, "", ""},
		{"noout ends with the drain", func(c *cluster) { c.Hosts["b"] = Host{Draining: true}; c.settle(); c.Hosts["b"] = Host{} }, "unset-noout b", ""},
		{"a volume keeps the cluster", func(c *cluster) { c.dissolve(); c.Hosts["b"] = Host{HasVolumes: true} }, "stop-serving a, stop-serving c", "volumes"},
		{"a silent host keeps the cluster", func(c *cluster) { c.dissolve(); delete(c.Nodes, "b") }, "stop-serving a, stop-serving c", "waiting for b"},
		{"an empty cluster is removed", (*cluster).dissolve, "stop-serving a, stop-serving b, stop-serving c, leave a, leave b, leave c", ""},
	} {
		c := &cluster{World: World{Hosts: map[string]Host{}, Nodes: map[string]Node{}}}
		c.add("a", "1")
		c.add("b", "2")
		c.settle()
		if c.Ready {
			t.Fatal("two hosts have pools")
		}
		c.add("c", "3")
		const setup = "start-monitor c, create-osd c3, create-pools, start-services a, start-services b, start-services c, serve a, serve b, serve c"
		if steps, waits := c.settle(); steps != setup || waits != "" {
			t.Fatalf("the third host: %s; %s", steps, waits)
		}

		test.change(c)
		if steps, waits := c.settle(); steps != test.steps || !strings.Contains(waits, test.waits) || (test.waits == "" && waits != "") {
			t.Errorf("%s:\n got %s (%s)\nwant %s (%s)", test.reason, steps, waits, test.steps, test.waits)
		}
	}
}

// Running clusters have these keys, so their derivation can never change.
func TestKeysAreStable(t *testing.T) {
	l := Layout{Secret: []byte("secret")}
	g, _, err := l.Gateways()
	require.NoError(t, err)
	if got := fmt.Sprintf("%s %s %.8x", l.Key("client.admin"), g.Secret, sha256.Sum256(g.Certificate)); got != "AQAAAAAAAAAAABAAk3XOBOZEJYPBwYlputKPvg== 20b5aa22e63c2f821b6bbdf22c27f600ecb8a04c aef404d5805f5fb7" {
		t.Error(got)
	}
}
