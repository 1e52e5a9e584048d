// Package issuer verifies OpenID Connect tokens with the keys that their issuers publish. Fetches are limited in time
// and size, and their results are cached.
package issuer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/netip"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// Claims are what a verified token says.
type Claims struct {
	Issuer   string       `json:"iss"`
	Subject  string       `json:"sub"`
	Audience jwt.Audience `json:"aud"`
	Party    string       `json:"azp"` // the client that the token was issued to
	Methods  texts        `json:"amr"`
}

// texts is a JSON string or a list of strings.
type texts []string

// UnmarshalJSON implements json.Unmarshaler.
func (t *texts) UnmarshalJSON(b []byte) error {
	var one string
	if json.Unmarshal(b, &one) == nil {
		*t = texts{one}
		return nil
	}
	return json.Unmarshal(b, (*[]string)(t))
}

// The errors that Verify wraps.
var (
	ErrInvalid     = errors.New("the token is not valid")
	ErrExpired     = errors.New("the token has expired")
	ErrUnreachable = errors.New("cannot fetch the issuer's keys")
)

// algorithms are the accepted signature algorithms. All of them are asymmetric.
var algorithms = []jose.SignatureAlgorithm{jose.RS256, jose.ES256}

const (
	maxToken  = 20000
	skew      = 5 * time.Minute
	keepKeys  = time.Hour
	askAgain  = time.Minute // minimum time before fetching again for an unknown key
	maxKept   = 1000        // issuers whose keys are cached
	askedOnce = 16          // maximum concurrent fetches
)

// Verifier has the keys of issuers.
type Verifier struct {
	// Reach lists the networks that issuers may be in besides the internet (--issuer-reach).
	Reach []netip.Prefix
	Log   *slog.Logger     // may be nil
	Now   func() time.Time // nil is time.Now

	mu   sync.Mutex
	kept map[string]*keys
	busy chan struct{} // a semaphore for the fetches in progress
}

// keys is the cached key set of an issuer, shared by the callers that use the same thumbprints.
type keys struct {
	mu  sync.Mutex // held during a fetch, so that other callers wait for its result
	at  time.Time
	set jose.JSONWebKeySet
	err error
	// signIn is the issuer's authorization endpoint. It is empty if the issuer has tokens only for programs.
	signIn string
}

