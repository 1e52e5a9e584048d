package ceph

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

// rotating returns a working cluster whose operator has just asked for keys of a type. Only host a has daemons that need them.
func rotating(keyType KeyType) *cluster {
	c := &cluster{World: World{Hosts: map[string]Host{}, Nodes: map[string]Node{}}}
	c.add("a", "1")
	c.add("b", "2")
	c.add("c", "3")
	c.settle()

	c.editKeys("a", func(k *NodeKeys) { k.Daemons = map[string]Generation{"osd.0": 0, "mds.a": 0, "mon.a": 0} })
	c.NextKeys = Keys{Generation: 1, Type: keyType, Secrets: map[string]string{AdminEntity: "new"}}

	return c
}

func (c *cluster) editKeys(name string, edit func(*NodeKeys)) {
	node := c.Nodes[name]
	edit(&node.Keys)
	c.Nodes[name] = node
}

func TestRotationPlans(t *testing.T) {
	const (
		daemons = "import-keys, rotate-key mon.a, rotate-key osd.0, rotate-key mds.a, upgrade-tickets, "
		mounts  = "remount a, remount b, remount c"
	)

	for _, test := range []struct {
		reason string
		change func(*cluster)
		steps  string
		says   string // a part of the waits or the advice; empty if the rotation ends
	}{{
		reason: "the daemons come before the tickets, and the old keys go last",
		change: func(*cluster) {},
		steps:  daemons + mounts + ", remove-old-keys",
	}, {
		reason: "with the old type, the monitors keep their key",
		change: func(c *cluster) { c.NextKeys.Type = AES },
		steps:  "import-keys, rotate-key osd.0, rotate-key mds.a, " + mounts + ", remove-old-keys",
	}, {
		reason: "a running guest keeps the old key valid",
		change: func(c *cluster) { c.editKeys("b", func(k *NodeKeys) { k.OldClients = []string{"i-1"} }) },
		steps:  daemons + mounts,
		says:   "used on b by i-1",
	}, {
		reason: "a guest keeps its open UEFI variables",
		change: func(c *cluster) { c.editKeys("b", func(k *NodeKeys) { k.MountUsers = []string{"i-1"} }) },
		steps:  daemons + "remount a, remount c",
		says:   "CephFS on b keeps its old key",
	}, {
		reason: "a silent host may have guests",
		change: func(c *cluster) { delete(c.Nodes, "c") },
		steps:  "import-keys",
		says:   "waiting for c",
	}, {
		reason: "no monitor may miss the monitors' new key",
		change: func(c *cluster) { c.Report.Monitors["c"] = false },
		says:   "all monitors are in the quorum",
	}, {
		reason: "no daemon stops while copies are missing",
		change: func(c *cluster) { c.fail("2") },
		steps:  "import-keys",
		says:   "all data has three copies",
	}, {
		reason: "no daemon stops while another host may stop",
		change: func(c *cluster) { c.Hosts["b"] = Host{Draining: true} },
		steps:  "set-noout b, import-keys",
		says:   "b is uncordoned",
	}, {
		reason: "a daemon that a crash has left stopped does not wait for itself",
		change: func(c *cluster) {
			c.fail("1")
			c.editKeys("a", func(k *NodeKeys) { k.Interrupted = "osd.0" })
		},
		steps: "import-keys, rotate-key osd.0",
		says:  "all data has three copies",
	}} {
		c := rotating(AES256K)
		test.change(c)
		p := Preview(c.Layout, &c.World)

		var steps []string
		for _, s := range p.Steps {
			if s.Daemon != "" {
				s.Member = s.Daemon
			}
			steps = append(steps, strings.TrimSpace(string(s.Op)+" "+s.Member))
		}

		got, says := strings.Join(steps, ", "), strings.Join(append(p.Waits, p.Advice...), "; ")
		ended := !p.Layout.Rotating && !p.Layout.NextKeys.AreStored()
		if got != test.steps || !strings.Contains(says, test.says) || ended != (test.says == "") {
			t.Errorf("%s:\n got %s (%s)\nwant %s (%s)", test.reason, got, says, test.steps, test.says)
		}
	}
}

// If the leader or the agent crashes after the import, no keyring has the administrator's key, and no member can read a report.
func TestImportIsRepeatedWithoutAReport(t *testing.T) {
	c := rotating(AES)
	c.Report, c.Via = nil, ""

	var hosts []string
	for _, s := range Next(c.Layout, c.World).Steps {
		hosts = append(hosts, string(s.Op)+" "+s.On)
	}

	if want := []string{"import-keys a", "import-keys b", "import-keys c"}; !slices.Equal(hosts, want) {
		t.Errorf("got %q, want %q", hosts, want)
	}
}

// The file is an excerpt of `ceph report` in a new cluster.
func TestReportHasTheKeyTypes(t *testing.T) {
	text, err := os.ReadFile("testdata/report-20.2.4-keys.json")
	require.NoError(t, err)

	r, err := ParseReport(text)
	require.NoError(t, err)

	if !slices.Equal(r.KeyTypes, []KeyType{AES256K}) || r.TicketType != AES256K || r.OSDVersions[2] != "20.2.4" {
		t.Errorf("got %+v", r)
	}
}
