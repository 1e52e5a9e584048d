package libvirt

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzMessagesAndMetadata(f *testing.F) {
	zeros := func(n int) string { return strings.Repeat("\x00", n) }
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		new(eventParser).read([]byte(text), func(qemuEvent) {})
		_, _ = decodeEvent([]byte(text))
		_, _ = parseMetadata(text)
	}, "\x00\x00\x00\x5c\x20\x00\x80\x87"+zeros(7)+"\x06"+zeros(76), `<boot instance="i-1" epoch="1"/>`)
}
