package route53

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// Route 53's limits. An UPSERT counts twice towards those of a batch.
const (
	maxBatchRecords    = 1000
	maxBatchCharacters = 32_000
	maxSetsOfType      = 100 // with the same name and type
)

// maxProblems is how many problems the refusal of a batch names.
const maxProblems = 20

// batch applies a ChangeBatch. It writes as it goes, and relies on the transaction: an error undoes all changes.
// Deletions come first, and the rules between record sets are checked on the result, so the order of the changes does not matter.
type batch struct {
	c        *action.Call
	zone     *model.HostedZone
	problems []string
	// aliases has the names and types whose aliases were followed: false while that is in progress, and true afterwards.
	aliases map[[2]string]bool
}

// change is a parsed Change.
type change struct {
	action string
	*model.RecordSet
}

func (a *API) changeRecordSets(c *action.Call, in *route53.ChangeResourceRecordSetsRequest) (*route53.ChangeResourceRecordSetsResponse, error) {
	z, err := findZone(c, *in.HostedZoneId)
	if err != nil {
		return nil, err
	}
	b := &batch{c: c, zone: z, aliases: map[[2]string]bool{}}
	deletions, additions, err := b.parse(in.ChangeBatch.Changes)
	if err != nil {
		return nil, err
	}
	before := countRecordSets(c, z.ID)
	for _, ch := range slices.Concat(deletions, additions) {
		if err := b.apply(ch); err != nil {
			return nil, err
		}
	}
	b.checkApex()
	for _, ch := range additions {
		b.note(cmp.Or(b.conflict(ch.RecordSet), b.brokenAlias(ch.RecordSet)))
	}
	if err := b.refusal(); err != nil {
		return nil, err
	}
	if countRecordSets(c, z.ID) > before {
		if err := a.checkRecordQuotas(c, z); err != nil {
			return nil, err
		}
	}
	info, err := commitZone(c, z, ptr.Val(in.ChangeBatch.Comment))
	return &route53.ChangeResourceRecordSetsResponse{ChangeInfo: info}, err
}

// note records a problem, unless it is empty.
func (b *batch) note(problem string) {
	if problem != "" && len(b.problems) < maxProblems && !slices.Contains(b.problems, problem) {
		b.problems = append(b.problems, problem)
	}
}

func (b *batch) refusal() error {
	if len(b.problems) == 0 {
		return nil
	}
	return errBatch(strings.Join(b.problems, ", "))
}

func errBatch(problems string) error { return apierr.New("InvalidChangeBatch", "[%s]", problems) }

func checkBatchSize(changes []*route53.Change) error {
	records, characters := 0, 0
	for _, ch := range changes {
		times := 1
		if *ch.Action == route53.ChangeActionUPSERT {
			times = 2
		}
		records += times * max(1, len(ch.ResourceRecordSet.ResourceRecords))
		for _, record := range ch.ResourceRecordSet.ResourceRecords {
			characters += times * len(*record.Value)
		}
	}
	switch {
	case records > maxBatchRecords:
		return errBatch(fmt.Sprintf("Number of records limit of %d exceeded.", maxBatchRecords))
	case characters > maxBatchCharacters:
		return errBatch(fmt.Sprintf("RDATA character limit of %d exceeded.", maxBatchCharacters))
	}
	return nil
}

// parse checks each change by itself. A batch may delete a record set once, and write it once.
func (b *batch) parse(changes []*route53.Change) (deletions, additions []change, err error) {
	if err := checkBatchSize(changes); err != nil {
		return nil, nil, err
	}
	for _, in := range changes {
		if err := checkShape(in); err != nil {
			return nil, nil, err
		}
		set, problem := fromRecordSet(b.zone, in.ResourceRecordSet)
		b.note(problem)
		if problem != "" {
			continue
		}
		list := &deletions
		if *in.Action != route53.ChangeActionDELETE {
			list = &additions
			b.note(cmp.Or(b.misplaced(set), badPolicy(set)))
		}
		if slices.ContainsFunc(*list, func(other change) bool { return other.ID == set.ID }) {
			b.note(fmt.Sprintf("The request contains an invalid set of changes for a resource record set '%s %s'", set.Type, showName(set.Name)))
		}
		*list = append(*list, change{*in.Action, set})
	}
	return deletions, additions, b.refusal()
}

