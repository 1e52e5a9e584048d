package ec2

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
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

// importFormats maps the formats that a request may name to the required disk format. An OVA is an archive with a disk
// of any format.
var importFormats = map[string]string{"": "", "OVA": "", "RAW": "raw", "VMDK": "vmdk", "VHD": "vhd", "VHDX": "vhdx", "QCOW2": "qcow2", "VDI": "vdi", "ISO": "iso"}

const (
	maxURL       = 4096
	maxContainer = 26 // disks of one image
)

// checkDisk validates the format and location of a disk's file in a request.
func checkDisk(format, address *string, in *gen.UserBucket) error {
	if _, ok := importFormats[strings.ToUpper(ptr.Val(format))]; !ok {
		return apierr.New("InvalidParameterValue", "Value (%s) for parameter Format is invalid. Expecting OVA, RAW, VMDK, VHD, VHDX, QCOW2, VDI or ISO.", apierr.Clip(*format))
	}
	switch {
	case address != nil && in != nil:
		return apierr.New("InvalidParameterCombination", "The parameters Url and UserBucket cannot be used together.")
	case in != nil && (ptr.Val(in.S3Bucket) == "" || ptr.Val(in.S3Key) == ""):
		return resource.MissingParameter("UserBucket.S3Bucket and S3Key")
	case in != nil:
		return nil
	case ptr.Val(address) == "":
		return resource.MissingParameter("Url or UserBucket")
	}
	u, err := url.Parse(*address)
	switch {
	case err != nil || len(*address) > maxURL || u.Host == "" || !slices.Contains([]string{"https", "http", "s3"}, u.Scheme):
		return apierr.New("InvalidParameterValue", "The parameter Url is invalid. Expecting https://HOST/PATH or s3://BUCKET/KEY, in at most %d characters.", maxURL)
	case u.User != nil:
		return apierr.New("InvalidParameterValue", "The Url must not contain a user name. Use a presigned URL or a bucket.")
	}
	return nil
}

// disk returns the location of a disk that a request names, and the description of that location for its task.
func (a *API) disk(c *action.Call, role, format, address *string, in *gen.UserBucket) (from model.DiskImport, shown model.TaskDisk, err error) {
	shown = model.TaskDisk{Format: strings.ToUpper(ptr.Val(format)), URL: ptr.Val(address)}
	from.Format = importFormats[shown.Format]
	if from.Format == "iso" && !c.Knows(schema.Peripherals) {
		return from, shown, store.ErrUpgrading
	}
	if in != nil {
		shown.Bucket, shown.Key = *in.S3Bucket, *in.S3Key
	} else if u, err := url.Parse(shown.URL); err == nil && u.Scheme == "s3" {
		shown.Bucket, shown.Key = u.Host, strings.TrimPrefix(u.Path, "/")
	}
	if shown.Bucket == "" {
		from.URL, from.Reach = shown.URL, a.imageReach()
		return from, shown, nil
	}
	from.Object = shown.Key
	from.Place, from.Grant, err = a.bucket(c, "GetObject", shown.Bucket, shown.Key, role)
	return from, shown, err
}

// imageReach lists the networks that a host may download from, besides the internet.
func (a *API) imageReach() (networks []string) {
	for _, p := range a.deps.ImageReach {
		networks = append(networks, p.String())
	}
	return networks
}

func checkImportSnapshot(in *gen.ImportSnapshotRequest) error {
	if in.DiskContainer == nil {
		return resource.MissingParameter("DiskContainer")
	}
	if err := checkDisk(in.DiskContainer.Format, in.DiskContainer.Url, in.DiskContainer.UserBucket); err != nil {
		return err
	}
	if err := cmp.Or(checkSnapshotDescription(in.Description), checkSnapshotDescription(in.DiskContainer.Description)); err != nil {
		return err
	}
	return cmp.Or(checkEncryption(in.Encrypted, in.KmsKeyId), resource.CheckTagSpecs(in.TagSpecifications, "import-snapshot-task"))
}

