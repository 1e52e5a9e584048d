package sts

import (
	"context"
	"errors"
	"regexp"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/sts/issuer"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/base/ptr"
)

var federatedName = regexp.MustCompile(`^[A-Za-z0-9_+=,.@-]{2,32}$`)

// getFederationToken issues credentials for a federated user. Their permissions are the intersection of the caller's
// policies and the request's session policies.
func getFederationToken(c *action.Call, in *sts.GetFederationTokenRequest) (*sts.GetFederationTokenResponse, error) {
	if c.Identity.Session != nil {
		return nil, apierr.WithStatus(403, "AccessDenied", "Cannot call GetFederationToken with session credentials")
	}
	if !federatedName.MatchString(ptr.Val(in.Name)) {
		return nil, invalid("Name must consist of 2 to 32 letters, digits and the characters +=,.@_-.")
	}
	tags, err := sessionTags(in.RequestTags())
	if err != nil {
		return nil, err
	}
	s := action.Session{Federated: *in.Name, Issued: c.Now(), By: c.Identity.AccessKey, Tags: tags}
	if err := limit(c, &s, c.Account, in.Policy, in.PolicyArns); err != nil {
		return nil, err
	}
	keys, err := issueForCaller(c, s, in.DurationSeconds)
	who := action.Identity{Account: c.Account, User: c.Identity.User, Session: &s}
	user := &sts.FederatedUser{FederatedUserId: new(c.Account + ":" + s.Federated), Arn: new(who.ARN())}
	return &sts.GetFederationTokenResponse{Credentials: keys, FederatedUser: user}, err
}

func invalidToken(format string, args ...any) error {
	return apierr.New("InvalidIdentityToken", format, args...)
}

// vouch verifies a request's token against the OIDC provider in the role's account.
func vouch(ctx context.Context, issuers *issuer.Verifier, in *sts.AssumeRoleWithWebIdentityRequest) (any, error) {
	if in.ProviderId != nil {
		return nil, invalid("ProviderId is for OAuth 2.0 access tokens, which are not supported. Send an OpenID Connect ID token without it.")
	}
	name, err := issuer.Named(*in.WebIdentityToken)
	if err != nil {
		return nil, invalidToken("The ID Token provided is not a valid JWT. (You may see this error if you sent an Access Token)")
	}
	if _, ok := arn.Parse(ptr.Val(in.RoleArn)); !ok {
		return nil, invalid("%s is invalid", ptr.Val(in.RoleArn))
	}
	t := readToken(action.Of(ctx), in)
	if t.provider == nil || t.text("iss") != name {
		return nil, invalidToken("No OpenIDConnect provider found in your account for %s", name)
	}
	_, err = issuers.Verify(ctx, *in.WebIdentityToken, t.provider.Thumbprints)
	switch {
	case errors.Is(err, issuer.ErrExpired):
		return nil, apierr.New("ExpiredTokenException", "Token expired: %v", err)
	case errors.Is(err, issuer.ErrUnreachable):
		return nil, apierr.New("IDPCommunicationError", "Couldn't retrieve verification key from your identity provider: %v", err)
	case errors.Is(err, issuer.ErrInvalid):
		return nil, invalidToken("%v", err)
	case err != nil:
		return nil, err
	case t.audience == "":
		return nil, invalidToken("Incorrect token audience")
	}
	return t, nil
}

// assumeRoleWithWebIdentity returns credentials of a role to the holder of a token that vouch has verified.
func assumeRoleWithWebIdentity(c *action.Call, in *sts.AssumeRoleWithWebIdentityRequest) (*sts.AssumeRoleWithWebIdentityResponse, error) {
	t := c.Prepared.(idToken)
	a := t.assumption(in)
	s, err := a.session(c)
	if err != nil {
		return nil, err
	}
	role, err := iam.AssumeByToken(c, t.provider.ID, a.permissions())
	if err != nil {
		return nil, err
	}
	s.Provider = t.provider.ID
	for _, claim := range []string{"sub", "aud", "amr"} { // the role's policies can use these too
		key := t.provider.URL + ":" + claim
		iam.SetSessionKey(&s, key, a.role.Keys[key]...)
	}
	if err := limit(c, &s, role.Account, in.Policy, in.PolicyArns); err != nil {
		return nil, err
	}
	keys, user, err := issueForRole(c, role, s, in.DurationSeconds, role.Role.MaxSession)
	return &sts.AssumeRoleWithWebIdentityResponse{
		Credentials: keys, AssumedRoleUser: user, SourceIdentity: ptr.NonZero(a.sourceIdentity),
		SubjectFromWebIdentityToken: new(t.text("sub")), Provider: new(t.text("iss")), Audience: &t.audience,
	}, err
}
