package cron

import (
	"fmt"
	"time"
	_ "time/tzdata" // every server must know every zone
)

// Zone returns the time zone with an IANA name. The empty name is UTC.
func Zone(name string) (*time.Location, error) {
	zone, err := time.LoadLocation(name)
	if err != nil || zone == time.Local {
		return nil, fmt.Errorf("%.64q is not a time zone such as Europe/Berlin", name)
	}
	return zone, nil
}

// Rate returns the interval of a rate expression, or zero.
func (s *Schedule) Rate() time.Duration { return s.rate }

// NextIn is Next for the clocks of a time zone, with each due time moved by a number of days. A time that daylight saving repeats is
// due once. A time that it skips is due as much later as the clocks were put forward.
func (s *Schedule) NextIn(zone *time.Location, days int, after time.Time) time.Time {
	if s.rate > 0 {
		return s.Next(after)
	}

	const longestShift = 2 * time.Hour
	from := relabel(after.In(zone), time.UTC).AddDate(0, 0, -days).Add(-longestShift)
	for due := s.Next(from); !due.IsZero(); due = s.Next(due) {
		clock := due.AddDate(0, 0, days)
		at := relabel(clock, zone)
		if at = at.Add(max(clock.Sub(relabel(at, time.UTC)), 0)); at.After(after) {
			return at.UTC()
		}
	}
	return time.Time{}
}

// relabel returns the moment at which the clocks of a zone show the date and time of t.
func relabel(t time.Time, zone *time.Location) time.Time {
	return time.Date(t.Year(), t.Month(), t.Day(), t.Hour(), t.Minute(), t.Second(), 0, zone)
}
