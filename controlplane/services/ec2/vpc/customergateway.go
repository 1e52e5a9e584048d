package vpc

import (
	"cmp"
	"math"
	"net/netip"
	"strconv"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// From the EC2 API reference, "CreateCustomerGateway".
const (
	defaultCustomerASN = 65000
	maxDeviceName      = 255
)

var (
	customerGateways = resource.NewType("customer-gateway", store.CustomerGatewaysByAccount,
		resource.IDsWithCodes("cgw", "customerGateway ID", "InvalidCustomerGatewayId.Malformed", "InvalidCustomerGatewayID.NotFound"))

	quotaCustomerGateways = resource.NewQuota(quota.Quota{
		Name: "customer-gateways-per-region", Default: 50, Error: "CustomerGatewayLimitExceeded",
		Noun: "customer gateways", AWS: "ec2/L-4FB7FF5D", Title: "Customer gateways per region",
	}, resource.Total(store.CustomerGatewaysByAccount, nil))
)

func init() { standalone = append(standalone, (*API).registerCustomerGateways) }

func (a *API) registerCustomerGateways(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "CreateCustomerGateway", Resource: "+customer-gateway", Mutates: true}, a.createCustomerGateway)
	wire.Check(r, "CreateCustomerGateway", resource.Parses(parseCustomerGateway))
	wire.Handle(r, wire.Spec{Name: "DescribeCustomerGateways"}, a.describeCustomerGateways)
	wire.Handle(r, wire.Spec{Name: "DeleteCustomerGateway", Resource: "customer-gateway", Mutates: true}, a.deleteCustomerGateway)
}

// parseCustomerGateway returns the row that a request asks for, without its id and owner.
func parseCustomerGateway(in *gen.CreateCustomerGatewayRequest) (*model.CustomerGateway, error) {
	if err := resource.CheckOneOf("type", in.Type, vpnType); err != nil {
		return nil, err
	}
	text := cmp.Or(in.IpAddress, in.PublicIp) // PublicIp is the older name
	switch {
	case in.PublicIp != nil && *in.PublicIp != *text:
		return nil, apierr.New("InvalidParameterCombination", "Specify either IpAddress or PublicIp, not both.")
	case len(ptr.Val(in.DeviceName)) > maxDeviceName:
		return nil, apierr.New("InvalidParameterValue", "The device name exceeds the maximum length of %d characters.", maxDeviceName)
	}
	address, err := customerAddress(text)
	if err != nil {
		return nil, err
	}
	asn, err := customerASN(in)
	if err != nil {
		return nil, err
	}
	tags, err := resource.ParseTagSpecs(in.TagSpecifications, "customer-gateway")
	return &model.CustomerGateway{Address: address, ASN: asn, DeviceName: ptr.Val(in.DeviceName), Tags: tags["customer-gateway"].Clone()}, err
}

// customerAddress parses a request's address. A device whose address changes has none. EC2 allows that only with a
// certificate, but here each tunnel has its own address, which tells which key applies.
func customerAddress(text *string) (netip.Addr, error) {
	if text == nil {
		return netip.Addr{}, nil
	}

	address, err := netip.ParseAddr(*text)
	if err != nil || address.Zone() != "" || !address.IsGlobalUnicast() {
		return address, apierr.New("InvalidParameterValue", "Value (%s) for parameter ipAddress is invalid. Expecting a unicast address.", apierr.Clip(*text))
	}
	return address, nil
}

// customerASN returns a request's ASN. EC2 has a separate parameter for the numbers that do not fit in 31 bits.
func customerASN(in *gen.CreateCustomerGatewayRequest) (int64, error) {
	name, asn, low, high := "bgpAsn", ptr.Or(in.BgpAsn, defaultCustomerASN), int64(1), int64(math.MaxInt32)
	if in.BgpAsnExtended != nil {
		if in.BgpAsn != nil {
			return 0, apierr.New("InvalidParameterCombination", "Specify either BgpAsn or BgpAsnExtended, not both.")
		}
		name, asn, low, high = "bgpAsnExtended", *in.BgpAsnExtended, math.MaxInt32+1, math.MaxUint32
	}
	if asn < low || asn > high {
		return 0, apierr.New("InvalidParameterValue", "Value (%d) for parameter %s is invalid. Expecting %d to %d.", asn, name, low, high)
	}
	return asn, nil
}

