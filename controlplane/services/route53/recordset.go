package route53

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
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

const (
	maxValues = 400 // of a record set
	// maxSetBytes leaves room for the question and the records' names in a DNS message of 65,535 bytes.
	maxSetBytes = 60_000
)

var zoneIDPattern = regexp.MustCompile(`^[0-9A-Za-z]+$`)

func (a *API) registerRecords(r *kit.Registry) {
	wire.Handle(r, writes("ChangeResourceRecordSets", kindZone), a.changeRecordSets)
	wire.Handle(r, reads("ListResourceRecordSets", kindZone), listRecordSets)
	wire.Handle(r, reads("TestDNSAnswer", kindZone), a.testAnswer)
}

// checkShape returns an error unless a change has exactly one kind of data, and a routing policy exactly if it has a set identifier.
func checkShape(change *route53.Change) error {
	in := change.ResourceRecordSet
	policies := 0
	for _, given := range []bool{
		in.Weight != nil, in.Region != nil, in.Failover != nil, in.GeoLocation != nil, ptr.Val(in.MultiValueAnswer), in.GeoProximityLocation != nil,
	} {
		if given {
			policies++
		}
	}
	const data = "Expected exactly one of [AliasTarget, all of [TTL, and ResourceRecords]], but found "
	const policy = "Expected exactly one of [Weight, Region, Failover, GeoLocation, MultiValueAnswer, GeoProximityLocation], but found "
	var fault string
	switch {
	case in.AliasTarget != nil && (in.TTL != nil || in.ResourceRecords != nil):
		fault = data + "more than one"
	case in.AliasTarget == nil && (in.TTL == nil || in.ResourceRecords == nil):
		fault = data + "none"
	case policies > 1:
		fault = policy + "more than one"
	case policies == 0 && in.SetIdentifier != nil:
		fault = policy + "none"
	case policies == 1 && in.SetIdentifier == nil:
		fault = "Missing field 'SetIdentifier'"
	default:
		return nil
	}
	return invalid("Invalid request: %s in Change with [Action=%s, Name=%s, Type=%s, SetIdentifier=%s]",
		fault, *change.Action, apierr.Clip(*in.Name), *in.Type, ptr.Or(in.SetIdentifier, "null"))
}

// fromRecordSet converts a record set that has passed checkShape. problem says why that is not possible.
func fromRecordSet(z *model.HostedZone, in *route53.ResourceRecordSet) (set *model.RecordSet, problem string) {
	name, err := parseName(*in.Name)
	if err != nil {
		return nil, fatal(err, *in.Name)
	}
	if !model.NameWithin(name, z.Name) {
		return nil, fmt.Sprintf("RRSet with DNS name %s is not permitted in zone %s", showName(name), showName(z.Name))
	}
	set = &model.RecordSet{
		Zone: z.ID, Account: z.Account, Name: name, Type: *in.Type, TTL: ptr.Val(in.TTL), SetIdentifier: ptr.Val(in.SetIdentifier),
		Weight: int(ptr.Val(in.Weight)), Failover: ptr.Val(in.Failover), HealthCheck: ptr.Val(in.HealthCheckId),
	}
	set.ID = model.RecordSetID(z.ID, name, set.Type, set.SetIdentifier)
	switch {
	case in.Weight != nil:
		set.Policy = model.RoutingWeighted
	case in.Failover != nil:
		set.Policy = model.RoutingFailover
	case ptr.Val(in.MultiValueAnswer):
		set.Policy = model.RoutingMultivalue
	}
	if problem := readLocation(set, in); problem != "" {
		return nil, describe(set) + " " + problem
	}
	alias := in.AliasTarget
	if alias == nil {
		return set, readValues(set, in.ResourceRecords)
	}
	set.Alias = model.RecordAlias{Zone: bareID(kindZone, *alias.HostedZoneId), EvaluateHealth: *alias.EvaluateTargetHealth}
	if set.Alias.Name, err = parseName(*alias.DNSName); err != nil {
		return nil, fatal(err, *alias.DNSName)
	}
	if !zoneIDPattern.MatchString(set.Alias.Zone) {
		return nil, aliasProblem(set, "that is not the ID of a hosted zone")
	}
	return set, ""
}

