package sts

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha1"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/sts/issuer"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// provider is a local OpenID Connect issuer.
type provider struct {
	*httptest.Server
	keys  map[string]any // private keys by ID
	asked int            // the number of requests for keys
}

func newProvider(t *testing.T) *provider {
	t.Helper()
	p := &provider{keys: map[string]any{}}
	var err error
	if p.keys["rsa"], err = rsa.GenerateKey(rand.Reader, 2048); err != nil {
		t.Fatal(err)
	}
	if p.keys["ec"], err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader); err != nil {
		t.Fatal(err)
	}
	p.Server = httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/.well-known/openid-configuration":
			_ = json.NewEncoder(w).Encode(map[string]string{"issuer": p.URL, "jwks_uri": p.URL + "/keys"})
		case "/keys":
			p.asked++
			var set jose.JSONWebKeySet
			for id, key := range p.keys {
				if id != "secret" {
					set.Keys = append(set.Keys, (&jose.JSONWebKey{Key: key, KeyID: id, Use: "sig"}).Public())
				}
			}
			_ = json.NewEncoder(w).Encode(set)
		}
	}))
	t.Cleanup(p.Close)
	return p
}

func (p *provider) thumbprint() string {
	sum := sha1.Sum(p.Certificate().Raw)
	return hex.EncodeToString(sum[:])
}

// token signs claims with a key. Omitted claims get valid defaults.
func (p *provider) token(t *testing.T, alg jose.SignatureAlgorithm, id string, claims map[string]any) string {
	t.Helper()
	all := map[string]any{"iss": p.URL, "sub": "repo:north/app", "aud": "mica", "iat": time.Now().Unix(), "exp": time.Now().Add(time.Minute).Unix()}
	for k, v := range claims {
		all[k] = v
	}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: alg, Key: jose.JSONWebKey{Key: p.keys[id], KeyID: id}}, nil)
	require.NoError(t, err)
	out, err := jwt.Signed(signer).Claims(all).Serialize()
	require.NoError(t, err)
	return out
}

// TestAssumeRoleWithWebIdentity checks that a token can assume a role only if the trust policy names its issuer,
// audience and subject.
func TestAssumeRoleWithWebIdentity(t *testing.T) {
	p, db, issuers := newProvider(t), cloud(t), &issuer.Verifier{Reach: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}}
	name := strings.TrimPrefix(p.URL, "https://")
	arn := "arn:aws:iam::" + account + ":oidc-provider/" + name
	trust := fmt.Sprintf(`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"Federated":%q},"Action":"sts:AssumeRoleWithWebIdentity","Condition":{"StringEquals":{"%s:aud":"mica"},"StringLike":{"%s:sub":"repo:north/*"}}}}`, arn, name, name)
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		row := &model.OIDCProvider{ID: arn, Account: account, URL: name, Clients: []string{"mica", "other"}, Thumbprints: []string{p.thumbprint()}}
		if err := store.OIDCProviders.Put(tx, row); err != nil {
			return err
		}
		return store.Identities.Put(tx, &model.Identity{ID: "AROACI", Account: account, Kind: model.IAMRole, Name: "ci", Path: "/", Role: model.RoleDescription{MaxSession: 3600, Trust: trust}})
	})
	require.NoError(t, err)
	assume := func(token string) (out *sts.AssumeRoleWithWebIdentityResponse, err error) {
		in := &sts.AssumeRoleWithWebIdentityRequest{RoleArn: new("arn:aws:iam::" + account + ":role/ci"), RoleSessionName: new("build-1"), WebIdentityToken: &token}
		call := &action.Call{Tx: db.Stale().ReadOnly(), Identity: action.Identity{User: action.Nobody}}
		if call.Prepared, err = vouch(call.Within(t.Context()), issuers, in); err != nil {
			return nil, err
		}
		err = db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
			call.Tx = tx
			out, err = assumeRoleWithWebIdentity(call, in)
			return err
		})
		return out, err
	}
	for alg, id := range map[jose.SignatureAlgorithm]string{jose.RS256: "rsa", jose.ES256: "ec"} {
		out, err := assume(p.token(t, alg, id, nil))
		if err != nil {
			t.Fatalf("%s: %v", alg, err)
		}
		if *out.AssumedRoleUser.Arn != "arn:aws:sts::123456789012:assumed-role/ci/build-1" || *out.SubjectFromWebIdentityToken != "repo:north/app" || *out.Audience != "mica" || *out.Provider != p.URL {
			t.Errorf("%s: %+v", alg, out)
		}
	}
	if p.asked != 1 {
		t.Errorf("the issuer was asked %d times for its keys", p.asked)
	}
	stranger := newProvider(t)
	p.keys["secret"] = stranger.keys["rsa"]
	past := time.Now().Add(-time.Hour).Unix()
	for name, c := range map[string]struct{ token, code string }{
		"another subject":       {p.token(t, jose.RS256, "rsa", map[string]any{"sub": "repo:south/app"}), "AccessDenied"},
		"a client not in trust": {p.token(t, jose.RS256, "rsa", map[string]any{"aud": "other"}), "AccessDenied"},
		"an unknown client":     {p.token(t, jose.RS256, "rsa", map[string]any{"aud": "third"}), "InvalidIdentityToken"},
		"expired":               {p.token(t, jose.RS256, "rsa", map[string]any{"iat": past, "exp": past + 60}), "ExpiredTokenException"},
		"without an end":        {p.token(t, jose.RS256, "rsa", map[string]any{"exp": nil}), "InvalidIdentityToken"},
		"a key not published":   {p.token(t, jose.RS256, "secret", nil), "InvalidIdentityToken"},
		"another algorithm":     {p.token(t, jose.RS512, "rsa", nil), "InvalidIdentityToken"},
		"an unknown issuer":     {stranger.token(t, jose.RS256, "rsa", nil), "InvalidIdentityToken"},
		"no token":              {"not a token", "InvalidIdentityToken"},
	} {
		if _, err := assume(c.token); !apierr.Is(err, c.code) {
			t.Errorf("%s: %v, want %s", name, err, c.code)
		}
	}
	if err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return store.OIDCProviders.Put(tx, &model.OIDCProvider{ID: arn, Account: account, URL: name, Clients: []string{"mica"}})
	}); err != nil {
		t.Fatal(err)
	}
	if _, err := assume(p.token(t, jose.RS256, "rsa", nil)); !apierr.Is(err, "IDPCommunicationError") {
		t.Errorf("an issuer whose certificate nobody vouches for: %v", err)
	}
}

