package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of Route 53 and certificates.
var (
	// A name has one public zone in the whole cloud. HostedZonesByName has the order of ListHostedZonesByName.
	HostedZones = Define("hosted_zones", byQuota,
		func(r *model.HostedZone) string { return r.ID }).Since(11).Shown()
	HostedZonesByAccount = by(HostedZones, "account", func(r *model.HostedZone) string { return r.Account })
	HostedZonesByPublic  = unique(HostedZones, "public", func(r *model.HostedZone) string {
		if r.Private {
			return ""
		}
		return model.ReversedName(r.Name)
	})
	HostedZonesByName = by(HostedZones, "name",
		func(r *model.HostedZone) string { return Key(r.Account, model.ReversedName(r.Name), r.ID) })
	HostedZonesByReference = unique(HostedZones, "reference",
		func(r *model.HostedZone) string { return Key(r.Account, r.CallerReference) })
	HostedZonesByVPC = byEach(HostedZones, "vpc",
		func(r *model.HostedZone) []string { return zoneVPCIDs(r.VPCs) })
	HostedZonesByAuthorized = byEach(HostedZones, "authorized",
		func(r *model.HostedZone) []string { return zoneVPCIDs(r.Authorized) })

	// RecordSetsByAlias has the names that aliases lead to.
	RecordSets              = Define("record_sets", byQuota, func(r *model.RecordSet) string { return r.ID }).Since(11)
	RecordSetsByZone        = by(RecordSets, "zone", func(r *model.RecordSet) string { return r.Zone })
	RecordSetsByName        = by(RecordSets, "name", func(r *model.RecordSet) string { return Key(r.Zone, r.Name) })
	RecordSetsByAlias       = by(RecordSets, "alias", func(r *model.RecordSet) string { return r.Alias.Target() })
	RecordSetsByHealthCheck = by(RecordSets, "health_check", func(r *model.RecordSet) string { return r.HealthCheck })
	// RecordSetsWithArea has the geolocation sets that are not defaults, by zone.
	RecordSetsWithArea = by(RecordSets, "area", func(r *model.RecordSet) string {
		if r.Policy != model.RoutingGeolocation || r.Location.Country == model.AnyCountry {
			return ""
		}
		return r.Zone
	})

	GeoData    = Define("geo_data", byOperator, func(r *model.GeoData) string { return r.ID }).Since(26)
	GeoParts   = Define("geo_parts", byOperator, func(r *model.GeoPart) string { return r.ID }).Since(26).Uncached()
	GeoRegions = Define("geo_regions", byOperator, func(r *model.GeoRegion) string { return r.Name }).Since(26)

	ZoneChanges      = Define("zone_changes", byQuota, func(r *model.ZoneChange) string { return r.ID }).Since(11)
	ZoneChangesByAge = by(ZoneChanges, "age",
		func(r *model.ZoneChange) string { return Key(r.Account, Due(r.Submitted)) })

	// DelegationSets has only the reusable sets.
	DelegationSets = Define("delegation_sets", byQuota,
		func(r *model.DelegationSet) string { return r.ID }).Since(11)
	DelegationSetsByAccount = by(DelegationSets, "account", func(r *model.DelegationSet) string { return r.Account })

	DNSHealthChecks = Define("dns_health_checks", byQuota,
		func(r *model.DNSHealthCheck) string { return r.ID }).Since(11).Shown()
	DNSHealthChecksByAccount = by(DNSHealthChecks, "account",
		func(r *model.DNSHealthCheck) string { return r.Account })
	DNSHealthChecksByReference = unique(DNSHealthChecks, "reference",
		func(r *model.DNSHealthCheck) string { return Key(r.Account, r.CallerReference) })
	DNSHealthChecksByChild = byEach(DNSHealthChecks, "child",
		func(r *model.DNSHealthCheck) []string { return r.Children })

	DNSHealth = Define("dns_health", onePerResource, func(r *model.DNSHealth) string { return r.ID }).Since(11)

	CloudDomains = Define("cloud_domains", byOperator, func(r *model.CloudDomain) string { return r.ID }).Since(11)

	Certificates        = Define("certificates", byQuota, func(r *model.Certificate) string { return r.ID }).Since(5)
	CertificatesByOwner = byOwner(Certificates)

	CertificateRequests = Define("certificate_requests", byQuota,
		func(r *model.CertificateRequest) string { return r.ID }).Since(11)
	CertificateRequestsByToken = by(CertificateRequests, "token",
		func(r *model.CertificateRequest) string { return Key(r.Account, r.Region, r.Token) })

	DNSChallenges = Define("dns_challenges", onePerResource,
		func(r *model.DNSChallenge) string { return r.ID }).Since(11)
	DNSChallengesByName        = by(DNSChallenges, "name", func(r *model.DNSChallenge) string { return r.Name })
	DNSChallengesByCertificate = by(DNSChallenges, "certificate",
		func(r *model.DNSChallenge) string { return r.Certificate })

	ACMEAccounts = Define("acme_accounts", perResource, func(r *model.ACMEAccount) string { return r.ID }).Since(11)
)

// CloudDomain returns the operator's domain, or nil. The result's methods accept nil.
func CloudDomain(r Reader) *model.CloudDomain { return CloudDomains.Get(r, model.CloudDomainID) }

func zoneVPCIDs(vpcs []model.ZoneVPC) (ids []string) {
	for _, vpc := range vpcs {
		ids = append(ids, vpc.ID)
	}
	return ids
}
