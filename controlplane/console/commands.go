package console

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// commandRoutes returns what `mica` calls from another machine. A signature takes the place of the cookie.
func (c *Console) commandRoutes() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc(operator.RemotePrefix+"/v1/{path...}", c.withSignature(c.operate))
	mux.HandleFunc("GET "+operator.RemotePrefix+operator.PathProblems, c.withSignature(c.listProblems))
	mux.HandleFunc("GET "+operator.RemotePrefix+"/serial/{id}", c.withSignature(c.join(partSerial)))
	mux.HandleFunc("GET "+operator.RemotePrefix+operator.PathCA, c.serveCA)
	mux.HandleFunc("POST "+operator.RemotePrefix+operator.PathLogin, c.fetchLogin)
	mux.HandleFunc("DELETE "+operator.RemotePrefix+operator.PathLogin, c.withSignature(c.endLogin))
	return mux
}

// withSignature is like signed, but authenticates a request by Signature Version 4.
func (c *Console) withSignature(h http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		s, err := c.signer(w, r)
		if err != nil {
			operator.Refuse(w, apierr.From(err).Status, err)
			return
		}
		if c.admitted(w, r, s.Account) {
			h(w, r.WithContext(context.WithValue(r.Context(), sessionKey{}, s)))
		}
	}
}

// signer returns the session that signed a request.
func (c *Console) signer(w http.ResponseWriter, r *http.Request) (*session, error) {
	account, err := c.signatures.VerifyHead(r)
	if err != nil {
		return nil, err
	}
	limit := int64(maxOperatorBody)
	route, _, _ := operator.FindRoute(r.Method, r.PathValue("path"))
	if account != "" { // an unknown caller cannot send a large body
		limit = bodyLimit(route)
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, limit))
	if err != nil {
		return nil, apierr.WithStatus(http.StatusRequestEntityTooLarge, "RequestEntityTooLarge", "The request is too large or incomplete.")
	}
	r.Body = io.NopCloser(bytes.NewReader(body))

	who, err := c.signatures.Verify(r, body)
	if err != nil {
		return nil, err
	}
	if err := accounts.Refusal(c.cfg.DB.Stale(), who.Account); err != nil {
		return nil, err
	}
	s := c.resolve(r.Context(), who.AccessKey, r.Header.Get("X-Amz-Security-Token"))
	if s == nil {
		return nil, auth.Unknown(operator.RemoteService)
	}
	s.command = true
	return s, nil
}

// identity returns a session's identity for the audit trail.
func (s *session) identity(r *http.Request) action.Identity {
	who := action.Identity{Account: s.Account, User: s.User, AccessKey: s.AccessKey, Agent: r.UserAgent()}
	who.From, _, _ = net.SplitHostPort(r.RemoteAddr)
	if !s.command {
		who.Agent = strings.TrimSpace(useragent.Console + " " + who.Agent)
	}
	if s.Person != "" {
		who.Session = &action.Session{Person: s.Person, Issued: s.Issued}
	}
	return who
}
