package delivery

import (
	"context"
	"fmt"
	"net/netip"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

// balancerFiles has the beginning of the objects' names, by log.
var balancerFiles = map[string]string{"access_logs": "", "connection_logs": "conn_log_", "health_check_logs": "health_check_log_"}

// BalancerLog describes a log of a load balancer, such as access_logs.
func BalancerLog(b *model.LoadBalancer, name string) Log {
	folder := dailyFolder(b.AllAttributes()[name+".s3.prefix"], b.Owned, "elasticloadbalancing")
	if b.Type == model.BalancerNetwork {
		return Log{b.Owned, b.LogGrants[name], logService, b.ARNOf("logs", "*"), folder}
	}
	return Log{b.Owned, b.LogGrants[name], "logdelivery.elasticloadbalancing.amazonaws.com", b.ID, folder}
}

// PutBalancerLog writes a node's lines as one object.
func (s Service) PutBalancerLog(ctx context.Context, b *model.LoadBalancer, name string, batch *agentpb.LogBatch) error {
	at, id := identify(batch)
	if node, err := netip.ParseAddr(batch.Address); err == nil && node.Is4() && b.Type == model.BalancerApplication {
		id = node.String() + "_" + id
	}
	_, resource, _ := strings.Cut(b.ID, "/")
	l := BalancerLog(b, name)
	key := fmt.Sprintf("%s/%s%s_elasticloadbalancing_%s_%s_%s_%s.log.gz",
		l.folder(at), balancerFiles[name], b.Account, b.Region, strings.ReplaceAll(resource, "/", "."), at.Format(minuteLayout), id)
	return s.put(ctx, l, key, gzipped(batch.Lines))
}
