package dlm

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Policies put these tags on the resources that they create, and find the resources by them.
const (
	TagPolicy   = "aws:dlm:lifecycle-policy-id"
	TagSchedule = "aws:dlm:lifecycle-schedule-name"
	TagManaged  = "dlm:managed"
	TagSource   = "aws:dlm:source" // on an image or a copy, the source instance or volume
)

// Runner runs policies. A policy's progress is stored in its row, in the same transaction as each created resource.
// Each resource is therefore created only once, even if the leader changes.
type Runner struct{ *kit.Env }

// lookEvery is how often a policy checks for expired resources.
const lookEvery = time.Hour

var runMeta = store.Meta{Action: "RunLifecyclePolicy", Actor: "control"}

// Keys yields the policies that must run.
func (r *Runner) Keys(v store.View) iter.Seq[string] {
	return func(yield func(string) bool) {
		for p := range store.LifecyclePolicies.List(v) {
			// From schema 7 on, package backup has taken over the operator's policy.
			if p.Enabled && (p.Account != "" || !v.Knows(schema.Backups)) && !yield(p.ID) {
				return
			}
		}
	}
}

// Hint reports a policy that was written, and the policy of a snapshot or an image that can now be copied.
func (r *Runner) Hint(_ store.View, w store.Write, hint func(string)) {
	if _, p, _ := store.LifecyclePolicies.In(w); p != nil {
		hint(p.ID)
	}
	if _, s, _ := store.Snapshots.In(w); s != nil && s.State == model.SnapshotCompleted && s.Tags[TagAwaitedCopies] != "" {
		hint(s.Tags[TagPolicy])
	}
	if _, i, _ := store.Images.In(w); i != nil && i.State == lifecycle.ImageAvailable && i.Tags[TagAwaitedCopies] != "" {
		hint(i.Tags[TagPolicy])
	}
}

// Do runs a policy's due work, and returns when more work is due.
func (r *Runner) Do(ctx context.Context, db store.DB, id string, now time.Time) (time.Duration, error) {
	for more := dueNow(db.Stale(), id, now); more; {
		var failed *targetError
		err := db.Update(ctx, runMeta, func(tx *store.Tx) (err error) {
			more, err = r.step(ctx, tx, id, now)
			return err
		})
		if errors.As(err, &failed) { // the step was rolled back; continue with the next target
			r.Log.Warn("lifecycle policy failed for a target", "policy", id, "target", failed.target, "err", failed.err)
			more = true
			err = db.Update(ctx, runMeta, func(tx *store.Tx) error { return skip(tx, id, failed) })
		}
		if err != nil {
			return 0, err
		}
	}
	if err := r.maintain(ctx, db, id, now); err != nil {
		return 0, err
	}
	wait := lookEvery
	if p := store.LifecyclePolicies.Get(db.Stale(), id); p != nil {
		for _, run := range p.Runs {
			if !run.Due.IsZero() {
				wait = min(wait, max(run.Due.Sub(now), time.Second))
			}
		}
	}
	return wait, nil
}

// maintain copies and deletes what a policy has created. The copies begin first, because their originals may be due to expire.
func (r *Runner) maintain(ctx context.Context, db store.DB, id string, now time.Time) error {
	p := store.LifecyclePolicies.Get(db.Stale(), id)
	if p == nil || !p.Enabled {
		return nil
	}
	d, err := Details(p)
	if err != nil {
		return err
	}

	if err := r.copyToRegions(ctx, db, p, d, now); err != nil {
		return err
	}
	return r.expire(ctx, db, p, d, now)
}

func dueNow(r store.Reader, id string, now time.Time) bool {
	p := store.LifecyclePolicies.Get(r, id)
	return p != nil && slices.ContainsFunc(p.Runs, func(x model.PolicyRun) bool { return !x.Due.IsZero() && !x.Due.After(now) })
}

// targetError says that the snapshot or image of a target could not be created.
type targetError struct {
	run    int
	target string
	err    error
}

// Error implements error.
func (e *targetError) Error() string { return e.target + ": " + e.err.Error() }

// skip skips a target, and records the reason.
func skip(tx *store.Tx, id string, f *targetError) error {
	p := store.LifecyclePolicies.Get(tx, id)
	if p == nil || f.run >= len(p.Runs) {
		return nil
	}
	next := *p
	next.Runs = slices.Clone(p.Runs)
	next.Runs[f.run].After, next.Message = f.target, f.Error()
	return store.LifecyclePolicies.Put(tx, &next)
}

