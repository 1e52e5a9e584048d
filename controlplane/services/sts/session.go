package sts

import (
	"cmp"
	"regexp"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// How long temporary credentials last, in seconds.
const (
	leastSession   = 900
	defaultSession = 3600
	chainedSession = 3600 // the maximum for role chaining
	defaultToken   = 43200
	maxToken       = 129600
	maxRootToken   = 3600
)

func invalid(format string, args ...any) error { return apierr.New("ValidationError", format, args...) }

// assumeRole issues a role's credentials to a principal that the role trusts.
func assumeRole(c *action.Call, in *sts.AssumeRoleRequest) (*sts.AssumeRoleResponse, error) {
	if len(in.ProvidedContexts) > 0 {
		return nil, apierr.New("InvalidParameterValue", "Provided contexts are not supported. Omit ProvidedContexts.")
	}
	if err := checkPatterns(in); err != nil {
		return nil, err
	}

	a := assumptionOf(c, in)
	if in.SourceIdentity != nil && *in.SourceIdentity != a.sourceIdentity {
		return nil, apierr.WithStatus(403, "AccessDenied", "The source identity of this session is %s and cannot be changed.", a.sourceIdentity)
	}
	s, err := a.session(c)
	if err != nil {
		return nil, err
	}
	given, err := givenCode(c, in.SerialNumber, in.TokenCode)
	if err != nil {
		return nil, err
	}
	if given {
		a.role = a.role.With("aws:MultiFactorAuthPresent", "true").With("aws:MultiFactorAuthAge", "0")
	}
	role, err := iam.Assume(c, a.permissions())
	if err != nil {
		return nil, err
	}
	most := role.Role.MaxSession
	if c.Identity.Session != nil && c.Identity.Session.Role != "" {
		most = min(most, chainedSession)
	}
	if err := limit(c, &s, role.Account, in.Policy, in.PolicyArns); err != nil {
		return nil, err
	}
	keys, user, err := issueForRole(c, role, s, in.DurationSeconds, most)
	return &sts.AssumeRoleResponse{Credentials: keys, AssumedRoleUser: user, SourceIdentity: ptr.NonZero(a.sourceIdentity)}, err
}

// issueForRole returns the credentials of a role's new session, which may last up to most seconds.
func issueForRole(c *action.Call, role *model.Identity, s action.Session, seconds *int64, most int) (*sts.Credentials, *sts.AssumedRoleUser, error) {
	s.Role, s.RoleName = role.ID, role.Name
	who := action.Identity{Account: role.Account, Session: &s}
	keys, err := issue(c, who, ptr.Or(seconds, int64(min(defaultSession, most))), most)
	return keys, &sts.AssumedRoleUser{AssumedRoleId: new(role.ID + ":" + s.Name), Arn: new(who.ARN())}, err
}

// issueForCaller returns the credentials of a new session of the calling user or root.
func issueForCaller(c *action.Call, s action.Session, seconds *int64) (*sts.Credentials, error) {
	who := action.Identity{Account: c.Account, User: c.Identity.User, Session: &s}
	if c.Identity.IsRoot() {
		return issue(c, who, ptr.Or(seconds, maxRootToken), maxRootToken)
	}
	return issue(c, who, ptr.Or(seconds, defaultToken), maxToken)
}

// limit attaches session policies to a session.
func limit(c *action.Call, s *action.Session, account string, document *string, named []*sts.PolicyDescriptorType) error {
	var arns []string
	for _, p := range named {
		if p != nil {
			arns = append(arns, ptr.Val(p.Arn))
		}
	}
	if err := iam.CheckSession(c, account, ptr.Val(document), arns); err != nil {
		return err
	}
	if document != nil {
		s.Policies = append(s.Policies, *document)
	}
	s.Policies = append(s.Policies, arns...)
	return nil
}

// givenCode consumes the request's MFA code, and reports whether the request has one.
func givenCode(c *action.Call, serial, code *string) (bool, error) {
	switch {
	case serial == nil && code == nil:
		return false, nil
	case serial == nil || code == nil:
		return false, invalid("SerialNumber and TokenCode must be specified together.")
	}
	return true, iam.UseCode(c, *serial, *code)
}

// issue sets the end of an identity's session, and returns the session's credentials.
func issue(c *action.Call, who action.Identity, seconds int64, most int) (*sts.Credentials, error) {
	if seconds < leastSession || seconds > int64(most) {
		return nil, invalid("The requested DurationSeconds %d is out of range. "+
			"It must be between %d and %d for this session.", seconds, leastSession, most)
	}
	if store.Accounts.Get(c, who.Account).Locked() { // the caller may be in another account
		return nil, apierr.WithStatus(403, "AccessDenied", "The role cannot be assumed, because its account is not active.")
	}
	s := *who.Session
	s.Ends = s.Issued.Add(time.Duration(seconds) * time.Second)
	t, err := auth.NewSession(c.Tx, who.Account, who.User, s)
	if err != nil {
		return nil, err
	}
	expiration := s.Ends.Truncate(time.Second)
	return &sts.Credentials{AccessKeyId: &t.AccessKey, SecretAccessKey: &t.Secret, SessionToken: &t.Token, Expiration: &expiration}, nil
}

// getSessionToken issues temporary credentials with the caller's permissions.
func getSessionToken(c *action.Call, in *sts.GetSessionTokenRequest) (*sts.GetSessionTokenResponse, error) {
	if c.Identity.Session != nil {
		return nil, apierr.WithStatus(403, "AccessDenied", "Cannot call GetSessionToken with session credentials")
	}
	given, err := givenCode(c, in.SerialNumber, in.TokenCode)
	if err != nil {
		return nil, err
	}
	s := action.Session{Issued: c.Now(), By: c.Identity.AccessKey}
	if given {
		s.MFA = c.Now()
	}
	keys, err := issueForCaller(c, s, in.DurationSeconds)
	return &sts.GetSessionTokenResponse{Credentials: keys}, err
}

// The patterns of AWS's model.
var (
	identifierPattern = regexp.MustCompile(`^[\w+=,.@:/-]*$`)
	tokenCodePattern  = regexp.MustCompile(`^\d{6}$`)
)

func checkPatterns(in *sts.AssumeRoleRequest) error {
	check := func(member string, value *string, pattern *regexp.Regexp) error {
		if value == nil || pattern.MatchString(*value) {
			return nil
		}
		return apierr.New("ValidationError", "The value of %s is invalid. Member must satisfy regular expression pattern: %s", member, pattern)
	}
	return cmp.Or(check("ExternalId", in.ExternalId, identifierPattern), check("SerialNumber", in.SerialNumber, identifierPattern),
		check("TokenCode", in.TokenCode, tokenCodePattern))
}
