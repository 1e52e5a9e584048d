// Package rules decides what an Auto Scaling group does next. Next is a pure function of a group's state and the time.
// Table tests can therefore check the behavior in AWS's guide, and simulating a thousand groups for a week takes
// seconds.
package rules

import (
	"math"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Group is the current state of a group.
type Group struct {
	*model.ScalingGroup
	Members []Member
	// Zones are the zones in which the group may launch.
	Zones []string
	// Alarmed is the name of an alarm of the group's refresh that is in the ALARM state.
	Alarmed string
}

// Member is an instance of a group.
type Member struct {
	*model.ScalingInstance
	EC2      model.State // terminated if the instance no longer exists
	Launched time.Time
	// Source is the creation time of the instance's launch configuration or template version. It is zero if that source
	// was deleted.
	Source time.Time
	// Ended says that a user stopped or terminated the instance.
	Ended bool
	// Impaired is the time at which it began to fail a status check, or zero. An instance that is initializing does not fail.
	Impaired time.Time
	// Lost says that the instance's host is down, so its termination cannot be confirmed.
	Lost bool
	// Restarted is when the instance was last restarted because of its host, or zero.
	Restarted time.Time
	// Spot instances are AtRisk when an interruption is near.
	Spot, AtRisk bool
	// The target health from load balancers: initial, unhealthy or draining.
	Unchecked, Failing, Draining bool
}

// Kind is what a step does.
type Kind string

// The steps.
const (
	Launch     Kind = "launch"      // launch Count instances in Zone, with the initial state To
	Wake       Kind = "wake"        // the instance leaves the warm pool for the group
	Move       Kind = "move"        // the instance enters the state To
	Expire     Kind = "expire"      // the instance's wait for the hook Name has timed out
	Condemn    Kind = "condemn"     // mark the instance unhealthy, with the reason Why
	Terminate  Kind = "terminate"   // begin to terminate the instance, with the reason Why
	End        Kind = "end"         // finish the termination that Terminate began
	Forget     Kind = "forget"      // the instance is gone, or detached
	Recover    Kind = "recover"     // launches in Zone succeed again
	Cool       Kind = "cool"        // the cooldown begins
	Schedule   Kind = "schedule"    // the action Name is due
	Progress   Kind = "progress"    // set the group's refresh to Refresh
	RemovePool Kind = "remove pool" // delete the warm pool, which is now empty
	Remove     Kind = "remove"      // delete the group, which is now empty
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
	// patience is how long an instance has to recover from a failed status check.
	patience = 3 * time.Minute
	// restartGrace is the least time that an instance gets to pass its load balancer's checks after its host has booted, in seconds.
	restartGrace = 5 * 60
	// AtOnce is the most instances that one step launches.
	AtOnce = 50
)

// Next returns a group's next steps, and when to evaluate the group again if nothing changes (zero means never). It
// stops at the first stage that has steps, so each stage can assume that the earlier stages are done.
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

// pass is one evaluation of a group. Sizes are in capacity units.
type pass struct {
	*Group
	now   time.Time
	steps []Step
	again time.Time
	left  []*Member      // the members that count toward the capacity
	warm  []*Member      // the members that stay in the warm pool
	zones map[string]int // the size of left in each zone
	alive int            // the size of left, plus the members that are still terminating
	// target and most are the desired and the maximum size, which are larger while instances are replaced.
	target, most int
}

func (p *pass) do(s Step) { p.steps = append(p.steps, s) }

func (p *pass) move(m *Member, to model.LifecycleState) { p.do(Step{Do: Move, Instance: m.ID, To: to}) }

func (p *pass) terminate(m *Member, why string) { p.do(Step{Do: Terminate, Instance: m.ID, Why: why}) }

// due reports whether t has been reached. If not, it schedules another evaluation at t.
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

// schedules runs the earliest scheduled action that is due.
func (p *pass) schedules() {
	if len(p.Schedules) == 0 {
		return
	}
	if first := slices.MinFunc(p.Schedules, func(a, b model.ScheduledAction) int { return a.Next.Compare(b.Next) }); p.due(first.Next) {
		p.do(Step{Do: Schedule, Name: first.Name})
	}
}

// steady reports whether no instance is entering or leaving service.
func (p *pass) steady() bool {
	return p.alive == size(among(p.left, func(m *Member) bool { return m.State == model.MemberInService }))
}

func (p *pass) cool() {
	if p.Cooling > 0 && p.steady() {
		p.do(Step{Do: Cool})
	}
}
