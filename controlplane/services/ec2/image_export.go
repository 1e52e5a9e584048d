package ec2

import (
	"cmp"
	"errors"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

func checkExportImage(in *gen.ExportImageRequest) error {
	switch {
	case in.ImageId == nil:
		return resource.MissingParameter("ImageId")
	case in.DiskImageFormat == nil:
		return resource.MissingParameter("DiskImageFormat")
	case in.S3ExportLocation == nil || ptr.Val(in.S3ExportLocation.S3Bucket) == "":
		return resource.MissingParameter("S3ExportLocation.S3Bucket")
	case len(ptr.Val(in.S3ExportLocation.S3Prefix)) > 900: // a key has 1,024 bytes
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter S3Prefix is invalid. It is too long.", apierr.Clip(*in.S3ExportLocation.S3Prefix))
	}
	if err := cmp.Or(resource.CheckOneOf("DiskImageFormat", new(strings.ToUpper(*in.DiskImageFormat)), "VMDK", "RAW", "VHD", "QCOW2", "OVA"), checkSnapshotDescription(in.Description)); err != nil {
		return err
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "export-image-task")
}

// exportImage makes a host write an image to a bucket.
func (a *API) exportImage(c *action.Call, in *gen.ExportImageRequest) (*gen.ExportImageResult, error) {
	if err := checkExportImage(in); err != nil {
		return nil, err
	}
	i, err := ownImage(c, in.ImageId)
	if err != nil {
		return nil, err
	}
	s := store.Snapshots.Get(c, i.SnapshotID)
	switch {
	case len(i.Devices) > 0:
		return nil, apierr.New("UnsupportedOperation",
			"The image '%s' has %d volumes. Only images with a single volume can be exported.", i.ID, len(i.Devices)+1)
	case s != nil && s.KMSKey != "":
		return nil, apierr.New("UnsupportedOperation", "The image '%s' is encrypted. Only unencrypted images can be exported.", i.ID)
	case i.Digest == "" && s == nil:
		return nil, apierr.New("IncorrectState", "The snapshot of the image '%s' no longer exists.", i.ID)
	}
	if err := a.moreImageTasks(c); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "export-image-task")
	t := &model.ImageTask{
		ID: ids.New(ids.ExportImage), Owned: c.Owner(), Created: c.Now(), Description: ptr.Val(in.Description), Tags: tags,
		Image: i.ID, Digest: i.Digest, Format: strings.ToUpper(*in.DiskImageFormat), Bucket: *in.S3ExportLocation.S3Bucket, Prefix: ptr.Val(in.S3ExportLocation.S3Prefix), Role: ptr.Or(in.RoleName, "vmimport"),
	}
	if t.Digest == "" {
		t.SnapshotID = i.SnapshotID
	}
	t.Object = t.Prefix + t.ID + "." + strings.ToLower(t.Format)
	if t.Place, t.Grant, err = a.bucket(c, "PutObject", t.Bucket, t.Object, in.RoleName); err != nil {
		return nil, err
	}
	if err := lifecycle.BeginExport(c.Tx, t); errors.Is(err, lifecycle.ErrNoRepository) {
		return nil, apierr.New("Unsupported", "Cannot export the image: %v.", err)
	} else if err != nil {
		return nil, err
	}
	x := toExportImageTask(c, t)
	return &gen.ExportImageResult{
		ExportImageTaskId: x.ExportImageTaskId, Description: x.Description, DiskImageFormat: &t.Format, ImageId: x.ImageId, RoleName: &t.Role, Progress: x.Progress,
		S3ExportLocation: x.S3ExportLocation, Status: x.Status, StatusMessage: x.StatusMessage, Tags: x.Tags,
	}, nil
}

func (a *API) describeExportImageTasks(c *action.Call, in *gen.DescribeExportImageTasksRequest) (*gen.DescribeExportImageTasksResult, error) {
	rows, next, err := exportImageTasks.Page(c, in.ExportImageTaskIds, in.Filters, in.MaxResults, in.NextToken)
	to := func(t *model.ImageTask) *gen.ExportImageTask { return toExportImageTask(c, t) }
	return &gen.DescribeExportImageTasksResult{ExportImageTasks: kit.Map(rows, to), NextToken: next}, err
}

func toExportImageTask(r store.Reader, t *model.ImageTask) *gen.ExportImageTask {
	progress, message := taskProgress(r, t)
	return &gen.ExportImageTask{
		ExportImageTaskId: &t.ID, Description: &t.Description, ImageId: &t.Image, Progress: progress, Status: new(taskStatus(t)), StatusMessage: message,
		S3ExportLocation: &gen.ExportTaskS3Location{S3Bucket: &t.Bucket, S3Prefix: &t.Prefix}, Tags: resource.ToTags(t.Tags),
	}
}