func readValues(set *model.RecordSet, records []*route53.ResourceRecord) (problem string) {
	size := 0
	for _, record := range records {
		value, length, err := parseValue(set.Type, *record.Value)
		if err != nil {
			return fmt.Sprintf("Invalid Resource Record: '%s'", fatal(err, *record.Value))
		}
		if slices.ContainsFunc(set.Values, func(v string) bool { return sameValue(set.Type, v, value) }) {
			return fmt.Sprintf("Duplicate Resource Record: '%s'", apierr.Clip(*record.Value))
		}
		set.Values, set.Written = append(set.Values, value), append(set.Written, *record.Value)
		if size += length; size > maxSetBytes || len(set.Values) > maxValues {
			return fmt.Sprintf("RRSet with DNS name %s has more than %d values, or more than %d bytes", showName(set.Name), maxValues, maxSetBytes)
		}
	}
	return ""
}

// sameValue ignores the case of values that consist only of numbers and names.
func sameValue(recordType, x, y string) bool {
	return x == y || (slices.Contains([]string{"CNAME", "MX", "NS", "PTR", "SOA", "SRV"}, recordType) && strings.EqualFold(x, y))
}

// sameSet reports whether a DELETE describes a stored set exactly. The order of the values does not matter.
func sameSet(x, y *model.RecordSet) bool {
	missing := func(value string) bool {
		return !slices.ContainsFunc(y.Values, func(v string) bool { return sameValue(y.Type, v, value) })
	}
	return x.TTL == y.TTL && x.Alias == y.Alias && x.Policy == y.Policy && x.Weight == y.Weight && x.Failover == y.Failover &&
		x.Location == y.Location && x.HealthCheck == y.HealthCheck && len(x.Values) == len(y.Values) && !slices.ContainsFunc(x.Values, missing)
}

func toRecordSet(set *model.RecordSet) *route53.ResourceRecordSet {
	out := &route53.ResourceRecordSet{
		Name: new(showName(set.Name)), Type: &set.Type, SetIdentifier: ptr.NonZero(set.SetIdentifier), Failover: ptr.NonZero(set.Failover),
		MultiValueAnswer: ptr.NonZero(set.Policy == model.RoutingMultivalue), HealthCheckId: ptr.NonZero(set.HealthCheck),
	}
	if set.Policy == model.RoutingWeighted {
		out.Weight = new(int64(set.Weight))
	}
	addLocation(out, set)
	if set.IsAlias() {
		out.AliasTarget = &route53.AliasTarget{
			HostedZoneId: &set.Alias.Zone, DNSName: new(showName(set.Alias.Name)), EvaluateTargetHealth: &set.Alias.EvaluateHealth,
		}
		return out
	}
	out.TTL = &set.TTL
	out.ResourceRecords = kit.Map(set.Written, func(v string) *route53.ResourceRecord { return &route53.ResourceRecord{Value: &v} })
	return out
}

func listRecordSets(c *action.Call, in *route53.ListResourceRecordSetsRequest) (*route53.ListResourceRecordSetsResponse, error) {
	z, err := findZone(c, *in.HostedZoneId)
	if err != nil {
		return nil, err
	}
	text, recordType, identifier := ptr.Val(in.StartRecordName), ptr.Val(in.StartRecordType), ptr.Val(in.StartRecordIdentifier)
	if (text == "" && recordType != "") || (recordType == "" && identifier != "") {
		return nil, invalid("The input is not valid: StartRecordType needs StartRecordName, and StartRecordIdentifier needs both.")
	}
	name, err := parseName(cmp.Or(text, "."))
	if err != nil {
		return nil, invalid("%s", fatal(err, text))
	}
	rows := store.RecordSetsByZone.From(c, z.ID, model.RecordSetID(z.ID, name, recordType, identifier))
	p, err := takePage(in.MaxItems, pageSizes{300, 300}, rows, nil)
	out := &route53.ListResourceRecordSetsResponse{ResourceRecordSets: kit.Map(p.rows, toRecordSet), IsTruncated: p.truncated(), MaxItems: &p.size}
	if p.next != nil {
		next := toRecordSet(p.next)
		out.NextRecordName, out.NextRecordType, out.NextRecordIdentifier = next.Name, next.Type, next.SetIdentifier
	}
	return out, err
}
