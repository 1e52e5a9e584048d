package backup

import (
	"bytes"
	"errors"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/backupkey"
)

func TestARestoreWaitsForEachZoneAndTerminatesNothing(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		a := c.firstHost().ID
		b := c.addHost(zoneB)
		c.change(func(tx *store.Tx) error { return edit(tx, store.Hosts, b, func(h *model.Host) { h.Storage = "nfs" }) })
		inA, _, _ := c.addInstance(a)
		inB, _, _ := c.addInstance(b)
		stopped, _, _ := c.addInstance(b)
		c.stopInstance(stopped)
		c.addVolume(a)
		c.on(Settings{})
		c.stop()

		n, plan := c.restored(c.source(), RestoreOptions{})
		if len(plan.Volumes) != 7 || len(plan.Lost)+len(plan.Unsaved)+len(plan.Warnings) > 0 {
			t.Errorf("the plan is %+v", plan)
		}
		c.must(os.Rename(c.place("main"), c.place("unmounted")))
		first := n.addHost(zoneA)
		n.jump(time.Hour)
		if p := n.Progress(); p.Done || p.InstancesLeft != 2 || !strings.Contains(strings.Join(p.Waiting, "\n"), "was not found") {
			t.Errorf("without the disk the progress is %+v", p)
		}
		n.change(func(tx *store.Tx) error { _, err := lifecycle.Settle(tx, inB); return err }) // as the control loop does
		if n.state(inB) != "pending" {
			t.Errorf("an hour later the instance is %s", n.state(inB))
		}
		c.must(os.Rename(c.place("unmounted"), c.place("main")))
		n.pass(time.Minute)
		if p := n.Progress(); p.InstancesLeft != 1 || p.VolumesLeft != 4 || !slices.Contains(p.Waiting, "no host in "+zoneB+" can access the backups") {
			t.Errorf("with one zone the progress is %+v", p)
		}
		second := n.addHost(zoneB)
		n.wantDisks(c.disks)
		for id, host := range map[string]string{inA: first, inB: second} {
			if b := lifecycle.Boot(n.db.Stale(), store.Instances.Get(n.db.Stale(), id)); b.Host != host || b.IsFirst() {
				t.Errorf("%s starts as %+v", id, b)
			}
		}
		if n.state(stopped) != "stopped" {
			t.Errorf("the stopped instance is %s", n.state(stopped))
		}
	})
}

func TestARestoreAvoidsDamage(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		_, root, data := c.addInstance(c.firstHost().ID)
		alone := c.addVolume(c.firstHost().ID)
		c.on(Settings{})
		want := maps.Clone(c.disks)
		for _, v := range []string{root, data, alone} {
			c.write(v, 0)
		}
		second := c.backUp()
		want[alone] = c.disks[alone]

		// A newer snapshot of the account's is in the saved state, and then deleted.
		var manual *model.Snapshot
		c.write(alone, 1)
		c.change(func(tx *store.Tx) (err error) {
			manual, err = lifecycle.BeginSnapshot(tx, store.Volumes.Get(tx, alone), model.Snapshot{Owned: account})
			return err
		})
		c.pass(2 * time.Second)
		c.must(c.saveHourly(t.Context()))
		c.pass(2 * time.Second)
		c.must(c.saveHourly(t.Context()))
		c.stop()
		c.must(os.RemoveAll(c.place("main/" + manual.ID)))
		c.flip("main", c.snapshotIn(second, data).ID, "b/0000/0000")
		_, states, err := c.source().States(t.Context())
		c.must(err)
		c.must(os.Truncate(c.place("main/mica-state/"+states[0].Name), 100))

		n, plan := c.restored(c.source(), RestoreOptions{})
		if plan.State != states[1] || len(plan.Warnings) < 3 || len(plan.Lost) > 0 {
			t.Errorf("the plan is %+v", plan)
		}
		n.addHost(zoneA)
		n.wantDisks(want) // the root volume is from the first backup too: one moment
		if state, _ := store.Snapshots.Get(n.db.Stale(), manual.ID).Shown(); state != model.SnapshotError {
			t.Errorf("the deleted snapshot is shown as %s", state)
		}
	})
}

