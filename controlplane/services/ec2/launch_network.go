package ec2

import (
	"math"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/ec2/vpc"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// resolveNetwork fills in a launch's interfaces, and the zones in which its instances may be placed.
func (a *API) resolveNetwork(c *action.Call, l *launch) error {
	specs := l.in.NetworkInterfaces
	if len(specs) == 0 {
		specs = []*gen.InstanceNetworkInterfaceSpecification{{
			DeviceIndex: new(int64(0)), SubnetId: l.in.SubnetId, Groups: l.in.SecurityGroupIds,
			PrivateIpAddress: l.in.PrivateIpAddress, DeleteOnTermination: new(true),
			Ipv6Addresses: l.in.Ipv6Addresses, Ipv6AddressCount: l.in.Ipv6AddressCount,
		}}
	}

	if len(specs) > l.instanceType.Interfaces {
		return apierr.New("AttachmentLimitExceeded", "Interface count %d exceeds the limit for %s", len(specs), l.instanceType.Name)
	}

	for _, s := range specs {
		n, err := resolveNIC(c, s)
		if err != nil {
			return err
		}
		if len(l.in.NetworkInterfaces) == 0 {
			n.groupNames = l.in.SecurityGroups
		}

		if int(n.index) >= l.instanceType.Interfaces {
			return apierr.New("InvalidParameterValue", "Device index %d exceeds the limit for %s", n.index, l.instanceType.Name)
		}
		if n.addressCount() > l.instanceType.Addresses {
			return vpc.AddressLimitExceeded()
		}
		if err := n.resolveIPv6(l, s); err != nil {
			return err
		}
		if err := n.checkLAN(c); err != nil {
			return err
		}
		l.nics = append(l.nics, n)
	}

	slices.SortFunc(l.nics, func(x, y nic) int { return x.index - y.index })
	if err := a.chooseZones(c, l); err != nil {
		return err
	}
	return l.keepIPv6Zones(c)
}

// addressCount returns how many private IPv4 addresses the interface has or will have.
func (n nic) addressCount() int {
	if n.existing != nil {
		return len(n.existing.PrivateIPs())
	}
	return n.ipv4.Total()
}

// resolveNIC looks up the existing interface or the subnet that an interface specification names.
func resolveNIC(c *action.Call, s *gen.InstanceNetworkInterfaceSpecification) (nic, error) {
	n := nic{index: int(*s.DeviceIndex), groups: s.Groups, public: s.AssociatePublicIpAddress, description: ptr.Val(s.Description)}
	if s.NetworkInterfaceId != nil {
		eni, err := resource.Interfaces.Require(c, *s.NetworkInterfaceId)
		if err != nil {
			return n, err
		}
		if vpc.IsRequesterManaged(eni) {
			return n, vpc.RequesterManagedError()
		}
		if eni.Instance != "" {
			return n, apierr.New("InvalidNetworkInterface.InUse", "Interface: [%s] in use.", eni.ID)
		}
		n.existing, n.deleteOnTermination = eni, ptr.Val(s.DeleteOnTermination)
		n.subnet, err = resource.Subnets.Require(c, eni.Subnet)
		return n, err
	}

	n.deleteOnTermination, n.tracking = ptr.Or(s.DeleteOnTermination, true), s.ConnectionTrackingSpecification
	var err error
	if n.ipv4, err = vpc.ParseAddressRequest(s.PrivateIpAddress, s.PrivateIpAddresses, s.SecondaryPrivateIpAddressCount); err != nil {
		return n, err
	}
	if s.SubnetId != nil {
		if n.subnet, err = resource.Subnets.Require(c, *s.SubnetId); err != nil {
			return n, err
		}
	}
	return n, nil
}

// placementZone returns the name of the Availability Zone that a request's Placement parameter asks for, or "" if it
// names none.
func (a *API) placementZone(c *action.Call, p *gen.Placement) (string, error) {
	if p == nil || (ptr.Val(p.AvailabilityZone) == "" && p.AvailabilityZoneId == nil) {
		return "", nil
	}
	// During an upgrade, an older server would ignore the zone ID in a stored request.
	if p.AvailabilityZoneId != nil && !c.Knows(schema.ZoneIDs) {
		return "", store.ErrUpgrading
	}
	return a.cloud.ZoneName(c, ptr.Val(p.AvailabilityZone), ptr.Val(p.AvailabilityZoneId))
}

// chooseZones sets the zones that a launch may use: the zone of its subnets, or the requested zone, or else every zone
// with a default subnet.
func (a *API) chooseZones(c *action.Call, l *launch) error {
	wanted, err := a.placementZone(c, l.in.Placement)
	if err != nil {
		return err
	}

	zone, vpcID := "", ""
	for _, n := range l.nics {
		if n.subnet == nil {
			continue
		}
		if (zone != "" && n.subnet.Zone != zone) || (vpcID != "" && n.subnet.VPC != vpcID) {
			return apierr.New("InvalidParameterCombination", "All network interfaces of an instance must be in one Availability Zone and one VPC.")
		}
		zone, vpcID = n.subnet.Zone, n.subnet.VPC
	}

	switch {
	case zone != "" && wanted != "" && zone != wanted:
		return apierr.New("InvalidParameterValue", "The availability zone [%s] does not match the one of the specified subnet [%s]", wanted, zone)
	case zone != "":
		l.zones = []string{zone}
		return nil
	case wanted != "":
		if _, err := vpc.DefaultSubnet(c, wanted); err != nil {
			return err
		}
		l.zones = []string{wanted}
		return nil
	}

	if _, err := vpc.DefaultSubnet(c, ""); err != nil {
		return err
	}
	for s := range resource.OwnedRows(store.SubnetsByAccount)(c) {
		if s.Default {
			l.zones = append(l.zones, s.Zone)
		}
	}
	return nil
}

// maxInstancesByAddresses returns for how many of the launch's instances the subnets in a zone have enough free private
// addresses.
func (l *launch) maxInstancesByAddresses(c *action.Call, zone string) int {
	per, subnets := map[string]int{}, map[string]*model.Subnet{}
	for _, n := range l.nics {
		if s := n.subnetIn(c, zone); s != nil && n.existing == nil && n.ipv4.AutoAssigned() > 0 {
			per[s.ID] += n.ipv4.AutoAssigned()
			subnets[s.ID] = s
		}
	}

	free := math.MaxInt
	for id, n := range per {
		free = min(free, vpc.AddressCapacity(c, subnets[id])/n)
	}
	return free
}

// resolveSubnetsAndGroups completes the new interfaces once the zone is chosen. It fills in default subnets, and looks
// up the security groups in each subnet's VPC.
func (a *API) resolveSubnetsAndGroups(l *launch, c *action.Call, zone string) error {
	for k := range l.nics {
		n := &l.nics[k]
		if n.existing != nil {
			continue
		}
		if n.subnet == nil {
			s, err := vpc.DefaultSubnet(c, zone)
			if err != nil {
				return err
			}
			n.subnet = s
		}

		if len(n.groupNames) > 0 && l.in.SubnetId != nil && !isDefaultVPC(c, n.subnet.VPC) {
			return apierr.New("InvalidParameterCombination", "The parameter groupName cannot be used with the parameter subnet")
		}
		groups, err := a.network.ResolveGroups(c, n.subnet.VPC, n.groups, n.groupNames)
		if err != nil {
			return err
		}
		n.groups, n.groupNames = groups, nil
	}
	return nil
}

func isDefaultVPC(c *action.Call, id string) bool {
	v := store.VPCs.Get(c, id)
	return v != nil && v.Default
}

// attach attaches the existing interface to an instance, or creates a new interface for it.
func (n *nic) attach(c *action.Call, i *model.Instance, tags model.Tags) (*model.Interface, error) {
	if n.existing != nil {
		eni := *n.existing
		eni.Instance, eni.DeviceIndex, eni.DeleteOnTermination = i.ID, n.index, n.deleteOnTermination
		eni.AttachmentID, eni.Attached, eni.Arriving = ids.New(ids.Attachment), c.Now(), true
		if eni.LAN = n.lan(); eni.LAN != "" {
			eni.AutoPublicIP = false
		}
		return &eni, store.Interfaces.Put(c.Tx, &eni)
	}
	return vpc.CreateInterface(c.Tx, i.Owned, vpc.InterfaceSpec{
		Subnet: n.subnet, PrivateIP: n.ipv4.Primary, Secondary: n.ipv4.Secondary, SecondaryCount: n.ipv4.SecondaryCount, Groups: n.groups, Description: n.description,
		IPv6:            n.ipv6.InSubnet(n.subnet),
		AutoPublicIP:    n.index == 0 && n.lan() == "" && ptr.Or(n.public, n.subnet.MapPublicIP),
		SourceDestCheck: true, Instance: i.ID, DeviceIndex: n.index, DeleteOnTermination: n.deleteOnTermination, Tags: tags, Tracking: n.tracking,
	})
}
