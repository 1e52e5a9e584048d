package adminapi

import "github.com/micacloud/mica/controlplane/state/model"

// fullPools names the usable pools that have less than a tenth of their space free. Doctor and the console both warn of them.
func fullPools(h *model.Host) (names []string) {
	for _, p := range h.AllPools() {
		if h.Up && p.Problem == "" && p.FreeMiB < p.DiskMiB/10 {
			names = append(names, p.Name)
		}
	}
	return names
}
