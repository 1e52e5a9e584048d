package ec2

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/org"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/commitment"
	"github.com/micacloud/mica/internal/base/ptr"
)

// unsetKeys are the documented condition keys that cannot apply, with the reasons.
var unsetKeys = map[string]string{
	"ec2:*OutpostArn":                    "Outposts are not supported",
	"ec2:Ipv*IpamPoolId":                 "IPAM is not supported",
	"ec2:IpamPrefixListResolverTargetId": "IPAM is not supported",
	"ec2:VpceMultiRegion":                "endpoints for services in other regions are not supported",
	"ec2:VpceSupportedRegion":            "an endpoint service supports only its own region",
	"ec2:VpceServicePrivateDnsName":      "endpoint services have no private DNS names",
	"ec2:VpcePrivateDns*":                "these options are for VPC Lattice endpoints, which are not supported",
	"ec2:DirectoryArn":                   "Client VPN endpoints authenticate only with certificates",
	"ec2:SamlProviderArn":                "Client VPN endpoints authenticate only with certificates",
	"ec2:InsideTunnelIpv6Cidr":           "VPN tunnels carry only IPv4",
	"ec2:ProductCode":                    "images have no product codes",
	"ec2:ManagedResourceOperator":        "no service provider manages resources in an account",
	"ec2:CapacityReservationFleet":       "Capacity Reservation Fleets are not supported",
	"ec2:VolumeInitializationRate":       "volumes have no provisioned initialization rate",
	"ec2:BootModeOverride":               "an image always gets the boot mode of its instance",
	"ec2:Authorized*":                    "network interfaces have no permissions for other accounts",
	"ec2:Permission":                     "network interfaces have no permissions for other accounts",

	"*Volume* ec2:ParentVolume":       "no volume is a copy of another volume",
	"CreateSnapshot ec2:ParentVolume": "the source volume is not a copy of another volume; the new snapshot has the key",
	"CreateTags ec2:ParentVolume":     "no volume is a copy of another volume; a snapshot has the key",

	"DeleteSnapshot ec2:AvailabilityZone":                "all snapshots are regional",
	"ModifySnapshotAttribute ec2:AvailabilityZone":       "all snapshots are regional",
	"ImportSnapshot ec2:VolumeSize":                      "the size is not known until the file has been read",
	"CreateTags ec2:CreateAction":                        "it is set only for the tags of a resource that another action creates",
	"Get* ec2:NewInstanceProfile":                        "the action attaches no instance profile",
	"ModifyPrivateDnsNameOptions ec2:NewInstanceProfile": "the action attaches no instance profile",

	"ModifyInstanceCapacityReservationAttributes ec2:Attribute/*": "its attribute is a structure, which has no value",
	"ModifyVpcEndpointServicePermissions ec2:Attribute/*":         "its attributes are lists, which have no value",
	"GetAssociatedIpv6PoolCidrs *:ResourceTag/*":                  "the pool belongs to the operator, and has no tags",
	"ModifyVpcPeeringConnectionOptions ec2:Attribute/*":           "its attributes are structures, which have no value",
}

// conditionKeys are the condition keys of one resource. Its setters take names without the prefix "ec2:".
type conditionKeys map[string][]string

// set does nothing if the name or the value is empty.
func (k conditionKeys) set(name, value string) {
	if name != "" && value != "" {
		k["ec2:"+name] = []string{value}
	}
}

func (k conditionKeys) setInt(name string, n int)   { k.set(name, strconv.Itoa(n)) }
func (k conditionKeys) setBool(name string, b bool) { k.set(name, strconv.FormatBool(b)) }

func (k conditionKeys) setTime(name string, t time.Time) {
	if !t.IsZero() {
		k.set(name, t.UTC().Format(time.RFC3339))
	}
}

func (k conditionKeys) setRequestTags(tags []*gen.Tag) {
	for _, t := range tags {
		key := ptr.Val(ptr.Val(t).Key)
		if k["aws:RequestTag/"+key] == nil {
			k["aws:TagKeys"] = append(k["aws:TagKeys"], key)
		}
		k["aws:RequestTag/"+key] = []string{ptr.Val(ptr.Val(t).Value)}
	}
}

// setResourceTags is for the resources whose tags the front does not find.
func (k conditionKeys) setResourceTags(tags model.Tags) {
	for key, value := range tags {
		k["aws:ResourceTag/"+key], k["ec2:ResourceTag/"+key] = []string{value}, []string{value}
	}
}

