package cfn

import "github.com/micacloud/mica/controlplane/services/kit/provider"

// No change replaces a volume. As on AWS, a change that EC2 cannot make is refused.
var volume = &provider.Provider{
	Type: "AWS::EC2::Volume", Key: "VolumeId", Tags: tags("volume"), Lingers: true,
	Create: provider.Op{Action: "ec2:CreateVolume", Result: "VolumeId", Skips: []string{"OutpostArn"}},
	Read:   provider.Op{Action: "ec2:DescribeVolumes", Key: "VolumeIds", Result: "Volumes.0"},
	Ready: func(r *provider.Resource, found Map) {
		switch found.Text("State") {
		case "creating":
			r.Wait("the volume is being created")
		case "error":
			r.Fail("The state of %s is error. DescribeVolumeStatus shows the reason.", r.ID)
		}
	},
	Delete:   provider.Op{Action: "ec2:DeleteVolume"},
	Snapshot: snapshotVolume,
	Fixed:    map[string]string{"MultiAttachEnabled": "false"},
	Ignored:  []string{"VolumeInitializationRate"},
	Constant: []string{"KmsKeyId"},
	Settings: []provider.Setting{
		hiddenAttribute("Volume", "AutoEnableIO", false),
		provider.SetBy(modifyVolume, "Size", "VolumeType", "Iops", "Throughput"),
	},
}

func modifyVolume(r *provider.Resource) {
	r.Step("modify", func() {
		request, size := Map{}, r.Find().Int("Size", 0)
		if r.Changed("VolumeType", "Iops", "Throughput") {
			if r.Props.Text("VolumeType") == "gp3" {
				request = Map{"Iops": 3000, "Throughput": 125}
			}
			request = request.With(Map{"VolumeType": "gp2"}).With(r.Props.Pick("VolumeType", "Iops", "Throughput"))
		}
		if wanted := r.Props.Int("Size", size); wanted < size && r.RollingBack() {
			r.Event("The volume keeps its size of %d GiB, because a volume cannot shrink", size)
		} else if wanted != size && r.Changed("Size") {
			request["Size"] = wanted
		}

		modify := func() { r.Call("ec2:ModifyVolume", request.With(Map{"VolumeId": r.ID})) }
		if len(request) > 0 && !r.Except(modify, "IncorrectModificationState") {
			r.Wait("an earlier modification of the volume is in progress")
		}
	})

	state := r.Try("ec2:DescribeVolumesModifications", Map{"VolumeIds": r.ID}).Text("VolumesModifications.0.ModificationState")
	if state == "modifying" && !r.RollingBack() {
		r.Wait("the volume is being modified")
	}
}

func snapshotVolume(r *provider.Resource) {
	r.Step("start", func() {
		request := Map{"VolumeId": r.ID, "Description": "Final snapshot of " + r.Row.Logical + " in the stack " + r.Stack.Name}
		if r.Props.Has("Tags.0") {
			request["TagSpecifications"] = Map{"ResourceType": "snapshot", "Tags": r.Props["Tags"]}
		}
		r.Notes["snapshot"] = r.Call("ec2:CreateSnapshot", request).Text("SnapshotId")
		r.Event("Creating the snapshot %s", r.Notes["snapshot"])
	})

	id := r.Notes["snapshot"]
	switch found := r.Call("ec2:DescribeSnapshots", Map{"SnapshotIds": id}).Map("Snapshots.0"); found.Text("State") {
	case "completed":
	case "pending":
		r.Wait("the snapshot %s is pending", id)
	default:
		r.Fail("The snapshot %s has failed, so the volume was kept. %s", id, found.Text("StateMessage"))
	}
}

var volumeAttachment = &provider.Provider{
	Type: "AWS::EC2::VolumeAttachment", DeleteFirst: true, Lingers: true,
	Create: provider.Op{Action: "ec2:AttachVolume", Func: func(r *provider.Resource, response Map) {
		r.ID = response.Text("VolumeId") + "|" + response.Text("InstanceId")
	}},
	Read:   readPart(func(r *provider.Resource) Map { return attachmentOf(r, r.Props, r.Props.Text("InstanceId")) }),
	Ready:  awaitAttached,
	Delete: provider.Op{Action: "ec2:DetachVolume", Edit: provider.With("VolumeId", "InstanceId")},
}

// attachmentOf returns the attachment of the volume stated.VolumeId to an instance, or nil.
func attachmentOf(r *provider.Resource, stated Map, instanceID string) Map {
	return item(r.Try("ec2:DescribeVolumes", Map{"VolumeIds": stated["VolumeId"]}).Maps("Volumes.0.Attachments"), "InstanceId", instanceID)
}

func awaitAttached(r *provider.Resource, attachment Map) {
	if attachment == nil {
		r.Fail("A volume could not be attached. DescribeVolumeStatus shows the reason.")
	} else if state := attachment.Text("State"); state != "attached" {
		r.Wait("the volume %s is %s", attachment.Text("VolumeId"), state)
	}
}

// setVolumes implements an instance's property Volumes. It starts from the actual attachments, because it can be interrupted.
func setVolumes(r *provider.Resource) {
	_, removed := r.Diff("Volumes")
	for _, v := range (Map{"all": removed}).Maps("all") {
		r.Step("detach "+v.Text("VolumeId"), func() {
			if attachmentOf(r, v, r.ID).Text("Device") == v.Text("Device") {
				r.Call("ec2:DetachVolume", Map{"VolumeId": v["VolumeId"], "InstanceId": r.ID})
			}
		})
	}

	r.Step("attach", func() {
		for _, v := range append(r.Old.Maps("Volumes"), r.Props.Maps("Volumes")...) {
			if state := attachmentOf(r, v, r.ID).Text("State"); state == "detaching" || state == "busy" {
				r.Wait("the volume %s is %s", v.Text("VolumeId"), state)
			}
		}
		for _, v := range r.Props.Maps("Volumes") {
			if attachmentOf(r, v, r.ID) == nil {
				r.Call("ec2:AttachVolume", v.With(Map{"InstanceId": r.ID}))
			}
		}
	})
	for _, v := range r.Props.Maps("Volumes") {
		awaitAttached(r, attachmentOf(r, v, r.ID))
	}
}
