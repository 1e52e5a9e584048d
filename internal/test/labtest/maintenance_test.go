package labtest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestMaintenanceKeepsConnections reboots three hosts with local disks in turn. Each is also a server, so one of them is the leader.
//
//testrun:takes 5m
func TestMaintenanceKeepsConnections(t *testing.T) {
	testkit.Long(t, testkit.GroupMigration)
	need(t)
	dir, hosts := t.TempDir(), []string{"h1", "h2", "h3"}
	hook := fmt.Sprintf("#!/bin/sh\necho $(hostname):$(pgrep -c -f 'guest=mica-i-') >> %s/hooks\n", dir)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "hook"), []byte(hook), 0o755))

	c := new(cluster)
	t.Cleanup(func() { require.NoError(t, c.end()) })
	err := c.raiseEmpty(t, len(hosts), time.Minute, func(s *lab.Spec) {
		s.Shared, s.Witness, s.Servers, s.NodeFlags = false, true, 1, map[string][]string{}
		for _, h := range hosts {
			s.NodeFlags[h] = []string{"--maintenance-hook", filepath.Join(dir, "hook"), "--reboot-command", "touch " + filepath.Join(dir, h)}
		}
	})
	c.logsOf(t)
	require.NoError(t, err)
	require.NoError(t, c.populate(t))

	var streams []*stream
	for _, g := range c.Guests {
		streams = append(streams, echo(t, g.Address))
	}
	plan, err := c.Mica(t.Context(), "s1", "host", "maintain", "--all", "--reboot", "--wait=false")
	t.Log(plan)
	require.NoError(t, err)

	var job maintenance.Job
	var reboots []string
	testkit.Wait(t, 3*deadline, "the maintenance", func() bool {
		for _, h := range hosts {
			if os.Remove(filepath.Join(dir, h)) == nil {
				reboots = append(reboots, h+":0")
				require.NoError(t, c.PowerOff(t.Context(), h))
				require.NoError(t, c.PowerOn(t.Context(), h))
			}
		}
		for _, s := range streams {
			require.NoError(t, s.say())
		}

		var all []maintenance.Job
		if out, _ := c.Mica(t.Context(), "s1", "cluster", "job", "list", "--json"); json.Unmarshal([]byte(out), &all) == nil {
			if all[0].Progress != job.Progress {
				t.Log(all[0].Progress)
			}
			job = all[0]
		}
		return !job.Ended.IsZero()
	})

	hooks, _ := os.ReadFile(filepath.Join(dir, "hooks"))
	if job.Error != "" || len(reboots) != len(hosts) || !slices.Equal(strings.Fields(string(hooks)), reboots) {
		t.Errorf("%+v\nThe hooks counted these guests: %q. The reboots were %q.", job, hooks, reboots)
	}
	for n, s := range streams {
		require.NoError(t, s.say())
		c.onlyVolume(t, c.Guests[n].ID)
	}
}
