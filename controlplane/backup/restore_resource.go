package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
)

// Request asks for one instance, volume or file system from a backup.
type Request struct {
	// ID names it. It may have been deleted.
	ID string `json:"id"`
	// From names a backup, and At asks for the newest backup up to a time. Without either the newest is taken.
	From string    `json:"from,omitempty"`
	At   time.Time `json:"at,omitzero"`
	// InPlace replaces the content of the existing volumes. Otherwise a copy with new ids is made.
	InPlace bool `json:"in_place,omitempty"`
	// Discard omits the snapshots that keep the replaced content.
	Discard bool `json:"discard,omitempty"`
	// Zone is for a volume's copy. Empty is the original's.
	Zone   string `json:"zone,omitempty"`
	DryRun bool   `json:"dry_run,omitempty"`
}

// Restored is the outcome of a Request.
type Restored struct {
	Backup   string        `json:"backup"`
	Made     time.Time     `json:"made"`
	Instance string        `json:"instance,omitempty"` // the copy, or the instance that was restored in place
	Volumes  []RestoredOne `json:"volumes"`
	Notes    []string      `json:"notes,omitempty"`
}

// RestoredOne is one volume of a Restored. For a file system, all fields except Snapshot are file system IDs.
type RestoredOne struct {
	Original string `json:"original"`
	Snapshot string `json:"snapshot"`
	Volume   string `json:"volume,omitempty"`   // the volume that now has the content
	Replaced string `json:"replaced,omitempty"` // the snapshot of what the volume held before
}

// source is a backup's data for an instance or a volume.
type source struct {
	then      store.View // the state that was saved with the backup
	instance  *model.Instance
	volumes   []*model.Volume   // as they were then, the root first
	snapshots []*model.Snapshot // one for each volume
}

// Restore brings one instance or volume back. It reads the snapshots before it changes anything, and returns when the
// volumes can be used.
func (s *Service) Restore(ctx context.Context, in Request) (*Restored, error) {
	if !ids.Valid(ids.Instance, in.ID) && !ids.Valid(ids.Volume, in.ID) && !ids.Valid(ids.FileSystem, in.ID) {
		return nil, apierr.New("InvalidRequest", "%q is not the ID of an instance, a volume or a file system.", in.ID)
	}
	out := new(Restored)
	src, err := s.findSource(ctx, in, out)
	if err != nil {
		return nil, err
	}
	if src.snapshots[0].FileSystem != "" {
		return out, s.restoreFileSystem(ctx, in, src, out)
	}
	if in.InPlace && src.instance != nil {
		omitEjected(s.DB.Stale(), src, out)
		noteUnsaved(s.DB.Stale(), src, out)
	}
	for n, v := range src.volumes {
		out.Volumes = append(out.Volumes, RestoredOne{Original: v.ID, Snapshot: src.snapshots[n].ID})
	}
	if in.InPlace {
		return out, s.restoreInPlace(ctx, in, src, out)
	}
	err = s.DB.Update(ctx, store.Meta{Action: "RestoreCopy", Actor: "operator"}, func(tx *store.Tx) (err error) {
		if err := stillThere(tx, src); err != nil {
			return err
		}
		if src.instance != nil {
			err = s.copyInstance(ctx, tx, src, out)
		} else {
			err = s.copyVolume(ctx, tx, src, in.Zone, out)
		}
		if err == nil && in.DryRun {
			return errDryRun
		}
		return err
	})
	if errors.Is(err, errDryRun) {
		out.Instance, err = "", nil
		for n := range out.Volumes {
			out.Volumes[n].Volume = ""
		}
	}
	return out, err
}

var errDryRun = errors.New("dry run")

// findSource returns the newest wanted backup that holds all of the instance or the volume undamaged.
func (s *Service) findSource(ctx context.Context, in Request, out *Restored) (*source, error) {
	v, begun := s.DB.Stale(), s.now()
	p := Plan(v)
	if p == nil {
		return nil, s.whyNoPlan(v)
	}
	for _, b := range newestFirst(v) {
		if !holdsData(b) || b.Repository != p.Repository || (in.From != "" && in.From != b.ID) || (!in.At.IsZero() && b.Begun.After(in.At)) {
			continue
		}
		src, why, err := s.sourceIn(ctx, p, b, in.ID)
		for n := 0; src != nil && err == nil && why == "" && n < len(src.snapshots); n++ {
			var found finding
			found, err = s.checkSnapshot(ctx, s.main(p), src.snapshots[n], begun)
			why = found.damage
		}
		switch {
		case err != nil:
			return nil, err
		case why != "":
			out.Notes = append(out.Notes, fmt.Sprintf("%s was skipped: %s", b.ID, why))
		case src != nil:
			out.Backup, out.Made = b.ID, b.Begun
			return src, nil
		}
	}
	if len(out.Notes) > 0 {
		return nil, apierr.New("InvalidRequest", "No backup can restore %s. %s", in.ID, summary(out.Notes))
	}
	return nil, apierr.New("InvalidRequest", "No matching backup contains %s. `mica backup list` shows the backups.", in.ID)
}

