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

func TestParseRate(t *testing.T) {
	for text, want := range map[string]int64{
		"20mbit": 20e6, " 20 Mbit/s": 20e6, "20MBit": 20e6, "20Mbps": 20e6, "20M": 20e6, "500kbit": 500e3, "1,5 Gb/s": 1.5e9, "2.5 MB/s": 20e6,
	} {
		if got, err := ParseRate(text); got != want || err != nil {
			t.Errorf("%q is %v, %v; want %v", text, got, err, want)
		}
	}
	for _, text := range []string{"", "20", "20MB", "20mb", "-1mbit", "fast", "1,000kbit"} {
		if got, err := ParseRate(text); err == nil {
			t.Errorf("%q is %v, want an error", text, got)
		}
	}
}

func TestFormatBytes(t *testing.T) {
	for n, want := range map[int64]string{
		0: "0 bytes", 1023: "1023 bytes", 1 << 20: "1 MiB", 3 << 29: "1.50 GiB", 25 << 29: "12.5 GiB", 201<<19 + 1<<18: "101 MiB", 1 << 62: "4096 PiB",
	} {
		if got := FormatBytes(n); got != want {
			t.Errorf("%d is %q; want %q", n, got, want)
		}
	}
}
