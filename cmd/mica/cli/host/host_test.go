package host

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
)

func TestADrainedHostIsUpSince(t *testing.T) {
	h := &adminapi.HostView{}
	h.Up, h.UpChanged = true, time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	up := stateSince(h)
	h.Draining = true
	if got := stateSince(h); up != "up since 2026-01-02T03:04:05Z" || got != "draining, "+up {
		t.Errorf("%q, then %q", up, got)
	}
}
