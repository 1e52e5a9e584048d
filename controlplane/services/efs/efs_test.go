package efs_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/dispatch"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/test/require"
)

// newCloud returns an account with the file system $fs, whose data is $volume, and with $subnet in $vpc.
func newCloud(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "elasticfilesystem")
	c.Vars["fs"] = c.Do(`CreateFileSystem {"CreationToken":"a"}`).Want("LifeCycleState", "creating").Get("FileSystemId")
	c.Vars["volume"] = row(c).Volume
	c.Vars["vpc"] = c.Do(`ec2:CreateVpc {"CidrBlock":"10.0.0.0/16"}`).Get("Vpc.VpcId")
	c.Vars["subnet"] = c.Do(`ec2:CreateSubnet {"VpcId":"$vpc","CidrBlock":"10.0.0.0/24"}`).Get("Subnet.SubnetId")
	c.Update(func(tx *store.Tx) error {
		return lifecycle.ReportFileServer(tx, c.Vars["volume"], model.FileServer{Host: "host-1", Serving: true, UsedBytes: 4096}, 0)
	})
	return c
}

func row(c *servicetest.Caller) *model.FileSystem {
	return store.FileSystems.Get(c.DB.Stale(), c.Vars["fs"])
}

func changeHost(c *servicetest.Caller, change func(*model.Host)) {
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		change(&h)
		return store.Hosts.Put(tx, &h)
	})
}

func TestCreate(t *testing.T) {
	c := newCloud(t)
	c.Do(`DescribeFileSystems {"CreationToken":"a"}`).Want("FileSystems.0.LifeCycleState", "available").Want("FileSystems.0.SizeInBytes.Value", "4096")
	c.Refused("FileSystemAlreadyExists", `CreateFileSystem {"CreationToken":"a"}`)
	c.Refused("BadRequest: mica backup on", `CreateFileSystem {"CreationToken":"b","Backup":true}`)
	c.Refused("BadRequest: Encrypted", `CreateFileSystem {"CreationToken":"b","KmsKeyId":"alias/a"}`)
	c.Refused("BadRequest: provisioned", `CreateFileSystem {"CreationToken":"b","ThroughputMode":"provisioned"}`)
	c.Root(servicetest.Operator, servicetest.Region).Refused("FileSystemNotFound", `DeleteFileSystem {"FileSystemId":"$fs"}`)

	changeHost(c, func(h *model.Host) { h.Features = nil })
	c.Refused("UnsupportedAvailabilityZone: apt install nfs-ganesha", `CreateFileSystem {"CreationToken":"b"}`)
}

func TestSizesAndQuotas(t *testing.T) {
	c := newCloud(t)
	const resize = `TagResource {"ResourceId":"$fs","Tags":[{"Key":"mica:size","Value":%q}]}`
	c.Refused("BadRequest: unit", resize, "30")
	c.Refused("BadRequest: shrink", resize, "1G")
	c.Refused("FileSystemLimitExceeded: file-system-gib", resize, "2TiB")
	c.Do(resize, "29.5 GB")
	c.Do(`UntagResource {"ResourceId":"$fs","tagKeys":["mica:size"]}`)
	if v := store.Volumes.Get(c.DB.Stale(), c.Vars["volume"]); v.SizeGiB != 30 {
		t.Errorf("the volume has %d GiB", v.SizeGiB)
	}

	for n := range 9 {
		c.Do(`CreateFileSystem {"CreationToken":"%d"}`, n)
	}
	c.Refused("FileSystemLimitExceeded: file-systems-per-region", `CreateFileSystem {"CreationToken":"b"}`)

	c.Update(func(tx *store.Tx) error {
		return quota.Grant(tx, servicetest.Account, servicetest.Region, &quota.Quota{Name: "volume-gib"}, 211)
	})
	c.Do(resize, "31G")
	c.Refused("VolumeLimitExceeded", resize, "32G")
}

