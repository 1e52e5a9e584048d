package settings

import (
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

// FuzzParseSettings covers the parser of the configuration file.
func FuzzParseSettings(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		_, _ = parseSettings(text)
	}, "region: a\nzones: [a, b]\n")
}
