package backup

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	repo "github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestABackupIsReadBackAndBelongsToTheOperator(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		_, root, data := c.addInstance(c.firstHost().ID)
		digest := c.addImage()
		b := c.on(Settings{})
		wantState(t, b, model.BackupComplete)
		c.wantProblem("")
		x, y := c.snapshotIn(b, root), c.snapshotIn(b, data)
		if x.Moment == "" || x.Moment != y.Moment || x.Verified.IsZero() || !slices.Equal(b.Images, []string{digest}) {
			t.Errorf("the backup is %+v with %+v and %+v", b, x, y)
		}
		err := c.update(t.Context(), "test", func(tx *store.Tx) error {
			_, err := c.ec2(t.Context(), tx, account, "DeleteSnapshot", &gen.DeleteSnapshotRequest{SnapshotId: &x.ID})
			return err
		})
		wantError(t, err, "belongs to the operator's backup")
	})
}

func TestErrorsOfEarlierReleasesAreRecognized(t *testing.T) {
	if !lasting(repo.ErrFull) || !lasting(repo.ErrForeign) || lasting(repo.ErrAbsent) {
		t.Error("the texts of the repository's errors have changed")
	}
	if !lasting(fmt.Errorf("save: %w", &agentpb.Error{Code: agentpb.CodeRepositoryFull, Message: "no room"})) {
		t.Error("a code is not recognized without the former text")
	}
}

func TestAHostThatWasDownLearnsTheRepository(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addVolume(c.firstHost().ID)
		late := c.addHost(zoneA)
		volume := c.addVolume(late)
		c.setUp(late, false)
		wantState(t, c.on(Settings{}), model.BackupRunning)
		c.pass(patience)
		wantState(t, newestFirst(c.db.Stale())[0], model.BackupIncomplete)
		c.wantProblem(volume + ": host " + late + " is down")

		c.setUp(late, true)
		b := c.backUp()
		wantState(t, b, model.BackupComplete)
		if c.files("main")[c.snapshotIn(b, volume).ID+"/manifest"] == "" {
			t.Error("the host's snapshot is not at the place")
		}
		c.wantProblem("")
	})
}

func TestARepositoryHasOneOwner(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addVolume(c.firstHost().ID)
		c.on(Settings{Keep: 1})
		before, want := c.files("main"), maps.Clone(c.disks)

		other := newCloud(t, c.dir, store.NewMemory(), nil)
		other.addHost(zoneA)
		wantError(t, other.On(t.Context(), Settings{Place: c.place("main")}), "--take-over")
		c.must(os.Remove(c.place("main/mica-owner.json"))) // as in a repository of an earlier release
		wantError(t, other.On(t.Context(), Settings{Place: c.place("main")}), "--take-over")

		other.on(Settings{TakeOver: true, Keep: 1})
		for range hourlyKept + 2 {
			other.backUp()
		}
		c.wantProblem("another cloud owns")
		wantState(t, c.backUp(), model.BackupFailed)
		after := c.files("main")
		for name, content := range before {
			if name != "mica-owner.json" && after[name] != content {
				t.Errorf("%s of the first cloud was changed or deleted", name)
			}
		}
		n, _ := c.restored(c.source(), RestoreOptions{})
		n.addHost(zoneA)
		n.wantDisks(want)
	})
}

func TestBackupsExpire(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		host := c.firstHost().ID
		kept, deleted, failing := c.addVolume(host), c.addVolume(host), c.addVolume(host)
		digest := c.addImage()
		first := c.on(Settings{Keep: 2})
		gone := c.snapshotIn(first, deleted).ID
		c.change(func(tx *store.Tx) error {
			image := store.ImagesByDigest.First(tx, digest)
			return errors.Join(lifecycle.DeleteVolume(tx, store.Volumes.Get(tx, deleted)), store.Images.Delete(tx, image.ID))
		})
		c.backUp()
		lastComplete := c.backUp()
		c.failing[failing] = "the disk cannot be read"
		for range hourlyKept + 2 {
			c.write(kept, 0)
			wantState(t, c.backUp(), model.BackupIncomplete)
		}
		all := newestFirst(c.db.Stale())
		if len(all) != 4 || all[2].ID != lastComplete.ID {
			t.Errorf("%d backups are kept, want two incomplete and two complete ones", len(all))
		}
		states := 0
		for name := range c.files("main") {
			if strings.HasPrefix(name, gone) || strings.Contains(name, digest) || strings.Contains(name, first.ID) {
				t.Errorf("%s has not expired", name)
			}
			if strings.HasPrefix(name, "mica-state/") {
				states++
			}
		}
		if states != hourlyKept+len(all) {
			t.Errorf("the repository has %d states, want %d", states, hourlyKept+len(all))
		}
		if _, err := c.Verify(t.Context(), "all"); err != nil {
			t.Error(err)
		}
	})
}