// idKeys names the key that holds a resource's id. Its value is "*" for a resource that is being created.
var idKeys = map[string]string{
	"dhcp-options":                "DhcpOptionsID",
	"elastic-ip":                  "AllocationId",
	"image":                       "ImageID",
	"instance":                    "InstanceID",
	"internet-gateway":            "InternetGatewayID",
	"network-acl":                 "NetworkAclID",
	"network-interface":           "NetworkInterfaceID",
	"route-table":                 "RouteTableID",
	"security-group":              "SecurityGroupID",
	"snapshot":                    "SnapshotID",
	"subnet":                      "SubnetID",
	"transit-gateway":             "transitGatewayId",
	"transit-gateway-attachment":  "transitGatewayAttachmentId",
	"transit-gateway-route-table": "transitGatewayRouteTableId",
	"volume":                      "VolumeID",
	"vpc":                         "VpcID",
	"vpc-peering-connection":      "VpcPeeringConnectionID",
}

// nameKeys names the key that holds a resource's name, for the types whose ARNs contain the name instead of the id.
var nameKeys = map[string]string{"key-pair": "KeyPairName", "placement-group": "PlacementGroupName"}

// describer sets the condition keys of an existing resource, if the caller can see it.
type describer func(r *accessOf, id string, k conditionKeys)

var describers = map[string]describer{
	"capacity-reservation":   ofOwn(store.CapacityReservations, (*accessOf).reservationKeys),
	"client-vpn-endpoint":    ofOwn(store.ClientVPNEndpoints, (*accessOf).clientVPNKeys),
	"dedicated-host":         ofOwn(store.DedicatedHosts, (*accessOf).hostKeys),
	"image":                  (*accessOf).describeImage,
	"instance":               ofOwn(store.Instances, (*accessOf).instanceKeys),
	"network-interface":      ofOwn(store.Interfaces, (*accessOf).interfaceKeys),
	"snapshot":               (*accessOf).describeSnapshot,
	"volume":                 (*accessOf).describeVolume,
	"vpc-peering-connection": (*accessOf).describePeering,

	"reserved-instances": ofOwn(store.Commitments, func(_ *accessOf, c *model.Commitment, k conditionKeys) {
		k.set("AvailabilityZone", c.Offering.Zone)
		k.set("InstanceType", c.Offering.InstanceType)
		k.set("ReservedInstancesOfferingType", commitment.PaymentOption(&c.Offering))
		k.set("Tenancy", resource.TenancyDefault)
	}),
	"elastic-ip": ofOwn(store.ElasticIPs, func(_ *accessOf, e *model.ElasticIP, k conditionKeys) {
		k.set("Domain", "vpc")
		k.set("PublicIpAddress", e.PublicIP.String())
	}),
	"instance-connect-endpoint": ofOwn(store.ConnectEndpoints, func(_ *accessOf, e *model.NetworkNode, k conditionKeys) {
		k.set("SubnetID", e.Subnet)
	}),
	"vpc-endpoint": ofOwn(store.VPCEndpoints, func(_ *accessOf, e *model.VPCEndpoint, k conditionKeys) {
		k.set("VpceServiceName", e.ServiceName())
		k.set("VpceServiceRegion", e.Region)
	}),
	"vpc-endpoint-service": ofOwn(store.VPCEndpointServices, func(_ *accessOf, s *model.VPCEndpointService, k conditionKeys) {
		k.set("VpceServiceRegion", s.Region)
	}),
	"key-pair": ofOwn(store.KeyPairs, func(_ *accessOf, p *model.KeyPair, k conditionKeys) {
		k.set("KeyPairName", p.Name)
		k.set("KeyPairType", p.Type)
	}),
	"natgateway": ofOwn(store.NATGateways, func(r *accessOf, g *model.NetworkNode, k conditionKeys) {
		k.set("Vpc", r.arnOf("vpc", g.VPC))
	}),
	"network-acl": ofOwn(store.NetworkACLs, func(r *accessOf, n *model.NetworkACL, k conditionKeys) {
		k.set("Vpc", r.arnOf("vpc", n.VPC))
	}),
	"placement-group": ofOwn(store.PlacementGroups, func(_ *accessOf, g *model.PlacementGroup, k conditionKeys) {
		k.set("PlacementGroupName", g.Name)
		k.set("PlacementGroupStrategy", g.Strategy)
	}),
	"route-table": ofOwn(store.RouteTables, func(r *accessOf, t *model.RouteTable, k conditionKeys) {
		k.set("Vpc", r.arnOf("vpc", t.VPC))
	}),
	"security-group": ofOwn(store.SecurityGroups, func(r *accessOf, g *model.SecurityGroup, k conditionKeys) {
		k.set("Vpc", r.arnOf("vpc", g.VPC))
	}),
	"subnet": ofOwn(store.Subnets, func(r *accessOf, s *model.Subnet, k conditionKeys) {
		k.set("Vpc", r.arnOf("vpc", s.VPC))
		r.zoneKeys(s.Zone, k)
	}),
	"vpc": ofOwn(store.VPCs, func(_ *accessOf, v *model.VPC, k conditionKeys) {
		k.set("Tenancy", cmp.Or(v.Tenancy, resource.TenancyDefault))
	}),
}

