package doctor

import (
	"errors"
	"strings"
	"testing"
)

func TestIPv6Filters(t *testing.T) {
	missing := errors.New("operation not supported")
	for _, tt := range []struct {
		cmdline string
		err     error
		want    Status
		fix     string
	}{
		{"ro quiet", nil, Pass, ""},
		{"ro quiet", missing, Warn, "modprobe -a nf_tables"},
		{"ro ipv6.disable=1", missing, Warn, "remove ipv6.disable=1"},
	} {
		h := sick(t, map[string]string{"proc/cmdline": tt.cmdline}, nil)
		h.supportsIPv6 = func() error { return tt.err }
		if c := h.ipv6Filters(t.Context(), Config{}); c.Status != tt.want || !strings.Contains(c.Fix, tt.fix) {
			t.Errorf("%+v: got %+v", tt, c)
		}
	}
}
