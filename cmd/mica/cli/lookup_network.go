package cli

import (
	"cmp"
	"context"
	"errors"
	"net/netip"
	"regexp"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// These match IDs. Any other text is a name.
var (
	SubnetID = regexp.MustCompile(`^subnet-[0-9a-f]{8,17}$`)
	vpcID    = regexp.MustCompile(`^vpc-[0-9a-f]{8,17}$`)
	groupID  = regexp.MustCompile(`^sg-[0-9a-f]{8,17}$`)
)

// VPCName returns a VPC's Name tag. The default VPC is named default unless it has that tag.
func VPCName(vpc *gen.Vpc) string {
	return cmp.Or(client.Tag(vpc.Tags, "Name"), Either(ptr.Val(vpc.IsDefault), "default", ""))
}

// FindVPC returns the VPC with an ID or a name, or the default VPC if name is empty. advice says what to do if there is no default VPC.
func (c *API) FindVPC(ctx context.Context, name, advice string) (*gen.Vpc, error) {
	request := new(gen.DescribeVpcsRequest)
	if name == "" {
		request.Filters = []*gen.Filter{client.Filter("is-default", "true")}
	} else if vpcID.MatchString(name) {
		request.VpcIds = []string{name}
	}

	out, err := client.Do(ctx, c.Client, request)
	switch {
	case err != nil:
		return nil, err
	case name == "" && len(out.Vpcs) == 0:
		return nil, errors.New("the account has no default VPC; " + advice)
	case name == "":
		return out.Vpcs[0], nil
	}
	return Pick(out.Vpcs, name, "VPC", "mica vpc list", func(v *gen.Vpc) []string { return []string{*v.VpcId, VPCName(v)} })
}

// VPCID returns the ID of the VPC with a name. It returns an ID or an empty name unchanged, without a request.
func (c *API) VPCID(ctx context.Context, name string) (string, error) {
	if name == "" || vpcID.MatchString(name) {
		return name, nil
	}
	vpc, err := c.FindVPC(ctx, name, "")
	return ptr.Val(ptr.Val(vpc).VpcId), err
}

// SubnetID is VPCID for a subnet.
func (c *API) SubnetID(ctx context.Context, name string) (string, error) {
	if name == "" || SubnetID.MatchString(name) {
		return name, nil
	}
	all, err := c.Subnets(ctx, "tag:Name", client.Literal(name))
	if err != nil {
		return "", err
	}
	found, err := Pick(all, name, "subnet", "mica vpc show VPC", func(s *gen.Subnet) []string { return []string{*s.SubnetId, name} })
	return ptr.Val(ptr.Val(found).SubnetId), err
}

// GroupID is VPCID for a security group of a VPC.
func (c *API) GroupID(ctx context.Context, vpc, name string) (string, error) {
	if name == "" || groupID.MatchString(name) {
		return name, nil
	}
	out, err := client.Do(ctx, c.Client, &gen.DescribeSecurityGroupsRequest{Filters: []*gen.Filter{client.Filter("vpc-id", vpc)}})
	if err != nil {
		return "", err
	}
	found, err := Pick(out.SecurityGroups, name, "security group", "mica vpc show "+vpc, func(g *gen.SecurityGroup) []string {
		return []string{*g.GroupId, *g.GroupName, client.Tag(g.Tags, "Name")}
	})
	return ptr.Val(ptr.Val(found).GroupId), err
}

// BlocksOf returns the IPv4 blocks of a VPC.
func BlocksOf(vpc *gen.Vpc) (blocks []netip.Prefix) {
	for _, a := range vpc.CidrBlockAssociationSet {
		if block, err := netip.ParsePrefix(ptr.Val(a.CidrBlock)); err == nil && ptr.Val(ptr.Val(a.CidrBlockState).State) != "disassociated" {
			blocks = append(blocks, block)
		}
	}
	return blocks
}

// Subnets returns the subnets that match a filter.
func (c *API) Subnets(ctx context.Context, filter, value string) ([]*gen.Subnet, error) {
	out, err := client.Do(ctx, c.Client, &gen.DescribeSubnetsRequest{
		Filters: []*gen.Filter{client.Filter(filter, value)},
	})
	return out.Subnets, err
}
