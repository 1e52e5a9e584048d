package vpc

import (
	"iter"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// The operator's LANs appear as Outposts, and guests join them through local network interfaces (ADR 188).

func (a *API) registerLANs(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeLocalGateways",
		Partial: "lists the LANs that the operator granted; a local gateway cannot be a route's target"}, a.describeLocalGateways)
}

func grantedLANs(c *action.Call) iter.Seq[*model.LAN] {
	return resource.Where(store.LANs.List(c), func(l *model.LAN) bool { return l.GrantedTo(c.Owner()) })
}

func localGatewayID(l *model.LAN) string { return ids.LocalGateway + strings.TrimPrefix(l.ID, ids.LAN) }

func lanTags(l *model.LAN) map[string]string { return model.Tags{"Name": l.Name} }

var localGatewayListing = &resource.Listing[*model.LAN]{
	Action: "DescribeLocalGateways", Kind: resource.LocalGatewayKind, ID: localGatewayID, Limits: wire.PageLimits{Min: 5, Max: 1000},
	Rows: grantedLANs,
	Get: func(c *action.Call, id string) (*model.LAN, bool) {
		l := store.LANs.Get(c, ids.LAN+strings.TrimPrefix(id, ids.LocalGateway))
		return l, l.GrantedTo(c.Owner())
	},
	Filters: wire.FilterTable[*model.LAN]{Tags: lanTags, Fields: resource.Fields[*model.LAN]{
		"local-gateway-id": func(l *model.LAN) []string { return resource.StringValue(localGatewayID(l)) },
		"outpost-arn":      func(l *model.LAN) []string { return resource.StringValue(l.ARN()) },
		"owner-id":         func(l *model.LAN) []string { return resource.StringValue(l.Account) },
		"state":            resource.ConstantValue[*model.LAN]("available"),
	}},
}

func (a *API) describeLocalGateways(c *action.Call, in *gen.DescribeLocalGatewaysRequest) (*gen.DescribeLocalGatewaysResult, error) {
	rows, next, err := localGatewayListing.Page(c, in.LocalGatewayIds, in.Filters, in.MaxResults, in.NextToken)
	to := func(l *model.LAN) *gen.LocalGateway {
		return &gen.LocalGateway{
			LocalGatewayId: new(localGatewayID(l)), OutpostArn: new(l.ARN()), OwnerId: &l.Account, State: new("available"),
			Tags: resource.ToTags(lanTags(l)),
		}
	}
	return &gen.DescribeLocalGatewaysResult{LocalGateways: kit.Map(rows, to), NextToken: next}, err
}

// lanOfOutpost returns the LAN with an Outpost ARN. A LAN that is not granted to the caller does not exist for the caller.
func lanOfOutpost(c *action.Call, arn string) (*model.LAN, error) {
	for l := range grantedLANs(c) {
		if l.ARN() == arn {
			return l, nil
		}
	}
	return nil, apierr.New("InvalidParameterValue",
		"The Outpost '%s' does not exist, or its LAN is not granted to this account. DescribeLocalGateways lists the granted LANs.", apierr.Clip(arn))
}

// zoneWithLAN returns the first zone in which a host has a LAN, or "" if there is none.
func (a *API) zoneWithLAN(c *action.Call, l *model.LAN) string {
	for _, z := range a.cloud.Region(c.Region).Zones {
		for h := range store.HostsByZone.All(c, store.Key(c.Region, z.Name)) {
			if h.Up && lifecycle.HasLAN(h, l) {
				return z.Name
			}
		}
	}
	return ""
}

// placeOnOutpost ties a new subnet to the LAN that the request names. Unless the request names a zone, the subnet goes to
// a zone that has the LAN.
func (a *API) placeOnOutpost(c *action.Call, in *gen.CreateSubnetRequest, s *model.Subnet) error {
	if in.OutpostArn == nil {
		return nil
	}
	l, err := lanOfOutpost(c, *in.OutpostArn)
	if err != nil {
		return err
	}
	s.LAN = model.SubnetLAN{ID: l.ID, ARN: l.ARN()}
	if in.AvailabilityZone != nil || in.AvailabilityZoneId != nil {
		return nil
	}
	if s.Zone = a.zoneWithLAN(c, l); s.Zone == "" {
		return apierr.New("Unsupported", "The requested configuration is currently not supported: no host has the LAN %s. "+
			"The operator can see why with `mica lan ls`.", l.Name)
	}
	return nil
}

