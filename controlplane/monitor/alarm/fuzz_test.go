package alarm

import (
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzRule(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		if r, err := ParseRule(text); err == nil {
			r.Holds(func(string) string { return "ALARM" })
		}
	}, `ALARM(cpu) AND NOT (OK("a \" b") OR INSUFFICIENT_DATA(c)) OR TRUE`)
}
