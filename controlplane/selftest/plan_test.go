package selftest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/micacloud/mica/controlplane/state/model"
)

var bothGuests = Request{Guests: map[string]Guest{"x86_64": {}, "arm64": {}}}

func testHost(name string, change ...func(*model.Host)) *model.Host {
	h := &model.Host{ID: name, Name: name, Region: "r", Zone: "ra", Arch: "x86_64", Hypervisor: "libvirt", Up: true}
	for _, c := range change {
		c(h)
	}
	return h
}

// planned returns the hosts of each planned check with a name, and the reason if it is skipped.
func planned(in Request, check string, hosts ...*model.Host) (found []string) {
	sortForPairs(hosts)
	var named []Host
	for _, h := range hosts {
		named = append(named, Host{Name: h.Name})
	}
	for _, r := range plan(hosts, in) {
		if r.Check == check {
			found = append(found, strings.TrimSpace(fmt.Sprint(Where(named, r), " ", r.Status)))
		}
	}
	return found
}

func TestPairsGrowNoFasterThanHosts(t *testing.T) {
	for count, want := range map[int]int{1: 0, 2: 1, 3: 3, 4: 4, 100: 100} {
		var hosts []*model.Host
		for n := range count {
			hosts = append(hosts, testHost(fmt.Sprintf("h%03d", n)))
		}

		if pairs := planned(bothGuests, checkPackets, hosts...); len(pairs) != want {
			t.Errorf("%d hosts have %d pairs, want %d", count, len(pairs), want)
		}
		moves := planned(bothGuests, checkMigration, hosts...)
		for _, h := range hosts {
			leaves := slices.ContainsFunc(moves, func(m string) bool { return strings.HasPrefix(m, h.Name) })
			arrives := slices.ContainsFunc(moves, func(m string) bool { return strings.HasSuffix(m, h.Name) })
			if count > 1 && (!leaves || !arrives) {
				t.Errorf("with %d hosts, no guest leaves or reaches %s", count, h.Name)
			}
		}
	}
}

func TestPlanOfAMixedCluster(t *testing.T) {
	hosts := []*model.Host{
		testHost("a1"),
		testHost("a2", func(h *model.Host) { h.Arch = "arm64" }),
		testHost("a3", func(h *model.Host) { h.Up = false }),
		testHost("a4", func(h *model.Host) { h.Zone = "rb" }),
		testHost("a5"),
		testHost("a6", func(h *model.Host) { h.Cordoned = true }),
		testHost("a7", func(h *model.Host) { h.Region, h.Zone = "s", "sa" }),
	}
	onlyX86 := Request{Guests: map[string]Guest{"x86_64": {}}}

	for _, tt := range []struct {
		in    Request
		check string
		want  []string
	}{
		{bothGuests, checkBoot, []string{"a2", "a1", "a3 skip", "a5", "a6 skip", "a4", "a7"}},
		{bothGuests, checkPackets, []string{"a2 and a1", "a1 and a5", "a5 and a4", "a4 and a2"}},
		{bothGuests, checkMigration, []string{"a1 to a5", "a5 to a1"}},
		{bothGuests, checkDiskSpeed, nil},
		{onlyX86, checkBoot, []string{"a2 skip", "a1", "a3 skip", "a5", "a6 skip", "a4", "a7"}},
	} {
		if diff := cmp.Diff(tt.want, planned(tt.in, tt.check, hosts...)); diff != "" {
			t.Errorf("%s: %s", tt.check, diff)
		}
	}
}

func TestEveryCheckIsPlannedAfterWhatItNeeds(t *testing.T) {
	dedicated := func(h *model.Host) { h.Features = []string{model.FeatureDedicatedCores} }
	seen := map[string]bool{}

	for _, r := range plan([]*model.Host{testHost("a", dedicated), testHost("b")}, Request{Measure: true, Guests: bothGuests.Guests}) {
		c := checks[r.Check]
		if len(c.actions) == 0 || (c.needs != "" && !seen[c.needs]) {
			t.Errorf("%q has %d actions, and needs %q", r.Check, len(c.actions), c.needs)
		}
		seen[r.Check] = true
	}

	if len(seen) != len(checks) {
		t.Errorf("of %d checks, only these are planned: %v", len(checks), seen)
	}
}

func TestReportOmitsWhatCanIdentify(t *testing.T) {
	run := Run{
		ID: "private", Error: "private", Progress: "private",
		Hosts:   []Host{{ID: "private", Name: "private", Hardware: &Hardware{Processor: "AMD EPYC"}}},
		Results: []Result{{Check: checkBoot, Hosts: []int{0}, Status: Fail, Doing: "starting the guest", Detail: "private"}},
	}

	report := run.Report()

	text := fmt.Sprintf("%+v", report)
	if strings.Contains(text, "private") || !strings.Contains(text, "starting the guest") || report.Hosts[0].Hardware == nil {
		t.Error(text)
	}
}
