package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/netip"

	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/client"
	"github.com/micacloud/mica/internal/client/recipe"
)

func vpcCommand() *cobra.Command {
	var o recipe.VPCOptions
	var zones int
	create := &cobra.Command{
		Use: "create NAME", Short: "Create a VPC with its subnets, gateways and routes", Args: cobra.ExactArgs(1),
		Long: "Create a VPC with a public and a private subnet in each zone, and print its ID.\n" +
			"If a step fails, the command removes what it created.",
		Example: "  mica vpc create shop --cidr 10.20.0.0/16 --nat",
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Name = args[0]
			return createVPC(cmd, o, zones)
		},
	}
	create.Flags().StringVar(&o.CIDR, "cidr", "10.0.0.0/16", "IPv4 `block` of the VPC, from /16 to /28")
	create.Flags().IntVar(&zones, "zones", 2, "use at most this `number` of the region's zones")
	create.Flags().BoolVar(&o.Public, "public", true, "create public subnets and an internet gateway")
	create.Flags().BoolVar(&o.Private, "private", true, "create private subnets")
	create.Flags().BoolVar(&o.NAT, "nat", false, "let the private subnets reach the internet through a NAT gateway")
	create.Flags().BoolVar(&o.IPv6, "ipv6", false, "give the VPC and its subnets IPv6 blocks")
	clientFlags(create)

	c := &cobra.Command{Use: "vpc", Short: "Create a VPC"}
	c.AddCommand(create)
	return c
}

func createVPC(cmd *cobra.Command, o recipe.VPCOptions, zones int) error {
	if zones < 1 {
		return errors.New("--zones must be at least 1")
	}
	api, err := newAWSClient(cmd)
	if err != nil {
		return err
	}
	out, err := client.Do(cmd.Context(), api.Client, &gen.DescribeAvailabilityZonesRequest{})
	if err != nil {
		return err
	}
	for _, zone := range out.AvailabilityZones[:min(zones, len(out.AvailabilityZones))] {
		o.Zones = append(o.Zones, *zone.ZoneName)
	}

	id, err := recipe.CreateVPC(cmd.Context(), api.Client, o, progressOf(cmd))
	if err == nil {
		fmt.Fprintln(cmd.OutOrStdout(), id)
	}
	return err
}

// findVPC returns a VPC, or the default VPC if the ID is empty. advice says what to do if there is no default VPC.
func (c *awsClient) findVPC(ctx context.Context, id, advice string) (*gen.Vpc, error) {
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

// blocksOf returns the IPv4 blocks of a VPC.
func blocksOf(vpc *gen.Vpc) (blocks []netip.Prefix) {
	for _, a := range vpc.CidrBlockAssociationSet {
		if block, err := netip.ParsePrefix(ptr.Val(a.CidrBlock)); err == nil {
			blocks = append(blocks, block)
		}
	}
	return blocks
}

func (c *awsClient) subnets(ctx context.Context, filter, value string) ([]*gen.Subnet, error) {
	out, err := client.Do(ctx, c.Client, &gen.DescribeSubnetsRequest{
		Filters: []*gen.Filter{client.Filter(filter, value)},
	})
	return out.Subnets, err
}
