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

	for s := range store.SnapshotsBySite.Prefix(r, "") {
		if s.AtSite.Host != without && store.Hosts.Get(r, s.AtSite.Host) != nil {
			out[s.Repository] = true
		}
	}

	if p := store.BackupPlans.Get(r, model.BackupPlanID); p != nil && p.Repository != "" {
		out[p.Repository] = true
		if (p.Machine != "" && p.Machine == without) || store.RemovedHosts.Get(r, p.Machine) != nil {
			delete(out, p.Repository)
		}
	}
	return out
}

// SafestRepositories is like Repositories, but the backups count even if they are on the host's own disk. All hosts then write
// their snapshots there, so waiting for a safer place would only prevent them.
func SafestRepositories(r store.Reader, without string) map[string]bool {
	out := Repositories(r, without)
	if p := store.BackupPlans.Get(r, model.BackupPlanID); p != nil && p.Repository != "" {
		out[p.Repository] = true
	}
	return out
}

// backupsCount reports whether the backups are a copy without a machine. While the host with their disk is down, they count only
// for data that has no other copy.
func backupsCount(r store.Reader, without Machine, hasOther bool) bool {
	p := store.BackupPlans.Get(r, model.BackupPlanID)
	if p == nil || without.HasBackups(r) || store.RemovedHosts.Get(r, p.Machine) != nil {
		return false
	}
	h := store.Hosts.Get(r, p.Machine)
	return h == nil || h.Up || !hasOther
}

// HasBackups reports whether the backup location is on the machine's own disk.
func (m Machine) HasBackups(r store.Reader) bool {
	p := store.BackupPlans.Get(r, model.BackupPlanID)
	return p != nil && p.Machine != "" && (p.Machine == m.Host || p.Machine == m.Server)
}
