package route53

import (
	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A reusable delegation set keeps the name servers that the cloud had when the set was created.

func (a *API) registerDelegationSets(r *kit.Registry) {
	wire.Handle(r, writes("CreateReusableDelegationSet", kindSet), a.createDelegationSet)
	wire.Handle(r, reads("GetReusableDelegationSet", kindSet), getDelegationSet)
	wire.Handle(r, reads("ListReusableDelegationSets", kindSet), listDelegationSets)
	wire.Handle(r, writes("DeleteReusableDelegationSet", kindSet), deleteDelegationSet)
}

func findDelegationSet(c *action.Call, id string) (*model.DelegationSet, error) {
	set := store.DelegationSets.Get(c, bareID(kindSet, id))
	if set == nil || set.Account != c.Account {
		return nil, apierr.New("NoSuchDelegationSet", "No reusable delegation set found with ID: %s", apierr.Clip(id))
	}
	return set, nil
}

func toDelegationSet(set *model.DelegationSet) *route53.DelegationSet {
	return &route53.DelegationSet{Id: fullID(kindSet, set.ID), CallerReference: &set.CallerReference, NameServers: set.NameServers}
}

func countZonesOfSet(c *action.Call, set *model.DelegationSet) int {
	return countZonesWhere(c, func(z *model.HostedZone) bool { return z.DelegationSet == set.ID })
}

func (a *API) createDelegationSet(
	c *action.Call, in *route53.CreateReusableDelegationSetRequest,
) (*route53.CreateReusableDelegationSetResponse, error) {
	for other := range store.DelegationSetsByAccount.All(c, c.Account) {
		if other.CallerReference == *in.CallerReference {
			return nil, apierr.New("DelegationSetAlreadyCreated", "A delegation set has already been created with the specified caller reference.")
		}
	}
	if err := a.checkQuota(c, quotaDelegationSets, store.DelegationSetsByAccount.Count(c, c.Account)+1); err != nil {
		return nil, err
	}
	set := &model.DelegationSet{ID: newID("N", 14), Account: c.Account, CallerReference: *in.CallerReference, NameServers: a.NameServers}
	if id := ptr.Val(in.HostedZoneId); id != "" {
		if err := adoptZone(c, set, id); err != nil {
			return nil, err
		}
	}
	out := &route53.CreateReusableDelegationSetResponse{DelegationSet: toDelegationSet(set), Location: location(kindSet, set.ID)}
	return out, store.DelegationSets.Put(c.Tx, set)
}

// adoptZone gives a new set the name servers of a zone, and makes it the zone's set.
func adoptZone(c *action.Call, set *model.DelegationSet, id string) error {
	z, err := findZone(c, id)
	switch {
	case err != nil:
		return apierr.New("HostedZoneNotFound", "No hosted zone found with ID: %s", id)
	case z.Private:
		return apierr.New("InvalidArgument", "The hosted zone %s is private, so it has no delegation set.", z.ID)
	case z.DelegationSet != "":
		return apierr.New("DelegationSetAlreadyReusable", "The hosted zone %s already has a reusable delegation set.", z.ID)
	}
	z.DelegationSet, set.NameServers = set.ID, z.NameServers
	return store.HostedZones.Put(c.Tx, z)
}

func getDelegationSet(c *action.Call, in *route53.GetReusableDelegationSetRequest) (*route53.GetReusableDelegationSetResponse, error) {
	set, err := findDelegationSet(c, *in.Id)
	if err != nil {
		return nil, err
	}
	return &route53.GetReusableDelegationSetResponse{DelegationSet: toDelegationSet(set)}, nil
}

func listDelegationSets(c *action.Call, in *route53.ListReusableDelegationSetsRequest) (*route53.ListReusableDelegationSetsResponse, error) {
	p, err := takePage(in.MaxItems, hundred, store.DelegationSetsByAccount.From(c, c.Account, ptr.Val(in.Marker)), nil)
	return &route53.ListReusableDelegationSetsResponse{
		DelegationSets: kit.Map(p.rows, toDelegationSet), Marker: in.Marker, IsTruncated: p.truncated(), MaxItems: &p.size,
		NextMarker: p.marker(func(set *model.DelegationSet) string { return set.ID }),
	}, err
}

func deleteDelegationSet(c *action.Call, in *route53.DeleteReusableDelegationSetRequest) (*route53.DeleteReusableDelegationSetResponse, error) {
	set, err := findDelegationSet(c, *in.Id)
	if err != nil {
		return nil, err
	}
	if countZonesOfSet(c, set) > 0 {
		return nil, apierr.New("DelegationSetInUse", "The delegation set %s is used by hosted zones. Delete them first.", set.ID)
	}
	return nil, store.DelegationSets.Delete(c.Tx, set.ID)
}
