package recipe

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/require"
)

func TestDeleteVPC(t *testing.T) {
	c, ctx := newCloud(t), t.Context()
	zone := *describe(c, &gen.DescribeAvailabilityZonesRequest{}).AvailabilityZones[0].ZoneName
	create := func(cidr string) string {
		id, err := CreateVPC(ctx, c.api, VPCOptions{Name: "shop", CIDR: cidr, Zones: []string{zone}, Public: true, Private: true, NAT: true}, nil)
		require.NoError(t, err)
		return id
	}
	vpc, other := create("10.1.0.0/16"), create("10.2.0.0/16")

	// Neither group can be deleted while the other names it.
	var groups []*string
	for _, name := range []string{"web", "db"} {
		groups = append(groups, describe(c, &gen.CreateSecurityGroupRequest{VpcId: &vpc, GroupName: &name, Description: &name}).GroupId)
	}
	naming := func(group *string) []*gen.IpPermission {
		return []*gen.IpPermission{{IpProtocol: new("-1"), UserIdGroupPairs: []*gen.UserIdGroupPair{{GroupId: group}}}}
	}
	describe(c, &gen.AuthorizeSecurityGroupIngressRequest{GroupId: groups[0], IpPermissions: naming(groups[1])})
	describe(c, &gen.AuthorizeSecurityGroupEgressRequest{GroupId: groups[1], IpPermissions: naming(groups[0])})
	describe(c, &gen.CreateNetworkAclRequest{VpcId: &vpc})

	peering := describe(c, &gen.CreateVpcPeeringConnectionRequest{VpcId: &other, PeerVpcId: &vpc}).VpcPeeringConnection.VpcPeeringConnectionId
	describe(c, &gen.AcceptVpcPeeringConnectionRequest{VpcPeeringConnectionId: peering})
	if _, err := PlanVPCDeletion(ctx, c.api, vpc); err == nil || !strings.Contains(err.Error(), *peering) {
		t.Errorf("a VPC with a peering: %v", err)
	}
	describe(c, &gen.DeleteVpcPeeringConnectionRequest{VpcPeeringConnectionId: peering})

	plan, err := PlanVPCDeletion(ctx, c.api, vpc)
	require.NoError(t, err)
	require.NoError(t, plan.Run(ctx, c.api))
	left := describe(c, &gen.DescribeVpcsRequest{Filters: []*gen.Filter{client.Filter("vpc-id", vpc, other)}}).Vpcs
	addresses := describe(c, &gen.DescribeAddressesRequest{}).Addresses
	if len(left) != 1 || *left[0].VpcId != other || len(addresses) != 1 {
		t.Errorf("%d VPCs and %d Elastic IPs are left; want those of the other VPC", len(left), len(addresses))
	}
}
