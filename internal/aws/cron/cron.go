// Package cron parses AWS's schedule expressions, such as rate(5 minutes) and cron(0 12 * * ? *), and computes when
// they are due (EventBridge user guide, "Schedule patterns"). Times are UTC, except in NextIn.
package cron

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Schedule is a parsed expression.
type Schedule struct {
	rate time.Duration // zero for a cron expression

	minutes, hours, months, years []int // the values that match, in ascending order
	day                           func(time.Time) bool
}

// dialect has the forms that only some services accept.
type dialect struct {
	wrappedRanges bool // FRI-MON
	lastWeekday   bool // LW
	dayLists      bool // more than one day before L or #, as in MON,TUE#1
}

// Parse reads a rate or cron expression of EventBridge.
func Parse(text string) (*Schedule, error) {
	if fields, ok := arguments(text, "rate"); ok {
		return parseRate(fields)
	}
	if fields, ok := arguments(text, "cron"); ok {
		return dialect{wrappedRanges: true, lastWeekday: true}.parse(fields)
	}
	return nil, errors.New("the expression must be rate(VALUE UNIT) or " + cronForm)
}

// ParseSSM is like Parse, but a cron expression may begin with a field for seconds, which must be 0.
func ParseSSM(text string) (*Schedule, error) {
	if rest, ok := strings.CutPrefix(text, "cron(0 "); ok && len(strings.Fields(rest)) == 6 {
		text = "cron(" + rest
	}
	return Parse(text)
}

// ParseDLM reads a cron expression of Data Lifecycle Manager, which has no rates.
func ParseDLM(text string) (*Schedule, error) {
	fields, ok := arguments(text, "cron")
	if !ok {
		return nil, fmt.Errorf("%.100q is not of the form %s", text, cronForm)
	}
	return dialect{dayLists: true}.parse(fields)
}

const cronForm = "cron(MINUTES HOURS DAY-OF-MONTH MONTH DAY-OF-WEEK YEAR)"

// arguments returns the fields of name(...).
func arguments(text, name string) (fields []string, ok bool) {
	text, opened := strings.CutPrefix(text, name+"(")
	text, closed := strings.CutSuffix(text, ")")
	return strings.Fields(text), opened && closed
}

func parseRate(f []string) (*Schedule, error) {
	units := map[string]time.Duration{"minute": time.Minute, "hour": time.Hour, "day": 24 * time.Hour}
	if len(f) != 2 {
		return nil, errors.New("a rate needs a value and a unit, as in rate(5 minutes)")
	}
	n, err := strconv.Atoi(f[0])
	unit := units[strings.TrimSuffix(f[1], "s")]
	if err != nil || n < 1 || n > 1_000_000 || unit == 0 || (n == 1) == strings.HasSuffix(f[1], "s") {
		return nil, fmt.Errorf("rate(%s %s): use a positive number of minutes, hours or days, and the singular after 1", f[0], f[1])
	}
	return &Schedule{rate: time.Duration(n) * unit}, nil
}

var (
	monthNames = []string{"", "JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"}
	dayNames   = []string{"", "SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"}
)

func (d dialect) parse(f []string) (*Schedule, error) {
	if len(f) != 6 {
		return nil, fmt.Errorf("a cron expression must have six fields, not %d", len(f))
	}
	if (f[2] == "?") == (f[4] == "?") {
		return nil, errors.New("exactly one of day-of-month and day-of-week must be ?")
	}
	out := &Schedule{}
	var err error
	read := func(name, s string, from, to int, names []string) (all []int) {
		if err == nil {
			if all, err = d.values(s, from, to, names); err != nil {
				err = fmt.Errorf("%s %.40q: %w", name, s, err)
			}
		}
		return all
	}
	out.minutes = read("minutes", f[0], 0, 59, nil)
	out.hours = read("hours", f[1], 0, 23, nil)
	out.months = read("month", f[3], 1, 12, monthNames)
	out.years = read("year", f[5], 1970, 2199, nil)
	if err != nil {
		return nil, err
	}
	if f[4] == "?" {
		out.day, err = d.dayOfMonth(f[2])
	} else {
		out.day, err = d.dayOfWeek(f[4])
	}
	if err != nil {
		return nil, err
	}
	return out, nil
}

// values reads a field: *, lists, ranges and steps.
func (d dialect) values(s string, from, to int, names []string) (all []int, err error) {
	number := func(s string) (int, error) {
		if i := slices.Index(names, strings.ToUpper(s)); i > 0 {
			return i, nil
		}
		n, err := strconv.Atoi(s)
		if err != nil || n < from || n > to {
			return 0, fmt.Errorf("the value must be from %d to %d", from, to)
		}
		return n, nil
	}
	for part := range strings.SplitSeq(s, ",") {
		span, every, stepped := strings.Cut(part, "/")
		step := 1
		if stepped {
			if step, err = strconv.Atoi(every); err != nil || step < 1 {
				return nil, errors.New("a step must be a positive number")
			}
			step = min(step, to+1) // a larger step selects the same values, and could overflow
		}
		first, last := from, to
		if span != "*" {
			a, b, ranged := strings.Cut(span, "-")
			if first, err = number(a); err != nil {
				return nil, err
			}
			last = first
			if ranged {
				if last, err = number(b); err != nil {
					return nil, err
				}
			} else if stepped {
				last = to
			}
		}
		if last < first {
			if !d.wrappedRanges {
				return nil, errors.New("the range ends before it starts")
			}
			for n := first; n <= to; n += step {
				all = append(all, n)
			}
			first = from
		}
		for n := first; n <= last; n += step {
			all = append(all, n)
		}
	}
	slices.Sort(all)
	return slices.Compact(all), nil
}

