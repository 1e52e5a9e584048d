package route53

import (
	"net/http"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	maxAuthorizations = 1000 // of a zone
	maxComment        = 256
)

func (a *API) registerVPCs(r *kit.Registry) {
	wire.Handle(r, writes("AssociateVPCWithHostedZone", kindZone), a.associate)
	wire.Handle(r, writes("DisassociateVPCFromHostedZone", kindZone), disassociate)
	wire.Handle(r, reads("ListHostedZonesByVPC", kindZone), listZonesByVPC)
	wire.Handle(r, writes("CreateVPCAssociationAuthorization", kindZone), a.authorize)
	wire.Handle(r, writes("DeleteVPCAssociationAuthorization", kindZone), deauthorize)
	wire.Handle(r, reads("ListVPCAssociationAuthorizations", kindZone), listAuthorizations)
}

func toVPC(v model.ZoneVPC) *route53.VPC { return &route53.VPC{VPCId: &v.ID, VPCRegion: &v.Region} }

func fromVPC(in *route53.VPC) model.ZoneVPC {
	v := ptr.Val(in)
	return model.ZoneVPC{Region: ptr.Val(v.VPCRegion), ID: ptr.Val(v.VPCId)}
}

func ownsVPC(c *action.Call, v model.ZoneVPC) bool {
	row := store.VPCs.Get(c, v.ID)
	return row != nil && row.OwnedBy(c.Account, v.Region)
}

// withVPC returns a new list, in the order of the IDs, that also has v.
func withVPC(vpcs []model.ZoneVPC, v model.ZoneVPC) []model.ZoneVPC {
	out := append(slices.Clone(vpcs), v)
	slices.SortFunc(out, func(x, y model.ZoneVPC) int { return strings.Compare(x.ID, y.ID) })
	return out
}

func withoutVPC(vpcs []model.ZoneVPC, v model.ZoneVPC) []model.ZoneVPC {
	return slices.DeleteFunc(slices.Clone(vpcs), func(x model.ZoneVPC) bool { return x == v })
}

func errInvalidVPC(v model.ZoneVPC) error {
	return apierr.New("InvalidVPCId", "The VPC %q in the region %q does not exist, or does not belong to your account.", apierr.Clip(v.ID), v.Region)
}

// addVPC adds one of the caller's VPCs to a copy of a private zone.
func (a *API) addVPC(c *action.Call, z *model.HostedZone, in *route53.VPC) error {
	v := fromVPC(in)
	if v.ID == "" || v.Region == "" {
		return invalid("When you're creating a private hosted zone or associating a VPC, you must specify both VPCId and VPCRegion.")
	}
	if !ownsVPC(c, v) {
		return errInvalidVPC(v)
	}
	for other := range store.HostedZonesByVPC.All(c, v.ID) {
		if other.Name == z.Name {
			return apierr.New("ConflictingDomainExists", "The VPC %s in region %s has already been associated with the hosted zone %s "+
				"with the same domain name.", v.ID, v.Region, other.ID)
		}
	}
	z.VPCs = withVPC(z.VPCs, v)
	if limit := a.limit(c, z.Account, quotaVPCs); len(z.VPCs) > limit {
		return errQuota(quotaVPCs, limit)
	}
	return nil
}

// checkComment bounds a comment that the model does not bound in the request.
func checkComment(comment *string) error {
	if len([]rune(ptr.Val(comment))) > maxComment {
		return invalid("The comment is longer than %d characters.", maxComment)
	}
	return nil
}

func (a *API) associate(c *action.Call, in *route53.AssociateVPCWithHostedZoneRequest) (*route53.AssociateVPCWithHostedZoneResponse, error) {
	if err := checkComment(in.Comment); err != nil {
		return nil, err
	}
	v, z := fromVPC(in.VPC), store.HostedZones.Get(c, bareID(kindZone, *in.HostedZoneId))
	if z == nil || (z.Account != c.Account && !(slices.Contains(z.Authorized, v) && ownsVPC(c, v))) {
		return nil, notFound("NoSuchHostedZone", "No hosted zone found with ID: %s. If the zone belongs to another account, "+
			"that account must first call CreateVPCAssociationAuthorization for your VPC.", bareID(kindZone, *in.HostedZoneId))
	}
	if !z.Private {
		return nil, apierr.New("PublicZoneVPCAssociation", "Attempting to associate public zone %s with a VPC. Only private zones have VPCs.", z.ID)
	}
	z = new(*z)
	if err := a.addVPC(c, z, in.VPC); err != nil {
		return nil, err
	}
	change, err := commitZone(c, z, ptr.Val(in.Comment))
	return &route53.AssociateVPCWithHostedZoneResponse{ChangeInfo: change}, err
}

