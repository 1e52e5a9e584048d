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

// HostReport is a host's report about itself: see agent.proto's HostStatus.
type HostReport struct {
	DiskMiB, FreeMiB, GrowthMiB int
	Guardian                    bool // the host runs the watchdog that kills its guests if it loses contact
	Pools                       []model.StoragePool
	Drives                      []model.Drive
	Unready                     string   // why the host cannot start guests, or ""
	MemoryPressure              string   // why the host is short of memory, or ""
	Machines                    []string // the QEMU machine types that it supports
	CPU                         string
	Processor                   model.Processor // zero if currently unknown
	Firmware                    []string
	Repository, RepositoryPlace string // the ID and location of its snapshot repository
	PeerCopies                  string
	// The snapshot repositories in its storage pools; an ID is empty if unreadable.
	PoolRepositories []model.PoolRepository
	LANs             []LANReport
	Encryption       model.HostEncryption
	Edge             model.HostEdge
}

// ReportHost records a host's report about itself. Repeating a report changes nothing. If launches failed because the
// host's disk was full and the host now has more free space, its backoff ends immediately.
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
	if tx.Knows(schema.PeerCopies) { // keep the old value, because an unreadable directory may still have its snapshots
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

	if h.Failing.Why.Code == codeDiskFull && (totalFree(&next) > totalFree(h) || (h.Unready != "" && r.Unready == "")) {
		next.Failing = model.Failing{}
	}

	if reflect.DeepEqual(next, *h) {
		return nil
	}
	if err := store.Hosts.Put(tx, &next); err != nil {
		return err
	}

	if changed := changedPools(h, &next); len(changed) > 0 {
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

func totalFree(h *model.Host) (mib int) {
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

// machineTypes yields each host's machine type for new guests. It is "" if fewer than two hosts of the zone report
// their machine types.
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
		case !slices.Equal(c.last, h.Machines): // most hosts are alike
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

var digits = regexp.MustCompile(`\d+`)

// compareMachineTypes compares machine types. Upstream types rank above those of distributions, because hosts that join
// later are more likely to support them.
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
