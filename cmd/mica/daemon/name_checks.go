package daemon

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"github.com/miekg/dns"
	"golang.org/x/crypto/acme"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/compute/geolocation"
	"github.com/micacloud/mica/controlplane/compute/nameserver"
	"github.com/micacloud/mica/controlplane/services/acm"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/net/acmehttp"
)

// maxNameChecks bounds the zones, and the certificates, that `mica doctor` reports on.
const maxNameChecks = 20

// nameChecks returns doctor's findings about DNS and ACME. A cloud that uses neither has none, and contacts nobody.
func nameChecks(ctx context.Context, cfg *settings.Config, server *nameserver.Server) []doctor.Check {
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	v := server.DB.Stale()
	var domains []string
	if cfg.DNSDomain != "" {
		domains = append(domains, cfg.DNSDomain+".")
	}
	for z := range store.HostedZonesByPublic.Prefix(v, "") {
		if len(domains) < maxNameChecks && !slices.Contains(domains, z.Name) {
			domains = append(domains, z.Name)
		}
	}
	jobs := []func() []doctor.Check{func() []doctor.Check { return listenerCheck(ctx, cfg.ListenDNS, len(domains) > 0) }}
	for _, domain := range domains {
		if cfg.ListenDNS != "" {
			jobs = append(jobs, func() []doctor.Check { return []doctor.Check{delegationCheck(ctx, cfg.Resolvers, server, domain)} })
		}
	}
	jobs = append(jobs, func() []doctor.Check {
		return slices.Concat(domainOwnerChecks(cfg, v), privateZoneChecks(v), requestChecks(ctx, cfg, v))
	})
	jobs = append(jobs, func() []doctor.Check {
		return slices.Concat(leaderChecks(cfg, server), geolocationChecks(v, time.Now()))
	})
	results := make([][]doctor.Check, len(jobs))
	var running sync.WaitGroup
	for i, job := range jobs {
		running.Go(func() { results[i] = job() })
	}
	running.Wait()
	return slices.Concat(results...)
}

func listenerCheck(ctx context.Context, address string, needed bool) []doctor.Check {
	check := doctor.Check{Name: "DNS listener", Status: doctor.Pass, Detail: "answers on " + address + " over UDP and TCP"}
	if address == "" {
		if !needed {
			return nil
		}
		check.Status, check.Detail = doctor.Warn, "this server does not answer for the public hosted zones or for --dns-domain"
		check.Fix = "set --listen-dns, unless other servers have it; see docs/how-to/dns-on-the-lan.md"
		return []doctor.Check{check}
	}
	if host, port, _ := net.SplitHostPort(address); host == "" || net.ParseIP(host).IsUnspecified() {
		address = net.JoinHostPort("127.0.0.1", port)
	}
	for _, network := range []string{"udp", "tcp"} {
		if _, _, err := (&dns.Client{Net: network}).ExchangeContext(ctx, new(dns.Msg).SetQuestion(".", dns.TypeSOA), address); err != nil {
			check.Status, check.Detail = doctor.Fail, fmt.Sprintf("no answer from %s over %s: %v", address, strings.ToUpper(network), err)
			check.Fix = "allow the port for UDP and TCP in this machine's firewall"
		}
	}
	return []doctor.Check{check}
}

