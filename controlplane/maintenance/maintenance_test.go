package maintenance

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/upkeep"
	"github.com/micacloud/mica/proto/agentpb"
)

// bench has the machines host-1 to host-3, which are hosts and servers. Their tasks succeed at once. clustertest has real processes.
type bench struct {
	*Service
	t       *testing.T
	user    *servicetest.Caller
	servers []Server
	doctor  string // its JSON

	mu     sync.Mutex
	tasks  []string
	onTask func(upkeep.Task)
}

func newBench(t *testing.T) *bench {
	b := &bench{t: t, user: servicetest.NewCaller(t, "ec2"), doctor: "[]", onTask: func(upkeep.Task) {}}
	for _, id := range []string{"host-1", "host-2", "host-3"} {
		b.servers = append(b.servers, Server{ID: id, Name: id, Leader: id == "host-2", Voter: true, Healthy: true})
		b.user.Update(func(tx *store.Tx) error {
			h := *store.Hosts.Get(tx, "host-1")
			h.ID, h.Name, h.Migration, h.MemoryMiB, h.Accel, h.Repository = id, id, id+":7446", 6<<10, "kvm", "repository-"+id
			return store.Hosts.Put(tx, &h)
		})
	}
	b.Service = New(Config{
		DB: b.user.DB, Env: b.user.Env, Command: b.command, AskServer: b.answer, Servers: func() []Server { return b.servers },
		SaveState: func(context.Context) (string, error) { return "a file", nil },
	})
	return b
}

func (b *bench) answer(_ context.Context, id string, in upkeep.Request) (upkeep.Reply, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if in.Task != "" {
		b.tasks = append(b.tasks, fmt.Sprint(in.Task, " ", id))
		b.onTask(in.Task)
	}
	return upkeep.Reply{Status: upkeep.Status{Process: id, Arch: "amd64", Package: "1", Hook: "hook"}, Outcome: upkeep.Outcome{Done: true}}, nil
}

func (b *bench) command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error) {
	if c.GetDiagnose() != nil {
		return &agentpb.Reply{Data: []byte(b.doctor)}, nil
	}
	var in upkeep.Request
	decodeErr := json.Unmarshal(c.GetUpkeep(), &in)
	out, _ := b.answer(ctx, host, in)
	data, err := json.Marshal(out)
	return &agentpb.Reply{Data: data}, errors.Join(decodeErr, err)
}

func (b *bench) change(id string, change func(*model.Host)) {
	b.user.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, id)
		change(&h)
		return store.Hosts.Put(tx, &h)
	})
}

// launch runs an instance on host-1.
func (b *bench) launch(kind string) string {
	closeOthers := func(on bool) {
		b.user.Update(func(tx *store.Tx) error {
			return errors.Join(lifecycle.Cordon(tx, "host-2", on), lifecycle.Cordon(tx, "host-3", on))
		})
	}
	closeOthers(true)
	defer closeOthers(false)
	id := b.user.Do(`RunInstances {"ImageId": %q, "InstanceType": %q, "MinCount": 1, "MaxCount": 1}`, servicetest.Image, kind).Get("Instances.0.InstanceId")
	b.user.Update(func(tx *store.Tx) error {
		return lifecycle.ReportBoot(tx, "host-1", lifecycle.BootReport{Instance: id, Epoch: 1, Phase: model.PhaseRunning, Guarded: true})
	})
	return id
}

// migrations does the work of the drain's loop and of the hosts. With a reason, each migration fails.
func (b *bench) migrations(failure string) {
	for range 4 {
		b.user.Update(func(tx *store.Tx) error {
			did, err := lifecycle.Evacuate(tx, "host-1", b.Placement)
			for _, id := range did.Moving {
				report := lifecycle.BootReport{Instance: id, Epoch: 1, Phase: model.PhaseReleased, Cause: model.EndMoved}
				if failure != "" {
					report = lifecycle.BootReport{Instance: id, Epoch: 1, Phase: model.PhaseRunning, AbortedEpoch: lifecycle.IncomingMigration(tx, id).Epoch, AbortReason: failure}
				}
				err = errors.Join(err, lifecycle.ReportBoot(tx, "host-1", report))
			}
			return err
		})
	}
}