// ofOwn returns the describer of a type that only its owner can see.
func ofOwn[P resource.OwnedRow](t *store.Table[P], describe func(*accessOf, P, conditionKeys)) describer {
	return func(r *accessOf, id string, k conditionKeys) {
		if row, ok := resource.OwnedByID(t)(r.Call, id); ok {
			describe(r, row, k)
		}
	}
}

func (r *accessOf) zoneKeys(name string, k conditionKeys) {
	k.set("AvailabilityZone", name)
	if r.api == nil {
		return
	}
	for _, z := range ptr.Val(r.api.cloud.Region(r.Region)).Zones {
		if z.Name == name {
			k.set("AvailabilityZoneId", z.ID)
		}
	}
}

func (r *accessOf) instanceKeys(i *model.Instance, k conditionKeys) {
	r.zoneKeys(i.Zone, k)
	k.set("InstanceType", i.Type)
	k.set("InstanceMarketType", markets[i.Spot.Request != ""])
	k.set("InstanceProfile", i.Profile.ARN)
	k.set("InstanceAutoRecovery", cmp.Or(i.AutoRecovery, "default"))
	k.set("Tenancy", tenancy(i.Placement))
	k.set("PlacementGroup", r.arnOf("placement-group", ptr.Val(store.PlacementGroups.Get(r, i.Placement.GroupID)).Name))
	k.setBool("EbsOptimized", i.EBSOptimized)
	k.set("MetadataHttpTokens", i.Metadata.HTTPTokens)
	k.set("MetadataHttpEndpoint", i.Metadata.HTTPEndpoint)
	k.setInt("MetadataHttpPutResponseHopLimit", i.Metadata.HopLimit)
	k.set("InstanceMetadataTags", i.Metadata.InstanceTags)
	k.set("RootDeviceType", "ebs")
	k.set("InstanceBandwidthWeighting", "default")
	k.set("CpuOptionsAmdSevSnp", "disabled")
}

func (r *accessOf) interfaceKeys(i *model.Interface, k conditionKeys) {
	r.zoneKeys(i.Zone, k)
	k.set("Subnet", r.arnOf("subnet", i.Subnet))
	k.set("Vpc", r.arnOf("vpc", i.VPC))
}

func (r *accessOf) hostKeys(h *model.DedicatedHost, k conditionKeys) {
	r.zoneKeys(h.Zone, k)
	k.set("InstanceType", h.InstanceType)
	k.set("AutoPlacement", h.AutoPlacement)
	k.set("HostRecovery", h.HostRecovery)
	k.setInt("Quantity", 1)
}

func (r *accessOf) reservationKeys(c *model.CapacityReservation, k conditionKeys) {
	r.zoneKeys(c.Zone, k)
	k.set("InstanceType", c.InstanceType)
	k.setInt("InstanceCount", c.Total)
	k.set("InstanceMatchCriteria", c.Match)
	k.set("InstancePlatform", c.Platform)
	k.set("Tenancy", c.Tenancy)
	k.setBool("EbsOptimized", c.EBSOptimized)
	k.setBool("EphemeralStorage", c.Ephemeral)
	k.setTime("EndDate", c.End)
	k.set("EndDateType", "limited")
	if c.End.IsZero() {
		k.set("EndDateType", "unlimited")
	}
}

