package vpc

import (
	"iter"
	"net/netip"
	"slices"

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

func (a *API) registerPeerings(r *wire.Registry[*action.Call]) {
	create := wire.Spec{Name: "CreateVpcPeeringConnection", Resource: "+vpc-peering-connection vpc", Mutates: true}
	create.Partial = "only within a region"
	wire.Handle(r, create, a.createPeering)
	wire.Check(r, "CreateVpcPeeringConnection", checkCreatePeering)
	wire.Handle(r, wire.Spec{Name: "AcceptVpcPeeringConnection", Resource: "vpc-peering-connection vpc", Mutates: true}, a.acceptPeering)
	wire.Handle(r, wire.Spec{Name: "RejectVpcPeeringConnection", Resource: "vpc-peering-connection", Mutates: true}, a.rejectPeering)
	wire.Handle(r, wire.Spec{Name: "DeleteVpcPeeringConnection", Resource: "vpc-peering-connection", Mutates: true}, a.deletePeering)
	wire.Handle(r, wire.Spec{Name: "ModifyVpcPeeringConnectionOptions", Resource: "vpc-peering-connection", Mutates: true}, a.modifyPeeringOptions)
	wire.Handle(r, wire.Spec{Name: "DescribeVpcPeeringConnections"}, a.describePeerings)
}

// seesPeering reports whether the caller owns either side of a peering connection.
func seesPeering(c *action.Call, p *model.Peering) bool {
	return p.Requester.OwnedBy(c.Account, c.Region) || p.Accepter.OwnedBy(c.Account, c.Region)
}

// getPeering returns a peering connection if the caller owns either side.
func getPeering(c *action.Call, id string) (*model.Peering, error) {
	p, err := peeringListing.One(c, id)
	return p.Row, err
}

// endPeering puts a peering connection into a terminal state.
func endPeering(c *action.Call, p *model.Peering, state, message string) error {
	next := *p
	next.State, next.Message, next.Changed = state, message, c.Now()
	return store.Peerings.Put(c.Tx, &next)
}

func checkCreatePeering(in *gen.CreateVpcPeeringConnectionRequest) error {
	if in.PeerVpcId == nil {
		return resource.MissingParameter("peerVpcId")
	}
	return resource.CheckTagSpecs(in.TagSpecifications, "vpc-peering-connection")
}

// peeringFailed is EC2's status message for a failed peering request.
const peeringFailed = "Failed due to incorrect VPC-ID, Account ID, or overlapping CIDR range"

func (a *API) createPeering(c *action.Call, in *gen.CreateVpcPeeringConnectionRequest) (*gen.CreateVpcPeeringConnectionResult, error) {
	if err := checkCreatePeering(in); err != nil {
		return nil, err
	}
	if in.PeerRegion != nil && *in.PeerRegion != c.Region {
		return nil, apierr.New("Unsupported", "The requested configuration is currently not supported: VPC peering connections to another region (%s).", apierr.Clip(*in.PeerRegion))
	}
	from, err := resource.VPCs.Require(c, *in.VpcId)
	if err != nil {
		return nil, err
	}
	if err := resource.VPCs.Kind.Check(*in.PeerVpcId); err != nil {
		return nil, err
	}
	to := model.PeeringSide{Owned: model.Owned{Account: ptr.Or(in.PeerOwnerId, c.Account), Region: c.Region}, VPC: *in.PeerVpcId}
	peer := store.VPCs.Get(c, to.VPC)
	if peer != nil && peer.Owned != to.Owned {
		peer = nil
	}
	switch {
	case peer == nil && to.Account == c.Account:
		return nil, resource.VPCs.Kind.NotFound(to.VPC)
	case to.VPC == from.ID:
		return nil, apierr.New("InvalidParameterValue", "The requester VPC and the accepter VPC of a peering connection must not be the same.")
	}
	for p := range store.PeeringsByVPC.All(c, from.ID) {
		if p.Other(from.ID).VPC == to.VPC && (p.State == model.PeeringActive || p.State == model.PeeringPending) {
			return nil, apierr.New("VpcPeeringConnectionAlreadyExists", "A VPC peering connection between '%s' and '%s' already exists: %s.", from.ID, to.VPC, p.ID)
		}
	}
	if err := a.cloud.CheckQuota(c, quotaPendingPeerings, resource.Count(store.PeeringsByAccount.All(c, c.Account), isPending), 1); err != nil {
		return nil, err
	}
	tags := resource.NewTags(in.TagSpecifications, "vpc-peering-connection")
	p := &model.Peering{
		ID: ids.New(ids.Peering), Owned: c.Owner(), Requester: model.PeeringSide{Owned: c.Owner(), VPC: from.ID}, Accepter: to,
		State: model.PeeringPending, Message: "Pending Acceptance by " + to.Account,
		Created: c.Now(), Changed: c.Now(), Expires: c.Now().Add(lifecycle.PeeringRequestTimeout), Tags: tags,
	}
	if peer == nil || vpcsOverlap(from, peer) {
		p.State, p.Message = model.PeeringFailed, peeringFailed
	}
	c.Made = p.ID
	out := toPeering(peeringRow{Row: p, Reader: c})
	// EC2 validates the request asynchronously, after it responds.
	out.Status = &gen.VpcPeeringConnectionStateReason{Code: new("initiating-request"), Message: new("Initiating Request to " + to.Account)}
	return &gen.CreateVpcPeeringConnectionResult{VpcPeeringConnection: out}, store.Peerings.Put(c.Tx, p)
}

func isPending(p *model.Peering) bool { return p.State == model.PeeringPending }
func isActive(p *model.Peering) bool  { return p.State == model.PeeringActive }

func vpcsOverlap(x, y *model.VPC) bool {
	return slices.ContainsFunc(x.CIDRs(), func(block netip.Prefix) bool { return overlapsAny(y.CIDRs(), block) })
}

// notIn returns the error for an operation that the peering connection's state does not allow.
func notIn(p *model.Peering, to string) error {
	return apierr.New("InvalidStateTransition", "Invalid state transition for %s, attempted to transition from %s to %s", p.ID, p.State, to)
}

// toAccept returns a peering connection that the caller can accept or reject.
func toAccept(c *action.Call, id, to string) (*model.Peering, error) {
	p, err := getPeering(c, id)
	switch {
	case err != nil:
		return nil, err
	case !p.Accepter.OwnedBy(c.Account, c.Region):
		return nil, apierr.New("OperationNotPermitted", "User %s cannot accept or reject the request %s, because the accepter is account %s.",
			c.Account, p.ID, p.Accepter.Account)
	case p.State != model.PeeringPending || !c.Now().Before(p.Expires):
		return nil, notIn(p, to)
	}
	return p, nil
}

func (a *API) acceptPeering(c *action.Call, in *gen.AcceptVpcPeeringConnectionRequest) (*gen.AcceptVpcPeeringConnectionResult, error) {
	p, err := toAccept(c, *in.VpcPeeringConnectionId, model.PeeringActive)
	if err != nil {
		return nil, err
	}
	next := *p
	next.State, next.Message, next.Changed = model.PeeringActive, "Active", c.Now()
	from, to := store.VPCs.Get(c, p.Requester.VPC), store.VPCs.Get(c, p.Accepter.VPC)
	if from == nil || to == nil || vpcsOverlap(from, to) { // a VPC has changed since the request
		next.State, next.Message = model.PeeringFailed, peeringFailed
	} else {
		for _, v := range []string{from.ID, to.ID} {
			if err := a.cloud.CheckQuota(c, quotaPeerings, resource.Count(store.PeeringsByVPC.All(c, v), isActive), 1); err != nil {
				return nil, err
			}
		}
	}
	return &gen.AcceptVpcPeeringConnectionResult{VpcPeeringConnection: toPeering(peeringRow{Row: &next, Reader: c})}, store.Peerings.Put(c.Tx, &next)
}

func (a *API) rejectPeering(c *action.Call, in *gen.RejectVpcPeeringConnectionRequest) (*gen.RejectVpcPeeringConnectionResult, error) {
	p, err := toAccept(c, *in.VpcPeeringConnectionId, model.PeeringRejected)
	if err != nil {
		return nil, err
	}
	return &gen.RejectVpcPeeringConnectionResult{Return: new(true)}, endPeering(c, p, model.PeeringRejected, "Rejected by "+c.Account)
}

// deletePeering deletes a peering connection. Routes to it remain as blackholes, and rules that reference the other
// side's groups remain too.
func (a *API) deletePeering(c *action.Call, in *gen.DeleteVpcPeeringConnectionRequest) (*gen.DeleteVpcPeeringConnectionResult, error) {
	p, err := getPeering(c, *in.VpcPeeringConnectionId)
	switch {
	case err != nil:
		return nil, err
	case p.State == model.PeeringPending && !p.Requester.OwnedBy(c.Account, c.Region):
		return nil, apierr.New("OperationNotPermitted", "User %s cannot delete the pending request %s. Reject it instead.", c.Account, p.ID)
	case p.State != model.PeeringActive && p.State != model.PeeringPending:
		return nil, notIn(p, model.PeeringDeleted)
	}
	return &gen.DeleteVpcPeeringConnectionResult{Return: new(true)}, endPeering(c, p, model.PeeringDeleted, "Deleted by "+c.Account)
}

func (a *API) modifyPeeringOptions(c *action.Call, in *gen.ModifyVpcPeeringConnectionOptionsRequest) (*gen.ModifyVpcPeeringConnectionOptionsResult, error) {
	p, err := getPeering(c, *in.VpcPeeringConnectionId)
	if err != nil {
		return nil, err
	}
	next, out := *p, &gen.ModifyVpcPeeringConnectionOptionsResult{}
	for _, x := range []struct {
		asked *gen.PeeringConnectionOptionsRequest
		side  *model.PeeringSide
		shown **gen.PeeringConnectionOptions
	}{
		{in.RequesterPeeringConnectionOptions, &next.Requester, &out.RequesterPeeringConnectionOptions},
		{in.AccepterPeeringConnectionOptions, &next.Accepter, &out.AccepterPeeringConnectionOptions},
	} {
		switch {
		case x.asked == nil:
			continue
		case !x.side.OwnedBy(c.Account, c.Region):
			return nil, apierr.New("OperationNotPermitted", "User %s cannot change the options of the other side of %s.", c.Account, p.ID)
		case ptr.Val(x.asked.AllowEgressFromLocalClassicLinkToRemoteVpc) || ptr.Val(x.asked.AllowEgressFromLocalVpcToRemoteClassicLink):
			return nil, apierr.New("InvalidParameterValue", "ClassicLink is not supported.")
		case p.State != model.PeeringActive:
			return nil, apierr.New("OperationNotPermitted",
				"The options of %s can be changed only while the connection is active. Its state is %s.", p.ID, p.State)
		}
		x.side.RemoteDNS = ptr.Or(x.asked.AllowDnsResolutionFromRemoteVpc, x.side.RemoteDNS)
		*x.shown = &gen.PeeringConnectionOptions{AllowDnsResolutionFromRemoteVpc: new(x.side.RemoteDNS)}
	}
	if out.RequesterPeeringConnectionOptions == nil && out.AccepterPeeringConnectionOptions == nil {
		return nil, resource.MissingParameter("AccepterPeeringConnectionOptions or RequesterPeeringConnectionOptions")
	}
	return out, store.Peerings.Put(c.Tx, &next)
}

type peeringRow = resource.RowWithReader[*model.Peering]

var peeringListing = &resource.Listing[peeringRow]{
	Action: "DescribeVpcPeeringConnections",
	Kind:   resource.Peerings.Kind,
	Rows: func(c *action.Call) iter.Seq[peeringRow] {
		seen := resource.Where(store.PeeringsByAccount.All(c, c.Account), func(p *model.Peering) bool { return seesPeering(c, p) })
		return resource.MapSeq(seen, func(p *model.Peering) peeringRow { return peeringRow{Row: p, Reader: c} })
	},
	Get: func(c *action.Call, id string) (peeringRow, bool) {
		p := store.Peerings.Get(c, id)
		return peeringRow{Row: p, Reader: c}, p != nil && seesPeering(c, p)
	},
	ID:     func(p peeringRow) string { return p.Row.ID },
	Limits: wire.PageLimits{Min: 5, Max: 1000},
	Filters: wire.FilterTable[peeringRow]{
		Tags: func(p peeringRow) map[string]string { return p.Row.Tags },
		Fields: map[string]func(peeringRow) []string{
			"accepter-vpc-info.cidr-block": func(p peeringRow) []string {
				return resource.StringValue(ptr.Val(toPeering(p).AccepterVpcInfo.CidrBlock))
			},
			"accepter-vpc-info.owner-id": func(p peeringRow) []string { return resource.StringValue(p.Row.Accepter.Account) },
			"accepter-vpc-info.vpc-id":   func(p peeringRow) []string { return resource.StringValue(p.Row.Accepter.VPC) },
			"expiration-time":            func(p peeringRow) []string { return resource.TimeValue(ptr.Val(toPeering(p).ExpirationTime)) },
			"requester-vpc-info.cidr-block": func(p peeringRow) []string {
				return resource.StringValue(ptr.Val(toPeering(p).RequesterVpcInfo.CidrBlock))
			},
			"requester-vpc-info.owner-id": func(p peeringRow) []string { return resource.StringValue(p.Row.Requester.Account) },
			"requester-vpc-info.vpc-id":   func(p peeringRow) []string { return resource.StringValue(p.Row.Requester.VPC) },
			"status-code":                 func(p peeringRow) []string { return resource.StringValue(p.Row.State) },
			"status-message":              func(p peeringRow) []string { return resource.StringValue(p.Row.Message) },
			"vpc-peering-connection-id":   func(p peeringRow) []string { return resource.StringValue(p.Row.ID) },
		},
	},
}

func (a *API) describePeerings(c *action.Call, in *gen.DescribeVpcPeeringConnectionsRequest) (*gen.DescribeVpcPeeringConnectionsResult, error) {
	rows, next, err := peeringListing.Page(c, in.VpcPeeringConnectionIds, in.Filters, in.MaxResults, in.NextToken)
	return &gen.DescribeVpcPeeringConnectionsResult{VpcPeeringConnections: kit.Map(rows, toPeering), NextToken: next}, err
}

// toPeering converts a peering connection for a response. The requester sees the accepter's CIDR blocks only after
// acceptance.
func toPeering(row peeringRow) *gen.VpcPeeringConnection {
	p := row.Row
	out := &gen.VpcPeeringConnection{
		VpcPeeringConnectionId: &p.ID,
		RequesterVpcInfo:       toPeeringSide(row, &p.Requester, p.State == model.PeeringActive || p.State == model.PeeringPending),
		AccepterVpcInfo:        toPeeringSide(row, &p.Accepter, p.State == model.PeeringActive),
		Status:                 &gen.VpcPeeringConnectionStateReason{Code: &p.State, Message: &p.Message},
		Tags:                   resource.TagsOrEmpty(p.Tags),
	}
	if p.State == model.PeeringPending {
		out.ExpirationTime = &p.Expires
	}
	return out
}

func toPeeringSide(row peeringRow, s *model.PeeringSide, open bool) *gen.VpcPeeringConnectionVpcInfo {
	out := &gen.VpcPeeringConnectionVpcInfo{OwnerId: &s.Account, VpcId: &s.VPC, Region: &s.Region}
	v := store.VPCs.Get(row.Reader, s.VPC)
	if !open || v == nil {
		return out
	}
	out.CidrBlock = new(v.CIDR.String())
	for _, block := range v.CIDRs() {
		out.CidrBlockSet = append(out.CidrBlockSet, &gen.CidrBlock{CidrBlock: new(block.String())})
	}
	for _, block := range v.IPv6CIDRs() {
		out.Ipv6CidrBlockSet = append(out.Ipv6CidrBlockSet, &gen.Ipv6CidrBlock{Ipv6CidrBlock: prefixText(block)})
	}
	out.PeeringOptions = &gen.VpcPeeringConnectionOptionsDescription{
		AllowDnsResolutionFromRemoteVpc: &s.RemoteDNS, AllowEgressFromLocalClassicLinkToRemoteVpc: new(false), AllowEgressFromLocalVpcToRemoteClassicLink: new(false),
	}
	return out
}
