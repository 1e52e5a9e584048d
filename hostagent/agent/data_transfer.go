package agent

import (
	"context"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// Each report is a write to the replicated log, so small amounts wait.
const (
	readMetersEvery   = 30 * time.Second
	reportMetersEvery = 5 * time.Minute
	reportMetersAt    = 8 << 20 // bytes
)

// reportDataTransfer sends the meters' totals to the leader until ctx ends.
func (a *Agent) reportDataTransfer(ctx context.Context) {
	reported, last := uint64(0), time.Now()
	for a.cfg.Kernel != nil && backoff.Sleep(ctx, readMetersEvery) {
		all, retired, err := a.cfg.Kernel.Transfers()
		if err != nil { // the ledger would forget a meter that is missing for long, and then charge it again
			a.cfg.Log.Warn("cannot read the data transfer of VPCs; will retry", "err", err)
			continue
		}
		report, total := &agentpb.MeterReport{HostId: a.cfg.HostID}, uint64(0)
		for n, t := range all {
			report.Readings = append(report.Readings, &agentpb.MeterReport_Reading{VpcId: t.VPC, Generation: t.Generation, Bytes: t.Bytes})
			for _, bytes := range t.Bytes {
				if n >= retired {
					total += bytes
				}
			}
		}

		conn, due := a.control.Load(), retired > 0 || total >= reported+reportMetersAt || (total != reported && time.Since(last) >= reportMetersEvery)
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
