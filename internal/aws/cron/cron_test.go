package cron

import (
	"strings"
	"testing"
	"time"
)

func TestNext(t *testing.T) {
	after := time.Date(2026, 3, 6, 10, 15, 30, 0, time.UTC) // a Friday
	for text, want := range map[string]string{
		"rate(5 minutes)":                 "2026-03-06 10:20",
		"rate(1 day)":                     "2026-03-07 10:15",
		"cron(0 12 * * ? *)":              "2026-03-06 12:00",
		"cron(15 10 * * ? *)":             "2026-03-07 10:15",
		"cron(0/15 * * * ? *)":            "2026-03-06 10:30",
		"cron(0 18 ? * MON-FRI *)":        "2026-03-06 18:00",
		"cron(0 8 1 * ? *)":               "2026-04-01 08:00",
		"cron(0 8 L * ? *)":               "2026-03-31 08:00",
		"cron(0 8 LW FEB ? *)":            "2027-02-26 08:00", // the 28th is a Sunday
		"cron(0 8 7W * ? *)":              "2026-04-07 08:00", // the 7th of March is a Saturday, and the 6th past
		"cron(0 8 15W * ? *)":             "2026-03-16 08:00", // the 15th is a Sunday
		"cron(0 8 ? * 6L *)":              "2026-03-27 08:00",
		"cron(0 8 ? * 3#2 *)":             "2026-03-10 08:00",
		"cron(0 8 ? * FRI-MON *)":         "2026-03-07 08:00",
		"cron(0 0 29 2 ? *)":              "2028-02-29 00:00",
		"cron(0,30 9-11 ? JAN,MAR FRI *)": "2026-03-06 10:30",
		"cron(0 0 1 1 ? 2025)":            "never",
		"cron(0 0 31 2 ? *)":              "never",
	} {
		s, err := Parse(text)
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		got := "never"
		if next := s.Next(after); !next.IsZero() {
			got = next.Format("2006-01-02 15:04")
		}
		if got != want {
			t.Errorf("%s is due %s, want %s", text, got, want)
		}
	}
}

func TestMistakes(t *testing.T) {
	for text, says := range map[string]string{
		"5 minutes": "rate(VALUE UNIT)", "rate(1 minutes)": "singular", "rate(2 minute)": "singular", "rate(0 minutes)": "positive",
		"rate(5 weeks)":    "minutes, hours or days",
		"cron(0 12 * * *)": "six fields", "cron(0 12 * * * *)": "must be ?", "cron(60 12 * * ? *)": "0 to 59",
		"cron(0 12 32 * ? *)": "1 to 31", "cron(0 12 ? * 8 *)": "1 to 7", "cron(0/0 * * * ? *)": "a step",
		"cron(0 12 ? * 3#6 *)": "second Tuesday", "cron(0 12 xW * ? *)": "15W", "cron(0 12 ? * MON,FRI#1 *)": "second Tuesday",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: %v, want %q", text, err, says)
		}
	}
}

func TestDLM(t *testing.T) {
	from := time.Date(2026, 12, 20, 6, 30, 0, 0, time.UTC) // a Sunday
	for expression, want := range map[string]string{
		"cron(5 14 3 * ? *)":        "2027-01-03T14:05:00Z",
		"cron(0 * * * ? *)":         "2026-12-20T07:00:00Z",
		"cron(0/15 6 * * ? *)":      "2026-12-20T06:45:00Z",
		"cron(0 9 ? * MON-FRI *)":   "2026-12-21T09:00:00Z",
		"cron(0 9 ? * 6L *)":        "2026-12-25T09:00:00Z",
		"cron(0 9 ? * 2#1 *)":       "2027-01-04T09:00:00Z",
		"cron(0 9 ? * MON,FRI#1 *)": "2027-01-01T09:00:00Z",
		"cron(0 0 L * ? *)":         "2026-12-31T00:00:00Z",
		"cron(0 0 1W 5 ? *)":        "2027-05-03T00:00:00Z",
		"cron(0 0 29 FEB ? *)":      "2028-02-29T00:00:00Z",
		"cron(30 6 20 12 ? 2026)":   "0001-01-01T00:00:00Z",
	} {
		c, err := ParseDLM(expression)
		if err != nil {
			t.Errorf("%s: %v", expression, err)
			continue
		}
		if got := c.Next(from).Format(time.RFC3339); got != want {
			t.Errorf("%s is next at %s, want %s", expression, got, want)
		}
	}
	for _, bad := range []string{
		"", "rate(1 day)", "cron(1 1 LW * ? *)", "5 14 3 * ? *", "cron(5 14 3 * * *)", "cron(60 1 1 * ? *)", "cron(1 1 ? * ? *)",
		"cron(1 1 32 * ? *)", "cron(5-1 1 1 * ? *)", "cron(*/0 1 1 * ? *)", "cron(1 1 1 * ?)",
	} {
		if _, err := ParseDLM(bad); err == nil {
			t.Errorf("%q is accepted", bad)
		}
	}
}
