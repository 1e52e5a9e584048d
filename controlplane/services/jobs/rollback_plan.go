package jobs

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// tagRollback records a rollback that a client of schema 12 or earlier did not finish. On the instance its value is
// "IMAGE STATE TOKEN": the snapshot, and the state to leave the instance in. On old and new volumes it is
// "INSTANCE DEVICE DELETE_ON_TERMINATION". The next rollback deletes such volumes if they are not attached, and removes the tags.
const tagRollback = "mica:rollback"

// unfinished returns the three fields of tagRollback, which are empty if the tag is missing.
func unfinished(tags model.Tags) (fields [3]string) {
	copy(fields[:], strings.Fields(tags[tagRollback]))
	return fields
}

// rollback is the plan and the record of a rollback. It is stored as JSON.
type rollback struct {
	Instance, Zone string
	Image          string
	Swaps          []swap   // the root volume's is first
	Displaced      []placed // unrelated volumes at a device of the snapshot; they are detached and kept
	Leftovers      []string // unattached volumes of an unfinished rollback
	// Running is the instance's state at the time of the plan. Start says that it is to run afterwards.
	Running, Start bool
	// InPlace says that a root volume replacement does the whole rollback, so the instance keeps its public address. With more
	// volumes the instance must stop, or it would boot with some volumes from before and some from after.
	InPlace bool

	Stopped bool   // the job has stopped the instance
	Task    string // the root volume replacement
}

// swap restores one volume.
type swap struct {
	placed          // the new volume, once it exists
	Old      placed // the attached volume to replace; its ID may be empty
	Snapshot string
	Shape    model.VolumeShape
	KMSKey   string
	Tags     model.Tags
}

// placed is a volume at a device of the instance.
type placed struct {
	ID, Device          string
	DeleteOnTermination bool
}

func placeOf(v *model.Volume) placed { return placed{v.ID, v.Device, v.DeleteOnTermination} }

// rollbackPlan is a rollback with what its user has to confirm.
type rollbackPlan struct {
	*job.Plan
	snapshot *snapshot
	effects  []string
}

// id returns an id that changes whenever the plan's effects or the volumes to replace change.
func (p *rollbackPlan) id() string {
	all, _ := json.Marshal([]any{p.Data, p.effects}) // plain values
	return fmt.Sprintf("%.16x", sha256.Sum256(all))
}

func (s *service) planRollback(c *action.Call, in *api.PlanRollbackRequest) (*api.PlanRollbackResponse, error) {
	p, err := s.rollbackPlan(c, *in.InstanceId, ptr.Val(in.SnapshotId), ptr.Val(in.KeptDisks))
	if err != nil {
		return nil, err
	}
	return &api.PlanRollbackResponse{SnapshotId: &p.snapshot.id, SnapshotName: &p.snapshot.name, Effects: p.effects, PlanId: new(p.id())}, nil
}

func (s *service) startRollback(c *action.Call, in *api.StartRollbackRequest) (*api.StartRollbackResponse, error) {
	started, err := s.begin(c, in.ClientToken, func() (*job.Plan, error) {
		p, err := s.rollbackPlan(c, *in.InstanceId, ptr.Val(in.SnapshotId), ptr.Val(in.KeptDisks))
		if err != nil {
			return nil, err
		}
		if in.PlanId != nil && *in.PlanId != p.id() {
			return nil, refuse("%s or its volumes changed after the rollback was planned, so it was not begun; try again", *in.InstanceId)
		}
		return p.Plan, nil
	})
	return &api.StartRollbackResponse{Job: started}, err
}

