package ec2_test

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// imports enables disk import and export on all hosts.
func (c *cloud) imports() {
	c.keepsSnapshots()
	c.update(func(tx *store.Tx) error {
		for h := range store.Hosts.List(tx) {
			next := *h
			next.Transfers = true
			if err := store.Hosts.Put(tx, &next); err != nil {
				return err
			}
		}
		return nil
	})
}

// carries simulates a host's report on a snapshot import or an image export.
func (c *cloud) carries(r lifecycle.SnapshotReport) {
	c.update(func(tx *store.Tx) error {
		host := "host-a1"
		if s := store.Snapshots.Get(tx, r.ID); s != nil {
			host = s.Host
		}
		return lifecycle.ReportSnapshot(tx, host, r)
	})
}

func (c *cloud) task(id string) *model.ImageTask { return store.ImageTasks.Get(c.db.Stale(), id) }

const diskURL = "https://example.org/disk.vmdk"

func TestImportImage(t *testing.T) {
	c := newCloud(t)
	c.fails("Unsupported", "no host that is up", "ImportImage", "DiskContainer.1.Url", diskURL)
	c.imports()
	id := *ok[gen.ImportImageResult](c, "ImportImage", "DiskContainer.1.Url", diskURL, "DiskContainer.1.Format", "vmdk", "DiskContainer.2.UserBucket.S3Bucket", "disks", "DiskContainer.2.UserBucket.S3Key", "a/data.raw",
		"TagSpecification.1.ResourceType", "import-image-task", "TagSpecification.1.Tag.1.Key", "a", "TagSpecification.1.Tag.1.Value", "b").ImportTaskId
	show := func() *gen.ImportImageTask {
		return ok[gen.DescribeImportImageTasksResult](c, "DescribeImportImageTasks", "ImportTaskId.1", id).ImportImageTasks[0]
	}
	if x := show(); *x.Status != "active" || *x.StatusMessage != "pending" || *x.Progress != "0" || x.ImageId != nil || len(x.Tags) != 1 || *x.SnapshotDetails[0].Format != "VMDK" || *x.SnapshotDetails[1].UserBucket.S3Key != "a/data.raw" {
		t.Errorf("a new one: %+v", x)
	}
	root, data := c.task(id).Disks[0].Snapshot, c.task(id).Disks[1].Snapshot
	if from := store.Snapshots.Get(c.db.Stale(), data).Import; from.Place != "/srv/disks" || from.Object != "a/data.raw" || from.Bootable {
		t.Errorf("the second disk comes from %+v", from)
	}
	c.carries(lifecycle.SnapshotReport{ID: root, State: model.SnapshotPending, Progress: 40, Stage: "downloading"})
	if x := show(); *x.Progress != "20" || *x.StatusMessage != "downloading" {
		t.Errorf("half of it: %s%%, %s", *x.Progress, *x.StatusMessage)
	}
	c.carries(lifecycle.SnapshotReport{ID: root, State: model.SnapshotCompleted, SizeGiB: 3, Bytes: 1000, BootMode: "uefi-preferred"})
	if x := show(); *x.Status != "active" || *x.SnapshotDetails[0].SnapshotId != root || *x.SnapshotDetails[0].Status != "completed" {
		t.Errorf("with one disk: %+v", x)
	}
	c.carries(lifecycle.SnapshotReport{ID: data, State: model.SnapshotCompleted, SizeGiB: 5, Bytes: 7})
	x := show()
	if *x.Status != "completed" || x.Progress != nil || x.ImageId == nil || *x.SnapshotDetails[1].DiskImageSize != 7 {
		t.Fatalf("completed: %+v", x)
	}
	i := ok[gen.DescribeImagesResult](c, "DescribeImages", "ImageId.1", *x.ImageId).Images[0]
	if *i.Name != id || *i.RootDeviceName != "/dev/sda1" || *i.BootMode != "uefi-preferred" || len(i.BlockDeviceMappings) != 2 || *i.BlockDeviceMappings[1].Ebs.VolumeSize != 5 {
		t.Errorf("the image: %+v", i)
	}
	c.fails("IncorrectState", "completed", "CancelImportTask", "ImportTaskId", id)
	ok[gen.Reservation](c, "RunInstances", "ImageId", *x.ImageId, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1")
	// Importing from an existing snapshot creates the image at once.
	if x := ok[gen.ImportImageResult](c, "ImportImage", "DiskContainer.1.SnapshotId", root); *x.Status != "completed" || x.ImageId == nil {
		t.Errorf("of a snapshot: %+v", x)
	}
}

// An import that fails, is cancelled or loses its snapshot leaves nothing behind.
func TestImportsThatEnd(t *testing.T) {
	c := newCloud(t)
	c.imports()
	for name, x := range map[string]struct {
		end                    func(task, snapshot string)
		status, message, state string
	}{
		"it fails": {func(_, s string) {
			c.carries(lifecycle.SnapshotReport{ID: s, State: model.SnapshotError, Message: "ClientError: no disk"})
		}, "error", "ClientError: no disk", model.TaskFailed},
		"it is cancelled": {func(task, _ string) {
			if x := ok[gen.CancelImportTaskResult](c, "CancelImportTask", "ImportTaskId", task, "CancelReason", "too slow"); *x.PreviousState != "active" || *x.State != "deleted" {
				t.Errorf("cancelled: %+v", x)
			}
		}, "deleted", "too slow", model.TaskDeleted},
		"its snapshot is deleted": {func(_, s string) { ok[gen.DeleteSnapshotResult](c, "DeleteSnapshot", "SnapshotId", s) }, "deleted", "was deleted", model.TaskDeleted},
	} {
		t.Run(name, func(t *testing.T) {
			made := ok[gen.ImportSnapshotResult](c, "ImportSnapshot", "DiskContainer.Url", diskURL)
			if *made.SnapshotTaskDetail.Status != "active" || *made.SnapshotTaskDetail.Url != diskURL {
				t.Errorf("a new one: %+v", made.SnapshotTaskDetail)
			}
			s := c.task(*made.ImportTaskId).Disks[0].Snapshot
			x.end(*made.ImportTaskId, s)
			got := ok[gen.DescribeImportSnapshotTasksResult](c, "DescribeImportSnapshotTasks", "ImportTaskId.1", *made.ImportTaskId).ImportSnapshotTasks[0].SnapshotTaskDetail
			if *got.Status != x.status || !strings.Contains(*got.StatusMessage, x.message) || got.SnapshotId != nil {
				t.Errorf("%s: %s", *got.Status, *got.StatusMessage)
			}
			if row := store.Snapshots.Get(c.db.Stale(), s); row == nil || row.State != model.SnapshotDeleted || row.Account != "" {
				t.Errorf("the snapshot stays: %+v", row)
			}
		})
	}
}

func TestExportImage(t *testing.T) {
	c := newCloud(t)
	c.imports()
	export := []string{"ImageId", c.image, "DiskImageFormat", "VMDK", "S3ExportLocation.S3Bucket", "disks", "S3ExportLocation.S3Prefix", "out/"}
	made := ok[gen.ExportImageResult](c, "ExportImage", export...)
	id := *made.ExportImageTaskId
	show := func() *gen.ExportImageTask {
		return ok[gen.DescribeExportImageTasksResult](c, "DescribeExportImageTasks", "ExportImageTaskId.1", id).ExportImageTasks[0]
	}
	if x := c.task(id); x.Place != "/srv/disks" || x.Object != "out/"+id+".vmdk" || x.Digest == "" {
		t.Errorf("the task: %+v", x)
	}
	c.carries(lifecycle.SnapshotReport{ID: id, State: model.SnapshotPending, Progress: 30, Stage: "converting"})
	if x := show(); *x.Progress != "30" || *x.StatusMessage != "converting" || *x.Status != "active" {
		t.Errorf("half of it: %+v", x)
	}
	c.carries(lifecycle.SnapshotReport{ID: id, State: model.SnapshotCompleted})
	if x := show(); *x.Status != "completed" || x.Progress != nil {
		t.Errorf("completed: %+v", x)
	}
	failed := *ok[gen.ExportImageResult](c, "ExportImage", export...).ExportImageTaskId
	c.carries(lifecycle.SnapshotReport{ID: failed, State: model.SnapshotError, Message: "ServerError: full"})
	cancelled := *ok[gen.ExportImageResult](c, "ExportImage", export...).ExportImageTaskId
	ok[gen.CancelExportTaskResult](c, "CancelExportTask", "ExportTaskId", cancelled)
	if got := ok[gen.DescribeExportImageTasksResult](c, "DescribeExportImageTasks", "Filter.1.Name", "task-state", "Filter.1.Value.1", "deleted").ExportImageTasks; len(got) != 2 {
		t.Errorf("%d tasks are deleted", len(got))
	}
	// The task's host is lost, and another host takes over.
	moved := *ok[gen.ExportImageResult](c, "ExportImage", export...).ExportImageTaskId
	c.host("host-a2", zoneA, 64, 65536)
	c.imports()
	c.update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-a1")
		h.Up = false
		if err := store.Hosts.Put(tx, &h); err != nil {
			return err
		}
		return lifecycle.AbandonHost(tx, h.ID)
	})
	if x := c.task(moved); x.Host != "host-a2" || x.State != model.TaskActive {
		t.Errorf("the task of a host that was lost: %+v", x)
	}
}

