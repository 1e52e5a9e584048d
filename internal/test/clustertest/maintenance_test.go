package clustertest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/maintenance"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/internal/upkeep/upkeeptest"
)

// site is a cluster whose machines restart a crashed Mica, and reboot when they are told to.
type site struct {
	*Cluster
	files   upkeeptest.Root // of the hooks and the reboot commands
	crashes int
	tend    func() // further duties of the machines; may be nil
}

// The hook records its run, waits while the file hold exists, and fails if the file broken exists.
const hook = `#!/bin/sh
cd "${0%/*}"; echo "${0##*/}" >> events
while [ -e hold ]; do sleep 0.05; done
if [ -e broken ]; then echo the mirror is down; exit 1; fi
`

func newSite(c *Cluster, hosts ...string) *site {
	s := &site{Cluster: c, files: upkeeptest.Root(filepath.Join(c.dir, "site"))}
	for _, name := range hosts {
		s.files.Write(c.t, "hook-"+name, hook)
		reboot := fmt.Sprintf("cd %s; echo reboot-%s >> events; touch reboot-%[2]s", s.files, name)
		c.migratingHost(name, "Haswell", "--maintenance-hook", s.files.Path("hook-"+name), "--reboot-command", reboot)
	}
	return s
}

func (s *site) supervise() {
	for _, p := range s.all {
		if os.Remove(s.files.Path("reboot-"+p.Name)) == nil {
			p.Kill()
			require.NoError(s.t, os.RemoveAll(filepath.Join(s.dir, p.Name, "run")))
			p.Up()
		}
		if p.running != nil && p.running.Exited() {
			s.crashes++
			p.Up()
		}
	}
	if s.tend != nil {
		s.tend()
	}
}

// await keeps the machines going until the newest job meets a condition.
func (s *site) await(what string, ok func(maintenance.Job) bool) (j maintenance.Job) {
	s.t.Helper()
	testkit.Wait(s.t, 2*patience, what, func() bool {
		s.supervise()
		var all []maintenance.Job
		if out, _ := s.live().CLI("cluster", "job", "list", "--json"); json.Unmarshal([]byte(out), &all) != nil || len(all) == 0 {
			return false
		}
		if all[0].Progress != j.Progress {
			s.t.Log(all[0].Progress)
		}
		if j = all[0]; !ok(j) && !j.Ended.IsZero() {
			s.t.Fatalf("the job has ended before %s: %+v", what, j)
		}
		return ok(j)
	})
	return j
}

// ends waits until the newest job has succeeded, or has failed with a text.
func (s *site) ends(failure string) maintenance.Job {
	s.t.Helper()
	return s.await("its end with "+failure, func(j maintenance.Job) bool {
		return (failure == "" && j.State == model.JobSucceeded) || (failure != "" && j.State == model.JobFailed && strings.Contains(j.Error, failure))
	})
}

func (s *site) reaches(progress string) {
	s.t.Helper()
	s.await(progress, func(j maintenance.Job) bool { return strings.Contains(j.Progress, progress) })
}

// says runs a command once, and checks its output together with its error.
func (s *site) says(command string, wants ...string) {
	s.t.Helper()
	out, err := s.live().CLI(strings.Fields(command)...)
	for _, want := range wants {
		if !strings.Contains(fmt.Sprint(out, " ", err), want) {
			s.t.Fatalf("mica %s does not say %q:\n%s\n%v", command, want, out, err)
		}
	}
}

func (s *site) wantEvents(want string) {
	s.t.Helper()
	if got := strings.Join(strings.Fields(s.files.Read("events")), " "); got != want {
		s.t.Errorf("the machines did %q, want %q", got, want)
	}
	s.files.Write(s.t, "events", "")
}

// launchPair puts two instances on h1. The second has an instance store, so it cannot migrate.
func (s *site) launchPair() (mobile, tied string) {
	api := s.live()
	api.MustCLI("host", "cordon", "h2")
	image := s.image(api)
	mobile, tied = api.Launch(image)[0], api.Launch(image, "InstanceType", "m5d.large")[0]
	s.running(mobile)
	s.running(tied)
	api.MustCLI("host", "uncordon", "h2")
	return mobile, tied
}

func (s *site) launchTime(id string) string {
	return harness.Member(s.live().Must("DescribeInstances", "InstanceId.1", id), "launchTime")
}

func (s *site) events(id string) string {
	return harness.Member(s.live().Must("DescribeInstanceStatus", "InstanceId.1", id), "eventsSet")
}

