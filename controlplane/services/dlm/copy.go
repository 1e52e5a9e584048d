package dlm

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/dlm"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A policy keeps the progress of its copies in tags, which users cannot change. An original lists the regions that still lack
// a complete copy. A new leader therefore continues where the last one stopped, and a copy that the user deletes does not return.
const (
	TagAwaitedCopies = "aws:dlm:awaited-copies" // on an original: regions, separated by spaces
	TagOriginal      = "aws:dlm:original"       // on a copy: the snapshot or image that it was copied from
	TagOriginalTime  = "aws:dlm:original-time"  // on a copy: when that original was created
	TagExpires       = "aws:dlm:expirationTime" // on a copy
)

const (
	// maxCopying limits the unfinished copies of a policy.
	maxCopying = 20
	// retryCopyAfter is how long after its start a failed copy is deleted and tried again.
	retryCopyAfter = time.Hour
)

// product is a snapshot or an image that a policy has created or copied.
type product struct {
	id string
	model.Owned
	tags      model.Tags
	created   time.Time
	snapshots []string
	// state is that of a snapshot. An image is completed while it is available.
	state model.SnapshotState
}

func (p product) isCopy() bool { return p.tags[TagOriginal] != "" }

func (p product) awaited() []string { return strings.Fields(p.tags[TagAwaitedCopies]) }

// anySnapshot reports whether one of a product's snapshots matches.
func anySnapshot(r store.Reader, p product, match func(*model.Snapshot) bool) bool {
	return slices.ContainsFunc(p.snapshots, func(id string) bool {
		s := store.Snapshots.Get(r, id)
		return s != nil && match(s)
	})
}

var imageStates = map[string]model.SnapshotState{
	lifecycle.ImagePending: model.SnapshotPending, lifecycle.ImageAvailable: model.SnapshotCompleted, lifecycle.ImageFailed: model.SnapshotError,
}

// products returns a policy's snapshots or images in all regions, the newest first.
func products(r store.Reader, p *model.LifecyclePolicy, d *dlm.PolicyDetails) (all []product) {
	if ptr.Val(d.PolicyType) == ofImages {
		for i := range store.ImagesByAccount.All(r, p.Account) {
			if i.Tags[TagPolicy] == p.ID && i.State != lifecycle.ImageDeregistered {
				all = append(all, product{i.ID, i.Owned, i.Tags, i.Created, i.Snapshots(), imageStates[i.State]})
			}
		}
	} else {
		for s := range store.SnapshotsByAccount.All(r, p.Account) {
			if s.Tags[TagPolicy] == p.ID && !s.Bin.Holds() {
				all = append(all, product{s.ID, s.Owned, s.Tags, s.Created, []string{s.ID}, s.State})
			}
		}
	}

	slices.SortFunc(all, func(a, b product) int { return cmp.Or(b.created.Compare(a.created), cmp.Compare(a.id, b.id)) })
	return all
}

// awaitedCopy is the copy of one original to one region.
type awaitedCopy struct {
	original product
	region   string
	schedule schedule
	rule     *dlm.CrossRegionCopyRule // nil if the policy no longer copies to the region
	made     product                  // zero if the copy has not begun
}

// awaitedCopies returns the copies that a policy has not completed, those of the newest originals first.
func awaitedCopies(d *dlm.PolicyDetails, all []product) (out []awaitedCopy) {
	copies := map[string]product{}
	for _, x := range all {
		if x.isCopy() {
			copies[store.Key(x.tags[TagOriginal], x.Region)] = x
		}
	}

	for _, x := range all {
		s := scheduleNamed(d, x.tags[TagSchedule])
		for _, region := range x.awaited() {
			out = append(out, awaitedCopy{x, region, s, s.ruleFor(region), copies[store.Key(x.id, region)]})
		}
	}
	return out
}

// canBegin reports whether the original is complete, and a host can copy it now.
func (a awaitedCopy) canBegin(r store.Reader) bool {
	hasNoHost := func(s *model.Snapshot) bool { return lifecycle.CopyHost(r, s, a.region) == nil }
	return a.original.state == model.SnapshotCompleted && !anySnapshot(r, a.original, hasNoHost)
}