func lastOf(t time.Time) int { return time.Date(t.Year(), t.Month()+1, 0, 0, 0, 0, 0, time.UTC).Day() }

// dayOfMonth reads a field that may also be L (the last day), LW (the last weekday) or 15W (the weekday nearest to the 15th).
func (d dialect) dayOfMonth(s string) (func(time.Time) bool, error) {
	if s == "L" {
		return func(t time.Time) bool { return t.Day() == lastOf(t) }, nil
	}
	if near, ok := strings.CutSuffix(s, "W"); ok {
		n, err := strconv.Atoi(near)
		if (near != "L" || !d.lastWeekday) && (err != nil || n < 1 || n > 31) {
			return nil, fmt.Errorf("day-of-month %.40q: W must follow a day, as in 15W", s)
		}
		return func(t time.Time) bool {
			day := n
			if near == "L" {
				day = lastOf(t)
			}
			return day <= lastOf(t) && t.Day() == weekday(t, day)
		}, nil
	}
	all, err := d.values(s, 1, 31, nil)
	if err != nil {
		return nil, fmt.Errorf("day-of-month %.40q: %w", s, err)
	}
	return func(t time.Time) bool { return slices.Contains(all, t.Day()) }, nil
}

// weekday returns the day from Monday to Friday that is nearest to a day, in the same month.
func weekday(t time.Time, day int) int {
	switch time.Date(t.Year(), t.Month(), day, 0, 0, 0, 0, time.UTC).Weekday() {
	case time.Saturday:
		if day == 1 {
			return 3
		}
		return day - 1
	case time.Sunday:
		if day == lastOf(t) {
			return day - 2
		}
		return day + 1
	}
	return day
}

// dayOfWeek reads a field in which 1 is Sunday. It may also be 6L (the last Friday) or 3#2 (the second Tuesday).
func (d dialect) dayOfWeek(s string) (func(time.Time) bool, error) {
	wrong := fmt.Errorf("day-of-week %.40q: use 1 to 7 or SUN to SAT, 6L for the last Friday, or 3#2 for the second Tuesday", s)
	name, nth, numbered := strings.Cut(s, "#")
	name, last := strings.CutSuffix(name, "L")
	if last && name == "" { // the last day of the week
		return func(t time.Time) bool { return t.Weekday() == time.Saturday }, nil
	}
	days, err := d.values(name, 1, 7, dayNames)
	if err != nil || (!d.dayLists && ((numbered && last) || ((numbered || last) && len(days) != 1))) {
		return nil, wrong
	}
	matches := func(t time.Time) bool { return slices.Contains(days, int(t.Weekday())+1) }
	switch n, err := strconv.Atoi(nth); {
	case last:
		return func(t time.Time) bool { return matches(t) && t.Day() > lastOf(t)-7 }, nil
	case !numbered:
		return matches, nil
	case err != nil || n < 1 || n > 5:
		return nil, wrong
	default:
		return func(t time.Time) bool { return matches(t) && (t.Day()-1)/7+1 == n }, nil
	}
}

// Next returns the first due time after a given time, or the zero time if there is none. A rate counts from the given time.
func (s *Schedule) Next(after time.Time) time.Time {
	after = after.UTC()
	if s.rate > 0 {
		return after.Add(s.rate)
	}
	day := time.Date(after.Year(), after.Month(), after.Day(), 0, 0, 0, 0, time.UTC)
	for day.Year() <= s.years[len(s.years)-1] {
		switch {
		case !slices.Contains(s.years, day.Year()):
			day = time.Date(day.Year()+1, 1, 1, 0, 0, 0, 0, time.UTC)
			continue
		case !slices.Contains(s.months, int(day.Month())):
			day = time.Date(day.Year(), day.Month()+1, 1, 0, 0, 0, 0, time.UTC)
			continue
		case s.day(day):
			for _, h := range s.hours {
				for _, m := range s.minutes {
					if t := day.Add(time.Duration(h)*time.Hour + time.Duration(m)*time.Minute); t.After(after) {
						return t
					}
				}
			}
		}
		day = day.AddDate(0, 0, 1)
	}
	return time.Time{}
}

// Every returns the first time after a given one in a series with a fixed interval. The series passes through offset
// after midnight UTC.
func Every(interval, offset time.Duration, after time.Time) time.Time {
	t := after.UTC().Truncate(24 * time.Hour).Add(offset - 24*time.Hour)
	for !t.After(after) {
		t = t.Add(interval)
	}
	return t
}
