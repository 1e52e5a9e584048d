package ec2

import (
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerRootTasks(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateReplaceRootVolumeTask", Resource: "+replace-root-volume-task +volume instance snapshot image", Mutates: true}, a.createReplaceRootVolumeTask)
	wire.Check(r, "CreateReplaceRootVolumeTask", checkReplaceRoot)
	wire.Handle(r, wire.Spec{Name: "DescribeReplaceRootVolumeTasks"}, a.describeReplaceRootVolumeTasks)
}

var rootTaskListing = resource.RootTasks.Listing("DescribeReplaceRootVolumeTasks", wire.PageLimits{Min: 1, Max: 50},
	resource.Fields[*model.RootTask]{
		"instance-id": func(t *model.RootTask) []string { return resource.StringValue(t.Instance) },
	}).WithoutTagFilters()

func checkReplaceRoot(in *gen.CreateReplaceRootVolumeTaskRequest) error {
	if ptr.Val(in.SnapshotId) != "" && ptr.Val(in.ImageId) != "" {
		return apierr.New("InvalidParameterCombination", "The parameters SnapshotId and ImageId cannot be used together.")
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "replace-root-volume-task")
}

func (a *API) createReplaceRootVolumeTask(c *action.Call, in *gen.CreateReplaceRootVolumeTaskRequest) (*gen.CreateReplaceRootVolumeTaskResult, error) {
	if err := checkReplaceRoot(in); err != nil {
		return nil, err
	}
	i, err := resource.Instances.Require(c, ptr.Val(in.InstanceId))
	if err != nil {
		return nil, err
	}
	if !c.Knows(schema.RootReplacement) {
		return nil, store.ErrUpgrading
	}
	old := store.Volumes.Get(c, i.RootVolume)
	switch b := lifecycle.Boot(c, i); {
	case lifecycle.State(c, i) != model.StateRunning || b.Phase != model.PhaseRunning || old == nil:
		return nil, apierr.New("IncorrectInstanceState", "The instance '%s' is not in the 'running' state.", i.ID)
	case lifecycle.ReplacingRoot(c, i.ID) != nil:
		return nil, apierr.New("IncorrectState", "The root volume of the instance '%s' is already being replaced.", i.ID)
	case lifecycle.IncomingMigration(c, i.ID) != nil:
		return nil, apierr.New("IncorrectState", "The instance '%s' is migrating to another host. Try again when the migration is complete.", i.ID)
	}
	tags := resource.NewTags(in.TagSpecifications, "replace-root-volume-task")
	t := model.RootTask{
		ID: ids.New(ids.RootTask), Owned: c.Owner(), Instance: i.ID, Snapshot: ptr.Val(in.SnapshotId), Image: ptr.Val(in.ImageId), Old: old.ID,
		DeleteReplaced: ptr.Val(in.DeleteReplacedRootVolume), Tags: tags,
	}
	from, err := newRoot(c, i, old, &t)
	if err != nil {
		return nil, err
	}
	if t.Image != "" {
		image := store.Images.Get(c, t.Image)
		if err := a.checkNewRoot(c, i, image); err != nil {
			return nil, err
		}
		from.sizeGiB = max(from.sizeGiB, lifecycle.ImageRequirements(image).DiskGiB)
	}
	v, err := a.rootLike(c, old, from)
	if err != nil {
		return nil, err
	}
	made, err := lifecycle.ReplaceRoot(c.Tx, t, *v)
	if err != nil {
		return nil, err
	}
	out := toRootTask(made)
	out.TaskState = new(string(model.RootTaskPending)) // EC2 always returns this state, whatever the actual state is
	return &gen.CreateReplaceRootVolumeTaskResult{ReplaceRootVolumeTask: out}, nil
}

// newRoot finds the initial content of an instance's new root volume.
func newRoot(c *action.Call, i *model.Instance, old *model.Volume, t *model.RootTask) (content, error) {
	roots := append([]string{old.ID}, copies.Ancestors(c, old)...)
	t.LaunchDigest, t.LaunchSnapshot = old.ImageDigest, old.SnapshotID
	for before := range store.RootTasksByInstance.All(c, i.ID) {
		roots = append(roots, before.Old, before.New)
		t.LaunchDigest, t.LaunchSnapshot = before.LaunchDigest, before.LaunchSnapshot
	}
	if t.Image != "" {
		return rootOfImage(c, i, t.Image)
	}
	if t.Snapshot == "" || t.Snapshot == t.LaunchSnapshot {
		if t.LaunchSnapshot == "" && t.LaunchDigest == "" {
			return content{}, apierr.New("InvalidParameterValue",
				"The instance '%s' was launched with an empty root volume. Specify a snapshot or an image.", i.ID)
		}
		s := store.Snapshots.Get(c, t.LaunchSnapshot)
		if t.LaunchDigest == "" && (s == nil || s.State != model.SnapshotCompleted) {
			return content{}, apierr.New("InvalidSnapshot.NotFound",
				"The snapshot '%s' that the instance '%s' was launched from no longer exists.", t.LaunchSnapshot, i.ID)
		}
		return content{snapshot: t.LaunchSnapshot, digest: t.LaunchDigest}, nil
	}
	from, err := snapshotContent(c, t.Snapshot)
	if err != nil {
		return content{}, err
	}
	if s := store.Snapshots.Get(c, t.Snapshot); s == nil || !slices.Contains(roots, s.Volume) {
		return content{}, apierr.New("InvalidParameterValue",
			"The snapshot '%s' was not created from a root volume of the instance '%s'.", t.Snapshot, i.ID)
	}
	return from, nil
}

func rootOfImage(c *action.Call, i *model.Instance, id string) (content, error) {
	image, err := getImage(c, id)
	if err != nil {
		return content{}, err
	}
	if image.State != imageAvailable {
		return content{}, apierr.New("IncorrectState", "The image '%s' is %s. It must be 'available' to replace a root volume.", image.ID, image.State)
	}
	if image.ISO {
		return content{}, apierr.New("InvalidParameterValue", "The image '%s' is an ISO, and has no content for a root volume.", image.ID)
	}
	if image.Arch != i.Arch {
		return content{}, apierr.New("InvalidParameterValue",
			"The image '%s' has the architecture %s, but the instance '%s' has the architecture %s.", image.ID, image.Arch, i.ID, i.Arch)
	}
	if image.Platform != i.Platform {
		return content{}, apierr.New("InvalidParameterValue", "The image '%s' has the platform %s, but the instance '%s' has the platform %s.",
			image.ID, model.PlatformDetails(image.Platform), i.ID, model.PlatformDetails(i.Platform))
	}
	return content{image.SnapshotID, image.Digest, sizeGiB(image)}, nil
}

// rootLike describes a volume with the settings of old and the initial content from.
func (a *API) rootLike(c *action.Call, old *model.Volume, from content) (*model.Volume, error) {
	v := &model.Volume{ID: ids.New(ids.Volume), Owned: old.Owned, Zone: old.Zone, ImageDigest: from.digest, SnapshotID: from.snapshot}
	shape := old.Shape()
	shape.SizeGiB = max(shape.SizeGiB, from.sizeGiB)
	setShape(v, shape)
	if err := resource.CheckRegionQuota(c, a.cloud, quotaVolumes, resource.Volumes); err != nil {
		return nil, err
	}
	if err := a.moreGiB(c, model.VolumeShape{}, shape); err != nil {
		return nil, err
	}
	of := store.Snapshots.Get(c, from.snapshot)
	if from.digest == "" {
		if !lifecycle.CanRead(c, of, store.Hosts.Get(c, old.Host)) {
			return nil, apierr.WithStatus(500, "InsufficientInstanceCapacity", "The instance's host cannot access the snapshot '%s'.", of.ID).
				Because("the host with the snapshot's repository is down, or one of the two hosts needs an upgrade")
		}
	}
	var err error
	v.KMSKey, v.DataKey, err = a.newKey(c, encryption{old.KMSKey != "", old.KMSKey}, of, false)
	return v, err
}

func (a *API) describeReplaceRootVolumeTasks(c *action.Call, in *gen.DescribeReplaceRootVolumeTasksRequest) (*gen.DescribeReplaceRootVolumeTasksResult, error) {
	rows, next, err := rootTaskListing.Page(c, in.ReplaceRootVolumeTaskIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeReplaceRootVolumeTasksResult{ReplaceRootVolumeTasks: kit.Map(rows, toRootTask), NextToken: next}, err
}

func toRootTask(t *model.RootTask) *gen.ReplaceRootVolumeTask {
	out := &gen.ReplaceRootVolumeTask{
		ReplaceRootVolumeTaskId: &t.ID, InstanceId: &t.Instance, TaskState: new(string(t.State)), StartTime: new(t.Created.UTC().Format(time.RFC3339)),
		SnapshotId: ptr.NonZero(t.Snapshot), ImageId: ptr.NonZero(t.Image), DeleteReplacedRootVolume: &t.DeleteReplaced, Tags: resource.TagsOrEmpty(t.Tags),
	}
	if !t.Ended.IsZero() {
		out.CompleteTime = new(t.Ended.UTC().Format(time.RFC3339))
	}
	return out
}