func TestMaintenance(t *testing.T) {
	t.Parallel()
	s := newSite(Start(t, 1, 0), "h1", "h2")
	mobile, tied := s.launchPair()
	launched := s.launchTime(mobile)

	s.says("host drain h1 --dry-run", mobile+" of account "+account+" to h2", tied+" of account "+account+", and erase its instance store")
	s.says("host maintain --all", mobile+" of account "+account+" to h1", "add --allow-stop", "nothing was changed")
	s.says("host show h1", ": up since", mobile, tied)

	s.says("host maintain h1 --notice 15d --dry-run", "14 days")
	s.live().MustCLI("quota", "set", account, "vcpus-standard=3")
	s.says("host maintain h1 --allow-stop", tied+" would stay stopped", "nothing was changed")
	s.live().MustCLI("quota", "set", account, "vcpus-standard=4")

	// A stop is announced, and canceling withdraws it.
	s.says("host maintain h1 --allow-stop --notice 1h --wait=false", "Started")
	s.reaches("the stop of " + tied + " is announced")
	if !strings.Contains(s.events(tied), "instance-stop") || s.events(mobile) != "" {
		t.Errorf("the events are %q and %q", s.events(tied), s.events(mobile))
	}
	s.says("host maintain h2", "is in progress")
	s.says("host drain h1", "is being maintained")
	s.says("host cordon h1", "is being maintained")
	s.says("cluster job cancel", "Canceled")
	s.ends("canceled")
	s.says("host show h1", ": up since", tied)
	if s.events(tied) != "" {
		t.Errorf("after canceling, the events are %q", s.events(tied))
	}

	// A failing hook ends the job, and keeps the host out of service.
	s.files.Write(t, "broken", "")
	s.says("host maintain --all --reboot --allow-stop --notice 0s", "the mirror is down", "h1 stays cordoned, with 1 instance stopped")
	s.says("host show h1", "in maintenance")
	s.wantEvents("hook-h1")

	// The next job starts that instance. A cancellation during the hook lets it finish the host.
	require.NoError(t, os.Rename(s.files.Path("broken"), s.files.Path("hold")))
	s.says("host maintain --all --reboot --wait=false", "Started")
	s.reaches("h1: Running the hook")
	s.says("cluster job cancel", "ends after the current machine")
	require.NoError(t, os.Remove(s.files.Path("hold")))
	s.ends("canceled")
	s.says("cluster job wait", "h1: started "+tied, "h1: done")
	s.wantEvents("hook-h1 reboot-h1")

	s.live().MustCLI("host", "cordon", "h2")
	s.says("host maintain h2", "has succeeded")
	s.says("host show h2", ": cordoned")
	if !s.live().Shows(mobile, "running") || s.launchTime(mobile) != launched {
		t.Errorf("%s was stopped", mobile)
	}
}

// killAtEachStep makes a leader die whenever it has committed a step, while the returned file exists.
func killAtEachStep(t *testing.T) (armed string) {
	armed = filepath.Join(t.TempDir(), "armed")
	t.Setenv("MICA_FAILPOINT", "job.step@"+armed)
	return armed
}

func (s *site) killLeader() {
	leader, _ := s.Leader()
	leader.Kill()
	leader.Up()
}

func TestMaintenanceSurvivesTheLeader(t *testing.T) {
	testkit.Long(t, testkit.GroupMigration)
	armed := killAtEachStep(t)
	s := newSite(Start(t, 3, 0), "h1", "h2")
	mobile, tied := s.launchPair()
	launched := s.launchTime(mobile)

	s.files.Write(t, "hold", "")
	require.NoError(t, os.WriteFile(armed, nil, 0o600))
	t.Log(s.live().CLI("host", "maintain", "h1", "h2", "--reboot", "--allow-stop", "--notice", "0s", "--wait=false")) // the answer can be lost
	s.await("the hook", func(maintenance.Job) bool { return s.files.Read("events") != "" })
	s.killLeader()
	require.NoError(t, os.Remove(s.files.Path("hold")))

	j := s.ends("")
	s.await("a crash for each step", func(maintenance.Job) bool { return s.crashes >= j.Steps-1 })
	s.wantEvents("hook-h1 reboot-h1 hook-h2 reboot-h2")
	s.supervise()
	s.Settled()
	s.says("host show h1", ": up since", mobile, tied)
	s.says("host show h2", ": up since")
	s.running(tied)
	if s.launchTime(mobile) != launched {
		t.Errorf("%s was stopped: %q", mobile, j.Log)
	}
}
