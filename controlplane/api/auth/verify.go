// Package auth authenticates requests. It verifies Signature Version 4 in its header and presigned forms, and signs the
// requests of Mica's own tools.
package auth

import (
	"cmp"
	"context"
	"crypto/hmac"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Identity is the principal that signed a request, with the signature's scope.
type Identity struct {
	AccessKey string
	Account   string // 12 digits
	ARN       string
	UserID    string
	Region    string // of the credential's scope
	Service   string // of the credential's scope, such as ec2
	Session   *action.Session
}

// Key holds the secret and the owner of an access key ID.
type Key struct {
	Secret  string
	Account string
	ARN     string
	UserID  string
	Until   time.Time       // when a replaced key expires; zero is never
	Session *action.Session // of temporary credentials
}

// Lookup finds an access key. A nil Key means that it does not exist. An error is a server fault.
type Lookup func(ctx context.Context, accessKey string) (*Key, error)

// Verifier checks requests. The zero values of the optional fields check nothing more.
type Verifier struct {
	Lookup   Lookup
	Sessions Sessions         // of temporary credentials; nil: there are none
	Regions  []string         // that are served; empty: any
	Services []string         // that are served; empty: any
	Skew     time.Duration    // the allowed clock skew; default 5 minutes
	Now      func() time.Time // the wall clock, for signatures; default time.Now
	// CloudNow is the cloud's time, by which keys and sessions expire. The default is Now.
	CloudNow func() time.Time

	keys keyCache
}

// DefaultSkew is the clock skew that AWS allows for these services.
const DefaultSkew = 5 * time.Minute

// maxExpires is the longest life of a presigned request: a week.
const maxExpires = 7 * 24 * 60 * 60

// claim is what a request says about its signature.
type claim struct {
	accessKey string
	scope     scope
	signed    []string
	signature []byte
	token     string // of temporary credentials
	at        string // X-Amz-Date
	expires   time.Duration
	presigned bool
	params    []param // of the query, without the signature
}

// VerifyHead does the checks that need only the headers of r, with the same errors as Verify. It returns the account of
// the access key that r names, which is not authenticated yet. For an unknown key it returns "" and no error, because
// the response must not come sooner than for a wrong secret.
func (v *Verifier) VerifyHead(r *http.Request) (account string, err error) {
	c, err := parseClaim(r)
	if err != nil {
		return "", err
	}
	if err := v.checkClaim(r, c); err != nil {
		return "", err
	}
	key, err := v.find(r.Context(), c)
	if err != nil || key == nil {
		return "", err
	}
	return key.Account, nil
}

// find returns the key that a claim names, or nil.
func (v *Verifier) find(ctx context.Context, c *claim) (*Key, error) {
	now := v.wallClock
	if v.CloudNow != nil {
		now = v.CloudNow
	}
	if c.token == "" {
		key, err := v.Lookup(ctx, c.accessKey)
		if key != nil && !key.Until.IsZero() && !now().Before(key.Until) {
			return nil, err
		}
		return key, err
	}
	if v.Sessions == nil {
		return nil, nil
	}
	key, err := v.Sessions(ctx, c.accessKey, c.token)
	if err == nil && key != nil && now().After(key.Session.Ends) {
		return nil, c.ended()
	}
	return key, err
}

// Verify returns who signed r, whose whole body is body. An error is an *apierr.Error for
// the client, unless the Lookup failed. A wrong secret and an unknown key get the same
// answer after the same work.
func (v *Verifier) Verify(r *http.Request, body []byte) (*Identity, error) {
	c, err := parseClaim(r)
	if err != nil {
		return nil, err
	}
	if err := v.checkClaim(r, c); err != nil {
		return nil, err
	}
	said, ok := headerValue(r, "x-amz-content-sha256")
	bodyHash := unsignedPayload
	if said != unsignedPayload || !c.signsChecksum() {
		bodyHash = hash(body)
	}
	if ok && said != bodyHash {
		return nil, c.refuse("The provided 'x-amz-content-sha256' header does not match what was computed.")
	}
	canonical, missing := canonicalRequest(r, canonicalPath(r), c.params, c.signed, bodyHash)
	if missing != "" {
		return nil, c.refuse("The header %q is listed in SignedHeaders but is missing from the request.", missing)
	}
	key, err := v.find(r.Context(), c)
	if _, refused := errors.AsType[*apierr.Error](err); refused {
		return nil, err
	}
	if err != nil {
		return nil, fmt.Errorf("look up access key: %w", err)
	}
	if !hmac.Equal(c.scope.sign(v.keys.get(secretOf(key), c.scope), c.at, canonical), c.signature) || key == nil {
		return nil, c.unknown()
	}
	return c.identity(key), nil
}

func (c *claim) identity(key *Key) *Identity {
	return &Identity{
		AccessKey: c.accessKey, Account: key.Account, ARN: key.ARN, UserID: key.UserID,
		Region: c.scope.region, Service: c.scope.service, Session: key.Session,
	}
}

func secretOf(key *Key) string {
	if key == nil {
		return unknownSecret
	}
	return key.Secret
}

const unsignedPayload = "UNSIGNED-PAYLOAD"

// signsChecksum reports whether this is the one kind of request whose body clients do not sign: a block for a snapshot.
// They sign its checksum in a header, which the action compares with the body.
func (c *claim) signsChecksum() bool {
	return c.scope.service == "ebs" && slices.Contains(c.signed, "x-amz-checksum")
}

// unknownSecret is used to verify a request with an unknown key, so that timing reveals nothing. It never authenticates
// a request.
const unknownSecret = "no such key"

// unknown returns the error for both a wrong secret and an unknown key. EC2 has one code for both. For services with
// two codes, Mica uses the code for an unknown key.
func (c *claim) unknown() error { return Unknown(c.scope.service) }

// Unknown returns a service's error for an access key that does not exist.
func Unknown(service string) error {
	if service == "ec2" {
		return apierr.WithStatus(http.StatusUnauthorized, "AuthFailure", "AWS was not able to validate the provided access credentials")
	}
	if service == s3Service {
		return apierr.WithStatus(http.StatusForbidden, "SignatureDoesNotMatch", "The signature does not match. Check your access key and its secret.")
	}
	return apierr.WithStatus(http.StatusForbidden, "InvalidClientTokenId", "The security token included in the request is invalid.")
}

// ended returns the error for expired temporary credentials, which makes clients refresh them.
func (c *claim) ended() error {
	if c.scope.service == "ec2" {
		return apierr.New("RequestExpired", "Request has expired. The security token is no longer valid.")
	}
	return apierr.WithStatus(http.StatusForbidden, "ExpiredToken", "The security token included in the request is expired")
}

// refuse returns the error for a signature that is invalid with any key.
func (c *claim) refuse(format string, args ...any) error {
	if c.scope.service == "ec2" {
		return apierr.WithStatus(http.StatusUnauthorized, "AuthFailure", format, args...)
	}
	return apierr.WithStatus(http.StatusForbidden, "SignatureDoesNotMatch", format, args...)
}

func incomplete(format string, args ...any) error {
	return apierr.New("IncompleteSignature", format, args...)
}

// parseClaim reads the Authorization header or the query's X-Amz-Signature.
func parseClaim(r *http.Request) (*claim, error) {
	params, err := parseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, incomplete("The query string is malformed: %v.", err)
	}
	headers := r.Header.Values("Authorization")
	presigned := slices.ContainsFunc(params, func(p param) bool { return strings.HasPrefix(p.name, "X-Amz-") })
	switch {
	case len(headers) > 1 || (len(headers) == 1 && presigned):
		return nil, incomplete("The request has more than one signature.")
	case len(headers) == 1:
		c, err := parseHeader(r, headers[0])
		if err == nil {
			c.params, c.token = params, r.Header.Get("X-Amz-Security-Token")
		}
		return c, err
	case presigned:
		return parsePresigned(params)
	}
	return nil, apierr.WithStatus(http.StatusForbidden, "MissingAuthenticationToken",
		"Request is missing Authentication Token. Sign it with Signature Version 4.")
}