// createCustomerGateway returns the existing gateway, unchanged, if a request repeats its settings. EC2 does the same.
func (a *API) createCustomerGateway(c *action.Call, in *gen.CreateCustomerGatewayRequest) (*gen.CreateCustomerGatewayResult, error) {
	g, err := parseCustomerGateway(in)
	if err != nil {
		return nil, err
	}
	if !g.Address.IsValid() && !c.Knows(schema.VPNConnections) {
		return nil, store.ErrUpgrading
	}
	for old := range resource.OwnedRows(store.CustomerGatewaysByAccount)(c) {
		if g.Address.IsValid() && old.Address == g.Address && old.ASN == g.ASN && old.DeviceName == g.DeviceName {
			return &gen.CreateCustomerGatewayResult{CustomerGateway: toCustomerGateway(old)}, nil
		}
	}
	if err := a.cloud.CheckQuota(c, quotaCustomerGateways, customerGateways.Count(c), 1); err != nil {
		return nil, err
	}
	g.ID, g.Owned = ids.New(customerGateways.Kind.Prefix), c.Owner()
	return &gen.CreateCustomerGatewayResult{CustomerGateway: toCustomerGateway(g)}, store.CustomerGateways.Put(c.Tx, g)
}

var customerGatewayListing = customerGateways.Listing("DescribeCustomerGateways", wire.PageLimits{},
	resource.Fields[*model.CustomerGateway]{
		"bgp-asn":             func(g *model.CustomerGateway) []string { return resource.IntValue(g.ASN) },
		"customer-gateway-id": func(g *model.CustomerGateway) []string { return resource.StringValue(g.ID) },
		"ip-address":          func(g *model.CustomerGateway) []string { return resource.AddrValue(g.Address) },
		"state":               resource.ConstantValue[*model.CustomerGateway]("available"),
		"type":                resource.ConstantValue[*model.CustomerGateway](vpnType),
	})

func (a *API) describeCustomerGateways(c *action.Call, in *gen.DescribeCustomerGatewaysRequest) (*gen.DescribeCustomerGatewaysResult, error) {
	listing := customerGatewayListing.WithDeleted(c, resource.Deleted[*model.CustomerGateway]{
		Row: customerGateways.DeletedRow, Filter: "state", State: stateDeleted,
	})
	to := func(row *model.CustomerGateway) *gen.CustomerGateway {
		out := toCustomerGateway(row)
		if customerGateways.IsDeleted(c, row) {
			out.State = new(stateDeleted)
		}
		return out
	}

	rows, _, err := listing.Page(c, in.CustomerGatewayIds, in.Filters, nil, nil)
	return &gen.DescribeCustomerGatewaysResult{CustomerGateways: kit.Map(rows, to)}, err
}

func toCustomerGateway(g *model.CustomerGateway) *gen.CustomerGateway {
	out := &gen.CustomerGateway{
		CustomerGatewayId: &g.ID, State: new("available"), Type: new(vpnType), IpAddress: addr(g.Address),
		DeviceName: ptr.NonZero(g.DeviceName), Tags: resource.TagsOrEmpty(g.Tags),
	}
	asn := strconv.FormatInt(g.ASN, 10)
	if g.ASN > math.MaxInt32 {
		out.BgpAsnExtended = &asn
	} else {
		out.BgpAsn = &asn
	}
	return out
}

func (a *API) deleteCustomerGateway(c *action.Call, in *gen.DeleteCustomerGatewayRequest) (*gen.DeleteCustomerGatewayResult, error) {
	g, err := customerGateways.Require(c, *in.CustomerGatewayId)
	if err != nil {
		return nil, err
	}
	if v := store.VPNConnectionsByCustomerGateway.First(c, g.ID); v != nil {
		return nil, apierr.New("IncorrectState", "The customer gateway %s is used by the VPN connection %s. Delete that first.", g.ID, v.ID)
	}
	return &gen.DeleteCustomerGatewayResult{}, customerGateways.Delete(c, g)
}
