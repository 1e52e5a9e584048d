package recipe

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A VPCDeletion is a VPC that nothing uses, with the parts that are deleted with it.
type VPCDeletion struct {
	// Parts names them in the order of their deletion, as in "subnet subnet-0123456789abcdef0".
	Parts []string

	vpc   string
	steps []func(*run)
}

// PlanVPCDeletion changes nothing. It fails if the VPC contains more than its own network, such as an instance, or if the caller
// may not delete it.
func PlanVPCDeletion(ctx context.Context, api *client.Client, vpc string) (*VPCDeletion, error) {
	return perform(ctx, api, nil, func(r *run) *VPCDeletion {
		step(r, &gen.DeleteVpcRequest{VpcId: &vpc, DryRun: new(true)})
		r.tolerate("DryRunOperation")

		d := &VPCDeletion{vpc: vpc}
		ofNATs := d.planNATGateways(r)
		if users := d.users(r, ofNATs); r.err == nil && len(users) > 0 {
			r.err = fmt.Errorf("nothing was deleted, because %s is used by %s; delete or detach these first", vpc, strings.Join(users, ", "))
		}
		d.planSubnets(r)
		d.planGroups(r)
		d.planGateways(r)
		return d
	})
}

// Run deletes the parts and the VPC. It cannot be undone. After a failure, a new plan has what is left.
func (d *VPCDeletion) Run(ctx context.Context, api *client.Client) error {
	_, err := perform(ctx, api, nil, func(r *run) any {
		for _, s := range d.steps {
			s(r)
		}
		return step(r, &gen.DeleteVpcRequest{VpcId: &d.vpc})
	})
	return err
}

func (d *VPCDeletion) add(kind string, id *string, steps func(*run)) {
	part := kind + " " + *id
	d.Parts = append(d.Parts, part)
	d.steps = append(d.steps, func(r *run) { r.part("cannot delete the "+part, func() { steps(r) }) })
}

func (d *VPCDeletion) inside() []*gen.Filter { return []*gen.Filter{client.Filter("vpc-id", d.vpc)} }

// users names what is in the VPC and is not deleted with it. It ignores some network interfaces.
func (d *VPCDeletion) users(r *run, ignored []string) (users []string) {
	for _, n := range step(r, &gen.DescribeNetworkInterfacesRequest{Filters: d.inside()}).NetworkInterfaces {
		switch {
		case slices.Contains(ignored, *n.NetworkInterfaceId):
		case ptr.Val(n.InterfaceType) == "transit_gateway": // its description ends with the attachment's ID
			_, attachment, _ := strings.CutLast(ptr.Val(n.Description), " ")
			users = append(users, "the transit gateway attachment "+attachment)
		default:
			users = append(users, *cmp.Or(ptr.Val(n.Attachment).InstanceId, n.NetworkInterfaceId))
		}
	}
	for _, e := range step(r, &gen.DescribeVpcEndpointsRequest{Filters: d.inside()}).VpcEndpoints {
		if !strings.EqualFold(ptr.Val(e.State), "deleted") {
			users = append(users, *e.VpcEndpointId)
		}
	}

	active := []*gen.Filter{client.Filter("status-code", "active")}
	for _, p := range step(r, &gen.DescribeVpcPeeringConnectionsRequest{Filters: active}).VpcPeeringConnections {
		if ptr.Val(p.RequesterVpcInfo.VpcId) == d.vpc || ptr.Val(p.AccepterVpcInfo.VpcId) == d.vpc {
			users = append(users, *p.VpcPeeringConnectionId)
		}
	}
	attached := []*gen.Filter{client.Filter("attachment.vpc-id", d.vpc), client.Filter("attachment.state", "attached")}
	for _, g := range step(r, &gen.DescribeVpnGatewaysRequest{Filters: attached}).VpnGateways {
		users = append(users, *g.VpnGatewayId)
	}
	for _, e := range step(r, &gen.DescribeClientVpnEndpointsRequest{}).ClientVpnEndpoints {
		if ptr.Val(e.VpcId) == d.vpc {
			users = append(users, *e.ClientVpnEndpointId)
		}
	}

	slices.Sort(users)
	return slices.Compact(users)
}

