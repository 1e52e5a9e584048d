package runlimit

import (
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/internal/base/units"
)

// ParseDuration reads a limit as units.ParseDuration does, and rounds it up to seconds. It returns zero, which is no limit,
// for "", "0", "none", "never", "off" and "unlimited".
func ParseDuration(text string) (time.Duration, error) {
	if isNone(text) {
		return 0, nil
	}

	d, err := units.ParseDuration(text)
	switch {
	case err != nil:
		return 0, err
	case d < 0:
		return 0, units.ErrDuration
	case d > maxRunTime:
		return 0, fmt.Errorf("expected a duration of at most %s", units.FormatDuration(maxRunTime))
	}
	return (d.Round(time.Millisecond) + time.Second - 1).Truncate(time.Second), nil
}

func isNone(text string) bool {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "", "0", "none", "never", "off", "unlimited":
		return true
	}
	return false
}
