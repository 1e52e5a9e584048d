package agent

import (
	"context"
	"fmt"
	"hash/fnv"
	"math"
	"time"

	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/proto/agentpb"
)

// simulateMetrics is measure for a simulated host. It sends invented values, so that a simulated cloud has charts.
func (a *Agent) simulateMetrics(ctx context.Context) {
	m := new(meter)
	reported := map[string]bool{}
	for {
		began := time.Now().Truncate(measureEvery)
		ended := began.Add(measureEvery)
		if !backoff.Sleep(ctx, time.Until(ended)) {
			return
		}

		var boots []*agentpb.Boot
		a.assignments.Each("boot/", func(i *agentpb.Item) { boots = append(boots, i.GetBoot()) })

		host := idleHostUsage(&a.cfg, began)
		running := map[string]bool{}
		for _, b := range boots {
			if a.reports.phase(b.InstanceId, b.Epoch) != boot.PhaseRunning {
				continue
			}
			guest := guestUsage(b, began)
			host.add(guest)
			running[b.InstanceId] = true

			m.add(b.InstanceId, began, map[string]float64{"CPUUtilization": percent(guest.cpus / float64(b.Vcpus))})
			if !reported[b.InstanceId] || ended.Second() == 0 {
				values := guest.values("EBS", time.Minute, b.MemoryMib)
				m.add(b.InstanceId, began.Truncate(time.Minute), values)
			}
		}
		reported = running

		values := host.values("Disk", measureEvery, a.cfg.MemoryMiB)
		values["CPUUtilization"] = percent(host.cpus / float64(a.cfg.VCPUs))
		values["GuestResidentBytes"] = math.Round(host.memoryMiB-idleHostUsage(&a.cfg, began).memoryMiB) * (1 << 20)
		values["GuestSwappedBytes"] = 0
		values["IOWait"] = percent(min((host.read+host.written)/simulatedDiskSpeed, 1) / 4)
		m.add(a.cfg.HostID, began, values)
		a.sendMeasurements(ctx, m)
	}
}

// simulatedSpace invents the size and the free space of a host's disk, in MiB. Larger guests use more of it.
func (a *Agent) simulatedSpace() (size, free int64) {
	size = 32 * a.cfg.MemoryMiB
	free = size * 9 / 10
	a.assignments.Each("boot/", func(i *agentpb.Item) { free -= 16 * i.GetBoot().MemoryMib })
	return size, max(free, size/4)
}

// simulatedDiskSpeed is the bytes per second at which a simulated host's disk is fully used.
const simulatedDiskSpeed = 400e6

// simulatedUsage is the load of a simulated guest or host.
type simulatedUsage struct {
	cpus, memoryMiB float64
	// The rest is in bytes per second.
	read, written, received, sent float64
}

func (u *simulatedUsage) add(other simulatedUsage) {
	u.cpus += other.cpus
	u.memoryMiB += other.memoryMiB
	u.read += other.read
	u.written += other.written
	u.received += other.received
	u.sent += other.sent
}

// values returns the memory, disk and network metrics of a period. disk is the prefix of the disk metrics.
func (u *simulatedUsage) values(disk string, period time.Duration, memoryMiB int64) map[string]float64 {
	seconds := period.Seconds()
	return map[string]float64{
		"MemoryUtilization": percent(u.memoryMiB / float64(memoryMiB)),
		disk + "ReadBytes":  math.Round(u.read * seconds),
		disk + "WriteBytes": math.Round(u.written * seconds),
		"NetworkIn":         math.Round(u.received * seconds),
		"NetworkOut":        math.Round(u.sent * seconds),
	}
}

// guestUsage depends only on the instance and the time, so a guest's curves continue after a migration. User data that begins
// with simulatedLoadPrefix fixes the CPU and the memory, as it does for rebalancing.
func guestUsage(b *agentpb.Boot, at time.Time) simulatedUsage {
	id := b.InstanceId

	// Most guests are nearly idle, and a few are busy.
	activity := (0.06 + 0.8*math.Pow(trait(id, "activity"), 3)) * wave(id, "activity", at)
	cpu := 100 * activity
	memory := (25 + 50*trait(id, "memory")) * (0.9 + 0.1*wave(id, "memory", at))
	_, _ = fmt.Sscanf(string(b.GetMetadata().GetUserData()), simulatedLoadPrefix+" cpu=%f memory=%f", &cpu, &memory) // optional

	rate := func(name string, most float64) float64 { return most * activity * trait(id, name) * wave(id, name, at) }
	return simulatedUsage{
		cpus:      float64(b.Vcpus) * percent(cpu/100) / 100,
		memoryMiB: float64(b.MemoryMib) * percent(memory/100) / 100,
		read:      rate("read", 30e6),
		written:   rate("written", 18e6),
		received:  rate("received", 8e6),
		sent:      rate("sent", 14e6),
	}
}

// idleHostUsage is what a host uses without its guests.
func idleHostUsage(c *Config, at time.Time) simulatedUsage {
	activity := wave(c.HostID, "activity", at)
	return simulatedUsage{
		cpus:      0.01 * float64(c.VCPUs) * activity,
		memoryMiB: 0.03 * float64(c.MemoryMiB),
		written:   200e3 * activity,
		received:  20e3 * activity,
		sent:      30e3 * activity,
	}
}

// trait returns a number from 0 to 1 that is constant for a resource and a name.
func trait(id, name string) float64 {
	h := fnv.New64a()
	fmt.Fprint(h, name, id)
	return float64(h.Sum64()%10007) / 10007
}

// wave returns a smooth factor from 0.25 to 1.75. Its periods are no multiples of each other, so a chart shows no repetition.
func wave(id, name string, at time.Time) float64 {
	factor := 1.0
	for _, part := range []struct{ seconds, height float64 }{{86400, 0.25}, {2833, 0.25}, {691, 0.15}, {211, 0.1}} {
		phase := trait(id, fmt.Sprint(name, part.seconds))
		factor += part.height * math.Sin(2*math.Pi*(float64(at.Unix())/part.seconds+phase))
	}
	return factor
}
