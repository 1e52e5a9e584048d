package ec2

import (
	"cmp"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerImageTasks(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "ImportImage", Resource: "+import-image-task +image +snapshot snapshot", Mutates: true,
		Partial: "no licenses"}, a.importImage)
	wire.Check(r, "ImportImage", checkImportImage)
	wire.DryRun(r, "ImportImage", a.tryImportImage)
	wire.Handle(r, wire.Spec{Name: "DescribeImportImageTasks"}, a.describeImportImageTasks)
	wire.Handle(r, wire.Spec{Name: "ImportSnapshot", Resource: "+import-snapshot-task +snapshot", Mutates: true}, a.importSnapshot)
	wire.Check(r, "ImportSnapshot", checkImportSnapshot)
	wire.Handle(r, wire.Spec{Name: "DescribeImportSnapshotTasks"}, a.describeImportSnapshotTasks)
	wire.Handle(r, wire.Spec{Name: "CancelImportTask", Resource: "import-image-task import-snapshot-task", Mutates: true}, a.cancelImportTask)
	wire.Handle(r, wire.Spec{Name: "ExportImage", Resource: "+export-image-task image", Mutates: true}, a.exportImage)
	wire.Check(r, "ExportImage", checkExportImage)
	wire.Handle(r, wire.Spec{Name: "DescribeExportImageTasks"}, a.describeExportImageTasks)
	wire.Handle(r, wire.Spec{Name: "CancelExportTask", Resource: "export-image-task", Mutates: true}, a.cancelExportTask)
}

func taskListing(action string, of *resource.Type[*model.ImageTask]) *resource.Listing[*model.ImageTask] {
	all := of.Listing(action, wire.PageLimits{Min: 1, Max: 1000}, resource.Fields[*model.ImageTask]{
		"task-state": func(t *model.ImageTask) []string { return resource.StringValue(taskStatus(t)) },
	})
	return all.Where(func(t *model.ImageTask) bool { return ids.Valid(of.Kind.Prefix, t.ID) })
}

var (
	importImageTasks    = taskListing("DescribeImportImageTasks", resource.ImportImageTasks)
	importSnapshotTasks = taskListing("DescribeImportSnapshotTasks", resource.ImportSnapshotTasks)
	exportImageTasks    = taskListing("DescribeExportImageTasks", resource.ExportImageTasks)
)

// taskStatus returns a task's state as EC2 shows it. Only snapshot imports have an error state. The other two kinds of
// task are shown as deleted when they fail, with the reason.
func taskStatus(t *model.ImageTask) string {
	if t.State == model.TaskFailed && !ids.Valid(ids.ImportSnapshot, t.ID) {
		return model.TaskDeleted
	}
	return t.State
}

// taskProgress returns an active task's progress in percent, and its current stage. For a finished task, it returns no
// progress, and the reason why the task ended.
func taskProgress(r store.Reader, t *model.ImageTask) (percent, message *string) {
	if t.State != model.TaskActive {
		return nil, ptr.NonZero(t.Message)
	}
	done, stage := t.Progress, t.Stage
	if len(t.Disks) > 0 {
		done, stage = 0, ""
		for _, d := range t.Disks {
			s := store.Snapshots.Get(r, d.Snapshot)
			if s == nil {
				continue
			}
			done += s.Progress
			if s.State == model.SnapshotPending && stage == "" {
				stage = cmp.Or(s.Import.Stage, "pending")
			}
		}
		done /= len(t.Disks)
	}
	return new(strconv.Itoa(done)), ptr.NonZero(stage)
}

func (a *API) moreImageTasks(c *action.Call) error {
	if !c.Knows(schema.ImageTasks) {
		return store.ErrUpgrading
	}
	active := func(t *model.ImageTask) bool { return t.State == model.TaskActive }
	return a.cloud.CheckQuota(c, quotaImageTasks, resource.Count(resource.OwnedRows(store.ImageTasksByAccount)(c), active), 1)
}

// cancellable returns a task of the caller's that has not ended.
func cancellable(c *action.Call, k resource.IDKind, id *string) (*model.ImageTask, error) {
	t, err := resource.Require(c, k, store.ImageTasks, ptr.Val(id))
	if err == nil && t.State != model.TaskActive {
		return nil, apierr.New("IncorrectState", "The task '%s' is %s. Only active tasks can be cancelled.", t.ID, taskStatus(t))
	}
	return t, err
}

func (a *API) cancelImportTask(c *action.Call, in *gen.CancelImportTaskRequest) (*gen.CancelImportTaskResult, error) {
	if in.ImportTaskId == nil {
		return nil, resource.MissingParameter("ImportTaskId")
	}
	kind := resource.ImportImageTasks.Kind
	if ids.Valid(ids.ImportSnapshot, *in.ImportTaskId) {
		kind = resource.ImportSnapshotTasks.Kind
	}
	t, err := cancellable(c, kind, in.ImportTaskId)
	if err != nil {
		return nil, err
	}
	return &gen.CancelImportTaskResult{ImportTaskId: &t.ID, PreviousState: &t.State, State: new(model.TaskDeleted)}, lifecycle.CancelTask(c.Tx, t, ptr.Val(in.CancelReason))
}

func (a *API) cancelExportTask(c *action.Call, in *gen.CancelExportTaskRequest) (*gen.CancelExportTaskResult, error) {
	t, err := cancellable(c, resource.ExportImageTasks.Kind, in.ExportTaskId)
	if err != nil {
		return nil, err
	}
	return &gen.CancelExportTaskResult{}, lifecycle.CancelTask(c.Tx, t, "")
}

// bucket returns the place of one of the operator's image buckets, or else a grant for an object in an S3 bucket. The
// operator's names come first, so that no account can take one over by creating a bucket.
func (a *API) bucket(c *action.Call, permission, name, key string, role *string) (place string, g model.BucketGrant, err error) {
	if place = cmp.Or(a.deps.ImageBuckets[c.Account+"/"+name], a.deps.ImageBuckets[name]); place != "" {
		return place, g, nil
	}
	b := store.Buckets.Get(c, name)
	if b == nil {
		return "", g, apierr.New("InvalidParameter",
			"The bucket '%s' does not exist. Create it in S3, or use a name that the operator has set with --image-bucket.", apierr.Clip(name))
	}
	g, err = delivery.GrantImage(a.env, c, permission, b, key, ptr.Val(role))
	return "", g, err
}