func TestWhatCannotComeBackIsNamed(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		host := c.firstHost().ID
		instance, root, data := c.addInstance(host)
		b := c.on(Settings{})
		unsaved := c.addVolume(host)
		c.must(c.saveHourly(t.Context()))
		c.stop()
		c.must(os.RemoveAll(c.place("main/" + c.snapshotIn(b, root).ID)))

		src := c.source()
		src.Key = backupkey.New()
		_, err := src.Plan(t.Context())
		wantError(t, err, "cannot be decrypted with this key")
		n, plan := c.restored(c.source(), RestoreOptions{})
		if len(plan.Lost) != 1 || !strings.HasPrefix(plan.Lost[0], root) || len(plan.Unsaved) != 1 || !strings.HasPrefix(plan.Unsaved[0], unsaved) {
			t.Errorf("lost are %q and unsaved %q", plan.Lost, plan.Unsaved)
		}
		n.addHost(zoneA)
		n.wantDisks(map[string][]byte{data: c.disks[data]})
		if v := store.Volumes.Get(n.db.Stale(), root); n.state(instance) != "stopped" || v.State != model.VolumeError || len(n.Progress().Missing) != 2 {
			t.Errorf("the instance is %s, and its root volume %+v", n.state(instance), v)
		}
	})
}

func TestAnEarlierBackupIsChosenAndLaterOnesStayWhole(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		volume := c.addVolume(c.firstHost().ID)
		c.on(Settings{Keep: 2})
		then, want := time.Now(), maps.Clone(c.disks)
		c.write(volume, 0)
		later := c.backUp()
		c.stop()

		src := c.source()
		src.At = then
		n, _ := c.restored(src, RestoreOptions{})
		n.addHost(zoneA)
		n.wantDisks(want)
		n.write(volume, 1)
		n.backUp() // the first backup expires, and its second block is still the later one's
		if out, err := n.Verify(t.Context(), later.ID); err != nil || out.Snapshots != 1 {
			t.Errorf("%+v, %v", out, err)
		}
	})
}

func TestARestoredCloudLeavesALiveOneAlone(t *testing.T) {
	for name, o := range map[string]RestoreOptions{"trial": {Trial: true}, "without saying so": {}} {
		t.Run(name, func(t *testing.T) {
			simulated(t, func(t *testing.T, c *cloud) {
				c.addInstance(c.firstHost().ID)
				c.change(func(tx *store.Tx) error {
					return store.ProblemTargets.Put(tx, &model.ProblemTarget{Target: "https://hook.invalid/"})
				})
				b := c.on(Settings{Keep: 1})
				n, _ := c.restored(c.source(), o)
				if silent := store.ProblemTargets.Len(n.db.Stale()) == 0; silent != o.Trial {
					t.Error("a restored cloud must keep the targets for problems, unless it is a trial")
				}
				c.pass(time.Second)
				c.must(c.saveHourly(t.Context()))
				c.stop()
				before := c.files("main")
				n.addHost(zoneA)
				n.wantDisks(c.disks)
				n.change(func(tx *store.Tx) error { return lifecycle.DeleteSnapshot(tx, snapshotsOf(tx, b.ID)[0]) })
				n.jump(48 * time.Hour)
				wantError(t, n.On(t.Context(), Settings{}), "--take-over")
				if !maps.Equal(before, c.files("main")) {
					t.Error("the restored cloud changed the repository")
				}
				if !o.Trial {
					n.wantProblem("another cloud still writes")
				}
			})
		})
	}
}

func TestARestoredCloudResumesBackupsWhenTheOriginalIsSilent(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addVolume(c.firstHost().ID)
		first := c.on(Settings{})
		c.stop()
		n, _ := c.restored(c.source(), RestoreOptions{})
		n.addHost(zoneA)
		n.wantDisks(c.disks)
		n.jump(takeOverAfter)
		if all := newestFirst(n.db.Stale()); len(all) != 2 || all[1].ID != first.ID || !good(Plan(n.db.Stale()), all[0]) || !good(Plan(n.db.Stale()), all[1]) {
			t.Errorf("the backups are %+v", all)
		}
		n.wantProblem("")
		c.wantProblem("another cloud owns")
	})
}