// step creates one snapshot or image that is due, or finishes a schedule's run if no target is left.
func (r *Runner) step(ctx context.Context, tx *store.Tx, id string, now time.Time) (more bool, err error) {
	p := store.LifecyclePolicies.Get(tx, id)
	if p == nil || !p.Enabled {
		return false, nil
	}
	d, err := Details(p)
	if err != nil {
		return false, err
	}
	for n, s := range schedules(d) {
		if n >= len(p.Runs) || p.Runs[n].Due.IsZero() || p.Runs[n].Due.After(now) {
			continue
		}
		next := *p
		next.Runs = slices.Clone(p.Runs)
		of := targets(tx, p, d, next.Runs[n].After)
		if of == nil {
			if next.Runs[n].Due, err = s.due(now); err != nil {
				return false, err
			}
			next.Runs[n].After = ""
			return true, store.LifecyclePolicies.Put(tx, &next)
		}
		if err := r.make(&run{ctx, tx, p, d, s}, of); err != nil {
			return false, &targetError{n, of.id, err}
		}
		next.Runs[n].After = of.id
		return true, store.LifecyclePolicies.Put(tx, &next)
	}
	return false, nil
}

// target is a volume or an instance that a policy applies to.
type target struct {
	id string
	model.Owned
	tags model.Tags
}

// targets returns a policy's next target after the given ID, in the order of IDs, or nil.
func targets(r store.Reader, p *model.LifecyclePolicy, d *dlm.PolicyDetails, after string) (first *target) {
	for t := range candidates(r, p, d) {
		if t.id > after && (first == nil || t.id < first.id) && selects(p, d, t) {
			first = new(t)
		}
	}
	return first
}

func selects(p *model.LifecyclePolicy, d *dlm.PolicyDetails, t target) bool {
	return p.Default != "" || tagged(t.tags, d.TargetTags)
}

// candidates yields the resources that a policy would select if they had its target tags.
func candidates(r store.Reader, p *model.LifecyclePolicy, d *dlm.PolicyDetails) iter.Seq[target] {
	kind := cmp.Or(p.Default, "VOLUME")
	if len(d.ResourceTypes) > 0 {
		kind = d.ResourceTypes[0]
	}
	owns := func(of model.Owned) bool { return p.Account == "" || of == p.Owned }

	if kind == "INSTANCE" {
		return func(yield func(target) bool) {
			for i := range rowsOf(r, store.InstancesByAccount, p.Account) {
				s := lifecycle.State(r, i)
				usable := (s == model.StateRunning || s == model.StateStopped) && !excluded(d, i.Tags, "", false)
				if usable && owns(i.Owned) && !yield(target{i.ID, i.Owned, i.Tags}) {
					return
				}
			}
		}
	}

	return func(yield func(target) bool) {
		for v := range rowsOf(r, store.VolumesByAccount, p.Account) {
			root := ptr.Val(store.Instances.Get(r, v.Instance)).RootVolume == v.ID
			usable := (v.State == model.VolumeInUse || v.State == model.VolumeAvailable) && !excluded(d, v.Tags, v.Type, root)
			if usable && v.OwnedBy(v.Account, v.Region) && owns(v.Owned) && !yield(target{v.ID, v.Owned, v.Tags}) {
				return
			}
		}
	}
}

func rowsOf[R any](r store.Reader, byAccount *store.Index[*R], account string) iter.Seq[*R] {
	if account == "" {
		return byAccount.Table().List(r)
	}
	return byAccount.All(r, account)
}

// tagged reports whether tags contains any of the wanted tags.
func tagged(tags model.Tags, wanted []*dlm.Tag) bool {
	return slices.ContainsFunc(wanted, func(t *dlm.Tag) bool {
		v, ok := tags[ptr.Val(t.Key)]
		return ok && v == ptr.Val(t.Value)
	})
}

// excluded reports whether a default policy excludes a resource.
func excluded(d *dlm.PolicyDetails, tags model.Tags, volumeType string, root bool) bool {
	e := d.Exclusions
	return e != nil && (tagged(tags, e.ExcludeTags) || (root && ptr.Val(e.ExcludeBootVolumes)) || slices.Contains(e.ExcludeVolumeTypes, volumeType))
}

// run is the context of a policy's work in one transaction.
type run struct {
	ctx    context.Context
	tx     *store.Tx
	policy *model.LifecyclePolicy
	d      *dlm.PolicyDetails
	s      schedule
}

// call calls an EC2 action as the policy's role.
func call[Out any](r *Runner, x *run, of model.Owned, name string, in wire.Input) (*Out, error) {
	c, err := r.actFor(x.ctx, x.tx, x.policy, of)
	if err != nil {
		return nil, err
	}
	return kit.Do[Out](r.Env, c, "ec2:"+name, in)
}

