package elbv2

import (
	"maps"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/s3/delivery"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// logBuckets connects the logs in a load balancer's attributes to S3 buckets.
type logBuckets struct{ env *kit.Env }

func (logs logBuckets) register(r *kit.Registry) {
	wire.Handle(r, partial(spec("ModifyLoadBalancerAttributes", "loadbalancer", true), "log entries have fewer fields than at AWS"),
		logs.modifyBalancerAttributes)
}

// grant updates b.LogGrants for the logs whose attributes differ from before.
func (logs logBuckets) grant(c *action.Call, b *model.LoadBalancer, before map[string]string) error {
	now, grants := b.AllAttributes(), map[string]model.BucketGrant{}
	maps.Copy(grants, b.LogGrants)
	b.LogGrants = grants
	for _, name := range []string{"access_logs", "connection_logs", "health_check_logs"} {
		enabled, bucket, prefix := name+".s3.enabled", name+".s3.bucket", name+".s3.prefix"
		if now[enabled] == before[enabled] && now[bucket] == before[bucket] && now[prefix] == before[prefix] {
			continue
		}
		g, err := delivery.BalancerLog(b, name).Grant(logs.env, c, now[bucket], before[bucket])
		if err != nil {
			return err
		}
		grants[name] = g
		if !g.Is() {
			delete(grants, name)
		}
		if err := delivery.BalancerLog(b, name).Check(c, logs.env, c.Tx); err != nil && now[enabled] == "true" {
			return apierr.New("InvalidConfigurationRequest", "%s", apierr.From(err).Message)
		}
	}
	if len(grants) == 0 {
		b.LogGrants = nil // earlier schemas lack the field
	}
	return nil
}
