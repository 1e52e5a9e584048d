package ebsdirect

import (
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ebs"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

// resources returns the snapshots of a request, and the permissions that it needs on their KMS keys.
func resources(c *action.Call, _ string, in wire.Input) (out []wire.Resource) {
	switch in := in.(type) {
	case *ebs.CompleteSnapshotRequest:
		return []wire.Resource{existing(c, *in.SnapshotId)}
	case *ebs.StartSnapshotRequest:
		return startResources(c, in)
	}
	for _, id := range kit.Members(in, "SnapshotId", "FirstSnapshotId", "SecondSnapshotId") {
		out = append(out, existing(c, id))
		out = append(out, decryptPermission(c, id)...)
	}
	return out
}

func snapshotARN(c *action.Call, id string) string {
	return arn.Of("ec2", c.Region, "", "snapshot/"+id)
}

// described returns a snapshot with the condition keys of its properties. parent may be empty.
func described(c *action.Call, id, description, parent string, sizeGiB int64) wire.Resource {
	res := wire.Resource{ARN: snapshotARN(c, id)}.With("ebs:Description", description).With("ebs:VolumeSize", strconv.FormatInt(sizeGiB, 10))
	if parent != "" {
		res = res.With("ebs:ParentSnapshot", snapshotARN(c, parent))
	}
	return res
}

// visible returns a snapshot that the caller owns or that is shared with the caller, or nil.
func visible(c *action.Call, id string) *model.Snapshot {
	if s := store.Snapshots.Get(c, id); s != nil && lifecycle.MayUse(c, s, c.Account, c.Region) {
		return s
	}
	return nil
}

// existing returns the resource that policies evaluate for a snapshot ID.
func existing(c *action.Call, id string) wire.Resource {
	s := visible(c, id)
	if s == nil {
		return wire.Resource{ARN: snapshotARN(c, id)}
	}
	parent := ""
	if s.Upload.Patience > 0 { // only StartSnapshot has a parent that the user chose
		parent = s.Parent
	}
	return described(c, id, s.Description, parent, int64(s.SizeGiB))
}

// decryptPermission returns kms:Decrypt on a snapshot's key. The key of a shared snapshot belongs to another account.
func decryptPermission(c *action.Call, id string) []wire.Resource {
	s := visible(c, id)
	if s == nil || s.KMSKey == "" {
		return nil
	}
	return kit.UseKey(c, s.KMSKey, "ec2", "Decrypt")
}

func startResources(c *action.Call, in *ebs.StartSnapshotRequest) []wire.Resource {
	description, parent, key := ptr.Val(in.Description), ptr.Val(in.ParentSnapshotId), ptr.Val(in.KmsKeyArn)
	out := []wire.Resource{described(c, "*", description, parent, *in.VolumeSize)}
	if parent != "" { // the new snapshot has the parent's blocks and key
		out = append(out, described(c, parent, description, parent, *in.VolumeSize))
		out = append(out, decryptPermission(c, parent)...)
	} else if account := store.Accounts.Get(c, c.Account); account != nil && key == "" {
		if defaults := account.EBS[c.Region]; defaults.Encrypted || ptr.Val(in.Encrypted) {
			key = defaults.KMSKey
		}
	}
	return append(out, kit.UseKey(c, key, "ec2", "GenerateDataKey")...)
}
