package backup

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// inspect checks a snapshot once, and returns what is wrong with it.
func (x *planner) inspect(ctx context.Context, s *model.Snapshot, quick bool) (damage string, err error) {
	if damage, done := x.damage[s.ID]; done {
		return damage, nil
	}
	in := &agentpb.RepositoryCall_Check{Folder: s.ID, Key: s.Key, Quick: quick}
	if s.KMSKey != "" {
		in.Key, _ = envelope.DataKeyToRemove(x.v, x.saved.Keys, s.Key) // without the key only the manifest is looked for
	}
	out, err := x.r.check(ctx, in)
	if err != nil {
		return "", err
	}
	if x.later != nil && out.Damage == "" && s.State != model.SnapshotDeleted {
		if now := store.Snapshots.Get(x.later, s.ID); now != nil && now.State == model.SnapshotDeleted {
			out.Damage = "it has expired"
		}
	}
	x.damage[s.ID] = out.Damage
	return out.Damage, nil
}

// hasContent reports whether a volume may hold something that is not in the snapshot or image that it began as.
func hasContent(r store.Reader, v *model.Volume) bool {
	if i := store.Instances.Get(r, v.Instance); i != nil && i.Effective() == model.WantTerminated && v.DeleteOnTermination {
		return false
	}
	if v.FileSystem != "" && copies.Replaceable(r, v) {
		return false
	}
	return (v.Host != "" || v.Restore != "") && v.State != model.VolumeDeleting && v.State != model.VolumeError
}

// chooseSnapshots finds a snapshot for every volume. The volumes of an instance come from one moment if possible.
func (x *planner) chooseSnapshots(ctx context.Context) error {
	groups := map[string][]*model.Volume{}
	for v := range store.Volumes.List(x.v) {
		if hasContent(x.v, v) && erased(x.v, v.KMSKey, v.DataKey) {
			x.reason[v.ID] = "its KMS key was deleted"
			x.Warnings = append(x.Warnings, describe(v)+" is not restored, because its KMS key was deleted")
		} else if hasContent(x.v, v) {
			groups[cmp.Or(v.Instance, v.ID)] = append(groups[cmp.Or(v.Instance, v.ID)], v)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		chosen, err := x.chooseMoment(ctx, name, groups[name])
		if err != nil {
			return err
		}
		for _, v := range groups[name] {
			if s := chosen[v.ID]; s != nil {
				x.Volumes = append(x.Volumes, RestoredVolume{v.ID, v.Instance, v.FileSystem, v.Zone, s.ID, max(v.SizeGiB, s.SizeGiB), s.Created})
				x.checkKey(v, s)
			} else {
				x.lose(v)
			}
		}
	}
	return nil
}

// checkKey warns of an encrypted snapshot whose blocks could not be read. The key file may still be copied in later.
func (x *planner) checkKey(v *model.Volume, s *model.Snapshot) {
	if s.KMSKey == "" {
		return
	}
	if _, err := envelope.DataKey(x.v, x.saved.Keys, s.Key); err != nil {
		x.Warnings = append(x.Warnings, fmt.Sprintf("%s is encrypted, and cannot be loaded until its KMS key is enabled and the key "+
			"file is in place: %v", describe(v), err))
	}
}

// moments returns the sets of snapshots that were taken together of some volumes. Sets that cover more volumes come
// first, then those of the chosen backup if the operator chose one, then newer ones.
func (x *planner) moments(volumes []*model.Volume) [][]copies.Point {
	sets := copies.Moments(x.v, volumes, func(s *model.Snapshot) string {
		if s.Backup == "" && isBackupSnapshot(s) { // an earlier release took them one by one
			return s.Created.Round(10 * time.Minute).String()
		}
		return cmp.Or(s.Backup, s.Moment, s.ID)
	})
	sets = slices.DeleteFunc(sets, func(set []copies.Point) bool { return set[0].Snapshot.Replica != "" }) // it was replaced within minutes
	chosen := func(set []copies.Point) int {
		if (x.From != "" || !x.At.IsZero()) && x.State.Backup != "" && set[0].Snapshot.Backup == x.State.Backup {
			return 1
		}
		return 0
	}
	slices.SortStableFunc(sets, func(a, b []copies.Point) int { return cmp.Compare(chosen(b), chosen(a)) })
	return sets
}

// chooseMoment takes the best set that is undamaged as a whole. Volumes that it does not cover get their newest good
// snapshot.
func (x *planner) chooseMoment(ctx context.Context, name string, volumes []*model.Volume) (map[string]*model.Snapshot, error) {
	chosen, sets := map[string]*model.Snapshot{}, x.moments(volumes)
	usable := func(set ...copies.Point) (bool, error) {
		for _, p := range set {
			s := p.Snapshot
			_, known := x.damage[s.ID]
			damage, err := x.inspect(ctx, s, x.Quick && s.Damage == "")
			if damage != "" && !known {
				x.Warnings = append(x.Warnings, fmt.Sprintf("%s of %s from %s was skipped: %s", s.ID, s.Volume, stamp(s.Created), damage))
			}
			if err != nil || damage != "" {
				return false, err
			}
		}
		return true, nil
	}
	for _, set := range sets {
		ok, err := usable(set...)
		if err != nil {
			return nil, err
		} else if ok {
			for _, p := range set {
				chosen[p.Volume.ID] = p.Snapshot
			}
			break
		}
	}
	together := len(chosen)
	points := slices.Concat(sets...)
	slices.SortStableFunc(points, func(a, b copies.Point) int { return b.At.Compare(a.At) })
	for _, p := range points {
		if chosen[p.Volume.ID] != nil {
			continue
		}
		if ok, err := usable(p); err != nil {
			return nil, err
		} else if ok {
			chosen[p.Volume.ID] = p.Snapshot
		}
	}
	if len(chosen) > max(together, 1) {
		x.Warnings = append(x.Warnings, fmt.Sprintf("the volumes of %s are restored from different points in time", name))
	}
	return chosen, nil
}

// lose lists a volume that does not come back.
func (x *planner) lose(v *model.Volume) {
	why, list := "it is not in any backup", &x.Unsaved
	for _, p := range copies.Points(x.v, v) {
		if damage := x.damage[p.Snapshot.ID]; damage != "" && isBackupSnapshot(p.Snapshot) {
			why, list = damage, &x.Lost
		}
	}
	x.reason[v.ID] = why
	if !v.Bin.Holds() {
		*list = append(*list, fmt.Sprintf("%s: %s", describe(v), why))
	}
}