// shows runs the newest job for ten minutes, and checks where it is then.
func (b *bench) shows(state model.JobState, want string) {
	b.t.Helper()
	for range 60 {
		_, err := b.Loops()[0].Do(b.t.Context(), b.DB, b.Jobs(b.DB.Stale())[0].ID, time.Now())
		require.NoError(b.t, err)
		time.Sleep(10 * time.Second)
	}
	if j := b.Jobs(b.DB.Stale())[0]; j.State != state || !strings.Contains(j.Progress+j.Error, want) {
		b.t.Fatalf("%+v, want %s with %q", j, state, want)
	}
}

func (b *bench) maintain() error {
	_, err := b.Maintain(b.t.Context(), Request{Hosts: []string{"host-1"}, Reboot: true})
	return err
}

func (b *bench) did(want ...string) {
	b.t.Helper()
	if !slices.Equal(b.tasks, want) {
		b.t.Errorf("the tasks were %q, want %q", b.tasks, want)
	}
}

func (b *bench) ceph(s cephcluster.Status, essential bool) {
	s.Ready, s.Members = true, []cephcluster.MemberStatus{{Host: "host-1", Name: "host-1", Monitor: "up", Essential: essential}}
	text, err := json.Marshal(s)
	require.NoError(b.t, err)
	b.user.Update(func(tx *store.Tx) error { return store.Ceph.Put(tx, &model.Ceph{ID: model.CephID, Status: text}) })
}

func run(t *testing.T, name string, test func(*bench)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { test(newBench(t)) }) })
}

func TestObstacles(t *testing.T) {
	for want, cause := range map[string]func(*bench){
		"no quorum without it": func(b *bench) { b.servers[2].Healthy = false },
		"host-3 is down":       func(b *bench) { b.change("host-3", func(h *model.Host) { h.Up = false }) },
		"Ceph needs this host": func(b *bench) { b.ceph(cephcluster.Status{}, true) },
		"would fence": func(b *bench) {
			b.launch("t3.nano")
			b.servers = b.servers[:1]
		},
	} {
		run(t, want, func(b *bench) {
			cause(b)
			before := b.DB.Stale().Version()
			if err := b.maintain(); !strings.Contains(fmt.Sprint(err), want) || b.DB.Stale().Version() != before {
				b.t.Errorf("%v", err)
			}
		})
	}
}

// Each other host has room for one of three instances.
func TestThePlanIsWhatTheDrainDoes(t *testing.T) {
	b := newBench(t)
	b.change("host-1", func(h *model.Host) { h.MemoryMiB = 64 << 10 })
	for range 3 {
		b.launch("t3.medium")
	}
	plans, err := b.Plan(t.Context(), Request{All: true})
	require.NoError(t, err)
	if plans[2].Name != "host-2" || len(plans[1].Instances) != 1 || !strings.Contains(fmt.Sprint(plans[0].Obstacles), "1 instance cannot migrate") {
		t.Errorf("%+v", plans)
	}

	b.migrations("")
	for _, d := range plans[0].Instances {
		i := store.Instances.Get(b.DB.Stale(), d.Instance)
		if on := lifecycle.Boot(b.DB.Stale(), i).Host; d.Stops() != (i.Desired == model.WantStopped) || (!d.Stops() && on != d.To) {
			t.Errorf("the plan was %+v, and the instance is to be %s on %s", d, i.Desired, on)
		}
	}
}