func parseHeader(r *http.Request, header string) (*claim, error) {
	kind, rest, _ := strings.Cut(header, " ")
	if kind != algorithm {
		return nil, incomplete("Unsupported AWS 'algorithm': %q. It must be %s.", kind, algorithm)
	}
	fields := map[string]string{}
	for part := range strings.SplitSeq(rest, ",") {
		name, value, ok := strings.Cut(strings.TrimSpace(part), "=")
		if _, twice := fields[name]; !ok || twice {
			return nil, incomplete("The Authorization header is malformed at %q.", strings.TrimSpace(part))
		}
		fields[name] = value
	}
	dates := r.Header.Values("X-Amz-Date")
	if len(dates) != 1 {
		return nil, incomplete("Authorization header requires existence of one 'X-Amz-Date' header.")
	}
	return newClaim(fields, dates[0], "%s")
}

func parsePresigned(params []param) (*claim, error) {
	fields := map[string]string{}
	var rest []param
	for _, p := range params {
		if name, ok := strings.CutPrefix(p.name, "X-Amz-"); ok {
			if _, twice := fields[name]; twice {
				return nil, incomplete("The parameter %s was specified more than once.", p.name)
			}
			fields[name] = p.value
		}
		if p.name != "X-Amz-Signature" {
			rest = append(rest, p)
		}
	}
	if fields["Algorithm"] != algorithm {
		return nil, incomplete("Unsupported AWS 'algorithm': %q. It must be %s.", fields["Algorithm"], algorithm)
	}
	c, err := newClaim(fields, fields["Date"], "X-Amz-%s")
	if err != nil {
		return nil, err
	}
	c.token = fields["Security-Token"]
	seconds, err := strconv.Atoi(fields["Expires"])
	if err != nil || seconds < 1 || seconds > maxExpires {
		return nil, incomplete("X-Amz-Expires must be a number of seconds from 1 to %d.", maxExpires)
	}
	c.params, c.presigned, c.expires = rest, true, time.Duration(seconds)*time.Second
	return c, nil
}