// disassociate is for the owner of the zone, and for the owner of the VPC. A VPC can always leave another account's zone,
// even as its last one, because that zone controls what the VPC's instances resolve.
func disassociate(c *action.Call, in *route53.DisassociateVPCFromHostedZoneRequest) (*route53.DisassociateVPCFromHostedZoneResponse, error) {
	if err := checkComment(in.Comment); err != nil {
		return nil, err
	}
	v, z := fromVPC(in.VPC), store.HostedZones.Get(c, bareID(kindZone, *in.HostedZoneId))
	switch {
	case z == nil || (z.Account != c.Account && !(slices.Contains(z.VPCs, v) && ownsVPC(c, v))):
		return nil, errNoZone(*in.HostedZoneId)
	case !slices.Contains(z.VPCs, v):
		return nil, notFound("VPCAssociationNotFound", "The VPC %s is not associated with the hosted zone %s.", apierr.Clip(v.ID), z.ID)
	case len(z.VPCs) == 1 && z.Account == c.Account:
		return nil, apierr.New("LastVPCAssociation", "Cannot remove last VPC association for the private zone. Delete the zone instead.")
	}
	z = new(*z)
	z.VPCs = withoutVPC(z.VPCs, v)
	change, err := commitZone(c, z, ptr.Val(in.Comment))
	return &route53.DisassociateVPCFromHostedZoneResponse{ChangeInfo: change}, err
}

func listZonesByVPC(c *action.Call, in *route53.ListHostedZonesByVPCRequest) (*route53.ListHostedZonesByVPCResponse, error) {
	if !ownsVPC(c, model.ZoneVPC{Region: *in.VPCRegion, ID: *in.VPCId}) { // Terraform looks for this code and text
		return nil, apierr.WithStatus(http.StatusForbidden, "AccessDenied",
			"The VPC %s in region %s does not exist, or is not owned by you.", apierr.Clip(*in.VPCId), *in.VPCRegion)
	}
	p, err := takePage(in.MaxItems, hundred, store.HostedZonesByVPC.From(c, *in.VPCId, ptr.Val(in.NextToken)), nil)
	zones := kit.Map(p.rows, func(z *model.HostedZone) *route53.HostedZoneSummary {
		return &route53.HostedZoneSummary{HostedZoneId: &z.ID, Name: new(showName(z.Name)), Owner: &route53.HostedZoneOwner{OwningAccount: &z.Account}}
	})
	return &route53.ListHostedZonesByVPCResponse{HostedZoneSummaries: zones, MaxItems: &p.size, NextToken: p.marker(zoneID)}, err
}

// authorize does not look the VPC up, so that it reveals nothing about other accounts.
func (a *API) authorize(
	c *action.Call, in *route53.CreateVPCAssociationAuthorizationRequest,
) (*route53.CreateVPCAssociationAuthorizationResponse, error) {
	z, err := findZone(c, *in.HostedZoneId)
	if err != nil {
		return nil, err
	}
	v := fromVPC(in.VPC)
	others := slices.DeleteFunc(slices.Clone(z.Authorized), func(x model.ZoneVPC) bool { return x.ID == v.ID })
	switch {
	case !z.Private:
		return nil, invalid("The hosted zone %s is public. Only private zones have VPCs.", z.ID)
	case !ids.Valid("vpc", v.ID) || !slices.Contains(a.regions, v.Region):
		return nil, apierr.New("InvalidVPCId", "%q is not the ID of a VPC, or %q is not a region of this cloud.", apierr.Clip(v.ID), v.Region)
	case len(others) >= maxAuthorizations:
		return nil, apierr.New("TooManyVPCAssociationAuthorizations", "A hosted zone can have at most %d authorizations.", maxAuthorizations)
	}
	z.Authorized = withVPC(others, v)
	return &route53.CreateVPCAssociationAuthorizationResponse{HostedZoneId: &z.ID, VPC: toVPC(v)}, store.HostedZones.Put(c.Tx, z)
}

// deauthorize leaves an existing association as it is.
func deauthorize(
	c *action.Call, in *route53.DeleteVPCAssociationAuthorizationRequest,
) (*route53.DeleteVPCAssociationAuthorizationResponse, error) {
	z, err := findZone(c, *in.HostedZoneId)
	if err != nil {
		return nil, err
	}
	v := fromVPC(in.VPC)
	if !slices.Contains(z.Authorized, v) {
		return nil, notFound("VPCAssociationAuthorizationNotFound", "The VPC %s is not authorized for the hosted zone %s.", apierr.Clip(v.ID), z.ID)
	}
	z.Authorized = withoutVPC(z.Authorized, v)
	return nil, store.HostedZones.Put(c.Tx, z)
}

func listAuthorizations(
	c *action.Call, in *route53.ListVPCAssociationAuthorizationsRequest,
) (*route53.ListVPCAssociationAuthorizationsResponse, error) {
	z, err := findZone(c, *in.HostedZoneId)
	if err != nil {
		return nil, err
	}
	p, err := takePage(in.MaxResults, pageSizes{50, maxAuthorizations}, slices.Values(kit.Map(z.Authorized, toVPC)),
		func(v *route53.VPC) bool { return *v.VPCId >= ptr.Val(in.NextToken) })
	return &route53.ListVPCAssociationAuthorizationsResponse{
		HostedZoneId: &z.ID, VPCs: append([]*route53.VPC{}, p.rows...), NextToken: p.marker(func(v *route53.VPC) string { return *v.VPCId }),
	}, err
}
