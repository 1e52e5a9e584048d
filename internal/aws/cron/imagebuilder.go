package cron

import (
	"regexp"
	"strconv"
	"strings"
)

// dayNumber matches a day in the field for the day of the week, and also the counts there.
var dayNumber = regexp.MustCompile(`[#/]?\d+`)

// ParseImageBuilder is like Parse, but the year and the question mark are optional, and Sunday is 0.
func ParseImageBuilder(text string) (*Schedule, error) {
	f, ok := arguments(strings.ToLower(text), "cron")
	if !ok || len(f) < 5 || len(f) > 6 {
		return Parse(text)
	}

	f[4] = dayNumber.ReplaceAllStringFunc(f[4], func(day string) string {
		if n, err := strconv.Atoi(day); err == nil && n <= 7 {
			return strconv.Itoa(n%7 + 1)
		}
		return day
	})
	if f[4] == "*" && f[2] != "?" {
		f[4] = "?"
	} else if f[2] == "*" && f[4] != "?" {
		f[2] = "?"
	}
	return Parse("cron(" + strings.ToUpper(strings.Join(append(f, "*")[:6], " ")) + ")")
}
