package rules

import (
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/state/model"
)

// members advances each instance through its lifecycle, and counts the instances.
func (p *pass) members() {
	for i := range p.Members {
		m := &p.Members[i]
		switch {
		case m.State.Counts():
			p.left, p.alive = append(p.left, m), p.alive+m.Units()
			p.zones[m.Zone] += m.Units()
		case m.State.Warmed() && !m.State.Ending():
			p.warm = append(p.warm, m)
		case m.State.Ending() && !m.State.Warmed() && !m.Lost:
			p.alive += m.Units()
		}
		p.member(m)
	}
}

func (p *pass) member(m *Member) {
	for _, w := range m.Waits {
		if p.due(w.Until) {
			p.do(Step{Do: Expire, Instance: m.ID, Name: w.Hook})
			return
		}
	}
	switch s := m.State; {
	case s.Ending():
		p.ending(m)
	case s == model.MemberDetaching && !m.Draining, s == model.MemberStandby && m.EC2 == model.StateTerminated:
		p.do(Step{Do: Forget, Instance: m.ID})
	case s == model.MemberEnteringStandby && !m.Draining:
		p.move(m, model.MemberStandby)
	case !s.Counts() && !s.Warmed():
	case m.Unhealthy != "":
		if p.Does("ReplaceUnhealthy") && p.Does("Terminate") {
			p.terminate(m, m.Unhealthy)
		}
	default:
		if why := p.sick(m); why != "" && p.Does("HealthCheck") {
			p.do(Step{Do: Condemn, Instance: m.ID, Why: why})
		} else if m.EC2 == model.StateRunning && len(m.Waits) == 0 {
			p.arriving(m)
		}
	}
}

func (p *pass) arriving(m *Member) {
	switch s := m.State; {
	case s == model.MemberPending && len(Hooks(p.ScalingGroup, m.ScalingInstance)) > 0:
		p.move(m, model.MemberPendingWait)
	case s == model.MemberPending, s == model.MemberPendingWait:
		p.move(m, model.MemberInService)
	case m.Draining:
	case s == model.WarmedPending && len(Hooks(p.ScalingGroup, m.ScalingInstance)) > 0:
		p.move(m, model.WarmedWait)
	case s == model.WarmedPending, s == model.WarmedWait:
		p.move(m, model.LifecycleState(m.Heading(p.ScalingGroup)))
	}
}

func (p *pass) ending(m *Member) {
	switch {
	case !p.Deleting && (len(m.Waits) > 0 || (m.Draining && m.EC2 == model.StateRunning)):
	case !p.Deleting && m.State == model.MemberTerminating && len(Hooks(p.ScalingGroup, m.ScalingInstance)) > 0:
		p.move(m, model.MemberTerminatingWait)
	case m.State == model.MemberTerminatingWait:
		p.move(m, model.MemberTerminatingProceed)
	case m.EC2 == model.StateTerminated:
		p.do(Step{Do: Forget, Instance: m.ID})
	case m.EC2 != model.StateShuttingDown:
		p.do(Step{Do: End, Instance: m.ID})
	}
}

// Hooks returns the lifecycle hooks that apply to an instance's current transition. No hook applies to an instance that
// is being attached or is returning from standby.
func Hooks(g *model.ScalingGroup, m *model.ScalingInstance) []model.LifecycleHook {
	leaves := m.Origin == model.PlaceGroup || m.State.Ending()
	return slices.DeleteFunc(slices.Clone(g.Hooks), func(h model.LifecycleHook) bool { return h.Launching == leaves || (leaves && m.State.Counts()) })
}

// sick returns the reason to replace an instance, or "".
func (p *pass) sick(m *Member) string {
	rests := (m.State == model.WarmedStopped || m.State == model.WarmedHibernated) && (m.EC2 == model.StateStopping || m.EC2 == model.StateStopped)
	switch {
	case rests:
	case m.EC2 != model.StateRunning && m.EC2 != model.StatePending:
		return "an EC2 health check indicating it has been terminated or stopped"
	case !m.Impaired.IsZero() && p.due(m.Impaired.Add(patience)) && (m.Lost || p.due(After(m.Since, p.Grace))):
		return "EC2 instance status checks failure"
	case m.Failing && m.State == model.MemberInService && strings.Contains(p.HealthCheck, "ELB") && p.due(After(m.Since, p.Grace)) &&
		p.due(After(m.Restarted, max(p.Grace, restartGrace))):
		return "an ELB system health check failure"
	}
	return ""
}

// serves reports whether an instance is serving its share of the load.
func (m *Member) serves() bool {
	return m.State == model.MemberInService && m.Unhealthy == "" && !m.Unchecked && !m.Failing
}