// misplaced says why a set cannot have its type at its name.
func (b *batch) misplaced(set *model.RecordSet) string {
	apex, why := set.Name == b.zone.Name, ""
	switch {
	case apex && (set.Type == "CNAME" || set.Type == "DS"):
		why = "is not permitted at apex in zone " + showName(b.zone.Name)
	case !apex && set.Type == "SOA":
		why = "is permitted only at apex in zone " + showName(b.zone.Name)
	case set.Type == "NS" && isWildcard(set.Name):
		why = "is not permitted because it is a wildcard"
	case (set.Type == "CNAME" || set.Type == "SOA") && len(set.Values) > 1:
		why = "does not contain exactly one resource record"
	case (set.Type == "NS" || set.Type == "SOA") && (set.IsAlias() || set.Policy != ""):
		why = "cannot be an alias or have a routing policy"
	default:
		return ""
	}
	return fmt.Sprintf("RRSet of type %s with DNS name %s %s", set.Type, showName(set.Name), why)
}

func badPolicy(set *model.RecordSet) string {
	switch {
	case set.Policy == model.RoutingMultivalue && (set.Type == "CNAME" || len(set.Values) != 1):
		return describe(set) + " is a multivalue answer, so it must have exactly one value, and cannot be an alias or a CNAME"
	case set.Failover == model.FailoverPrimary && !set.IsAlias() && set.HealthCheck == "":
		return "A non-alias primary ResourceRecordSet must have an associated health check. No changes made."
	}
	return ""
}

// describe names a set as Route 53's messages do.
func describe(set *model.RecordSet) string {
	identifier := ""
	if set.SetIdentifier != "" {
		identifier = fmt.Sprintf(", set-identifier='%s'", set.SetIdentifier)
	}
	return fmt.Sprintf("resource record set [name='%s', type='%s'%s]", showName(set.Name), set.Type, identifier)
}

func (b *batch) apply(ch change) error {
	deletes, have := ch.action == route53.ChangeActionDELETE, store.RecordSets.Get(b.c, ch.ID)
	switch {
	case deletes && have == nil:
		b.note("Tried to delete " + describe(ch.RecordSet) + " but it was not found")
	case deletes && !sameSet(ch.RecordSet, have):
		b.note("Tried to delete " + describe(ch.RecordSet) + " but the values provided do not match the current values")
	case deletes:
		return store.RecordSets.Delete(b.c.Tx, ch.ID)
	case have != nil && ch.action == route53.ChangeActionCREATE:
		b.note("Tried to create " + describe(ch.RecordSet) + " but it already exists")
	default:
		if ch.HealthCheck != "" {
			if _, err := findCheck(b.c, ch.HealthCheck); err != nil {
				return err
			}
		}
		return store.RecordSets.Put(b.c.Tx, ch.RecordSet)
	}
	return nil
}

func (b *batch) checkApex() {
	if len(b.setsOf(b.zone.Name, "SOA")) == 0 {
		b.note("A HostedZone must contain exactly one SOA record.")
	}
	if len(b.setsOf(b.zone.Name, "NS")) == 0 {
		b.note("A HostedZone must contain at least one NS record for the zone itself.")
	}
}

func (b *batch) setsOf(name, recordType string) []*model.RecordSet {
	return setsOf(b.c, b.zone.ID, name, recordType)
}

func setsOf(r store.Reader, zone, name, recordType string) []*model.RecordSet {
	return slices.Collect(store.RecordSets.Prefix(r, model.RecordSetID(zone, name, recordType, "")))
}