// importSnapshot makes a host create a snapshot from a disk image file.
func (a *API) importSnapshot(c *action.Call, in *gen.ImportSnapshotRequest) (*gen.ImportSnapshotResult, error) {
	if err := checkImportSnapshot(in); err != nil {
		return nil, err
	}
	if err := a.moreImageTasks(c); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "import-snapshot-task")
	t := &model.ImageTask{
		ID: ids.New(ids.ImportSnapshot), Owned: c.Owner(), Created: c.Now(), Description: ptr.Val(in.Description), Tags: tags, State: model.TaskActive,
	}
	from, shown, err := a.disk(c, in.RoleName, in.DiskContainer.Format, in.DiskContainer.Url, in.DiskContainer.UserBucket)
	if err != nil {
		return nil, err
	}
	shown.Description = ptr.Val(in.DiskContainer.Description)
	s, err := a.imported(c, encryptionOf(in.Encrypted, in.KmsKeyId), model.Snapshot{Description: cmp.Or(t.Description,
		"Created by import task "+t.ID), Import: from})
	if err != nil {
		return nil, err
	}
	shown.Snapshot = s.ID
	t.Disks = []model.TaskDisk{shown}
	if err := store.ImageTasks.Put(c.Tx, t); err != nil {
		return nil, err
	}
	out := toImportSnapshotTask(c, t)
	return &gen.ImportSnapshotResult{ImportTaskId: out.ImportTaskId, Description: out.Description, SnapshotTaskDetail: out.SnapshotTaskDetail, Tags: out.Tags}, nil
}

// imported starts the import of a snapshot for the caller on a host.
func (a *API) imported(c *action.Call, e encryption, s model.Snapshot) (*model.Snapshot, error) {
	if err := a.moreSnapshots(c, leastImportGiB); err != nil {
		return nil, err
	}
	var err error
	if s.KMSKey, s.Key, err = SnapshotKey(c, a.env.Keys, &e.on, ptr.NonZero(e.key)); err != nil {
		return nil, err
	}
	s.Owned = c.Owner()
	made, err := lifecycle.ImportSnapshot(c.Tx, s)
	return made, importError(err)
}

// importError gives the lack of a suitable host its EC2 error code.
func importError(err error) error {
	if errors.Is(err, lifecycle.ErrNoRepository) {
		return apierr.New("Unsupported", "Cannot import the disk: %v.", err)
	}
	return err
}

func checkImportImage(in *gen.ImportImageRequest) error {
	if err := resource.CheckTagSpecs(in.TagSpecifications, "import-image-task"); err != nil {
		return err
	}
	options, err := importOptionsOf(in)
	switch {
	case err != nil:
		return err
	case len(in.DiskContainers) == 0 && !options.namesDisk():
		return resource.MissingParameter("DiskContainers")
	case len(in.DiskContainers) > maxContainer:
		return apierr.New("InvalidParameterValue", "The request has %d DiskContainers; the limit is %d.", len(in.DiskContainers), maxContainer)
	case len(in.LicenseSpecifications) > 0:
		return apierr.New("UnsupportedOperation", "License configurations are not supported.")
	case len(ptr.Val(in.Description)) > maxDescription:
		return checkSnapshotDescription(in.Description)
	}
	devices := map[string]bool{}
	for i, d := range in.DiskContainers {
		if d == nil {
			return resource.MissingParameter("DiskContainers")
		}
		if d.SnapshotId != nil {
			if d.Url != nil || d.UserBucket != nil {
				return apierr.New("InvalidParameterCombination", "The parameter SnapshotId cannot be used with Url or UserBucket.")
			}
			if err := resource.Snapshots.Kind.Check(*d.SnapshotId); err != nil {
				return err
			}
		} else if err := checkDisk(d.Format, d.Url, d.UserBucket); err != nil {
			return err
		}
		device := importedDevice(i, d)
		if err := checkDevice(device); err != nil {
			return err
		}
		if device == model.CDDevices[0] || (i == 0 && model.IsCDDevice(device)) {
			return apierr.New("InvalidParameterValue", "Omit the DeviceName '%s'. ISO files are put into the CD drives in their order.", device)
		}
		if devices[device] {
			return apierr.New("InvalidParameterValue", "The device '%s' is specified in more than one disk container.", apierr.Clip(device))
		}
		devices[device] = true
	}
	return cmp.Or(
		resource.CheckOneOf("Architecture", in.Architecture, "x86_64", "arm64", "i386"), resource.CheckOneOf("Platform", in.Platform, "Linux", "Windows"),
		resource.CheckOneOf("Hypervisor", in.Hypervisor, "xen"), resource.CheckOneOf("LicenseType", in.LicenseType, "AWS", "BYOL", "auto"),
		checkBootMode(ptr.Val(in.BootMode), "", false), checkEncryption(in.Encrypted, in.KmsKeyId),
	)
}

