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
	"github.com/micacloud/mica/internal/base/ptr"
)

// PathOutlook answers with an Outlook for each machine.
const PathOutlook = "/v1/outlook"

// Outlook says what happens if a machine dies now, and never returns.
type Outlook struct {
	Name   string `json:"name"`
	Host   string `json:"host,omitempty"`   // its ID as a host
	Server string `json:"server,omitempty"` // its ID as a server
	// Down says that its host is down. The other machines' outlooks still count on its copies.
	Down bool `json:"down,omitempty"`

	// StopsAPI says that the other servers would have no quorum. Nothing then comes back by itself. OnlyState says that there are none.
	StopsAPI  bool `json:"stops_api,omitempty"`
	OnlyState bool `json:"only_state,omitempty"`
	// StateOn is the host with the newest peer copy of the only server's state.
	StateOn string `json:"state_on,omitempty"`

	// StopsCeph says that Ceph lacks redundancy now, so its volumes and buckets may pause.
	StopsCeph bool `json:"stops_ceph,omitempty"`

	// Lost counts what has no other copy. ByItself counts the running instances that start on other hosts if those have room. ByCommand
	// counts what the operator can bring back. The volumes of an instance count only if they are lost.
	Lost      []Count `json:"lost,omitempty"`
	ByItself  int     `json:"by_itself,omitempty"`
	ByCommand []Count `json:"by_command,omitempty"`
	// FileSystemsByItself is like ByItself, for file systems.
	FileSystemsByItself int `json:"file_systems_by_itself,omitempty"`
	// Oldest is the time of the oldest copy to which something returns. It is zero if nothing loses its last writes.
	Oldest time.Time `json:"oldest,omitzero"`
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
	all, servers := machines(v), store.Servers.Len(v)
	ceph := cephcluster.StatusOf(v)
	for n := range all {
		o := &all[n]
		if o.Server != "" || servers == 0 {
			o.OnlyState = servers <= 1
			o.StopsAPI = o.OnlyState || !a.KeepsQuorum(o.Server)
		}
		if _, on := copies.OnPeer(v, model.PeerState, ""); on != nil && o.OnlyState {
			o.StateOn = on.Name
		}
		o.StopsCeph = ceph.Member(o.Host).Essential
		o.Down = o.Host != "" && !store.Hosts.Get(v, o.Host).Up
		o.count(v)
	}
	return all, nil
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

func (o *Outlook) count(v store.Reader) {
	automatic := map[string]bool{}
	for b := range store.BootsByHost.All(v, o.Host) {
		i := store.Instances.Get(v, b.Instance)
		if i == nil || b.Epoch != i.Epoch || b.Phase >= model.PhaseEnded {
			continue
		}
		if !o.StopsAPI && !o.StopsCeph && lifecycle.RecoversByItself(v, i, b) {
			automatic[i.ID] = true
			o.ByItself++
		} else if store.Hosts.Get(v, o.Host).Storage != "" {
			o.ByCommand = counted(o.ByCommand, copies.Instance)
		}
	}

	for _, f := range fileSystemsOn(v, o.Host) {
		if automatic[f.ID] = !o.StopsAPI && !o.StopsCeph && lifecycle.FileSystemRecovers(v, f); automatic[f.ID] {
			o.FileSystemsByItself++
		} else if store.Hosts.Get(v, o.Host).Storage != "" {
			o.ByCommand = counted(o.ByCommand, copies.FileSystem)
		}
	}

	items := copies.Without(v, copies.Machine{Host: o.Host, Server: o.Server})
	if o.OnlyState && o.Server == "" {
		items = append(items, copies.OnSoleServer(v)...)
	}

	// Only the state says which blocks belong to a snapshot, so other copies are useless without it.
	stateLost := o.OnlyState && o.StateOn == "" && ptr.Val(store.BackupPlans.Get(v, model.BackupPlanID)).Saved.IsZero()
	for _, item := range items {
		if item.Lost() || stateLost {
			o.Lost = counted(o.Lost, item.Kind)
			continue
		}
		if item.Kind != copies.Image && (o.Oldest.IsZero() || item.Saved.Before(o.Oldest)) { // an image never changes
			o.Oldest = item.Saved
		}
		if item.Instance == "" && !automatic[item.ID] {
			o.ByCommand = counted(o.ByCommand, item.Kind)
		}
	}
}
