package ec2

import (
	"cmp"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/envelope"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A user who may not use a KMS key must not be able to read the data under it. So a request needs a permission on the
// key whenever data reaches a guest, moves to another key, or is shared with another account. Taking a snapshot or
// restoring it from the archive or the Recycle Bin needs none, because the data stays under the same key. ExportImage
// and EnableFastLaunch refuse encrypted root volumes.
const (
	opEncrypt = "GenerateDataKeyWithoutPlaintext" // create a volume or snapshot under the key
	opAttach  = "CreateGrant"                     // let a guest or another account read data under the key
	opRekey   = "ReEncryptFrom"                   // move data from the key to another key
	opRefer   = "DescribeKey"                     // store the key in a setting; its use is checked later
)

// usedKeys adds the KMS keys that a request uses, except for those of launches.
func (r *accessOf) usedKeys(in wire.Input) {
	switch in := in.(type) {
	case *gen.CreateVolumeRequest:
		_, spec, _ := r.newVolume(in)
		r.encryptsVolume(spec, opEncrypt)
	case *gen.CreateReplaceRootVolumeTaskRequest:
		if _, spec, ok := r.newVolume(in); ok {
			r.encryptsVolume(spec, opAttach)
		}
	case *gen.CopySnapshotRequest, *gen.CopyImageRequest:
		e, sources := r.copied(in)
		for _, from := range sources {
			r.encrypts(e, from, true, opEncrypt)
		}
		if len(sources) == 0 && e.on {
			r.encrypts(e, nil, true, opEncrypt)
		}
	case *gen.ImportImageRequest:
		r.encrypts(encryptionOf(in.Encrypted, in.KmsKeyId), nil, false, opEncrypt)
	case *gen.ImportSnapshotRequest:
		r.encrypts(encryptionOf(in.Encrypted, in.KmsKeyId), nil, false, opEncrypt)
	case *gen.AttachVolumeRequest:
		r.usesKey(envelope.ByARN(r, ptr.Val(ownRow(r, store.Volumes, ptr.Val(in.VolumeId))).KMSKey), opAttach)
	case *gen.StartInstancesRequest:
		for _, id := range in.InstanceIds {
			for _, v := range r.volumesOf(id) {
				r.usesKey(envelope.ByARN(r, v.KMSKey), opAttach)
			}
		}
	case *gen.ModifyEbsDefaultKmsKeyIdRequest:
		r.refersToKey(in.KmsKeyId)
	case *gen.RegisterImageRequest:
		r.mappedKeys(in.BlockDeviceMappings)
	case *gen.CreateImageRequest:
		r.mappedKeys(in.BlockDeviceMappings)
	default:
		for _, s := range r.sharedSnapshots(in) {
			r.usesKey(envelope.ByARN(r, s.KMSKey), opAttach)
		}
	}
}

// sharedSnapshots returns the snapshots that a request opens to other accounts. The root of such an account can read
// them without a permission on the key, so the user who shares them needs one.
func (r *accessOf) sharedSnapshots(in wire.Input) []*model.Snapshot {
	switch in := in.(type) {
	case *gen.ModifySnapshotAttributeRequest:
		add, _, _ := volumePermissions(in) // the handler reports the error
		if s := ownRow(r, store.Snapshots, ptr.Val(in.SnapshotId)); s != nil && len(add) > 0 {
			return []*model.Snapshot{s}
		}
	case *gen.ModifyImageAttributeRequest:
		adds := len(ptr.Val(in.LaunchPermission).Add) > 0 || ptr.Val(in.OperationType) == "add"
		if i := store.Images.Get(r, ptr.Val(in.ImageId)); i != nil && i.Owned == r.Owner() && adds {
			return r.snapshotsOf(i)
		}
	}
	return nil
}

func (r *accessOf) mappedKeys(mappings []*gen.BlockDeviceMapping) {
	for _, m := range mappings {
		r.refersToKey(ptr.Val(ptr.Val(m).Ebs).KmsKeyId)
	}
}

func (r *accessOf) refersToKey(key *string) {
	r.out = append(r.out, kit.UseKey(r.Call, ptr.Val(key), "ec2", opRefer)...)
}

func (r *accessOf) encryptsVolume(s volumeSpec, operation string) {
	r.encrypts(s.encryption, store.Snapshots.Get(r, s.from.snapshot), false, operation)
}

// encrypts adds the key of a new volume or snapshot, and the key of its source if that is another one. from may be nil.
func (r *accessOf) encrypts(e encryption, from *model.Snapshot, copied bool, operation string) {
	target := r.targetKey(e, from, copied)
	r.usesKey(target, operation)
	if source := envelope.ByARN(r, ptr.Val(from).KMSKey); source != nil && source.ID != ptr.Val(target).ID {
		r.usesKey(source, opRekey)
	}
}

// targetKey returns the key that API.under will choose. It returns nil if nothing is encrypted or the key does not exist.
func (r *accessOf) targetKey(e encryption, from *model.Snapshot, copied bool) *model.KMSKey {
	switch {
	case !e.encrypts(r.Call, from):
		return nil
	case e.key == "" && from != nil && from.KMSKey != "" && !copied:
		return envelope.ByARN(r, from.KMSKey)
	}
	return envelope.Find(r, r.Account, r.Region, cmp.Or(e.key, ebsDefaults(r.Call).KMSKey, envelope.EBSAlias))
}

// usesKey adds an operation on a key, which may be nil. The key of a shared or copied snapshot may belong to another
// account or region.
func (r *accessOf) usesKey(k *model.KMSKey, operation string) {
	if k == nil {
		return
	}
	for _, res := range kit.UseKey(r.Call, k.ARN(), "ec2", operation) {
		for key, value := range k.Tags { // the front finds tags only in the call's account and region
			res.Keys["aws:ResourceTag/"+key] = []string{value}
		}
		r.out = append(r.out, res)
	}
}
