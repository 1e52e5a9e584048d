package cost

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func TestPricesAsPeopleTypeThem(t *testing.T) {
	for text, want := range map[string]float64{
		"0.02": 0.02, "0,005": 0.005, "1,5": 1.5, ".5": 0.5, "1,000": -1, "$2": -1, "": -1, "NaN": -1,
	} {
		got, err := parsePrices([]string{"vcpu=" + text})
		if (err != nil) != (want < 0) || (err == nil && *got["vcpu"] != want) {
			t.Errorf("%q: %v, %v", text, got, err)
		}
	}
	for text, want := range map[string]int32{"12h": 12, "90d": 2160, "15 weeks": 2520, "1Y": 8760, "6m": 0, "90": 0} {
		if got, err := parseOfferingTerm(text); got != want || (err != nil) != (want == 0) {
			t.Errorf("%q: %d hours, %v", text, got, err)
		}
	}
}

func FuzzPrices(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		_, _ = parseOfferingTerm(text)
		_, _ = parsePrices(strings.Fields(text))
	}, "3y", "vcpu=0,02 memory=1e-3")
}
