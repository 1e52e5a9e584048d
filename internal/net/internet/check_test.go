package internet

import (
	"errors"
	"net/netip"
	"testing"
)

func TestCheck(t *testing.T) {
	d := Dialer{Allow: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}, Flag: "--event-reach"}
	for host, want := range map[string]bool{"127.0.0.1": false, "127.0.0.2": true, "::1": true} {
		err := d.Check(t.Context(), host)
		if _, refused := errors.AsType[*RefusedError](err); refused != want || (!want && err != nil) {
			t.Errorf("%s: %v", host, err)
		}
	}
}
