package policy

import (
	"fmt"
	"slices"
	"strings"
)

// Effect is what is decided of a request.
type Effect int

// The effects, in the order of their weight: of several the greatest counts.
const (
	Allowed Effect = iota
	ImplicitDeny
	ExplicitDeny
)

// String returns the effect as the policy simulator writes it.
func (e Effect) String() string { return [...]string{"allowed", "implicitDeny", "explicitDeny"}[e] }

// Request is one action on one resource.
type Request struct {
	Principal Principal
	Action    string // such as ec2:StopInstances
	Resource  string // an ARN, or * where the action knows none. What is about to be made has * for an id
	// Owner is the account of the resource; empty is the ARN's, or the principal's where that has none.
	Owner   string
	Context Context
}

// Attached is a policy with the name by which answers call it.
type Attached struct {
	Name string
	*Policy
}

// Policies are all that apply to a request. What is nil is not there, which is not the same
// as an empty list of session policies or a policy that allows nothing.
type Policies struct {
	Identity []Attached // the caller's own, and its groups'
	Boundary *Attached
	Session  []Attached // given when the session was made
	Resource *Attached  // the resource's, or the trust policy of a role that is to be taken on
	// Required says that a resource's policy must allow, too, as that of a role or a key does.
	Required bool

	only string // For's: all statements are about this action, in lower case
}

// Sort says where a statement was found.
type Sort string

// The sorts of policies, as messages name them.
const (
	OfIdentity Sort = "identity-based policy"
	OfBoundary Sort = "permissions boundary"
	OfSession  Sort = "session policy"
	OfResource Sort = "resource-based policy"
	OfControl  Sort = "service control policy"
)

// Match is a statement that had a part in a decision.
type Match struct {
	Sort      Sort
	Policy    string
	Statement *Statement
}

// String names the statement for people.
func (m Match) String() string {
	s := fmt.Sprintf("statement %d", m.Statement.Index+1)
	if m.Statement.Sid != "" {
		s += " (" + m.Statement.Sid + ")"
	}
	return fmt.Sprintf("%s of the %s %s", s, m.Sort, m.Policy)
}

// Decision is the answer to a request.
type Decision struct {
	Effect Effect
	// By has the statements that decided: the one that denies, or those that together allow.
	By []Match
	// Missing is the sort of policy that did not allow, of an implicit denial.
	Missing Sort
	// Level names the level of the organization that refused, if one did.
	Level string
}

// String says why, as the end of a sentence about the request.
func (d Decision) String() string {
	var by []string
	for _, m := range d.By {
		by = append(by, m.String())
	}
	switch {
	case d.Effect == ExplicitDeny && d.Level != "":
		return "denied by " + by[0] + " on " + d.Level
	case d.Effect == ExplicitDeny:
		return "denied by " + strings.Join(by, " and ")
	case d.Effect == ImplicitDeny:
		return fmt.Sprintf("no %s allows it", d.Missing)
	case len(by) == 0:
		return "allowed for the account's root user"
	}
	return "allowed by " + strings.Join(by, " and ")
}

// found is what one sort of policies says of a request.
type found struct {
	allow, deny *Match
	grant       grant // of a resource's policy, how directly it allows
}

// Decide returns what a request may do by the policies that apply. All denials are looked for
// first. Then, in the resource's own account, an allowance by the caller's policies or by the
// resource's is enough; in another account it takes both. A boundary and session policies
// limit what they are named in, and give nothing.
func Decide(r *Request, p *Policies) Decision {
	e := evaluation{Request: r, action: strings.ToLower(r.Action)}
	e.known = p.only != "" && p.only == e.action
	if e.action == "" {
		return Decision{Effect: ImplicitDeny, Missing: OfIdentity}
	}
	var own, boundary, session, resource found
	if r.Principal.Kind != Root { // nothing can be attached to it
		own = e.look(OfIdentity, p.Identity...)
		if p.Boundary != nil {
			boundary = e.look(OfBoundary, *p.Boundary)
		}
		session = e.look(OfSession, p.Session...)
	}
	if p.Resource != nil {
		e.bounded = p.Boundary != nil && (r.Principal.Kind == User || r.Principal.Kind == Session)
		resource = e.look(OfResource, *p.Resource)
	}
	for _, f := range []found{own, boundary, session, resource} {
		if f.deny != nil {
			return Decision{Effect: ExplicitDeny, By: []Match{*f.deny}}
		}
	}
	if r.Principal.Kind == Root && e.action == "sts:assumerole" { // roles are for others
		return Decision{Effect: ImplicitDeny, Missing: OfIdentity}
	}
	local := r.Principal.Account != "" && r.owner() == r.Principal.Account
	if r.Principal.Account == "" || (local && resource.grant == directly) {
		return allowedBy(OfResource, resource)
	}
	if (!local && resource.allow == nil) || (p.Required && resource.allow == nil) {
		return Decision{Effect: ImplicitDeny, Missing: OfResource}
	}
	if r.Principal.Kind == Root {
		return allowedBy("", resource)
	}
	var by []found
	if !local || resource.grant != byRole {
		if own.allow == nil {
			return Decision{Effect: ImplicitDeny, Missing: OfIdentity}
		}
		by = append(by, own)
	}
	if p.Boundary != nil {
		if boundary.allow == nil {
			return Decision{Effect: ImplicitDeny, Missing: OfBoundary}
		}
		by = append(by, boundary)
	}
	if p.Session != nil {
		if session.allow == nil {
			return Decision{Effect: ImplicitDeny, Missing: OfSession}
		}
		by = append(by, session)
	}
	return allowedBy("", append(by, resource)...)
}

