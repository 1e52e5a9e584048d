package wire

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

// The lines are a filter's value and a text.
func FuzzFilterValue(f *testing.F) {
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		value, text, _ := strings.Cut(text, "\n")
		if matches := Matches([]string{value}, text); !strings.ContainsAny(value, `*?\`) && matches != (value == text) {
			t.Errorf("%q and %q: %t", value, text, matches)
		}
	}, "web\nweb", `a*b?\*`+"\naxxbä*")
}
