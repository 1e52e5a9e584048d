package consensus

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzTornSeal(f *testing.F) {
	frame := func(kind byte) string { return string([]byte{kind, 0, 0, 0, 0, 0, 0, 0}) }
	boundedtest.Fuzz(f, func(t *testing.T, text string) {
		segment := strings.NewReader(strings.Repeat("\x00", segmentHeader) + text)
		if at, err := tornSeal(segment); err != nil || at > segment.Size() {
			t.Errorf("it would cut at %d of %d (%v)", at, segment.Size(), err)
		}
	}, frame(frameEntry)+frame(frameCommit)+frame(frameIndex)+frame(frameCommit))
}
