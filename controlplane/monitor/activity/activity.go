// Package activity tells from an instance's metrics how busy it was. Idle stops and advice share its definition of idle.
package activity

import (
	"context"
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/metric"
	"github.com/micacloud/mica/controlplane/state/model"
)

const minutes = 5

// Step is the length of a Period.
const Step = minutes * time.Minute

// An instance is busy in a period if it reaches one of these values.
const (
	busyPercent = 5
	// busyVCPUs catches a single thread on a large instance, which stays below busyPercent.
	busyVCPUs = 0.5
	// busyBytes is above the traffic of NTP and DHCP, and is reached by steady typing over SSH.
	busyBytes = 100_000
)

// Period summarizes five minutes of an instance's metrics.
type Period struct {
	cpu, in, out, memory measure
}

// measure is the samples of one metric in a period.
type measure struct {
	metric.Sample
	minutes uint8 // a bit for each minute that has a sample
}

func (m measure) complete() bool { return m.minutes == 1<<minutes-1 }

// Measured reports whether each minute of the period has CPU and network metrics.
func (p Period) Measured() bool { return p.cpu.complete() && p.in.complete() && p.out.complete() }

// CPU returns the average CPU utilization in percent.
func (p Period) CPU() float64 { return p.cpu.Sum / max(p.cpu.Count, 1) }

// NetworkBytes returns the sum of received and sent bytes.
func (p Period) NetworkBytes() float64 { return p.in.Sum + p.out.Sum }

// Memory returns the highest memory utilization in percent, and whether the guest reported it in each minute.
func (p Period) Memory() (percent float64, measured bool) { return p.memory.Max, p.memory.complete() }

// Busy reports whether the samples show work, even if some are missing.
func (p Period) Busy(vCPUs int) bool {
	return p.CPU() >= busyPercent || p.CPU()/100*float64(vCPUs) >= busyVCPUs || p.NetworkBytes() >= busyBytes
}

// Idle reports whether the instance is known to have been idle. A period with missing metrics is never idle.
func (p Period) Idle(vCPUs int) bool { return p.Measured() && !p.Busy(vCPUs) }

// Reported returns the time up to which a healthy host's metrics have arrived.
func Reported(now time.Time) time.Time { return now.Add(-30 * time.Second).Truncate(time.Minute) }

// Read returns n consecutive periods. from must be a whole minute, and at most two weeks ago.
func Read(ctx context.Context, metrics metric.Reader, i *model.Instance, from time.Time, n int) ([]Period, error) {
	periods := make([]Period, n)
	for name, of := range map[string]func(*Period) *measure{
		"CPUUtilization":    func(p *Period) *measure { return &p.cpu },
		"NetworkIn":         func(p *Period) *measure { return &p.in },
		"NetworkOut":        func(p *Period) *measure { return &p.out },
		"MemoryUtilization": func(p *Period) *measure { return &p.memory },
	} {
		all, err := metrics.Read(ctx, i.Owned, metric.Named("AWS/EC2", name, "InstanceId", i.ID), from, from.Add(time.Duration(n)*Step))
		if err != nil {
			return nil, fmt.Errorf("read %s of %s: %w", name, i.ID, err)
		}
		for _, series := range all {
			for _, s := range series.Samples {
				if after := time.UnixMilli(s.At).Sub(from); after >= 0 && int(after/Step) < n {
					m := of(&periods[after/Step])
					m.Add(s)
					m.minutes |= 1 << (after % Step / time.Minute)
				}
			}
		}
	}
	return periods, nil
}
