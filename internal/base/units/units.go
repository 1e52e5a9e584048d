// Package units reads the durations, sizes and amounts that people type, in flags, settings, tags and forms.
package units

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Day is 24 hours.
const Day = 24 * time.Hour

var (
	// ErrDuration is the error for a text that is not a duration.
	ErrDuration = errors.New("expected a duration with a unit, such as 30m, 8h or 2d")

	// monthLike matches a capital M as the last unit, unless hours precede it as in 1H30M.
	monthLike = regexp.MustCompile(`^[^hH]*\d\s*M\s*$`)

	durationPart  = regexp.MustCompile(`^(\d+(?:\.\d+)?)\s*([a-z]+)\s*`)
	durationUnits = map[string]time.Duration{
		"ms": time.Millisecond,
		"s":  time.Second, "sec": time.Second, "second": time.Second, "seconds": time.Second,
		"m": time.Minute, "min": time.Minute, "mins": time.Minute, "minute": time.Minute, "minutes": time.Minute,
		"h": time.Hour, "hr": time.Hour, "hrs": time.Hour, "hour": time.Hour, "hours": time.Hour,
		"d": Day, "day": Day, "days": Day,
		"w": 7 * Day, "week": 7 * Day, "weeks": 7 * Day,
		"y": 365 * Day, "year": 365 * Day, "years": 365 * Day,
	}
)

// ParseDuration reads a duration such as "90m", "1h30m", "1.5 hours" or "2d". It also reads all that time.ParseDuration
// reads, such as "0" and "-5s". A duration beyond 292 years becomes the longest time.Duration.
func ParseDuration(text string) (time.Duration, error) {
	if monthLike.MatchString(text) {
		return 0, errors.New("the unit M could mean months or minutes; write days, such as 180d, or minutes, such as 6m")
	}

	rest := strings.ToLower(strings.TrimSpace(text))
	if d, err := time.ParseDuration(rest); err == nil {
		return d, nil
	}

	total := 0.0
	for {
		part := durationPart.FindStringSubmatch(rest)
		if part == nil || durationUnits[part[2]] == 0 {
			return 0, ErrDuration
		}
		n, _ := strconv.ParseFloat(part[1], 64) // an overflow is +Inf
		total += n * float64(durationUnits[part[2]])

		if rest = rest[len(part[0]):]; rest == "" {
			break
		}
	}
	if total >= math.MaxInt64 {
		return math.MaxInt64, nil
	}
	return time.Duration(math.Round(total)), nil
}

// FormatDuration writes whole seconds in a form that ParseDuration reads, such as "1d12h". Zero is the empty string.
func FormatDuration(d time.Duration) (text string) {
	for _, name := range []string{"d", "h", "m", "s"} {
		unit := durationUnits[name]
		if n := int64(d / unit); n > 0 {
			text, d = text+strconv.FormatInt(n, 10)+name, d%unit
		}
	}
	return text
}

var sizePattern = regexp.MustCompile(`^(\d{1,9}(?:\.\d+)?)\s*([MGT])(?:I?B|I)?$`)

// ParseMiB reads a size such as 512M, 6G, 1.5GiB or "6 GB", and rounds it up to MiB. All units are powers of 1024.
func ParseMiB(text string) (int64, error) {
	if m := sizePattern.FindStringSubmatch(strings.ToUpper(withDecimalPoint(strings.TrimSpace(text)))); m != nil {
		if n, _ := strconv.ParseFloat(m[1], 64); n > 0 { // the pattern allows only numbers
			return int64(math.Ceil(n * map[string]float64{"M": 1, "G": 1 << 10, "T": 1 << 20}[m[2]])), nil
		}
	}
	return 0, fmt.Errorf("%q is not a positive size with a unit, such as 512M or 6G", text)
}

// FormatBytes writes a size with three significant digits, such as "1.50 GiB".
func FormatBytes(n int64) string {
	size, names := float64(n), []string{"bytes", "KiB", "MiB", "GiB", "TiB", "PiB"}
	for size >= 1024 && len(names) > 1 {
		size, names = size/1024, names[1:]
	}

	decimals := 0
	for limit := 100.0; size < limit && decimals < 2 && size != math.Trunc(size); limit /= 10 {
		decimals++
	}
	return strconv.FormatFloat(size, 'f', decimals, 64) + " " + names[0]
}

var ratePattern = regexp.MustCompile(`^(\d{1,6}(?:\.\d+)?)\s*([kKmMgG])(?:((?i:bit|bits|bit/s|bits/s)|bps|b/s|)|B/s)$`)

// ParseRate reads a link's speed such as 20mbit, "20 Mbit/s", 20Mbps or "2.5 MB/s", and returns bits per second. All units are
// powers of 1000. It refuses "20MB" and "20mb", which could mean bits or bytes.
func ParseRate(text string) (int64, error) {
	trimmed := withDecimalPoint(strings.TrimSpace(text))
	m := ratePattern.FindStringSubmatch(trimmed)
	if m == nil {
		return 0, fmt.Errorf("%q is not a rate with a unit, such as 20mbit or 2MB/s", text)
	}

	n, _ := strconv.ParseFloat(m[1], 64) // the pattern allows only numbers
	n *= map[string]float64{"k": 1e3, "m": 1e6, "g": 1e9}[strings.ToLower(m[2])]
	if strings.HasSuffix(trimmed, "B/s") {
		n *= 8
	}
	return int64(n), nil
}

// ParseAmount reads an amount of money without a currency. It accepts a decimal comma, unless that could separate thousands.
func ParseAmount(text string) (float64, error) {
	x, err := strconv.ParseFloat(withDecimalPoint(strings.TrimSpace(text)), 64)
	if err != nil || math.IsNaN(x) || math.IsInf(x, 0) {
		return 0, fmt.Errorf("%q is not a number without a currency or thousands separator, such as 12.50", text)
	}
	return x, nil
}

var decimalComma = regexp.MustCompile(`\d*,\d*`)

// withDecimalPoint replaces the decimal commas of a text. It keeps a comma that could separate thousands.
func withDecimalPoint(text string) string {
	return decimalComma.ReplaceAllStringFunc(text, func(number string) string {
		if whole, fraction, _ := strings.Cut(number, ","); whole == "0" || len(fraction) != 3 {
			return whole + "." + fraction
		}
		return number
	})
}

// Count returns a number with its noun, as in "1 host" and "2 hosts".
func Count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprint(n, " ", noun)
}