func (c *cloud) restore(in Request) (out *Restored, err error) {
	err = c.during(func() (err error) { out, err = c.Restore(c.t.Context(), in); return err })
	c.pass(5 * time.Second)
	return out, err
}

func TestAnInstanceIsRestoredInPlace(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		host := c.firstHost().ID
		instance, root, data := c.addInstance(host)
		first := c.on(Settings{})
		want := maps.Clone(c.disks)
		c.write(root, 0)
		c.write(data, 0)
		c.backUp()
		c.write(data, 1)
		present := c.disks[data]

		in := Request{ID: instance, From: first.ID, InPlace: true}
		_, err := c.restore(in)
		wantError(t, err, "Stop it first")
		c.stopInstance(instance)
		c.failing[data] = "no room"
		_, err = c.restore(in)
		wantError(t, err, "nothing was changed")
		delete(c.failing, data)
		out, err := c.restore(in)
		c.must(err)
		c.wantDisks(want)
		if kept := store.Snapshots.Get(c.db.Stale(), out.Volumes[1].Replaced); !bytes.Equal(c.read(host, kept), present) || kept.Owned != account {
			t.Error("the replaced content was not kept")
		}
	})
}

func TestARestoreInPlaceNamesVolumesThatItLeaves(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		instance, _, _ := c.addInstance(c.firstHost().ID)
		c.on(Settings{})
		c.stopInstance(instance)
		later := c.addVolume(c.firstHost().ID)
		c.change(func(tx *store.Tx) error {
			_, err := lifecycle.AttachVolume(tx, store.Volumes.Get(tx, later), store.Instances.Get(tx, instance), "/dev/sdg")
			return err
		})

		out, err := c.restore(Request{ID: instance, InPlace: true, DryRun: true})
		c.must(err)
		if len(out.Notes) != 1 || !strings.HasPrefix(out.Notes[0], later+" at /dev/sdg was attached after the backup") {
			t.Errorf("the notes are %q", out.Notes)
		}
	})
}

func TestAnEjectedCDDoesNotPreventARestoreInPlace(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		instance, root, cd := c.addInstance(c.firstHost().ID)
		c.change(func(tx *store.Tx) error {
			return edit(tx, store.Volumes, cd, func(v *model.Volume) { v.Device = model.CDDevices[0] })
		})
		c.on(Settings{})
		want := maps.Clone(c.disks)
		c.stopInstance(instance)
		in := Request{ID: instance, InPlace: true, Discard: true}
		out, err := c.restore(in)
		c.must(err)
		c.wantDisks(want)
		if len(out.Volumes) != 2 {
			t.Errorf("with the CD in its drive: %+v", out)
		}

		c.change(func(tx *store.Tx) error {
			return errors.Join(lifecycle.DetachVolume(tx, store.Volumes.Get(tx, cd), false), lifecycle.DeleteVolume(tx, store.Volumes.Get(tx, cd)))
		})
		c.write(root, 0)
		out, err = c.restore(in)
		c.must(err)
		if len(out.Volumes) != 1 || len(out.Notes) != 1 || !bytes.Equal(c.disks[root], want[root]) {
			t.Errorf("without the CD: %+v", out)
		}
	})
}

