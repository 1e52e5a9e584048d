package agent

import (
	"context"
	"time"

	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// A meter is a counter of the bytes that a VPC has transferred. The servers write each report of the meters to their
// replicated log, so reports are kept rare.
const (
	readMetersEvery   = 30 * time.Second // how often the meters are read
	reportMetersEvery = 5 * time.Minute  // the longest time that any traffic stays unreported
	reportAfterBytes  = 8 << 20          // this much new traffic is reported at once
)

// reportDataTransfer sends the byte counters (meters) of this host's VPCs to the leader until ctx ends. The servers
// compute data transfer charges from them.
func (a *Agent) reportDataTransfer(ctx context.Context) {
	reported, last := uint64(0), time.Now()
	for a.cfg.Kernel != nil && backoff.Sleep(ctx, readMetersEvery) {
		all, retired, err := a.cfg.Kernel.Transfers()
		// Skip the whole report if any meter cannot be read. The servers forget a meter that is missing from reports
		// for long, and would charge all its bytes again when it reappears.
		if err != nil {
			a.cfg.Log.Warn("cannot read the data transfer of VPCs; will retry", "err", err)
			continue
		}

		// all[:retired] are the final readings of VPCs whose network namespace on this host was deleted. They make the
		// report due at once, and are left out of the total.
		report, total := &agentpb.MeterReport{HostId: a.cfg.HostID}, uint64(0)
		for n, t := range all {
			report.Readings = append(report.Readings, &agentpb.MeterReport_Reading{VpcId: t.VPC, Generation: t.Generation, Bytes: t.Bytes})
			for _, bytes := range t.Bytes {
				if n >= retired {
					total += bytes
				}
			}
		}

		conn, due := a.controlConn.Load(), retired > 0 || total >= reported+reportAfterBytes || (total != reported && time.Since(last) >= reportMetersEvery)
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

		a.cfg.Kernel.ForgetFinalReadings(retired)
		reported, last = total, time.Now()
	}
}
