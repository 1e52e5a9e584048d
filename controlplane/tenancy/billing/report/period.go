package report

import (
	"time"
)

// Day is the ledger's resolution. Days begin at midnight, UTC.
const Day = 24 * time.Hour

// MaxPeriods is the largest number of days or months in a report.
const MaxPeriods = 500

// Period is the time from Start, a midnight, up to but not including End.
type Period struct{ Start, End time.Time }

// DayOf returns the start of a time's day.
func DayOf(t time.Time) time.Time { return t.UTC().Truncate(Day) }

// MonthOf returns the calendar month that contains a time.
func MonthOf(t time.Time) Period {
	start := DayOf(t).AddDate(0, 0, 1-t.UTC().Day())
	return Period{start, start.AddDate(0, 1, 0)}
}

// Contains reports whether a time is in the period.
func (p Period) Contains(t time.Time) bool { return p.compare(t) == 0 }

func (p Period) compare(t time.Time) int {
	switch {
	case t.Before(p.Start):
		return 1
	case t.Before(p.End):
		return 0
	}
	return -1
}

// Within returns the part of the period that is in another.
func (p Period) Within(other Period) Period {
	if p.Start.Before(other.Start) {
		p.Start = other.Start
	}
	if p.End.After(other.End) {
		p.End = other.End
	}
	return p
}

// Split divides the period into days or calendar months. It returns false if there are more than MaxPeriods.
func (p Period) Split(daily bool) (parts []Period, ok bool) {
	for t := p.Start; t.Before(p.End); t = parts[len(parts)-1].End {
		if len(parts) == MaxPeriods {
			return nil, false
		}
		part := MonthOf(t)
		if daily {
			part = Period{t, t.Add(Day)}
		}
		parts = append(parts, part.Within(p))
	}
	return parts, true
}
