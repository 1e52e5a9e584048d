package advice

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/activity"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	// An instance is judged by the time since its latest start, because it may have had another type before.
	minHistory, maxHistory = day, 7 * day
	// idleShare of the periods must be idle. The rest allows for the boot and for daily updates.
	idleShare = 0.98
	// measuredShare of the periods must have metrics, or the peak may have been missed.
	measuredShare = 0.95
	// The peaks must stay below these percentages of a smaller type.
	maxCPU, maxMemory = 70, 80
)

// usage summarizes an instance's metrics.
type usage struct {
	periods, measured, idle, withMemory int
	peakCPU, peakMemory                 float64 // percent
	sumCPU, networkBytes                float64
}

func (u usage) share(periods int) float64 { return float64(periods) / float64(u.periods) }

func (u usage) span() time.Duration { return time.Duration(u.periods) * activity.Step }

func (u usage) spanText() string {
	if u.span() < 3*day {
		return fmt.Sprintf("the last %d hours", u.span()/time.Hour)
	}
	return fmt.Sprintf("the last %d days", u.span()/day)
}

// instances omits the members of scaling groups, which would be replaced, and Spot instances, which cannot change their type.
func (a *Advisor) instances(ctx context.Context, s survey, account string) (out []Item, err error) {
	if a.Metrics == nil {
		return nil, nil
	}
	for i := range store.InstancesByRunning.Prefix(s.r, store.Key(account, "")) {
		b := store.Boots.Get(s.r, model.BootID(i.ID, i.Epoch))
		if b == nil || s.now.Sub(i.LaunchTime) < minHistory || i.Spot.Request != "" || store.ScalingInstances.Get(s.r, i.ID) != nil {
			continue
		}
		u, err := a.usageOf(ctx, i, b, s.now)
		if err != nil {
			return nil, apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable",
				"Cannot compute advice, because the metrics of %s cannot be read. Try again later.", i.ID).Because(err.Error())
		}
		if item, ok := a.judge(s, i, Type{i.Type, b.VCPUs, b.MemoryMiB}, u); ok {
			out = append(out, item)
		}
	}
	return out, nil
}

func (s survey) monthly(t Type) float64 {
	return s.prices.Instance(t.Name, t.VCPUs, t.MemoryMiB) * model.HoursPerMonth
}

// judge returns the advice for an instance, if there is any.
func (a *Advisor) judge(s survey, i *model.Instance, current Type, u usage) (item Item, ok bool) {
	cost := s.monthly(current)
	for _, d := range i.Devices {
		cost += float64(d.Count) * s.prices.Monthly(model.UsageDevice, d.Class)
	}
	item = newItem(IdleInstance, i.Owned, i.ID, i.Tags, cost)
	item.Days = int((u.span() + day - 1) / day)
	if u.share(u.idle) >= idleShare {
		item.Action = "Stop the instance"
		item.Evidence = fmt.Sprintf("%s, idle for %d%% of %s: average CPU %.1f%%, %.1f MB of network traffic",
			i.Type, 100*u.idle/u.periods, u.spanText(), u.sumCPU/float64(u.periods), u.networkBytes/1e6)
		return item, true
	}
	if u.share(u.measured) < measuredShare {
		return item, false
	}
	best, knowsMemory := current, u.share(u.withMemory) >= measuredShare
	for _, t := range a.Smaller(s.r, i) {
		fitsCPU := t.VCPUs == current.VCPUs || u.peakCPU*float64(current.VCPUs) <= maxCPU*float64(t.VCPUs)
		fitsMemory := t.MemoryMiB == current.MemoryMiB ||
			(knowsMemory && u.peakMemory*float64(current.MemoryMiB) <= maxMemory*float64(t.MemoryMiB))
		if fitsCPU && fitsMemory && s.monthly(t) < s.monthly(best) {
			best = t
		}
	}
	memory := "memory not measured"
	if knowsMemory {
		memory = fmt.Sprintf("peak memory %.0f%%", u.peakMemory)
	}
	item.Kind, item.Action, item.Saving = OversizedInstance, "Change the type to "+best.Name, s.monthly(current)-s.monthly(best)
	item.Evidence = fmt.Sprintf("%s, in %s: peak CPU %.0f%%, %s", i.Type, u.spanText(), u.peakCPU, memory)
	return item, best != current
}

// usageOf returns the summary of an instance's metrics, from the cache if it has one.
func (a *Advisor) usageOf(ctx context.Context, i *model.Instance, b *model.Boot, now time.Time) (usage, error) {
	a.mu.Lock() // held during the read, so that many requests cannot overload the metrics engine
	defer a.mu.Unlock()
	if hour := now.Truncate(time.Hour); !hour.Equal(a.hour) {
		a.hour, a.usage = hour, map[string]usage{}
	}
	key := model.BootID(i.ID, i.Epoch) // b.ID would keep the whole row in memory
	if u, ok := a.usage[key]; ok {
		return u, nil
	}
	end := activity.Reported(now)
	u := usage{periods: int(min(end.Sub(i.LaunchTime), maxHistory) / activity.Step)}
	periods, err := activity.Read(ctx, a.Metrics, i, end.Add(-u.span()), u.periods)
	if err != nil {
		return u, err
	}
	for _, p := range periods {
		memory, withMemory := p.Memory()
		u.peakCPU, u.peakMemory = max(u.peakCPU, p.CPU()), max(u.peakMemory, memory)
		u.sumCPU, u.networkBytes = u.sumCPU+p.CPU(), u.networkBytes+p.NetworkBytes()
		if p.Measured() {
			u.measured++
		}
		if p.Idle(b.VCPUs) {
			u.idle++
		}
		if withMemory {
			u.withMemory++
		}
	}
	a.usage[key] = u
	return u, nil
}
