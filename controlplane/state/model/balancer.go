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

// LoadBalancer is an Elastic Load Balancing v2 load balancer.
type LoadBalancer struct {
	ID string // the ARN, which contains the name and 16 random hex digits
	Owned
	Name       string
	Type       string // BalancerApplication or BalancerNetwork
	Internal   bool   // it has no public addresses
	VPC        string
	Subnets    []BalancerSubnet // sorted by zone
	Groups     []string         // security groups of its nodes
	Attributes map[string]string
	Created    time.Time
	Tags       Tags
	Settings   map[string]string `since:"9"` // see AllAttributes
	// DualStack says that each node also has an IPv6 address.
	DualStack bool `since:"11"`
	// LogGrants has the logs that name an S3 bucket, by the first part of their attributes, such as access_logs.
	LogGrants map[string]BucketGrant `since:"11,optional"`
}

// BalancerSubnet is a subnet in which a load balancer has an address.
type BalancerSubnet struct {
	Subnet     string
	Zone       string
	Allocation string     // the allocation ID of an Elastic IP that the user chose, or empty
	Address    netip.Addr // the private address that the user chose, or the zero Addr
	IPv6       netip.Addr `since:"11"` // the IPv6 address that the user chose, or the zero Addr
}

// Listener is a port of a load balancer, with the default actions for requests that match no rule.
type Listener struct {
	ID string // the ARN, which extends the load balancer's ARN
	Owned
	Balancer     string // ARN
	Protocol     string // HTTP, HTTPS, TCP, UDP, TCP_UDP or TLS
	Port         int
	Policy       string   // the name of the TLS security policy
	Certificates []string // ARNs; the first is the default
	ALPN         string   // the ALPN policy of a TLS listener
	Actions      []ListenerAction
	Created      time.Time
	Tags         Tags
	Mutual       MutualTLS         `since:"5"`
	Attributes   map[string]string `since:"5"` // the attributes that differ from their defaults
	Settings     map[string]string `since:"9"` // see AllAttributes
}

// MutualTLS configures how an HTTPS listener handles client certificates.
type MutualTLS struct {
	Mode       string // verify or passthrough; if empty, no certificate is requested
	TrustStore string // ARN
	AnyAge     bool   // IgnoreClientCertificateExpiry: expired certificates are accepted
}

// TrustStore holds the CAs whose client certificates a listener accepts.
type TrustStore struct {
	ID string // its ARN
	Owned
	Name         string
	Certificates []string // PEM
	Tags         Tags
}

// ListenerRule holds the actions for requests that meet all of its conditions.
type ListenerRule struct {
	ID string // the ARN, which extends the listener's ARN
	Owned
	Listener   string // ARN
	Priority   int    // the matching rule with the lowest value applies
	Conditions []RuleCondition
	Actions    []ListenerAction
	Tags       Tags
	Transforms []RuleTransform `since:"9"`
}

// RuleCondition is met if any of its values matches.
type RuleCondition struct {
	Field   string // as ELB names it, such as path-pattern
	Header  string // the header name, for http-header
	Values  []string
	Query   []QueryPair // replaces Values, for query-string
	Regexes []string    `since:"9"` // RE2 syntax, in place of Values
}

// QueryPair matches a parameter in a request's query string. An empty Key matches any key.
type QueryPair struct{ Key, Value string }

// ListenerAction is an action that a listener applies to a request.
type ListenerAction struct {
	Type   string // forward, redirect or fixed-response
	Order  int
	Groups []WeightedGroup // the target groups of a forward action
	// Sticky is the target group stickiness duration in seconds. Zero disables stickiness.
	Sticky   int
	Redirect Redirect
	Fixed    FixedResponse
}

// WeightedGroup is a target group and its share of the requests.
type WeightedGroup struct {
	Group  string // ARN
	Weight int    // 0 to 999
}

// Redirect is the URL that a client is redirected to. Keywords such as #{host} stand for parts of the original URL.
type Redirect struct {
	Protocol, Host, Port, Path, Query string
	Status                            int // 301 or 302
}

// FixedResponse is a response that the load balancer sends without contacting a target.
type FixedResponse struct {
	Status int
	Type   string
	Body   string
}

// GroupsOf returns the ARNs of all target groups that the actions forward to, without duplicates.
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

// TargetGroup is a set of targets that a load balancer forwards requests to.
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
	Attributes map[string]string // the attributes that differ from their defaults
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
	// ClientAddressStopped means that client IP preservation was turned off. Hosts still carry the connections that
	// began while it was on.
	ClientAddressStopped = "stopped"
)

// HealthCheck configures the health checks of a target group.
type HealthCheck struct {
	Off       bool
	Protocol  string
	Port      string // traffic-port, or a number
	Path      string // for HTTP checks
	Interval  int    // seconds
	Timeout   int    // seconds
	Healthy   int    // consecutive successful checks that make a target healthy
	Unhealthy int    // consecutive failed checks that make a target unhealthy
	Matcher   string // the success codes, such as 200-299
}

// Target is a member of a target group: an instance or an IP address, and a port.
type Target struct {
	ID string // store.Key of the group, the target and the port
	Owned
	Group      string // the target group's ARN
	Target     string // i-..., or an address
	Port       int
	Zone       string // the zone that the user specified, or "all"
	Registered time.Time
	// Drains is when a deregistered target is removed. Until then, it finishes its requests in flight. It is zero while
	// the target is registered.
	Drains time.Time
	// Seen has the health check result of each load balancer node, by node ID. Package balancing writes it.
	Seen map[string]TargetSeen
}

// TargetSeen is a target's health as one node reports it, with ELB's values. It is zero until the node has reported.
type TargetSeen struct {
	State  string // initial, healthy or unhealthy
	Reason string // such as Target.Timeout
	Text   string
}

// GroupDelay is the default deregistration delay in seconds.
const GroupDelay = 300

// AttributeDelay is the target group attribute that overrides GroupDelay.
const AttributeDelay = "deregistration_delay.timeout_seconds"

// Delay returns the deregistration delay: the seconds that a deregistered target has to finish its requests.
func (g *TargetGroup) Delay() int {
	if n, err := strconv.Atoi(g.Attributes[AttributeDelay]); err == nil {
		return n
	}
	return GroupDelay
}

// DNSName returns the load balancer's DNS name.
func (b *LoadBalancer) DNSName() string {
	digits := b.ID[strings.LastIndexByte(b.ID, '/')+1:]
	if b.Type == BalancerNetwork {
		return b.Name + "-" + digits + ".elb." + b.Region + ".amazonaws.com"
	}
	n, _ := strconv.ParseUint(digits, 16, 64) // the digits are always hexadecimal
	name := fmt.Sprintf("%s-%010d.%s.elb.amazonaws.com", b.Name, n%10_000_000_000, b.Region)
	if b.Internal {
		return "internal-" + name
	}
	return name
}
