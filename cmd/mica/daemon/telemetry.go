package daemon

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/telemetry"
	"github.com/micacloud/mica/controlplane/services/logs"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

// The folders of telemetry in a server's data directory.
const (
	metricsDir   = "metrics"
	logEventsDir = "log-events"
)

// TelemetryChecks returns doctor's line for each store of telemetry that exists on this machine.
func TelemetryChecks(dataDir string) (checks []doctor.Check) {
	for _, name := range []string{metricsDir, logEventsDir} {
		if dir := filepath.Join(dataDir, name); exists(dir) {
			checks = append(checks, telemetryCheck("stored "+strings.ReplaceAll(name, "-", " "), dir))
		}
	}
	return checks
}

// telemetryCheck only warns, because the rest of Mica works without telemetry.
func telemetryCheck(name, dir string) doctor.Check {
	health, err := telemetry.ReadHealth(dir)
	problems, fixes := health.Failures, []string(nil)
	if len(problems) > 0 {
		fixes = append(fixes, "fix the cause, such as a lack of disk space or memory; Mica keeps retrying")
	}
	if n := len(health.Damaged); n > 0 {
		problems = append(problems, fmt.Sprintf("damaged data was set aside in %s (%d in all; the latest is %s)", health.DamagedDir, n, health.Damaged[n-1]))
		fixes = append(fixes, "check the disk, then move or delete "+health.DamagedDir+"; in a cluster, the data is copied again from the other servers")
	}
	if err != nil {
		problems = append(problems, err.Error())
	}
	if len(problems) == 0 {
		return doctor.Check{Name: name, Status: doctor.Pass, Detail: "no damage has been found"}
	}
	return doctor.Check{Name: name, Status: doctor.Warn, Detail: strings.Join(problems, "; "), Fix: strings.Join(fixes, "; ")}
}

// telemetryStores are a server's metrics and log events, and the writer that feeds both from log lines.
type telemetryStores struct {
	samples   *telemetry.Metrics
	logEvents *telemetry.Logs
	lines     *logs.Writer
}

// openTelemetry opens the stores. Log subscriptions deliver through targets.
func (s *serverProcess) openTelemetry(targets *eventbus.Targets) (telemetryStores, error) {
	remote, err := s.remoteWriter()
	if err != nil {
		return telemetryStores{}, err
	}
	retention := func(ctx context.Context) (func(string) int64, error) {
		v, err := s.node.Read(ctx)
		return func(stream string) int64 { return logs.Oldest(v, stream, v.Now().Add(-v.Clock().Excess())) }, err
	}
	samples := telemetry.OpenMetrics(filepath.Join(s.cfg.DataDir, metricsDir), s.log)
	samples.Remote, samples.Retention = remote, s.metricRetention
	logEvents := telemetry.OpenLogs(filepath.Join(s.cfg.DataDir, logEventsDir), s.log, retention)
	lines := &logs.Writer{Events: logEvents, Metrics: samples, Keys: s.keys, Post: targets.Post, Log: s.log}
	return telemetryStores{samples, logEvents, lines}, nil
}

// remoteWriter returns nil unless samples are also sent to the operator's remote store.
func (s *serverProcess) remoteWriter() (*telemetry.Remote, error) {
	address, err := settings.SecretText("remote-write", s.cfg.RemoteWrite)
	if err != nil || address == "" {
		return nil, err
	}
	return telemetry.NewRemote(address, s.log)
}

// mirror keeps a store in sync with the other servers' stores. The servers query each other at path.
func (s *serverProcess) mirror(ctx context.Context, path string, m *telemetry.Mirror) {
	if s.cluster == nil {
		s.bg.wg.Go(func() { m.Run(ctx, func() map[string]telemetry.Peer { return nil }) })
		return
	}
	s.cluster.HandleServers("POST "+path, adminapi.PeerHandler(m.Answer))
	peers := func() map[string]telemetry.Peer {
		out := map[string]telemetry.Peer{}
		if s.cfg.Witness { // it copies nothing, but the others copy the log events that hosts send while it leads
			return out
		}
		for id, ask := range s.cluster.Others() {
			out[id] = func(ctx context.Context, q telemetry.Question) (a telemetry.Answer, err error) {
				ctx, cancel := context.WithTimeout(ctx, time.Minute)
				defer cancel()
				err = ask(ctx, path, q, &a)
				return a, err
			}
		}
		return out
	}
	s.bg.wg.Go(func() { m.Run(ctx, peers) })
}
