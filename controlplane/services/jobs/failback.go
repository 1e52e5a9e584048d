package jobs

// This file plans the rollback to the disks that a failover has kept. It destroys nothing: the present disks become kept
// volumes in turn, so the same command undoes it.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// keptDisksName stands for the snapshot's name in the job.
const keptDisksName = "kept disks"

// planFailback completes a plan that gives an instance its kept disks.
func (s *service) planFailback(c *action.Call, i *model.Instance, p *rollbackPlan) (*rollbackPlan, error) {
	if !c.Knows(schema.Failback) {
		return nil, store.ErrUpgrading
	}
	kept := keptDisks(c, i)
	if kept == nil {
		return nil, refuse("%s has no kept disks: it has not failed over, or its old root volume is attached, deleted or lost", nameOf(i))
	}
	if root := kept[i.RootVolume]; root.Tags[model.TagKeptUnused] != "" {
		return nil, refuse("%s was not changed: it never ran with its kept root volume %s, which therefore lacks its TPM", nameOf(i), root.ID)
	}

	running := i.Effective() == model.WantRunning
	if running && i.NoAPIStop {
		return nil, refuse("%s was not changed: it has stop protection; turn that off and try again", nameOf(i))
	}
	r := &rollback{Instance: i.ID, Zone: i.Zone, Running: running, Start: running}
	since := keptAt(kept[i.RootVolume]).UTC().Format(time.DateTime)
	p.effects = []string{fmt.Sprintf("%s will get back the disks that were set aside at %s UTC.", nameOf(i), since)}

	for _, v := range attachedTo(c, i.ID) {
		old := kept[v.ID]
		if old == nil {
			p.effects = append(p.effects, fmt.Sprintf("%s (%s) has no kept disk. It stays attached and unchanged.", v.Device, v.ID))
			continue
		}
		if h := store.Hosts.Get(c, old.Host); old.Renames != "" || (h != nil && !h.Up) {
			return nil, refuse("%s was not changed: the host with its kept disk %s has not returned yet", nameOf(i), old.ID)
		}
		r.Swaps = append(r.Swaps, swap{placed: placed{old.ID, v.Device, v.DeleteOnTermination}, Old: placeOf(v)})
		p.effects = append(p.effects, fmt.Sprintf("%s becomes %s. %s is detached and kept, with the writes since then.", v.Device, old.ID, v.ID))
	}

	p.effects = append(p.effects, "Repeat the command to undo this.")
	if lifecycle.ReplicaInterval(c, i) > 0 {
		p.effects = append(p.effects, "The next replica is a full copy. Until it is complete, a failover cannot take the instance.")
	}
	calls := []call{}
	p.Steps = []string{"fail-back"}
	if running {
		p.effects = append(p.effects, restartEffects(i)...)
		p.Steps = []string{"stop", "fail-back", "start", "await-start"}
		calls = append(calls, stopCall(i.ID), startCall(i.ID))
	}
	for _, w := range r.Swaps {
		calls = append(calls, r.detachCall(w.Old))
		calls = append(calls, r.attachCalls(w.placed)...)
		calls = append(calls, tagCalls(c, w)...)
	}

	p.snapshot = &snapshot{name: keptDisksName}
	p.Name, p.Data = keptDisksName, r
	p.effects = append(p.effects, r.stackEffects(c)...)
	return p, s.permitted(c, calls...)
}

// keptDisks returns the newest set of kept disks of an instance, by the attached volume whose place each would take. It returns nil
// unless the root volume has one.
func keptDisks(r store.Reader, i *model.Instance) map[string]*model.Volume {
	// A rollback to a snapshot continues a disk under another volume ID.
	successors := map[string]string{}
	attached := attachedTo(r, i.ID)
	for _, v := range attached {
		for _, id := range v.Ancestors {
			successors[id] = v.ID
		}
	}
	for _, v := range attached {
		successors[v.ID] = v.ID
	}

	var all []*model.Volume
	var root *model.Volume
	for v := range store.VolumesByAccount.All(r, i.Account) {
		successor := successors[v.Tags[model.TagKeptFrom]]
		if successor == "" || v.State != model.VolumeAvailable || !v.OwnedBy(i.Account, i.Region) {
			continue
		}
		all = append(all, v)
		if successor == i.RootVolume && (root == nil || keptAt(v).After(keptAt(root))) {
			root = v
		}
	}
	if root == nil {
		return nil
	}

	kept := map[string]*model.Volume{}
	for _, v := range all {
		if keptAt(v).Equal(keptAt(root)) {
			kept[successors[v.Tags[model.TagKeptFrom]]] = v
		}
	}
	return kept
}