func TestADeletedVolumeIsRestoredAsACopy(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		volume := c.addVolume(c.firstHost().ID)
		first := c.on(Settings{})
		want := c.disks[volume]
		c.write(volume, 0)
		c.flip("main", c.snapshotIn(c.backUp(), volume).ID, "b/0000/0000")
		c.change(func(tx *store.Tx) error { return lifecycle.DeleteVolume(tx, store.Volumes.Get(tx, volume)) })
		c.pass(time.Second)

		_, err := c.restore(Request{ID: volume, InPlace: true})
		wantError(t, err, "was deleted")
		_, err = c.restore(Request{ID: volume, At: first.Begun.Add(-time.Second)})
		wantError(t, err, "No matching backup")
		_, err = c.restore(Request{ID: volume, DryRun: true})
		c.must(err)
		c.wantDisks(nil)
		out, err := c.restore(Request{ID: volume})
		c.must(err)
		if out.Backup != first.ID || len(out.Notes) != 1 {
			t.Errorf("the damaged backup was not skipped: %+v", out)
		}
		c.wantDisks(map[string][]byte{out.Volumes[0].Volume: want})
	})
}

func TestAnInstanceThatCannotStartIsReportedAndItsVolumesLoad(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		instance, _, _ := c.addInstance(c.firstHost().ID)
		c.on(Settings{})
		c.stop()
		n, _ := c.restored(c.source(), RestoreOptions{})
		host := n.addHost(zoneA)
		n.must(n.await(t.Context(), func(v store.View) (bool, error) { return len(awaiting(v)) == 0, nil }))
		for epoch := int64(2); n.state(instance) == "running"; epoch++ { // it is tried ten times
			if waiting := strings.Join(n.Progress().Waiting, ""); epoch == 3 && !strings.Contains(waiting, "no UEFI firmware") {
				t.Errorf("after the first failure the restore waits for %q", waiting)
			}
			n.change(func(tx *store.Tx) error {
				why := model.Reason{Code: "Server.InternalError", Message: "no UEFI firmware"}
				return lifecycle.ReportBoot(tx, host, lifecycle.BootReport{Instance: instance, Epoch: epoch, Phase: model.PhaseReleased, Cause: model.EndFailed, Reason: why})
			})
		}
		time.Sleep(2 * time.Second)
		synctest.Wait()
		n.wantDisks(c.disks)
		if missing := strings.Join(n.Progress().Missing, ""); n.state(instance) != "stopped" || !strings.Contains(missing, "no UEFI firmware") {
			t.Errorf("the instance is %s, and missing is %q", n.state(instance), missing)
		}
	})
}

func TestARepositoryWithADamagedIDRestores(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		c.addVolume(c.firstHost().ID)
		c.on(Settings{})
		c.stop()
		c.must(os.Truncate(c.place("main/mica-repository.json"), 5))
		_, err := c.source().Plan(t.Context())
		wantError(t, err, "into that file")
		advice := err.Error()[strings.Index(err.Error(), "{") : strings.Index(err.Error(), "}")+1]
		c.must(os.WriteFile(c.place("main/mica-repository.json"), []byte(advice), 0o600))
		n, _ := c.restored(c.source(), RestoreOptions{})
		n.addHost(zoneA)
		n.wantDisks(c.disks)
	})
}

func TestAVolumeWhoseKeyWasDeletedHoldsNothingUp(t *testing.T) {
	simulated(t, func(t *testing.T, c *cloud) {
		kept, erased := c.addVolume(c.firstHost().ID), c.addVolume(c.firstHost().ID)
		first := c.on(Settings{})
		c.change(func(tx *store.Tx) error {
			const gone = "arn:aws:kms:eu-central-1:111111111111:key/deleted"
			return errors.Join(edit(tx, store.Volumes, erased, func(v *model.Volume) { v.KMSKey = gone }),
				edit(tx, store.Snapshots, c.snapshotIn(first, erased).ID, func(s *model.Snapshot) { s.KMSKey = gone }))
		})
		wantState(t, c.backUp(), model.BackupComplete)
		if _, err := c.Verify(t.Context(), "all"); err != nil {
			t.Error(err)
		}
		c.stop()
		n, plan := c.restored(c.source(), RestoreOptions{})
		n.addHost(zoneA)
		n.wantDisks(map[string][]byte{kept: c.disks[kept]})
		if !strings.Contains(strings.Join(plan.Warnings, ""), "KMS key was deleted") {
			t.Errorf("the warnings are %q", plan.Warnings)
		}
	})
}
