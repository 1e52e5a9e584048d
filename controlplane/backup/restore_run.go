package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/failpoint"
	"github.com/micacloud/mica/proto/agentpb"
)

// restorer is the leader's part of restores: it places instances and volumes on hosts as these become ready.
type restorer struct {
	*Service
	checked    map[string]bool // hosts that have set their old files aside
	lastReason string          // the last reason for waiting that was logged
}

func (r *restorer) step(ctx context.Context) error {
	p := planRow(r.DB.Stale())
	if p == nil || !p.Restore.Running() {
		return r.placeVolumes(ctx)
	}
	r.setWaiting("snapshots", text(r.surveyHosts(ctx, p)))

	// A host that cannot set its files aside blocks all placement, because with shared storage all hosts use those
	// files.
	err := r.setAside(ctx, p)
	r.setWaiting("files", text(err))
	if err != nil {
		return err
	}
	failpoint.Hit("restore.checked")
	waiting, err := r.placeInstances(ctx)
	r.setWaiting("instances", waiting...)
	if err == nil {
		err = r.placeVolumes(ctx)
	}
	if err != nil {
		return err
	}
	failpoint.Hit("restore.placed")
	return r.report(ctx)
}

// setWaiting records why a step of the restore does not advance.
func (s *Service) setWaiting(step string, reasons ...string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.waiting == nil {
		s.waiting = map[string][]string{}
	}
	s.waiting[step] = slices.DeleteFunc(reasons, func(why string) bool { return why == "" })
}

// restoring returns the volumes at some steps of their restore.
func restoring(r store.Reader, steps ...model.VolumeRestore) (out []*model.Volume) {
	for _, step := range steps {
		out = slices.AppendSeq(out, store.VolumesByRestore.All(r, string(step)))
	}
	return out
}

// setAside has each new host rename the old files of volumes that have no host yet, and then frees the volumes of its
// zone for use.
func (r *restorer) setAside(ctx context.Context, p *model.BackupPlan) error {
	for _, h := range capable(r.DB.Stale(), p.Repository) {
		if !r.mustCheck(p, h) {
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

// unchecked reports whether placement could choose a host that has not set its old files aside yet. The next step sets
// them aside.
func (r *restorer) unchecked(tx *store.Tx) bool {
	p := planRow(tx)
	return p != nil && p.Restore.Running() &&
		slices.ContainsFunc(capable(tx, p.Repository), func(h *model.Host) bool { return r.mustCheck(p, h) })
}

func (r *restorer) mustCheck(p *model.BackupPlan, h *model.Host) bool {
	return h.Repository == p.Repository && !r.checked[h.ID] && !isKept(p, h)
}

// awaiting returns the instances that ran and have no host yet.
func awaiting(r store.Reader) (out []*model.Instance) {
	for b := range store.BootsByWaiting.All(r, "restored") {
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

// idle reports whether a restored volume is ready for use and no guest is about to load it.
func idle(r store.Reader, v *model.Volume) bool {
	if v == nil || (v.Restore != model.RestoreLoading && (v.Restore != model.RestoreClearing || len(v.Leftovers) > 0)) {
		return false
	}
	i := store.Instances.Get(r, v.Instance)
	return v.From == "" && v.State != model.VolumeDeleting && (i == nil || lifecycle.State(r, i) == model.StateStopped)
}

// placeVolumes has hosts fetch the restored volumes that no guest is about to load.
func (r *restorer) placeVolumes(ctx context.Context) error {
	view := r.DB.Stale()
	for _, v := range restoring(view, model.RestoreClearing, model.RestoreLoading) {
		if !idle(view, v) {
			continue
		}
		err := r.update(ctx, "RestoreVolumes", func(tx *store.Tx) error {
			v := store.Volumes.Get(tx, v.ID)
			if !idle(tx, v) || r.unchecked(tx) {
				return nil
			}
			if i := store.Instances.Get(tx, v.Instance); i != nil && i.RootVolume == v.ID && v.Host != "" {
				if err := noteFailedStart(tx, i); err != nil {
					return err
				}
			}
			return lifecycle.FetchRestored(tx, v)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// noteFailedStart adds an instance to the restore's Missing list if the instance failed to start.
func noteFailedStart(tx *store.Tx, i *model.Instance) error {
	b := lifecycle.Boot(tx, i)
	if b == nil || (b.Cause != model.EndFailed && b.Cause != model.EndCrashed && b.Reason.Code == "") || i.Desired != model.WantRunning {
		return nil
	}
	return edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) {
		if line := fmt.Sprintf("%s is stopped: %s", i.ID, model.StateReasonOf(i).Message); p.Restore.Running() && !slices.Contains(p.Restore.Missing, line) {
			p.Restore.Missing = append(slices.Clone(p.Restore.Missing), line)
		}
	})
}

// fetchImages imports the images of a restored cloud into this server's store.
func (s *Service) fetchImages(ctx context.Context) (err error) {
	p := planRow(s.DB.Stale())
	if p == nil || len(p.Restore.ImagesLeft) == 0 {
		return nil
	}
	defer func() { s.setWaiting("images", text(err)) }()
	key, err := keyOf(p)
	if err != nil {
		return err
	}
	for _, digest := range p.Restore.ImagesLeft {
		lost, failed := s.fetchImage(ctx, p, key, digest)
		if failed != nil {
			err = cmp.Or(err, fmt.Errorf("the image with the digest %s: %w", digest, failed))
			continue
		}
		failed = s.editPlan(ctx, "RestoreImage", func(p *model.BackupPlan) {
			p.Restore.ImagesLeft = slices.DeleteFunc(slices.Clone(p.Restore.ImagesLeft), func(d string) bool { return d == digest })
			if id := importedImages(s.DB.Stale())[digest]; lost != "" && id != "" {
				p.Restore.Missing = append(slices.Clone(p.Restore.Missing), fmt.Sprintf("image %s: %s; import its file again", id, lost))
			}
		})
		err = cmp.Or(err, failed)
	}
	return err
}

// report ends a restore that has nothing left to do, and logs why one does not advance.
func (r *restorer) report(ctx context.Context) error {
	p := r.Progress()
	if !p.Done {
		if why := summary(p.Waiting); why != r.lastReason && why != "" {
			r.Log.Info("the restore is waiting", "why", why)
		}
		r.lastReason = summary(p.Waiting)
		return nil
	}
	err := r.update(ctx, "EndRestore", func(tx *store.Tx) error {
		lost, err := lifecycle.LoseUnreadable(tx)
		if err != nil {
			return err
		}
		return edit(tx, store.BackupPlans, model.BackupPlanID, func(p *model.BackupPlan) {
			p.Restore.Ended, p.Restore.Missing = tx.Now(), slices.Concat(p.Restore.Missing, lost)
		})
	})
	counts := []any{"volumes", p.Volumes, "instances", p.Instances, "images", p.Images, "buckets", p.Buckets}
	if err == nil && len(p.Missing) == 0 {
		r.Log.Info("restore complete: all that was backed up is back", counts...)
	} else if err == nil {
		r.Log.Error("restore finished, but some of what was backed up is missing", append(counts, "missing", p.Missing)...)
	}
	return err
}