// describeVolume also finds a volume in the Recycle Bin.
func (r *accessOf) describeVolume(id string, k conditionKeys) {
	if v := store.Volumes.Get(r, id); v != nil && v.Owned == r.Owner() {
		r.volumeKeys(v, k)
		if v.Bin.Holds() {
			k.setResourceTags(v.Tags)
		}
	}
}

func (r *accessOf) volumeKeys(v *model.Volume, k conditionKeys) {
	r.zoneKeys(v.Zone, k)
	k.setBool("Encrypted", v.KMSKey != "")
	k.set("ParentSnapshot", r.arnOf("snapshot", v.SnapshotID))
	shapeKeys(v, k)
}

func shapeKeys(v *model.Volume, k conditionKeys) {
	k.set("VolumeType", v.Type)
	k.setInt("VolumeSize", v.SizeGiB)
	delete(k, "ec2:VolumeIops")
	delete(k, "ec2:VolumeThroughput")
	iops, throughput := v.Rates()
	if iops > 0 {
		k.setInt("VolumeIops", iops)
	}
	if throughput > 0 {
		k.setInt("VolumeThroughput", throughput)
	}
}

// describeSnapshot also finds a shared snapshot and a snapshot in the Recycle Bin.
func (r *accessOf) describeSnapshot(id string, k conditionKeys) {
	s := r.snapshotIn(r.Region, id)
	if s == nil {
		return
	}
	snapshotKeys(s, k)
	k.set("ParentVolume", s.ARNOf("ec2", "volume/"+s.Volume))
	if s.Lock.Mode != "" {
		lockKeys(s.Lock, s.Lock.Created, k)
	}
	if s.Bin.Holds() {
		k.setResourceTags(s.Tags)
	}
}

// snapshotIn returns a snapshot of a region that the caller owns or may use, or nil.
func (r *accessOf) snapshotIn(region, id string) *model.Snapshot {
	if id == "" {
		return nil
	}
	if s := store.Snapshots.Get(r, id); s != nil {
		if s.Owned.OwnedBy(r.Account, region) || usable(r.Call, s, region) {
			return s
		}
		return nil
	}
	for i := range imagesOf(r.Call) { // the snapshot of an imported image has no row
		if i.SnapshotID == id {
			return importedSnapshot(r, i.Image)
		}
	}
	return nil
}

func snapshotKeys(s *model.Snapshot, k conditionKeys) {
	k.set("Owner", s.Account)
	k.setBool("Encrypted", s.KMSKey != "")
	k.setTime("SnapshotTime", s.Created)
	if s.SizeGiB > 0 { // the size of an import is not known in advance
		k.setInt("VolumeSize", s.SizeGiB)
	}
}

// lockKeys converts an expiration date to the number of days from start, rounded up.
func lockKeys(l model.SnapshotLock, start time.Time, k conditionKeys) {
	const day = 24 * time.Hour
	k.setInt("SnapshotLockDuration", cmp.Or(l.Days, max(0, int((l.Expires.Sub(start)-1)/day)+1)))
	k.setInt("SnapshotCoolOffPeriod", l.CoolOff)
}

// describeImage also finds a shared image and an image in the Recycle Bin.
func (r *accessOf) describeImage(id string, k conditionKeys) {
	if i := store.Images.Get(r, id); i != nil && org.SeesImage(r, i, r.Account, r.Region) {
		imageKeys(i, k)
		if i.Bin.Holds() && i.Account == r.Account {
			k.setResourceTags(i.Tags)
		}
	}
}

func imageKeys(i *model.Image, k conditionKeys) {
	k.set("ImageType", "machine")
	k.set("RootDeviceType", "ebs")
	k.set("Owner", i.Account)
	k.setBool("Public", i.Public)
}

// describePeering describes a peering connection to the accounts on both of its sides.
func (r *accessOf) describePeering(id string, k conditionKeys) {
	if p := store.Peerings.Get(r, id); p != nil && slices.Contains([]model.Owned{p.Requester.Owned, p.Accepter.Owned}, r.Owner()) {
		peeringKeys(p.Requester, p.Accepter, k)
	}
}

func peeringKeys(requester, accepter model.PeeringSide, k conditionKeys) {
	k.set("RequesterVpc", requester.ARNOf("ec2", "vpc/"+requester.VPC))
	k.set("AccepterVpc", accepter.ARNOf("ec2", "vpc/"+accepter.VPC))
}
