package replication

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// on chooses one of a host's repositories for each volume. If a volume fits into none, it says why.
func (p *placement) on(h *model.Host) (target lifecycle.ReplicaTarget, why string) {
	target = lifecycle.ReplicaTarget{Peer: h, Repositories: map[string]string{}}
	promised := map[string]int{} // MiB by repository

	largestFirst := slices.SortedFunc(slices.Values(p.x.Volumes), func(a, b *model.Volume) int {
		return cmp.Or(cmp.Compare(p.dataMiB(b), p.dataMiB(a)), cmp.Compare(a.ID, b.ID))
	})
	for _, v := range largestFirst {
		if line := p.lineOn(h, v); line != "" {
			target.Repositories[v.ID] = line
			continue
		}

		need, candidates := p.dataMiB(v), p.repositoriesFor(h, v)
		n := slices.IndexFunc(candidates, func(id string) bool { return p.roomForLine(h, id, need > 0)-promised[id] >= max(need, 1) })
		if n < 0 {
			return target, p.whyNoRoom(h, v, candidates, promised)
		}
		target.Repositories[v.ID] = candidates[n]
		promised[candidates[n]] += need
	}
	return target, ""
}

// lineOn returns the repository of a host that has blocks of a volume and room for its changes, or "".
func (p *placement) lineOn(h *model.Host, v *model.Volume) string {
	for _, replica := range p.continuable() {
		for _, s := range replica {
			hasBlocks := s.Usable() || lifecycle.HasReusableBlocks(s)
			if s.Volume == v.ID && hasBlocks && p.canWrite(h, s.Repository) && p.room(h, s.Repository) > 0 {
				return s.Repository
			}
		}
	}
	return ""
}

// repositoriesFor returns the repositories of a host in which a volume's line can begin, the best first: those of the pools that
// the volume itself would get there, and then the others.
func (p *placement) repositoriesFor(h *model.Host, v *model.Volume) (found []string) {
	pools := h.AllPools()
	own := model.PoolsFor(pools, v.Type, v.PreferredPool())
	var others []string
	for n, pool := range pools {
		id := h.RepositoryIn(pool.Name)
		if slices.Contains(own, n) {
			found = append(found, id)
		} else {
			others = append(others, id)
		}
	}
	mostRoom := func(a, b string) int { return cmp.Compare(p.room(h, b), p.room(h, a)) }
	slices.SortStableFunc(found, mostRoom)
	slices.SortStableFunc(others, mostRoom)
	found = append(found, others...)

	switch chosen := h.RepositoryIn(p.x.Plan.Pool); {
	case p.chosen != nil && chosen != "":
		found = []string{chosen}
	case len(h.PoolRepositories) == 0 || !receives(h): // it runs an older release, or has shared storage
		found = []string{h.Repository}
	}
	return slices.DeleteFunc(found, func(id string) bool { return !p.canWrite(h, id) })
}

// unknownRoom is the room of a host's snapshot repository, whose disk the host does not report.
const unknownRoom = math.MaxInt32

// room returns how many MiB a host's repository can still take, without the reserve for the host's own guests.
func (p *placement) room(h *model.Host, repository string) int {
	mib := reportedRoom(h, repository)
	if p.hasRefusedDespite(repository, mib) {
		return 0
	}
	return mib
}

func reportedRoom(h *model.Host, repository string) int {
	pool := h.Pool(h.PoolWith(repository))
	switch {
	case pool == nil || (pool.DiskMiB == 0 && pool.Problem == ""):
		return unknownRoom
	case pool.Problem != "":
		return 0
	}
	return scheduler.Policy{DiskPercent: 100}.PoolMiB(*pool)
}

// roomForLine is room, less what the first copies of other instances are still going to write there.
//
// A host reports its free space only when that has changed by a tenth or by 64 MiB. A volume whose size was measured must fit with
// that margin.
func (p *placement) roomForLine(h *model.Host, repository string, withMargin bool) int {
	mib := p.room(h, repository)
	if withMargin {
		mib -= max(mib/10, 64)
	}
	for s := range store.SnapshotsByBusy.All(p.v, h.ID) {
		if s.State == model.SnapshotPending && s.Repository == repository && s.Parent == "" && s.Replica != p.x.ID {
			mib -= s.Transfer.DataMiB * (100 - s.Progress) / 100
		}
	}
	return max(mib, 0)
}

// hasRefusedDespite reports whether a replica has just run out of room in a repository, although the known sizes say that it
// fits. The reported room then proves nothing, for example on a file system with quotas.
func (p *placement) hasRefusedDespite(repository string, roomMiB int) bool {
	for _, replica := range p.replicas {
		refused, mib := false, 0
		for _, s := range replica {
			if s.Repository == repository && isRecentRefusal(p.x, s, p.now) {
				refused = true
				mib += s.Transfer.DataMiB
			}
		}
		if refused && mib <= roomMiB {
			return true
		}
	}
	return false
}

// isRecent reports whether what a failed snapshot has found still counts. Afterwards, the next attempt measures again, because the
// guest may have freed blocks.
func isRecent(x lifecycle.Replicated, failed *model.Snapshot, now time.Time) bool {
	return now.Sub(failed.Transfer.Failed) < retryPause && !failed.Created.Before(x.Plan.Requested)
}

func isRecentRefusal(x lifecycle.Replicated, s *model.Snapshot, now time.Time) bool {
	return s.Transfer.NoRoom && isRecent(x, s, now)
}

// dataMiB returns how much data a volume has, or 0 if that is unknown. Its host then measures it before it writes anything.
func (p *placement) dataMiB(v *model.Volume) int {
	for _, replica := range p.replicas {
		for _, s := range replica {
			if s.Volume == v.ID && s.Transfer.DataMiB > 0 && (s.Usable() || isRecent(p.x, s, p.now)) {
				return s.Transfer.DataMiB
			}
		}
	}
	return 0
}

func (p *placement) whyNoRoom(h *model.Host, v *model.Volume, candidates []string, promised map[string]int) string {
	if len(candidates) == 0 {
		return "no pool of " + h.Name + " is available for its replica; see `mica storage list`"
	}
	need := p.dataMiB(v)
	left := func(id string) int { return max(p.roomForLine(h, id, need > 0)-promised[id], 0) }
	best := slices.MaxFunc(candidates, func(a, b string) int { return cmp.Compare(left(a), left(b)) })

	size := fmt.Sprintf("up to %d GiB", v.SizeGiB)
	if need > 0 {
		size = fmt.Sprintf("%d MiB", need)
	}
	place := "the repository of " + h.Name
	if pool := h.PoolWith(best); pool != "" {
		place = "the pool " + pool + " of " + h.Name
	}
	return fmt.Sprintf("%s needs %s, but %s has room for only %d MiB; %s", v.ID, size, place, left(best), remedyForRoom)
}

const remedyForRoom = "free space there, add a pool with `mica storage add`, or choose another peer or pool with `mica replication set`"
