package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/lifecycle"
	"github.com/micacloud/mica/controlplane/model"
	"github.com/micacloud/mica/controlplane/store"
	"github.com/micacloud/mica/internal/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// takeOverAfter is how long a restored cloud waits for a sign of the original, which saves its state every hour.
const takeOverAfter = saveEvery + 15*time.Minute

// restorer is the leader's part of restores: it places instances and volumes on hosts as these become ready.
type restorer struct {
	*Service
	checked map[string]bool // hosts that have set their old files aside
	looked  time.Time       // when it last looked for signs of the original cloud
	said    string          // the last reason for waiting that was logged
}

func (r *restorer) step(ctx context.Context) error {
	p := Plan(r.DB.Stale())
	if p == nil || !p.Restore.Running() {
		r.setWaiting(nil)
		return errors.Join(r.placeVolumes(ctx), r.awaitOwnership(ctx, p))
	}
	if err := r.setAside(ctx, p); err != nil {
		r.setWaiting([]string{err.Error()})
		return err
	}
	failpoint.Hit("restore.checked")
	waiting, err := r.placeInstances(ctx)
	if err == nil {
		err = r.placeVolumes(ctx)
	}
	failpoint.Hit("restore.placed")
	imagesErr := r.fetchImages(ctx, p)
	if imagesErr != nil {
		waiting = append(waiting, imagesErr.Error())
	}
	r.setWaiting(waiting)
	if err != nil {
		return err
	}
	return errors.Join(imagesErr, r.report(ctx), r.awaitOwnership(ctx, p))
}

func (s *Service) setWaiting(reasons []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.waiting = reasons
}

// restoring returns the volumes at some steps of their restore.
func restoring(r store.Reader, steps ...model.VolumeRestore) (out []*model.Volume) {
	for _, step := range steps {
		out = slices.AppendSeq(out, store.Volumes.By(r, "restore", string(step)))
	}
	return out
}

// setAside has each new host rename the old files of volumes that have no host yet, and then frees the volumes of its
// zone for use.
func (r *restorer) setAside(ctx context.Context, p *model.BackupPlan) error {
	for _, h := range capable(r.DB.Stale(), p.Repository) {
		if r.checked[h.ID] || h.Repository != p.Repository {
			continue
		}
		var volumes []string
		for _, v := range restoring(r.DB.Stale(), model.RestoreUnchecked, model.RestoreLoading) {
			if v.Host == "" && v.Region == h.Region && v.Zone == h.Zone {
				volumes = append(volumes, v.ID)
			}
		}
		reply, err := r.Hosts.Command(ctx, h.ID, &agentpb.Command{Kind: &agentpb.Command_SetAside{SetAside: &agentpb.SetAside{Volumes: volumes}}})
		if err != nil {
			return fmt.Errorf("host %s: %w", h.Name, err)
		}
		if len(reply.Data) > 0 {
			r.Log.Warn("the storage still had disks of restored volumes; they were renamed to *.before-restore-*", "host_id", h.ID, "volumes", string(reply.Data))
		}
		for some := range slices.Chunk(volumes, 1000) {
			err := r.update(ctx, "RestoreVolumes", func(tx *store.Tx) error {
				var errs []error
				for _, id := range some {
					errs = append(errs, edit(tx, store.Volumes, id, func(v *model.Volume) {
						if v.Restore == model.RestoreUnchecked {
							v.Restore = model.RestoreLoading
						}
					}))
				}
				return errors.Join(errs...)
			})
			if err != nil {
				return err
			}
		}
		if r.checked == nil {
			r.checked = map[string]bool{}
		}
		r.checked[h.ID] = true
	}
	return nil
}

// unchecked reports whether a host could be chosen that has not set its old files aside. The next step does that.
func (r *restorer) unchecked(tx *store.Tx) bool {
	p := Plan(tx)
	return p != nil && p.Restore.Running() &&
		slices.ContainsFunc(capable(tx, p.Repository), func(h *model.Host) bool { return h.Repository == p.Repository && !r.checked[h.ID] })
}

