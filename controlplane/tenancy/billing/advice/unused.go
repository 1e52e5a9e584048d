package advice

import (
	"fmt"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// oldSnapshot is the age from which a snapshot is listed.
const oldSnapshot = 90 * day

func date(t time.Time) string { return t.UTC().Format(time.DateOnly) }

func (s survey) volumes(account string) (out []Item) {
	for v := range store.VolumesByAccount.All(s.r, account) {
		if v.State != model.VolumeAvailable || v.Bin.Holds() {
			continue
		}
		since := "not attached; created on " + date(v.Created)
		if !v.Detached.IsZero() {
			since = "not attached since " + date(v.Detached)
		}
		item := newItem(UnattachedVolume, v.Owned, v.ID, v.Tags, float64(v.SizeGiB)*s.prices.Monthly(model.UsageVolume, v.Type))
		item.Evidence, item.Action = fmt.Sprintf("%d GiB %s, %s", v.SizeGiB, v.Type, since), "Delete the volume"
		out = append(out, item)
	}
	return out
}

func (s survey) addresses(account string) (out []Item) {
	for a := range store.ElasticIPsByAccount.All(s.r, account) {
		if a.Association != "" {
			continue
		}
		item := newItem(UnusedAddress, a.Owned, a.ID, a.Tags, s.prices.Monthly(model.UsageAddress, model.AddressIdle))
		item.Evidence, item.Action = a.PublicIP.String()+", not associated", "Release the address"
		out = append(out, item)
	}
	return out
}

// snapshots omits the snapshots that the account cannot delete, and those that a lifecycle policy or the archive keeps on purpose.
func (s survey) snapshots(account string) (out []Item) {
	for x := range store.SnapshotsByAccount.All(s.r, account) {
		kept := x.Backup != "" || x.Tags["aws:backup:source-resource"] != "" ||
			x.Locked(s.now) || x.Tags["aws:dlm:lifecycle-policy-id"] != "" || !x.Tier.Archived.IsZero()
		age := s.now.Sub(x.Created)
		if x.State != model.SnapshotCompleted || age < oldSnapshot || kept || x.Bin.Holds() || s.imageSnapshots()[x.ID] {
			continue
		}
		gib := float64(x.Stored) / (1 << 30)
		item := newItem(OldSnapshot, x.Owned, x.ID, x.Tags, gib*s.prices.Monthly(model.UsageSnapshot, ""))
		item.Evidence, item.Action = fmt.Sprintf("%.1f GiB stored, %d days old, not used by an image", gib, age/day), "Delete the snapshot"
		if !x.Copied && store.Volumes.Get(s.r, x.Volume) == nil {
			item.Evidence += "; its volume no longer exists"
		}
		out = append(out, item)
	}
	return out
}

// findImageSnapshots returns the snapshots of all accounts' images, including the images in the Recycle Bin.
func (s survey) findImageSnapshots() map[string]bool {
	used := map[string]bool{}
	for image := range store.Images.List(s.r) {
		if image.State != "deregistered" || image.Bin.Holds() {
			for _, id := range image.Snapshots() {
				used[id] = true
			}
		}
	}
	return used
}
