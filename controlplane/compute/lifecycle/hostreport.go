package lifecycle

import (
	"cmp"
	"reflect"
	"regexp"
	"slices"
	"strconv"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// HostReport is what a host says of itself: see agent.proto's HostStatus.
type HostReport struct {
	DiskMiB, FreeMiB, GrowthMiB int
	Unready                     string
	Machines                    []string
	CPU                         string
	Processor                   model.Processor // zero: not known now
	Firmware                    []string
	Repository, RepositoryPlace string
	LANs                        []LANReport
	Encryption                  model.HostEncryption
	Edge                        model.HostEdge
}

// ReportHost takes a host's word about itself. Saying it again changes nothing. A host that
// has more room than when its disk was full is tried again at once.
func ReportHost(tx *store.Tx, id string, r HostReport) error {
	h := store.Hosts.Get(tx, id)
	if h == nil {
		return nil
	}
	next := *h
	next.DiskMiB, next.FreeMiB, next.GrowthMiB = r.DiskMiB, r.FreeMiB, r.GrowthMiB
	next.Unready, next.CPU = clip(r.Unready), clip(r.CPU)
	next.Firmware = r.Firmware
	next.LANs = hostLANs(tx, r.LANs)
	reportEncryption(tx, &next, r.Encryption)
	if tx.Knows(11) {
		next.Edge = r.Edge
	}
	next.Repository, next.RepositoryPlace = clip(r.Repository), clip(r.RepositoryPlace)
	if tx.Knows(13) {
		next.LastRepository = cmp.Or(next.Repository, h.Repository, h.LastRepository)
	}
	if r.Processor.Features != "" && tx.Knows(10) {
		next.Processor = r.Processor
	}
	if len(r.Machines) > 0 {
		next.Machines = r.Machines
	}
	if h.Failing.Why.Code == codeDiskFull && (r.FreeMiB > h.FreeMiB || h.Unready != "" && r.Unready == "") {
		next.Failing = model.Failing{}
	}
	if reflect.DeepEqual(next, *h) {
		return nil
	}
	if err := store.Hosts.Put(tx, &next); err != nil {
		return err
	}

	// A host that moves to the backups' repository has copied its snapshots, and RepositoryMoved is about to say so.
	plan := store.BackupPlans.Get(tx, model.BackupPlanID)
	if !tx.Knows(13) || next.Repository == "" || next.Repository == h.Repository || plan != nil && plan.Repository == next.Repository {
		return nil
	}
	return markUnreachable(tx)
}

// A guest keeps the machine type that it was started with, and can move only to hosts whose
// hypervisor knows it. So new guests get the newest that all hosts of their zone have.

// MachinesChosen reports whether ChooseMachines has nothing to do.
func MachinesChosen(r store.Reader) bool {
	for h, machine := range machines(r) {
		if h.Machine != machine {
			return false
		}
	}
	return true
}

// ChooseMachines writes down what new guests are started with on each host.
func ChooseMachines(tx *store.Tx) error {
	for h, machine := range machines(tx) {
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

// machines returns the machine type for new guests of each host; none where fewer than two
// hosts of the zone say what they have.
func machines(r store.Reader) map[*model.Host]string {
	type group struct{ region, zone, arch, hypervisor string }
	type common struct {
		hosts int
		last  []string // as the last host has them
		all   []string // that all hosts have
	}
	found := map[group]*common{}
	out := map[*model.Host]string{}
	of := func(h *model.Host) group { return group{h.Region, h.Zone, h.Arch, h.Hypervisor} }
	for h := range store.Hosts.List(r) {
		out[h] = ""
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
	for h := range out {
		if c := found[of(h)]; c != nil && c.hosts > 1 && len(c.all) > 0 && len(h.Machines) > 0 {
			out[h] = slices.MaxFunc(c.all, newer)
		}
	}
	return out
}

// upstream is QEMU's own name of a machine type. Distributions have more, with their names.
var upstream = regexp.MustCompile(`^(pc-q35|virt)-(\d+)\.(\d+)$`)

var digits = regexp.MustCompile(`\d+`)

// newer compares machine types. QEMU's own come after those of distributions, as they are
// known to more hosts that may come.
func newer(a, b string) int {
	version := func(s string) (out []int) {
		for _, d := range digits.FindAllString(s, -1) {
			n, _ := strconv.Atoi(d)
			out = append(out, n)
		}
		return out
	}
	own := func(s string) int {
		if upstream.MatchString(s) {
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(own(a), own(b)), slices.Compare(version(a), version(b)), cmp.Compare(a, b))
}
