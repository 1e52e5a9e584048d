package permissions

import (
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	efs "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
)

func init() {
	fixtures["elasticfilesystem"] = func(w *world) {
		f := do[efs.FileSystemDescription](w, "elasticfilesystem:CreateFileSystem", &efs.CreateFileSystemRequest{
			CreationToken: new("shared"), Tags: []*efs.Tag{{Key: new("team"), Value: new("a")}},
		})
		subnets := do[gen.DescribeSubnetsResult](w, "ec2:DescribeSubnets", &gen.DescribeSubnetsRequest{}).Subnets
		target := do[efs.MountTargetDescription](w, "elasticfilesystem:CreateMountTarget",
			&efs.CreateMountTargetRequest{FileSystemId: f.FileSystemId, SubnetId: subnets[0].SubnetId})
		w.set(map[string]string{"FileSystemId": *f.FileSystemId, "ResourceId": *f.FileSystemId, "MountTargetId": *target.MountTargetId})
	}
}
