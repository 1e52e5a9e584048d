package model

import (
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The types of load balancers.
const (
	BalancerApplication = "application"
	BalancerNetwork     = "network"
)

// LoadBalancer is one of ELB's second version.
type LoadBalancer struct {
	ID string // its ARN, which holds its name and 16 random digits
	Owned
	Name       string
	Type       string // BalancerApplication or BalancerNetwork
	Internal   bool   // it has no public addresses
	VPC        string
	Subnets    []BalancerSubnet // in the order of their zones
	Groups     []string         // security groups of its nodes
	Attributes map[string]string
	Created    time.Time
	Tags       Tags
	Settings   map[string]string `since:"9"` // see AllAttributes
	// DualStack says that each node also has an IPv6 address.
	DualStack bool `since:"11"`
	// LogGrants has the logs that name an S3 bucket, by the first part of their attributes, such as access_logs.
	LogGrants map[string]BucketGrant `since:"11"`
}

// BalancerSubnet is where a load balancer has an address.
type BalancerSubnet struct {
	Subnet     string
	Zone       string
	Allocation string     // of an Elastic IP that its user chose, or empty
	Address    netip.Addr // that its user chose; the zero Addr if not
	IPv6       netip.Addr `since:"11"` // likewise
}

// Listener is a port of a load balancer, with what is done if no rule matches.
type Listener struct {
	ID string // its ARN, which goes on where its load balancer's ends
	Owned
	Balancer     string // ARN
	Protocol     string // HTTP, HTTPS, TCP, UDP, TCP_UDP or TLS
	Port         int
	Policy       string   // of TLS, by its name
	Certificates []string // ARNs; the first is the default
	ALPN         string   // of TLS listeners
	Actions      []ListenerAction
	Created      time.Time
	Tags         Tags
	Mutual       MutualTLS         `since:"5"`
	Attributes   map[string]string `since:"5"` // those that differ from their defaults
	Settings     map[string]string `since:"9"` // see AllAttributes
}

// MutualTLS is what an HTTPS listener does with the certificates of clients.
type MutualTLS struct {
	Mode       string // verify or passthrough; empty asks for none
	TrustStore string // ARN
	AnyAge     bool   // a certificate that has ended counts
}

// TrustStore has the authorities whose clients a listener lets in.
type TrustStore struct {
	ID string // its ARN
	Owned
	Name         string
	Certificates []string // PEM
	Tags         Tags
}

// ListenerRule is what a listener does with requests that meet all of its conditions.
type ListenerRule struct {
	ID string // its ARN, which goes on where its listener's ends
	Owned
	Listener   string // ARN
	Priority   int    // the lowest that matches decides
	Conditions []RuleCondition
	Actions    []ListenerAction
	Tags       Tags
	Transforms []RuleTransform `since:"9"`
}

// RuleCondition is met if one of its values is.
type RuleCondition struct {
	Field   string // in ELB's words, such as path-pattern
	Header  string // of http-header
	Values  []string
	Query   []QueryPair // of query-string, in place of Values
	Regexes []string    `since:"9"` // RE2 syntax, in place of Values
}

// QueryPair is a parameter in a request's query. Without a key any will do.
type QueryPair struct{ Key, Value string }

// ListenerAction is what becomes of a request.
type ListenerAction struct {
	Type   string // forward, redirect or fixed-response
	Order  int
	Groups []WeightedGroup // of forward
	// Sticky is for how many seconds a client stays with the target group that it was sent to; zero is not at all.
	Sticky   int
	Redirect Redirect
	Fixed    FixedResponse
}

// WeightedGroup is a target group and its share of the requests.
type WeightedGroup struct {
	Group  string // ARN
	Weight int    // 0 to 999
}

// Redirect is where a client is sent. #{host} and the like stand for what it asked for.
type Redirect struct {
	Protocol, Host, Port, Path, Query string
	Status                            int // 301 or 302
}

// FixedResponse is an answer without a target.
type FixedResponse struct {
	Status int
	Type   string
	Body   string
}

// GroupsOf are the ARNs of all target groups that actions forward to, once each.
func GroupsOf(actions []ListenerAction) (out []string) {
	for _, a := range actions {
		for _, g := range a.Groups {
			if !slices.Contains(out, g.Group) {
				out = append(out, g.Group)
			}
		}
	}
	return out
}

// The types of target groups.
const (
	TargetInstance = "instance"
	TargetIP       = "ip"
)

// TargetGroup is what a load balancer forwards to.
type TargetGroup struct {
	ID string // its ARN
	Owned
	Name       string
	Type       string // TargetInstance or TargetIP
	Protocol   string
	Version    string // HTTP1, HTTP2 or GRPC; empty for other protocols
	Port       int
	VPC        string
	Check      HealthCheck
	Attributes map[string]string // those that differ from their defaults
	Created    time.Time
	Tags       Tags
	Settings   map[string]string `since:"9"` // see AllAttributes
	// IPv6 says that targets are reached at IPv6 addresses. Only a dual-stack load balancer can use the group.
	IPv6 bool `since:"11"`
	// ClientAddress says whether targets see the clients' addresses: ClientAddressKept, ClientAddressStopped, or empty.
	ClientAddress string `since:"11"`
}

// The values of TargetGroup.ClientAddress.
const (
	ClientAddressKept = "kept"
	// ClientAddressStopped: it was kept, so hosts still carry the connections that began then.
	ClientAddressStopped = "stopped"
)

// HealthCheck is how a target group's targets are looked at.
type HealthCheck struct {
	Off       bool
	Protocol  string
	Port      string // traffic-port, or a number
	Path      string // of HTTP
	Interval  int    // seconds
	Timeout   int    // seconds
	Healthy   int    // good checks in a row that make a target healthy
	Unhealthy int    // and bad ones that make it unhealthy
	Matcher   string // the codes that are good, such as 200-299
}

// Target is a member of a target group: an instance, or an address, at a port.
type Target struct {
	ID string // store.Key of the group, the target and the port
	Owned
	Group      string // the target group's ARN
	Target     string // i-..., or an address
	Port       int
	Zone       string // that its user named, or "all"
	Registered time.Time
	// Drains is when a target that was deregistered is gone; zero is never. Until then it answers what it has begun.
	Drains time.Time
	// Seen is what the nodes of the load balancer found out, by their ids. Package balancing writes it.
	Seen map[string]TargetSeen
}

// TargetSeen is what a node knows of a target, in ELB's words. What it has not said yet is zero.
type TargetSeen struct {
	State  string // initial, healthy or unhealthy
	Reason string // such as Target.Timeout
	Text   string
}

// GroupDelay is for how many seconds a target that leaves may finish what it has begun, unless its group says otherwise.
const GroupDelay = 300

// AttributeDelay is the attribute of a target group that says so.
const AttributeDelay = "deregistration_delay.timeout_seconds"

// Delay is for how many seconds a target that leaves the group may finish what it has begun.
func (g *TargetGroup) Delay() int {
	if n, err := strconv.Atoi(g.Attributes[AttributeDelay]); err == nil {
		return n
	}
	return GroupDelay
}

// DNSName is the name by which clients find the load balancer.
func (b *LoadBalancer) DNSName() string {
	digits := b.ID[strings.LastIndexByte(b.ID, '/')+1:]
	if b.Type == BalancerNetwork {
		return b.Name + "-" + digits + ".elb." + b.Region + ".amazonaws.com"
	}
	n, _ := strconv.ParseUint(digits, 16, 64) // they are hexadecimal
	name := fmt.Sprintf("%s-%010d.%s.elb.amazonaws.com", b.Name, n%10_000_000_000, b.Region)
	if b.Internal {
		return "internal-" + name
	}
	return name
}