// TestGetFederationToken checks that a federated user has the caller's permissions, limited by the session policies.
func TestGetFederationToken(t *testing.T) {
	db := cloud(t)
	in := sts.GetFederationTokenRequest{Name: new("visitor"), Policy: new(`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"ec2:Describe*","Resource":"*"}}`)}
	out, err := as(t, db, action.Identity{User: "root"}, getFederationToken, in)
	if err != nil || *out.FederatedUser.Arn != "arn:aws:sts::123456789012:federated-user/visitor" || *out.FederatedUser.FederatedUserId != account+":visitor" {
		t.Fatalf("%+v, %v", out, err)
	}
	if _, err := as(t, db, action.Identity{User: "ada", Session: new(action.Session)}, getFederationToken, in); !apierr.Is(err, "AccessDenied") {
		t.Errorf("a session got one: %v", err)
	}
	for _, c := range []struct {
		user, action string
		policies     []string
		may          bool
	}{
		{"root", "ec2:DescribeInstances", []string{*in.Policy}, true},
		{"root", "ec2:StopInstances", []string{*in.Policy}, false},
		{"root", "ec2:DescribeInstances", nil, false},
		{"root", "iam:ListUsers", []string{"arn:aws:iam::aws:policy/AdministratorAccess"}, false},
		{"ada", "ec2:DescribeInstances", []string{*in.Policy}, false}, // she may not
	} {
		who := action.Identity{Account: account, User: c.user, AccessKey: fmt.Sprint("ASIA", c), Session: &action.Session{Federated: "visitor", Policies: c.policies}}
		call := &action.Call{Context: context.Background(), Tx: db.Stale().ReadOnly(), Account: account, Identity: who}
		if err := new(iam.Access).Authorize(call, wire.Access{Action: c.action, Resources: func() []wire.Resource { return nil }}); (err == nil) != c.may {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestConditionsSeeGroupsAndOnlyVerifiedAddresses(t *testing.T) {
	for verified, want := range map[any]string{true: "amy@example.org", "true": "amy@example.org", false: "", "false": "", nil: ""} {
		token := idToken{
			claims:   claims{"email": "amy@example.org", "email_verified": verified, "groups": []any{"a", "b"}},
			provider: &model.OIDCProvider{URL: "id"},
		}
		keys := token.assumption(new(sts.AssumeRoleWithWebIdentityRequest)).role.Keys
		if strings.Join(keys["id:email"], "") != want || len(keys["id:groups"]) != 2 {
			t.Errorf("with email_verified %#v: %v", verified, keys)
		}
	}
}
