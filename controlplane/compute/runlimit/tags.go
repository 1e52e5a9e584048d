package runlimit

import (
	"errors"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/units"
)

// Limits are what an instance's tags ask for. A zero value is no limit.
type Limits struct {
	ExpiresAt  time.Time
	MaxRunTime time.Duration
	// Terminate applies to ExpiresAt and MaxRunTime. An idle instance is only stopped.
	Terminate bool
	IdleStop  time.Duration
}

// Expires reports whether the limits include an expiry time or a maximum run time.
func (l Limits) Expires() bool { return !l.ExpiresAt.IsZero() || l.MaxRunTime > 0 }

// Expired reports whether the expiry time has passed.
func (l Limits) Expired(now time.Time) bool { return !l.ExpiresAt.IsZero() && !now.Before(l.ExpiresAt) }

// FromTags reads an instance's tags. If a value is invalid, it returns InvalidParameterValue, and the limits of the other tags.
func FromTags(tags model.Tags) (l Limits, err error) {
	refuse := func(key, expected string) {
		err = apierr.New("InvalidParameterValue", "Invalid value '%s' for the tag %s. Expecting %s.", apierr.Clip(tags[key]), key, expected)
	}
	duration := func(key string, least, most time.Duration) time.Duration {
		d, invalid := ParseDuration(strings.ToLower(tags[key])) // stored tags may have M for minutes
		if invalid != nil || (d != 0 && (d < least || d > most)) {
			refuse(key, "a duration from "+units.FormatDuration(least)+" to "+units.FormatDuration(most)+", such as 30m or 8h")
			return 0
		}
		return d
	}
	l.MaxRunTime, l.IdleStop = duration(model.TagMaxRunTime, minRunTime, maxRunTime), duration(model.TagIdleStop, minIdle, maxIdle)
	var invalid error
	if l.ExpiresAt, invalid = ParseTime(tags[model.TagExpiresAt], time.UTC); invalid != nil {
		refuse(model.TagExpiresAt, "a day such as 2030-06-30, or a time such as 2030-06-30T18:00:00Z. For a duration, use the tag "+model.TagMaxRunTime)
	}
	switch strings.ToLower(strings.TrimSpace(tags[model.TagExpiryAction])) {
	case "", "stop":
	case "terminate":
		l.Terminate = true
	default:
		refuse(model.TagExpiryAction, "stop or terminate")
	}
	return l, err
}

// ParseTime reads an ISO 8601 time, which may lack the seconds and have a space in place of the T. A time without an offset is
// in zone, and a date means the end of that day. The result is in UTC, or zero for the words that ParseDuration reads as no limit.
func ParseTime(text string, zone *time.Location) (time.Time, error) {
	if isNone(text) {
		return time.Time{}, nil
	}
	text = strings.Replace(strings.ToUpper(strings.TrimSpace(text)), " UTC", "Z", 1)
	if t, err := time.ParseInLocation(time.DateOnly, text, zone); err == nil {
		return t.AddDate(0, 0, 1).UTC(), nil
	}
	for _, clock := range []string{"T15:04:05", "T15:04", " 15:04:05", " 15:04"} {
		for _, offset := range []string{"Z07:00", "", "Z0700", " Z07:00", " Z0700"} {
			if t, err := time.ParseInLocation(time.DateOnly+clock+offset, text, zone); err == nil && !t.IsZero() {
				return t.UTC(), nil
			}
		}
	}
	return time.Time{}, errors.New("expected a time such as 2030-06-30T18:00")
}
