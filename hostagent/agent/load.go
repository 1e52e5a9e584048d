package agent

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

const (
	sampleEvery = 10 * time.Second // how often the host's load is measured
	maxSamples  = 361              // one hour, the longest period that the servers ask for when they rebalance guests
	// guestAverageWindow is the time constant of the exponential moving average of each guest's load.
	guestAverageWindow = 2 * time.Minute
)

// loadHistory is the host's recent CPU and memory load. It is kept on the host, so that it adds no entries to the
// servers' Raft log, and a newly elected leader can read all of it.
type loadHistory struct {
	mu      sync.Mutex
	last    hypervisor.LoadCounters // the cumulative counters of the last reading
	readAt  time.Time               // when last was read; zero before the first reading
	samples []loadSample            // oldest first
	guests  map[string]guestLoad    // the moving averages, by instance ID
	err     error                   // the error of the last reading
}

// loadSample is the host's load between two readings.
type loadSample struct {
	length      time.Duration // the time between the readings
	cpu, memory float32       // utilization, in percent
}

// guestLoad is how many CPUs a guest keeps busy on average, and how many of its threads wait for a CPU.
type guestLoad struct{ busy, waiting float64 }

// add records a reading. An error discards the history, because samples must not have gaps.
func (h *loadHistory) add(c hypervisor.LoadCounters, err error, now time.Time) {
	h.mu.Lock()
	defer h.mu.Unlock()

	last, length, first := h.last, now.Sub(h.readAt), h.readAt.IsZero()
	h.last, h.readAt, h.err = c, now, err
	if err != nil {
		h.readAt, h.samples, h.guests = time.Time{}, nil, nil
		return
	}

	// Idle includes the kernel's iowait counter, which can decrease.
	busy, idle := max(c.Busy-last.Busy, 0), max(c.Idle-last.Idle, 0)
	if first || length <= 0 || busy+idle == 0 {
		return
	}

	if len(h.samples) == maxSamples {
		h.samples = slices.Delete(h.samples, 0, 1)
	}
	h.samples = append(h.samples, loadSample{
		length: length, cpu: float32(percent(float64(busy) / float64(busy+idle))),
		memory: float32(percent(1 - float64(c.AvailableKiB)/float64(c.MemoryKiB))),
	})

	// Update each guest's moving average.
	weight := 1 - math.Exp(-float64(length)/float64(guestAverageWindow))
	guests := make(map[string]guestLoad, len(c.Guests))
	for id, g := range c.Guests {
		was, known := last.Guests[id]
		if !known || g.Busy < was.Busy { // the guest's process is new, so there is no earlier reading
			continue
		}
		load := guestLoad{float64(g.Busy-was.Busy) / float64(length), float64(max(g.Waiting-was.Waiting, 0)) / float64(length)}
		if old, ok := h.guests[id]; ok {
			load = guestLoad{old.busy + weight*(load.busy-old.busy), old.waiting + weight*(load.waiting-old.waiting)}
		}
		guests[id] = load
	}
	h.guests = guests
}

// report returns the fewest recent samples that cover a period, or all samples if they cover less.
func (h *loadHistory) report(period time.Duration) (*agentpb.HostLoad, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.err != nil {
		return nil, fmt.Errorf("cannot measure the host's load: %w", h.err)
	}

	out := &agentpb.HostLoad{Cpus: int32(h.last.CPUs), MemoryMib: h.last.MemoryKiB >> 10}
	from := len(h.samples)
	for covered := time.Duration(0); from > 0 && covered < period; covered += h.samples[from].length {
		from--
	}

	for _, s := range h.samples[from:] {
		out.Samples = append(out.Samples, &agentpb.HostLoad_Sample{
			LengthMs: (s.length + time.Millisecond - 1).Milliseconds(), CpuPercent: float64(s.cpu), MemoryPercent: float64(s.memory),
		})
	}
	for _, id := range slices.Sorted(maps.Keys(h.guests)) {
		out.Guests = append(out.Guests, &agentpb.HostLoad_Guest{
			InstanceId: id, Cpus: h.guests[id].busy, WaitingCpus: h.guests[id].waiting, MemoryMib: h.last.Guests[id].ResidentKiB >> 10,
		})
	}
	return out, nil
}

// sampleLoad measures the host until ctx ends.
func (a *Agent) sampleLoad(ctx context.Context) {
	gauge, ok := a.cfg.Hypervisor.(hypervisor.LoadGauge)
	if !ok && a.cfg.Kernel == nil {
		gauge = &simulatedGauge{a: a, at: time.Now()}
	} else if !ok {
		a.load.add(hypervisor.LoadCounters{}, errors.ErrUnsupported, time.Now())
		return
	}

	tick := time.NewTicker(sampleEvery)
	defer tick.Stop()
	for {
		counters, err := gauge.ReadLoad()
		a.load.add(counters, err, time.Now())
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// readLoad answers a server's request for the host's recent load with an encoded agentpb.HostLoad.
func (a *Agent) readLoad(c *agentpb.ReadLoad) ([]byte, error) {
	load, err := a.load.report(time.Duration(c.PeriodMs) * time.Millisecond)
	if err != nil {
		return nil, err
	}
	return proto.Marshal(load)
}

// simulatedLoadPrefix begins the user data of a simulated guest that pretends to be busy: "#mica-sim-load cpu=90
// memory=50" uses 90% of its vCPUs and 50% of its memory. Other simulated guests use nothing.
const simulatedLoadPrefix = "#mica-sim-load"

// simulatedGauge computes the load of a simulated host as the sum of its running guests' loads.
type simulatedGauge struct {
	a    *Agent
	at   time.Time               // when last was computed
	last hypervisor.LoadCounters // the previous result, to which the next reading adds
}

// ReadLoad returns the simulated counters, advanced by the time since the last call.
func (s *simulatedGauge) ReadLoad() (hypervisor.LoadCounters, error) {
	var boots []*agentpb.Boot
	s.a.assignments.Each("boot/", func(i *agentpb.Item) {
		if bytes.HasPrefix(i.GetBoot().GetMetadata().GetUserData(), []byte(simulatedLoadPrefix)) {
			boots = append(boots, i.GetBoot())
		}
	})

	cfg, length, busy := &s.a.cfg, time.Since(s.at), time.Duration(0)
	out := hypervisor.LoadCounters{CPUs: cfg.VCPUs, MemoryKiB: max(cfg.MemoryMiB<<10, 1), Guests: map[string]hypervisor.GuestCounters{}}
	out.AvailableKiB = out.MemoryKiB
	for _, b := range boots {
		if s.a.reports.phase(b.InstanceId, b.Epoch) != boot.PhaseRunning {
			continue
		}
		var cpu, memory int64
		_, _ = fmt.Sscanf(string(b.Metadata.UserData), simulatedLoadPrefix+" cpu=%d memory=%d", &cpu, &memory) // a missing value is 0
		used, resident := length*time.Duration(b.Vcpus)*time.Duration(min(max(cpu, 0), 100))/100, b.MemoryMib<<10*min(max(memory, 0), 100)/100
		out.Guests[b.InstanceId] = hypervisor.GuestCounters{Busy: s.last.Guests[b.InstanceId].Busy + used, ResidentKiB: resident}
		busy, out.AvailableKiB = busy+used, max(out.AvailableKiB-resident, 0)
	}

	all := length * time.Duration(cfg.VCPUs)
	out.Busy, out.Idle = s.last.Busy+min(busy, all), s.last.Idle+max(all-busy, 0)
	s.last, s.at = out, s.at.Add(length)
	return out, nil
}
