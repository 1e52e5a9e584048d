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
		for set := range store.RecordSetsByZone.All(tx, z.ID) {
			if set.IsAlias() && !hasTarget(tx, z, set) {
				add("the %s is an alias to %s, which no longer exists. Change or delete the record.", describe(set), showName(set.Alias.Name))
			}
			if set.Policy == model.RoutingGeolocation && !slices.ContainsFunc(setsOf(tx, z.ID, set.Name, set.Type), isDefaultLocation) {
				add("the %s never answers, because clients' locations are unknown. Add a record with the CountryCode *.", describe(set))
			}
			if set.HealthCheck != "" && store.DNSHealthChecks.Get(tx, set.HealthCheck) == nil {
				add("the %s always counts as healthy, because its health check was deleted. Choose another check.", describe(set))
			}
		}
	}
	return all
}
