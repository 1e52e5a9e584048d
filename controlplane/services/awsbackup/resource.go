package awsbackup

import (
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/backup"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

// The types of resources.
const (
	typeInstance   = "EC2"
	typeVolume     = "EBS"
	typeFileSystem = "EFS"
)

// typesByARN has the type for the beginning of an ARN's resource part.
var typesByARN = map[string]string{"instance": typeInstance, "volume": typeVolume, "file-system": typeFileSystem}

// resource is something that can be backed up.
type resource struct {
	arn, id, kind string
	tags          model.Tags
	// volume is the root volume of an instance. It is nil if that was detached.
	volume *model.Volume
	// replaced has the ARNs of the volumes that a volume has replaced, for example in a rollback.
	replaced []string
}

// resourceWithID returns an owner's instance, volume or file system, unless it is being deleted.
func resourceWithID(r store.Reader, o model.Owned, id string) *resource {
	if i := store.Instances.Get(r, id); i != nil && i.Owned == o && i.Effective() != model.WantTerminated {
		return &resource{i.ARN(), id, typeInstance, i.Tags, store.Volumes.Get(r, i.RootVolume), nil}
	}
	if v := store.Volumes.Get(r, id); v != nil && v.OwnedBy(o.Account, o.Region) && v.State != model.VolumeDeleting && !v.IsCD() {
		arnOf := func(id string) string { return o.ARNOf("ec2", "volume/"+id) }
		return &resource{arnOf(id), id, typeVolume, v.Tags, v, kit.Map(copies.Ancestors(r, v), arnOf)}
	}
	if f := store.FileSystems.Get(r, id); f != nil && f.Owned == o && !f.Deleting {
		return &resource{o.ARNOf("elasticfilesystem", "file-system/"+id), id, typeFileSystem, f.Tags, store.Volumes.Get(r, f.Volume), nil}
	}
	return nil
}

func findResource(r store.Reader, o model.Owned, name string) (*resource, error) {
	a, _ := arn.Parse(name)
	if x := resourceWithID(r, o, a.Name()); x != nil && x.arn == name {
		return x, nil
	}
	return nil, notFound("instance, volume or file system with the ARN", name)
}

// resourcesOf returns an owner's resources, the instances first.
func resourcesOf(r store.Reader, o model.Owned) (all []*resource) {
	for i := range store.InstancesByAccount.All(r, o.Account) {
		all = append(all, resourceWithID(r, o, i.ID))
	}
	for v := range store.VolumesByAccount.All(r, o.Account) {
		all = append(all, resourceWithID(r, o, v.ID))
	}
	for f := range store.FileSystemsByAccount.All(r, o.Account) {
		all = append(all, resourceWithID(r, o, f.ID))
	}
	return slices.DeleteFunc(all, func(x *resource) bool { return x == nil })
}

func supportedTypes(*action.Call, *api.GetSupportedResourceTypesRequest) (*api.GetSupportedResourceTypesOutput, error) {
	return &api.GetSupportedResourceTypesOutput{ResourceTypes: []string{typeVolume, typeInstance, typeFileSystem}}, nil
}

func regionSettings(*action.Call, *api.DescribeRegionSettingsInput) (*api.DescribeRegionSettingsOutput, error) {
	return &api.DescribeRegionSettingsOutput{
		ResourceTypeOptInPreference:      map[string]bool{typeVolume: true, typeInstance: true, typeFileSystem: true},
		ResourceTypeManagementPreference: map[string]bool{typeFileSystem: true},
	}, nil
}