func TestVerificationFindsDamageAndTheNextBackupHealsIt(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		volume, digest := c.addVolume(c.firstHost().ID), c.addImage()
		first := c.on(Settings{VerifyDays: 1})
		c.write(volume, 0)
		second := c.backUp()
		c.flip("main", c.snapshotIn(first, volume).ID, "b/0000/0001") // both backups have this block
		c.flip("main", c.source().Key.ImageFolder(digest), "b/0000/0000")
		c.must(c.editPlan(t.Context(), "test", func(p *model.BackupPlan) { p.Due = time.Now().Add(30 * time.Hour) }))

		c.jump(25 * time.Hour)
		for _, b := range []*model.Backup{first, second} {
			if c.snapshotIn(b, volume).Damage == "" || ViewOf(c.db.Stale(), store.Backups.Get(c.db.Stale(), b.ID)).State != "damaged" {
				t.Errorf("the damage of %s was not found", b.ID)
			}
		}
		healed := newestFirst(c.db.Stale())[0]
		if healed.ID == second.ID {
			t.Fatal("no backup followed the damage")
		}
		c.backUp()
		if _, err := c.Verify(t.Context(), ""); err != nil {
			t.Error(err)
		}
		c.wantProblem("")
	})
}

func TestABlockThatIsGoneIsNoticedByTheNextBackup(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		volume := c.addVolume(c.firstHost().ID)
		first := c.on(Settings{})
		c.must(os.Remove(c.place("main/" + c.snapshotIn(first, volume).ID + "/b/0000/0001")))
		second := c.backUp()
		wantState(t, second, model.BackupComplete)
		if x := c.snapshotIn(second, volume); x.Parent != "" {
			t.Errorf("the second backup builds on %s", x.Parent)
		}
		c.wantProblem(first.ID + " is damaged")
	})
}

func TestFailureIsLoud(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		_, root, _ := c.addInstance(c.firstHost().ID)
		c.on(Settings{})
		before := c.files("main")
		events, stop := c.events.Watch()
		defer stop()
		c.write(root, 0)
		c.failing[root] = repo.ErrFull.Error()
		wantState(t, c.backUp(), model.BackupFailed)
		c.wantProblem("is full")
		for name := range c.files("main") {
			if before[name] == "" && !strings.HasPrefix(name, "mica-state/") {
				t.Errorf("the failed backup left %s", name)
			}
		}
		got := map[string]float64{}
		c.Gauges(func(name, _ string, value float64, _ ...string) { got[name] = value })
		if got["backup_problems"] != 1 || got["backup_failures"] != 1 || got["backup_interval_seconds"] == 0 {
			t.Errorf("the metrics are %v", got)
		}

		delete(c.failing, root)
		c.jump(retryAfter)
		c.wantProblem("")
		var states []string
		for len(events) > 0 {
			for _, e := range <-events {
				var detail struct{ State string }
				if e.Source == "mica.backup" && json.Unmarshal([]byte(e.Detail), &detail) == nil {
					states = append(states, detail.State)
				}
			}
		}
		if !slices.Equal(states, []string{"failing", "ok"}) {
			t.Errorf("the events said %q", states)
		}
		if got := strings.Join(c.Problems(c.db.Stale(), time.Now().AddDate(0, 0, 15)), "\n"); !strings.Contains(got, "late") || !strings.Contains(got, "not verified") {
			t.Errorf("two weeks later the problems are %q", got)
		}
	})
}

func TestTheBackupDiskIsReplaced(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		volume := c.addVolume(c.firstHost().ID)
		first := c.on(Settings{})
		c.must(errors.Join(os.Rename(c.place("main"), c.place("dead")), os.Mkdir(c.place("main"), 0o700)))
		c.wantProblem("is it mounted")
		wantError(t, c.On(t.Context(), Settings{Place: c.place("main") + "/"}), "--replace")
		if files := c.files("main"); len(files) > 0 {
			t.Fatalf("%d files were written to the empty mount point", len(files))
		}
		wantState(t, c.on(Settings{Replace: true}), model.BackupComplete)
		if state, _ := c.snapshotIn(first, volume).Shown(); state != model.SnapshotError || ViewOf(c.db.Stale(), first).State != "lost" {
			t.Errorf("the lost backup is shown as %s", state)
		}

		c.on(Settings{Place: c.place("dead")}) // it was only unplugged
		if out, err := c.Verify(t.Context(), "all"); err != nil || len(out.Backups) != 3 {
			t.Errorf("%+v, %v; want all three backups", out, err)
		}
	})
}

