package backup

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/relaunch"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/guest/requirements"
)

// A copy is made by EC2's own actions in the original's account, so quotas and placement apply as to any launch.

// tagRestoredFrom names the original on a copy.
const tagRestoredFrom = "mica:restored-from"

// ec2 runs an action as the root of an account. Only the operator can ask for a restore.
func (s *Service) ec2(ctx context.Context, tx *store.Tx, of model.Owned, name string, in wire.Input) (wire.Output, error) {
	c, err := s.Services.ActFor(ctx, tx, of, model.Delegation{}, "operator")
	if err != nil {
		return nil, err
	}
	return s.Services.Run(c, "ec2:"+name, in)
}

// copyTags returns the tags of an original that a user could have set, and the original's id.
func copyTags(tags model.Tags, original string) model.Tags {
	out := model.Tags{}
	for k, v := range tags {
		if !strings.HasPrefix(k, "aws:") {
			out[k] = v
		}
	}
	out[tagRestoredFrom] = original
	return out
}

// optional returns nil for a zero value.
func optional[T comparable](v T) *T {
	var zero T
	if v == zero {
		return nil
	}
	return &v
}

// markCopy has a new volume restored with its firmware files, and gives it the original's tags.
func markCopy(tx *store.Tx, id string, original *model.Volume) error {
	return edit(tx, store.Volumes, id, func(v *model.Volume) {
		v.Restore, v.Filled, v.Tags = model.RestoreLoading, tx.Now(), copyTags(original.Tags, original.ID)
		delete(v.Tags, model.TagOrigin)
	})
}

func (s *Service) copyVolume(ctx context.Context, tx *store.Tx, src *source, zone string, out *Restored) error {
	v, x := src.volumes[0], src.snapshots[0]
	if zone = cmp.Or(zone, v.Zone); zone == "" {
		return apierr.New("InvalidRequest", "The zone of %s is unknown. Specify a zone with --zone.", v.ID)
	}
	made, err := s.ec2(ctx, tx, v.Owned, "CreateVolume", &gen.CreateVolumeRequest{
		AvailabilityZone: &zone, SnapshotId: &x.ID, VolumeType: &v.Type, Size: new(int64(max(v.SizeGiB, x.SizeGiB))),
		Iops: optional(int64(v.IOPS)), Throughput: optional(int64(v.ThroughputMiB)),
	})
	if err != nil {
		return err
	}
	out.Volumes[0].Volume = *made.(*gen.Volume).VolumeId
	return markCopy(tx, out.Volumes[0].Volume, v)
}

// copyInstance launches an instance like the original, from an image that is deregistered at once.
func (s *Service) copyInstance(ctx context.Context, tx *store.Tx, src *source, out *Restored) error {
	image, old := imageFor(tx, src), src.instance
	if err := store.Images.Put(tx, image); err != nil {
		return err
	}
	in := launchLike(tx, src, out)
	in.ImageId = &image.ID
	made, err := s.ec2(ctx, tx, old.Owned, "RunInstances", in)
	if err != nil {
		return fmt.Errorf("a copy of %s cannot be launched: %w", old.ID, err)
	}
	out.Instance = *made.(*gen.Reservation).Instances[0].InstanceId
	for _, v := range slices.Collect(store.VolumesByInstance.All(tx, out.Instance)) {
		n := slices.IndexFunc(src.snapshots, func(x *model.Snapshot) bool { return x.ID == v.SnapshotID })
		if n < 0 {
			continue
		}
		out.Volumes[n].Volume = v.ID
		if err := markCopy(tx, v.ID, src.volumes[n]); err != nil {
			return err
		}
	}
	err = edit(tx, store.Instances, out.Instance, func(i *model.Instance) {
		i.Tags, i.KeyName, i.PublicKey = copyTags(old.Tags, old.ID), old.KeyName, old.PublicKey
		i.ImageRequirements = old.ImageRequirements
		delete(i.Tags, model.TagDevices)
		delete(i.Tags, model.TagUUID)
		delete(i.Tags, model.TagExpiresAt) // it may have passed, and would end the copy at once
		delete(i.Tags, model.TagExpiryAction)
	})
	if names := old.Tags[model.TagDevices]; names != "" {
		out.Notes = append(out.Notes, "the copy does not have the original's devices: "+names)
	}
	if err != nil {
		return err
	}
	return edit(tx, store.Images, image.ID, func(i *model.Image) {
		i.State, i.Deregistered, i.Requirements = lifecycle.ImageDeregistered, tx.Now(), old.ImageRequirements
	})
}

