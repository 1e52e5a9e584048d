package route53

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

func (a *API) registerZones(r *kit.Registry) {
	wire.Handle(r, writes("CreateHostedZone", kindZone), a.createZone)
	wire.Handle(r, reads("GetHostedZone", kindZone), getZone)
	wire.Handle(r, reads("ListHostedZones", kindZone), listZones)
	wire.Handle(r, reads("ListHostedZonesByName", kindZone), listZonesByName)
	wire.Handle(r, reads("GetHostedZoneCount", kindZone), countZones)
	wire.Handle(r, writes("UpdateHostedZoneComment", kindZone), updateComment)
	wire.Handle(r, writes("UpdateHostedZoneFeatures", kindZone), updateFeatures)
	wire.Handle(r, writes("DeleteHostedZone", kindZone), deleteZone)
	wire.Handle(r, reads("GetChange", kindChange), getChange)
	wire.Handle(r, reads("GetDNSSEC", kindZone), getDNSSEC)
	wire.Handle(r, reads("ListQueryLoggingConfigs", kindZone), listQueryLogging)
}

func errNoZone(id string) error {
	return notFound("NoSuchHostedZone", "No hosted zone found with ID: %s", apierr.Clip(bareID(kindZone, id)))
}

// findZone returns a shallow copy of one of the caller's zones.
func findZone(c *action.Call, id string) (*model.HostedZone, error) {
	z := store.HostedZones.Get(c, bareID(kindZone, id))
	if z == nil || z.Account != c.Account {
		return nil, errNoZone(id)
	}
	return new(*z), nil
}

func zoneID(z *model.HostedZone) string { return z.ID }

func countRecordSets(r store.Reader, zone string) int {
	return store.RecordSetsByName.Count(r, store.Key(zone, ""))
}

func toZone(r store.Reader, z *model.HostedZone) *route53.HostedZone {
	return &route53.HostedZone{
		Id: fullID(kindZone, z.ID), Name: new(showName(z.Name)), CallerReference: &z.CallerReference,
		Config:                 &route53.HostedZoneConfig{Comment: ptr.NonZero(z.Comment), PrivateZone: &z.Private},
		ResourceRecordSetCount: new(int64(countRecordSets(r, z.ID))),
		Features:               &route53.HostedZoneFeatures{AcceleratedRecoveryStatus: new("DISABLED")},
	}
}

func toZones(r store.Reader, zones []*model.HostedZone) []*route53.HostedZone {
	return kit.Map(zones, func(z *model.HostedZone) *route53.HostedZone { return toZone(r, z) })
}

// delegationOf returns nil for a private zone.
func delegationOf(r store.Reader, z *model.HostedZone) *route53.DelegationSet {
	if set := store.DelegationSets.Get(r, z.DelegationSet); set != nil {
		return toDelegationSet(set)
	}
	if z.Private {
		return nil
	}
	return &route53.DelegationSet{NameServers: z.NameServers}
}

func parseZoneName(text string) (string, error) {
	name, err := parseName(text)
	switch {
	case err != nil:
		return "", apierr.New("InvalidDomainName", "%s", fatal(err, text))
	case name == "." || isWildcard(name):
		return "", apierr.New("InvalidDomainName", "%s is not a valid name for a hosted zone.", apierr.Clip(text))
	}
	return name, nil
}

func (a *API) createZone(c *action.Call, in *route53.CreateHostedZoneRequest) (_ *route53.CreateHostedZoneResponse, err error) {
	config := ptr.Val(in.HostedZoneConfig)
	z := &model.HostedZone{
		ID: newID("Z", 20), Account: c.Account, Private: in.VPC != nil || ptr.Val(config.PrivateZone),
		CallerReference: *in.CallerReference, Comment: ptr.Val(config.Comment), Created: c.Now(),
	}
	if z.Name, err = parseZoneName(*in.Name); err != nil {
		return nil, err
	}
	if store.HostedZonesByReference.Has(c, store.Key(c.Account, z.CallerReference)) {
		return nil, apierr.WithStatus(http.StatusConflict, "HostedZoneAlreadyExists",
			"A hosted zone has already been created with the specified caller reference.")
	}
	if err := a.checkQuota(c, quotaZones, store.HostedZonesByAccount.Count(c, c.Account)+1); err != nil {
		return nil, err
	}
	switch set := ptr.Val(in.DelegationSetId); {
	case !z.Private:
		err = a.makePublic(c, z, set)
	case set != "":
		err = invalid("A private hosted zone cannot have a reusable delegation set.")
	default:
		err = a.addVPC(c, z, in.VPC)
	}
	if err != nil {
		return nil, err
	}
	if err := a.putApex(c, z); err != nil {
		return nil, err
	}
	change, err := commitZone(c, z, "")
	c.Made = z.ID
	return &route53.CreateHostedZoneResponse{
		HostedZone: toZone(c, z), ChangeInfo: change, DelegationSet: delegationOf(c, z), VPC: in.VPC, Location: location(kindZone, z.ID),
	}, err
}

