package delivery

import (
	"context"
	"maps"
	"slices"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Findings returns the logs that are turned on and may no longer write to their buckets.
func Findings(ctx context.Context, env *kit.Env, tx *store.Tx) (all []kit.Finding) {
	report := func(resource string, err error) {
		if err != nil {
			all = append(all, kit.Finding{Resource: resource, Problem: "Logs are not delivered. " + apierr.From(err).Message})
		}
	}
	check := func(resource string, l Log) { report(resource, l.Check(ctx, env, tx)) }

	for t := range store.Trails.List(tx) {
		l := Trail(t)
		if t.Logging {
			check(l.source, l)
		}
	}
	for f := range store.FlowLogs.List(tx) {
		check(f.ARNOf("ec2", "vpc-flow-log/"+f.ID), FlowLog(f))
	}
	for b := range store.LoadBalancers.List(tx) {
		for _, name := range slices.Sorted(maps.Keys(b.LogGrants)) {
			if b.AllAttributes()[name+".s3.enabled"] == "true" {
				check(b.ID, BalancerLog(b, name))
			}
		}
	}
	for b := range store.Buckets.List(tx) {
		if b.Logging.Grant.Is() {
			report(b.ARN(), CheckAccessLog(ctx, env, tx, b))
		}
	}
	return all
}
