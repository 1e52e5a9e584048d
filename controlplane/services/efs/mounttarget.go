package efs

import (
	"cmp"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/elasticfilesystem"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const maxGroups = 5

func findTarget(c *action.Call, id string) (*model.NetworkNode, error) {
	if n := store.MountTargets.Get(c, id); n != nil && n.OwnedBy(c.Account, c.Region) {
		return n, nil
	}
	return nil, apierr.WithStatus(http.StatusNotFound, "MountTargetNotFound", "Mount target '%s' does not exist.", apierr.Clip(id))
}

func (s *service) createMountTarget(c *action.Call, in *api.CreateMountTargetRequest) (*api.MountTargetDescription, error) {
	f, err := find(c, *in.FileSystemId)
	if err != nil {
		return nil, err
	}
	subnet, err := subnetFor(c, f, *in.SubnetId)
	if err != nil {
		return nil, err
	}

	n := &model.NetworkNode{
		ID: ids.New(ids.MountTarget), Owned: f.Owned, FileSystem: f.ID, VPC: subnet.VPC, Subnet: subnet.ID, State: model.NATPending, Created: c.Now(),
	}
	spec := vpc.InterfaceSpec{Subnet: subnet, SourceDestCheck: true, Description: fmt.Sprintf("EFS mount target for %s (%s)", f.ID, n.ID)}
	if spec.Groups, err = resolveGroups(c, subnet.VPC, in.SecurityGroups); err != nil {
		return nil, err
	}
	if in.IpAddress != nil {
		if spec.PrivateIP, err = netip.ParseAddr(*in.IpAddress); err != nil || !spec.PrivateIP.Is4() {
			return nil, badRequest("'%s' is not an IPv4 address.", apierr.Clip(*in.IpAddress))
		}
	}

	// As at AWS, the interface is created with the caller's permissions.
	err = cmp.Or(
		s.env.Check(c, "ec2:CreateNetworkInterface", &gen.CreateNetworkInterfaceRequest{SubnetId: &subnet.ID, Groups: spec.Groups}),
		s.env.Check(c, "ec2:DescribeSubnets", &gen.DescribeSubnetsRequest{}),
		s.env.Check(c, "ec2:DescribeNetworkInterfaces", &gen.DescribeNetworkInterfacesRequest{}),
	)
	if err != nil {
		return nil, err
	}

	created, err := vpc.CreateInterface(c.Tx, f.Owned, spec)
	if err != nil {
		return nil, fromEC2(err)
	}
	eni := *created
	eni.Kind, n.Interface, n.PrivateIP = model.KindMountTarget, eni.ID, eni.PrivateIP
	return showTarget(c, n), errors.Join(store.Interfaces.Put(c.Tx, &eni), store.MountTargets.Put(c.Tx, n), lifecycle.ReconcileNetworkNode(c.Tx, n.ID))
}

// subnetFor returns a subnet in which a file system may get a mount target.
func subnetFor(c *action.Call, f *model.FileSystem, id string) (*model.Subnet, error) {
	subnet, zone := store.Subnets.Get(c, id), volumeOf(c, f).Zone
	switch {
	case f.Deleting:
		return nil, conflict("IncorrectFileSystemLifeCycleState", "File system '%s' is being deleted.", f.ID)
	case subnet == nil || !subnet.OwnedBy(c.Account, c.Region):
		return nil, apierr.New("SubnetNotFound", "The subnet '%s' does not exist.", apierr.Clip(id))
	case subnet.IPv6Only():
		return nil, badRequest("A mount target needs a subnet with IPv4 addresses.")
	case f.OneZone && subnet.Zone != zone:
		return nil, apierr.New("AvailabilityZonesMismatch", "The mount target of this One Zone file system must be in %s.", zone)
	}

	for other := range store.MountTargetsByFileSystem.All(c, f.ID) {
		if other.VPC != subnet.VPC {
			return nil, conflict("MountTargetConflict", "All mount targets of a file system must be in one VPC, and '%s' is in %s.", other.ID, other.VPC)
		}
		if store.Interfaces.Get(c, other.Interface).Zone == subnet.Zone {
			return nil, conflict("MountTargetConflict", "The file system already has the mount target '%s' in %s.", other.ID, subnet.Zone)
		}
	}
	return subnet, nil
}

// fromEC2 converts an EC2 error about an address to EFS's error code.
func fromEC2(err error) error {
	switch e, isRefusal := errors.AsType[*apierr.Error](err); {
	case !isRefusal:
		return err
	case e.Code == "InvalidIPAddress.InUse":
		return conflict("IpAddressInUse", "%s", e.Message)
	case e.Code == "InsufficientFreeAddressesInSubnet":
		return conflict("NoFreeAddressesInSubnet", "%s", e.Message)
	default:
		return badRequest("%s", e.Message)
	}
}

// resolveGroups checks the security groups of a mount target. Without any, it gets the VPC's default group.
func resolveGroups(c *action.Call, vpcID string, wanted []string) ([]string, error) {
	groups := slices.Compact(slices.Sorted(slices.Values(wanted)))
	if len(groups) > maxGroups {
		return nil, apierr.New("SecurityGroupLimitExceeded", "A mount target can have at most %d security groups.", maxGroups)
	}
	if len(groups) == 0 {
		groups = []string{ptr.Val(store.SecurityGroupsByName.First(c, store.Key(vpcID, "default"))).ID}
	}

	for _, id := range groups {
		if g := store.SecurityGroups.Get(c, id); g == nil || g.VPC != vpcID {
			return nil, apierr.New("SecurityGroupNotFound", "The security group '%s' does not exist in %s.", apierr.Clip(id), vpcID)
		}
	}
	return groups, nil
}

func showTarget(c *action.Call, n *model.NetworkNode) *api.MountTargetDescription {
	state, zone := n.State, store.Interfaces.Get(c, n.Interface).Zone
	if state == model.NATPending {
		state = "creating"
	}
	return &api.MountTargetDescription{
		OwnerId: &n.Account, MountTargetId: &n.ID, FileSystemId: &n.FileSystem, SubnetId: &n.Subnet, VpcId: &n.VPC, LifeCycleState: &state,
		IpAddress: new(n.PrivateIP.String()), NetworkInterfaceId: &n.Interface, AvailabilityZoneName: &zone, AvailabilityZoneId: new(model.ZoneID(zone)),
	}
}

func describeMountTargets(c *action.Call, in *api.DescribeMountTargetsRequest) (*api.DescribeMountTargetsResponse, error) {
	reference := ptr.Val(in.FileSystemId)
	if in.MountTargetId != nil {
		n, err := findTarget(c, *in.MountTargetId)
		if err != nil {
			return nil, err
		}
		reference = cmp.Or(reference, n.FileSystem)
	}
	if reference == "" {
		return nil, badRequest("Specify FileSystemId or MountTargetId.")
	}
	f, err := find(c, reference)
	if err != nil {
		return nil, err
	}

	rows, next, err := kit.Page(c, pager, in.MaxItems, in.Marker, kit.Listing[*model.NetworkNode]{
		Name: "DescribeMountTargets", Rows: store.MountTargetsByFileSystem.All(c, f.ID), Key: func(n *model.NetworkNode) string { return n.ID },
		Match: func(n *model.NetworkNode) bool { return ptr.Or(in.MountTargetId, n.ID) == n.ID },
	})
	shown := kit.Map(rows, func(n *model.NetworkNode) *api.MountTargetDescription { return showTarget(c, n) })
	return &api.DescribeMountTargetsResponse{MountTargets: shown, Marker: in.Marker, NextMarker: next}, err
}

func (s *service) deleteMountTarget(c *action.Call, in *api.DeleteMountTargetRequest) (*api.DeleteMountTargetResult, error) {
	n, err := findTarget(c, *in.MountTargetId)
	if err != nil {
		return nil, err
	}
	if err := s.env.Check(c, "ec2:DeleteNetworkInterface", &gen.DeleteNetworkInterfaceRequest{NetworkInterfaceId: &n.Interface}); err != nil {
		return nil, err
	}

	return nil, lifecycle.DeleteNetworkNode(c.Tx, n.ID)
}

func (s *service) describeGroups(c *action.Call, in *api.DescribeMountTargetSecurityGroupsRequest) (*api.DescribeMountTargetSecurityGroupsResponse, error) {
	n, err := findTarget(c, *in.MountTargetId)
	if err != nil {
		return nil, err
	}
	read := &gen.DescribeNetworkInterfaceAttributeRequest{NetworkInterfaceId: &n.Interface, Attribute: new("groupSet")}
	if err := s.env.Check(c, "ec2:DescribeNetworkInterfaceAttribute", read); err != nil {
		return nil, err
	}

	return &api.DescribeMountTargetSecurityGroupsResponse{SecurityGroups: store.Interfaces.Get(c, n.Interface).Groups}, nil
}

func (s *service) modifyGroups(c *action.Call, in *api.ModifyMountTargetSecurityGroupsRequest) (*api.ModifyMountTargetSecurityGroupsResult, error) {
	n, err := findTarget(c, *in.MountTargetId)
	if err != nil {
		return nil, err
	}
	eni := *store.Interfaces.Get(c, n.Interface)
	if eni.Groups, err = resolveGroups(c, n.VPC, in.SecurityGroups); err != nil {
		return nil, err
	}
	change := &gen.ModifyNetworkInterfaceAttributeRequest{NetworkInterfaceId: &eni.ID, Groups: eni.Groups}
	if err := s.env.Check(c, "ec2:ModifyNetworkInterfaceAttribute", change); err != nil {
		return nil, err
	}

	return nil, store.Interfaces.Put(c.Tx, &eni)
}
