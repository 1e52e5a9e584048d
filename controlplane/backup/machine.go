package backup

import (
	"cmp"
	"context"
	"net/netip"
	"net/url"
	"slices"

	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/proto/agentpb"
)

// The values of Settings.Machine that name no machine.
const (
	// MachineNone says that the place survives every machine of the cloud.
	MachineNone = "none"
	// MachineAuto lets Mica find the machine.
	MachineAuto = "auto"
)

// stateMachine records which machine has the backups, as the operator specified it. An empty word keeps the current
// setting.
func stateMachine(tx *store.Tx, p *model.BackupPlan, word string) error {
	if word != "" && !tx.Knows(schema.BackupMachine) {
		return store.ErrUpgrading
	}

	switch word {
	case "":
	case MachineAuto:
		p.Machine, p.MachineStated = "", false
	case MachineNone:
		p.Machine, p.MachineStated = "", true
	default:
		p.Machine, p.MachineStated = machineAt(tx, word), true
		if p.Machine == "" {
			return apierr.New("InvalidRequest", "No host or server has the name, ID or address %q. Specify one, or none, or auto.", word)
		}
	}
	return nil
}

// machineAt returns the ID of the machine that has a name, an ID or an address, or "". A machine that is both a host and a server
// has its host's ID.
func machineAt(r store.Reader, word string) string {
	address, _ := netip.ParseAddr(word) // a name leaves it invalid
	if word == "" {
		return ""
	}
	for h := range store.Hosts.List(r) {
		hasAddress := address.IsValid() && !address.IsLoopback() && (h.Underlay == address || slices.Contains(h.Addresses, address))
		if h.ID == word || h.Name == word || hasAddress {
			return h.ID
		}
	}

	for s := range store.Servers.List(r) {
		at, err := netip.ParseAddrPort(s.Address)
		if s.ID != word && s.Name != word && (err != nil || at.Addr() != address) {
			continue
		}
		for h := range store.Hosts.List(r) {
			if copies.SameMachine(s, h) {
				return h.ID
			}
		}
		return s.ID
	}
	return ""
}

// MachineName returns the name of the machine whose disk has the backups, or "".
func MachineName(r store.Reader, p *model.BackupPlan) string {
	if h := store.Hosts.Get(r, p.Machine); h != nil {
		return h.Name
	}
	if h := store.RemovedHosts.Get(r, p.Machine); h != nil {
		return h.Name
	}
	if s := store.Servers.Get(r, p.Machine); s != nil {
		return cmp.Or(s.Name, s.ID)
	}
	return ""
}

// noteMachine records which machine has the backups, as far as the hosts' answers show it.
func (s *Service) noteMachine(ctx context.Context, v store.View, p *model.BackupPlan) error {
	if p.MachineStated || !v.Knows(schema.BackupMachine) {
		return nil
	}

	answers := map[string]*agentpb.FolderDisk{}
	s.mu.Lock()
	for host, last := range s.told {
		if last.err == nil && last.what.Id == p.Repository && last.what.Place == p.Place {
			answers[host] = last.disk
		}
	}
	s.mu.Unlock()

	machine := deriveMachine(v, p, answers)
	if machine == p.Machine {
		return nil
	}
	return s.update(ctx, "PlanBackups", func(tx *store.Tx) error {
		return edit(tx, store.BackupPlans, model.BackupPlanID, func(now *model.BackupPlan) {
			if now.Place == p.Place && !now.MachineStated {
				now.Machine = machine
			}
		})
	})
}

// deriveMachine returns the machine that has the backups, or "". answers has the reports of the hosts that use the
// backups, by host ID. If the reports are inconclusive, the plan keeps its machine.
func deriveMachine(r store.Reader, p *model.BackupPlan, answers map[string]*agentpb.FolderDisk) string {
	if machine := machineAt(r, endpointOf(p.Place)); machine != "" {
		return machine
	}

	var local []string
	allAnswered := true
	for h := range store.Hosts.List(r) {
		disk, answered := answers[h.ID]
		if disk.GetInDataDir() {
			return h.ID
		}
		if machine := machineAt(r, disk.GetServerAddress()); machine != "" {
			return machine
		}
		if disk.GetLocal() {
			local = append(local, h.ID)
		}
		allAnswered = allAnswered && (answered || h.Hypervisor == "sim")
	}

	switch {
	case !allAnswered:
		return p.Machine
	case len(local) == 1:
		return local[0]
	case store.RemovedHosts.Get(r, p.Machine) != nil: // the answers may be from before its loss
		return p.Machine
	}
	// A folder that is local to several hosts is on storage that they share.
	return ""
}

// endpointOf returns the name or address of the server of a bucket's URL, or "".
func endpointOf(place string) string {
	u, err := url.Parse(place)
	if err != nil {
		return ""
	}
	endpoint, err := url.Parse(u.Query().Get("endpoint"))
	if err != nil {
		return ""
	}
	return endpoint.Hostname()
}

// isOnAServer reports whether the backups are lost together with a server.
func isOnAServer(r store.Reader, p *model.BackupPlan) bool {
	h := store.Hosts.Get(r, p.Machine)
	for s := range store.Servers.List(r) {
		if s.ID == p.Machine || (h != nil && copies.SameMachine(s, h)) {
			return true
		}
	}
	return false
}
