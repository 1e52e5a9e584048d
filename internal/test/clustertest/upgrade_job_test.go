package clustertest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/cluster"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

// usePackage restarts each process from its own installation of a package, and does for it what systemd would.
func (s *site) usePackage(file string) map[*Process]upkeeptest.Root {
	roots, starts := map[*Process]upkeeptest.Root{}, map[*Process]int{}
	for _, p := range s.all {
		roots[p] = upkeeptest.New(s.t, file)
		p.service, p.env = roots[p].Path("usr/bin/mica"), roots[p].Env()
		p.Stop()
		p.Up()
	}

	s.tend = func() {
		for p, root := range roots {
			if _, err := os.Stat(root.Path("restart")); err == nil {
				p.Stop()
				p.Up()
				defer os.Remove(root.Path("restart"))
			}
			if pid := fmt.Sprint(p.running.Pid()); root.Read("MainPID") != pid {
				starts[p]++
				root.Write(s.t, "MainPID", pid)
				root.Write(s.t, "NRestarts.new", fmt.Sprint(starts[p]))
				require.NoError(s.t, os.Rename(root.Path("NRestarts.new"), root.Path("NRestarts")))
			}
		}
	}
	s.tend()
	return roots
}

// TestUpgradeSurvivesTheLeader installs packages with the real dpkg. TestMaintenanceUnderSystemd has the real systemd.
//
//testrun:takes 4m
//testrun:covers controlplane/maintenance internal/upkeep
func TestUpgradeSurvivesTheLeader(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	armed := killAtEachStep(t)
	s := newSite(Start(t, 3, 0), "h1")
	id := s.launch()
	launched := s.launchTime(id)
	broken, good := upkeeptest.Build(t, "2", "/bin/false"), upkeeptest.Build(t, "3", s.bin)
	s.says("cluster upgrade --to "+good, "upgrade it by hand", "nothing was changed")

	roots := s.usePackage(upkeeptest.Build(t, "1", s.bin))
	allRun := func(version string) {
		t.Helper()
		for p, root := range roots {
			exe, _ := os.Readlink(fmt.Sprintf("/proc/%d/exe", p.running.Pid()))
			if root.Version(t) != version+" installed" || exe != p.service {
				t.Fatalf("%s has %s and runs %s, want version %s", p.Name, root.Version(t), exe, version)
			}
		}
	}

	s.prints("This is a dry run", "cluster", "upgrade", "--to", broken, "--dry-run")
	s.says("cluster upgrade --wait=false --to "+broken, "Started")
	t.Log(s.ends("The previous package was put back").Error)
	allRun("1")

	t.Log(s.prints("This is a dry run", "cluster", "upgrade", "--to", good, "--dry-run"))
	s.crashes = 0
	require.NoError(t, os.WriteFile(armed, nil, 0o600))
	s.says("cluster upgrade --wait=false --to "+good, "Started")
	s.reaches("h1: Installing: waiting")
	s.killLeader()
	j := s.ends("")
	if s.crashes < j.Steps-1 || !slices.Contains(j.Log, "h1: runs 3") {
		t.Errorf("after %d crashes: %+v", s.crashes, j)
	}

	require.NoError(t, os.Remove(armed))
	s.supervise()
	s.Wait("all machines", func(o *cluster.Overview) bool { return o.Answer == 3 && o.Up == 1 })
	allRun("3")
	s.prints("There is nothing to install", "cluster", "upgrade", "--to", good)
	s.running(id)
	if s.launchTime(id) != launched {
		t.Errorf("%s was stopped", id)
	}

	// The saved state contains the job. A cloud that is restored from it must not upgrade itself again.
	for _, p := range s.all {
		p.Kill()
	}
	restored := s.Server("restored")
	restored.hasKeysOf(t, s.Servers[0])
	restored.MustCLI("cluster", "restore", strings.Fields(j.Log[0])[4], "--cluster-listen", restored.Address)
	restored.Up()
	s.Servers, s.tend = []*Process{restored}, nil
	s.ends("restored")
	s.running(id)
}
