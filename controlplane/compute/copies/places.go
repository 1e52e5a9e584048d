package copies

import (
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Repositories returns the repositories that exist without a host: those of the other hosts, and that of the backups.
// The backups do not count if they are on that host's own disk, although every host mounts them.
func Repositories(r store.Reader, without string) map[string]bool {
	out := map[string]bool{}
	for h := range store.Hosts.List(r) {
		if h.ID == without {
			continue
		}
		for _, id := range h.Repositories() {
			out[id] = true
		}
	}

	if p := store.BackupPlans.Get(r, model.BackupPlanID); p != nil && p.Repository != "" {
		out[p.Repository] = true
		if without != "" && p.Machine == without {
			delete(out, p.Repository)
		}
	}
	return out
}

// HasBackups reports whether the backup location is on the machine's own disk.
func (m Machine) HasBackups(r store.Reader) bool {
	p := store.BackupPlans.Get(r, model.BackupPlanID)
	return p != nil && p.Machine != "" && (p.Machine == m.Host || p.Machine == m.Server)
}
