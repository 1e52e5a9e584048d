package vpc

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

var vpcListing = resource.VPCs.Listing("DescribeVpcs", wire.PageLimits{Min: 5, Max: 1000}, resource.Fields[*model.VPC]{
	"cidr":                                  vpcCIDR,
	"cidr-block":                            vpcCIDR,
	"cidrBlock":                             vpcCIDR,
	"cidr-block-association.cidr-block":     blockFilter(ipv4BlocksOf, listedBlock.cidr),
	"cidr-block-association.state":          blockFilter(ipv4BlocksOf, listedBlock.status),
	"cidr-block-association.association-id": blockFilter(ipv4BlocksOf, listedBlock.id),
	"dhcp-options-id":                       vpcDHCPOptions,
	"dhcpOptionsId":                         vpcDHCPOptions,
	"is-default":                            vpcDefault,
	"isDefault":                             vpcDefault,
	"owner-id":                              func(v *model.VPC) []string { return resource.StringValue(v.Account) },
	"state":                                 resource.ConstantValue[*model.VPC]("available"),
	"vpc-id":                                vpcID,
	"vpcId":                                 vpcID,

	"ipv6-cidr-block-association.ipv6-cidr-block": blockFilter(ipv6BlocksOf, listedBlock.cidr),
	"ipv6-cidr-block-association.ipv6-pool":       blockFilter(ipv6BlocksOf, listedBlock.pool),
	"ipv6-cidr-block-association.association-id":  blockFilter(ipv6BlocksOf, listedBlock.id),
	"ipv6-cidr-block-association.state":           blockFilter(ipv6BlocksOf, listedBlock.status),
})

func vpcCIDR(v *model.VPC) []string { return resource.PrefixValue(v.CIDR) }

// blocksOf are all blocks of a VPC with their associations, the primary one first.
func blocksOf(v *model.VPC) []model.CIDRBlock {
	return append([]model.CIDRBlock{{ID: vpcCIDRAssociation(v), CIDR: v.CIDR}}, v.Secondary...)
}

func vpcID(v *model.VPC) []string          { return resource.StringValue(v.ID) }
func vpcDHCPOptions(v *model.VPC) []string { return resource.StringValue(v.DHCPOptions) }
func vpcDefault(v *model.VPC) []string     { return resource.BoolValue(v.Default) }

// vpcCIDRAssociation names the association of a VPC's first block: it derives from the
// VPC's id, as there is no row for it.
func vpcCIDRAssociation(v *model.VPC) string {
	return "vpc-cidr-assoc-" + v.ID[len("vpc-"):]
}

func (a *API) describeVpcs(c *action.Call, in *gen.DescribeVpcsRequest) (*gen.DescribeVpcsResult, error) {
	rows, next, err := vpcListing.Page(c, in.VpcIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeVpcsResult{Vpcs: kit.Map(rows, func(v *model.VPC) *gen.Vpc { return toVPC(c, v) }), NextToken: next}, err
}

func toVPC(r store.Reader, v *model.VPC) *gen.Vpc {
	out := &gen.Vpc{
		VpcId:                   &v.ID,
		OwnerId:                 &v.Account,
		CidrBlock:               new(v.CIDR.String()),
		DhcpOptionsId:           &v.DHCPOptions,
		InstanceTenancy:         &v.Tenancy,
		IsDefault:               &v.Default,
		BlockPublicAccessStates: toBlockStates(r, v.Owned, v.ID),
		State:                   new("available"),
		Tags:                    resource.ToTags(v.Tags),
		CidrBlockAssociationSet: kit.Map(ipv4BlocksOf(v), func(b listedBlock) *gen.VpcCidrBlockAssociation {
			return toBlock(model.CIDRBlock{ID: b.ID, CIDR: b.CIDR}, b.state)
		}),
	}
	for _, b := range ipv6BlocksOf(v) {
		out.Ipv6CidrBlockAssociationSet = append(out.Ipv6CidrBlockAssociationSet, toVPCIPv6Block(v, b.IPv6Block, b.state))
	}
	return out
}

// toNewVPC is toVPC for the response that creates a VPC, which has the empty lists that a description omits.
func toNewVPC(r store.Reader, v *model.VPC) *gen.Vpc {
	out := toVPC(r, v)
	out.Tags = resource.TagsOrEmpty(v.Tags)
	out.Ipv6CidrBlockAssociationSet = append([]*gen.VpcIpv6CidrBlockAssociation{}, out.Ipv6CidrBlockAssociationSet...)
	return out
}

func (a *API) describeVpcAttribute(c *action.Call, in *gen.DescribeVpcAttributeRequest) (*gen.DescribeVpcAttributeResult, error) {
	v, err := resource.VPCs.Require(c, ptr.Val(in.VpcId))
	if err != nil {
		return nil, err
	}
	out := &gen.DescribeVpcAttributeResult{VpcId: &v.ID}
	switch ptr.Val(in.Attribute) {
	case "enableDnsSupport":
		out.EnableDnsSupport = &gen.AttributeBooleanValue{Value: &v.DNSSupport}
	case "enableDnsHostnames":
		out.EnableDnsHostnames = &gen.AttributeBooleanValue{Value: &v.DNSHostnames}
	case "enableNetworkAddressUsageMetrics":
		out.EnableNetworkAddressUsageMetrics = &gen.AttributeBooleanValue{Value: &v.AddressUsage}
	default:
		return nil, apierr.New("InvalidParameterValue", "Value (%s) for parameter attribute is invalid. Unknown attribute.", apierr.Clip(ptr.Val(in.Attribute)))
	}
	return out, nil
}
