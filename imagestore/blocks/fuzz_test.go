package blocks

import (
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzContexts(f *testing.F) {
	boundedtest.Fuzz(f, func(_ *testing.T, text string) { parseContexts([]byte(text)) },
		"\x00\x00\x00\x01a\x00\x00\x00\x01\x00\x00\x00\x0fbase:allocation")
}
