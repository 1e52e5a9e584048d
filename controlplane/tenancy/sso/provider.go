package sso

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// Provider is an OpenID provider whose discovery document was read.
type Provider struct {
	settings *model.SingleSignOn
	web      *http.Client
	oidc     *oidc.Provider
}

// Discover reads a provider's discovery document.
func Discover(ctx context.Context, s *model.SingleSignOn) (*Provider, error) {
	if u, err := url.Parse(s.Issuer); err != nil || u.Scheme != "https" || u.Host == "" {
		return nil, fmt.Errorf("the issuer %q is not an HTTPS URL", s.Issuer)
	}
	if store.Closed(s.ClientSecret) {
		return nil, errors.New("this server's key file cannot decrypt the client secret")
	}
	t := http.DefaultTransport.(*http.Transport).Clone()
	if s.CA != "" {
		t.TLSClientConfig = &tls.Config{RootCAs: x509.NewCertPool()}
		if !t.TLSClientConfig.RootCAs.AppendCertsFromPEM([]byte(s.CA)) {
			return nil, errors.New("the CA file contains no certificate in PEM format")
		}
	}

	p := &Provider{settings: s, web: &http.Client{Transport: guarded{t}, Timeout: 10 * time.Second}}
	var err error
	if p.oidc, err = oidc.NewProvider(oidc.ClientContext(ctx, p.web), s.Issuer); err != nil {
		if _, unknown := errors.AsType[x509.UnknownAuthorityError](err); unknown {
			return nil, fmt.Errorf("the certificate of %s is from an unknown CA; name that CA with `mica sso set --ca-file`", s.Issuer)
		}
		return nil, fmt.Errorf("read the discovery document of %s: %w", s.Issuer, clipped{err})
	}
	if !strings.HasPrefix(p.oidc.Endpoint().AuthURL, "https://") {
		return nil, fmt.Errorf("%s publishes no HTTPS authorization_endpoint", s.Issuer)
	}
	return p, nil
}

// clipped shortens an error that quotes the provider's response.
type clipped struct{ error }

func (c clipped) Error() string { return fmt.Sprintf("%.300v", c.error) }
func (c clipped) Unwrap() error { return c.error }

// SameIssuer reports whether two issuers differ at most by a last slash. They then have the same discovery document.
func SameIssuer(a, b string) bool { return strings.TrimSuffix(a, "/") == strings.TrimSuffix(b, "/") }

// DiscoverNew is Discover for an issuer that the operator has typed. Tokens must name the issuer exactly, but the address of a
// discovery document does not show whether the issuer ends with a slash. DiscoverNew therefore corrects that slash in s.
func DiscoverNew(ctx context.Context, s *model.SingleSignOn) (*Provider, error) {
	p, err := Discover(ctx, s)

	mismatch, ok := errors.AsType[*oidc.IssuerMismatchError](err)
	if !ok || !SameIssuer(s.Issuer, mismatch.Discovered) {
		return p, err
	}

	s.Issuer = mismatch.Discovered
	return Discover(ctx, s)
}

// guarded refuses plain HTTP, which would reveal the secret and the tokens, and limits the size of a response.
type guarded struct{ next http.RoundTripper }

func (g guarded) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Scheme != "https" {
		return nil, errors.New("the provider's URLs must use HTTPS")
	}
	resp, err := g.next.RoundTrip(r)
	if err == nil {
		resp.Body = struct {
			io.Reader
			io.Closer
		}{io.LimitReader(resp.Body, 1<<20), resp.Body}
	}
	return resp, err
}

const groupsScope = "groups"

// UsualScopes returns the scopes to ask for if the operator names none. Some providers refuse a scope that they do not know.
func (p *Provider) UsualScopes() []string {
	var about struct {
		Scopes []string `json:"scopes_supported"`
	}
	if p.oidc.Claims(&about) == nil && slices.Contains(about.Scopes, groupsScope) {
		return []string{"email", "profile", groupsScope}
	}
	return []string{"email", "profile"}
}

// Attempt has the secrets of one sign-in. Only the browser that began it may hold them.
type Attempt struct {
	State, Nonce, Verifier, Redirect string

	WithoutGroups bool `json:",omitempty"` // the provider has refused the scope groups
	Trial         bool `json:",omitempty"` // it belongs to `mica sso test`
}

func (p *Provider) scopes(a Attempt) []string {
	all := append([]string{oidc.ScopeOpenID}, p.settings.Scopes...)
	return slices.DeleteFunc(all, func(scope string) bool { return a.WithoutGroups && scope == groupsScope })
}

func (p *Provider) client(a Attempt) *oauth2.Config {
	endpoint := p.oidc.Endpoint()
	if p.settings.ClientSecret == "" { // a provider can count a failed attempt with Basic authentication as a use of the code
		endpoint.AuthStyle = oauth2.AuthStyleInParams
	}
	return &oauth2.Config{
		ClientID: p.settings.ClientID, ClientSecret: p.settings.ClientSecret, Endpoint: endpoint, RedirectURL: a.Redirect,
		Scopes: p.scopes(a),
	}
}

// Begin returns where a browser signs in. The provider sends it back to redirect.
func (p *Provider) Begin(redirect string) (at string, a Attempt) {
	return p.begin(Attempt{Redirect: redirect})
}

