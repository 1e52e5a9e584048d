package backup

import (
	"testing"
	"time"

	"github.com/micacloud/mica/cmd/mica/cli"
	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func TestBackupTimesAreReadAsPeopleTypeThem(t *testing.T) {
	for typed, want := range map[string]string{
		"2026-03-01":                "2026-03-01T23:59:59Z",
		"2026-03-01 12:00":          "2026-03-01T12:00:59Z",
		" 2026-03-01t12:00z ":       "2026-03-01T12:00:59Z",
		"2026-03-01T12:00:07":       "2026-03-01T12:00:07Z",
		"2026-03-01T12:00:07Z":      "2026-03-01T12:00:07Z", // as `mica backup list` prints it
		"2026-03-01T12:00:07+01:00": "2026-03-01T11:00:07Z",
	} {
		if got, err := cli.ParseAt(typed); err != nil || cli.UTC(got) != want ||
			got.Nanosecond() != int(time.Second-1) {
			t.Errorf("%q is %v, %v; want the end of %s", typed, got, err, want)
		}
	}
	for _, typed := range []string{"yesterday", "01.03.2026", "2026-13-01"} {
		if _, err := cli.ParseAt(typed); err == nil {
			t.Errorf("%q was accepted", typed)
		}
	}
}

func FuzzBackupTime(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		_, _ = cli.ParseAt(text)
	}, "2026-03-01 18:00")
}