// copyToRegions begins the copies that a policy's originals wait for, and notes those that have completed.
func (r *Runner) copyToRegions(ctx context.Context, db store.DB, p *model.LifecyclePolicy, d *dlm.PolicyDetails, now time.Time) error {
	v := db.Stale()
	awaited := awaitedCopies(d, products(v, p, d))

	copying := 0
	for _, a := range awaited {
		if a.made.state == model.SnapshotPending {
			copying++
		}
	}

	for _, a := range awaited {
		var step func(*run) error
		switch {
		case a.rule == nil || a.made.state == model.SnapshotCompleted:
			step = a.stopAwaiting
		case a.made.id == "" && copying < maxCopying && a.canBegin(v):
			copying++
			step = func(x *run) error { return r.beginCopy(x, a, now) }
		default:
			continue
		}

		err := db.Update(ctx, runMeta, func(tx *store.Tx) error { return step(&run{ctx, tx, p, d, a.schedule}) })
		if err != nil {
			return err
		}
	}
	return nil
}

// stopAwaiting removes the region from the original's tag.
func (a awaitedCopy) stopAwaiting(x *run) error {
	return x.editTags(a.original.id, func(tags model.Tags) {
		rest := slices.DeleteFunc(strings.Fields(tags[TagAwaitedCopies]), func(region string) bool { return region == a.region })
		tags[TagAwaitedCopies] = strings.Join(rest, " ")
		if len(rest) == 0 {
			delete(tags, TagAwaitedCopies)
		}
	})
}

// beginCopy starts a copy. If EC2 refuses it, the policy gives that copy up and reports the reason, as it does for a snapshot.
func (r *Runner) beginCopy(x *run, a awaitedCopy, now time.Time) error {
	id, refusal := r.callCopy(x, a)
	if refusal != nil {
		if p := store.LifecyclePolicies.Get(x.tx, x.policy.ID); p != nil {
			next := *p
			next.Message = "copy " + a.original.id + " to " + a.region + ": " + refusal.Error()
			if err := store.LifecyclePolicies.Put(x.tx, &next); err != nil {
				return err
			}
		}
		return a.stopAwaiting(x)
	}

	source := a.original.tags[TagSource]
	if s := store.Snapshots.Get(x.tx, a.original.id); s != nil {
		source = s.Volume
	}
	keep := a.rule.RetainRule
	return x.editTags(id, func(tags model.Tags) {
		x.markAsOwn(tags)
		tags[TagSource], tags[TagOriginal] = source, a.original.id
		tags[TagOriginalTime] = a.original.created.UTC().Format(time.RFC3339)
		tags[TagExpires] = after(now, *keep.Interval, *keep.IntervalUnit).UTC().Format(time.RFC3339)
	})
}

// callCopy calls EC2 in the destination's region, and returns the ID of the copy.
func (r *Runner) callCopy(x *run, a awaitedCopy) (string, error) {
	tags := model.Tags{}
	for key, value := range a.original.tags {
		if ptr.Val(a.rule.CopyTags) && !kit.ReservedTag(key) && key != TagManaged {
			tags[key] = value
		}
	}

	there := model.Owned{Account: a.original.Account, Region: a.region}
	words := "Created for policy: " + x.policy.ID + " schedule: " + *x.s.Name
	encrypted, key := ptr.NonZero(*a.rule.Encrypted), ptr.NonZero(ptr.Val(a.rule.CmkArn))

	if image := store.Images.Get(x.tx, a.original.id); image != nil {
		out, err := call[gen.CopyImageResult](r, x, there, "CopyImage", &gen.CopyImageRequest{
			SourceRegion: &image.Region, SourceImageId: &image.ID, Name: &image.Name, Description: &words,
			Encrypted: encrypted, KmsKeyId: key,
			TagSpecifications: append(specs("image", tags), specs("snapshot", tags)...),
		})
		return ptr.Val(ptr.Val(out).ImageId), err
	}

	out, err := call[gen.CopySnapshotResult](r, x, there, "CopySnapshot", &gen.CopySnapshotRequest{
		SourceRegion: &a.original.Region, SourceSnapshotId: &a.original.id, Description: &words,
		Encrypted: encrypted, KmsKeyId: key,
		TagSpecifications: specs("snapshot", tags),
	})
	return ptr.Val(ptr.Val(out).SnapshotId), err
}