// newClaim reads the fields that the header and presigned forms share. called formats a field's name in that form, for
// errors.
func newClaim(fields map[string]string, at, called string) (*claim, error) {
	for _, name := range []string{"Credential", "SignedHeaders", "Signature"} {
		if fields[name] == "" {
			return nil, incomplete("The request's signature requires a %q parameter.", fmt.Sprintf(called, name))
		}
	}
	parts := strings.Split(fields["Credential"], "/")
	if len(parts) != 5 || slices.Contains(parts, "") || parts[4] != terminator {
		return nil, incomplete("Credential must have exactly 5 slash-delimited elements, e.g. keyid/date/region/service/%s, got %q.", terminator, fields["Credential"])
	}
	signature, err := hex.DecodeString(fields["Signature"])
	if err != nil {
		return nil, incomplete("The signature is not hexadecimal.")
	}
	return &claim{
		accessKey: parts[0], scope: scope{parts[1], parts[2], parts[3]}, at: at,
		signed: strings.Split(fields["SignedHeaders"], ";"), signature: signature,
	}, nil
}

// checkClaim checks a claim's time, and that it signs all required headers. It runs before the key is looked up.
func (v *Verifier) checkClaim(r *http.Request, c *claim) error {
	at, err := time.Parse(timeFormat, c.at)
	if err != nil {
		return incomplete("Date must be in ISO-8601 'basic format'. Got %q.", c.at)
	}
	if err := v.checkTime(c, at); err != nil {
		return err
	}
	switch {
	case c.scope.date != at.Format(dateFormat):
		return c.refuse("Date in Credential scope does not match YYYYMMDD from ISO-8601 version of date from HTTP: %q != %q.", c.scope.date, at.Format(dateFormat))
	case len(v.Services) > 0 && !slices.Contains(v.Services, c.scope.service):
		return c.refuse("Credential should be scoped to a supported service, not %q.", c.scope.service)
	case len(v.Regions) > 0 && !slices.Contains(v.Regions, c.scope.region):
		return c.refuse("Credential should be scoped to a valid region (%s), not %q.", strings.Join(v.Regions, ", "), c.scope.region)
	case !slices.IsSorted(c.signed) || len(slices.Compact(slices.Clone(c.signed))) != len(c.signed):
		return incomplete("SignedHeaders must be sorted and unique.")
	}
	for _, name := range mustSign(r, c) {
		if !slices.Contains(c.signed, name) {
			return c.refuse("The header %q must be a 'SignedHeader'.", name)
		}
	}
	return nil
}

// mustSign returns the headers that determine a request's meaning or validity period.
func mustSign(r *http.Request, c *claim) []string {
	if c.scope.service == s3Service {
		return s3MustSign(r)
	}
	names := []string{"host"}
	if !c.presigned {
		names = append(names, "x-amz-date")
	}
	for _, name := range []string{"x-amz-content-sha256", "x-amz-security-token", "x-amz-target"} {
		if len(r.Header.Values(name)) > 0 {
			names = append(names, name)
		}
	}
	return names
}

func (v *Verifier) wallClock() time.Time {
	if v.Now != nil {
		return v.Now()
	}
	return time.Now()
}

func (v *Verifier) checkTime(c *claim, at time.Time) error {
	skew := cmp.Or(v.Skew, DefaultSkew)
	late, say := v.wallClock().UTC(), func(t time.Time) string { return t.UTC().Format(timeFormat) }
	end := at.Add(skew)
	if c.presigned {
		end = at.Add(c.expires)
	}
	switch {
	case at.After(late.Add(skew)):
		return expired("Signature not yet current: %s is still later than %s (%s + %v.). Check the client's clock.",
			c.at, say(late.Add(skew)), say(late), skew)
	case late.After(end) && c.presigned:
		return expired("Request has expired. It was valid until %s, and the current time is %s.", say(end), say(late))
	case late.After(end):
		return expired("Signature expired: %s is now earlier than %s (%s - %v.). Check the client's clock.",
			c.at, say(late.Add(-skew)), say(late), skew)
	}
	return nil
}

// expired returns an error whose code makes SDKs correct their clock skew.
func expired(format string, args ...any) error {
	return apierr.New("RequestExpired", format, args...)
}
