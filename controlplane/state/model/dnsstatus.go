package model

import (
	"slices"
	"strings"
	"time"
)

// DNSHealth is the result of a DNSHealthCheck that connects to an endpoint or follows an alarm. Only the leader's checker
// writes it, and only when the result or its text changes. A check without a row is healthy.
type DNSHealth struct {
	ID      string // the check's
	Healthy bool   // before Inverted is applied
	// Report is the last observation in Route 53's words, such as "Success: HTTP Status Code 200, OK".
	Report  string
	Checked time.Time // when Report was written
	// Failure is the last Report of a failed attempt, and Failed is its time.
	Failure string
	Failed  time.Time
}

// AmazonDomain ends the public names of instances and load balancers unless the operator chooses another domain.
const AmazonDomain = "amazonaws.com"

// CloudDomainID is the key of the only CloudDomain.
const CloudDomainID = "cloud"

// CloudDomain is the operator's domain for the public names of instances and load balancers. Its methods accept nil,
// which is a cloud that never had one. Names are in lower case, and have no final dot.
type CloudDomain struct {
	ID     string
	Domain string // the API shows names in this domain; empty is AmazonDomain
	// Former are earlier values of Domain, newest first. Their names still resolve.
	Former []string
}

// All returns the domains besides AmazonDomain in which names resolve.
func (d *CloudDomain) All() []string {
	switch {
	case d == nil:
		return nil
	case d.Domain == "":
		return d.Former
	}
	return slices.Concat([]string{d.Domain}, d.Former)
}

// Shown moves a name from AmazonDomain to the operator's domain.
func (d *CloudDomain) Shown(name string) string {
	if rest, ok := strings.CutSuffix(name, "."+AmazonDomain); ok && d != nil && d.Domain != "" {
		return rest + "." + d.Domain
	}
	return name
}

// Standard moves a name from any of the operator's domains to AmazonDomain, where indexes have it. Other names are unchanged.
func (d *CloudDomain) Standard(name string) string {
	out, longest := name, 0
	for _, domain := range d.All() {
		if rest, ok := strings.CutSuffix(name, "."+domain); ok && len(domain) > longest {
			out, longest = rest+"."+AmazonDomain, len(domain)
		}
	}
	return out
}
