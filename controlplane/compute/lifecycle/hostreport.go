package lifecycle

import (
	"cmp"
	"iter"
	"reflect"
	"regexp"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// HostReport is a host's report about its own storage, hardware, network and health.
type HostReport struct {
	// The size and the free space of the host's default storage for volumes, and how much more its volumes can take as
	// guests fill them.
	DiskMiB, FreeMiB, GrowthMiB int
	Guardian                    bool                // the host runs the watchdog that kills its guests if it loses contact
	Pools                       []model.StoragePool // the named storage areas that can hold volumes
	Drives                      []model.Drive       // its physical disks
	Unready                     string              // why the host cannot start guests, or ""
	MemoryPressure              string              // why the host is short of memory, or ""
	Swap                        model.HostSwap      // its swap space
	Machines                    []string            // the QEMU machine types that it supports
	CPU                         string              // identifies its processor type; empty if unknown
	Processor                   model.Processor     // the CPU features that it can give guests; zero if currently unknown
	Firmware                    []string            // the firmware that guests can use besides a BIOS, such as "uefi"
	Repository, RepositoryPlace string              // the ID and location of the repository (store) in which it keeps snapshots
	PeerCopies                  string              // the ID of the repository in which it keeps copies of the control plane's data
	// PoolRepositories are the repositories for other hosts' replicas, one in each storage pool. A repository's ID is
	// empty if the host cannot open it.
	PoolRepositories []model.PoolRepository
	LANs             []LANReport          // the state of the physical networks that its guests can attach to
	Encryption       model.HostEncryption // the keys that it has for the encrypted tunnels between hosts
	Edge             model.HostEdge       // its connection to networks outside the cloud: BGP sessions and IPv6
}

// ReportHost records a host's report about itself. Repeating a report changes nothing. If the scheduler is avoiding the
// host because launches failed on its full disk, and the host now has more free space, it becomes eligible again
// immediately.
func ReportHost(tx *store.Tx, id string, r HostReport) error {
	h := store.Hosts.Get(tx, id)
	if h == nil {
		return nil
	}

	next := *h
	next.DiskMiB, next.FreeMiB, next.GrowthMiB = r.DiskMiB, r.FreeMiB, r.GrowthMiB
	next.Unready, next.CPU = clip(r.Unready), clip(r.CPU)
	if tx.Knows(schema.StoragePools) {
		next.Pools, next.Drives, next.Guardian = r.Pools, r.Drives, r.Guardian
	}
	if tx.Knows(schema.MemoryPressure) {
		next.MemoryPressure = clip(r.MemoryPressure)
	}
	if tx.Knows(schema.HostSwap) {
		next.Swap = r.Swap
	}

	next.Firmware = r.Firmware
	next.LANs = hostLANs(tx, r.LANs)
	reportEncryption(tx, &next, r.Encryption)
	if tx.Knows(schema.EdgeRouting) {
		next.Edge = r.Edge
	}

	next.Repository, next.RepositoryPlace = clip(r.Repository), clip(r.RepositoryPlace)
	if tx.Knows(schema.Copies) {
		next.LastRepository = cmp.Or(next.Repository, h.Repository, h.LastRepository)
	}
	if tx.Knows(schema.PeerCopies) { // if the report has no ID, keep the old one: the directory may only be unreadable for now
		next.PeerCopies = cmp.Or(clip(r.PeerCopies), h.PeerCopies)
	}
	if tx.Knows(schema.PlacedReplicas) {
		next.PoolRepositories = poolRepositories(h, r.PoolRepositories)
	}

	if r.Processor.Features != "" && tx.Knows(schema.CPUModels) {
		next.Processor = r.Processor
	}
	if len(r.Machines) > 0 {
		next.Machines = r.Machines
	}

	if h.Failing.Why.Code == codeDiskFull && (totalFreeMiB(&next) > totalFreeMiB(h) || (h.Unready != "" && r.Unready == "")) {
		next.Failing = model.Failing{}
	}

	if reflect.DeepEqual(next, *h) {
		return nil
	}
	if err := store.Hosts.Put(tx, &next); err != nil {
		return err
	}

	if changed := changedPoolRepositories(h, &next); len(changed) > 0 {
		if err := markUnreachableIn(tx, func(repository string) bool { return slices.Contains(changed, repository) }); err != nil {
			return err
		}
	}

	// If the host has switched to another repository, the snapshots of the old one may be unreachable. The exception is
	// a switch to the backup repository: the host has copied its snapshots there, and RepositoryMoved will record that.
	plan := store.BackupPlans.Get(tx, model.BackupPlanID)
	if !tx.Knows(schema.Copies) || next.Repository == "" || next.Repository == h.Repository || (plan != nil && plan.Repository == next.Repository) {
		return nil
	}
	return firstError(promoteCopies(tx, h.LastRepository, ""), markUnreachable(tx))
}

// totalFreeMiB returns the free space in all storage pools of a host.
func totalFreeMiB(h *model.Host) (mib int) {
	for _, p := range h.AllPools() {
		mib += p.FreeMiB
	}
	return mib
}

// A machine type is a version of QEMU's virtual mainboard, such as pc-q35-8.2. A guest keeps the machine type that it
// was started with, and can migrate only to hosts whose QEMU supports that type. New guests therefore get the newest
// type that all hosts of their zone support.

// MachineTypesChosen reports whether every host already has the machine type that ChooseMachineTypes would select.
func MachineTypesChosen(r store.Reader) bool {
	for h, machine := range machineTypes(r) {
		if h.Machine != machine {
			return false
		}
	}
	return true
}

// ChooseMachineTypes records the machine type for new guests in each host's row.
func ChooseMachineTypes(tx *store.Tx) error {
	for h, machine := range machineTypes(tx) {
		if h.Machine == machine {
			continue
		}
		next := *h
		next.Machine = machine
		if err := store.Hosts.Put(tx, &next); err != nil {
			return err
		}
	}
	return nil
}

// machineTypes yields each host with the machine type for its new guests. The type is "" if fewer than two hosts of the
// zone report their machine types, or if they have none in common.
func machineTypes(r store.Reader) iter.Seq2[*model.Host, string] {
	type group struct{ region, zone, arch, hypervisor string }
	type common struct {
		hosts int
		last  []string // the previous host's machine types
		all   []string // the machine types that all hosts support
	}
	found := map[group]*common{}
	hosts := slices.Collect(store.Hosts.List(r))
	of := func(h *model.Host) group { return group{h.Region, h.Zone, h.Arch, h.Hypervisor} }

	for _, h := range hosts {
		if len(h.Machines) == 0 {
			continue
		}
		c := found[of(h)]
		switch {
		case c == nil:
			c = &common{all: h.Machines}
			found[of(h)] = c
		case !slices.Equal(c.last, h.Machines): // most hosts have the same list as the previous one, and need no intersection
			c.all = slices.DeleteFunc(slices.Clone(c.all), func(m string) bool { return !slices.Contains(h.Machines, m) })
		}
		c.last, c.hosts = h.Machines, c.hosts+1
	}

	return func(yield func(*model.Host, string) bool) {
		for _, h := range hosts {
			machine := ""
			if c := found[of(h)]; c != nil && c.hosts > 1 && len(c.all) > 0 && len(h.Machines) > 0 {
				machine = slices.MaxFunc(c.all, compareMachineTypes)
			}
			if !yield(h, machine) {
				return
			}
		}
	}
}

// upstreamMachineType matches upstream QEMU's names of machine types. Distributions add types with their own names.
var upstreamMachineType = regexp.MustCompile(`^(pc-q35|virt)-(\d+)\.(\d+)$`)

// digits matches each number in a machine type's name, such as 35, 8 and 2 in pc-q35-8.2.
var digits = regexp.MustCompile(`\d+`)

// compareMachineTypes orders machine types by preference: a higher version is greater. Upstream QEMU's types rank above
// those that Linux distributions add, because hosts that join later are more likely to support the upstream ones.
func compareMachineTypes(a, b string) int {
	version := func(s string) (out []int) {
		for _, d := range digits.FindAllString(s, -1) {
			n, _ := strconv.Atoi(d)
			out = append(out, n)
		}
		return out
	}
	own := func(s string) int {
		if upstreamMachineType.MatchString(s) {
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(own(a), own(b)), slices.Compare(version(a), version(b)), cmp.Compare(a, b))
}
