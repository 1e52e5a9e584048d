// Package efs is the API of Amazon EFS. The design is in hostagent/storage/fileserver/DESIGN.md.
package efs

import (
	"cmp"
	"net/http"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const name = "elasticfilesystem"

// service has what the handlers need besides the state.
type service struct {
	env    *kit.Env
	cloud  ec2.Deps
	limits quota.Limits
}

var (
	// quotaCount is far below AWS's 1,000, because each file system has its own server.
	quotaCount = quota.Quota{
		Name: "file-systems-per-region", Default: 10, Error: "FileSystemLimitExceeded", Noun: "file systems", AWS: name,
		Title: "File systems per account",
	}
	quotaSize = quota.Quota{
		Name: "file-system-gib", Default: 1024, Error: "FileSystemLimitExceeded", Noun: "GiB of file systems", AWS: name,
		Title: "Size of all file systems, in GiB", Capacity: true,
	}

	pager = kit.Pager{Max: 100, Clamp: true, Invalid: "BadRequest"}
)

var managedPolicies = []kit.Policy{
	{
		Name: "AmazonElasticFileSystemFullAccess", Description: "Allows managing EFS file systems.",
		Statements: []string{kit.AllowAll(name+":*", "ec2:CreateNetworkInterface", "ec2:DeleteNetworkInterface",
			"ec2:DescribeNetworkInterfaceAttribute", "ec2:DescribeNetworkInterfaces", "ec2:DescribeSubnets", "ec2:ModifyNetworkInterfaceAttribute")},
	},
	{
		Name: "AmazonElasticFileSystemReadOnlyAccess", Description: "Allows viewing EFS file systems.",
		Statements: []string{kit.AllowAll(name+":Describe*", name+":ListTagsForResource", "ec2:DescribeNetworkInterfaceAttribute")},
	},
}

// With returns the service's constructor.
func With(cloud ec2.Deps) func(*kit.Env) kit.Service {
	return func(env *kit.Env) kit.Service {
		s := &service{env, cloud, quota.Limits{All: []quota.Quota{quotaCount, quotaSize}, Cloud: cloud.Quotas}}
		return kit.Service{
			API: api.Service, Register: s.register, Quotas: s.limits.All, Policies: managedPolicies, Tags: taggable.Of, TagIndex: tagIndex,
			Title: "Amazon Elastic File System (EFS)",
			Reading: kit.Reading{
				ReadOnly: []string{"Describe*", "ListTagsForResource"},
				Audit:    []string{"Describe*"},
				ViewOnly: []string{"DescribeFileSystems"},
			},
		}
	}
}

func (s *service) register(r *kit.Registry) {
	spec := func(action string, mutates bool) wire.Spec {
		return wire.Spec{Service: name, Name: action, Mutates: mutates, Resource: "file-system"}
	}
	wire.Handle(r, spec("CreateFileSystem", true), s.createFileSystem)
	wire.Handle(r, spec("DescribeFileSystems", false), describeFileSystems)
	wire.Handle(r, spec("DeleteFileSystem", true), deleteFileSystem)

	wire.Handle(r, spec("CreateMountTarget", true), s.createMountTarget)
	wire.Handle(r, spec("DescribeMountTargets", false), describeMountTargets)
	wire.Handle(r, spec("DeleteMountTarget", true), s.deleteMountTarget)
	wire.Handle(r, spec("DescribeMountTargetSecurityGroups", false), s.describeGroups)
	wire.Handle(r, spec("ModifyMountTargetSecurityGroups", true), s.modifyGroups)

	wire.Handle(r, spec("PutFileSystemPolicy", true), putPolicy)
	wire.Handle(r, spec("DescribeFileSystemPolicy", false), describePolicy)
	wire.Handle(r, spec("DeleteFileSystemPolicy", true), deletePolicy)

	wire.Handle(r, spec("UpdateFileSystem", true), updateFileSystem)
	wire.Handle(r, spec("UpdateFileSystemProtection", true), updateProtection)
	wire.Handle(r, spec("PutBackupPolicy", true), putBackupPolicy)
	wire.Handle(r, spec("DescribeBackupPolicy", false), describeBackupPolicy)
	wire.Handle(r, spec("PutLifecycleConfiguration", true), putLifecycle)
	wire.Handle(r, spec("DescribeLifecycleConfiguration", false), describeLifecycle)

	wire.Handle(r, spec("TagResource", true), s.tagResource)
	wire.Handle(r, spec("UntagResource", true), s.untagResource)
	wire.Handle(r, spec("ListTagsForResource", false), listTags)
	wire.Handle(r, spec("CreateTags", true), s.createTags)
	wire.Handle(r, spec("DeleteTags", true), s.deleteTags)
	wire.Handle(r, spec("DescribeTags", false), describeTags)
	r.ResourcesOf(name, resources)
}

// resources returns the file system that a request is about, and the other permissions that it needs.
func resources(c *action.Call, _ string, in wire.Input) []wire.Resource {
	if in, ok := in.(*api.CreateFileSystemRequest); ok {
		all := []wire.Resource{wire.Resource{ARN: arnOf(c, "*")}.With(name+":Encrypted", strconv.FormatBool(ptr.Val(in.Encrypted)))}
		if len(in.Tags) > 0 {
			all = append(all, wire.Resource{ARN: arnOf(c, "*"), Action: name + ":TagResource"}.With(name+":CreateAction", "CreateFileSystem"))
		}
		return append(all, kit.UseKey(c, ptr.Val(in.KmsKeyId), name, "CreateGrant", "GenerateDataKeyWithoutPlaintext", "Decrypt")...)
	}

	id := idOf(c, kit.Member(in, "FileSystemId", "ResourceId"))
	if n, err := findTarget(c, kit.Member(in, "MountTargetId")); err == nil {
		id = n.FileSystem
	}
	return []wire.Resource{{ARN: arnOf(c, cmp.Or(id, "*"))}}
}

func arnOf(c *action.Call, id string) string { return c.ARN(name, "file-system/"+id) }

// idOf returns the ID in the ARN of one of the caller's file systems. It returns any other text unchanged.
func idOf(c *action.Call, reference string) string {
	return strings.TrimPrefix(reference, arnOf(c, ""))
}

func badRequest(format string, args ...any) error { return apierr.New("BadRequest", format, args...) }

func conflict(code, format string, args ...any) error {
	return apierr.WithStatus(http.StatusConflict, code, format, args...)
}