// make creates a schedule's snapshots or image for one target.
func (r *Runner) make(x *run, of *target) error {
	tags := x.s.tagsFor(of.id, x.tx.Now())
	if ptr.Val(x.s.CopyTags) && (len(x.d.ResourceTypes) == 0 || x.d.ResourceTypes[0] == "VOLUME" || *x.d.PolicyType == ofImages) {
		for k, v := range of.tags {
			if _, ok := tags[k]; !ok && !kit.ReservedTag(k) {
				tags[k] = v
			}
		}
	}
	words := "Created for policy: " + x.policy.ID + " schedule: " + *x.s.Name
	switch {
	case *x.d.PolicyType == ofImages:
		noReboot := x.d.Parameters == nil || ptr.Or(x.d.Parameters.NoReboot, true)
		name := x.policy.ID + "_" + of.id + "_" + x.tx.Now().UTC().Format("20060102T150405Z")
		out, err := call[gen.CreateImageResult](r, x, of.Owned, "CreateImage", &gen.CreateImageRequest{InstanceId: &of.id, Name: &name, Description: &words, NoReboot: &noReboot, TagSpecifications: append(specs("image", tags), specs("snapshot", tags)...)})
		if err != nil {
			return err
		}
		return x.mark(*out.ImageId, of.id)
	case of.id[0] == 'i':
		return r.makeOfInstance(x, of, words, tags)
	}
	out, err := call[gen.Snapshot](r, x, of.Owned, "CreateSnapshot", &gen.CreateSnapshotRequest{VolumeId: &of.id, Description: &words, TagSpecifications: specs("snapshot", tags)})
	if err != nil {
		return err
	}
	return r.finish(x, of.Owned, *out.SnapshotId)
}

// makeOfInstance creates snapshots of an instance's volumes at the same point in time.
func (r *Runner) makeOfInstance(x *run, of *target, words string, tags model.Tags) error {
	in := &gen.CreateSnapshotsRequest{InstanceSpecification: &gen.InstanceSpecification{InstanceId: &of.id}, Description: &words, TagSpecifications: specs("snapshot", tags)}
	if ptr.Val(x.s.CopyTags) {
		in.CopyTagsFromSource = new("volume")
	}
	if p := x.d.Parameters; p != nil {
		in.InstanceSpecification.ExcludeBootVolume = p.ExcludeBootVolume
		for _, v := range lifecycle.DataVolumes(x.tx, store.Instances.Get(x.tx, of.id)) {
			if tagged(v.Tags, p.ExcludeDataVolumeTags) {
				in.InstanceSpecification.ExcludeDataVolumeIds = append(in.InstanceSpecification.ExcludeDataVolumeIds, v.ID)
			}
		}
	}
	out, err := call[gen.CreateSnapshotsResult](r, x, of.Owned, "CreateSnapshots", in)
	if err != nil {
		return err
	}
	for _, s := range out.Snapshots {
		if err := r.finish(x, of.Owned, *s.SnapshotId); err != nil {
			return err
		}
	}
	return nil
}

func specs(resourceType string, tags model.Tags) []*gen.TagSpecification {
	if len(tags) == 0 {
		return nil
	}
	list := kit.TagList(tags, func(key, value *string) *gen.Tag { return &gen.Tag{Key: key, Value: value} })
	return []*gen.TagSpecification{{ResourceType: &resourceType, Tags: list}}
}

// finish marks a snapshot as the policy's, and shares it.
func (r *Runner) finish(x *run, of model.Owned, snapshot string) error {
	if err := x.mark(snapshot, ""); err != nil {
		return err
	}
	for _, s := range x.s.ShareRules {
		if _, err := call[gen.ModifySnapshotAttributeResult](r, x, of, "ModifySnapshotAttribute", &gen.ModifySnapshotAttributeRequest{SnapshotId: &snapshot, OperationType: new("add"), UserIds: s.TargetAccounts}); err != nil {
			return err
		}
	}
	return nil
}

// mark gives a created resource the tags by which the policy finds it later. source is the instance of an image.
func (x *run) mark(id, source string) error {
	return x.editTags(id, func(tags model.Tags) {
		x.markAsOwn(tags)
		if source != "" {
			tags[TagSource] = source
		}
		if rules := x.s.CrossRegionCopyRules; len(rules) > 0 {
			tags[TagAwaitedCopies] = strings.Join(kit.Map(rules, regionOf), " ")
		}
	})
}

func (x *run) markAsOwn(tags model.Tags) {
	tags[TagPolicy], tags[TagSchedule], tags[TagManaged] = x.policy.ID, *x.s.Name, "true"
}

// editTags changes the tags of a snapshot or an image, unless it was deleted.
func (x *run) editTags(id string, edit func(model.Tags)) error {
	if s := store.Snapshots.Get(x.tx, id); s != nil && s.State != model.SnapshotDeleted {
		next := *s
		next.Tags = s.Tags.Clone()
		edit(next.Tags)
		return store.Snapshots.Put(x.tx, &next)
	}

	if i := store.Images.Get(x.tx, id); i != nil {
		next := *i
		next.Tags = i.Tags.Clone()
		edit(next.Tags)
		return store.Images.Put(x.tx, &next)
	}
	return nil
}