// imageFor returns an image with the snapshots and the firmware of the original.
func imageFor(tx *store.Tx, src *source) *model.Image {
	i := src.instance
	image := &model.Image{
		ID: ids.New(ids.Image), Owned: i.Owned, Arch: i.Arch, RootDevice: i.RootDevice, BootMode: "legacy-bios", ENASupport: true,
		State: lifecycle.ImageAvailable, Created: tx.Now(), OfInstance: i.ID, Platform: i.Platform,
	}
	image.Hardware = model.StoredHardware(i.HardwareSet())
	// Placement needs the CPU level. The other requirements are added after the launch, which they could only refuse.
	image.Requirements = requirements.Set{CPULevel: lifecycle.Requirements(i).CPULevel}.String()
	image.Name, image.SecureBoot = "restore-"+image.ID, slices.Contains(i.Firmware, model.FirmwareSecureBoot)
	if slices.Contains(i.Firmware, model.FirmwareUEFI) {
		image.BootMode = "uefi"
	}
	if slices.Contains(i.Firmware, model.FirmwareTPM) {
		image.TPM = "v2.0"
	}
	if base := store.Images.Get(src.then, i.ImageID); base != nil {
		image.UefiData = base.UefiData
	}
	for n, v := range src.volumes {
		x := src.snapshots[n]
		d := model.ImageDevice{Device: v.Device, SnapshotID: x.ID, DeleteOnTermination: v.DeleteOnTermination, Encrypted: x.KMSKey != "", KMSKey: x.KMSKey}
		d.Shape = model.VolumeShape{SizeGiB: max(v.SizeGiB, x.SizeGiB), Type: v.Type, IOPS: v.IOPS, ThroughputMiB: v.ThroughputMiB}
		if n > 0 {
			image.Devices = append(image.Devices, d)
			continue
		}
		image.Root, image.SnapshotID, image.VirtualBytes, image.Encrypted = d, x.ID, int64(x.SizeGiB)<<30, d.Encrypted
	}
	return image
}

// launchLike returns a launch with the original's settings, subnet and groups, as far as these exist.
func launchLike(r store.Reader, src *source, out *Restored) *gen.RunInstancesRequest {
	i := src.instance
	in := relaunch.Request(r, i)
	in.BlockDeviceMappings = relaunch.StoreMappings(src.then, i) // the volumes that count are those in the backup
	in.TagSpecifications = firstBootTags(i)
	if i.Tags[model.TagUUID] != "" {
		out.Notes = append(out.Notes, "the copy has its own UUID")
	}

	if store.Subnets.Get(r, i.SubnetID) == nil {
		out.Notes = append(out.Notes, "the subnet "+i.SubnetID+" no longer exists: the copy is in the default VPC")
		in.Placement.AvailabilityZone, in.PrivateDnsNameOptions = &i.Zone, nil
	} else if primary := store.Interfaces.Get(src.then, i.Interfaces[0]); primary != nil {
		groups := slices.DeleteFunc(slices.Clone(primary.Groups), func(g string) bool { return store.SecurityGroups.Get(r, g) == nil })
		if len(groups) < len(primary.Groups) {
			out.Notes = append(out.Notes, "some security groups no longer exist")
		}
		spec := relaunch.Interface(primary)
		spec.Groups, in.NetworkInterfaces = groups, []*gen.InstanceNetworkInterfaceSpecification{spec}
	}
	if len(i.Interfaces) > 1 {
		out.Notes = append(out.Notes, "the copy has only the primary network interface")
	}
	return in
}

// firstBootTags returns the original's tags that decide the hardware of a copy's first boot. The others follow the launch.
func firstBootTags(i *model.Instance) []*gen.TagSpecification {
	var tags []*gen.Tag
	if p := i.Peripherals(); p.NoEC2Identity || p.AmazonFirmware {
		tags = append(tags, &gen.Tag{Key: new(model.TagEC2Identity), Value: new(i.Tags[model.TagEC2Identity])})
	}
	if i.Peripherals().Watchdog {
		tags = append(tags, &gen.Tag{Key: new(model.TagWatchdog), Value: new(model.WatchdogReset)})
	}

	if tags == nil {
		return nil
	}
	return []*gen.TagSpecification{{ResourceType: new("instance"), Tags: tags}}
}
