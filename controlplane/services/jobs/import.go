package jobs

import (
	"errors"
	"fmt"
	"maps"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/jobs"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// machineImport is the plan and the record of an import. It is stored as JSON.
//
// The client reads the source and uploads plain blocks, so no server or host parses a foreign disk format.
type machineImport struct {
	Machine   *api.Machine
	Snapshots []string // one for each disk
	// The client writes these two.
	Checkpoint string
	Percent    int64
}

const importName = "import"

var importKind = job.Define(importName,
	job.Step[machineImport]{
		Name: "open", Title: "Preparing the upload", Do: (*machineImport).open, Undo: (*machineImport).deleteSnapshots, Cancelable: true,
	},
	job.Step[machineImport]{Name: "upload", Title: "Copying the disks", Do: (*machineImport).awaitUpload, Cancelable: true},
	job.Step[machineImport]{
		Name: "launch", Title: "Creating the instance", Do: (*machineImport).launchPatiently, Undo: (*machineImport).terminate, Cancelable: true,
	},
	job.Step[machineImport]{Name: "await-volumes", Title: "Attaching the volumes", Do: (*machineImport).awaitVolumes, Cancelable: true},
	job.Step[machineImport]{Name: "clean", Title: "Deleting the temporary snapshots", Do: (*machineImport).deleteSnapshots, Final: true},
)

const (
	// importPatience is how long an import keeps its uploaded data while it cannot continue.
	importPatience = 72 * time.Hour
	// clientSilence is the time after which an upload is shown as interrupted.
	clientSilence = 2 * time.Minute
)

func changeSnapshot(tx *store.Tx, id string, change func(*model.Snapshot)) error {
	next := *store.Snapshots.Get(tx, id)
	change(&next)
	return store.Snapshots.Put(tx, &next)
}

func (p *machineImport) open(r *job.Run) error {
	for _, size := range p.Machine.DiskSizes {
		made, err := kit.Do[ebs.StartSnapshotResponse](r.Env, r.Call, "ebs:StartSnapshot", &ebs.StartSnapshotRequest{
			VolumeSize: &size, Description: new("Temporary for " + r.Job.ID), Timeout: new(int64(importPatience / time.Minute)),
		})
		if err != nil {
			return err
		}
		p.Snapshots = append(p.Snapshots, *made.SnapshotId)
		if err := changeSnapshot(r.Tx, *made.SnapshotId, func(x *model.Snapshot) { x.Upload.Temporary = true }); err != nil {
			return err
		}
	}
	return nil
}

func (p *machineImport) openSnapshots(r store.Reader) (open []string) {
	for _, id := range p.Snapshots {
		if x := store.Snapshots.Get(r, id); x != nil && x.Open() {
			open = append(open, id)
		}
	}
	return open
}

// deleteSnapshots bypasses the Recycle Bin. The blocks of a snapshot remain until its volume has loaded them.
func (p *machineImport) deleteSnapshots(r *job.Run) error {
	for _, id := range p.Snapshots {
		if x := store.Snapshots.Get(r, id); x != nil && x.State != model.SnapshotDeleted && !x.Locked(r.Now()) {
			if err := lifecycle.DeleteSnapshot(r.Tx, x); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *machineImport) awaitUpload(r *job.Run) (waiting error) {
	for _, id := range p.Snapshots {
		switch x := store.Snapshots.Get(r, id); {
		case x == nil || !x.OwnedBy(r.Account, r.Region):
			return fmt.Errorf("the temporary snapshot %s was deleted", id)
		case x.State == model.SnapshotError:
			return fmt.Errorf("the upload failed: %s; run mica import again to copy the machine from the start", x.Message)
		case x.State == model.SnapshotCompleted:
		case hostUp(r, lifecycle.SnapshotReaderHost(r, x)) != nil:
			waiting = job.Trouble(importPatience, "the host is down")
		case !x.Open():
			waiting = job.Wait("verifying")
		case r.Now().Sub(x.Upload.Written) > clientSilence:
			waiting = job.Wait("stalled at %d%%; if mica import has ended, run it again", p.Percent)
		default:
			waiting = job.Wait("%d%%", p.Percent)
		}
	}
	return waiting
}

// launchPatiently keeps the upload if, for example, the hosts have filled up since the plan.
func (p *machineImport) launchPatiently(r *job.Run) error {
	if err := p.awaitUpload(r); err != nil {
		return err
	}
	if err := p.launch(r); err != nil {
		return job.Trouble(importPatience, "waiting until this is resolved: %v", err)
	}
	return nil
}

// launch creates the instance and stops it in the same transaction, so no host ever starts its guest. Its image exists only
// within that transaction too, apart from the row from which the first guest gets its UEFI variables.
func (p *machineImport) launch(r *job.Run) error {
	if err := nameIsFree(r.Call, r.Job.Name); err != nil {
		return err
	}
	image, err := p.register(r)
	if err != nil {
		return err
	}
	tags := model.Tags{}
	maps.Copy(tags, p.Machine.InstanceTags)
	tags["Name"] = r.Job.Name
	in := &gen.RunInstancesRequest{
		ImageId: &image.ID, InstanceType: p.Machine.InstanceType, MinCount: new(int64(1)), MaxCount: new(int64(1)),
		TagSpecifications: tagSpec("instance", tags),
	}
	if err := p.addInterfaces(r, in); err != nil {
		return err
	}

	made, err := kit.Do[gen.Reservation](r.Env, r.Call, "ec2:RunInstances", in)
	if err != nil {
		return err
	}
	i := store.Instances.Get(r, *made.Instances[0].InstanceId)
	r.Job.Subject, r.Job.Result = i.ID, i.ID
	for _, id := range i.Interfaces[1:] {
		nic := *store.Interfaces.Get(r, id)
		nic.DeleteOnTermination = true
		if err := store.Interfaces.Put(r.Tx, &nic); err != nil {
			return err
		}
	}

	gone := *image
	gone.State, gone.Deregistered = lifecycle.ImageDeregistered, r.Now()
	return errors.Join(store.Images.Put(r.Tx, &gone), lifecycle.Stop(r.Tx, i, true))
}

// register creates a private image of the snapshots.
func (p *machineImport) register(r *job.Run) (*model.Image, error) {
	m := p.Machine
	in := &gen.RegisterImageRequest{
		Name: new("temporary-for-" + r.Job.ID), Architecture: m.Architecture, RootDeviceName: new("/dev/xvda"),
		BootMode: new("legacy-bios"), UefiData: m.UefiData,
	}
	if ptr.Val(m.Uefi) {
		in.BootMode = new("uefi")
	}
	if ptr.Val(m.Tpm) {
		in.TpmSupport = new("v2.0")
	}
	if ptr.Val(m.Windows) {
		in.TagSpecifications = tagSpec("image", model.Tags{model.TagPlatform: model.PlatformWindows})
	}
	for n, id := range p.Snapshots {
		in.BlockDeviceMappings = append(in.BlockDeviceMappings, &gen.BlockDeviceMapping{
			DeviceName: new(fmt.Sprintf("/dev/xvd%c", 'a'+n)),
			Ebs:        &gen.EbsBlockDevice{SnapshotId: &id, VolumeSize: &m.DiskSizes[n], VolumeType: m.VolumeType, DeleteOnTermination: new(true)},
		})
	}
	made, err := kit.Do[gen.RegisterImageResult](r.Env, r.Call, "ec2:RegisterImage", in)
	if err != nil {
		return nil, err
	}

	image := *store.Images.Get(r, *made.ImageId)
	image.SecureBoot = ptr.Val(m.Uefi) && ptr.Val(m.SecureBoot) && len(image.UefiData) == 0 // RegisterImage has no such parameter
	return &image, store.Images.Put(r.Tx, &image)
}

// addInterfaces creates all interfaces but the first, because a launch can choose only one MAC address.
func (p *machineImport) addInterfaces(r *job.Run, in *gen.RunInstancesRequest) error {
	for n, nic := range p.Machine.Interfaces {
		var tags []*gen.TagSpecification
		if nic.MacAddress != nil {
			tags = tagSpec("network-interface", model.Tags{model.TagMAC: *nic.MacAddress})
		}
		spec := &gen.InstanceNetworkInterfaceSpecification{DeviceIndex: new(int64(n))}
		in.NetworkInterfaces = append(in.NetworkInterfaces, spec)
		if n == 0 {
			spec.SubnetId, spec.Groups = nic.SubnetId, p.Machine.SecurityGroupIds
			in.TagSpecifications = append(in.TagSpecifications, tags...)
			continue
		}

		made, err := kit.Do[gen.CreateNetworkInterfaceResult](r.Env, r.Call, "ec2:CreateNetworkInterface", &gen.CreateNetworkInterfaceRequest{
			SubnetId: nic.SubnetId, Groups: p.Machine.SecurityGroupIds, TagSpecifications: tags,
		})
		if err != nil {
			return err
		}
		spec.NetworkInterfaceId = made.NetworkInterface.NetworkInterfaceId
	}
	return nil
}

// awaitVolumes waits until the instance can be started. Like any volumes from snapshots, its volumes load while its guest runs.
func (p *machineImport) awaitVolumes(r *job.Run) error {
	i, err := living(r.Call, r.Job.Result)
	if err != nil || i.Epoch > 1 { // its user has started it
		return err
	}
	if lifecycle.State(r, i) != model.StateStopped {
		return job.Wait("waiting for the host")
	}
	return lifecycle.AttachUnbooted(r.Tx, i.ID)
}

func (p *machineImport) terminate(r *job.Run) error {
	r.Job.Subject = r.Job.Name
	return terminateResult(r)
}