// keptAt returns when a disk was set aside. A failover creates its volume at that time.
func keptAt(v *model.Volume) time.Time {
	at, _ := time.Parse(time.RFC3339Nano, v.Tags[model.TagKeptAt]) // zero without the tag
	return cmp.Or(at, v.Created)
}

// failBack exchanges the disks, and gives each the tags of its new role.
func (p *rollback) failBack(r *job.Run) error {
	if err := p.swap(r); err != nil {
		return err
	}
	for _, w := range p.Swaps {
		for _, x := range tagCalls(r, w) {
			if err := r.Env.Check(r.Call, "ec2:"+x.action, x.in); err != nil {
				return err
			}
		}
		if err := tradeRoles(r.Tx, w.ID, w.Old.ID); err != nil {
			return err
		}
	}
	return nil
}

// undoFailBack runs if the instance does not start with the kept disks.
func (p *rollback) undoFailBack(r *job.Run) error {
	if err := p.swapBack(r); err != nil {
		return err
	}
	for _, w := range p.Swaps {
		if err := tradeRoles(r.Tx, w.Old.ID, w.ID); err != nil {
			return err
		}
	}
	return nil
}

// tradeRoles gives a volume that was kept the tags of the volume that it has just replaced, and marks that one as kept.
func tradeRoles(tx *store.Tx, attached, detached string) error {
	a, d := store.Volumes.Get(tx, attached), store.Volumes.Get(tx, detached)
	if a == nil || d == nil || a.Instance == "" {
		return nil
	}
	inUse, kept := *a, *d

	// The disk continues under another volume ID, and its snapshots and backups must still be found.
	if inUse.Filled.IsZero() && inUse.SnapshotID == "" {
		lifecycle.InheritLineage(tx, &inUse, d)
	}
	inUse.Tags = withUserTags(a, successorTags(d))
	kept.Tags = withUserTags(d, keptTags(tx, a, attached))

	if err := store.Volumes.Put(tx, &inUse); err != nil {
		return err
	}
	return store.Volumes.Put(tx, &kept)
}

// successorTags returns the tags for the volume that takes another's place. By the origin, a later rollback to a snapshot knows which
// of the two to replace if both are attached.
func successorTags(replaced *model.Volume) model.Tags {
	tags := userTags(replaced.Tags)
	tags[model.TagOrigin] = cmp.Or(tags[model.TagOrigin], replaced.ID)
	return tags
}

// keptTags returns the tags for a volume whose place another volume takes. attached is whichever of the two has the device now.
func keptTags(r store.Reader, attached *model.Volume, successor string) model.Tags {
	return model.Tags{
		"Name":            lifecycle.KeptDiskName(r, attached, "before the rollback"),
		model.TagKeptFrom: successor,
		model.TagKeptAt:   r.Now().Format(time.RFC3339Nano),
	}
}

// withUserTags returns a volume's reserved tags together with new user tags. A stack's tags stay with the volume ID that it knows.
func withUserTags(v *model.Volume, tags model.Tags) model.Tags {
	for key, value := range v.Tags {
		if kit.ReservedTag(key) {
			tags[key] = value
		}
	}
	return tags
}

// tagCalls returns the requests that would change the tags of a swap's volumes as tradeRoles does. Policies can depend on tags, so
// the caller must be allowed to make these requests. They are only checked: made one by one, the first could remove the tag that
// allows the second.
func tagCalls(r store.Reader, w swap) (calls []call) {
	arriving, leaving := store.Volumes.Get(r, w.ID), store.Volumes.Get(r, w.Old.ID)
	if arriving == nil || leaving == nil {
		return nil
	}
	attached := leaving
	if arriving.Instance != "" {
		attached = arriving
	}

	replace := func(v *model.Volume, tags model.Tags) {
		calls = append(calls, call{"CreateTags", &gen.CreateTagsRequest{Resources: []string{v.ID}, Tags: toTags(tags)}})
		if removed := userTags(v.Tags, slices.Collect(maps.Keys(tags))...); len(removed) > 0 {
			calls = append(calls, call{"DeleteTags", &gen.DeleteTagsRequest{Resources: []string{v.ID}, Tags: toTags(removed)}})
		}
	}
	replace(arriving, successorTags(leaving))
	replace(leaving, keptTags(r, attached, arriving.ID))
	return calls
}