// makePublic claims the zone's name, and gives the zone its name servers.
func (a *API) makePublic(c *action.Call, z *model.HostedZone, delegationSet string) error {
	z.NameServers = a.NameServers
	if delegationSet != "" {
		set, err := findDelegationSet(c, delegationSet)
		if err != nil {
			return err
		}
		z.DelegationSet, z.NameServers = set.ID, set.NameServers
	}
	if err := a.checkQuota(c, quotaPublicZones, countZonesWhere(c, func(z *model.HostedZone) bool { return !z.Private })+1); err != nil {
		return err
	}
	return a.checkClaim(c, z.Name)
}

func countZonesWhere(c *action.Call, match func(*model.HostedZone) bool) (n int) {
	for z := range store.HostedZonesByAccount.All(c, c.Account) {
		if match(z) {
			n++
		}
	}
	return n
}

// putApex writes a new zone's NS and SOA records, with Route 53's times.
func (a *API) putApex(c *action.Call, z *model.HostedZone) error {
	servers := z.NameServers
	if z.Private {
		servers = a.NameServers
	}
	servers = kit.Map(servers, func(name string) string { return name + "." })
	_, domain, _ := strings.Cut(servers[0], ".")
	soa := []string{fmt.Sprintf("%s hostmaster.%s 1 7200 900 1209600 86400", servers[0], domain)}
	for _, set := range []*model.RecordSet{{Type: "NS", TTL: 172800, Values: servers}, {Type: "SOA", TTL: 900, Values: soa}} {
		set.ID, set.Zone, set.Name, set.Written = model.RecordSetID(z.ID, z.Name, set.Type, ""), z.ID, z.Name, set.Values
		set.Account = z.Account
		if err := store.RecordSets.Put(c.Tx, set); err != nil {
			return err
		}
	}
	return nil
}

func getZone(c *action.Call, in *route53.GetHostedZoneRequest) (*route53.GetHostedZoneResponse, error) {
	z, err := findZone(c, *in.Id)
	if err != nil {
		return nil, err
	}
	out := &route53.GetHostedZoneResponse{HostedZone: toZone(c, z), DelegationSet: delegationOf(c, z)}
	if z.Private {
		out.VPCs = kit.Map(z.VPCs, toVPC)
	}
	return out, nil
}

func listZones(c *action.Call, in *route53.ListHostedZonesRequest) (*route53.ListHostedZonesResponse, error) {
	set := bareID(kindSet, ptr.Val(in.DelegationSetId))
	if set != "" {
		if _, err := findDelegationSet(c, set); err != nil {
			return nil, err
		}
	}
	rows := store.HostedZonesByAccount.From(c, c.Account, bareID(kindZone, ptr.Val(in.Marker)))
	p, err := takePage(in.MaxItems, hundred, rows, func(z *model.HostedZone) bool {
		return (set == "" || z.DelegationSet == set) && (in.HostedZoneType == nil || z.Private)
	})
	return &route53.ListHostedZonesResponse{
		HostedZones: toZones(c, p.rows), Marker: in.Marker, IsTruncated: p.truncated(), NextMarker: p.marker(zoneID), MaxItems: &p.size,
	}, err
}

func listZonesByName(c *action.Call, in *route53.ListHostedZonesByNameRequest) (*route53.ListHostedZonesByNameResponse, error) {
	from := ""
	if text := ptr.Val(in.DNSName); text != "" {
		name, err := parseName(text)
		if err != nil {
			return nil, apierr.New("InvalidDomainName", "%s", fatal(err, text))
		}
		from = store.Key(c.Account, model.ReversedName(name), bareID(kindZone, ptr.Val(in.HostedZoneId)))
	} else if ptr.Val(in.HostedZoneId) != "" {
		return nil, invalid("HostedZoneId can be specified only together with DNSName.")
	}
	p, err := takePage(in.MaxItems, hundred, store.HostedZonesByName.Range(c, store.Key(c.Account, ""), from), nil)
	return &route53.ListHostedZonesByNameResponse{
		HostedZones: toZones(c, p.rows), DNSName: in.DNSName, HostedZoneId: in.HostedZoneId, IsTruncated: p.truncated(), MaxItems: &p.size,
		NextDNSName: p.marker(func(z *model.HostedZone) string { return showName(z.Name) }), NextHostedZoneId: p.marker(zoneID),
	}, err
}

func countZones(c *action.Call, _ *route53.GetHostedZoneCountRequest) (*route53.GetHostedZoneCountResponse, error) {
	return &route53.GetHostedZoneCountResponse{HostedZoneCount: new(int64(store.HostedZonesByAccount.Count(c, c.Account)))}, nil
}