// rollbackPlan plans a rollback from the present state, and checks the caller's permissions.
func (s *service) rollbackPlan(c *action.Call, instance, image string, keptDisks bool) (*rollbackPlan, error) {
	if err := s.permitted(c, call{"DescribeInstances", &gen.DescribeInstancesRequest{}}, call{"DescribeVolumes", &gen.DescribeVolumesRequest{}}); err != nil {
		return nil, err
	}
	i, err := living(c, instance)
	if err != nil {
		return nil, err
	}
	p := &rollbackPlan{Plan: &job.Plan{Kind: rollbackKind, Subject: i.ID, Locks: []string{i.ID}}}
	if err := job.Admit(c, p.Plan); err != nil {
		return nil, err
	}
	if i.Hibernated() {
		return nil, refuse("%s is hibernated, so its volumes cannot be replaced; start it first", nameOf(i))
	}
	if keptDisks && image != "" {
		return nil, refuse("specify either a snapshot or the kept disks")
	}
	if keptDisks {
		return s.planFailback(c, i, p)
	}
	if p.snapshot, err = s.findSnapshot(c, i, cmp.Or(image, unfinished(i.Tags)[0])); err != nil {
		return nil, err
	}

	r, untouched := decide(c, i, p.snapshot)
	if r.Running && !r.InPlace && i.NoAPIStop {
		return nil, refuse("%s was not changed: it has stop protection; turn that off and try again", nameOf(i))
	}
	p.Name, p.Data, p.Steps, p.effects = p.snapshot.name, r, r.steps(), append(r.effects(i, p.snapshot, untouched), r.stackEffects(c)...)
	return p, s.permitted(c, r.calls()...)
}

// decide says what happens to each volume. It also returns the volumes that were added at other devices.
func decide(c store.Reader, i *model.Instance, s *snapshot) (r *rollback, untouched []*model.Volume) {
	r = &rollback{Instance: i.ID, Zone: i.Zone, Image: s.id, Running: i.Effective() == model.WantRunning}
	r.Start = r.Running || unfinished(i.Tags)[1] == "running"
	var marked []*model.Volume
	for v := range store.VolumesByAccount.All(c, i.Account) {
		if unfinished(v.Tags)[0] != i.ID || v.State == model.VolumeDeleting || v.Bin.Holds() {
			continue
		}
		marked = append(marked, v)
		if v.Instance == "" {
			r.Leftovers = append(r.Leftovers, v.ID)
		}
	}

	rest := attachedTo(c, i.ID)
	for _, d := range s.disks {
		saved := withAncestors(c, d.volume, d.origin)
		origin := func(v *model.Volume) bool {
			first := cmp.Or(v.Tags[model.TagOrigin], v.ID)
			byHand := slices.ContainsFunc(withAncestors(c, v.ID, first), func(id string) bool { return slices.Contains(saved, id) })
			return first == d.origin || (byHand && d.device != i.RootDevice) // a replacement by hand has no tag
		}
		old := cmp.Or( // a detached volume and its replacement have the same origin, and both can be attached later
			find(rest, func(v *model.Volume) bool { return origin(v) && v.Device == d.device }),
			find(rest, origin),
			find(rest, func(v *model.Volume) bool {
				return v.Device == d.device && (v.SnapshotID == d.snapshot || replacedRoot(i, v))
			}),
		)
		rest = slices.DeleteFunc(rest, func(v *model.Volume) bool { return old != nil && v.ID == old.ID })
		r.Swaps = append(r.Swaps, swapFor(d, old, find(marked, func(v *model.Volume) bool { return unfinished(v.Tags)[1] == d.device })))
	}

	for _, v := range rest {
		if slices.ContainsFunc(s.disks, func(d disk) bool { return d.device == v.Device }) {
			r.Displaced = append(r.Displaced, placeOf(v))
		} else {
			untouched = append(untouched, v)
		}
	}
	r.InPlace = lifecycle.State(c, i) == model.StateRunning && len(r.Swaps) == 1 && r.Swaps[0].Old.Device == i.RootDevice
	return r, untouched
}

// withAncestors returns some volume IDs, and the ancestors of those volumes that exist.
func withAncestors(r store.Reader, ids ...string) []string {
	all := slices.Clone(ids)
	for _, id := range ids {
		if v := store.Volumes.Get(r, id); v != nil {
			all = append(all, v.Ancestors...)
		}
	}
	return all
}

// replacedRoot reports whether a volume has become the root through a replacement, and so holds the same disk as its predecessor.
func replacedRoot(i *model.Instance, v *model.Volume) bool {
	return v.ID == i.RootVolume && len(v.Ancestors) > 0
}

