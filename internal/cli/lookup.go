package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"
	"regexp"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
)

// InstanceID matches the ID of an instance.
var InstanceID = regexp.MustCompile(`^i-[0-9a-f]{8,17}$`)

// FindInstance returns the instance with an ID, or the only instance with a Name tag that is not terminated.
func (c *API) FindInstance(ctx context.Context, name string) (*gen.Instance, error) {
	if name == "" {
		return nil, errors.New("the instance's name is empty; `mica ls` lists the instances")
	}
	filters := []*gen.Filter{client.Live(), client.Filter("tag:Name", client.Literal(name))}
	if InstanceID.MatchString(name) {
		filters = []*gen.Filter{client.Filter("instance-id", name)}
	}

	found, err := c.Instances(ctx, filters...)
	switch {
	case err != nil:
		return nil, err
	case len(found) == 0:
		return nil, fmt.Errorf("no instance in %s has the ID or Name tag %q; `mica ls` lists the instances",
			c.Region, name)
	case len(found) > 1:
		ids := Map(found, func(i *gen.Instance) string { return *i.InstanceId })
		return nil, fmt.Errorf("%d instances are named %q; specify one by ID: %s",
			len(found), name, strings.Join(ids, ", "))
	}
	return found[0], nil
}

// Images returns the images that a request describes.
func (c *API) Images(ctx context.Context, request *gen.DescribeImagesRequest) ([]*gen.Image, error) {
	out, err := client.Do(ctx, c.Client, request)
	return out.Images, err
}

// FindVPC returns a VPC, or the default VPC if the ID is empty. advice says what to do if there is no default VPC.
func (c *API) FindVPC(ctx context.Context, id, advice string) (*gen.Vpc, error) {
	request := &gen.DescribeVpcsRequest{VpcIds: []string{id}}
	if id == "" {
		request = &gen.DescribeVpcsRequest{Filters: []*gen.Filter{client.Filter("is-default", "true")}}
	}
	out, err := client.Do(ctx, c.Client, request)
	if len(out.Vpcs) == 0 {
		return nil, cmp.Or(err, errors.New("the account has no default VPC; "+advice))
	}
	return out.Vpcs[0], nil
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
