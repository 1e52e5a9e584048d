// Package rebalance migrates guests off hosts that stay overloaded. It is off until the operator turns it on.
//
// Hosts measure their own load and keep its history. In each round the leader reads that history, Decide chooses moves,
// and lifecycle.Migrate starts them, so every rule of a manual migration applies. The stored moves are the only memory
// between rounds, so a new leader continues where the old one stopped.
package rebalance

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

const (
	// overloadedShare is the share of the period in which a host must have been over a threshold.
	overloadedShare = 0.9
	// margin is the number of percentage points by which a target must stay below both thresholds after a move. It keeps
	// the target from becoming the next source.
	margin = 10
	// leastRelief is the number of percentage points by which a move must lower the source's load.
	leastRelief = 2
	// restPeriods is the number of periods, and leastRest the shortest time, before an instance is moved again.
	restPeriods = 6
	leastRest   = time.Hour
	// maxChecks bounds the rehearsed migrations for one host in one round, and maxTargets those for one guest.
	maxChecks, maxTargets = 200, 20
)

// Load is the use of a host, in percent.
type Load struct{ CPU, Memory float64 }

// Sample is a host's load for a length of time.
type Sample struct {
	Length time.Duration
	Load
}

// Host is a host with its measured load.
type Host struct {
	ID, Name, Zone, Arch string
	Unusable             string // why the host is neither a source nor a target; empty if it can be both
	Closed               bool   // it takes no new guests
	Migrating            bool   // a guest is migrating to or from it, for any reason
	CPUs, MemoryMiB      int
	Samples              []Sample // of the last period, oldest first
	Guests               []Guest
}

// Guest is a running guest with its measured load.
type Guest struct {
	Instance string
	// CPUs is the number of processors that it keeps busy. Demand adds those that it waits for, which it would use on a
	// host with idle processors.
	CPUs, Demand float64
	MemoryMiB    int
	Since        time.Time // when it came to this host
	Stays        string    // why it must not be moved; empty if it may
}

// Input is all that a decision depends on.
type Input struct {
	Now      time.Time
	Settings model.RebalanceSettings
	Hosts    []Host
	Moves    []model.RebalanceMove // earlier ones
	// Refusal says why an instance cannot migrate to a host, or to any host if to is empty. It returns "" if it can.
	// It must depend only on the state that the input was made from.
	Refusal func(instance, to string) string
}

// Plan is the decision of one round.
type Plan struct {
	Moves []Move
	Hosts []Verdict // in the order of the input
}

// Move is a migration to start.
type Move struct {
	Instance, Zone   string
	From, To         string // host IDs
	FromName, ToName string
	Why              string
}

// Verdict explains what a round does about one host.
type Verdict struct {
	ID, Name, Zone string
	Measured       bool
	Load                // averaged over the period
	Overloaded     bool // for the whole period
	Text           string
	Guests         []string `json:",omitempty"` // why each guest of an overloaded host stays
}

// usage summarizes a host's samples.
type usage struct {
	mean, last Load
	covered    time.Duration
	// cpu and memory are set if the host was over that threshold for nearly all of the period, and still is.
	cpu, memory bool
}

func usageOf(h *Host, s model.RebalanceSettings) (u usage) {
	var overCPU, overMemory time.Duration
	for _, x := range h.Samples {
		u.covered, u.last = u.covered+x.Length, x.Load
		u.mean.CPU += x.CPU * x.Length.Seconds()
		u.mean.Memory += x.Memory * x.Length.Seconds()
		if x.CPU > float64(s.CPUPercent) {
			overCPU += x.Length
		}
		if x.Memory > float64(s.MemoryPercent) {
			overMemory += x.Length
		}
	}
	if u.covered <= 0 {
		return usage{}
	}
	u.mean = Load{u.mean.CPU / u.covered.Seconds(), u.mean.Memory / u.covered.Seconds()}
	sustained := func(over time.Duration) bool {
		return u.covered >= s.Period && float64(over) >= overloadedShare*float64(u.covered)
	}
	u.cpu = sustained(overCPU) && u.last.CPU > float64(s.CPUPercent)
	u.memory = sustained(overMemory) && u.last.Memory > float64(s.MemoryPercent)
	return u
}

// peak is the load to plan with: a target that has just become busy must not look idle.
func (u usage) peak() Load {
	return Load{max(u.mean.CPU, u.last.CPU), max(u.mean.Memory, u.last.Memory)}
}

// excess is the largest distance of a load above a threshold, in percentage points. It is negative below both.
func excess(l Load, s model.RebalanceSettings) float64 {
	return max(l.CPU-float64(s.CPUPercent), l.Memory-float64(s.MemoryPercent))
}

// round is the working state of Decide.
type round struct {
	Input
	usage   []usage
	waits   map[string]string    // by host: why it takes part in no move now
	moving  map[string]int       // by zone: moves in progress or planned
	movedAt map[string]time.Time // by instance
}