// For returns the policies with what they say of one action alone. Decide gives the same effect
// by them, sooner: whoever decides often keeps them.
func (p *Policies) For(action string) *Policies {
	action = strings.ToLower(action)
	out := *p
	out.only = action
	out.Identity, out.Session = narrow(p.Identity, action), narrow(p.Session, action)
	if p.Boundary != nil {
		out.Boundary = &narrow([]Attached{*p.Boundary}, action)[0]
	}
	if p.Resource != nil {
		out.Resource = &narrow([]Attached{*p.Resource}, action)[0]
	}
	return &out
}

// Under returns the policies with that of a resource, which must allow, too.
func (p *Policies) Under(resource Attached) *Policies {
	out := *p
	if p.only != "" {
		resource = narrow([]Attached{resource}, p.only)[0]
	}
	out.Resource, out.Required = &resource, true
	return &out
}

func narrow(all []Attached, action string) []Attached {
	if all == nil {
		return nil
	}
	out := make([]Attached, len(all))
	for i, p := range all {
		out[i] = Attached{p.Name, &Policy{}}
		for _, s := range p.Statements {
			if s.matchesAction(action) != s.notActions {
				out[i].Statements = append(out[i].Statements, s)
			}
		}
		slices.SortStableFunc(out[i].Statements, func(a, b *Statement) int { return b.breadth() - a.breadth() })
	}
	// One that allows is enough: the statements that allow most are looked at first, and then no other that allows.
	slices.SortStableFunc(out, func(a, b Attached) int { return b.breadth() - a.breadth() })
	return out
}

// breadth is that of the policy's first statement.
func (p *Policy) breadth() int {
	if len(p.Statements) == 0 {
		return 0
	}
	return p.Statements[0].breadth()
}

// breadth is 1 for a statement that allows an action on everything.
func (s *Statement) breadth() int {
	if s.deny || len(s.conditions) > 0 || s.notResources {
		return 0
	}
	for i := range s.resources {
		if r := &s.resources[i]; len(r.variables) == 0 && r.parts[0] == string([]byte{anyText}) {
			return 1
		}
	}
	return 0
}

// allowedBy returns an allowance by all that were found. If needed names a sort, one of it must
// be there.
func allowedBy(needed Sort, all ...found) Decision {
	d := Decision{Effect: Allowed}
	for _, f := range all {
		if f.allow != nil {
			d.By = append(d.By, *f.allow)
		}
	}
	if needed != "" && len(d.By) == 0 {
		return Decision{Effect: ImplicitDeny, Missing: needed}
	}
	return d
}

// owner returns the resource's account.
func (r *Request) owner() string {
	if r.Owner != "" {
		return r.Owner
	}
	if parts := strings.SplitN(r.Resource, ":", 6); len(parts) == 6 && parts[4] != "" {
		return parts[4]
	}
	return r.Principal.Account
}

// evaluation is one request on its way through the policies.
type evaluation struct {
	*Request
	action  string // in lower case
	known   bool   // that all statements are about the action
	bounded bool
}

// look goes through policies of one sort until a statement denies. Of those that allow it keeps
// the one that speaks of the caller most directly.
func (e *evaluation) look(sort Sort, all ...Attached) (f found) {
	for _, p := range all {
		for _, s := range p.Statements {
			g := directly
			if sort == OfResource {
				g = s.speaksOf(&e.Principal, e.bounded)
			}
			if g == nobody || (!s.deny && f.allow != nil && g <= f.grant) || !s.applies(e) {
				continue
			}
			m := &Match{Sort: sort, Policy: p.Name, Statement: s}
			if s.deny {
				f.deny = m
				return f
			}
			f.allow, f.grant = m, g
		}
	}
	return f
}

// applies reports whether a statement is about the action and the resource, and its conditions
// are met.
func (s *Statement) applies(e *evaluation) bool {
	if (!e.known && s.matchesAction(e.action) == s.notActions) || !s.matchesResource(e) {
		return false
	}
	for i := range s.conditions {
		if !s.conditions[i].holds(e.Context) {
			return false
		}
	}
	return true
}

func (s *Statement) matchesAction(action string) bool {
	for _, a := range s.actions {
		if a[0] < anyChar && a[0] != action[0] {
			continue // most are of another service
		}
		if like(a, action) {
			return true
		}
	}
	return false
}

func (s *Statement) matchesResource(e *evaluation) bool {
	if s.resources == nil {
		return true
	}
	unsure := false
	for i := range s.resources {
		matched, known := s.resources[i].matches(e.Context, e.Resource, likeARN)
		unsure = unsure || !known
		if matched {
			return !s.notResources
		}
	}
	// What a variable without a value would have taken out is not given away.
	return s.notResources && (s.deny || !unsure)
}
