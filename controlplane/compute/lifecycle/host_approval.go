package lifecycle

import (
	"fmt"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A host reports its own zone, shared storage and size (vCPUs and memory), which are called its claims. The operator
// may have prescribed ("fixed") these values in the token with which the host joined the cluster. In that case, a
// different value from the host takes effect only after the operator approves it.

// ApplyClaims writes the zone, storage and size that a host has reported to its row, within the limits that the
// operator has prescribed in fixed. A report that conflicts with those limits is kept in row.Claimed until the operator
// approves it.
func ApplyClaims(row *model.Host, fixed, reported model.Claims, now time.Time) {
	had := model.Claims{Zone: row.Zone, Storage: row.Storage, VCPUs: row.VCPUs, MemoryMiB: row.MemoryMiB}
	use := reported
	if fixed.Zone != "" {
		use.Zone = fixed.Zone
	}
	if fixed.Storage != "" {
		use.Storage = strings.TrimPrefix(fixed.Storage, model.OwnStorage)
	}
	if fixed.VCPUs > 0 {
		use.VCPUs = min(fixed.VCPUs, reported.VCPUs)
	}
	if fixed.MemoryMiB > 0 {
		use.MemoryMiB = min(fixed.MemoryMiB, reported.MemoryMiB)
	}

	row.Claimed = (model.Claims{})
	if use != reported {
		row.Claimed = reported
	}
	if what := describeClaimChanges(had, use); had.Zone != "" && what != "" {
		row.Changed = now.UTC().Format(time.RFC3339) + ": " + what
	}

	row.Zone, row.Storage, row.VCPUs, row.MemoryMiB = use.Zone, use.Storage, use.VCPUs, use.MemoryMiB
	row.Region = use.Zone[:max(0, len(use.Zone)-1)]
}

// describeClaimChanges describes the differences in zone, storage and size between from and to.
func describeClaimChanges(from, to model.Claims) string {
	var out []string
	if from.Zone != to.Zone {
		out = append(out, fmt.Sprintf("zone %s instead of %s", to.Zone, from.Zone))
	}
	if from.Storage != to.Storage {
		out = append(out, fmt.Sprintf("storage %q instead of %q", to.Storage, from.Storage))
	}
	if from.VCPUs != to.VCPUs {
		out = append(out, fmt.Sprintf("%d CPUs instead of %d", to.VCPUs, from.VCPUs))
	}
	if from.MemoryMiB != to.MemoryMiB {
		out = append(out, fmt.Sprintf("%d MiB of memory instead of %d", to.MemoryMiB, from.MemoryMiB))
	}
	return strings.Join(out, "; ")
}

// PendingApproval returns a message that describes the change of a host that awaits the operator's approval, or "".
func PendingApproval(h *model.Host) string {
	if h.Claimed == (model.Claims{}) {
		return ""
	}
	in := model.Claims{Zone: h.Zone, Storage: h.Storage, VCPUs: h.VCPUs, MemoryMiB: h.MemoryMiB}
	out := fmt.Sprintf("the host reports %s. Run `mica host approve %s` to accept the change", describeClaimChanges(in, h.Claimed), h.Name)
	if hasUnapprovedLocation(h) {
		out += "; until then the host accepts no new instances"
	}
	return out
}

// hasUnapprovedLocation reports whether a host reports a different zone or storage than the operator has prescribed.
// Guests that are placed on such a host might not find their volumes or other resources.
func hasUnapprovedLocation(h *model.Host) bool {
	return h.Claimed != (model.Claims{}) && (h.Claimed.Zone != h.Zone || h.Claimed.Storage != h.Storage)
}

// Approve accepts the zone, storage and size that a host reports. They replace the values that the operator had
// prescribed for the host.
func Approve(tx *store.Tx, id string) error {
	h := store.Hosts.Get(tx, id)
	if h == nil || h.Claimed == (model.Claims{}) {
		return nil
	}

	if m := store.Memberships.Get(tx, id); m != nil {
		row := *m
		fix := func(was *string, said string) {
			if *was != "" {
				*was = said
			}
		}

		fix(&row.Fixed.Zone, h.Claimed.Zone)
		fix(&row.Fixed.Storage, h.Claimed.Storage)
		if row.Fixed.Storage == "" && m.Fixed.Storage != "" {
			row.Fixed.Storage = model.OwnStorage
		}
		if row.Fixed.VCPUs > 0 {
			row.Fixed.VCPUs = h.Claimed.VCPUs
		}
		if row.Fixed.MemoryMiB > 0 {
			row.Fixed.MemoryMiB = h.Claimed.MemoryMiB
		}
		if err := store.Memberships.Put(tx, &row); err != nil {
			return err
		}
	}

	next := *h
	ApplyClaims(&next, model.Claims{}, h.Claimed, tx.Now())
	return store.Hosts.Put(tx, &next)
}
