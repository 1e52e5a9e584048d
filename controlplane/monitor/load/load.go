// Package load keeps the latest measurements of hosts and guests in the leader's memory. Lists that show the present load of
// hundreds of machines read them here, without a query to the metric store. A new leader has them again within a minute.
package load

import (
	"maps"
	"sync"
	"time"
)

// Load is what a host or a guest uses now. A value that was not measured is nil.
type Load struct {
	// CPU is in percent of a host's processors, or of a guest's vCPUs.
	CPU *float64 `json:",omitempty"`
	// Memory is the percentage that is not available. A guest reports it through its balloon driver.
	Memory *float64 `json:",omitempty"`
	// IOWait is the percentage of time in which a host's processors were idle while they waited for a disk.
	IOWait *float64 `json:",omitempty"`

	// GuestResident and GuestSwapped are the bytes of a host's memory and swap that its guests use.
	GuestResident *float64 `json:",omitempty"`
	GuestSwapped  *float64 `json:",omitempty"`

	// The rest is in bytes per second.
	DiskRead   *float64 `json:",omitempty"`
	DiskWrite  *float64 `json:",omitempty"`
	NetworkIn  *float64 `json:",omitempty"`
	NetworkOut *float64 `json:",omitempty"`
}

// The periods whose bytes one measurement counts.
const (
	hostPeriod  = 10 * time.Second
	guestPeriod = time.Minute
)

// periodsKept is the number of periods for which a value counts as current, so one lost measurement leaves no gap.
const periodsKept = 3

// reading is the value of a metric, and when it arrived. The host's own timestamp is not used, because its clock may be wrong.
type reading struct {
	value   float64
	arrived time.Time
}

// resource is a host, or a guest on a host. A guest that migrates becomes another resource.
type resource struct{ host, id string }

// Latest has the latest value of each metric. Its zero value is ready for use, and a nil *Latest has no values.
type Latest struct {
	mu       sync.Mutex
	readings map[resource]map[string]reading
	swept    time.Time
}

// used has the metrics of which a Load consists.
var used = []string{
	"CPUUtilization", "MemoryUtilization", "IOWait", "NetworkIn", "NetworkOut",
	"DiskReadBytes", "DiskWriteBytes", "EBSReadBytes", "EBSWriteBytes", "GuestResidentBytes", "GuestSwappedBytes",
}

// Record keeps a host's measurement of itself or of an instance. values are by CloudWatch metric name.
func (l *Latest) Record(host, of string, values map[string]float64, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()

	l.sweep(now)
	key := resource{host, of}
	if l.readings[key] == nil {
		l.readings[key] = map[string]reading{}
	}

	for _, name := range used {
		// The comparisons also reject NaN and infinity, which JSON cannot encode.
		if value, ok := values[name]; ok && value >= 0 && value < 1e18 {
			l.readings[key][name] = reading{value, now}
		}
	}
}

// sweep forgets the resources that are no longer measured.
func (l *Latest) sweep(now time.Time) {
	if l.readings == nil {
		l.readings = map[resource]map[string]reading{}
	}
	if now.Sub(l.swept).Abs() < guestPeriod {
		return
	}

	l.swept = now
	maps.DeleteFunc(l.readings, func(_ resource, all map[string]reading) bool {
		maps.DeleteFunc(all, func(_ string, r reading) bool { return now.Sub(r.arrived) > periodsKept*guestPeriod })
		return len(all) == 0
	})
}

// OfHost returns a host's load, or nil if the host has not reported it recently.
func (l *Latest) OfHost(host string, now time.Time) *Load {
	return l.current(resource{host, host}, hostPeriod, now)
}

// OfGuest is like OfHost for an instance on a host.
func (l *Latest) OfGuest(host, instance string, now time.Time) *Load {
	return l.current(resource{host, instance}, guestPeriod, now)
}

func (l *Latest) current(of resource, period time.Duration, now time.Time) *Load {
	if l == nil {
		return nil
	}
	l.mu.Lock()
	defer l.mu.Unlock()

	sum := func(divisor float64, names ...string) *float64 {
		total, known := 0.0, false
		for _, name := range names {
			if r, ok := l.readings[of][name]; ok && now.Sub(r.arrived) <= periodsKept*period {
				total += r.value
				known = true
			}
		}
		if !known {
			return nil
		}
		return new(total / divisor)
	}

	seconds := period.Seconds()
	out := Load{
		CPU:           sum(1, "CPUUtilization"),
		Memory:        sum(1, "MemoryUtilization"),
		IOWait:        sum(1, "IOWait"),
		GuestResident: sum(1, "GuestResidentBytes"),
		GuestSwapped:  sum(1, "GuestSwappedBytes"),
		DiskRead:      sum(seconds, "DiskReadBytes", "EBSReadBytes"),
		DiskWrite:     sum(seconds, "DiskWriteBytes", "EBSWriteBytes"),
		NetworkIn:     sum(seconds, "NetworkIn"),
		NetworkOut:    sum(seconds, "NetworkOut"),
	}
	if out == (Load{}) {
		return nil
	}
	return &out
}
