package copies

import (
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/units"
)

// siteItems lists the stores on a host that have another site's backups, or from which a recovered volume is loading.
func siteItems(r store.Reader, host string) (items []Item) {
	for site := range store.Sites.List(r) {
		loading := 0
		for s := range store.SnapshotsBySite.All(r, site.Name) {
			if store.VolumesByLoading.Has(r, s.ID) {
				loading++
			}
		}
		if site.Host != host || site.Held.Copies+loading == 0 {
			continue
		}

		item := Item{Kind: SiteStore, ID: site.Name}
		if loading > 0 {
			item.Note = units.Count(loading, "recovered volume") + " cannot finish loading"
		}
		items = append(items, item)
	}
	return items
}
