package model

import (
	"net/netip"
	"slices"
	"strings"
	"time"
)

// The rows of Route 53. The service is global, so they have an account and no region.
//
// Every DNS name in them is canonical: it is in lower case, ends with a dot, and is escaped as github.com/miekg/dns
// writes a name that it read from a packet. A question's name in lower case can therefore be compared with it as a string.
// A wildcard begins with "*.".

// HostedZone is a DNS zone. A private zone answers in its VPCs, and a public zone answers everybody.
type HostedZone struct {
	ID      string // Z..., without "/hostedzone/"
	Account string
	Name    string
	Private bool
	// VPCs are where a private zone answers. No VPC has two zones with the same name. A zone has none only after its last
	// VPC was deleted.
	VPCs []ZoneVPC
	// Authorized are the VPCs of other accounts that their owners may associate with the zone.
	Authorized []ZoneVPC
	// NameServers are the delegation set of a public zone, without final dots. They are the NS record's initial values.
	NameServers   []string
	DelegationSet string // the ID of the reusable set that the zone was created with, if any
	// Serial increases with every change of the zone's record sets or VPCs. It is not the number in the SOA record, which
	// belongs to the user.
	Serial          int64
	CallerReference string
	Comment         string
	Created         time.Time
	Tags            Tags
}

// ZoneVPC names a VPC of a private zone.
type ZoneVPC struct{ Region, ID string }

// RecordSet is all records of one name and type, or one of several such sets that a routing policy chooses from.
// All sets of a name and type have the same Policy. Every zone has an SOA and an NS set at its apex.
type RecordSet struct {
	ID   string // RecordSetID
	Zone string
	// Account is the account whose quota the row counts against. It is empty in rows from before schema 15.
	Account string `since:"15,optional"`

	Name string
	Type string // A, AAAA, CNAME, ...
	TTL  int64  // in seconds; an alias has none
	// Values are the records' data in presentation format, which dns.NewRR parses after "NAME TTL IN TYPE ". Names in them
	// are absolute, and escapes are decimal. An alias has none.
	Values []string
	// Written are the Values as the user wrote them, in Route 53's format. Only the API reads them.
	Written []string
	Alias   RecordAlias

	Policy        string // one of the constants Routing..., or empty for a simple set
	SetIdentifier string // empty for a simple set
	Weight        int    // 0 to 255
	Failover      string // FailoverPrimary or FailoverSecondary
	Location      RecordLocation
	// HealthCheck is the ID of a DNSHealthCheck of the zone's account. A check that no longer exists counts as healthy.
	HealthCheck string
}

// RecordLocation is the place that a latency, geolocation or geoproximity set is for.
type RecordLocation struct {
	// Region is that of a latency set. A geoproximity set has a Region, a LocalZoneGroup or coordinates.
	Region, LocalZoneGroup string
	Latitude, Longitude    string // as the user wrote them
	Bias                   int    // -99 to 99
	// A geolocation set has a Continent or a Country. The default set has the country AnyCountry.
	Continent, Country, Subdivision string
}

// AnyCountry marks the geolocation set for clients that match no other set.
const AnyCountry = "*"

// Routing policies, and the roles in a failover pair.
const (
	RoutingWeighted     = "weighted"
	RoutingFailover     = "failover"
	RoutingMultivalue   = "multivalue"
	RoutingLatency      = "latency"
	RoutingGeolocation  = "geolocation"
	RoutingGeoproximity = "geoproximity"

	FailoverPrimary   = "PRIMARY"
	FailoverSecondary = "SECONDARY"
)

// RecordAlias makes a record set answer with the records of the same type at another name. The target can be deleted
// later, and aliases of one zone form no loop.
type RecordAlias struct {
	// Zone is the record set's own zone, BalancerHostedZone, or any other text for a name outside the cloud or for one of
	// the account's load balancers. It is empty if the set is not an alias.
	Zone string
	// Name is the target as the user wrote it, but canonical. Target is the name to look up.
	Name           string
	EvaluateHealth bool
}

// BalancerHostedZone is the CanonicalHostedZoneId of every load balancer.
const BalancerHostedZone = "Z0MICALOADBALANCER"