// begin gives an attempt new secrets.
func (p *Provider) begin(a Attempt) (string, Attempt) {
	a.State, a.Nonce, a.Verifier = rand.Text(), rand.Text(), oauth2.GenerateVerifier()
	if a.Trial {
		a.State = trialPrefix + a.State
	}
	return p.client(a).AuthCodeURL(a.State, oidc.Nonce(a.Nonce), oauth2.S256ChallengeOption(a.Verifier)), a
}

// Retry begins another attempt without the scope groups, if the provider has refused a scope. Otherwise at is empty.
//
// Keycloak's discovery document lists the scopes of the whole realm, and Keycloak refuses those that the client lacks. Only a
// sign-in reveals that. Without the scope, a person can only have fewer groups.
func (p *Provider) Retry(a Attempt, c Callback) (at string, next Attempt) {
	if c.Error != "invalid_scope" || !slices.Contains(p.scopes(a), groupsScope) {
		return "", Attempt{}
	}

	a.WithoutGroups = true
	return p.begin(a)
}

// Answer is what the provider has said about somebody who signed in.
type Answer struct {
	Person Person
	// GroupsOmitted says that the person is in too many groups for a token. Entra ID then names another source, which needs
	// permissions for its own API.
	GroupsOmitted bool

	IDToken  map[string]any
	UserInfo map[string]any // nil if the ID token had everything
}

// Finish exchanges an attempt's authorization code for the user's identity. The caller must have compared the attempt's
// State.
func (p *Provider) Finish(ctx context.Context, a Attempt, code string) (Answer, error) {
	ctx = oidc.ClientContext(ctx, p.web)
	tokens, err := p.client(a).Exchange(ctx, code, oauth2.VerifierOption(a.Verifier))
	if err != nil {
		return Answer{}, fmt.Errorf("the provider refused the code: %w", err)
	}
	raw, _ := tokens.Extra("id_token").(string)
	token, err := p.oidc.Verifier(&oidc.Config{ClientID: p.settings.ClientID}).Verify(ctx, raw)
	if err != nil {
		return Answer{}, fmt.Errorf("the provider's ID token is invalid: %w", err)
	}
	var said claims
	if err := token.Claims(&said); err != nil || token.Nonce != a.Nonce || token.Subject == "" {
		return Answer{}, errors.New("the provider's ID token is not for this sign-in")
	}
	if party, has := said["azp"]; has && party != p.settings.ClientID {
		return Answer{}, errors.New("the provider's ID token is for another client")
	}

	// Many providers put only the subject into the token of a code flow.
	var more claims
	_, hasGroups := said.at(p.settings.GroupsClaim)
	if (!hasGroups || said.email(p.settings.TrustedDomains) == "") && p.oidc.UserInfoEndpoint() != "" {
		info, err := p.oidc.UserInfo(ctx, oauth2.StaticTokenSource(tokens))
		if err != nil {
			return Answer{}, fmt.Errorf("ask the provider for the user's details: %w", err)
		}
		if info.Claims(&more) != nil || info.Subject != token.Subject {
			return Answer{}, errors.New("the provider's details are about another user than its ID token")
		}
	}

	out := Answer{Person: p.person(token.Subject, []claims{said, more}), IDToken: said, UserInfo: more}
	out.GroupsOmitted = len(out.Person.Groups) == 0 && said.omits(p.settings.GroupsClaim)
	return out, nil
}

func (p *Provider) person(subject string, sources []claims) Person {
	who, username := Person{Subject: p.settings.Issuer + " " + subject}, ""
	for _, c := range sources {
		name, _ := c["preferred_username"].(string)
		who.Email, username = cmp.Or(who.Email, c.email(p.settings.TrustedDomains)), cmp.Or(username, name)
		who.Groups = append(who.Groups, c.texts(p.settings.GroupsClaim)...)
	}

	// Users can often choose their user name, so it is never shown without the subject.
	who.Name = cmp.Or(who.Email, subject)
	if who.Email == "" && username != "" {
		who.Name = fmt.Sprintf("%.64s (%s)", username, subject)
	}
	who.Name = strings.Map(func(r rune) rune {
		if unicode.IsGraphic(r) {
			return r
		}
		return '?'
	}, fmt.Sprintf("%.256s", who.Name))
	return who
}

// claims is an ID token or a UserInfo response.
type claims map[string]any

// at returns a claim by its name, or by a path such as Keycloak's realm_access.roles.
func (c claims) at(name string) (any, bool) {
	value, ok := c[name]
	if outer, rest, nested := strings.Cut(name, "."); !ok && nested {
		inner, _ := c[outer].(map[string]any)
		return claims(inner).at(rest)
	}
	return value, ok
}

// omits reports whether a claim exists elsewhere (OpenID Connect Core, 5.6.2), or in Entra ID's short form, hasgroups.
func (c claims) omits(name string) bool {
	elsewhere, _ := c["_claim_names"].(map[string]any)
	return elsewhere[name] != nil || (name == "groups" && c["hasgroups"] == true)
}

// texts returns a claim that is a string, a list of strings, or an object whose keys count.
func (c claims) texts(name string) (out []string) {
	switch value, _ := c.at(name); value := value.(type) {
	case string:
		return []string{value}
	case map[string]any:
		return slices.Collect(maps.Keys(value))
	case []any:
		for _, item := range value {
			if text, ok := item.(string); ok {
				out = append(out, text)
			}
		}
	}
	return out
}
