package conntrack

import (
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

// The kernel writes the attributes, but a guest writes the packet in a report of a rejection.
func FuzzMessages(f *testing.F) {
	const packet = "\x45\x00\x00\x1c\x00\x00\x00\x00\x40\x11\x00\x00\x0a\x00\x00\x01\x0a\x00\x00\x02\x00\x35\x00\x35\x00\x08\x00\x00"
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		parse([]byte(text))
		parseReject([]byte(text))
	}, "\x02\x00\x00\x00\x20\x00\x09\x00"+packet, "\x02\x00\x00\x00\x10\x00\x01\x80\x0c\x00\x01\x80\x08\x00\x01\x00\x0a\x00\x00\x01")
}
