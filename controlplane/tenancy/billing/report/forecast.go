package report

import (
	"math"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// sampleDays is a week, so that every weekday has the same weight.
const sampleDays = 7

// Trend is the expected usage of a future day.
type Trend struct {
	Daily     float64
	Deviation float64 // the standard deviation of a day
	Unit      string  // as in Sum
}

// Trend returns the mean of the last seven complete days, without upfront fees. An account with a shorter history
// fills the missing days with the rate of its current resources, so it has a forecast from its first launch on.
func (s Scope) Trend(m Metric) Trend {
	today := DayOf(s.Now)
	var samples [sampleDays]float64 // from yesterday backwards
	var all Sum
	for i := range s.Accounts {
		account := s
		account.Accounts = s.Accounts[i : i+1]
		var byAge [2*sampleDays + 1]Sum // the earlier week only shows whether the account was in use
		oldest := 0
		for item := range account.Items(Period{today.Add(-2 * sampleDays * Day), today.Add(Day)}) {
			if item.Kind != model.UsageUpfront {
				age := int(today.Sub(item.Day) / Day)
				byAge[age].Add(item.UsageLine)
				all.Add(item.UsageLine)
				oldest = max(oldest, age)
			}
		}
		current := sync.OnceValue(func() float64 { return account.currentRate(m) })
		for age := 1; age <= sampleDays; age++ {
			if age < oldest { // the oldest day is incomplete
				samples[age-1] += m.Of(byAge[age])
			} else {
				samples[age-1] += current()
			}
		}
	}
	var mean, variance float64
	for _, sample := range samples {
		mean += sample / sampleDays
	}
	for _, sample := range samples {
		variance += (sample - mean) * (sample - mean) / (sampleDays - 1)
	}
	return Trend{max(mean, 0), math.Sqrt(variance), all.Unit}
}

// currentRate returns what the existing resources use in a day.
func (s Scope) currentRate(m Metric) float64 {
	days := Period{DayOf(s.Now), DayOf(s.Now).Add(2 * Day)}
	soon := s
	soon.Now = s.Now.Add(time.Minute)
	return (m.Of(soon.Total(days)) - m.Of(s.Total(days))) * Day.Minutes()
}

// remainingDays returns how much of a period is in the future.
func remainingDays(p Period, now time.Time) float64 {
	p = p.Within(Period{now, p.End})
	return max(p.End.Sub(p.Start).Hours()/24, 0)
}

// Remaining returns the expected usage in the part of a period that is after now.
func (t Trend) Remaining(p Period, now time.Time) float64 { return t.Daily * remainingDays(p, now) }

// Margin returns half the width of a prediction interval around Remaining. The confidence is between 0 and 1.
func (t Trend) Margin(p Period, now time.Time, confidence float64) float64 {
	days := remainingDays(p, now)
	// The days vary independently, but the error of the mean affects all of them alike.
	return math.Sqrt2 * math.Erfinv(confidence) * t.Deviation * math.Sqrt(days+days*days/sampleDays)
}