// importedDevice returns the device name of an imported image's disk.
func importedDevice(i int, d *gen.ImageDiskContainer) string {
	if ptr.Val(d.DeviceName) != "" {
		return *d.DeviceName
	}
	return "/dev/sd" + string(rune('a'+i)) + map[bool]string{true: "1"}[i == 0]
}

// importImage makes hosts create snapshots from disk image files, and then creates an image from the snapshots.
func (a *API) importImage(c *action.Call, in *gen.ImportImageRequest) (*gen.ImportImageResult, error) {
	if err := checkImportImage(in); err != nil {
		return nil, err
	}
	t := &model.ImageTask{
		ID: ids.New(ids.ImportImage), Owned: c.Owner(), Created: c.Now(), Description: ptr.Val(in.Description), State: model.TaskActive,
		Tags: resource.NewTags(in.TagSpecifications, "import-image-task"),
		Arch: ptr.Or(in.Architecture, "x86_64"), BootMode: ptr.Val(in.BootMode),
	}
	plan, err := a.planImport(c, in, t)
	if err != nil || plan.existing != nil {
		return plan.existing, err
	}
	if err := cmp.Or(checkArchBootMode(t.Arch, t.BootMode), a.moreImageTasks(c)); err != nil {
		return nil, err
	}
	if t.Platform, err = importPlatform(c, in, t.Arch); err != nil {
		return nil, err
	}
	if t.Disks, err = a.importDisks(c, in, t.ID, plan); err != nil {
		return nil, err
	}
	if err := store.ImageTasks.Put(c.Tx, t); err != nil {
		return nil, err
	}
	if err := lifecycle.SettleTask(c.Tx, t.Disks[0].Snapshot); err != nil { // all snapshots may exist already
		return nil, err
	}
	return toImportImageResult(c, store.ImageTasks.Get(c, t.ID)), nil
}

// importDisks starts the snapshots of a task's disks, and returns the disks.
func (a *API) importDisks(c *action.Call, in *gen.ImportImageRequest, task string, plan importPlan) (disks []model.TaskDisk, err error) {
	start := func(from model.DiskImport, shown model.TaskDisk) (model.TaskDisk, error) {
		from.Bootable = len(disks) == 0
		from.OVA.All = len(in.DiskContainers) <= 1 && c.Knows(schema.Peripherals)
		s, err := a.imported(c, encryptionOf(in.Encrypted, in.KmsKeyId), model.Snapshot{Description: "Created by import task " + task, Import: from})
		if err == nil {
			shown.Snapshot = s.ID
		}
		return shown, err
	}
	if plan.disk.Is() {
		root, err := start(plan.disk, model.TaskDisk{Device: plan.device})
		return []model.TaskDisk{root}, err
	}
	for i, d := range in.DiskContainers {
		var from model.DiskImport
		var shown model.TaskDisk
		if d.SnapshotId != nil {
			shown, err = givenDisk(c, *d.SnapshotId)
		} else if from, shown, err = a.disk(c, in.RoleName, d.Format, d.Url, d.UserBucket); err == nil {
			from.Checksum = plan.disk.Checksum
			shown, err = start(from, shown)
		}
		if err != nil {
			return nil, err
		}
		shown.Device, shown.Description = importedDevice(i, d), ptr.Val(d.Description)
		disks = append(disks, shown)
	}
	return disks, nil
}

func toImportImageResult(r store.Reader, t *model.ImageTask) *gen.ImportImageResult {
	x := toImportImageTask(r, t)
	return &gen.ImportImageResult{
		Architecture: x.Architecture, Description: x.Description, Encrypted: x.Encrypted, Hypervisor: x.Hypervisor, ImageId: x.ImageId, ImportTaskId: x.ImportTaskId,
		KmsKeyId: x.KmsKeyId, Platform: x.Platform, Progress: x.Progress, SnapshotDetails: x.SnapshotDetails, Status: x.Status, StatusMessage: x.StatusMessage, Tags: x.Tags,
	}
}

// givenDisk returns a task's disk for an existing snapshot of the caller.
func givenDisk(c *action.Call, id string) (model.TaskDisk, error) {
	s, err := ownStoredSnapshot(c, &id)
	if err == nil && s.State != model.SnapshotCompleted {
		err = apierr.New("IncorrectState", "The snapshot '%s' is %s. It must be 'completed' to create an image.", s.ID, s.State)
	}
	return model.TaskDisk{Snapshot: id, Given: true}, err
}

