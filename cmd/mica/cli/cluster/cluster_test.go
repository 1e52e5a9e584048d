package cluster

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
)

// The leader is upgraded after the servers that follow it, and hosts after all servers.
func TestWhatIsUpgradedNext(t *testing.T) {
	u := cluster.Upgrade{InForce: 1, Known: 2, Servers: []cluster.Seen{
		{ID: "s1", Version: "1", Leader: true}, {ID: "gone", Version: "1", Removed: true}, {ID: "s2", Version: "1"},
	}, Hosts: []cluster.HostProgram{{ID: "h1", Version: "1"}, {ID: "away"}}}
	next := func(want string) {
		t.Helper()
		var out strings.Builder
		nextUpgrade(&out, &u, "2")
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q is not about %q", out.String(), want)
		}
	}
	next("next: s2 ")
	u.Servers[2].Version = "2"
	next("next: s1 ")
	u.Servers[0].Version = "2"
	next("next: host h1 ")
	u.Hosts[0].Version = "2"
	u.Waits = []string{"s3 has not said"}
	next("cannot be finished yet: s3")
	u.Waits, u.Finishes = nil, time.Now()
	next("can roll back until")
	u.InForce = 2
	next("finished")
}

func TestBackupFile(t *testing.T) {
	dir, now := t.TempDir(), time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	for path, want := range map[string]string{
		dir:                     filepath.Join(dir, "mica-20260102T030405Z.backup"),
		filepath.Join(dir, "x"): filepath.Join(dir, "x"),
	} {
		if got := backupFile(path, now); got != want {
			t.Errorf("%s: %s", path, got)
		}
	}
	if _, err := newestBackup(dir); err == nil {
		t.Error("an empty folder has a backup")
	}
	for _, name := range []string{
		"mica-20260102T030405Z.backup", "mica-20251231T235959Z.backup", "mica-20270101T000000Z.backup.part", "notes",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}
	for _, path := range []string{dir, filepath.Join(dir, "mica-20260102T030405Z.backup")} {
		if got, err := newestBackup(path); err != nil || got != filepath.Join(dir, "mica-20260102T030405Z.backup") {
			t.Errorf("of %s: %s, %v", path, got, err)
		}
	}
}

// A server that was removed is told so, and not to recover the cluster on its own.
func TestARemovedServerIsNotToldToRecover(t *testing.T) {
	o := cluster.Overview{Answered: "server-1", Voters: 3, Answer: 1, Servers: []cluster.Seen{
		{ID: "server-1", Voter: true, Healthy: true}, {ID: "server-2", Voter: true, Err: "no answer"},
		{ID: "server-3", Voter: true, Err: "no answer"},
	}}
	if err := headless(&o); err == nil || !strings.Contains(err.Error(), "mica cluster recover") {
		t.Errorf("with silent servers: %v", err)
	}
	o.Servers[2].Err = "remote error: tls: bad certificate"
	if err := headless(&o); err == nil || !strings.Contains(err.Error(), "was removed") ||
		strings.Contains(err.Error(), "recover") {
		t.Errorf("refused by another: %v", err)
	}
}
