package policy

import (
	"fmt"
	"slices"
	"strings"
)

// Effect is the outcome of evaluating a request.
type Effect int

// The effects, in ascending order of precedence.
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
	Resource  string // an ARN, or * if the action has no resource; a resource that is being created has * as its id
	// Owner is the resource's account. If it is empty, the account in the ARN is used, or else the principal's account.
	Owner   string
	Context Context
}

// Attached is a policy with the name that decisions use for it.
type Attached struct {
	Name string
	*Policy
}

// Policies are all the policies that apply to a request. A nil field means no such policy, which differs from an empty
// list of session policies or a policy that allows nothing.
type Policies struct {
	Identity []Attached // the caller's own, and its groups'
	Boundary *Attached
	Session  []Attached // given when the session was made
	Resource *Attached  // the resource policy, or the trust policy of the role to assume
	// Required says that a resource's policy must allow, too, as that of a role or a key does.
	Required bool

	only string // set by For: all statements are about this action, in lower case
}

// Sort is the type of policy that contains a statement.
type Sort string

// The sorts of policies, as messages name them.
const (
	OfIdentity Sort = "identity-based policy"
	OfBoundary Sort = "permissions boundary"
	OfSession  Sort = "session policy"
	OfResource Sort = "resource-based policy"
	OfControl  Sort = "service control policy"
)

// Match is a statement that contributed to a decision.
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
	// Missing is the type of policy that lacked an Allow, in an implicit denial.
	Missing Sort
	// Level names the level of the organization that refused, if one did.
	Level string
}

// String returns the reason for the decision, as the end of a sentence about the request.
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

// found is the result of evaluating one type of policy for a request.
type found struct {
	allow, deny *Match
	grant       grant // for a resource policy: how directly it names the principal
}

// Decide evaluates a request against the policies that apply. It checks for explicit denials first. Then, within the
// resource's account, an Allow in either the identity policies or the resource policy is enough. Cross-account access
// needs both. A permissions boundary and session policies only limit permissions, and never grant any.
func Decide(r *Request, p *Policies) Decision {
	e := evaluation{Request: r, action: strings.ToLower(r.Action)}
	e.known = p.only != "" && p.only == e.action
	if e.action == "" {
		return Decision{Effect: ImplicitDeny, Missing: OfIdentity}
	}
	var own, boundary, session, resource found
	if r.Principal.Kind != Root { // the root user has no identity policies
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
	if r.Principal.Kind == Root && e.action == "sts:assumerole" { // the root user cannot assume roles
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

// For returns the policies with only their statements about one action. Decide gives the same effect with the result,
// but faster, so frequent callers should cache it.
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

// Under returns the policies with a resource policy that must also allow the request.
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
	// One Allow is enough, so the broadest statements come first. After a match, the other Allow statements are
	// skipped.
	slices.SortStableFunc(out, func(a, b Attached) int { return b.breadth() - a.breadth() })
	return out
}

// breadth returns the breadth of the policy's first statement.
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

// allowedBy returns an Allow decision from all the matches. If needed is set and nothing allows, it returns an implicit
// denial for that type of policy.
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

// evaluation is the state of evaluating one request.
type evaluation struct {
	*Request
	action  string // in lower case
	known   bool   // all statements are known to be about the action
	bounded bool
}

// look evaluates policies of one type until a statement denies. Of the Allow statements, it keeps the statement that
// names the caller most directly.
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
			continue // most patterns are for another service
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
	// An Allow does not apply if a NotResource pattern has an unresolved variable, because the pattern might have
	// excluded the resource.
	return s.notResources && (s.deny || !unsure)
}