func TestImageTasksThatAreRefused(t *testing.T) {
	c := newCloud(t)
	c.imports()
	disk := func(params ...string) []string { return append([]string{"DiskContainer.Format", "RAW"}, params...) }
	for _, x := range []struct {
		code, says, action string
		params             []string
	}{
		{"InvalidParameterValue", "https://HOST/PATH", "ImportSnapshot", disk("DiskContainer.Url", "file:///etc/shadow")},
		{"InvalidParameterValue", "a user name", "ImportSnapshot", disk("DiskContainer.Url", "https://a:b@example.org/x")},
		{"InvalidParameter", "--image-bucket", "ImportSnapshot", disk("DiskContainer.Url", "s3://others/x")},
		{"InvalidParameterCombination", "UserBucket", "ImportSnapshot", disk("DiskContainer.Url", diskURL, "DiskContainer.UserBucket.S3Bucket", "disks")},
		{"MissingParameter", "S3Key", "ImportSnapshot", disk("DiskContainer.UserBucket.S3Bucket", "disks")},
		{"InvalidParameterValue", "QCOW2", "ImportSnapshot", []string{"DiskContainer.Format", "DMG", "DiskContainer.Url", diskURL}},
		{"MissingParameter", "DiskContainers", "ImportImage", nil},
		{"InvalidConversionTaskId", "", "CancelImportTask", []string{"ImportTaskId", "import-ami-0123456789abcdef0"}},
		{"InvalidParameterValue", "DiskImageFormat", "ExportImage", []string{"ImageId", c.image, "DiskImageFormat", "VDI", "S3ExportLocation.S3Bucket", "disks"}},
		{"InvalidParameter", "--image-bucket", "ExportImage", []string{"ImageId", c.image, "DiskImageFormat", "RAW", "S3ExportLocation.S3Bucket", "others"}},
	} {
		c.fails(x.code, x.says, x.action, x.params...)
	}
	// Buckets and tasks are private to their account.
	mine := *ok[gen.ImportSnapshotResult](c, "ImportSnapshot", disk("DiskContainer.Url", "s3://own/x")...).ImportTaskId
	c.as(other, region).fails("InvalidParameter", "--image-bucket", "ImportSnapshot", disk("DiskContainer.Url", "s3://own/x")...)
	c.as(other, region).fails("InvalidConversionTaskId", "", "CancelImportTask", "ImportTaskId", mine)
	c.as(other, region).fails("InvalidConversionTaskId", "", "DescribeImportSnapshotTasks", "ImportTaskId.1", mine)
	for range 4 {
		ok[gen.ImportSnapshotResult](c, "ImportSnapshot", disk("DiskContainer.Url", diskURL)...)
	}
	c.fails("ResourceLimitExceeded", "import and export", "ImportSnapshot", disk("DiskContainer.Url", diskURL)...)
}
