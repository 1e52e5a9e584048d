package vpc

import (
	"errors"
	"net/netip"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/clientvpn"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

// putClientVPN stores an endpoint, and updates the interfaces of its target networks. An interface has a public address
// while a route through it leads to the internet, so that clients can use the VPC's internet gateway.
func (a *API) putClientVPN(c *action.Call, e *model.ClientVPNEndpoint) error {
	for _, n := range lifecycle.VPNNodes(c, e.ID) {
		eni := *store.Interfaces.Get(c, n.Interface)
		eni.Groups = e.Groups
		eni.AutoPublicIP = slices.ContainsFunc(e.Routes, func(r model.ClientVPNRoute) bool {
			return r.Subnet == n.Subnet && !r.Automatic && !r.Destination.Addr().IsPrivate()
		})
		if !eni.AutoPublicIP {
			eni.PublicIP = netip.Addr{}
		}
		if err := store.Interfaces.Put(c.Tx, &eni); err != nil {
			return err
		}
		if err := lifecycle.AssignPublicAddress(c.Tx, a.deps.PublicPool, eni.ID); errors.Is(err, lifecycle.ErrNoPublicAddress) {
			return apierr.New("InsufficientAddressCapacity", "A route to the internet needs a public address for %s: %v.", eni.ID, err)
		} else if err != nil {
			return err
		}
	}
	return store.ClientVPNEndpoints.Put(c.Tx, e)
}

func (a *API) associateTargetNetwork(c *action.Call, in *gen.AssociateClientVpnTargetNetworkRequest) (*gen.AssociateClientVpnTargetNetworkResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	s, err := resource.Subnets.Require(c, *in.SubnetId)
	if err != nil {
		return nil, err
	}
	blocks := store.VPCs.Get(c, s.VPC).CIDRs()
	if err := checkTargetNetwork(c, e, s, blocks); err != nil {
		return nil, err
	}
	if err := a.setVPNNetwork(c, e, &s.VPC, nil); err != nil {
		return nil, err
	}
	created, err := CreateInterface(c.Tx, e.Owned, InterfaceSpec{
		Subnet: s, Groups: e.Groups, SourceDestCheck: true, Description: "ClientVPN Endpoint resource. EndpointID: " + e.ID,
	})
	if err != nil {
		return nil, err
	}
	eni := *created
	eni.Kind = model.KindClientVPN
	n := &model.NetworkNode{
		ID: ids.New(ids.ClientVPNAssoc), Owned: e.Owned, ClientVPN: e.ID, VPC: s.VPC, Subnet: s.ID, Interface: eni.ID, PrivateIP: eni.PrivateIP,
		State: model.NATPending, Created: c.Now(),
	}
	e.Routes = slices.Clone(e.Routes)
	for _, block := range blocks {
		e.Routes = append(e.Routes, model.ClientVPNRoute{Destination: block, Subnet: s.ID, Description: "Default Route", Automatic: true})
	}
	c.Made = n.ID
	return &gen.AssociateClientVpnTargetNetworkResult{AssociationId: &n.ID, Status: &gen.AssociationStatus{Code: new("associating")}}, errors.Join(
		store.Interfaces.Put(c.Tx, &eni), store.ClientVPNNodes.Put(c.Tx, n), store.ClientVPNEndpoints.Put(c.Tx, e), lifecycle.ReconcileVPN(c.Tx, e.ID))
}

func checkTargetNetwork(r store.Reader, e *model.ClientVPNEndpoint, s *model.Subnet, blocks []netip.Prefix) error {
	if e.VPC != "" && e.VPC != s.VPC {
		return invalidVPNValue("The subnet %s is not in the endpoint's VPC, %s. Change the endpoint's VPC first.", s.ID, e.VPC)
	}
	if slices.ContainsFunc(blocks, e.Clients.Overlaps) {
		return apierr.New("InvalidClientVpnSubnetId.OverlappingCidr", "The client CIDR block %s overlaps the VPC %s.", e.Clients, s.VPC)
	}
	for _, n := range lifecycle.VPNNodes(r, e.ID) {
		if store.Subnets.Get(r, n.Subnet).Zone == s.Zone {
			return apierr.New("InvalidClientVpnSubnetId.DuplicateAz", "The endpoint already has the target network %s in %s.", n.Subnet, s.Zone)
		}
	}
	return nil
}

func (a *API) disassociateTargetNetwork(c *action.Call, in *gen.DisassociateClientVpnTargetNetworkRequest) (
	*gen.DisassociateClientVpnTargetNetworkResult, error,
) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	n := store.ClientVPNNodes.Get(c, *in.AssociationId)
	if n == nil || n.ClientVPN != e.ID || !natLives(n) {
		return nil, apierr.New("InvalidClientVpnAssociationIdNotFound", "The association '%s' does not exist", apierr.Clip(*in.AssociationId))
	}
	out := &gen.DisassociateClientVpnTargetNetworkResult{AssociationId: &n.ID, Status: &gen.AssociationStatus{Code: new("disassociating")}}
	if n.State == model.NATDeleting { // the subnet's routes may belong to a newer association
		return out, nil
	}
	e.Routes = slices.DeleteFunc(slices.Clone(e.Routes), func(r model.ClientVPNRoute) bool { return r.Subnet == n.Subnet })
	return out, errors.Join(store.ClientVPNEndpoints.Put(c.Tx, e), lifecycle.DeleteNetworkNode(c.Tx, n.ID), lifecycle.ReconcileVPN(c.Tx, e.ID))
}

