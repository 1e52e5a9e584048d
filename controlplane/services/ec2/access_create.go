package ec2

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// created adds the resources of a type that a request creates. Their condition keys have the values that the
// resources will get, after defaults.
func (r *accessOf) created(resourceType string, in wire.Input) {
	k := conditionKeys{}
	switch resourceType {
	case "snapshot":
		r.createdSnapshots(in)
		return
	case "volume":
		if zone, spec, ok := r.newVolume(in); ok {
			r.newVolumeKeys(zone, spec, k)
		}
	case "image":
		imageKeys(&model.Image{Owned: r.Owner()}, k)
	default:
		r.createdKeys(in, k)
	}
	r.makes(resourceType, k)
}

func (r *accessOf) createdKeys(in wire.Input, k conditionKeys) {
	switch in := in.(type) {
	case *gen.CreateCapacityReservationRequest:
		r.reservationKeys(&model.CapacityReservation{
			Zone: r.requestedZone(), InstanceType: ptr.Val(in.InstanceType), Total: int(ptr.Val(in.InstanceCount)), Platform: ptr.Or(in.InstancePlatform, linux),
			Tenancy: ptr.Or(in.Tenancy, resource.TenancyDefault), Match: ptr.Or(in.InstanceMatchCriteria, matchOpen),
			EBSOptimized: ptr.Val(in.EbsOptimized), Ephemeral: ptr.Val(in.EphemeralStorage), End: ptr.Val(in.EndDate),
		}, k)
		k.set("PlacementGroup", ptr.Val(in.PlacementGroupArn))
	case *gen.AllocateHostsRequest:
		r.hostKeys(&model.DedicatedHost{
			Zone: r.requestedZone(), InstanceType: ptr.Val(in.InstanceType),
			AutoPlacement: ptr.Or(in.AutoPlacement, "on"), HostRecovery: ptr.Or(in.HostRecovery, "off"),
		}, k)
		k.setInt("Quantity", int(ptr.Or(in.Quantity, 1)))
	case *gen.CreateVpcEndpointServiceConfigurationRequest:
		k.set("VpceServiceRegion", r.Region)
	case *gen.CreateClientVpnEndpointRequest:
		r.newClientVPNKeys(in, k)
	case *gen.CreateInstanceConnectEndpointRequest:
		k.set("SubnetID", ptr.Val(in.SubnetId))
	case *gen.CreateVpcEndpointRequest:
		k.set("VpceServiceName", ptr.Val(in.ServiceName))
		k.set("VpceServiceOwner", vpc.EndpointServiceOwner)
		if s := vpc.OfferedService(r.Call, ptr.Val(in.ServiceName)); s != nil {
			k.set("VpceServiceOwner", s.Account)
		}
		k.set("VpceServiceRegion", ptr.Or(in.ServiceRegion, r.Region))
	case *gen.CreateKeyPairRequest:
		k.set("KeyPairName", ptr.Val(in.KeyName))
		k.set("KeyPairType", ptr.Or(in.KeyType, keyRSA))
	case *gen.ImportKeyPairRequest:
		k.set("KeyPairName", ptr.Val(in.KeyName))
	case *gen.CreatePlacementGroupRequest:
		k.set("PlacementGroupName", ptr.Val(in.GroupName))
		k.set("PlacementGroupStrategy", ptr.Or(in.Strategy, groupCluster))
	case *gen.CreateVpcPeeringConnectionRequest:
		peer := model.Owned{Account: ptr.Or(in.PeerOwnerId, r.Account), Region: ptr.Or(in.PeerRegion, r.Region)}
		peeringKeys(model.PeeringSide{Owned: r.Owner(), VPC: ptr.Val(in.VpcId)}, model.PeeringSide{Owned: peer, VPC: ptr.Val(in.PeerVpcId)}, k)
	}
}

// requestedZone returns the name of the zone that the request identifies by name or by id, or "".
func (r *accessOf) requestedZone() string {
	zone, _ := r.api.cloud.ZoneName(r.Call, r.field("AvailabilityZone"), r.field("AvailabilityZoneId")) // the handler reports the error
	return zone
}

// newVolume returns the volume that CreateVolume or CreateReplaceRootVolumeTask creates.
func (r *accessOf) newVolume(in wire.Input) (zone string, s volumeSpec, ok bool) {
	switch in := in.(type) {
	case *gen.CreateVolumeRequest:
		s.encryption, s.from.snapshot = encryptionOf(in.Encrypted, in.KmsKeyId), ptr.Val(in.SnapshotId)
		size := ptr.Or(in.Size, int64(ptr.Val(r.snapshotIn(r.Region, s.from.snapshot)).SizeGiB))
		s.shape = model.VolumeShape{
			Type: ptr.Or(in.VolumeType, oldVolumeType), SizeGiB: int(size), IOPS: int(ptr.Val(in.Iops)), ThroughputMiB: int(ptr.Val(in.Throughput)),
		}
		return r.requestedZone(), s, true
	case *gen.CreateReplaceRootVolumeTaskRequest:
		i := ownRow(r, store.Instances, ptr.Val(in.InstanceId))
		old := store.Volumes.Get(r, ptr.Val(i).RootVolume)
		if old == nil {
			return "", s, false
		}
		s.from, _ = newRoot(r.Call, i, old, &model.RootTask{Snapshot: ptr.Val(in.SnapshotId), Image: ptr.Val(in.ImageId)}) // the handler reports the error
		s.encryption, s.shape = encryption{old.KMSKey != "", old.KMSKey}, old.Shape()
		s.shape.SizeGiB = max(s.shape.SizeGiB, s.from.sizeGiB)
		return old.Zone, s, true
	}
	return "", s, false
}

