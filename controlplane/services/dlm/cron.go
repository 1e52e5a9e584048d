package dlm

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// cron is an expression such as cron(5 14 3 * ? *): minutes, hours, days of the month, months, days of the week and
// years, in UTC.
type cron struct {
	minutes, hours, months, years func(int) bool
	day                           func(time.Time) bool
}

var (
	monthNames = []string{"JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"}
	dayNames   = []string{"SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"}
)

func parseCron(s string) (*cron, error) {
	body, ok := strings.CutPrefix(s, "cron(")
	body, closed := strings.CutSuffix(body, ")")
	f := strings.Fields(body)
	if !ok || !closed || len(f) != 6 {
		return nil, fmt.Errorf("%.100q is not of the form cron(minutes hours day-of-month month day-of-week year)", s)
	}
	c := &cron{}
	for _, x := range []struct {
		to         *func(int) bool
		field      string
		from, most int
		names      []string
	}{{&c.minutes, f[0], 0, 59, nil}, {&c.hours, f[1], 0, 23, nil}, {&c.months, f[3], 1, 12, monthNames}, {&c.years, f[5], 1970, 2199, nil}} {
		set, err := numbers(x.field, x.from, x.most, x.names)
		if err != nil {
			return nil, err
		}
		*x.to = set
	}
	if (f[2] == "?") == (f[4] == "?") {
		return nil, fmt.Errorf("%.100q: either the day of the month or the day of the week is ?, and not both", s)
	}
	var err error
	if f[4] == "?" {
		c.day, err = dayOfMonth(f[2])
	} else {
		c.day, err = dayOfWeek(f[4])
	}
	return c, err
}

// numbers reads lists, ranges and steps of a field.
func numbers(field string, from, to int, names []string) (func(int) bool, error) {
	number := func(s string) (int, error) {
		if i := slices.Index(names, strings.ToUpper(s)); i >= 0 {
			return from + i, nil
		}
		n, err := strconv.Atoi(s)
		if err != nil || n < from || n > to {
			return 0, fmt.Errorf("%.20q in a cron expression is not between %d and %d", s, from, to)
		}
		return n, nil
	}
	all := map[int]bool{}
	for part := range strings.SplitSeq(field, ",") {
		span, by, steps := strings.Cut(part, "/")
		first, last := from, to
		var err error
		if low, high, ranged := strings.Cut(span, "-"); span != "*" {
			if first, err = number(low); err != nil {
				return nil, err
			}
			if ranged {
				if last, err = number(high); err != nil {
					return nil, err
				}
			} else if !steps {
				last = first
			}
		}
		step := 1
		if steps {
			if step, err = strconv.Atoi(by); err != nil || step < 1 {
				return nil, fmt.Errorf("%.20q in a cron expression is no step", by)
			}
		}
		if last < first {
			return nil, fmt.Errorf("%.20q in a cron expression ends before it begins", part)
		}
		for i := first; i <= last; i += step {
			all[i] = true
		}
	}
	return func(n int) bool { return all[n] }, nil
}

func daysIn(t time.Time) int {
	return time.Date(t.Year(), t.Month()+1, 0, 0, 0, 0, 0, time.UTC).Day()
}

// dayOfMonth reads numbers, L for the last day, and 15W for the weekday that is nearest to a day.
func dayOfMonth(field string) (func(time.Time) bool, error) {
	if field == "L" {
		return func(t time.Time) bool { return t.Day() == daysIn(t) }, nil
	}
	near, weekday := strings.CutSuffix(field, "W")
	if !weekday {
		set, err := numbers(field, 1, 31, nil)
		return func(t time.Time) bool { return set(t.Day()) }, err
	}
	day, err := strconv.Atoi(near)
	if err != nil || day < 1 || day > 31 {
		return nil, fmt.Errorf("%.20q in a cron expression is no day of a month", field)
	}
	return func(t time.Time) bool {
		last := daysIn(t)
		if day > last {
			return false
		}
		at := day
		switch time.Date(t.Year(), t.Month(), day, 0, 0, 0, 0, time.UTC).Weekday() {
		case time.Saturday:
			if at--; at == 0 {
				at = 3
			}
		case time.Sunday:
			if at++; at > last {
				at = last - 2
			}
		}
		return t.Day() == at
	}, nil
}

// dayOfWeek reads numbers from Sunday, 1, on, 6L for the last Friday of a month, and 6#3 for its third.
func dayOfWeek(field string) (func(time.Time) bool, error) {
	name, nth, numbered := strings.Cut(field, "#")
	name, last := strings.CutSuffix(name, "L")
	if field == "L" {
		name = "7"
	}
	set, err := numbers(name, 1, 7, dayNames)
	if err != nil || !numbered && !last {
		return func(t time.Time) bool { return set(int(t.Weekday()) + 1) }, err
	}
	if last {
		return func(t time.Time) bool { return set(int(t.Weekday())+1) && (field == "L" || t.Day()+7 > daysIn(t)) }, nil
	}
	n, err := strconv.Atoi(nth)
	if err != nil || n < 1 || n > 5 {
		return nil, fmt.Errorf("%.20q in a cron expression is no day of a week", field)
	}
	return func(t time.Time) bool { return set(int(t.Weekday())+1) && (t.Day()-1)/7+1 == n }, nil
}

// horizon is how far ahead a cron expression is looked up, in days: 29 February can be eight years away.
const horizon = 9 * 366

// next returns the first time after another; zero: there is none.
func (c *cron) next(after time.Time) time.Time {
	after = after.UTC()
	day := time.Date(after.Year(), after.Month(), after.Day(), 0, 0, 0, 0, time.UTC)
	for range horizon {
		if c.years(day.Year()) && c.months(int(day.Month())) && c.day(day) {
			for m := range 24 * 60 {
				if t := day.Add(time.Duration(m) * time.Minute); t.After(after) && c.hours(m/60) && c.minutes(m%60) {
					return t
				}
			}
		}
		day = day.AddDate(0, 0, 1)
	}
	return time.Time{}
}
