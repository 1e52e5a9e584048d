package dispatch

import (
	"context"
	"math"
	"strings"
	"time"
	"unicode"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

// Measure implements agentpb.ControlServer. It stores the metrics and log lines that a host has collected.
func (s *Server) Measure(ctx context.Context, in *agentpb.Measurements) (*agentpb.MeasureReply, error) {
	if err := s.authenticateHost(ctx, in.GetHostId()); err != nil {
		return nil, err
	}
	if s.Metrics == nil {
		return nil, status.Error(codes.Unimplemented, "this server does not store metrics")
	}

	var out []metric.Series
	v := s.DB.Stale()
	for _, m := range in.Measurements {
		at := time.UnixMilli(m.AtUnixMilli)
		if age := time.Since(at); age > metric.MaxAge || age < -metric.MaxAhead {
			continue
		}

		if len(m.Lines) > 0 {
			// Only log the error, because the host's retry would duplicate the lines already written.
			if err := s.writeLogLines(ctx, v, in.HostId, m); err != nil {
				s.Log.Warn("dropped log events for a log group", "host_id", in.HostId, "of", m.Of, "err", err)
			}
			continue
		}

		owner, metrics := metricsFor(v, in.HostId, m)
		if len(metrics) > 0 && store.Instances.Get(v, m.Of) != nil {
			s.Loads.Record(in.HostId, m.Of, m.Values, v.Now())
		}
		if h := store.Hosts.Get(v, in.HostId); h != nil && m.Of == h.ID {
			s.Loads.Record(h.ID, h.ID, m.Values, v.Now())

			// A cloud without instances stores no history, so its servers need not start their metrics database.
			if store.Instances.Len(v) == 0 {
				continue
			}
			owner, metrics = model.Owned{Account: s.OperatorAccount, Region: h.Region}, []model.Metric{metric.Named("Mica/Hosts", "", "HostId", h.ID)}
		}

		for name, value := range m.Values {
			if math.IsNaN(value) || math.IsInf(value, 0) || strings.ContainsFunc(name, unicode.IsControl) {
				continue
			}
			for _, of := range metrics {
				of.Name = name
				out = append(out, metric.Series{Owner: owner, Metric: of, Unit: unitOf(name), Source: m.Of, Samples: []metric.Sample{metric.One(at, value)}})
			}
		}
	}

	if len(out) == 0 {
		return &agentpb.MeasureReply{}, nil
	}
	return &agentpb.MeasureReply{}, s.Metrics.Put(out)
}

// writeLogLines writes a guest's console output or flow log lines to their CloudWatch Logs group. It drops the lines
// unless v shows that the guest is on the sending host.
func (s *Server) writeLogLines(ctx context.Context, v store.View, host string, m *agentpb.Measurement) error {
	i, group, stream := store.Instances.Get(v, m.Of), model.ConsoleGroup, m.Of
	if m.FlowLog != "" {
		f, n := store.FlowLogs.Get(v, m.FlowLog), store.Interfaces.Get(v, m.Of)
		if f == nil || n == nil || f.Owned != n.Owned {
			return nil
		}
		i, group, stream = store.Instances.Get(v, n.Instance), f.LogGroup, n.ID+"-"+strings.ToLower(f.Traffic)
	}

	if vpnNodeOf(v, m) != nil {
		return s.writeVPNLogLines(ctx, v, host, m, group, stream)
	}

	if i == nil || s.AppendLogEvents == nil {
		return nil
	}
	if b := lifecycle.Boot(v, i); b == nil || b.Host != host {
		return nil
	}
	return s.AppendLogEvents(ctx, s.DB, i.Owned, group, stream, logEvents(m))
}

// logEvents converts the log lines in m to events, which all get m's time.
func logEvents(m *agentpb.Measurement) []model.LogEvent {
	lines := make([]model.LogEvent, len(m.Lines))
	for n, text := range m.Lines {
		lines[n] = model.LogEvent{At: m.AtUnixMilli, Message: text}
	}
	return lines
}

// metricsFor returns the account and region of the resource that m measures, and the CloudWatch namespaces and
// dimensions under which m's values are stored. It returns no metrics unless v shows that the resource is on the
// sending host.
func metricsFor(v store.View, host string, m *agentpb.Measurement) (owner model.Owned, metrics []model.Metric) {
	if i := store.Instances.Get(v, m.Of); i != nil {
		if b := lifecycle.Boot(v, i); b == nil || b.Host != host {
			return owner, nil
		}

		metrics = append(metrics, metric.Named("AWS/EC2", "", "InstanceId", i.ID))
		if in := store.ScalingInstances.Get(v, i.ID); in != nil && in.State == model.MemberInService {
			// A booting guest's high load would distort its Auto Scaling group's metrics, so it counts only after the
			// group's warmup period.
			if g := store.ScalingGroups.Get(v, in.Group); m.AtUnixMilli >= in.Since.UnixMilli()+1000*g.Warmup {
				metrics = append(metrics, metric.Named("AWS/EC2", "", "AutoScalingGroupName", g.Name))
			}
		}
		return i.Owned, metrics
	}

	if volume := store.Volumes.Get(v, m.Of); volume != nil && volume.Host == host {
		return volume.Owned, []model.Metric{metric.Named("AWS/EBS", "", "VolumeId", volume.ID)}
	}
	if n := store.BalancerNodes.Get(v, m.Of); n != nil && n.Host == host {
		return n.Owned, balancerMetrics(n.Balancer, m.TargetGroup)
	}
	return owner, nil
}

// unitOf returns the CloudWatch unit of the metric with a name.
func unitOf(name string) string {
	switch {
	case name == "TargetResponseTime":
		return "Seconds"
	case strings.HasSuffix(name, "Utilization"), name == "CPUSteal", name == "IOWait":
		return "Percent"
	case strings.HasSuffix(name, "Bytes"), name == "NetworkIn", name == "NetworkOut":
		return "Bytes"
	}
	return "Count"
}
