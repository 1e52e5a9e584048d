package cron

import (
	"testing"
	"time"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzSchedule(f *testing.F) {
	now := time.Date(2026, 2, 28, 23, 59, 30, 0, time.UTC)
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		for _, parse := range []func(string) (*Schedule, error){Parse, ParseDLM} {
			s, err := parse(text)
			if err != nil {
				continue
			}
			if next := s.Next(now); !next.IsZero() && !next.After(now) {
				t.Errorf("%s: the next time is %v", text, next)
			}
		}
	}, "rate(5 minutes)", "cron(0/15 8-17 ? JAN,3 MON-FRI 2026-2030)", "cron(0 0 L * ? *)", "cron(0 0 3W * ? *)", "cron(0 0 ? * 6#3 *)")
}
