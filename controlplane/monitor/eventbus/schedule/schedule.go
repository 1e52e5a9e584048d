// Package schedule tells when EventBridge's schedules are due: rate(5 minutes) and
// cron(0 12 * * ? *) (EventBridge user guide, "Schedule patterns"). Times are UTC.
package schedule

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Schedule says when something is due.
type Schedule struct {
	rate time.Duration // or
	cron
}

// cron has, by field, the values that match.
type cron struct {
	minutes, hours, months, years []int
	day                           func(time.Time) bool
}

// Parse reads an expression.
func Parse(text string) (*Schedule, error) {
	inner, ok := strings.CutSuffix(text, ")")
	if rate, is := strings.CutPrefix(inner, "rate("); is && ok {
		return parseRate(strings.Fields(rate))
	}
	if fields, is := strings.CutPrefix(inner, "cron("); is && ok {
		return parseCron(strings.Fields(fields))
	}
	return nil, errors.New("rate(VALUE UNIT) or cron(MINUTES HOURS DAY-OF-MONTH MONTH DAY-OF-WEEK YEAR) is wanted")
}

func parseRate(f []string) (*Schedule, error) {
	units := map[string]time.Duration{"minute": time.Minute, "hour": time.Hour, "day": 24 * time.Hour}
	if len(f) != 2 {
		return nil, errors.New("rate wants a value and a unit: rate(5 minutes)")
	}
	n, err := strconv.Atoi(f[0])
	unit := units[strings.TrimSuffix(f[1], "s")]
	if err != nil || n < 1 || n > 1_000_000 || unit == 0 || (n == 1) == strings.HasSuffix(f[1], "s") {
		return nil, fmt.Errorf("rate(%s %s): a value from 1 on is wanted, and minutes, hours or days; of 1 it is minute, hour or day", f[0], f[1])
	}
	return &Schedule{rate: time.Duration(n) * unit}, nil
}

var (
	monthNames = []string{"", "JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"}
	dayNames   = []string{"", "SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT"}
)

func parseCron(f []string) (*Schedule, error) {
	if len(f) != 6 {
		return nil, fmt.Errorf("cron has six fields, and here are %d", len(f))
	}
	if (f[2] == "?") == (f[4] == "?") {
		return nil, errors.New("of day-of-month and day-of-week one must be ?, and the other not")
	}
	out := &Schedule{}
	var err error
	read := func(name, s string, from, to int, names []string) (all []int) {
		if err == nil {
			if all, err = values(s, from, to, names); err != nil {
				err = fmt.Errorf("%s %q: %w", name, s, err)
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
		out.day, err = dayOfMonth(f[2])
	} else {
		out.day, err = dayOfWeek(f[4])
	}
	if err != nil {
		return nil, err
	}
	return out, nil
}

// values reads a field: *, lists, ranges and steps.
func values(s string, from, to int, names []string) (all []int, err error) {
	number := func(s string) (int, error) {
		if i := slices.Index(names, strings.ToUpper(s)); i > 0 {
			return i, nil
		}
		n, err := strconv.Atoi(s)
		if err != nil || n < from || n > to {
			return 0, fmt.Errorf("%d to %d is wanted", from, to)
		}
		return n, nil
	}
	for part := range strings.SplitSeq(s, ",") {
		span, every, stepped := strings.Cut(part, "/")
		step := 1
		if stepped {
			if step, err = strconv.Atoi(every); err != nil || step < 1 {
				return nil, errors.New("a step is a number from 1 on")
			}
		}
		first, last := from, to
		if span != "*" {
			a, b, ranged := strings.Cut(span, "-")
			if first, err = number(a); err != nil {
				return nil, err
			}
			if last = first; ranged {
				if last, err = number(b); err != nil {
					return nil, err
				}
			} else if stepped {
				last = to
			}
		}
		if last < first { // FRI-MON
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

// dayOfMonth reads a field that may have L, LW and 15W besides.
func dayOfMonth(s string) (func(time.Time) bool, error) {
	if s == "L" {
		return func(t time.Time) bool { return t.Day() == lastOf(t) }, nil
	}
	if near, ok := strings.CutSuffix(s, "W"); ok {
		n, err := strconv.Atoi(near)
		if near != "L" && (err != nil || n < 1 || n > 31) {
			return nil, fmt.Errorf("day-of-month %q: a day and W is wanted, such as 15W", s)
		}
		return func(t time.Time) bool {
			day := n
			if near == "L" {
				day = lastOf(t)
			}
			return day <= lastOf(t) && t.Day() == weekday(t, day)
		}, nil
	}
	all, err := values(s, 1, 31, nil)
	if err != nil {
		return nil, fmt.Errorf("day-of-month %q: %w", s, err)
	}
	return func(t time.Time) bool { return slices.Contains(all, t.Day()) }, nil
}

// weekday is the day from Monday to Friday that is next to a day, in the same month.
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

// dayOfWeek reads a field in which 1 is Sunday, and that may have 6L and 3#2 besides.
func dayOfWeek(s string) (func(time.Time) bool, error) {
	wrong := fmt.Errorf("day-of-week %q: 1 to 7 or SUN to SAT is wanted, 6L for the last Friday, 3#2 for the second Tuesday", s)
	is := func(t time.Time, day int) bool { return int(t.Weekday())+1 == day }
	name, nth, numbered := strings.Cut(s, "#")
	name, last := strings.CutSuffix(name, "L")
	if last && name == "" { // the last day of the week
		return func(t time.Time) bool { return is(t, 7) }, nil
	}
	if numbered || last {
		all, err := values(name, 1, 7, dayNames)
		n, bad := strconv.Atoi(nth)
		if err != nil || len(all) != 1 || numbered && (last || bad != nil || n < 1 || n > 5) {
			return nil, wrong
		}
		return func(t time.Time) bool {
			return is(t, all[0]) && (last && t.Day() > lastOf(t)-7 || numbered && (t.Day()-1)/7+1 == n)
		}, nil
	}
	all, err := values(s, 1, 7, dayNames)
	if err != nil {
		return nil, wrong
	}
	return func(t time.Time) bool { return slices.Contains(all, int(t.Weekday())+1) }, nil
}

// Next returns the first time after another at which it is due; zero is never. Of a rate that is as
// long after it as the rate says.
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
