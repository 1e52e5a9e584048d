package agent

import (
	"context"
	"iter"
	"maps"
	"math"
	"os"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/console"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	// measureEvery is how often CPU usage is measured. The other counters are more expensive for QEMU, and are read
	// once a minute.
	measureEvery = 10 * time.Second
	// maxUnsent is how many measurements are buffered while no server is available: one hour's worth for 200 guests.
	maxUnsent = 100_000
	maxBatch  = 5000 // the most measurements in one message
	// These limits are like maxUnsent and maxBatch, in bytes. They matter for large measurements, which carry console
	// output or network flow logs.
	maxUnsentBytes, maxBatchBytes = 64 << 20, 2 << 20
)

// meter turns cumulative counters into CloudWatch measurements, and buffers them until they are sent.
type meter struct {
	last   map[[2]string]reading // by resource and counter name
	unsent []*agentpb.Measurement

	startedAt time.Time                    // when this agent process began measuring
	consoles  map[string]*console.Follower // the read position in each console log, by instance ID
}

// reading is the value that a counter had at one time.
type reading struct {
	value uint64
	at    time.Time
}

// delta returns how much a resource's counter has grown since it was last read, and the time since that reading. known
// is false for a counter that is new or was reset.
func (m *meter) delta(resource, name string, value uint64) (by float64, in time.Duration, known bool) {
	last, known := m.last[[2]string{resource, name}]
	m.last[[2]string{resource, name}] = reading{value, time.Now()}
	return float64(value - last.value), time.Since(last.at), known && value >= last.value
}

// addDeltas adds the growth of each of a resource's counters to the entry with the same name in values.
func (m *meter) addDeltas(values map[string]float64, resource string, counters map[string]uint64) {
	for name, value := range counters {
		if by, _, known := m.delta(resource, name, value); known {
			values[name] += by
		}
	}
}

// setPercent sets values[name] to the growth of spent, a cumulative time counter, as a percentage of the time that was
// available to the vCPUs of guest b.
func (m *meter) setPercent(values map[string]float64, b *agentpb.Boot, name string, spent time.Duration) {
	if by, in, known := m.delta(b.InstanceId, name, uint64(spent)); known {
		values[name] = percent(by / float64(in) / float64(b.Vcpus))
	}
}

// percent converts a fraction to a percentage with two decimals. More digits would be noise, and noise compresses badly
// in storage.
func percent(share float64) float64 { return math.Round(min(max(share, 0), 1)*10000) / 100 }

// add buffers a resource's metric values for sending, unless there are none.
func (m *meter) add(resource string, at time.Time, values map[string]float64) {
	if len(values) > 0 {
		m.unsent = append(m.unsent, &agentpb.Measurement{Of: resource, AtUnixMilli: at.UnixMilli(), Values: values})
	}
}

// measurementQueue holds the measurements from other goroutines until they are sent.
type measurementQueue struct {
	mu  sync.Mutex
	all []*agentpb.Measurement
}

func (b *measurementQueue) put(m *agentpb.Measurement) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.all = append(b.all, m)
}

func (b *measurementQueue) take() (all []*agentpb.Measurement) {
	b.mu.Lock()
	defer b.mu.Unlock()
	all, b.all = b.all, nil
	return all
}

// measure measures the guests and the host, and sends the results to the servers, until ctx ends. A measurement's
// timestamp is the start of its period.
func (a *Agent) measure(ctx context.Context) {
	if a.cfg.SimLoad {
		a.simulateMetrics(ctx)
		return
	}

	h, ok := a.cfg.Hypervisor.(hypervisor.UsageMeter)
	if !ok || a.cfg.Kernel == nil || !a.cfg.GuestMetrics {
		return
	}

	m := &meter{last: map[[2]string]reading{}, startedAt: time.Now()}
	for minute := time.Now().Truncate(time.Minute); ; {
		began := time.Now().Truncate(measureEvery)
		if !backoff.Sleep(ctx, time.Until(began.Add(measureEvery))) {
			return
		}

		next := began.Add(measureEvery).Truncate(time.Minute)
		var boots []*agentpb.Boot
		a.assignments.Each("boot/", func(i *agentpb.Item) { boots = append(boots, i.GetBoot()) })
		for _, b := range boots {
			if a.reports.phase(b.InstanceId, b.Epoch) != boot.PhaseRunning {
				continue
			}
			ctx, cancel := context.WithTimeout(ctx, 2*time.Second)
			if used, err := h.CPUTime(ctx, b.InstanceId); err == nil { // a guest that cannot be measured has a gap
				values := map[string]float64{}
				m.setPercent(values, b, "CPUUtilization", used)
				m.add(b.InstanceId, began, values)
				if isNew := len(values) == 0; isNew || !next.Equal(minute) {
					a.measureMinute(ctx, h, m, b, minute, !isNew)
				}
			}
			cancel()
		}

		host := m.hostValues(os.DirFS("/"))
		if gauge, ok := h.(hypervisor.MemoryGauge); ok {
			memory := gauge.ReadMemory()
			host["GuestResidentBytes"] = float64(memory.ResidentKiB >> 10 << 20)
			host["GuestSwappedBytes"] = float64(memory.SwappedKiB >> 10 << 20)
		}
		m.add(a.cfg.HostID, began, host)

		minute = next
		a.readConsoles(m, boots)
		maps.DeleteFunc(m.last, func(_ [2]string, r reading) bool { return time.Since(r.at) > 3*time.Minute })
		m.unsent = append(m.unsent, a.queuedMeasurements.take()...)
		a.sendMeasurements(ctx, m)
	}
}