// newVolumeKeys sets ec2:KmsKeyId to the ARN of a customer managed key, however the request names the key.
func (r *accessOf) newVolumeKeys(zone string, s volumeSpec, k conditionKeys) {
	v := &model.Volume{Zone: zone, SnapshotID: s.from.snapshot}
	setShape(v, s.shape)
	if s.encrypts(r.Call) {
		v.KMSKey = envelope.EBSAlias
		if key := r.targetKey(s.encryption, store.Snapshots.Get(r, s.from.snapshot), false); key != nil && !key.Managed {
			v.KMSKey = key.ARN()
		}
	}
	r.volumeKeys(v, k)
	k.set("KmsKeyId", v.KMSKey)
}

// createdSnapshots adds one resource for each snapshot that a request creates, and at least one.
func (r *accessOf) createdSnapshots(in wire.Input) {
	before := len(r.out)
	switch in := in.(type) {
	case *gen.CreateSnapshotRequest:
		if v := ownRow(r, store.Volumes, ptr.Val(in.VolumeId)); v != nil {
			r.makesSnapshotsOf(v)
		}
	case *gen.CreateSnapshotsRequest:
		r.makesSnapshotsOf(r.snapshotSources(in)...)
	case *gen.CreateImageRequest:
		r.makesSnapshotsOf(r.imageSources(in)...)
	case *gen.CopySnapshotRequest, *gen.CopyImageRequest:
		e, sources := r.copied(in)
		for _, from := range sources {
			k := r.newSnapshotKeys(from.SizeGiB, e.encrypts(r.Call, from))
			k.set("ParentVolume", from.ARNOf("ec2", "volume/"+from.Volume))
			k.set("ParentSnapshot", model.Owned{Region: from.Region}.ARNOf("ec2", "snapshot/"+from.ID))
			r.makes("snapshot", k)
		}
	case *gen.ImportImageRequest:
		r.makes("snapshot", r.newSnapshotKeys(0, encryptionOf(in.Encrypted, in.KmsKeyId).encrypts(r.Call, nil)))
	case *gen.ImportSnapshotRequest:
		r.makes("snapshot", r.newSnapshotKeys(0, encryptionOf(in.Encrypted, in.KmsKeyId).encrypts(r.Call, nil)))
	}
	if len(r.out) == before {
		r.makes("snapshot", r.newSnapshotKeys(0, false))
	}
}

func (r *accessOf) makesSnapshotsOf(sources ...*model.Volume) {
	for _, v := range sources {
		k := r.newSnapshotKeys(v.SizeGiB, v.KMSKey != "")
		k.set("ParentVolume", r.arnOf("volume", v.ID))
		k.set("SourceAvailabilityZone", v.Zone)
		k.set("Location", "regional")
		r.makes("snapshot", k)
	}
}

func (r *accessOf) newSnapshotKeys(sizeGiB int, encrypted bool) conditionKeys {
	k := conditionKeys{}
	snapshotKeys(&model.Snapshot{Owned: r.Owner(), SizeGiB: sizeGiB, Created: r.Now()}, k)
	k.setBool("Encrypted", encrypted)
	k.set("ParentVolume", r.arnOf("volume", lifecycle.UnknownVolume))
	return k
}

// imageSources returns the volumes that CreateImage takes snapshots of.
func (r *accessOf) imageSources(in *gen.CreateImageRequest) (out []*model.Volume) {
	omitted := map[string]bool{}
	for _, m := range in.BlockDeviceMappings {
		omitted[attachmentPoint(ptr.Val(ptr.Val(m).DeviceName))] = ptr.Val(m).NoDevice != nil
	}
	for _, v := range r.volumesOf(ptr.Val(in.InstanceId)) {
		if !omitted[attachmentPoint(v.Device)] || namesRoot(v.Device, "/dev/xvda") { // the root can be mapped under its other name
			out = append(out, v)
		}
	}
	return out
}

// copied returns the encryption that CopySnapshot or CopyImage asks for, and the snapshots that it copies.
func (r *accessOf) copied(in wire.Input) (e encryption, sources []*model.Snapshot) {
	region := cmp.Or(r.field("SourceRegion"), r.Region)
	switch in := in.(type) {
	case *gen.CopySnapshotRequest:
		e = encryptionOf(in.Encrypted, in.KmsKeyId)
		if s := r.snapshotIn(region, ptr.Val(in.SourceSnapshotId)); s != nil {
			sources = append(sources, s)
		}
	case *gen.CopyImageRequest:
		e = encryptionOf(in.Encrypted, in.KmsKeyId)
		if i := store.Images.Get(r, ptr.Val(in.SourceImageId)); i != nil && org.SeesImage(r, i, r.Account, region) {
			sources = r.snapshotsOf(i)
		}
	}
	return e, sources
}

// snapshotsOf returns the stored snapshots of an image.
func (r *accessOf) snapshotsOf(i *model.Image) (out []*model.Snapshot) {
	for _, d := range append([]model.ImageDevice{{SnapshotID: i.SnapshotID}}, i.Devices...) {
		if s := store.Snapshots.Get(r, d.SnapshotID); s != nil {
			out = append(out, s)
		}
	}
	return out
}