func TestTheCopyFollowsAndRestores(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		volume, digest := c.addVolume(c.firstHost().ID), c.addImage()
		first := c.on(Settings{Keep: 1})
		old := c.snapshotIn(first, volume).ID
		wantError(t, c.CopyTo(t.Context(), Settings{Place: c.place("main")}), "Choose an empty location")
		c.must(c.CopyTo(t.Context(), Settings{Place: c.place("second")}))
		c.flip("second", old, "b/0000/0001")
		c.write(volume, 0)
		c.jump(8 * 24 * time.Hour) // the copy is read again, and its damaged block replaced
		c.wantProblem("")
		if main, second := c.files("main"), c.files("second"); main[old+"/b/0000/0001"] != second[old+"/b/0000/0001"] {
			t.Error("the copy's damaged block was not replaced")
		}
		c.write(volume, 0)
		c.write(volume, 1)
		c.backUp()
		c.backUp()
		for name := range c.files("second") {
			if strings.HasPrefix(name, old) {
				t.Errorf("%s has not expired in the copy", name)
			}
		}

		src := c.source()
		c.stop()
		c.must(os.RemoveAll(src.Place))
		src.Place = c.place("second")
		n, _ := c.restored(src, RestoreOptions{})
		n.addHost(zoneA)
		n.wantDisks(c.disks)
		if string(n.images[digest]) != string(c.images[digest]) {
			t.Error("the image did not come back")
		}
		wantState(t, n.backUp(), model.BackupComplete)
	})
}

func TestANewLeaderContinuesABackup(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addInstance(c.firstHost().ID)
		c.must(c.On(t.Context(), Settings{Place: c.place("main")}))
		for range 5 {
			c.stop()
			c.work()
			c.start()
		}
		all := newestFirst(c.db.Stale())
		wantState(t, all[0], model.BackupComplete)
		if len(all) != 1 || len(snapshotsOf(c.db.Stale(), all[0].ID)) != 2 {
			t.Errorf("there are %d backups", len(all))
		}
	})
}

func TestSettingsThatAreOmittedStay(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		wantError(t, c.On(t.Context(), Settings{Place: c.place("main"), Hours: 5}), "interval must be 1, 2, 3")
		c.on(Settings{Hours: 6, At: "01:30", Keep: 3})
		c.on(Settings{Keep: 4})
		p := Plan(c.db.Stale())
		if p.Hours != 6 || p.Keep != 4 || p.Due.Format("15:04") != "01:30" || nextDue(p, p.Due).Format("15:04") != "07:30" {
			t.Errorf("the plan is %+v", p)
		}
	})
}

func TestABriefOutageIsNotAnnounced(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.on(Settings{})
		c.must(os.Rename(c.place("main"), c.place("unmounted")))
		c.jump(time.Minute)
		c.wantProblem("was not found")
		if len(Plan(c.db.Stale()).Problems) > 0 {
			t.Error("the outage was announced at once")
		}
		c.pass(settleTime)
		if len(Plan(c.db.Stale()).Problems) == 0 {
			t.Error("the outage was never announced")
		}
		c.must(os.Rename(c.place("unmounted"), c.place("main")))
		c.pass(time.Minute)
		if len(Plan(c.db.Stale()).Problems) > 0 {
			t.Errorf("the problems %q stay", Plan(c.db.Stale()).Problems)
		}
	})
}

func TestAnAccountsSnapshotDoesNotBuildOnDamage(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		volume := c.addVolume(c.firstHost().ID)
		first := c.on(Settings{})
		c.backUp()
		c.flip("main", c.snapshotIn(first, volume).ID, "b/0000/0001")
		_, err := c.Verify(t.Context(), first.ID)
		wantError(t, err, "b/0000/0001 in the repository is damaged")
		c.change(func(tx *store.Tx) error {
			s, err := lifecycle.BeginSnapshot(tx, store.Volumes.Get(tx, volume), model.Snapshot{Owned: account})
			if err == nil && s.Parent != "" {
				t.Errorf("the snapshot builds on %s, which shares the damaged block", s.Parent)
			}
			return err
		})
	})
}
