package route53

import (
	"context"
	"fmt"
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// findings lists the zones and record sets that refer to something which was deleted, or that cannot answer.
func findings(_ context.Context, tx *store.Tx) (all []kit.Finding) {
	for z := range store.HostedZones.List(tx) {
		add := func(format string, args ...any) {
			problem := fmt.Sprintf("In the zone %s of account %s, ", showName(z.Name), z.Account) + fmt.Sprintf(format, args...)
			all = append(all, kit.Finding{Topic: "hosted zones", Resource: arnOf(kindZone, z.ID), Problem: problem})
		}
		if z.Private && len(z.VPCs) == 0 {
			add("no VPC is associated, so nobody can resolve its names. Associate a VPC, or delete the zone.")
		}
		if cause := whyUnanswered(tx, z); cause != "" {
			add("some geolocation records never answer. %s", cause)
		}
		for set := range store.RecordSetsByZone.All(tx, z.ID) {
			if set.IsAlias() && !hasTarget(tx, z, set) {
				add("the %s is an alias to %s, which no longer exists. Change or delete the record.", describe(set), showName(set.Alias.Name))
			}
			if lacksDefault(tx, set) {
				add("the %s has no default record beside it, so clients in other places get an empty answer. "+
					"Add a record with the CountryCode *.", describe(set))
			}
			if set.HealthCheck != "" && store.DNSHealthChecks.Get(tx, set.HealthCheck) == nil {
				add("the %s always counts as healthy, because its health check was deleted. Choose another check.", describe(set))
			}
		}
	}
	return all
}

// lacksDefault reports whether a set is the first of a group of geolocation sets that has no default set.
func lacksDefault(r store.Reader, set *model.RecordSet) bool {
	if set.Policy != model.RoutingGeolocation {
		return false
	}

	group := setsOf(r, set.Zone, set.Name, set.Type)
	return group[0].ID == set.ID && !slices.ContainsFunc(group, isDefaultLocation)
}
