package console

import (
	"io"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

func FuzzScreen(f *testing.F) {
	zeros := func(n int) string { return strings.Repeat("\x00", n) }
	const size = "\x00\x01\x00\x01"
	head := "RFB 003.008\n\x01\x01" + zeros(4) + size + zeros(23) + "\x01"
	f.Add(head + zeros(4) + size + zeros(8))
	f.Add(head + "\x00\x09\x00\x09\x00\x00\x00\x01" + zeros(4)) // a part without width, outside the screen
	f.Fuzz(func(t *testing.T, text string) {
		server := struct {
			io.Reader
			io.Writer
		}{strings.NewReader(text), io.Discard}
		if n := boundedtest.Allocated(func() { _, _ = Screenshot(server) }); n > boundedtest.Limit(len(text))+4*maxScreenPixels {
			t.Errorf("%d MiB were allocated", n>>20)
		}
	})
}
