package doctor

import (
	"errors"
	"strings"
	"testing"
)

func TestPortLock(t *testing.T) {
	for _, tt := range []struct {
		locks bool
		err   error
		want  Status
		says  string
	}{
		{true, nil, Pass, "works"},
		{false, nil, Warn, "a firewall rule for each guest"},
		{false, errors.New("operation not permitted"), Warn, "not permitted"},
	} {
		h := &host{locks: func() (bool, error) { return tt.locks, tt.err }}
		if c := h.portLock(t.Context(), Config{}); c.Status != tt.want || !strings.Contains(c.Detail, tt.says) || (c.Fix == "") != (c.Status == Pass) {
			t.Errorf("locks %v, error %v: %+v", tt.locks, tt.err, c)
		}
	}
}
