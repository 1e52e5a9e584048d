package adminapi

import (
	"cmp"
	"fmt"
	"net/http"
	"net/netip"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// PathOutlook answers with an Outlook for each machine. With the parameter machine=NAME, it answers with only that machine's,
// including its Items.
const PathOutlook = "/v1/outlook"

// Outlook describes what happens if a machine fails permanently now. It is the result of a simulation.
type Outlook struct {
	Name   string `json:"name"`
	Host   string `json:"host,omitempty"`   // its ID as a host
	Server string `json:"server,omitempty"` // its ID as a server
	// Down says that its host is down. The other machines' outlooks still count on its copies, but only after its return.
	Down bool `json:"down,omitempty"`

	// StopsAPI says that the other servers would have no quorum, so nothing recovers automatically. OnlyState says that
	// there are no other servers.
	StopsAPI  bool `json:"stops_api,omitempty"`
	OnlyState bool `json:"only_state,omitempty"`
	// StateOn is the host with the newest peer copy of the only server's state.
	StateOn string `json:"state_on,omitempty"`
	// TurnsOff counts what the guardians of other hosts turn off because the API stops.
	TurnsOff []Count `json:"turns_off,omitempty"`

	// StopsCeph says that Ceph lacks redundancy now, so its volumes and buckets may pause.
	StopsCeph bool `json:"stops_ceph,omitempty"`
	// HasBackups says that the backup location is on this machine's disk.
	HasBackups bool `json:"has_backups,omitempty"`

	// Lost counts what has no other copy. ByItself counts the running instances that start on other hosts. ByCommand counts what
	// the operator can bring back. The volumes of an instance count only if they are lost.
	Lost      []Count `json:"lost,omitempty"`
	ByItself  int     `json:"by_itself,omitempty"`
	ByCommand []Count `json:"by_command,omitempty"`
	// FileSystemsByItself is like ByItself, for file systems.
	FileSystemsByItself int `json:"file_systems_by_itself,omitempty"`
	// Stopped counts the running instances in ByCommand that get their disks back, but cannot start.
	Stopped int `json:"stopped,omitempty"`
	// Waiting counts what loses no data on shared storage, but waits for the machine or for room.
	Waiting []Count `json:"waiting,omitempty"`
	// Kept counts the old disks and bucket copies of earlier failovers. No instance or bucket needs them, so no other count has them.
	Kept int `json:"kept,omitempty"`
	// Oldest is the time of the oldest copy to which something returns. It is zero if nothing loses its last writes.
	Oldest time.Time `json:"oldest,omitzero"`

	// Commands bring ByCommand back, in this order. The reversible ones come first.
	Commands []string  `json:"commands,omitempty"`
	Items    []Promise `json:"items,omitempty"`
}

// Count is a number of items of one kind.
type Count struct {
	Kind  copies.Kind `json:"kind"`
	Count int         `json:"count"`
}

func counted(all []Count, kind copies.Kind) []Count {
	if n := slices.IndexFunc(all, func(c Count) bool { return c.Kind == kind }); n >= 0 {
		all[n].Count++
		return all
	}
	return append(all, Count{kind, 1})
}

func (a *API) outlook(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	all, only := machines(v), r.URL.Query().Get("machine")
	if only != "" {
		all = slices.DeleteFunc(all, func(o Outlook) bool { return !slices.Contains([]string{o.Name, o.Host, o.Server}, only) })

		// The list of all machines leaves out simulated hosts, but each has an outlook.
		if h, err := lifecycle.FindHost(v, only); err == nil && len(all) == 0 {
			all = []Outlook{{Name: h.Name, Host: h.ID}}
		}
		if len(all) == 0 {
			return nil, apierr.WithStatus(http.StatusNotFound, "NotFound", "no machine has the name or ID %q; `mica status` lists them", only)
		}
	}

	ceph := cephcluster.StatusOf(v)
	for n := range all {
		o := &all[n]
		a.describeMachine(v, o)
		o.StopsCeph = ceph.Member(o.Host).Essential
		if err := a.rehearse(v, o); err != nil {
			return nil, fmt.Errorf("rehearse the loss of %s: %w", o.Name, err)
		}
		if only == "" {
			o.Items = nil
		}
	}
	return all, nil
}

// describeMachine fills in what a machine's loss means for the API and the state.
func (a *API) describeMachine(v store.Reader, o *Outlook) {
	if servers := store.Servers.Len(v); o.Server != "" || servers == 0 {
		o.OnlyState = servers <= 1
		o.StopsAPI = o.OnlyState || !a.KeepsQuorum(o.Server)
	}
	if _, on := copies.OnPeer(v, model.PeerState, ""); on != nil && o.OnlyState {
		o.StateOn = on.Name
	}
	o.Down = o.Host != "" && !store.Hosts.Get(v, o.Host).Up
	o.HasBackups = o.machine().HasBackups(v)
}

func (o *Outlook) machine() copies.Machine { return copies.Machine{Host: o.Host, Server: o.Server} }

// data returns what has no current copy without the machine.
func (o *Outlook) data(v store.Reader) []copies.Item {
	items := copies.Without(v, o.machine())
	if o.OnlyState && o.Server == "" {
		items = append(items, copies.OnSoleServer(v)...)
	}
	return items
}

// losesState reports whether the machine has the only copy of the state. Only the state says which blocks belong to a snapshot,
// so other copies are useless without it.
func (o *Outlook) losesState(v store.Reader) bool {
	saved := ptr.Val(store.BackupPlans.Get(v, model.BackupPlanID)).Saved
	return o.OnlyState && o.StateOn == "" && (saved.IsZero() || o.machine().HasBackups(v))
}

// machines returns the servers and the hosts. A server and a host with the same name or address are one machine.
func machines(v store.Reader) []Outlook {
	all, places := []Outlook{}, map[string]int{}
	for s := range store.Servers.List(v) {
		if at, err := netip.ParseAddrPort(s.Address); err == nil {
			places[at.Addr().String()] = len(all)
		}
		places[s.Name] = len(all)
		all = append(all, Outlook{Name: cmp.Or(s.Name, s.ID), Server: s.ID})
	}

	for h := range store.Hosts.List(v) {
		n, found := places[h.Name]
		if !found {
			n, found = places[fmt.Sprint(h.Underlay)]
		}
		switch {
		case found && all[n].Host == "":
			all[n].Host, all[n].Name = h.ID, h.Name
		case h.Hypervisor != "sim" || len(all) == 0: // a simulated host has no data, and there may be thousands
			all = append(all, Outlook{Name: h.Name, Host: h.ID})
		}
	}
	slices.SortStableFunc(all, func(a, b Outlook) int { return cmp.Compare(a.Name, b.Name) })
	return all
}
