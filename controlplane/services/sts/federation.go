package sts

import (
	"context"
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/sts/issuer"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/apierr"
	"github.com/micacloud/mica/internal/ptr"
)

var federatedName = regexp.MustCompile(`^[A-Za-z0-9_+=,.@-]{2,32}$`)

// getFederationToken gives out credentials for somebody whom the caller knows. They may do what both the caller's
// policies and those of the request allow.
func getFederationToken(c *action.Call, in *sts.GetFederationTokenRequest) (*sts.GetFederationTokenResponse, error) {
	if c.Identity.Session != nil {
		return nil, apierr.WithStatus(403, "AccessDenied", "Cannot call GetFederationToken with session credentials")
	}
	if !federatedName.MatchString(ptr.Val(in.Name)) {
		return nil, invalid("The Name has 2 to 32 letters, digits, and characters of +=,.@_-.")
	}
	s := action.Session{Federated: *in.Name, Issued: c.Now(), By: c.Identity.AccessKey, Tags: map[string]string{}}
	for _, t := range in.Tags {
		if t == nil || ptr.Val(t.Key) == "" {
			return nil, invalid("A session tag needs a key.")
		}
		s.Tags[*t.Key] = ptr.Val(t.Value)
	}
	if err := limit(c, &s, c.Account, in.Policy, in.PolicyArns); err != nil {
		return nil, err
	}
	usual, most := defaultToken, maxToken
	if c.Identity.IsRoot() {
		usual, most = maxRootToken, maxRootToken
	}
	if err := until(&s, in.DurationSeconds, usual, most); err != nil {
		return nil, err
	}
	out, err := auth.NewSession(c.Tx, c.Account, c.Identity.User, s)
	if err != nil {
		return nil, err
	}
	who := action.Identity{Account: c.Account, User: c.Identity.User, Session: &s}
	return &sts.GetFederationTokenResponse{Credentials: credentials(out, s), FederatedUser: &sts.FederatedUser{FederatedUserId: new(c.Account + ":" + s.Federated), Arn: new(who.ARN())}}, nil
}

// vouched is a token that its issuer signed, for a client that the role's account knows.
type vouched struct {
	*issuer.Claims
	by       *model.OIDCProvider
	audience string
}

func invalidToken(format string, args ...any) error {
	return apierr.New("InvalidIdentityToken", format, args...)
}

// vouch verifies a request's token, by what the account of the role says of its issuer.
func vouch(ctx context.Context, issuers *issuer.Verifier, in *sts.AssumeRoleWithWebIdentityRequest) (any, error) {
	if in.ProviderId != nil {
		return nil, invalid("ProviderId is for OAuth 2.0 access tokens, which are not supported. Send an OpenID Connect ID token without it.")
	}
	name, err := issuer.Named(*in.WebIdentityToken)
	if err != nil {
		return nil, invalidToken("The ID Token provided is not a valid JWT. (You may see this error if you sent an Access Token)")
	}
	arn := strings.SplitN(ptr.Val(in.RoleArn), ":", 6)
	if len(arn) != 6 {
		return nil, invalid("%s is invalid", ptr.Val(in.RoleArn))
	}
	by := iam.IssuerOf(action.Of(ctx).Tx, arn[4], name)
	if by == nil {
		return nil, invalidToken("No OpenIDConnect provider found in your account for %s", name)
	}
	claims, err := issuers.Verify(ctx, *in.WebIdentityToken, by.Thumbprints)
	switch {
	case errors.Is(err, issuer.ErrExpired):
		return nil, apierr.New("ExpiredTokenException", "Token expired: %v", err)
	case errors.Is(err, issuer.ErrUnreachable):
		return nil, apierr.New("IDPCommunicationError", "Couldn't retrieve verification key from your identity provider: %v", err)
	case errors.Is(err, issuer.ErrInvalid):
		return nil, invalidToken("%v", err)
	case err != nil:
		return nil, err
	}
	for _, audience := range append([]string{claims.Party}, claims.Audience...) {
		if audience != "" && slices.Contains(by.Clients, audience) {
			return &vouched{claims, by, audience}, nil
		}
	}
	return nil, invalidToken("Incorrect token audience")
}

// assumeRoleWithWebIdentity gives out credentials of a role to somebody for whom an issuer vouches.
func assumeRoleWithWebIdentity(c *action.Call, in *sts.AssumeRoleWithWebIdentityRequest) (*sts.AssumeRoleWithWebIdentityResponse, error) {
	if !sessionName.MatchString(ptr.Val(in.RoleSessionName)) {
		return nil, invalid("The RoleSessionName has 2 to 64 letters, digits, and characters of +=,.@_-.")
	}
	t := c.Prepared.(*vouched)
	keys := map[string][]string{"sts:RoleSessionName": {*in.RoleSessionName}, t.by.URL + ":sub": {t.Subject}, t.by.URL + ":aud": {t.audience}}
	if len(t.Methods) > 0 {
		keys[t.by.URL+":amr"] = t.Methods
	}
	role, err := iam.AssumeByToken(c, *in.RoleArn, t.by.ID, keys)
	if err != nil {
		return nil, err
	}
	s := action.Session{Role: role.ID, RoleName: role.Name, Name: *in.RoleSessionName, Issued: c.Now(), Provider: t.by.ID}
	if err := limit(c, &s, role.Account, in.Policy, in.PolicyArns); err != nil {
		return nil, err
	}
	if err := until(&s, in.DurationSeconds, min(defaultSession, role.Role.MaxSession), role.Role.MaxSession); err != nil {
		return nil, err
	}
	out, err := auth.NewSession(c.Tx, role.Account, "", s)
	if err != nil {
		return nil, err
	}
	who := action.Identity{Account: role.Account, Session: &s}
	return &sts.AssumeRoleWithWebIdentityResponse{Credentials: credentials(out, s), SubjectFromWebIdentityToken: &t.Subject, Provider: &t.Issuer, Audience: &t.audience,
		AssumedRoleUser: &sts.AssumedRoleUser{AssumedRoleId: new(role.ID + ":" + s.Name), Arn: new(who.ARN())}}, nil
}