// Decide chooses the moves of one round. It is a pure function.
//
// A host takes part in at most one move, and then rests for a period, so that the next decision uses only load that was
// measured after the move.
func Decide(in Input) Plan {
	r := newRound(in)
	plan := Plan{Moves: []Move{}, Hosts: make([]Verdict, len(in.Hosts))}
	var sources []int
	for i := range in.Hosts {
		if plan.Hosts[i] = r.verdict(i); plan.Hosts[i].Text == "" {
			sources = append(sources, i)
		}
	}
	slices.SortStableFunc(sources, func(a, b int) int { // the worst first
		return cmp.Compare(excess(r.usage[b].mean, in.Settings), excess(r.usage[a].mean, in.Settings))
	})
	for _, i := range sources {
		h, v := &in.Hosts[i], &plan.Hosts[i]
		if r.moving[h.Zone] >= in.Settings.MaxMoves {
			v.Text = "overloaded; waiting for other moves in the zone to finish"
			continue
		}
		m, stay := r.relieve(i)
		if m == nil {
			v.Text, v.Guests = "overloaded, and no guest can be moved", stay
			continue
		}
		v.Text = fmt.Sprintf("overloaded; %s moves to %s", m.Instance, m.ToName)
		r.waits[m.To], r.moving[h.Zone] = "a migration is planned", r.moving[h.Zone]+1
		plan.Moves = append(plan.Moves, *m)
	}
	return plan
}

func newRound(in Input) *round {
	r := &round{Input: in, waits: map[string]string{}, moving: map[string]int{}, movedAt: map[string]time.Time{}}
	for _, m := range in.Moves {
		why := ""
		if m.Ended.IsZero() {
			r.moving[m.Zone]++
			why = "a migration is in progress"
		} else if in.Now.Sub(m.Ended) < in.Settings.Period {
			why = "measuring again after a move"
		}
		if why != "" {
			r.waits[m.From], r.waits[m.To] = why, why
		}
		if m.Started.After(r.movedAt[m.Instance]) {
			r.movedAt[m.Instance] = m.Started
		}
	}
	for i := range in.Hosts {
		h := &in.Hosts[i]
		u := usageOf(h, in.Settings)
		r.usage = append(r.usage, u)
		switch {
		case h.Unusable != "":
			r.waits[h.ID] = h.Unusable
		case h.Migrating:
			r.waits[h.ID] = "a migration is in progress"
		case u.covered < in.Settings.Period || h.CPUs <= 0 || h.MemoryMiB <= 0:
			r.waits[h.ID] = fmt.Sprintf("measured for only %s of %s", Short(u.covered), Short(in.Settings.Period))
		}
	}
	return r
}

// verdict describes a host. Its Text is empty if a guest should leave the host.
func (r *round) verdict(i int) Verdict {
	h, u := &r.Hosts[i], r.usage[i]
	v := Verdict{ID: h.ID, Name: h.Name, Zone: h.Zone, Measured: u.covered > 0, Load: u.mean, Overloaded: u.cpu || u.memory}
	switch {
	case r.waits[h.ID] != "" && v.Overloaded:
		v.Text = "overloaded; " + r.waits[h.ID]
	case r.waits[h.ID] != "":
		v.Text = r.waits[h.ID]
	case v.Overloaded:
	case excess(u.last, r.Settings) > 0:
		v.Text = "over a threshold, but not for the whole period"
	default:
		v.Text = "below the thresholds"
	}
	return v
}

// candidate is a guest of an overloaded host.
type candidate struct {
	Guest
	relief float64 // percentage points of the overloaded resource that it uses
	enough bool    // the host is below the thresholds without it
}

// candidates orders a host's guests. The smallest guest that ends the overload comes first, because memory is what a
// migration copies. Guests that only reduce the overload follow, the most effective one first.
func (r *round) candidates(i int) (out []candidate) {
	h, u := &r.Hosts[i], r.usage[i]
	waiting := 0.0
	for _, g := range h.Guests {
		waiting += g.Demand - g.CPUs
	}
	for _, g := range h.Guests {
		c, share := candidate{Guest: g}, Load{100 * g.CPUs / float64(h.CPUs), 100 * float64(g.MemoryMiB) / float64(h.MemoryMiB)}
		if u.cpu {
			c.relief = share.CPU
		}
		if u.memory {
			c.relief = max(c.relief, share.Memory)
		}
		others := 100 * (waiting - (g.Demand - g.CPUs)) / float64(h.CPUs) // the other guests take the freed processors
		c.enough = excess(Load{u.mean.CPU - share.CPU + others, u.mean.Memory - share.Memory}, r.Settings) <= 0
		out = append(out, c)
	}
	slices.SortFunc(out, func(a, b candidate) int {
		switch {
		case a.enough && b.enough:
			return cmp.Or(a.MemoryMiB-b.MemoryMiB, strings.Compare(a.Instance, b.Instance))
		case a.enough:
			return -1
		case b.enough:
			return 1
		}
		return cmp.Or(cmp.Compare(b.relief, a.relief), strings.Compare(a.Instance, b.Instance))
	})
	return out
}