// awaiting returns the instances that ran and have no host yet.
func awaiting(r store.Reader) (out []*model.Instance) {
	for b := range store.Boots.By(r, "waiting", "fenced") {
		if i := store.Instances.Get(r, b.Instance); i != nil && i.Epoch == b.Epoch && lifecycle.AwaitsHost(r, i) {
			out = append(out, i)
		}
	}
	return out
}

// placeInstances starts the instances for which there is room, and says why the others wait.
func (r *restorer) placeInstances(ctx context.Context) (waiting []string, err error) {
	for _, i := range awaiting(r.DB.Stale()) {
		var why string
		err := r.update(ctx, "RestoreInstance", func(tx *store.Tx) (err error) {
			if i := store.Instances.Get(tx, i.ID); i != nil && lifecycle.AwaitsHost(tx, i) && !r.unchecked(tx) {
				why, err = lifecycle.PlaceRestored(tx, i, r.Placement)
			}
			return err
		})
		if err != nil {
			return nil, err
		}
		if why != "" {
			waiting = append(waiting, i.ID+": "+why)
		}
	}
	return waiting, nil
}

// placeVolumes has hosts fetch the restored volumes that no guest is about to load.
func (r *restorer) placeVolumes(ctx context.Context) error {
	ready := func(rd store.Reader, v *model.Volume) bool {
		if v == nil || v.Host != "" || len(v.Leftovers) > 0 || v.Restore != model.RestoreClearing && v.Restore != model.RestoreLoading {
			return false
		}
		i := store.Instances.Get(rd, v.Instance)
		return i == nil || !lifecycle.AwaitsHost(rd, i)
	}
	view := r.DB.Stale()
	for _, v := range restoring(view, model.RestoreClearing, model.RestoreLoading) {
		if !ready(view, v) {
			continue
		}
		err := r.update(ctx, "RestoreVolumes", func(tx *store.Tx) (err error) {
			if v := store.Volumes.Get(tx, v.ID); ready(tx, v) && !r.unchecked(tx) {
				_, err = lifecycle.FetchRestored(tx, v)
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *restorer) fetchImages(ctx context.Context, p *model.BackupPlan) error {
	for _, digest := range p.Restore.ImagesLeft {
		key, err := keyOf(p)
		if err == nil {
			err = r.FetchImage(ctx, p, key, digest)
		}
		if err != nil {
			return fmt.Errorf("the image with the digest %s: %w", digest, err)
		}
		err = r.editPlan(ctx, "RestoreImage", func(p *model.BackupPlan) {
			p.Restore.ImagesLeft = slices.DeleteFunc(slices.Clone(p.Restore.ImagesLeft), func(d string) bool { return d == digest })
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Progress says how far restores are.
type Progress struct {
	// From is the saved state that the cloud was restored from. It is empty if the cloud was never restored.
	From string `json:"from,omitempty"`
	// Volumes, Instances and Images are the totals of that restore.
	Volumes   int `json:"volumes"`
	Instances int `json:"instances"`
	Images    int `json:"images"`
	// VolumesLeft also counts the volumes of smaller restores.
	VolumesLeft   int      `json:"volumes_left"`
	InstancesLeft int      `json:"instances_left"`
	ImagesLeft    int      `json:"images_left"`
	Waiting       []string `json:"waiting,omitempty"` // why something does not advance
	Missing       []string `json:"missing,omitempty"` // what does not come back
	Done          bool     `json:"done"`
}

// Progress describes the restores that are running, or else the one that the cloud came from.
func (s *Service) Progress() Progress {
	v, out := s.DB.Stale(), Progress{}
	var plan model.BackupPlan
	if p := Plan(v); p != nil {
		plan = *p
	}
	x := plan.Restore
	out.From, out.Volumes, out.Instances, out.Images, out.ImagesLeft, out.Missing = x.From, x.Volumes, x.Instances, x.Images, len(x.ImagesLeft), x.Missing
	for _, volume := range restoring(v, model.RestoreUnchecked, model.RestoreClearing, model.RestoreLoading, model.RestoreFetching) {
		if why := whyNotLoaded(v, volume); why != "" && !slices.Contains(out.Waiting, why) {
			out.Waiting = append(out.Waiting, why)
		}
		out.VolumesLeft++
	}
	if x.Running() {
		for h := range store.Hosts.List(v) {
			if err := s.hostTrouble(&plan, h); err != nil && !errors.Is(err, errNotYetThere) {
				out.Waiting = append(out.Waiting, err.Error())
			}
		}
		out.InstancesLeft = len(awaiting(v))
	}
	s.mu.Lock()
	out.Waiting = append(out.Waiting, s.waiting...)
	s.mu.Unlock()
	out.Done = out.VolumesLeft+out.InstancesLeft+out.ImagesLeft == 0
	return out
}

func whyNotLoaded(r store.Reader, v *model.Volume) string {
	i := store.Instances.Get(r, v.Instance)
	switch {
	case v.Fault != "":
		return describe(v) + ": " + v.Fault
	case v.Host == "" && len(lifecycle.RestoreHosts(r, v)) == 0:
		return fmt.Sprintf("no host in %s reaches the backups", v.Zone)
	case v.Host != "" && v.Restore == model.RestoreLoading && i != nil && i.Effective() == model.WantStopped:
		return fmt.Sprintf("%s loads when its instance runs again: %s", describe(v), model.StateReasonOf(i).Message)
	}
	return ""
}

// report ends a restore that has nothing left to do, and logs why one does not advance.
func (r *restorer) report(ctx context.Context) error {
	p := r.Progress()
	if !p.Done {
		if why := summary(p.Waiting); why != r.said && why != "" {
			r.Log.Info("the restore is waiting", "why", why)
		}
		r.said = summary(p.Waiting)
		return nil
	}
	err := r.update(ctx, "EndRestore", func(tx *store.Tx) error {
		return edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) { p.Restore.Ended = tx.Now() })
	})
	counts := []any{"volumes", p.Volumes, "instances", p.Instances, "images", p.Images}
	if err == nil && len(p.Missing) == 0 {
		r.Log.Info("all that was backed up is back", counts...)
	} else if err == nil {
		r.Log.Error("what was backed up is back, and some data is missing", append(counts, "missing", p.Missing)...)
	}
	return err
}

// awaitOwnership takes the repository over once the original cloud has been silent for long enough, and reports an
// original that still runs.
func (r *restorer) awaitOwnership(ctx context.Context, p *model.BackupPlan) error {
	if p == nil || p.Access != model.AccessWaiting || time.Since(r.looked) < time.Minute {
		return nil
	}
	key, err := keyOf(p)
	if err != nil {
		return err
	}
	found, err := r.main(p).inspect(ctx, &agentpb.RepositoryCall_Inspect{})
	if err != nil {
		if time.Since(p.Restore.Begun) < takeOverAfter { // Progress says so
			return nil
		}
		return errors.Join(err, r.editPlan(ctx, "TakeOverBackups", func(p *model.BackupPlan) { p.Trouble = err.Error() }))
	}
	r.looked = time.Now()
	trouble, access := "", p.Access
	if found.Owner != p.Owner && (found.Owner != p.FormerOwner || originalRuns(p, statesOf(key, found.States))) {
		trouble = fmt.Sprintf("another cloud still writes to %s, so this one makes no backups; stop that cloud and run `mica backup on %s --take-over`", p.Place, p.Place)
	} else if time.Since(p.Restore.Begun) > takeOverAfter && p.Enabled {
		if err := r.main(p).claim(ctx, found.Owner); err != nil {
			return err
		}
		access = model.AccessOwner
	}
	return r.update(ctx, "TakeOverBackups", func(tx *store.Tx) error {
		return edit(tx, store.BackupPlans, p.ID, func(p *model.BackupPlan) {
			if p.Access != model.AccessWaiting {
				return
			}
			if p.Trouble, p.Access = trouble, access; access == model.AccessOwner {
				p.Since, p.Due = tx.Now(), tx.Now()
			}
		})
	})
}