// swapFor gives a disk's new volume the settings of the volume that it replaces. After an unfinished rollback the device may be
// empty, or its volume may not have its settings yet, so a marked volume counts first. Both may be nil.
func swapFor(d disk, old, marked *model.Volume) swap {
	w := swap{placed: placed{Device: d.device, DeleteOnTermination: d.deleteOnTermination}, Snapshot: d.snapshot, Shape: d.shape, Tags: model.Tags{}}
	if old != nil {
		w.Old, w.DeleteOnTermination = placeOf(old), old.DeleteOnTermination
	}
	if marked != nil {
		w.DeleteOnTermination = unfinished(marked.Tags)[2] == "true"
	}
	if like := cmp.Or(marked, old); like != nil {
		w.Shape, w.KMSKey, w.Tags = like.Shape(), like.KMSKey, userTags(like.Tags)
		w.Shape.SizeGiB = max(like.SizeGiB, d.shape.SizeGiB)
	}
	w.Tags[model.TagOrigin] = d.origin
	return w
}

func find(all []*model.Volume, match func(*model.Volume) bool) *model.Volume {
	if at := slices.IndexFunc(all, match); at >= 0 {
		return all[at]
	}
	return nil
}

// calls returns the calls that need permission. The old volumes stand in for the new volumes, which do not exist yet.
func (r *rollback) calls() (calls []call) {
	if r.InPlace {
		calls = append(calls, r.replaceRootCall())
	} else if r.Start {
		calls = append(calls, stopCall(r.Instance), startCall(r.Instance))
	}
	for _, w := range r.Swaps {
		calls = append(calls, r.createCall(w))
		if w.Old.ID == "" {
			continue
		}
		calls = append(calls, deleteCall(w.Old.ID))
		if !r.InPlace {
			calls = append(append(calls, r.detachCall(w.Old)), r.attachCalls(w.Old)...)
		}
	}
	return calls
}

// stackEffects warns about volumes that a CloudFormation stack knows by their IDs.
func (r *rollback) stackEffects(c *action.Call) (out []string) {
	for _, w := range r.Swaps {
		if w.Old.ID != "" && store.StackResourcesByPhysical.Has(c, store.Key(c.Account, c.Region, w.Old.ID)) {
			out = append(out, w.Old.ID+" belongs to a CloudFormation stack, but the new volume will not. Remove it from the template afterwards.")
		}
	}
	return out
}

// effects says what the rollback will do, in sentences for the user to confirm.
func (r *rollback) effects(i *model.Instance, s *snapshot, untouched []*model.Volume) (out []string) {
	name := nameOf(i)
	say := func(format string, args ...any) { out = append(out, fmt.Sprintf(format, args...)) }
	say("%s will return to the snapshot %q of %s UTC.", name, s.name, s.created.UTC().Format(time.DateTime))

	var replaced []string
	for _, w := range r.Swaps {
		if w.Old.ID != "" {
			replaced = append(replaced, w.Old.Device)
		}
	}
	if replaced != nil {
		say("Everything written to %s since then will be lost. This cannot be undone.", strings.Join(replaced, ", "))
	}
	for _, w := range r.Swaps {
		if w.Old.ID == "" {
			say("%s will be created again from the snapshot.", w.Device)
		}
	}

	for _, v := range r.Displaced {
		say("%s is not in the snapshot, but uses its device %s. It will be detached and kept.", v.ID, v.Device)
	}
	for _, v := range untouched {
		say("%s (%s) was added after the snapshot. It stays attached and unchanged.", v.Device, v.ID)
		if v.SnapshotID != "" {
			say("If %s is a copy of the root volume, detach it first, or the guest can boot from it.", v.Device)
		}
	}
	for _, id := range r.Leftovers {
		say("%s remains from an unfinished rollback and will be deleted.", id)
	}

	switch {
	case r.InPlace:
		say("%s will restart and keep its addresses.", name)
	case !r.Start:
		say("%s stays stopped.", name)
	case !r.Running:
		say("%s will start, because it ran before the unfinished rollback.", name)
	default:
		out = append(out, restartEffects(i)...)
	}
	return out
}