// delegationCheck asks this machine's resolver for a domain's SOA record, and compares it with the listener's.
func delegationCheck(ctx context.Context, resolvers []string, server *nameserver.Server, domain string) doctor.Check {
	check := doctor.Check{Name: "DNS delegation", Status: doctor.Warn}
	if z := store.HostedZonesByPublic.First(server.DB.Stale(), model.ReversedName(domain)); z != nil {
		if above := nameserver.PublicZone(server.DB.Stale(), domain); above.ID != z.ID {
			check.Detail = fmt.Sprintf("%s (%s) is not served, because it is inside %s of account %s", domain, z.ID, above.Name, above.Account)
			check.Fix = fmt.Sprintf("add NS records for %s to the zone %s", domain, above.ID)
			return check
		}
	}
	if len(resolvers) == 0 {
		conf, err := dns.ClientConfigFromFile("/etc/resolv.conf")
		if err != nil || len(conf.Servers) == 0 {
			check.Detail = "cannot check " + domain + ", because /etc/resolv.conf names no resolver"
			return check
		}
		resolvers = []string{net.JoinHostPort(conf.Servers[0], conf.Port)}
	}
	question := new(dns.Msg).SetQuestion(domain, dns.TypeSOA)
	own := server.Answer(question, netip.Addr{})
	got, _, err := new(dns.Client).ExchangeContext(ctx, question, resolvers[0])
	switch {
	case err != nil:
		check.Detail = fmt.Sprintf("the resolver %s did not answer for %s: %v", resolvers[0], domain, err)
	case len(got.Answer) == 0 || len(own.Answer) == 0:
		check.Detail = fmt.Sprintf("the resolver %s does not find %s (%s)", resolvers[0], domain, dns.RcodeToString[got.Rcode])
	case isFromOtherSite(server, got.Answer[0], own.Answer[0]):
		check.Status, check.Detail = doctor.Pass, fmt.Sprintf("the resolver %s gets %s from another site of the zone", resolvers[0], domain)
		return check
	case !dns.IsDuplicate(got.Answer[0], own.Answer[0]):
		check.Detail = fmt.Sprintf("the resolver %s gets %s from other name servers, or has cached an earlier SOA record", resolvers[0], domain)
	default:
		check.Status, check.Detail = doctor.Pass, fmt.Sprintf("the resolver %s gets %s from this cloud", resolvers[0], domain)
		return check
	}
	check.Fix = "delegate or forward the domain to --listen-dns; see docs/how-to/dns-on-the-lan.md"
	return check
}

// isFromOtherSite reports whether an SOA record comes from another cloud that has the same zone. Its name server must
// be in this cloud's NS records for the zone.
func isFromOtherSite(server *nameserver.Server, got, own dns.RR) bool {
	theirs, ok := got.(*dns.SOA)
	if !ok || strings.EqualFold(theirs.Ns, dns.Field(own, 1)) {
		return false
	}

	listed := server.Answer(new(dns.Msg).SetQuestion(own.Header().Name, dns.TypeNS), netip.Addr{}).Answer
	return slices.ContainsFunc(listed, func(rr dns.RR) bool { return strings.EqualFold(dns.Field(rr, 1), theirs.Ns) })
}

// leaderChecks warns while the listener fails some questions because its state is too old.
func leaderChecks(cfg *settings.Config, server *nameserver.Server) []doctor.Check {
	check := doctor.Check{
		Name: "DNS answers", Status: doctor.Warn,
		Fix: "bring a majority of the servers back; until then, resolvers ask the zone's other name servers",
	}

	switch {
	case cfg.ListenDNS == "":
		return nil
	case server.Watch.Incomplete():
		check.Detail = "this server has had no leader since it started, so it answers SERVFAIL where it has no record, " +
			"and where a health check would choose the record"
	case server.Watch.StaleHealth():
		check.Detail = "this server has no leader, so it answers SERVFAIL where a health check would choose the record"
	default:
		return nil
	}
	return []doctor.Check{check}
}

// oldDatabase is the age at which many networks of a geolocation database have moved.
const oldDatabase = 365 * 24 * time.Hour

