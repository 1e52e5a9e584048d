package server

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
)

// Signed is the Authenticator that checks signatures.
func Signed(v *auth.Verifier) Authenticator { return signed{v} }

type signed struct{ *auth.Verifier }

// Head implements Authenticator.
func (s signed) Head(r *http.Request) (string, error) {
	if unsigned(r) {
		return "", nil
	}
	return s.VerifyHead(r)
}

// withoutKey is the only action that needs no signature, because a token identifies the caller.
const withoutKey = "AssumeRoleWithWebIdentity"

// unsigned reports whether a request has no signature, and is small enough to be parsed anyway.
func unsigned(r *http.Request) bool {
	return r.Header.Get("Authorization") == "" && !strings.Contains(r.URL.RawQuery, "X-Amz-") && r.ContentLength >= 0 && r.ContentLength <= trusted &&
		(strings.HasPrefix(r.Header.Get("Content-Type"), "application/x-www-form-urlencoded") || strings.Contains(r.URL.RawQuery, withoutKey))
}

// nobody returns the identity of an unsigned request, if its action needs no signature.
func nobody(r *http.Request, body []byte) (who action.Identity, ok bool) {
	form, err := url.ParseQuery(string(body))
	if err != nil || (form.Get("Action") != withoutKey && r.URL.Query().Get("Action") != withoutKey) {
		return who, false
	}
	who = action.Identity{User: action.Nobody, Service: "sts", Agent: header(r, "User-Agent"), Secure: r.TLS != nil}
	who.From, who.VPC, who.Endpoint = splitRemote(r.RemoteAddr)
	return who, true
}

// Authenticate implements Authenticator.
func (s signed) Authenticate(r *http.Request, body []byte) (action.Identity, error) {
	if unsigned(r) {
		if who, ok := nobody(r, body); ok {
			return who, nil
		}
	}
	id, err := s.Verify(r, body)
	if err != nil {
		return action.Identity{}, err
	}
	return identityOf(r, id), nil
}

// AuthenticateS3 implements s3Authenticator.
func (s signed) AuthenticateS3(r *http.Request, hostBucket string) (action.Identity, *auth.S3Signature, error) {
	if isAnonymous(r) {
		return anonymousS3(r), auth.Anonymous(r), nil
	}
	id, signature, err := s.VerifyS3(r, hostBucket)
	if err != nil {
		return action.Identity{}, nil, err
	}
	return identityOf(r, id), signature, nil
}

// AuthenticateForm implements s3Authenticator.
func (s signed) AuthenticateForm(r *http.Request, fields map[string]string) (action.Identity, *auth.S3Signature, error) {
	if auth.IsAnonymousForm(fields) {
		return anonymousS3(r), auth.Anonymous(r), nil
	}
	id, signature, err := s.VerifyForm(r.Context(), fields)
	if err != nil {
		return action.Identity{}, nil, err
	}
	return identityOf(r, id), signature, nil
}

func anonymousS3(r *http.Request) action.Identity {
	who := identityOf(r, &auth.Identity{Service: protocol.S3})
	who.User = action.Nobody
	return who
}

func identityOf(r *http.Request, id *auth.Identity) action.Identity {
	who := action.Identity{Account: id.Account, User: "root", AccessKey: id.AccessKey, Region: id.Region, Service: id.Service, Secure: r.TLS != nil, Session: id.Session}
	who.Agent, who.Referer = header(r, "User-Agent"), header(r, "Referer")
	who.From, who.VPC, who.Endpoint = splitRemote(r.RemoteAddr)
	if _, user, ok := strings.Cut(id.ARN, ":user/"); ok {
		who.User = user
	}
	if id.Service == "ssm" || id.Service == "sqs" || id.Service == cloudFormation {
		who.Origin = baseURL(r)
	}
	if id.Session != nil {
		who.User = id.UserID // empty for a role's session
	}
	return who
}

// header returns the beginning of a header that policies can look at. Their work grows with the square of its length.
func header(r *http.Request, name string) string {
	const longest = 1024
	value := r.Header.Get(name)
	return value[:min(len(value), longest)]
}