// Target returns the name that the alias leads to. A load balancer's name may be written with the prefix "dualstack.".
func (a RecordAlias) Target() string {
	if a.Zone == BalancerHostedZone {
		return strings.TrimPrefix(a.Name, "dualstack.")
	}
	return a.Name
}

// IsAlias reports whether the set has an alias instead of values.
func (r *RecordSet) IsAlias() bool { return r.Alias.Zone != "" }

// IsOutsideAlias reports whether the set is an alias to a name that the upstream resolvers answer for.
func (r *RecordSet) IsOutsideAlias() bool {
	return r.IsAlias() && r.Alias.Zone != r.Zone && r.Alias.Zone != BalancerHostedZone
}

// RecordSetID returns the key of a record set. Keys sort as ListResourceRecordSets does, and begin with the zone's ID.
func RecordSetID(zone, name, recordType, setIdentifier string) string {
	return zone + "\x1f" + ReversedName(name) + "\x1f" + recordType + "\x1f" + setIdentifier
}

// ReversedName returns a canonical name with its labels in reverse order: "com.example.www." for "www.example.com.".
// One name is at or below another exactly if its reversed name begins with the other's.
func ReversedName(name string) string {
	labels := NameLabels(name)
	slices.Reverse(labels)
	var b strings.Builder
	for _, label := range labels {
		b.WriteString(strings.ReplaceAll(label, ".", "046")) // a dot in a label follows a backslash
		b.WriteByte('.')
	}
	return b.String()
}

// NameLabels splits a canonical name at the dots that are not escaped.
func NameLabels(name string) (labels []string) {
	start := 0
	for i := 0; i < len(name); i++ {
		switch name[i] {
		case '\\':
			i++
		case '.':
			if i > start {
				labels = append(labels, name[start:i])
			}
			start = i + 1
		}
	}
	if start < len(name) {
		labels = append(labels, name[start:])
	}
	return labels
}

// NameWithin reports whether a canonical name is the domain itself or lies below it.
func NameWithin(name, domain string) bool {
	return strings.HasPrefix(ReversedName(name), ReversedName(domain))
}

// ZoneChange records a change of a hosted zone for GetChange. Only an account's newest changes are kept.
type ZoneChange struct {
	ID        string // C..., without "/change/"
	Account   string
	Zone      string
	Serial    int64 // the zone's Serial after the change
	Comment   string
	Submitted time.Time
}

// DelegationSet is a reusable list of name servers.
type DelegationSet struct {
	ID              string // N..., without "/delegationset/"
	Account         string
	CallerReference string
	NameServers     []string
}

// DNSHealthCheck is the configuration of a Route 53 health check.
type DNSHealthCheck struct {
	ID              string // a UUID
	Account         string
	CallerReference string
	Version         int64  // starts at 1, and increases with each update
	Type            string // one of the constants Check...
	Inverted        bool   // the result is reversed
	Disabled        bool   // nothing is checked, and the result is healthy before it is inverted

	// The fields of a check that connects to an endpoint. Without an Address, Host is resolved before each attempt.
	Address          netip.Addr
	Host             string // without a final dot; also the Host header, and the TLS server name if SNI is set
	Port             int    // never 0
	Path             string // as the user wrote it; it may be empty or lack the first slash
	Search           string // must occur in the first 5,120 bytes of the body
	SNI              bool
	IntervalSeconds  int      // 10 or 30
	FailureThreshold int      // consecutive results that change the status, in either direction
	MeasureLatency   bool     // only stored
	Regions          []string // only stored

	// A CheckCalculated is healthy if at least HealthThreshold of its Children are. No child is calculated itself.
	Children        []string
	HealthThreshold int

	// A CheckAlarm is unhealthy while the account's CloudWatch alarm is in ALARM. InsufficientData is Healthy, Unhealthy or
	// LastKnownStatus.
	Alarm, AlarmRegion string
	InsufficientData   string

	Created time.Time
	Tags    Tags
}

// The types of health checks.
const (
	CheckTCP        = "TCP"
	CheckHTTP       = "HTTP"
	CheckHTTPS      = "HTTPS"
	CheckHTTPMatch  = "HTTP_STR_MATCH"
	CheckHTTPSMatch = "HTTPS_STR_MATCH"
	CheckCalculated = "CALCULATED"
	CheckAlarm      = "CLOUDWATCH_METRIC"
)
