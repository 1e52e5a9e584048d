package store

import "github.com/micacloud/mica/controlplane/state/model"

// The tables of Route 53.
var (
	// HostedZones have these indexes:
	//   - "public", of public zones by model.ReversedName. A name has one public zone in the whole cloud.
	//   - "name", by Key(account, model.ReversedName, ID), which is the order of ListHostedZonesByName.
	//   - "reference", by Key(account, caller reference).
	//   - "vpc" and "authorized", by the IDs of the associated and the authorized VPCs.
	HostedZones = Define("hosted_zones", func(r *model.HostedZone) string { return r.ID },
		by("account", func(r *model.HostedZone) string { return r.Account }),
		unique("public", func(r *model.HostedZone) string {
			if r.Private {
				return ""
			}
			return model.ReversedName(r.Name)
		}),
		by("name", func(r *model.HostedZone) string { return Key(r.Account, model.ReversedName(r.Name), r.ID) }),
		unique("reference", func(r *model.HostedZone) string { return Key(r.Account, r.CallerReference) }),
		Index[*model.HostedZone]{Name: "vpc", Keys: func(r *model.HostedZone) []string { return zoneVPCIDs(r.VPCs) }},
		Index[*model.HostedZone]{Name: "authorized", Keys: func(r *model.HostedZone) []string { return zoneVPCIDs(r.Authorized) }}).Since(11)

	// RecordSets have an index "name" by Key(zone, name), and "alias" by the name that an alias leads to.
	RecordSets = Define("record_sets", func(r *model.RecordSet) string { return r.ID },
		by("zone", func(r *model.RecordSet) string { return r.Zone }),
		by("name", func(r *model.RecordSet) string { return Key(r.Zone, r.Name) }),
		by("alias", func(r *model.RecordSet) string { return r.Alias.Target() }),
		by("health_check", func(r *model.RecordSet) string { return r.HealthCheck })).Since(11)

	// ZoneChanges have an index "age" by Key(account, Due(submitted)).
	ZoneChanges = Define("zone_changes", func(r *model.ZoneChange) string { return r.ID },
		by("age", func(r *model.ZoneChange) string { return Key(r.Account, Due(r.Submitted)) })).Since(11)

	// DelegationSets are the reusable ones.
	DelegationSets = Define("delegation_sets", func(r *model.DelegationSet) string { return r.ID },
		by("account", func(r *model.DelegationSet) string { return r.Account })).Since(11)

	// DNSHealthChecks have an index "reference" by Key(account, caller reference), and "child" of calculated checks.
	DNSHealthChecks = Define("dns_health_checks", func(r *model.DNSHealthCheck) string { return r.ID },
		by("account", func(r *model.DNSHealthCheck) string { return r.Account }),
		unique("reference", func(r *model.DNSHealthCheck) string { return Key(r.Account, r.CallerReference) }),
		Index[*model.DNSHealthCheck]{Name: "child", Keys: func(r *model.DNSHealthCheck) []string { return r.Children }}).Since(11)
)

func zoneVPCIDs(vpcs []model.ZoneVPC) (ids []string) {
	for _, vpc := range vpcs {
		ids = append(ids, vpc.ID)
	}
	return ids
}
