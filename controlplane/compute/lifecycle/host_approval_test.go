package lifecycle

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// TestWhatAHostMaySayOfItself: values that the operator has set stay until the host's reported values are approved.
func TestWhatAHostMaySayOfItself(t *testing.T) {
	now := time.Unix(1000, 0)
	said := model.Claims{Zone: "r1a", Storage: "nfs", VCPUs: 8, MemoryMiB: 1000}
	for _, c := range []struct {
		name        string
		fixed, want model.Claims
		waits       string // part of the message
		closed      bool
	}{
		{"nothing is fixed", model.Claims{}, said, "", false},
		{"as it was fixed", said, said, "", false},
		{"another zone", model.Claims{Zone: "r1b"}, model.Claims{Zone: "r1b", Storage: "nfs", VCPUs: 8, MemoryMiB: 1000}, "zone r1a instead of r1b", true},
		{"its own disk alone", model.Claims{Storage: model.OwnStorage}, model.Claims{Zone: "r1a", VCPUs: 8, MemoryMiB: 1000}, `storage "nfs" instead of ""`, true},
		{"less than it has", model.Claims{VCPUs: 4, MemoryMiB: 500}, model.Claims{Zone: "r1a", Storage: "nfs", VCPUs: 4, MemoryMiB: 500}, "8 CPUs instead of 4; 1000 MiB", false},
		{"more than it has", model.Claims{VCPUs: 16, MemoryMiB: 5000}, said, "", false},
	} {
		h := model.Host{ID: "host-1", Name: "h"}
		ApplyClaims(&h, c.fixed, said, now)
		if got := (model.Claims{Zone: h.Zone, Storage: h.Storage, VCPUs: h.VCPUs, MemoryMiB: h.MemoryMiB}); got != c.want || h.Region != "r1" {
			t.Errorf("%s: %+v in %s", c.name, got, h.Region)
		}
		if waits := PendingApproval(&h); (waits == "") != (c.waits == "") || !strings.Contains(waits, c.waits) || hasUnapprovedLocation(&h) != c.closed || toHost(&h, &model.HostUsage{}).Unready != c.closed {
			t.Errorf("%s: waits %q, closed %v", c.name, waits, hasUnapprovedLocation(&h))
		}
		if h.Changed != "" {
			t.Errorf("%s: a new host has changed: %s", c.name, h.Changed)
		}
		db := store.NewMemory()
		err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			if err := store.Memberships.Put(tx, &model.Membership{ID: h.ID, Role: "host", Fixed: c.fixed}); err != nil {
				return err
			}
			if err := store.Hosts.Put(tx, &h); err != nil {
				return err
			}
			return Approve(tx, h.ID)
		})
		require.NoError(t, err)
		approved := *store.Hosts.Get(db.Stale(), h.ID)
		ApplyClaims(&approved, store.Memberships.Get(db.Stale(), h.ID).Fixed, said, now)
		if PendingApproval(&approved) != "" || approved.Zone != said.Zone || approved.Storage != said.Storage || approved.VCPUs != said.VCPUs {
			t.Errorf("%s: approved, it is %+v", c.name, approved)
		}
	}
	h := model.Host{}
	ApplyClaims(&h, model.Claims{}, said, now)
	said.VCPUs = 16
	ApplyClaims(&h, model.Claims{}, said, now)
	if !strings.Contains(h.Changed, "16 CPUs instead of 8") {
		t.Errorf("a change is not shown: %q", h.Changed)
	}
}
