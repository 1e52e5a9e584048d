package units

import (
	"math"
	"testing"
	"time"
)

func TestParseDuration(t *testing.T) {
	for text, want := range map[string]time.Duration{
		"0": 0, "-5s": -5 * time.Second, "250ms": 250 * time.Millisecond, "1h30m": 90 * time.Minute, " 1.5 Hours ": 90 * time.Minute,
		"1H30M": 90 * time.Minute, "2d": 48 * time.Hour, "1d 12h": 36 * time.Hour, "15w": 105 * Day, "1y": 365 * Day, "99999y": math.MaxInt64,
	} {
		if got, err := ParseDuration(text); got != want || err != nil {
			t.Errorf("%q is %v, %v; want %v", text, got, err, want)
		}
	}
	for _, text := range []string{"", "90", "d", "2 fortnights", "1,5h", "-2d", "6M", "1y 6 M"} {
		if got, err := ParseDuration(text); err == nil {
			t.Errorf("%q is %v, want an error", text, got)
		}
	}
}

func TestParseSizesAndAmounts(t *testing.T) {
	for text, want := range map[string]int64{"512M": 512, "1.5GiB": 1536, "1,5G": 1536, "1,024M": 0, "6 gb": 6144, "2T": 2 << 20, "6": 0, "": 0, "G": 0, "0G": 0, "-1G": 0} {
		if got, err := ParseMiB(text); got != want || (err == nil) != (want != 0) {
			t.Errorf("%q is %d MiB, %v; want %d", text, got, err, want)
		}
	}
	for text, want := range map[string]float64{"12.5": 12.5, "12,50": 12.5, "0,025": 0.025, "1,000": 0, "$5": 0, "NaN": 0} {
		if got, err := ParseAmount(text); got != want || (err == nil) != (want != 0) {
			t.Errorf("%q is %v, %v; want %v", text, got, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("1d 12h")
	f.Add("1.5GiB")
	f.Fuzz(func(t *testing.T, text string) {
		if d, err := ParseDuration(text); err == nil && d >= time.Second && d < 1000*Day {
			if again, err := ParseDuration(FormatDuration(d)); err != nil || again != d.Truncate(time.Second) {
				t.Errorf("%q is %v, which is written as %q", text, d, FormatDuration(d))
			}
		}
		if mib, err := ParseMiB(text); err == nil && mib <= 0 {
			t.Errorf("%q is %d MiB", text, mib)
		}
	})
}