func (a *API) describeImportImageTasks(c *action.Call, in *gen.DescribeImportImageTasksRequest) (*gen.DescribeImportImageTasksResult, error) {
	rows, next, err := importImageTasks.Page(c, in.ImportTaskIds, in.Filters, in.MaxResults, in.NextToken)
	to := func(t *model.ImageTask) *gen.ImportImageTask { return toImportImageTask(c, t) }
	return &gen.DescribeImportImageTasksResult{ImportImageTasks: kit.Map(rows, to), NextToken: next}, err
}

func (a *API) describeImportSnapshotTasks(c *action.Call, in *gen.DescribeImportSnapshotTasksRequest) (*gen.DescribeImportSnapshotTasksResult, error) {
	rows, next, err := importSnapshotTasks.Page(c, in.ImportTaskIds, in.Filters, in.MaxResults, in.NextToken)
	to := func(t *model.ImageTask) *gen.ImportSnapshotTask { return toImportSnapshotTask(c, t) }
	return &gen.DescribeImportSnapshotTasksResult{ImportSnapshotTasks: kit.Map(rows, to), NextToken: next}, err
}

func toUserBucket(d model.TaskDisk) *gen.UserBucketDetails {
	if d.Bucket == "" || d.URL != "" {
		return nil
	}
	return &gen.UserBucketDetails{S3Bucket: &d.Bucket, S3Key: &d.Key}
}

// shownSnapshot returns the ID of a disk's snapshot once the snapshot exists. A failed task has no snapshot.
func shownSnapshot(r store.Reader, d model.TaskDisk) (id *string, s *model.Snapshot) {
	s = store.Snapshots.Get(r, d.Snapshot)
	if s != nil && s.State == model.SnapshotCompleted {
		id = &d.Snapshot
	}
	return id, s
}

func toImportSnapshotTask(r store.Reader, t *model.ImageTask) *gen.ImportSnapshotTask {
	d := t.Disks[0]
	progress, message := taskProgress(r, t)
	id, s := shownSnapshot(r, d)
	out := &gen.SnapshotTaskDetail{
		Description: &d.Description, DiskImageSize: ptr.NonZero(float64(d.Bytes)), Encrypted: new(s != nil && s.KMSKey != ""),
		Format: ptr.NonZero(d.Format), Progress: progress, SnapshotId: id,
		Status: new(taskStatus(t)), StatusMessage: message, Url: ptr.NonZero(d.URL), UserBucket: toUserBucket(d),
	}
	if s != nil {
		out.KmsKeyId = ptr.NonZero(s.KMSKey)
	}
	return &gen.ImportSnapshotTask{ImportTaskId: &t.ID, Description: &t.Description, SnapshotTaskDetail: out, Tags: resource.ToTags(t.Tags)}
}

func toImportImageTask(r store.Reader, t *model.ImageTask) *gen.ImportImageTask {
	progress, message := taskProgress(r, t)
	out := &gen.ImportImageTask{
		ImportTaskId: &t.ID, Architecture: &t.Arch, Description: &t.Description, Platform: new(cmp.Or(t.Platform, "Linux")), ImageId: ptr.NonZero(t.Image), Encrypted: new(false),
		Progress: progress, Status: new(taskStatus(t)), StatusMessage: message, BootMode: ptr.NonZero(t.BootMode), Tags: resource.ToTags(t.Tags),
	}
	for _, d := range t.Disks {
		id, s := shownSnapshot(r, d)
		x := &gen.SnapshotDetail{
			Description: ptr.NonZero(d.Description), DeviceName: &d.Device, DiskImageSize: ptr.NonZero(float64(d.Bytes)),
			Format: ptr.NonZero(d.Format), SnapshotId: id,
			Status: new(taskStatus(t)), Url: ptr.NonZero(d.URL), UserBucket: toUserBucket(d),
		}
		if id != nil {
			x.Status = new(model.TaskCompleted)
		}
		if s != nil && s.KMSKey != "" {
			out.Encrypted, out.KmsKeyId = new(true), &s.KMSKey
		}
		out.SnapshotDetails = append(out.SnapshotDetails, x)
	}
	return out
}