// relieve returns a move for an overloaded host, or else why each of its guests stays.
func (r *round) relieve(i int) (move *Move, stay []string) {
	checks, small := maxChecks, 0
	for _, c := range r.candidates(i) {
		if c.relief < leastRelief {
			small++
			continue
		}
		why := r.mustStay(c.Guest)
		if why == "" {
			var to target
			if to, why = r.target(i, c.Guest, &checks); why == "" {
				return r.move(i, c.Guest, to), nil
			}
		}
		stay = append(stay, c.Instance+": "+why)
	}
	if small > 0 {
		stay = append(stay, fmt.Sprintf("guests that use less than %d%% of the host: %d", leastRelief, small))
	}
	if len(stay) == 0 {
		stay = []string{"the load does not come from Mica's guests"}
	}
	return nil, stay
}

func (r *round) mustStay(g Guest) string {
	rest := max(leastRest, restPeriods*r.Settings.Period)
	switch at, moved := r.movedAt[g.Instance]; {
	case g.Stays != "":
		return g.Stays
	case moved && r.Now.Sub(at) < rest:
		return fmt.Sprintf("rebalancing moved it, or tried to, less than %s ago", Short(rest))
	case r.Now.Sub(g.Since) < r.Settings.Period:
		return fmt.Sprintf("it has been on the host for less than %s", Short(r.Settings.Period))
	}
	return ""
}

// target is a host with its expected load after a move.
type target struct {
	index int
	after Load
}

// target returns the host that has the least load with the guest on it, among those that the guest can migrate to.
func (r *round) target(source int, g Guest, checks *int) (target, string) {
	from := &r.Hosts[source]
	var all []target
	for i := range r.Hosts {
		h, now := &r.Hosts[i], r.usage[i].peak()
		if i == source || h.Zone != from.Zone || h.Arch != from.Arch || h.Closed || r.waits[h.ID] != "" {
			continue
		}
		after := Load{now.CPU + 100*g.Demand/float64(h.CPUs), now.Memory + 100*float64(g.MemoryMiB)/float64(h.MemoryMiB)}
		if excess(after, r.Settings) <= -margin {
			all = append(all, target{i, after})
		}
	}
	if len(all) == 0 {
		return target{}, fmt.Sprintf("no available host would stay below %d%% CPU and %d%% memory with it",
			r.Settings.CPUPercent-margin, r.Settings.MemoryPercent-margin)
	}
	*checks--
	if *checks < 0 {
		return target{}, "too many other guests were checked first"
	}
	if why := r.Refusal(g.Instance, ""); why != "" {
		return target{}, why
	}
	slices.SortStableFunc(all, func(a, b target) int { return cmp.Compare(excess(a.after, r.Settings), excess(b.after, r.Settings)) })
	first := ""
	for _, t := range all[:min(len(all), maxTargets)] {
		*checks--
		why := r.Refusal(g.Instance, r.Hosts[t.index].ID)
		if why == "" {
			return t, ""
		}
		first = cmp.Or(first, why)
	}
	return target{}, first
}

func (r *round) move(source int, g Guest, to target) *Move {
	from, dest, u, before := &r.Hosts[source], &r.Hosts[to.index], r.usage[source], r.usage[to.index].peak()
	var over []string
	if u.cpu {
		over = append(over, fmt.Sprintf("%.0f%% of its CPU (threshold %d%%)", u.mean.CPU, r.Settings.CPUPercent))
	}
	if u.memory {
		over = append(over, fmt.Sprintf("%.0f%% of its memory (threshold %d%%)", u.mean.Memory, r.Settings.MemoryPercent))
	}
	return &Move{
		Instance: g.Instance, Zone: from.Zone, From: from.ID, To: dest.ID, FromName: from.Name, ToName: dest.Name,
		Why: fmt.Sprintf("%s used %s for %s. The instance used %.1f CPUs and %d MiB. With it, %s goes from %.0f%% to about %.0f%% CPU, "+
			"and from %.0f%% to %.0f%% memory.", from.Name, strings.Join(over, " and "), Short(r.Settings.Period), g.CPUs, g.MemoryMiB,
			dest.Name, before.CPU, to.after.CPU, before.Memory, to.after.Memory),
	}
}

// Short formats a duration without units that are zero, such as "10m".
func Short(d time.Duration) string {
	switch seconds := int(math.Round(d.Seconds())); {
	case seconds > 0 && seconds%3600 == 0:
		return fmt.Sprintf("%dh", seconds/3600)
	case seconds > 0 && seconds%60 == 0:
		return fmt.Sprintf("%dm", seconds/60)
	}
	return d.Round(time.Second).String()
}
