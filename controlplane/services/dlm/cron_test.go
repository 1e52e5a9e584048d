package dlm

import (
	"testing"
	"time"
)

func TestCron(t *testing.T) {
	from := time.Date(2026, 12, 20, 6, 30, 0, 0, time.UTC) // a Sunday
	for expression, want := range map[string]string{
		"cron(5 14 3 * ? *)":      "2027-01-03T14:05:00Z",
		"cron(0 * * * ? *)":       "2026-12-20T07:00:00Z",
		"cron(0/15 6 * * ? *)":    "2026-12-20T06:45:00Z",
		"cron(0 9 ? * MON-FRI *)": "2026-12-21T09:00:00Z",
		"cron(0 9 ? * 6L *)":      "2026-12-25T09:00:00Z",
		"cron(0 9 ? * 2#1 *)":     "2027-01-04T09:00:00Z",
		"cron(0 0 L * ? *)":       "2026-12-31T00:00:00Z",
		"cron(0 0 1W 5 ? *)":      "2027-05-03T00:00:00Z",
		"cron(0 0 29 FEB ? *)":    "2028-02-29T00:00:00Z",
		"cron(30 6 20 12 ? 2026)": "0001-01-01T00:00:00Z",
	} {
		c, err := parseCron(expression)
		if err != nil {
			t.Errorf("%s: %v", expression, err)
			continue
		}
		if got := c.next(from).Format(time.RFC3339); got != want {
			t.Errorf("%s is next at %s, and not %s", expression, got, want)
		}
	}
	for _, bad := range []string{"", "5 14 3 * ? *", "cron(5 14 3 * * *)", "cron(60 1 1 * ? *)", "cron(1 1 ? * ? *)", "cron(1 1 32 * ? *)", "cron(5-1 1 1 * ? *)", "cron(*/0 1 1 * ? *)", "cron(1 1 1 * ?)"} {
		if _, err := parseCron(bad); err == nil {
			t.Errorf("%q is taken", bad)
		}
	}
}