func (a *API) applyClientVPNGroups(c *action.Call, in *gen.ApplySecurityGroupsToClientVpnTargetNetworkRequest) (
	*gen.ApplySecurityGroupsToClientVpnTargetNetworkResult, error,
) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	if err := a.setVPNNetwork(c, e, in.VpcId, in.SecurityGroupIds); err != nil {
		return nil, err
	}
	return &gen.ApplySecurityGroupsToClientVpnTargetNetworkResult{SecurityGroupIds: e.Groups}, a.putClientVPN(c, e)
}

var targetNetworkFilters = resource.Fields[*model.NetworkNode]{
	"association-id":    func(n *model.NetworkNode) []string { return resource.StringValue(n.ID) },
	"target-network-id": func(n *model.NetworkNode) []string { return resource.StringValue(n.Subnet) },
	"vpc-id":            func(n *model.NetworkNode) []string { return resource.StringValue(n.VPC) },
}

func (a *API) describeTargetNetworks(c *action.Call, in *gen.DescribeClientVpnTargetNetworksRequest) (*gen.DescribeClientVpnTargetNetworksResult, error) {
	e, err := clientVPN(c, in.ClientVpnEndpointId)
	if err != nil {
		return nil, err
	}
	nodes := slices.DeleteFunc(slices.Collect(store.ClientVPNNodesByEndpoint.All(c, e.ID)), func(n *model.NetworkNode) bool {
		return !natLives(n) || (len(in.AssociationIds) > 0 && !slices.Contains(in.AssociationIds, n.ID))
	})
	listing := partListing("DescribeClientVpnTargetNetworks", e.ID, nodes, func(n *model.NetworkNode) string { return n.ID }, targetNetworkFilters)
	rows, next, err := listing.Page(c, nil, in.Filters, in.MaxResults, in.NextToken)
	networks := kit.Map(rows, func(n *model.NetworkNode) *gen.TargetNetwork {
		return &gen.TargetNetwork{
			AssociationId: &n.ID, ClientVpnEndpointId: &e.ID, VpcId: &n.VPC, TargetNetworkId: &n.Subnet, SecurityGroups: e.Groups,
			Status: associationStatus(n, lifecycle.VPNServer(c, e.ID)),
		}
	})
	return &gen.DescribeClientVpnTargetNetworksResult{ClientVpnTargetNetworks: networks, NextToken: next}, err
}

func associationStatus(n, server *model.NetworkNode) *gen.AssociationStatus {
	switch {
	case n.State == model.NATDeleting:
		return &gen.AssociationStatus{Code: new("disassociating")}
	case n.ID != server.ID:
		return &gen.AssociationStatus{Code: new("associated"), Message: new("Standby. Clients use " + server.Subnet + ".")}
	case n.State == model.NATPending:
		return &gen.AssociationStatus{Code: new("associating"), Message: ptr.NonZero(clientvpn.ServerProblem(n))}
	}
	return &gen.AssociationStatus{Code: new("associated"), Message: ptr.NonZero(clientvpn.ServerProblem(n))}
}
