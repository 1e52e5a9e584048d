package agent

import (
	"context"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// The servers write each report to their replicated log. A report is therefore sent only after reportMetersAt bytes of
// traffic, or after reportMetersEvery if there was less.
const (
	readMetersEvery   = 30 * time.Second
	reportMetersEvery = 5 * time.Minute
	reportMetersAt    = 8 << 20 // bytes
)

// reportDataTransfer sends the byte counters (meters) of this host's VPCs to the leader until ctx ends. The servers
// compute data transfer charges from them.
func (a *Agent) reportDataTransfer(ctx context.Context) {
	reported, last := uint64(0), time.Now()
	for a.cfg.Kernel != nil && backoff.Sleep(ctx, readMetersEvery) {
		all, retired, err := a.cfg.Kernel.Transfers()
		// Send no partial report: the servers forget a meter that is missing for long, and would then charge its bytes
		// again.
		if err != nil {
			a.cfg.Log.Warn("cannot read the data transfer of VPCs; will retry", "err", err)
			continue
		}

		// The first readings, up to the count in retired, are the final values of deleted VPC namespaces. They are
		// reported at once, and left out of the total.
		report, total := &agentpb.MeterReport{HostId: a.cfg.HostID}, uint64(0)
		for n, t := range all {
			report.Readings = append(report.Readings, &agentpb.MeterReport_Reading{VpcId: t.VPC, Generation: t.Generation, Bytes: t.Bytes})
			for _, bytes := range t.Bytes {
				if n >= retired {
					total += bytes
				}
			}
		}

		conn, due := a.controlConn.Load(), retired > 0 || total >= reported+reportMetersAt || (total != reported && time.Since(last) >= reportMetersEvery)
		if conn == nil || !due {
			continue
		}

		limited, cancel := context.WithTimeout(ctx, readMetersEvery)
		_, err = agentpb.NewControlClient(conn).Meter(limited, report)
		cancel()
		if err != nil {
			a.cfg.Log.Debug("cannot report data transfer; will retry", "host_id", a.cfg.HostID, "err", err)
			continue
		}

		a.cfg.Kernel.ForgetRetired(retired)
		reported, last = total, time.Now()
	}
}