// sourceIn returns what a backup holds of an instance or a volume: nil if nothing, or why it cannot be used. If the
// backup's record is absent or damaged, the present rows describe the instance.
func (s *Service) sourceIn(ctx context.Context, p *model.BackupPlan, b *model.Backup, id string) (src *source, why string, err error) {
	src = &source{then: s.DB.Stale()}
	held := map[string]*model.Snapshot{}
	for _, x := range snapshotsOf(src.then, b.ID) {
		held[x.Volume] = x
		if x.FileSystem != "" && x.FileSystem == id {
			id = x.Volume
		}
	}
	if v := store.Volumes.Get(src.then, id); v != nil && held[id] == nil { // the backup may be from before a rollback
		for _, point := range copies.Points(src.then, v) {
			if point.Snapshot.Backup == b.ID {
				held[id] = point.Snapshot
			}
		}
	}
	if ids.Valid(ids.FileSystem, id) || (ids.Valid(ids.Volume, id) && held[id] == nil) {
		return nil, "", nil
	}
	if src.then, err = s.savedState(ctx, p, b); err != nil {
		return nil, "", err
	}
	if ids.Valid(ids.Volume, id) {
		x := held[id]
		src.volumes = []*model.Volume{cmp.Or(store.Volumes.Get(src.then, id), store.Volumes.Get(s.DB.Stale(), id), &model.Volume{ID: id, Owned: x.Owned, SizeGiB: x.SizeGiB, Type: "gp3"})}
	} else if src.instance = store.Instances.Get(src.then, id); hasRoot(src.then, src.instance) {
		src.volumes = append([]*model.Volume{store.Volumes.Get(src.then, src.instance.RootVolume)}, lifecycle.DataVolumes(src.then, src.instance)...)
	} else {
		return nil, "", nil
	}
	for _, v := range src.volumes {
		if held[v.ID] == nil {
			return nil, "it does not contain the volume " + v.ID, nil
		}
		src.snapshots = append(src.snapshots, held[v.ID])
	}
	return src, "", nil
}

func hasRoot(r store.Reader, i *model.Instance) bool {
	return i != nil && i.Effective() != model.WantTerminated && store.Volumes.Get(r, i.RootVolume) != nil
}

// omitEjected leaves out the CDs that an instance no longer has. Ejecting usually deletes a CD's volume, and that must not
// prevent a restore of the instance's disks.
func omitEjected(r store.Reader, src *source, out *Restored) {
	for n := len(src.volumes) - 1; n > 0; n-- {
		then := src.volumes[n]
		if now := store.Volumes.Get(r, then.ID); then.IsCD() && (now == nil || now.Instance != src.instance.ID) {
			src.volumes, src.snapshots = slices.Delete(src.volumes, n, n+1), slices.Delete(src.snapshots, n, n+1)
			out.Notes = append(out.Notes, fmt.Sprintf("the CD %s was ejected after the backup, and is not restored", then.ID))
		}
	}
}

// noteUnsaved names the volumes of an instance that the backup does not have.
func noteUnsaved(r store.Reader, src *source, out *Restored) {
	for v := range store.VolumesByInstance.All(r, src.instance.ID) {
		if !v.IsCD() && !slices.ContainsFunc(src.volumes, func(then *model.Volume) bool {
			now := present(r, src, then)
			return now != nil && now.ID == v.ID
		}) {
			out.Notes = append(out.Notes, fmt.Sprintf("%s at %s was attached after the backup, and keeps its data", v.ID, v.Device))
		}
	}
}

// stillThere refuses snapshots that have expired since they were read.
func stillThere(r store.Reader, src *source) error {
	for _, x := range src.snapshots {
		if now := store.Snapshots.Get(r, x.ID); now == nil || !now.Usable() {
			return apierr.New("InvalidRequest", "The snapshot %s has just expired. Try again.", x.ID)
		} else if now.Account == "" {
			return apierr.New("InvalidRequest", "The account of %s was deleted or reset. Only a restore of the whole cloud brings it back.",
				cmp.Or(x.FileSystem, x.Volume))
		}
	}
	return nil
}

// present returns the volume that now holds a disk of the backup, or nil. A rollback may have given the disk another volume.
func present(r store.Reader, src *source, then *model.Volume) *model.Volume {
	if src.instance != nil {
		for v := range store.VolumesByInstance.All(r, src.instance.ID) {
			if v.ID == then.ID || slices.Contains(copies.Ancestors(r, v), then.ID) {
				return v
			}
		}
	}
	return store.Volumes.Get(r, then.ID)
}