// readConsoles buffers the new console lines of those guests whose console output is copied to CloudWatch Logs.
func (a *Agent) readConsoles(m *meter, boots []*agentpb.Boot) {
	was := m.consoles
	m.consoles = map[string]*console.Follower{}
	for _, b := range boots {
		if !b.LogConsole {
			continue
		}

		path, f := a.executor.ConsoleLog(b.InstanceId), was[b.InstanceId]
		if f == nil {
			f = new(console.Follower)
			if was == nil && b.AcceptedUnixNano < m.startedAt.UnixNano() {
				f.SkipToEnd(path) // the previous agent process has sent the earlier lines
			}
		}

		m.consoles[b.InstanceId] = f
		if lines, _ := f.Lines(path); len(lines) > 0 { // a guest that has not started has no file
			m.unsent = append(m.unsent, &agentpb.Measurement{Of: b.InstanceId, AtUnixMilli: time.Now().UnixMilli(), Lines: lines})
		}
	}
}

// countFitting returns how many measurements from the start of a sequence fit within a count and a size in bytes. The
// first measurement always fits.
func countFitting(all iter.Seq2[int, *agentpb.Measurement], most, bytes int) (n int) {
	for _, m := range all {
		if bytes -= proto.Size(m); n == most || (n > 0 && bytes < 0) {
			break
		}
		n++
	}
	return n
}

// measureMinute reads a guest's network, memory and disk counters, and buffers the measurements for the given minute.
// If emit is false, it only remembers the counters, as the baseline for the next call.
func (a *Agent) measureMinute(ctx context.Context, h hypervisor.UsageMeter, m *meter, b *agentpb.Boot, minute time.Time, emit bool) {
	values := map[string]float64{}
	for _, i := range b.Interfaces {
		if t, err := a.cfg.Kernel.Traffic(i.VpcId, i.Id); err == nil {
			m.addDeltas(values, i.Id, map[string]uint64{"NetworkIn": t.BytesIn, "NetworkOut": t.BytesOut, "NetworkPacketsIn": t.PacketsIn, "NetworkPacketsOut": t.PacketsOut})
		}
	}

	u, _ := h.Usage(ctx, b.InstanceId) // unknown values are left out
	if u.Steal > 0 {
		m.setPercent(values, b, "CPUSteal", u.Steal)
	}
	if u.MemoryKiB > 0 && u.UsableKiB > 0 {
		values["MemoryUtilization"] = percent(1 - float64(u.UsableKiB)/float64(u.MemoryKiB))
	}

	counters := func(prefix string, d hypervisor.DiskUsage) map[string]uint64 {
		return map[string]uint64{prefix + "ReadOps": d.Reads, prefix + "ReadBytes": d.ReadBytes, prefix + "WriteOps": d.Writes, prefix + "WriteBytes": d.WriteBytes}
	}
	for _, volume := range assigned.VolumesOf(b) {
		if d, ok := u.Disks[boot.Serial(volume)]; ok {
			delete(u.Disks, boot.Serial(volume))
			own := map[string]float64{}
			m.addDeltas(values, volume, counters("EBS", d))
			m.addDeltas(own, volume, counters("Volume", d))
			if emit {
				m.add(volume, minute, own)
			}
		}
	}
	// The remaining disks are not volumes, but the instance's temporary local disks (instance store).
	for serial, d := range u.Disks {
		m.addDeltas(values, b.InstanceId+serial, counters("Disk", d))
	}

	if emit {
		maps.Copy(values, a.credits.Metrics(b))
		m.add(b.InstanceId, minute, values)
	}
}

// sendMeasurements sends the buffered measurements. It keeps those that it cannot send for the next attempt, and drops
// the oldest if the buffer is full. Sending always fails with servers of older releases.
func (a *Agent) sendMeasurements(ctx context.Context, m *meter) {
	ctx, cancel := context.WithTimeout(ctx, measureEvery/2)
	defer cancel()

	m.unsent = m.unsent[len(m.unsent)-countFitting(slices.Backward(m.unsent), maxUnsent, maxUnsentBytes):]
	for conn := a.controlConn.Load(); conn != nil && len(m.unsent) > 0; {
		n := countFitting(slices.All(m.unsent), maxBatch, maxBatchBytes)
		if _, err := agentpb.NewControlClient(conn).Measure(ctx, &agentpb.Measurements{HostId: a.cfg.HostID, Measurements: m.unsent[:n]}); err != nil {
			a.cfg.Log.Debug("cannot send metrics to a server; will retry", "host_id", a.cfg.HostID, "err", err)
			return
		}
		m.unsent = m.unsent[n:]
	}
}