func TestMaintenance(t *testing.T) {
	run(t, "a failed migration stops nothing, and the next job tries again", func(b *bench) {
		id := b.launch("t3.nano")
		require.NoError(b.t, b.maintain())
		b.shows(model.JobRunning, "1 left")
		b.migrations("no wire")
		b.shows(model.JobFailed, "no wire")
		if v := b.DB.Stale(); store.Instances.Get(v, id).Desired != model.WantRunning || store.Hosts.Get(v, "host-1").Cordoned {
			b.t.Fatal("the instance was stopped, or its host stays cordoned")
		}

		require.NoError(b.t, b.maintain())
		b.shows(model.JobRunning, "1 left")
		b.migrations("")
		b.shows(model.JobSucceeded, "")
		b.did("hook host-1", "reboot host-1")
	})

	run(t, "a server fails during the hook", func(b *bench) {
		b.onTask = func(task upkeep.Task) { b.servers[2].Healthy = task != upkeep.Hook }
		require.NoError(b.t, b.maintain())
		b.shows(model.JobRunning, "no quorum")
		b.user.Update(func(tx *store.Tx) error { return lifecycle.Cordon(tx, "host-1", false) })
		b.servers[2].Healthy = true
		b.shows(model.JobFailed, "was uncordoned")
		b.did("hook host-1")
	})

	run(t, "Ceph and a loading volume need the host", func(b *bench) {
		b.ceph(cephcluster.Status{}, false)
		b.user.Update(func(tx *store.Tx) error {
			return errors.Join(store.Snapshots.Put(tx, &model.Snapshot{ID: "snap-1", Repository: "repository-host-1"}),
				store.Volumes.Put(tx, &model.Volume{ID: "vol-1", Host: "host-2", SnapshotID: "snap-1", Loading: true, Restore: model.RestoreFetching}))
		})
		require.NoError(b.t, b.maintain())
		b.shows(model.JobRunning, "vol-1 on another host is still loading")
		b.user.Update(func(tx *store.Tx) error { return store.Volumes.Delete(tx, "vol-1") })
		b.shows(model.JobRunning, "Ceph has not yet confirmed")
		b.did()
		b.ceph(cephcluster.Status{Draining: "host-1", MayStop: true}, false)
		b.shows(model.JobSucceeded, "")
	})

	run(t, "the accounts' API does not show the job", func(b *bench) {
		require.NoError(b.t, b.maintain())
		root := b.user.Root(servicetest.Operator, servicetest.Region)
		root.Do("jobs:ListJobs {}").Want("Jobs.0.JobId", "")
		root.Refused("ResourceNotFoundException", `jobs:CancelJob {"JobId": %q}`, b.Jobs(b.DB.Stale())[0].ID)
	})
}

func TestADamagedHostStaysCordoned(t *testing.T) {
	for want, damage := range map[string]func(*bench){
		`"libvirt" fails`: func(b *bench) {
			b.doctor = `[{"name": "clock", "status": "FAIL"}, {"name": "libvirt", "status": "FAIL"}]`
		},
		"has lost KVM": func(b *bench) { b.change("host-1", func(h *model.Host) { h.Accel = "tcg" }) },
		"pool fast": func(b *bench) {
			b.change("host-1", func(h *model.Host) { h.Pools = []model.StoragePool{{Name: "fast", Problem: "not mounted"}} })
		},
	} {
		run(t, want, func(b *bench) {
			b.doctor = `[{"name": "clock", "status": "FAIL"}]`
			b.change("host-1", func(h *model.Host) { h.Pools = []model.StoragePool{{Name: "fast"}} })
			b.onTask = func(upkeep.Task) { damage(b) }

			for range 2 { // the second job must not take the damage for the usual state
				_, err := b.Maintain(b.t.Context(), Request{All: true})
				require.NoError(b.t, err)
				b.shows(model.JobFailed, want)
			}
			b.did("hook host-1", "hook host-1")
			if !store.Hosts.Get(b.DB.Stale(), "host-1").Cordoned {
				b.t.Error("the host was uncordoned")
			}
		})
	}
}

func TestAnUpgradeFollowsACompleteBackup(t *testing.T) {
	in := UpgradeRequest{Packages: []upkeep.Package{{Digest: "d", Version: "2", Arch: "amd64"}}}
	prepared := []string{"prepare host-3", "prepare host-2", "prepare host-1"}

	for _, state := range []model.BackupState{model.BackupComplete, model.BackupIncomplete} {
		run(t, string(state), func(b *bench) {
			b.servers = []Server{b.servers[1], {ID: "host-3", Healthy: true}}
			b.user.Update(func(tx *store.Tx) error {
				return errors.Join(store.Backups.Put(tx, &model.Backup{ID: "old", State: model.BackupComplete, Begun: tx.Now().Add(-time.Hour)}),
					store.BackupPlans.Put(tx, &model.BackupPlan{ID: model.BackupPlanID, Enabled: true, Place: "/backups", Repository: "backups", Access: model.AccessOwner}))
			})
			_, err := b.Upgrade(b.t.Context(), in)
			require.NoError(b.t, err)
			b.shows(model.JobRunning, "Backing up")

			b.user.Update(func(tx *store.Tx) error {
				return store.Backups.Put(tx, &model.Backup{ID: "new", State: state, Begun: tx.Now()})
			})
			if state == model.BackupIncomplete {
				b.shows(model.JobFailed, "--state-only")
				b.did(prepared...)
				return
			}
			b.shows(model.JobSucceeded, "")
			b.did(append(prepared, "install host-3", "install host-2", "install host-1")...)
		})
	}
}
