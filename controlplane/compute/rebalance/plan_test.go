package rebalance

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/controlplane/state/model"
)

var noon = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)

// steady returns a host of 10 CPUs and 10,000 MiB whose load has been that of its guests for the default period.
func steady(id string, guests ...Guest) Host {
	h := Host{ID: id, Name: id, Zone: "a", CPUs: 10, MemoryMiB: 10_000, Guests: guests}
	h.Samples = slices.Repeat([]Sample{{time.Minute, loadOf(guests)}}, 10)
	return h
}

func loadOf(guests []Guest) (l Load) {
	for _, g := range guests {
		l = Load{min(l.CPU+10*g.CPUs, 100), l.Memory + float64(g.MemoryMiB)/100}
	}
	return l
}

func guest(id string, cpus float64, mib int) Guest {
	return Guest{Instance: id, CPUs: cpus, Demand: cpus, MemoryMiB: mib}
}

func allow(string, string) string { return "" }

func TestDecide(t *testing.T) {
	past := func(instance, from, to string, ago time.Duration) model.RebalanceMove {
		return model.RebalanceMove{Instance: instance, Zone: "a", From: from, To: to, Started: noon.Add(-ago), Ended: noon.Add(-ago)}
	}
	for _, c := range []struct {
		reason string
		change func(in *Input)
		moves  string
		says   string // about h1
	}{
		{"the smallest guest that is enough goes to the idlest host", func(*Input) {}, "small>h3", "small moves to h3"},
		{"a spike", func(in *Input) { in.Hosts[0].Samples[3].CPU, in.Hosts[0].Samples[4].CPU = 5, 5 }, "", "not for the whole period"},
		{"one dip", func(in *Input) { in.Hosts[0].Samples[3].CPU = 79 }, "small>h3", ""},
		{"the load has just ended", func(in *Input) { in.Hosts[0].Samples[9].CPU = 5 }, "", "below the thresholds"},
		{"the agent has restarted", func(in *Input) { in.Hosts[0].Samples = in.Hosts[0].Samples[:4] }, "", "only 4m of 10m"},
		{"a target has just become busy", func(in *Input) { in.Hosts[2].Samples[9].CPU = 90 }, "small>h2", ""},
		{"a target is not measured", func(in *Input) { in.Hosts[2].Samples = nil }, "small>h2", ""},
		{"a target is cordoned", func(in *Input) { in.Hosts[2].Closed = true }, "small>h2", ""},
		{"a target is in another zone", func(in *Input) { in.Hosts[2].Zone = "b" }, "small>h2", ""},
		{"a target takes another guest", func(in *Input) { in.Hosts[2].Migrating = true }, "small>h2", ""},
		{"the targets lack CPU or memory", func(in *Input) {
			in.Hosts[1], in.Hosts[2] = steady("h2", guest("x", 6.9, 0)), steady("h3", guest("y", 0, 7900))
		}, "", "no available host would stay below 70% CPU and 80% memory"},
		{"a guest would use more than it gets now", func(in *Input) { in.Hosts[0].Guests[1].Demand = 7.5 }, "big>h3", ""},
		{"a guest opts out", func(in *Input) { in.Hosts[0].Guests[1].Stays = "tag" }, "big>h3", ""},
		{"a guest is new", func(in *Input) { in.Hosts[0].Guests[1].Since = noon.Add(-time.Minute) }, "big>h3", ""},
		{"a guest was moved", func(in *Input) { in.Moves = append(in.Moves, past("small", "x", "y", 59*time.Minute)) }, "big>h3", ""},
		{"a guest was moved long ago", func(in *Input) { in.Moves = append(in.Moves, past("small", "x", "y", 61*time.Minute)) }, "small>h3", ""},
		{"the source rests", func(in *Input) { in.Moves = append(in.Moves, past("z", "h1", "y", 9*time.Minute)) }, "", "measuring again"},
		{"a target rests", func(in *Input) { in.Moves = append(in.Moves, past("z", "y", "h3", 9*time.Minute)) }, "small>h2", ""},
		{"the zone has a move", func(in *Input) { in.Moves = []model.RebalanceMove{{Zone: "a", From: "x", To: "y"}} }, "", "waiting for other moves"},
		{"the worst host goes first", func(in *Input) { in.Hosts = append(in.Hosts, steady("h4", guest("p", 5, 9), guest("q", 5, 10))) }, "p>h3", "waiting"},
		{"two moves do not share a target", func(in *Input) {
			in.Hosts, in.Settings.MaxMoves = append(in.Hosts, steady("h4", guest("p", 5, 9), guest("q", 5, 10))), 2
		}, "p>h3 small>h2", ""},
		{"a rule excludes a target", func(in *Input) {
			in.Refusal = func(_, to string) string { return map[string]string{"h3": "group"}[to] }
		}, "small>h2", ""},
		{"rules hold all guests", func(in *Input) { in.Refusal = func(string, string) string { return "it has a GPU" } }, "", "small: it has a GPU"},
		{"memory", func(in *Input) {
			in.Hosts[0] = steady("h1", guest("a", 0, 6000), guest("b", 0, 3400), guest("c", 1, 100))
		}, "b>h3", ""},
		{"another program is the load", func(in *Input) { in.Hosts[0].Guests = nil }, "", "does not come from Mica's guests"},
		{"idle guests do not help", func(in *Input) { in.Hosts[0].Guests = []Guest{guest("idle", 0.1, 500)} }, "", "less than 2%"},
	} {
		in := Input{Now: noon, Settings: Defaults, Refusal: allow, Hosts: []Host{
			steady("h1", guest("big", 6, 4000), guest("small", 3, 1000), guest("tiny", 0.5, 200)), steady("h2", guest("other", 2, 1000)), steady("h3"),
		}}
		c.change(&in)
		plan := Decide(in)
		var moves []string
		for _, m := range plan.Moves {
			moves = append(moves, m.Instance+">"+m.To)
		}
		says := plan.Hosts[0].Text + " " + strings.Join(plan.Hosts[0].Guests, "; ")
		if strings.Join(moves, " ") != c.moves || !strings.Contains(says, c.says) {
			t.Errorf("%s: moves %v; %s", c.reason, moves, says)
		}
		if !reflect.DeepEqual(plan, Decide(in)) {
			t.Errorf("%s: the same input gives another plan", c.reason)
		}
	}
}