// planNATGateways also releases the Elastic IPs that were allocated for the gateways. It returns the gateways' interfaces.
func (d *VPCDeletion) planNATGateways(r *run) (interfaces []string) {
	var allocations []string
	for _, n := range step(r, &gen.DescribeNatGatewaysRequest{Filter: d.inside()}).NatGateways {
		for _, a := range n.NatGatewayAddresses {
			interfaces, allocations = append(interfaces, ptr.Val(a.NetworkInterfaceId)), append(allocations, ptr.Val(a.AllocationId))
		}
		if *n.State != "deleted" && *n.State != "failed" {
			d.add("NAT gateway", n.NatGatewayId, func(r *run) { r.err = deleteNATGateway(r.ctx, r.api, n.NatGatewayId) })
		}
	}

	tagged := []*gen.Filter{client.Filter("tag-key", natAddressTag)}
	for _, a := range step(r, &gen.DescribeAddressesRequest{Filters: tagged}).Addresses {
		// The address of a deleted gateway may have another user by now.
		if slices.Contains(allocations, *a.AllocationId) && (a.AssociationId == nil || slices.Contains(interfaces, ptr.Val(a.NetworkInterfaceId))) {
			d.add("Elastic IP", a.PublicIp, func(r *run) { step(r, &gen.ReleaseAddressRequest{AllocationId: a.AllocationId}) })
		}
	}
	return interfaces
}

// planSubnets includes the route tables and network ACLs, which can be deleted only after their subnets.
func (d *VPCDeletion) planSubnets(r *run) {
	for _, s := range step(r, &gen.DescribeSubnetsRequest{Filters: d.inside()}).Subnets {
		d.add("subnet", s.SubnetId, func(r *run) { step(r, &gen.DeleteSubnetRequest{SubnetId: s.SubnetId}) })
	}
	for _, t := range step(r, &gen.DescribeRouteTablesRequest{Filters: d.inside()}).RouteTables {
		if !slices.ContainsFunc(t.Associations, func(a *gen.RouteTableAssociation) bool { return ptr.Val(a.Main) }) {
			d.add("route table", t.RouteTableId, func(r *run) { step(r, &gen.DeleteRouteTableRequest{RouteTableId: t.RouteTableId}) })
		}
	}
	for _, a := range step(r, &gen.DescribeNetworkAclsRequest{Filters: d.inside()}).NetworkAcls {
		if !ptr.Val(a.IsDefault) {
			d.add("network ACL", a.NetworkAclId, func(r *run) { step(r, &gen.DeleteNetworkAclRequest{NetworkAclId: a.NetworkAclId}) })
		}
	}
}

// planGroups first revokes the rules that name other groups, because such a group cannot be deleted.
func (d *VPCDeletion) planGroups(r *run) {
	groups, ofGroups := step(r, &gen.DescribeSecurityGroupsRequest{Filters: d.inside()}).SecurityGroups, client.Filter("group-id")
	for _, g := range groups {
		ofGroups.Values = append(ofGroups.Values, *g.GroupId)
	}
	for _, rule := range step(r, &gen.DescribeSecurityGroupRulesRequest{Filters: []*gen.Filter{ofGroups}}).SecurityGroupRules {
		if other := ptr.Val(rule.ReferencedGroupInfo).GroupId; other == nil || *other == *rule.GroupId {
			continue
		}
		d.steps = append(d.steps, func(r *run) {
			id := []string{*rule.SecurityGroupRuleId}
			if ptr.Val(rule.IsEgress) {
				step(r, &gen.RevokeSecurityGroupEgressRequest{GroupId: rule.GroupId, SecurityGroupRuleIds: id})
			} else {
				step(r, &gen.RevokeSecurityGroupIngressRequest{GroupId: rule.GroupId, SecurityGroupRuleIds: id})
			}
		})
	}

	for _, g := range groups {
		if *g.GroupName != "default" {
			d.add("security group", g.GroupId, func(r *run) { step(r, &gen.DeleteSecurityGroupRequest{GroupId: g.GroupId}) })
		}
	}
}

func (d *VPCDeletion) planGateways(r *run) {
	attached := []*gen.Filter{client.Filter("attachment.vpc-id", d.vpc)}
	for _, g := range step(r, &gen.DescribeInternetGatewaysRequest{Filters: attached}).InternetGateways {
		d.add("internet gateway", g.InternetGatewayId, func(r *run) {
			step(r, &gen.DetachInternetGatewayRequest{InternetGatewayId: g.InternetGatewayId, VpcId: &d.vpc})
			step(r, &gen.DeleteInternetGatewayRequest{InternetGatewayId: g.InternetGatewayId})
		})
	}
	for _, g := range step(r, &gen.DescribeEgressOnlyInternetGatewaysRequest{}).EgressOnlyInternetGateways {
		if slices.ContainsFunc(g.Attachments, func(a *gen.InternetGatewayAttachment) bool { return ptr.Val(a.VpcId) == d.vpc }) {
			d.add("egress-only internet gateway", g.EgressOnlyInternetGatewayId, func(r *run) {
				step(r, &gen.DeleteEgressOnlyInternetGatewayRequest{EgressOnlyInternetGatewayId: g.EgressOnlyInternetGatewayId})
			})
		}
	}
}