// enableLocalInterfaces sets the device index at which a subnet's interfaces are local. It affects only later attachments.
func enableLocalInterfaces(s *model.Subnet, index int64) error {
	const maxIndex = 63
	switch {
	case s.LAN.ID == "":
		return apierr.New("InvalidParameterValue",
			"Local network interfaces need a subnet that was created with an OutpostArn, and the subnet '%s' has none.", s.ID)
	case index < 0 || index > maxIndex:
		return apierr.New("InvalidParameterValue", "Value (%d) for parameter enableLniAtDeviceIndex is invalid. Use 0 to %d.", index, maxIndex)
	}
	s.LAN.Enabled, s.LAN.DeviceIndex = true, int(index)
	return nil
}

func localDeviceIndex(s *model.Subnet) *int64 {
	if !s.LAN.Enabled {
		return nil
	}
	return new(int64(s.LAN.DeviceIndex))
}

func subnetLocalDeviceIndex(s subnetRow) []string {
	if index := localDeviceIndex(s.Row); index != nil {
		return resource.IntValue(*index)
	}
	return nil
}

// OutpostOf returns the ARN of the Outpost of a local network interface, and "" for any other interface.
func OutpostOf(r store.Reader, n *model.Interface) string {
	if n.LAN == "" {
		return ""
	}
	if l := store.LANs.Get(r, n.LAN); l != nil {
		return l.ARN()
	}
	return ptr.Val(store.Subnets.Get(r, n.Subnet)).LAN.ARN
}

// RequireGrant returns the LAN with an ID, or an error unless the caller's account may use it.
func RequireGrant(c *action.Call, id string) (*model.LAN, error) {
	l := store.LANs.Get(c, id)
	switch {
	case l == nil:
		return nil, apierr.New("OperationNotPermitted", "The operator has removed the LAN of the Outpost %s.", id)
	case !l.GrantedTo(c.Owner()):
		return nil, apierr.New("OperationNotPermitted",
			"The LAN %s is not granted to this account. The operator can grant it with `mica lan grant %s %s`.", l.Name, l.Name, c.Account)
	}
	return l, nil
}

// NoPublicAddressOnLAN is the error for a public address on a local network interface.
func NoPublicAddressOnLAN() error {
	return apierr.New("InvalidParameterCombination",
		"A local network interface cannot have a public or Elastic IP address, because its traffic does not pass through the VPC.")
}

// lanForAttachment returns the ID of the LAN that an interface joins when it is attached to an instance at a device index,
// or "" if it stays in the VPC.
func lanForAttachment(c *action.Call, eni *model.Interface, instance string, index int) (string, error) {
	s := store.Subnets.Get(c, eni.Subnet)
	if s == nil || s.LANAt(index) == "" {
		return "", nil
	}
	l, err := RequireGrant(c, s.LAN.ID)
	if err != nil {
		return "", err
	}
	if len(eni.PublicIPs()) > 0 {
		return "", NoPublicAddressOnLAN()
	}
	// During a migration, the instance has a boot on both hosts.
	lacksLAN := func(b *model.Boot) bool {
		return b.Phase < model.PhaseEnded && !lifecycle.HasLAN(store.Hosts.Get(c, b.Host), l)
	}
	if slices.ContainsFunc(slices.Collect(store.BootsByInstance.All(c, instance)), lacksLAN) {
		return "", apierr.New("Unsupported", "The requested configuration is currently not supported: the host of instance '%s' "+
			"does not have the LAN %s. Ask the operator to migrate the instance to a host that has the LAN.", instance, l.Name)
	}
	return l.ID, nil
}
