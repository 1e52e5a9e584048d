package adminapi

import (
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/units"
)

// FencingWarning is a case in which guardians would turn off guests although nothing is wrong with their hosts.
type FencingWarning struct {
	Problem string `json:"problem"`
	Remedy  string `json:"remedy"`
}

// fencingWarnings covers automatic failover, shared storage and Ceph.
func (a *API) fencingWarnings(v store.View) []FencingWarning {
	return slices.Concat(a.essentialServers(v), unreleasedGuests(v))
}

// essentialServers warns of each server whose loss would end the leases of hosts on other machines.
func (a *API) essentialServers(v store.View) (out []FencingWarning) {
	automatic := lifecycle.ReplicationSettings(v).Automatic
	servers := store.Servers.Len(v)

	for _, m := range machines(v) {
		if m.Server == "" || (servers > 1 && a.KeepsQuorum(m.Server)) {
			continue
		}

		var hosts []string
		shared := false
		for h := range store.Hosts.List(v) {
			if h.ID != m.Host && (h.Storage != "" || (automatic && h.Guardian)) {
				hosts, shared = append(hosts, h.Name), shared || h.Storage != ""
			}
		}
		if len(hosts) == 0 {
			continue
		}

		remedy := "keep three servers running, or two and a witness (docs/how-to/two-hosts.md); or else "
		if shared {
			remedy += "set AutoRecovery=disabled on the instances that must keep running"
		} else {
			remedy += "run `mica replication set --failover manual`"
		}
		out = append(out, FencingWarning{
			Problem: fmt.Sprintf("if the server %s fails, the cluster has no quorum, and the guardians on %s "+
				"turn off all instances and file systems that recover automatically", m.Name, nameSome(hosts)),
			Remedy: remedy,
		})
	}
	return out
}

// unreleasedGuests warns of guests that no longer recover automatically, but that their hosts cannot release.
func unreleasedGuests(v store.View) (out []FencingWarning) {
	for h := range store.Hosts.List(v) {
		if (h.Storage == "" && !h.Guardian) || !h.Up || lifecycle.SupportsGuardRelease(v, h) {
			continue
		}

		if n := lifecycle.GuardCountsOf(v, h).Needless; n > 0 {
			out = append(out, FencingWarning{
				Problem: fmt.Sprintf("%s cannot release running guests from its guardian, so it still turns off %s without automatic recovery "+
					"when it loses the quorum", h.Name, units.Count(n, "guest")),
				Remedy: "upgrade Mica on that host and finish the cluster's upgrade, or stop and start those instances",
			})
		}
	}
	return out
}

// nameSome lists a few of many names.
func nameSome(names []string) string {
	const most = 5
	slices.Sort(names)
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}
