package jobs

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client/instancesnapshot"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// refuse returns the error for a request that cannot be carried out in the present state.
func refuse(format string, args ...any) error {
	return apierr.New("ConflictException", format, args...)
}

// call is one of EC2's actions with its request.
type call struct {
	action string
	in     wire.Input
}

// permitted checks that the caller may make calls. Other errors are left to the real calls, which can depend on earlier steps.
func (s *service) permitted(c *action.Call, calls ...call) error {
	for _, x := range calls {
		if err := s.Env.Check(c, "ec2:"+x.action, x.in); apierr.Is(err, "UnauthorizedOperation") {
			denied := *apierr.From(err)
			denied.Message = "nothing was changed, because a permission is missing: " + denied.Message
			return &denied
		}
	}
	return nil
}

// run makes calls in a step, and stops at the first error.
func run(r *job.Run, calls ...call) error {
	for _, x := range calls {
		if _, err := r.Env.Run(r.Call, "ec2:"+x.action, x.in); err != nil {
			return err
		}
	}
	return nil
}

// living returns an instance of the caller that is not terminated.
func living(c *action.Call, id string) (*model.Instance, error) {
	i := store.Instances.Get(c, id)
	switch {
	case i == nil || i.Owned != c.Owner():
		return nil, apierr.New("ResourceNotFoundException", "the instance %q does not exist", id)
	case i.Effective() == model.WantTerminated:
		return nil, refuse("%s is terminated", nameOf(i))
	}
	return i, nil
}

func nameOf(i *model.Instance) string { return cmp.Or(i.Tags["Name"], i.ID) }

// hostPatience is how long a step waits for a host that is down.
const hostPatience = 15 * time.Minute

// hostUp returns a job.Trouble while a host is down.
func hostUp(r store.Reader, id string) error {
	if h := store.Hosts.Get(r, id); h != nil && !h.Up {
		return job.Trouble(hostPatience, "the host is down")
	}
	return nil
}

// settled returns an instance once its guest runs or it is stopped, and it is neither migrating nor replacing its root volume.
func settled(r *job.Run, id string) (_ *model.Instance, running bool, err error) {
	i, err := living(r.Call, id)
	if err != nil {
		return nil, false, err
	}
	state, b := lifecycle.State(r, i), lifecycle.Boot(r, i)
	switch {
	case state == model.StateStopped:
		return i, false, nil
	case b != nil && hostUp(r, b.Host) != nil:
		return nil, false, hostUp(r, b.Host)
	case state != model.StateRunning:
		return nil, false, job.Wait("%s is %s", nameOf(i), state.Name)
	case b.Phase != model.PhaseRunning || lifecycle.ReplacingRoot(r, id) != nil:
		return nil, false, job.Wait("%s is restarting", nameOf(i))
	case lifecycle.IncomingMigration(r, id) != nil:
		return nil, false, job.Wait("%s is migrating", nameOf(i))
	}
	return i, true, nil
}

// attachedTo returns an instance's volumes. Snapshots leave its CDs out.
func attachedTo(r store.Reader, instance string) []*model.Volume {
	return slices.DeleteFunc(slices.Collect(store.VolumesByInstance.All(r, instance)), func(v *model.Volume) bool {
		return v.IsCD() || v.State == model.VolumeDeleting
	})
}

// userTags returns the tags that a copy of a resource can have. It omits EC2's reserved tags and the rollback state of
// earlier releases.
func userTags(all model.Tags, without ...string) model.Tags {
	out := model.Tags{}
	for key, value := range all {
		if !kit.ReservedTag(key) && key != tagRollback && !slices.Contains(without, key) {
			out[key] = value
		}
	}
	return out
}

func toTags(tags model.Tags) (out []*gen.Tag) {
	for _, key := range slices.Sorted(maps.Keys(tags)) {
		out = append(out, &gen.Tag{Key: &key, Value: new(tags[key])})
	}
	return out
}

func tagSpec(resourceType string, tags model.Tags) []*gen.TagSpecification {
	if len(tags) == 0 {
		return nil
	}
	return []*gen.TagSpecification{{ResourceType: &resourceType, Tags: toTags(tags)}}
}

// snapshot is an instance snapshot: an image with the tags of package instancesnapshot.
type snapshot struct {
	id, name string
	created  time.Time
	disks    []disk // the root is first
}

type disk struct {
	device, snapshot    string
	origin              string // identifies the volume across rollbacks
	volume              string // of which the snapshot was taken
	shape               model.VolumeShape
	deleteOnTermination bool
}

// findSnapshot returns a complete snapshot of an instance. An empty id means the newest.
func (s *service) findSnapshot(c *action.Call, i *model.Instance, id string) (*snapshot, error) {
	found, err := kit.Do[gen.DescribeImagesResult](s.Env, c, "ec2:DescribeImages", &gen.DescribeImagesRequest{
		Owners: []string{"self"}, Filters: []*gen.Filter{{Name: new("tag:" + instancesnapshot.TagSnapshotOf), Values: []string{i.ID}}},
	})
	if err != nil {
		return nil, err
	}
	if len(found.Images) == 0 {
		return nil, refuse("%s has no snapshots", nameOf(i))
	}

	var row *model.Image
	var shown *gen.Image
	for _, image := range found.Images {
		x := store.Images.Get(c, *image.ImageId)
		if x.ID == id || (id == "" && (row == nil || x.Created.After(row.Created))) {
			row, shown = x, image
		}
	}
	if row == nil {
		return nil, refuse("%s has no snapshot %s; choose one of its other snapshots", nameOf(i), id)
	}

	out := &snapshot{id: row.ID, name: cmp.Or(row.Tags["Name"], row.ID), created: row.Created}
	if percent, failure := progressOf(c, row); failure != "" {
		return nil, refuse("the snapshot %q failed: %s", out.name, failure)
	} else if row.State != lifecycle.ImageAvailable {
		return nil, refuse("the snapshot %q is only %d%% complete; try again when it is available", out.name, percent)
	}
	for _, m := range shown.BlockDeviceMappings {
		if e := m.Ebs; e != nil && e.SnapshotId != nil {
			shape := model.VolumeShape{
				SizeGiB: int(ptr.Val(e.VolumeSize)), Type: ptr.Val(e.VolumeType), IOPS: int(ptr.Val(e.Iops)), ThroughputMiB: int(ptr.Val(e.Throughput)),
			}
			origin, volume := row.Tags[instancesnapshot.TagVolume+*m.DeviceName], ""
			if x := store.Snapshots.Get(c, *e.SnapshotId); x != nil {
				volume = x.Volume
			}
			out.disks = append(out.disks, disk{*m.DeviceName, *e.SnapshotId, origin, volume, shape, ptr.Val(e.DeleteOnTermination)})
		}
	}
	return out, nil
}

// progressOf returns how complete an image's snapshots are, or why one has failed.
func progressOf(r store.Reader, image *model.Image) (percent int, failure string) {
	percent = 100
	for _, id := range image.Snapshots() {
		x := store.Snapshots.Get(r, id)
		if x == nil {
			continue
		}
		if state, message := x.Shown(); state == model.SnapshotError {
			return 0, cmp.Or(message, "no reason was reported")
		}
		percent = min(percent, x.Progress)
	}
	if image.State == lifecycle.ImageFailed {
		return 0, fmt.Sprintf("the image %s is failed", image.ID)
	}
	return percent, ""
}