// revertible returns the present volumes whose content a restore in place replaces, or says why it cannot.
func revertible(r store.Reader, src *source) (volumes []*model.Volume, err error) {
	refuse := func(format string, args ...any) ([]*model.Volume, error) {
		return nil, apierr.New("IncorrectState", format, args...)
	}
	for _, then := range src.volumes {
		v := present(r, src, then)
		if v == nil || v.State == model.VolumeDeleting || v.Bin.Holds() {
			return refuse("The volume %s was deleted. Restore a copy instead, without --in-place.", then.ID)
		}
		i := store.Instances.Get(r, v.Instance)
		switch {
		case src.instance != nil && v.Instance != src.instance.ID:
			return refuse("The volume %s is no longer attached to %s. Restore a copy, or restore the volumes one by one.", v.ID, src.instance.ID)
		case i != nil && lifecycle.State(r, i) != model.StateStopped:
			return refuse("The instance %s is %s. Stop it first.", i.ID, lifecycle.State(r, i).Name)
		case v.Restore.Blocks():
			return refuse("The volume %s is already being restored.", v.ID)
		}
		for _, id := range v.Hosts() {
			if h := store.Hosts.Get(r, id); h != nil && !h.Up {
				return refuse("The volume %s is on host %s, which is down. Restore a copy, or remove the host with --lost.", v.ID, h.Name)
			}
		}
		probe := *v
		probe.SnapshotID = src.snapshots[len(volumes)].ID
		if len(lifecycle.RestoreHosts(r, &probe)) == 0 {
			return refuse("No host in %s can access the backups.", v.Zone)
		}
		volumes = append(volumes, v)
	}
	return volumes, stillThere(r, src)
}

func (s *Service) restoreInPlace(ctx context.Context, in Request, src *source, out *Restored) error {
	volumes, err := revertible(s.DB.Stale(), src)
	if err != nil || in.DryRun {
		return err
	}
	instance := store.Instances.Get(s.DB.Stale(), volumes[0].Instance)
	if !in.Discard {
		if err := s.keepContent(ctx, volumes, out); err != nil {
			return fmt.Errorf("nothing was changed, because a snapshot of the current data could not be created "+
				"(use --discard to restore without one): %w", err)
		}
	}
	err = s.DB.Update(ctx, store.Meta{Action: "RestoreInPlace", Actor: "operator"}, func(tx *store.Tx) error {
		now, err := revertible(tx, src)
		if i := store.Instances.Get(tx, volumes[0].Instance); err == nil && (now[0].Attachment != volumes[0].Attachment || (i != nil && i.Epoch != instance.Epoch)) {
			err = apierr.New("IncorrectState", "The volume %s was used while the restore was being prepared. Try again.", volumes[0].ID)
		}
		for n := 0; err == nil && n < len(now); n++ {
			err = lifecycle.Revert(tx, now[n], store.Snapshots.Get(tx, src.snapshots[n].ID))
			out.Volumes[n].Volume = now[n].ID
		}
		return err
	})
	if err != nil {
		return err
	}
	if src.instance != nil {
		out.Instance = src.instance.ID
	}
	return s.await(ctx, func(v store.View) (bool, error) {
		return !slices.ContainsFunc(volumes, func(x *model.Volume) bool { return lifecycle.CheckVolumeUsable(store.Volumes.Get(v, x.ID)) != nil }), nil
	})
}

// keepContent takes snapshots of volumes for their account, and waits until they are completed.
func (s *Service) keepContent(ctx context.Context, volumes []*model.Volume, out *Restored) error {
	err := s.DB.Update(ctx, store.Meta{Action: "RestoreInPlace", Actor: "operator"}, func(tx *store.Tx) error {
		moment := ids.New(ids.Snapshot)
		for n, v := range volumes {
			if v = store.Volumes.Get(tx, v.ID); v == nil || v.State == model.VolumeError || v.Missing {
				continue
			}
			x, err := lifecycle.BeginSnapshot(tx, v, model.Snapshot{Owned: v.Owned, Moment: moment, Description: "Content of " + v.ID + " before it was restored from " + out.Backup})
			if err != nil {
				return err
			}
			out.Volumes[n].Replaced = x.ID
		}
		return nil
	})
	if err != nil {
		return err
	}
	return s.await(ctx, func(v store.View) (bool, error) {
		for _, one := range out.Volumes {
			switch x := store.Snapshots.Get(v, one.Replaced); {
			case one.Replaced == "":
			case x == nil || x.State == model.SnapshotDeleted:
				return false, fmt.Errorf("%s was deleted", one.Replaced)
			case x.State == model.SnapshotError:
				return false, errors.New(x.Message)
			case x.State == model.SnapshotPending:
				return false, nil
			}
		}
		return true, nil
	})
}