func TestTheAccountCannotUseTheBlocks(t *testing.T) {
	c := newCloud(t)
	changeHost(c, func(h *model.Host) { h.Repository = "repository" })
	c.Update(func(tx *store.Tx) error {
		v := store.Volumes.Get(tx, c.Vars["volume"])
		s, err := lifecycle.BeginSnapshot(tx, v, model.Snapshot{Owned: v.Owned})
		require.NoError(t, err)
		c.Vars["snapshot"] = s.ID
		return lifecycle.ReportSnapshot(tx, "host-1", lifecycle.SnapshotReport{ID: s.ID, State: model.SnapshotCompleted})
	})
	c.Do(`ec2:DescribeVolumes {}`).Want("Volumes.#", "0")
	c.Do(`ec2:DescribeSnapshots {"Filter":[{"Name":"volume-id","Value":["$volume"]}]}`).Want("Snapshots.#", "0")

	instance := c.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`, servicetest.Image).Get("Instances.0.InstanceId")
	c.Refused("InvalidVolume.NotFound", `ec2:AttachVolume {"VolumeId":"$volume","InstanceId":%q,"Device":"/dev/sdf"}`, instance)
	c.Refused("InvalidVolume.NotFound", `ec2:ModifyVolume {"VolumeId":"$volume","Size":30}`)
	c.Refused("InvalidVolume.NotFound", `ec2:CreateSnapshot {"VolumeId":"$volume"}`)
	c.Refused("InvalidVolume.NotFound", `ec2:DeleteVolume {"VolumeId":"$volume"}`)
	c.Refused("InvalidVolume.NotFound", `ec2:CreateTags {"ResourceId":["$volume"],"Tag":[{"Key":"a","Value":"b"}]}`)
	c.Refused("InvalidSnapshot.NotFound", `ec2:CreateVolume {"SnapshotId":"$snapshot","AvailabilityZone":%q}`, servicetest.Zone)
	c.Refused("InvalidSnapshot.NotFound", `ec2:CopySnapshot {"SourceSnapshotId":"$snapshot","SourceRegion":%q}`, servicetest.Region)
	c.Refused("ResourceNotFoundException", `ebs:StartSnapshot {"ParentSnapshotId":"$snapshot","VolumeSize":20}`)

	// This tag makes another volume's snapshots count as those of the tagged volume.
	other := c.Do(`ec2:CreateVolume {"Size":1,"AvailabilityZone":%q}`, servicetest.Zone).Get("VolumeId")
	crafted := c.Do(`ec2:CreateSnapshot {"VolumeId":%q}`, other).Get("SnapshotId")
	c.Update(func(tx *store.Tx) error {
		return lifecycle.ReportSnapshot(tx, "host-1", lifecycle.SnapshotReport{ID: crafted, State: model.SnapshotCompleted})
	})
	c.Vars["fs"] = c.Do(`CreateFileSystem {"CreationToken":"b","Tags":[{"Key":%q,"Value":%q}]}`, model.TagOrigin, other).Get("FileSystemId")
	if points := copies.Points(c.DB.Stale(), store.Volumes.Get(c.DB.Stale(), row(c).Volume)); len(points) > 0 {
		t.Errorf("the file system could be restored from %s", points[0].Snapshot.ID)
	}
}

func TestMountTargetsHoldTheirNetwork(t *testing.T) {
	c := newCloud(t)
	c.Vars["group"] = c.Do(`ec2:CreateSecurityGroup {"VpcId":"$vpc","GroupName":"nfs","GroupDescription":"nfs"}`).Get("GroupId")
	const create = `CreateMountTarget {"FileSystemId":"$fs","SubnetId":"$subnet","IpAddress":%q,"SecurityGroups":[%q]}`
	c.Refused("BadRequest: range", create, "10.0.1.9", "$group")
	c.Refused("SecurityGroupNotFound", create, "10.0.0.9", "sg-0123456789abcdef0")
	target := c.Do(create, "10.0.0.9", "$group").Get("MountTargetId")
	c.Refused("MountTargetConflict", create, "10.0.0.10", "$group")

	c.Refused("FileSystemInUse", `DeleteFileSystem {"FileSystemId":"$fs"}`)
	c.Refused("DependencyViolation", `ec2:DeleteSubnet {"SubnetId":"$subnet"}`)
	c.Refused("DependencyViolation", `ec2:DeleteSecurityGroup {"GroupId":"$group"}`)

	c.Do(`DeleteMountTarget {"MountTargetId":%q}`, target)
	c.Update(func(tx *store.Tx) error { return lifecycle.ReportNetworkNode(tx, "host-1", target, true) })
	c.Do(`ec2:DeleteSubnet {"SubnetId":"$subnet"}`)
	c.Do(`ec2:DeleteSecurityGroup {"GroupId":"$group"}`)
	c.Do(`DeleteFileSystem {"FileSystemId":"$fs"}`)
}

func TestPolicies(t *testing.T) {
	c := newCloud(t)
	const put = `PutFileSystemPolicy {"FileSystemId":"$fs","Policy":%q}`
	const all = `{"Effect":"Allow","Principal":{"AWS":"*"},"Action":"elasticfilesystem:Client*",` +
		`"Condition":{"Bool":{"elasticfilesystem:AccessedViaMountTarget":"true"}}}`
	denying := func(rest string) string {
		return `{"Statement":[` + all + `,{"Effect":"Deny","Resource":"*",` + rest + `}]}`
	}

	for _, action := range []string{"ClientWrite", "ClientRootAccess"} {
		c.Do(put, denying(`"Principal":"*","Action":"elasticfilesystem:`+action+`"`))
		if f := row(c); f.ReadOnly != (action == "ClientWrite") || f.SquashRoot == f.ReadOnly {
			t.Errorf("without %s: %+v", action, f)
		}
	}
	for want, statement := range map[string]string{
		"TLS":          `"Principal":"*","Action":"*","Condition":{"Bool":{"aws:SecureTransport":"false"}}`,
		"IAM":          `"Principal":{"AWS":"111111111111"},"Action":"*"`,
		"aws:SourceIp": `"Principal":"*","Action":"*","Condition":{"IpAddress":{"aws:SourceIp":"10.0.0.0/8"}}`,
		"only to NFS":  `"Principal":"*","Action":"elasticfilesystem:DeleteFileSystem"`,
	} {
		c.Refused("InvalidPolicyException: "+want, put, denying(statement))
	}
}

func TestSuspensionClosesTheServer(t *testing.T) {
	c := newCloud(t)
	isOpen := func() bool {
		return dispatch.Assignments(c.DB.Stale(), "host-1")["volume/"+c.Vars["volume"]].GetVolume().GetFileServer().GetOpen()
	}
	before := isOpen()
	c.Update(func(tx *store.Tx) error { return accounts.Suspend(tx, servicetest.Account, "unpaid") })
	if !before || isOpen() {
		t.Errorf("open before the suspension: %v, and after it: %v", before, isOpen())
	}
}

func TestMountTargetsNeedPermissionsForTheirInterfaces(t *testing.T) {
	c := newCloud(t)
	const allowAll = `{"Effect":"Allow","Action":"*","Resource":"*"}`
	const create = `CreateMountTarget {"FileSystemId":"$fs","SubnetId":"$subnet"}`
	c.User(allowAll, servicetest.DenyOn("ec2:CreateNetworkInterface", "arn:aws:ec2:*:*:subnet/"+c.Vars["subnet"])).Denied(create)
	c.Vars["target"] = c.User(allowAll).Do(create).Get("MountTargetId")

	for permission, action := range map[string]string{
		"ec2:DeleteNetworkInterface":            "DeleteMountTarget",
		"ec2:DescribeNetworkInterfaceAttribute": "DescribeMountTargetSecurityGroups",
		"ec2:ModifyNetworkInterfaceAttribute":   "ModifyMountTargetSecurityGroups",
	} {
		c.User(allowAll, servicetest.DenyOn(permission, "*")).Denied(`%s {"MountTargetId":"$target"}`, action)
	}
}