// Named returns the issuer that a token claims, without verifying the token.
func Named(token string) (string, error) {
	parsed, err := parse(token)
	if err != nil {
		return "", err
	}
	var c Claims
	if err := parsed.UnsafeClaimsWithoutVerification(&c); err != nil {
		return "", fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	return c.Issuer, nil
}

func parse(token string) (*jwt.JSONWebToken, error) {
	if len(token) > maxToken {
		return nil, fmt.Errorf("%w: it is longer than %d characters", ErrInvalid, maxToken)
	}
	parsed, err := jwt.ParseSigned(token, algorithms)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	if len(parsed.Headers) != 1 {
		return nil, fmt.Errorf("%w: it has more than one signature", ErrInvalid)
	}
	return parsed, nil
}

// Verify returns a token's claims if its issuer signed it and it is currently valid. thumbprints are SHA-1 digests of
// certificates that are trusted for the issuer's servers, in addition to the system's CAs. The caller must check the
// audience.
func (v *Verifier) Verify(ctx context.Context, token string, thumbprints []string) (*Claims, error) {
	parsed, err := parse(token)
	if err != nil {
		return nil, err
	}
	issuer, err := Named(token)
	if err != nil {
		return nil, err
	}
	id := parsed.Headers[0].KeyID
	set, err := v.keysOf(ctx, issuer, thumbprints, id)
	if err != nil {
		return nil, err
	}
	candidates := set.Keys
	if id != "" {
		candidates = set.Key(id)
	}
	for _, key := range candidates {
		if (key.Use != "" && key.Use != "sig") || !key.IsPublic() {
			continue
		}
		var standard jwt.Claims
		var out Claims
		if parsed.Claims(key.Key, &standard, &out) != nil {
			continue
		}
		return &out, v.checkTime(&standard)
	}
	return nil, fmt.Errorf("%w: it is not signed by any key that %s publishes", ErrInvalid, issuer)
}

func (v *Verifier) now() time.Time {
	if v.Now != nil {
		return v.Now()
	}
	return time.Now()
}

func (v *Verifier) checkTime(c *jwt.Claims) error {
	now := v.now()
	switch {
	case c.Expiry == nil || c.IssuedAt == nil:
		return fmt.Errorf("%w: the iat or exp claim is missing", ErrInvalid)
	case !now.Before(c.Expiry.Time()):
		return fmt.Errorf("%w: at %s", ErrExpired, c.Expiry.Time().UTC().Format(time.RFC3339))
	case c.IssuedAt.Time().After(now.Add(skew)), c.NotBefore != nil && c.NotBefore.Time().After(now.Add(skew)):
		return fmt.Errorf("%w: its iat or nbf claim is in the future", ErrInvalid)
	}
	return nil
}

// keysOf returns an issuer's keys. It uses the cached keys unless they are stale or lack the wanted key.
func (v *Verifier) keysOf(ctx context.Context, issuer string, thumbprints []string, want string) (*jose.JSONWebKeySet, error) {
	k := v.entry(issuer + " " + strings.Join(thumbprints, " "))
	k.mu.Lock()
	defer k.mu.Unlock()
	age := v.now().Sub(k.at)
	lacks := k.err != nil || (want != "" && len(k.set.Key(want)) == 0)
	if k.at.IsZero() || age > keepKeys || (lacks && age > askAgain) {
		select {
		case v.busy <- struct{}{}:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
		set, signIn, err := v.fetch(ctx, issuer, thumbprints)
		<-v.busy
		if ctx.Err() != nil {
			return nil, ctx.Err() // the caller's context ended, which is not a failure of the issuer
		}
		k.at, k.err = v.now(), err
		v.logRefusal(issuer, err)
		if err == nil {
			k.set, k.signIn = *set, signIn
		}
	}
	if k.err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUnreachable, k.err)
	}
	return &k.set, nil
}

func (v *Verifier) entry(name string) *keys {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.busy == nil {
		v.busy = make(chan struct{}, askedOnce)
	}
	if v.kept == nil || (len(v.kept) >= maxKept && v.kept[name] == nil) {
		v.kept = map[string]*keys{}
	}
	if v.kept[name] == nil {
		v.kept[name] = new(keys)
	}
	return v.kept[name]
}

// SignInAt returns an issuer's authorization endpoint, where users sign in.
func (v *Verifier) SignInAt(ctx context.Context, issuer string, thumbprints []string) (string, error) {
	if _, err := v.keysOf(ctx, issuer, thumbprints, ""); err != nil {
		return "", err
	}
	k := v.entry(issuer + " " + strings.Join(thumbprints, " "))
	k.mu.Lock()
	defer k.mu.Unlock()
	if u, err := url.Parse(k.signIn); err != nil || u.Scheme != "https" {
		return "", fmt.Errorf("%s does not publish an HTTPS authorization_endpoint", issuer)
	}
	return k.signIn, nil
}

// fetch reads an issuer's discovery document, and then its keys.
func (v *Verifier) fetch(ctx context.Context, issuer string, thumbprints []string) (*jose.JSONWebKeySet, string, error) {
	ctx, cancel := context.WithTimeout(ctx, fetchTime)
	defer cancel()
	c := v.client(thumbprints)
	defer c.CloseIdleConnections()
	var about struct {
		Issuer string `json:"issuer"`
		Keys   string `json:"jwks_uri"`
		SignIn string `json:"authorization_endpoint"`
	}
	if err := get(ctx, c, strings.TrimSuffix(issuer, "/")+"/.well-known/openid-configuration", &about); err != nil {
		return nil, "", err
	}
	if about.Issuer != issuer {
		return nil, "", fmt.Errorf("the discovery document of %s specifies a different issuer, %q", issuer, about.Issuer)
	}
	if u, err := url.Parse(about.Keys); err != nil || u.Scheme != "https" {
		return nil, "", fmt.Errorf("the jwks_uri of %s is %q, which is not an HTTPS URL", issuer, about.Keys)
	}
	var set jose.JSONWebKeySet
	return &set, about.SignIn, get(ctx, c, about.Keys, &set)
}
