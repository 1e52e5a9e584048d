// Package rules decides what an Auto Scaling group does next. Next is a function of a group's state and the time, so that what
// the guide promises can be tested as a table, and a week of a thousand groups takes seconds.
package rules

import (
	"math"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Group is a group as it stands.
type Group struct {
	*model.ScalingGroup
	Members []Member
	// Zones are those in which it may launch.
	Zones []string
	// Alarmed is the name of an alarm of its refresh that fires.
	Alarmed string
}

// Member is an instance of a group.
type Member struct {
	*model.ScalingInstance
	EC2      model.State // terminated if it is gone altogether
	Launched time.Time
	// Source is when the launch configuration or the version of the template that it was made from was made; zero if that
	// is gone.
	Source time.Time
	// Ended says that it was somebody's wish that the instance stopped.
	Ended bool
	// Impaired is the time at which it began to fail a status check, or zero. An instance that is initializing does not fail.
	Impaired time.Time
	// Lost says that its host is down, so that nobody can confirm its end.
	Lost bool
	// Spot instances are AtRisk when an interruption is near.
	Spot, AtRisk bool
	// What load balancers say: it has not passed a check yet, it fails them, or it finishes its requests.
	Unchecked, Failing, Draining bool
}

// Kind is what a step does.
type Kind string

// The steps.
const (
	Launch     Kind = "launch"      // Count instances in Zone, which begin in the state To
	Wake       Kind = "wake"        // the instance leaves the warm pool for the group
	Move       Kind = "move"        // the instance comes into the state To
	Expire     Kind = "expire"      // the hook Name has waited long enough for the instance
	Condemn    Kind = "condemn"     // the instance is unhealthy, for Why
	Terminate  Kind = "terminate"   // the instance, for Why
	End        Kind = "end"         // what Terminate began goes on: the instance is ended
	Forget     Kind = "forget"      // the instance is gone, or detached
	Recover    Kind = "recover"     // launches in Zone last again
	Cool       Kind = "cool"        // the cooldown begins
	Schedule   Kind = "schedule"    // the action Name is due
	Progress   Kind = "progress"    // the refresh is now Refresh
	RemovePool Kind = "remove pool" // which has no instance left
	Remove     Kind = "remove"      // the group itself, likewise
)

// Step is one thing to do.
type Step struct {
	Do        Kind
	Instance  string
	To        model.LifecycleState
	Zone      string
	Count     int
	Spot      bool
	Name, Why string
	Refresh   *model.Refresh
}

const (
	// patience is how long a failed status check is given to mend itself.
	patience = 3 * time.Minute
	// AtOnce is the most instances that one step launches.
	AtOnce = 50
)

// Next returns what a group does now, and when it is to be looked at again without a change; zero is never.
// It stops at the first stage that has steps, so each stage can count on those before it being done.
func Next(g *Group, now time.Time) (steps []Step, again time.Time) {
	p := &pass{Group: g, now: now, target: int(g.Desired), most: int(g.Max), zones: map[string]int{}}
	stages := []func(){p.members, p.schedules, p.recovered, p.replace, p.shrink, p.grow, p.rebalance, p.pool, p.cool}
	if g.Deleting {
		stages = []func(){p.members, p.remove}
	}
	for _, stage := range stages {
		stage()
		if len(p.steps) > 0 {
			break
		}
	}
	return p.steps, p.again
}

// pass is one look at a group. Sizes are in units of capacity.
type pass struct {
	*Group
	now   time.Time
	steps []Step
	again time.Time
	left  []*Member      // those that count for the capacity
	warm  []*Member      // those of the pool that stay
	zones map[string]int // the size of left in each
	alive int            // left, and those that are still being terminated
	// target and most are the desired and the maximum size, which are larger while instances are replaced.
	target, most int
}

func (p *pass) do(s Step) { p.steps = append(p.steps, s) }

func (p *pass) move(m *Member, to model.LifecycleState) { p.do(Step{Do: Move, Instance: m.ID, To: to}) }

func (p *pass) terminate(m *Member, why string) { p.do(Step{Do: Terminate, Instance: m.ID, Why: why}) }

// due reports whether a time has come, and else asks for another look then.
func (p *pass) due(t time.Time) bool {
	if !p.now.Before(t) {
		return true
	}
	if p.again.IsZero() || t.Before(p.again) {
		p.again = t
	}
	return false
}

// After returns the time some seconds after another.
func After(t time.Time, seconds int64) time.Time {
	return t.Add(time.Duration(min(seconds, math.MaxInt32)) * time.Second)
}

func size(of []*Member) (units int) {
	for _, m := range of {
		units += m.Units()
	}
	return units
}

func (p *pass) remove() {
	if len(p.Members) == 0 {
		p.do(Step{Do: Remove})
	}
	for i := range p.Members {
		if m := &p.Members[i]; !m.State.Ending() && m.State != model.MemberDetaching {
			p.terminate(m, "a user request force deleting the AutoScalingGroup")
		}
	}
}

// schedules does the earliest action that is due.
func (p *pass) schedules() {
	if len(p.Schedules) == 0 {
		return
	}
	if first := slices.MinFunc(p.Schedules, func(a, b model.ScheduledAction) int { return a.Next.Compare(b.Next) }); p.due(first.Next) {
		p.do(Step{Do: Schedule, Name: first.Name})
	}
}

// steady reports whether no instance is on its way into service or out of it.
func (p *pass) steady() bool {
	return p.alive == size(among(p.left, func(m *Member) bool { return m.State == model.MemberInService }))
}

func (p *pass) cool() {
	if p.Cooling > 0 && p.steady() {
		p.do(Step{Do: Cool})
	}
}
