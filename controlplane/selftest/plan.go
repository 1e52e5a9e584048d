package selftest

import (
	"cmp"
	"slices"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Status is the outcome of a check. It is empty until the check has ended.
type Status string

// The outcomes. A check that is skipped has not passed.
const (
	Pass Status = "pass"
	Fail Status = "fail"
	Skip Status = "skip"
)

// Result is one check on a host, or between two hosts.
type Result struct {
	Check string `json:"check"`
	// Hosts are indexes into the run's hosts. In a pair, the first is the source.
	Hosts  []int  `json:"hosts"`
	Status Status `json:"status,omitempty"`
	// Doing is the title of the action that has failed. Unlike Detail, it is a fixed text.
	Doing   string   `json:"doing,omitempty"`
	Detail  string   `json:"detail,omitempty"`
	Figures []Figure `json:"figures,omitempty"`
}

// Host is a host as the run found it.
type Host struct {
	ID       string    `json:"id,omitempty"`
	Name     string    `json:"name"`
	Hardware *Hardware `json:"hardware,omitempty"`
}

// sortForPairs puts hosts that can exchange guests next to each other.
func sortForPairs(hosts []*model.Host) {
	slices.SortFunc(hosts, func(a, b *model.Host) int {
		return cmp.Or(
			cmp.Compare(a.Region, b.Region),
			cmp.Compare(a.Zone, b.Zone),
			cmp.Compare(a.Arch, b.Arch),
			cmp.Compare(a.Storage, b.Storage),
			cmp.Compare(a.Accel, b.Accel),
			cmp.Compare(a.Name, b.Name),
		)
	})
}

// obstacle says why a host can run no guest of the test, or returns "".
func obstacle(h *model.Host, in Request) string {
	switch _, hasGuest := in.Guests[h.Arch]; {
	case h.Hypervisor == "sim":
		return "the host is simulated, and runs no real guests"
	case !h.Up:
		return "the host is down"
	case h.Cordoned || h.Draining:
		return "the host is cordoned; `mica host uncordon` lets it start guests"
	case !hasGuest:
		return "no test guest for " + h.Arch + " was found; see `mica self-test --help`"
	}
	return ""
}

// plan lists the checks for hosts that are sorted by sortForPairs. The checks of a host that has an obstacle are skipped already.
func plan(hosts []*model.Host, in Request) (results []Result) {
	usable := map[string][]int{} // by region, because a VPC spans no more
	var regions []string

	for n, h := range hosts {
		why := obstacle(h, in)
		for _, name := range checksOfHost(h, in.Measure) {
			result := Result{Check: name, Hosts: []int{n}}
			if why != "" {
				result.Status, result.Detail = Skip, why
			}
			results = append(results, result)
		}

		if why == "" {
			if usable[h.Region] == nil {
				regions = append(regions, h.Region)
			}
			usable[h.Region] = append(usable[h.Region], n)
		}
	}

	for _, region := range regions {
		for _, pair := range ring(usable[region]) {
			results = append(results, checksOfPair(hosts, pair[0], pair[1], in.Measure)...)
		}
	}
	return results
}

func checksOfHost(h *model.Host, measure bool) []string {
	names := []string{checkBoot, checkMetadata, checkSecurityGroup, checkVolume, checkSnapshot, checkHibernation}
	if measure {
		names = append(names, checkDiskSpeed)
	}
	names = append(names, checkUEFI)
	if slices.Contains(h.Features, model.FeatureDedicatedCores) {
		names = append(names, checkDedicated)
	}
	return append(names, checkDenials)
}

func checksOfPair(hosts []*model.Host, a, b int, measure bool) []Result {
	results := []Result{{Check: checkPackets, Hosts: []int{a, b}}}
	if measure {
		results = append(results, Result{Check: checkNetworkSpeed, Hosts: []int{a, b}})
	}

	// No guest can ever move between zones or architectures. Any other difference is worth reporting.
	if hosts[a].Zone == hosts[b].Zone && hosts[a].Arch == hosts[b].Arch {
		results = append(results, Result{Check: checkMigration, Hosts: []int{a, b}})
		results = append(results, Result{Check: checkMigration, Hosts: []int{b, a}})
	}
	return append(results, Result{Check: checkDenials, Hosts: []int{a, b}})
}

// ring pairs each host with the next. That covers all pairs of up to three hosts, and makes no more pairs than there are hosts.
func ring(hosts []int) (pairs [][2]int) {
	for n := 1; n < len(hosts); n++ {
		pairs = append(pairs, [2]int{hosts[n-1], hosts[n]})
	}
	if len(hosts) > 2 {
		pairs = append(pairs, [2]int{hosts[len(hosts)-1], hosts[0]})
	}
	return pairs
}
