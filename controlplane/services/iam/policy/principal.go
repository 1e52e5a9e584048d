package policy

import (
	"regexp"
	"strings"

	"github.com/micacloud/mica/internal/aws/arn"
)

// PrincipalKind is the type of a caller.
type PrincipalKind int

// The kinds of principals.
const (
	User      PrincipalKind = iota // or a session of GetSessionToken, which is the user's own
	Session                        // of a role
	Root                           // an account's root user
	Service                        // such as ec2.amazonaws.com
	Federated                      // a user authenticated by an identity provider
)

// Principal is the caller.
type Principal struct {
	Kind    PrincipalKind
	Account string // 12 digits; a service has none
	Name    string // a user's, or the role's; a service's or provider's
	Path    string // of the user or role; empty is /
	Session string // the session's name
	ID      string // the user's or role's unique id
	// Federated is the name of the federated user for whom a user or the root requested credentials. It is empty for a
	// direct call.
	Federated string
}

// ARN returns the principal's aws:PrincipalArn. For a session, that is the ARN of its role.
func (p Principal) ARN() string {
	if p.Federated != "" {
		return arn.Of("sts", "", p.Account, "federated-user/"+p.Federated)
	}
	path := p.Path
	if path == "" {
		path = "/"
	}
	switch p.Kind {
	case User:
		return arn.IAM(p.Account, "user"+path+p.Name)
	case Session:
		return arn.IAM(p.Account, "role"+path+p.Name)
	case Root:
		return arn.Root(p.Account)
	default:
		return p.Name
	}
}

// SessionARN names the caller as GetCallerIdentity does.
func (p Principal) SessionARN() string {
	if p.Kind == Session {
		return arn.Of("sts", "", p.Account, "assumed-role/"+p.Name+"/"+p.Session)
	}
	return p.ARN()
}

// principal is one entry of a Principal element.
type principal struct {
	kind string // AWS, Service, Federated, CanonicalUser; empty is everybody
	text string
}

var (
	accountForm   = regexp.MustCompile(`^\d{12}$`)
	principalForm = regexp.MustCompile(`^arn:aws:(iam::\d{12}:(root|(user|role)/[^*]+)|sts::\d{12}:(assumed-role/[^/*]+/[^/*]+|federated-user/[^/*]+))$`)
	uniqueIDForm  = regexp.MustCompile(`^A[A-Z0-9]{15,}(:[^/*]+)?$`) // of a user or role, or of a session
)

func isAWSPrincipal(text string) bool {
	return principalForm.MatchString(text) || uniqueIDForm.MatchString(text)
}

func (p *parser) principal(s *Statement, n *node, in map[string]*node) error {
	plain, negated := in["Principal"], in["NotPrincipal"]
	from := plain
	switch {
	case p.kind == Identity && (plain != nil || negated != nil):
		if from == nil {
			from = negated
		}
		return p.about(from, "an identity-based policy cannot specify a principal: it applies to the user, group or role that it is attached to")
	case p.kind == Identity:
		return nil
	case plain != nil && negated != nil:
		return p.about(negated, "a statement cannot have both \"Principal\" and \"NotPrincipal\"")
	case plain == nil && negated == nil:
		return p.about(n, "a statement requires the element \"Principal\"")
	case negated != nil && (p.kind == Trust || !s.deny):
		return p.about(negated, "\"NotPrincipal\" is allowed only in Deny statements of resource-based policies")
	case negated != nil:
		from, s.notPrincipal = negated, true
	}
	if from.kind == '"' {
		if from.text != "*" {
			return p.about(from, "a principal must be \"*\" or an object, such as {\"AWS\": \"123456789012\"}")
		}
		s.principals = []principal{{}}
		return nil
	}
	kinds, err := p.members(from, "a principal", "AWS", "Service", "Federated", "CanonicalUser")
	if err != nil {
		return err
	}
	if len(kinds) == 0 {
		return p.about(from, "the principal must not be empty")
	}
	for i, kind := range from.names {
		list, err := p.texts(from.items[i])
		if err != nil {
			return err
		}
		if len(list) == 0 {
			return p.about(from.items[i], "the list must not be empty")
		}
		for _, item := range list {
			one, err := p.onePrincipal(kind, item)
			if err != nil {
				return err
			}
			s.principals = append(s.principals, one)
			p.named = append(p.named, Named{kind, item.text, item.start, item.end})
		}
	}
	return nil
}

func (p *parser) onePrincipal(kind string, item *node) (principal, error) {
	one := principal{kind, item.text}
	switch {
	case kind == "AWS" && item.text == "*":
		return principal{}, nil
	case kind != "AWS" && item.text != "" && !strings.Contains(item.text, "*"):
		return one, nil
	case kind != "AWS":
		return one, p.about(item, "invalid principal %q: the name must not be empty or contain wildcards", item.text)
	case accountForm.MatchString(item.text):
		one.text = arn.Root(item.text)
	case !isAWSPrincipal(item.text):
		return one, p.about(item,
			"invalid principal %q: expected \"*\", an account ID, or the full ARN of an account root, user, role or session, without wildcards", item.text)
	}
	return one, nil
}

// grant is how directly a resource policy names a principal. Within the principal's account, this determines which
// other policies can still limit the permission.
type grant int

const (
	nobody    grant = iota
	byAccount       // the account's identity policies must allow it too
	byRole          // limited by a boundary and a session's policies
	directly        // limited only by an explicit denial
)

// of returns how directly an entry names a principal.
func (e principal) of(p *Principal) grant {
	switch {
	case e.kind == "":
		return directly
	case e.kind == "Service" && p.Kind == Service, e.kind == "Federated" && p.Kind == Federated:
		if e.text == p.Name {
			return directly
		}
		return nobody
	case e.kind != "AWS" || p.Account == "":
		return nobody
	case e.text == arn.Root(p.Account) && p.Kind != Root:
		return byAccount
	case e.text == p.ARN(), p.ID != "" && e.text == p.ID:
		if p.Kind == Session {
			return byRole
		}
		return directly
	case p.Kind == Session && e.text == p.SessionARN():
		return directly
	}
	return nobody
}

// speaksOf returns how directly a statement names a principal.
func (s *Statement) speaksOf(p *Principal, bounded bool) grant {
	best := nobody
	account := false
	for _, e := range s.principals {
		g := e.of(p)
		best = max(best, g)
		account = account || (e.kind != "AWS" && g > nobody) || (e.kind == "AWS" && e.text == arn.Root(p.Account))
	}
	if !s.notPrincipal {
		return best
	}
	// A Deny with NotPrincipal exempts only the principals that are listed together with their account, and that have
	// no permissions boundary. An account that is listed without any of its principals exempts all of them.
	spared := account && (best > byAccount || !s.namesWithin(p.Account))
	if spared && !bounded {
		return nobody
	}
	return directly
}

// namesWithin reports whether an entry names a user, role or session of an account. The unique ID of a deleted principal
// does not tell its account, so it counts for every account. Otherwise a deletion would exempt all who remain.
func (s *Statement) namesWithin(account string) bool {
	for _, e := range s.principals {
		if e.kind == "AWS" && !strings.HasSuffix(e.text, ":root") && (strings.Contains(e.text, "::"+account+":") || !arn.Is(e.text)) {
			return true
		}
	}
	return false
}
