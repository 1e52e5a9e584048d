// Package route53 implements Route 53's hosted zones, record sets and health checks. It validates and stores them. The name
// servers and the health checker read the rows.
package route53

import (
	"crypto/rand"
	"iter"
	"net/http"
	"strconv"
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/compute/quota"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// DefaultNameServer is in new zones until the operator names the name servers. No resolver can follow a delegation to it.
const DefaultNameServer = "ns.mica.invalid"

// Config has the operator's settings. Names are in lower case, without final dots.
type Config struct {
	// NameServers go into the NS and SOA records of new zones. Empty means DefaultNameServer.
	NameServers []string
	// ServerNames are the names of the API. Only the operator's public zones may overlap them or the NameServers.
	ServerNames []string
}

// API implements the actions.
type API struct {
	Config
	env     *kit.Env
	regions []string // the first one has the quotas of this global service
	limits  quota.Limits
}

// With returns the service's constructor. quotas replace the default values of quotas, by name.
func With(cfg Config, regions []string, quotas map[string]int) func(*kit.Env) kit.Service {
	if len(cfg.NameServers) == 0 {
		cfg.NameServers = []string{DefaultNameServer}
	}
	return func(env *kit.Env) kit.Service {
		a := &API{Config: cfg, env: env, regions: regions, limits: quota.Limits{Cloud: quotas}}
		return kit.Service{
			API: route53.Service, Register: a.register, Quotas: allQuotas, Policies: managedPolicies, Tags: tagsOf, TagIndex: tagIndex, Findings: findings,
			Title: "Amazon Route 53", Problems: problems,
			Reading: kit.Reading{
				ReadOnly: []string{"Get*", "List*", "Test*"},
				Audit:    []string{"Get*", "List*"},
				ViewOnly: []string{"Get*", "List*"},
			},
		}
	}
}

// The types of resources, as ARNs and the prefixes of IDs name them.
const (
	kindZone   = "hostedzone"
	kindCheck  = "healthcheck"
	kindChange = "change"
	kindSet    = "delegationset"
)

func reads(name, kind string) wire.Spec {
	return wire.Spec{Service: "route53", Name: name, Resource: kind}
}

func writes(name, kind string) wire.Spec {
	return wire.Spec{Service: "route53", Name: name, Resource: kind, Mutates: true}
}

func (a *API) register(r *kit.Registry) {
	a.registerZones(r)
	a.registerVPCs(r)
	a.registerRecords(r)
	a.registerChecks(r)
	a.registerDelegationSets(r)
	a.registerLimits(r)
	registerGeolocations(r)
	registerTags(r)
	r.ResourcesOf("route53", resources)
}

// newID returns a random ID. With its longest prefix, it fits into the 32 characters that the model allows.
func newID(first string, length int) string { return first + rand.Text()[:length-1] }

// fullID returns an ID as responses have it: /hostedzone/Z123.
func fullID(kind, id string) *string { return new("/" + kind + "/" + id) }

// bareID accepts an ID with or without the prefix of its kind.
func bareID(kind, id string) string {
	return strings.TrimPrefix(strings.TrimPrefix(id, "/"), kind+"/")
}

// location is the header Location for a new resource. It is relative, because the service does not know its own URL.
func location(kind, id string) *string {
	return new("/" + route53.Service.Version + *fullID(kind, id))
}

func invalid(format string, args ...any) error { return apierr.New("InvalidInput", format, args...) }

func notFound(code, format string, args ...any) error {
	return apierr.WithStatus(http.StatusNotFound, code, format, args...)
}

// page is a part of a listing. Route 53's markers name the first row of the next page.
type page[R any] struct {
	rows []*R
	next *R     // nil on the last page
	size string // MaxItems
}

// pageSizes are a listing's default and largest MaxItems.
type pageSizes struct{ usual, most int }

var hundred = pageSizes{100, 100}

// takePage returns the first rows that match. match may be nil.
func takePage[R any](maxItems *string, sizes pageSizes, rows iter.Seq[*R], match func(*R) bool) (p page[R], err error) {
	size := sizes.usual
	if text := ptr.Val(maxItems); text != "" {
		if size, err = strconv.Atoi(text); err != nil || size < 1 {
			return p, invalid("The page size %q is not valid. It must be a positive integer.", apierr.Clip(text))
		}
	}
	size = min(size, sizes.most)
	p.size = strconv.Itoa(size)
	for row := range rows {
		if match != nil && !match(row) {
			continue
		}
		if len(p.rows) == size {
			p.next = row
			break
		}
		p.rows = append(p.rows, row)
	}
	return p, nil
}

func (p page[R]) truncated() *bool { return new(p.next != nil) }

// marker returns a value of the next page's first row, or nil on the last page.
func (p page[R]) marker(value func(*R) string) *string {
	if p.next == nil {
		return nil
	}
	return ptr.NonZero(value(p.next))
}