// conflict says why a set cannot exist beside the other sets of its name.
func (b *batch) conflict(set *model.RecordSet) string {
	name, zone := showName(set.Name), showName(b.zone.Name)
	if set.Type != "CNAME" && len(b.setsOf(set.Name, "CNAME")) > 0 {
		return fmt.Sprintf("RRSet of type %s with DNS name %s is not permitted because a conflicting RRSet of type CNAME "+
			"with the same DNS name already exists in zone %s", set.Type, name, zone)
	}
	same := b.setsOf(set.Name, set.Type)
	if len(same) > maxSetsOfType {
		return fmt.Sprintf("There can be at most %d RRSets of type %s with DNS name %s", maxSetsOfType, set.Type, name)
	}
	if set.Type == "CNAME" && len(slices.Collect(store.RecordSetsByName.All(b.c, store.Key(b.zone.ID, set.Name)))) > len(same) {
		return fmt.Sprintf("RRSet of type CNAME with DNS name %s is not permitted as it conflicts with other records "+
			"with the same DNS name in zone %s", name, zone)
	}
	for _, other := range same {
		if other.Policy != set.Policy {
			return fmt.Sprintf("RRSet with DNS name %s, type %s cannot be created because a %s set exists with the same name and type.",
				name, set.Type, cmp.Or(other.Policy, "non-"+set.Policy))
		}
		if other.ID != set.ID && samePlace(set, other) {
			return fmt.Sprintf("RRSet with DNS name %s, type %s cannot be created because a %s set exists "+
				"with the same name, type and location.", name, set.Type, set.Policy)
		}
		if other.ID != set.ID && set.Failover != "" && other.Failover == set.Failover {
			return fmt.Sprintf("RRSet with DNS name %s, type %s cannot be created because another %s failover set exists "+
				"with the same name and type.", name, set.Type, set.Failover)
		}
	}
	return ""
}

func aliasProblem(set *model.RecordSet, why string) string {
	return fmt.Sprintf("Tried to create an alias that targets %s, type %s in zone %s, but %s", showName(set.Alias.Name), set.Type, set.Alias.Zone, why)
}

// brokenAlias says why a set's alias leads nowhere.
func (b *batch) brokenAlias(set *model.RecordSet) string {
	switch own := set.Alias.Zone == b.zone.ID; {
	case !set.IsAlias():
	case !own && set.Type != "A" && set.Type != "AAAA":
		return aliasProblem(set, "only A and AAAA records can be aliases to a name in another zone")
	case set.IsOutsideAlias():
		if why := b.notOutside(set.Alias); why != "" {
			return aliasProblem(set, why)
		}
	case own && !model.NameWithin(set.Alias.Name, b.zone.Name):
		return aliasProblem(set, "the alias target name does not lie within the target zone")
	case !hasTarget(b.c, b.zone, set):
		return aliasProblem(set, "that target was not found")
	case own && b.loops(set.Name, set.Type):
		return aliasProblem(set, "that would create a loop of aliases")
	}
	return ""
}

// notOutside says why an alias with an unknown zone ID is a mistake. It does not reveal other accounts' zones and load balancers.
func (b *batch) notOutside(alias model.RecordAlias) string {
	other := store.HostedZones.Get(b.c, alias.Zone)
	balancer := nameserver.AliasedBalancer(b.c, alias)
	switch {
	case other != nil && other.Account == b.zone.Account:
		return "an alias cannot lead to another of your hosted zones. Use a CNAME record"
	case balancer != nil && balancer.Account == b.zone.Account:
		return "" // the name server recognizes it by its name
	case model.NameWithin(alias.Name, b.zone.Name):
		return "that name is in the zone " + b.zone.ID
	}
	return ""
}

// hasTarget reports whether an alias leads to a record set, or to a load balancer of the zone's account. A name outside the
// cloud is not checked.
func hasTarget(r store.Reader, z *model.HostedZone, set *model.RecordSet) bool {
	if set.IsOutsideAlias() {
		return true
	}
	if set.Alias.Zone == z.ID {
		return len(setsOf(r, z.ID, set.Alias.Name, set.Type)) > 0
	}
	balancer := nameserver.Balancer(r, set.Alias.Target())
	return balancer != nil && balancer.Account == z.Account
}

// loops reports whether the aliases that begin at a name lead into a loop. A batch visits each name once.
func (b *batch) loops(name, recordType string) bool {
	key := [2]string{name, recordType}
	if finished, visited := b.aliases[key]; visited {
		return !finished
	}
	b.aliases[key] = false
	for _, set := range b.setsOf(name, recordType) {
		if set.Alias.Zone == b.zone.ID && b.loops(set.Alias.Name, recordType) {
			return true
		}
	}
	b.aliases[key] = true
	return false
}
