package policy

import (
	"slices"
	"strings"
)

// Level has the service control policies of the organization's root, a unit or an account.
type Level struct {
	Name     string // such as "the unit cloud-101"
	Policies []Attached
}

// Levels limit what a member of an organization may do. Each level must allow a request, and none may deny it.
type Levels []Level

// For returns the levels that can refuse an action, with only their statements about that action.
func (all Levels) For(action string) (out Levels) {
	for _, l := range all {
		l.Policies = narrow(l.Policies, strings.ToLower(action))
		allowsAll := len(l.Policies) > 0 && l.Policies[0].breadth() > 0
		denies := slices.ContainsFunc(l.Policies, func(p Attached) bool {
			return slices.ContainsFunc(p.Statements, func(s *Statement) bool { return s.deny })
		})
		if denies || !allowsAll {
			out = append(out, l)
		}
	}
	return out
}

// Limit returns the decision of the other policies, or the levels' refusal.
func (all Levels) Limit(r *Request, d Decision) Decision {
	if len(all) == 0 || d.Effect == ExplicitDeny {
		return d
	}
	e := evaluation{Request: r, action: strings.ToLower(r.Action)}
	for _, l := range all {
		switch f := e.look(OfControl, l.Policies...); {
		case f.deny != nil:
			return Decision{Effect: ExplicitDeny, By: []Match{*f.deny}, Level: l.Name}
		case f.allow == nil:
			d = Decision{Effect: ImplicitDeny, Missing: OfControl + Sort(" of "+l.Name), Level: l.Name}
		}
	}
	return d
}

// OnlyDenies reports whether a policy has no Allow statement.
func (p *Policy) OnlyDenies() bool {
	return !slices.ContainsFunc(p.Statements, func(s *Statement) bool { return !s.deny })
}
