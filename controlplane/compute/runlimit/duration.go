package runlimit

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

const day = 24 * time.Hour

var (
	errDuration  = errors.New("expected a duration with a unit, such as 30m, 8h or 2d")
	durationPart = regexp.MustCompile(`^(\d+(?:\.\d+)?)\s*([a-z]+)\s*`)
	units        = map[string]time.Duration{
		"s": time.Second, "sec": time.Second, "second": time.Second, "seconds": time.Second,
		"m": time.Minute, "min": time.Minute, "mins": time.Minute, "minute": time.Minute, "minutes": time.Minute,
		"h": time.Hour, "hr": time.Hour, "hrs": time.Hour, "hour": time.Hour, "hours": time.Hour,
		"d": day, "day": day, "days": day, "w": 7 * day, "week": 7 * day, "weeks": 7 * day,
	}
)

// ParseDuration reads a duration such as "90m", "1h30m", "1.5 hours" or "2d", and rounds it up to seconds. It returns zero,
// which is no limit, for "", "0", "none", "never", "off" and "unlimited".
func ParseDuration(text string) (time.Duration, error) {
	rest := strings.ToLower(strings.TrimSpace(text))
	if isNone(rest) {
		return 0, nil
	}
	seconds := 0.0
	for rest != "" {
		part := durationPart.FindStringSubmatch(rest)
		if part == nil || units[part[2]] == 0 {
			return 0, errDuration
		}
		n, _ := strconv.ParseFloat(part[1], 64) // an overflow is +Inf, which the check below refuses
		seconds, rest = seconds+n*units[part[2]].Seconds(), rest[len(part[0]):]
	}
	if seconds > maxRunTime.Seconds() {
		return 0, fmt.Errorf("expected a duration of at most %s", FormatDuration(maxRunTime))
	}
	return time.Duration(math.Ceil(math.Round(seconds*1e3)/1e3)) * time.Second, nil
}

func isNone(text string) bool {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "", "0", "none", "never", "off", "unlimited":
		return true
	}
	return false
}

// FormatDuration writes a duration in a form that ParseDuration reads, such as "1d12h". Zero is the empty string.
func FormatDuration(d time.Duration) (text string) {
	for _, unit := range []string{"d", "h", "m", "s"} {
		if n := int64(d / units[unit]); n > 0 {
			text, d = text+strconv.FormatInt(n, 10)+unit, d%units[unit]
		}
	}
	return text
}
