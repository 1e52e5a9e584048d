package runlimit_test

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/runlimit"
	"github.com/micacloud/mica/internal/base/units"
)

func TestDurationsAsPeopleTypeThem(t *testing.T) {
	for text, want := range map[string]string{
		"90m": "1h30m", " 1.1 Hours ": "1h6m", "1h 30 min": "1h30m", "8h0m0s": "8h", "2 weeks": "14d", "None": "", "0": "",
		"8": "invalid", "-1h": "invalid", "1 month": "invalid", "1h x": "invalid", "99999999999999999999d": "invalid",
	} {
		d, err := runlimit.ParseDuration(text)
		if got := units.FormatDuration(d); (err != nil) != (want == "invalid") || (err == nil && got != want) {
			t.Errorf("%q is %q, %v; want %q", text, got, err, want)
		}
	}
}

func TestTimesAsPeopleTypeThem(t *testing.T) {
	want, zone := time.Date(2030, 6, 30, 22, 0, 0, 0, time.UTC), time.FixedZone("", 2*3600)
	for _, text := range []string{
		"2030-06-30T22:00:00Z", "2030-06-30t22:00:00.000z", "2030-06-30 22:00 UTC", "2030-06-30T23:00+01:00",
		"2030-06-30 17:00:00 -0500", "2030-07-01 00:00", "2030-06-30",
	} {
		if got, err := runlimit.ParseTime(text, zone); err != nil || !got.Equal(want) {
			t.Errorf("%q is %v, %v; want %v", text, got, err, want)
		}
	}
	for _, text := range []string{"06/07/2030", "2030-02-30", "2030-06-30 18:00 CEST", "8h"} {
		if got, err := runlimit.ParseTime(text, zone); err == nil {
			t.Errorf("%q was read as %v", text, got)
		}
	}
}
