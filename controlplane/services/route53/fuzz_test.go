package route53

import (
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzName(f *testing.F) {
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		name, err := parseName(text)
		if err != nil {
			return
		}
		if again, err := parseName(showName(name)); again != name {
			t.Errorf("%q is shown as %q, which is read as %q (%v)", name, showName(name), again, err)
		}
	}, "WWW.example.org.", `\052.a\.b.example`, "*.xn--bcher-kva.example")
}