// geolocationChecks reports on the geolocation data as this server has it. Route 53's findings name the records that
// lack data.
func geolocationChecks(v store.View, now time.Time) []doctor.Check {
	data := geolocation.Data(v)
	if data == nil {
		return nil
	}
	check := doctor.Check{Name: "DNS geolocation", Status: doctor.Pass}
	check.Detail = fmt.Sprintf("the data has %s, and was imported on %s", units.Count(data.Ranges, "range"), data.Imported.Format(time.DateOnly))

	for _, source := range data.Sources {
		if !source.Built.IsZero() && now.Sub(source.Built) > oldDatabase {
			check.Status = doctor.Warn
			check.Detail = fmt.Sprintf("the database %q is from %s", source.File, source.Built.Format(time.DateOnly))
		}
	}

	if _, err := geolocation.Table(v); err != nil {
		check.Status = doctor.Fail
		check.Detail = fmt.Sprintf("this server cannot use the data, so it treats every client's location as unknown: %v", err)
	}

	if check.Status != doctor.Pass {
		check.Fix = "import current files with `mica geolocation import`"
	}
	return []doctor.Check{check}
}

// domainOwnerChecks warns if another account had a public zone for --dns-domain before the operator chose that domain.
func domainOwnerChecks(cfg *settings.Config, v store.View) []doctor.Check {
	z := nameserver.PublicZone(v, cfg.DNSDomain+".")
	if z == nil || z.Account == cfg.AccountID {
		return nil
	}
	return []doctor.Check{{
		Name: "DNS domain", Status: doctor.Warn, Fix: "choose another --dns-domain, or have the account delete its zone",
		Detail: fmt.Sprintf("%s is in the public zone %s (%s) of account %s, which can get certificates for the domain's names",
			cfg.DNSDomain, z.Name, z.ID, z.Account),
	}}
}

// privateZoneChecks names the hosts whose guests cannot resolve the names in private zones.
func privateZoneChecks(v store.View) []doctor.Check {
	if store.HostedZonesByVPC.Count(v, "") == 0 {
		return nil
	}
	var old []string
	for h := range store.Hosts.List(v) {
		if h.Up && !slices.Contains(h.Features, model.FeatureHostedZones) {
			old = append(old, h.Name)
		}
	}
	if old == nil {
		return nil
	}
	return []doctor.Check{{
		Name: "private zones", Status: doctor.Warn, Fix: "upgrade Mica on these hosts",
		Detail: "guests on these hosts cannot resolve the names in private hosted zones: " + strings.Join(old, ", "),
	}}
}

// requestChecks reports on the CA, and on the requested certificates whose last order failed or whose renewal cannot begin.
func requestChecks(ctx context.Context, cfg *settings.Config, v store.View) (out []doctor.Check) {
	open := 0
	for req := range store.CertificateRequests.List(v) {
		if req.Ended != "" {
			continue
		}
		open++
		if len(out) < maxNameChecks && (req.Problem != "" || (req.Renewing && req.Attempts == 0)) {
			detail := strings.Map(func(r rune) rune { // the CA's text must not control the terminal
				if unicode.IsControl(r) {
					return ' '
				}
				return r
			}, req.ID+": "+acm.Explain(v, req))
			out = append(out, doctor.Check{Name: "ACM certificate", Status: doctor.Warn, Detail: detail})
		}
	}
	if open == 0 {
		return nil
	}
	check := doctor.Check{Name: "ACME", Status: doctor.Pass, Detail: cfg.ACMEDirectory + " answers"}
	ca, err := acmConfig(cfg)
	if err == nil && ca.Directory != "" {
		_, err = (&acme.Client{DirectoryURL: ca.Directory, HTTPClient: acmehttp.Client(ca.Transport)}).Discover(ctx)
	}
	switch {
	case err != nil:
		check.Status, check.Detail = doctor.Warn, fmt.Sprintf("cannot read the directory %s: %v", cfg.ACMEDirectory, err)
		check.Fix = "check --acme-directory, and --acme-ca for a private CA"
	case ca.Directory == "":
		check.Status, check.Detail = doctor.Warn, "requested certificates are not issued or renewed while this server leads"
		check.Fix = "set --acme-directory, --acme-accept-terms and --listen-dns on every server"
	}
	return append([]doctor.Check{check}, out...)
}