// TestRebalancingSettles runs three hours of rounds over random guests with a constant load. No move may overload its target,
// no guest may move twice, and a zone never has more moves than allowed.
func TestRebalancingSettles(t *testing.T) {
	total := 0
	rapid.Check(t, func(t *rapid.T) {
		in := Input{Now: noon, Settings: Defaults, Refusal: allow}
		in.Settings.MaxMoves = rapid.IntRange(1, 3).Draw(t, "max moves")
		for n := range rapid.IntRange(2, 6).Draw(t, "hosts") {
			var guests []Guest
			for g := range rapid.IntRange(0, 6).Draw(t, "guests") {
				guests = append(guests, guest(fmt.Sprint(n, "-", g), float64(rapid.IntRange(0, 8).Draw(t, "half CPUs"))/2, 400*rapid.IntRange(1, 4).Draw(t, "memory")))
			}
			in.Hosts = append(in.Hosts, steady(fmt.Sprint(n), guests...))
		}
		host := func(id string) *Host {
			return &in.Hosts[slices.IndexFunc(in.Hosts, func(h Host) bool { return h.ID == id })]
		}
		moved := map[string]bool{}
		for range 180 {
			moves := Decide(in).Moves
			if len(moves) > in.Settings.MaxMoves {
				t.Fatalf("%d moves at once", len(moves))
			}
			for _, m := range moves {
				from, to := host(m.From), host(m.To)
				if excess(loadOf(from.Guests), in.Settings) <= 0 {
					t.Fatalf("%+v leaves a host that is not overloaded", m)
				}
				i := slices.IndexFunc(from.Guests, func(g Guest) bool { return g.Instance == m.Instance })
				to.Guests = append(to.Guests, from.Guests[i])
				from.Guests = slices.Delete(from.Guests, i, i+1)
				if l := loadOf(to.Guests); excess(l, in.Settings) > -margin+0.001 || moved[m.Instance] {
					t.Fatalf("%+v: the target has %+v; moved before: %t", m, l, moved[m.Instance])
				}
				moved[m.Instance], total = true, total+1
				in.Moves = append(in.Moves, model.RebalanceMove{Instance: m.Instance, Zone: "a", From: m.From, To: m.To, Started: in.Now, Ended: in.Now})
			}
			in.Now = in.Now.Add(time.Minute)
			for i := range in.Hosts {
				in.Hosts[i].Samples = append(in.Hosts[i].Samples[1:], Sample{time.Minute, loadOf(in.Hosts[i].Guests)})
			}
		}
	})
	if total == 0 {
		t.Error("no case had a move")
	}
}

func TestExpired(t *testing.T) {
	moves := slices.Repeat([]model.RebalanceMove{{ID: "kept", Ended: noon.Add(-24 * time.Hour)}}, keepMoves)
	moves[1] = model.RebalanceMove{ID: "old", Ended: noon.Add(-keepFor - 1)}
	moves = append(moves, model.RebalanceMove{ID: "open"}, model.RebalanceMove{ID: "resting", Ended: noon.Add(-time.Hour)},
		model.RebalanceMove{ID: "surplus", Ended: noon.Add(-24 * time.Hour)})
	if got := expired(moves, noon); !slices.Equal(got, []string{"old", "surplus"}) {
		t.Error(got)
	}
}
