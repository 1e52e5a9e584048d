package cron

import (
	"testing"
	"time"
)

func TestImageBuilderCountsDaysFromZero(t *testing.T) {
	friday := time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	for text, day := range map[string]int{
		"cron(0 9 * * 0)": 3, "cron(0 9 ? * 1 *)": 4, "cron(0 9 ? * mon)": 4, "cron(0 9 * * *)": 2, "cron(0 9 ? * 2#2 *)": 12, "cron(0 9 15 * ? *)": 15,
	} {
		if s, err := ParseImageBuilder(text); err != nil {
			t.Errorf("%s: %v", text, err)
		} else if got := s.Next(friday); got.Day() != day {
			t.Errorf("%s is due at %v, want January %d", text, got, day)
		}
	}
}