func updateComment(c *action.Call, in *route53.UpdateHostedZoneCommentRequest) (*route53.UpdateHostedZoneCommentResponse, error) {
	z, err := findZone(c, *in.Id)
	if err != nil {
		return nil, err
	}
	z.Comment = ptr.Val(in.Comment)
	return &route53.UpdateHostedZoneCommentResponse{HostedZone: toZone(c, z)}, store.HostedZones.Put(c.Tx, z)
}

// updateFeatures has nothing to change: the decoder refuses to turn accelerated recovery on.
func updateFeatures(c *action.Call, in *route53.UpdateHostedZoneFeaturesRequest) (*route53.UpdateHostedZoneFeaturesResponse, error) {
	_, err := findZone(c, *in.HostedZoneId)
	return nil, err
}

func deleteZone(c *action.Call, in *route53.DeleteHostedZoneRequest) (*route53.DeleteHostedZoneResponse, error) {
	z, err := findZone(c, *in.Id)
	if err != nil {
		return nil, err
	}
	if countRecordSets(c, z.ID) > 2 {
		return nil, apierr.New("HostedZoneNotEmpty",
			"The specified hosted zone contains non-required resource record sets and so cannot be deleted.")
	}
	for set := range store.RecordSetsByZone.All(c, z.ID) {
		if err := store.RecordSets.Delete(c.Tx, set.ID); err != nil {
			return nil, err
		}
	}
	if err := store.HostedZones.Delete(c.Tx, z.ID); err != nil {
		return nil, err
	}
	change, err := recordChange(c, z, "")
	return &route53.DeleteHostedZoneResponse{ChangeInfo: change}, err
}

// getDNSSEC answers that a zone is not signed. Terraform asks before it empties a zone.
func getDNSSEC(c *action.Call, in *route53.GetDNSSECRequest) (*route53.GetDNSSECResponse, error) {
	_, err := findZone(c, *in.HostedZoneId)
	status := &route53.DNSSECStatus{ServeSignature: new("NOT_SIGNING")}
	return &route53.GetDNSSECResponse{Status: status, KeySigningKeys: []*route53.KeySigningKey{}}, err
}

// listQueryLogging answers that there are no configurations, because none can be created.
func listQueryLogging(c *action.Call, in *route53.ListQueryLoggingConfigsRequest) (_ *route53.ListQueryLoggingConfigsResponse, err error) {
	if id := ptr.Val(in.HostedZoneId); id != "" {
		_, err = findZone(c, id)
	}
	return &route53.ListQueryLoggingConfigsResponse{QueryLoggingConfigs: []*route53.QueryLoggingConfig{}}, err
}

// keptChanges is how many of an account's changes GetChange knows.
const keptChanges = 1000

// commitZone writes a zone whose records or VPCs have changed.
func commitZone(c *action.Call, z *model.HostedZone, comment string) (*route53.ChangeInfo, error) {
	z.Serial++
	if err := store.HostedZones.Put(c.Tx, z); err != nil {
		return nil, err
	}
	return recordChange(c, z, comment)
}

func recordChange(c *action.Call, z *model.HostedZone, comment string) (*route53.ChangeInfo, error) {
	own := store.Key(c.Account, "")
	for oldest := range store.ZoneChangesByAge.Prefix(c, own) {
		if store.ZoneChangesByAge.Count(c, own) < keptChanges {
			break
		}
		if err := store.ZoneChanges.Delete(c.Tx, oldest.ID); err != nil {
			return nil, err
		}
	}
	change := &model.ZoneChange{ID: newID("C", 20), Account: c.Account, Zone: z.ID, Serial: z.Serial, Comment: comment, Submitted: c.Now()}
	return toChange(change, route53.ChangeStatusPENDING), store.ZoneChanges.Put(c.Tx, change)
}

func toChange(change *model.ZoneChange, status string) *route53.ChangeInfo {
	return &route53.ChangeInfo{
		Id: fullID(kindChange, change.ID), Status: &status, SubmittedAt: &change.Submitted, Comment: ptr.NonZero(change.Comment),
	}
}

// getChange reports every committed change as INSYNC. It does not wait for the hosts.
func getChange(c *action.Call, in *route53.GetChangeRequest) (*route53.GetChangeResponse, error) {
	change := store.ZoneChanges.Get(c, bareID(kindChange, *in.Id))
	if change == nil || change.Account != c.Account {
		return nil, notFound("NoSuchChange", "Could not find resource with ID: %s", apierr.Clip(*in.Id))
	}
	return &route53.GetChangeResponse{ChangeInfo: toChange(change, route53.ChangeStatusINSYNC)}, nil
}
