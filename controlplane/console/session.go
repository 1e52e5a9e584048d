package console

import (
	"context"
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	cookieName = "mica-session"
	// sessionLife is how long a user stays signed in.
	sessionLife = 12 * time.Hour
	// askedLife is the lifetime, in seconds, of the credentials that are requested to verify an access key. They are
	// never handed out.
	askedLife = 900
)

// session is a signed-in user.
type session struct {
	auth.Temporary
	action.Session // only By is set for a permanent access key
	Account        string
	User           string // root, a user's name, or a role's name with its session name
	Root           bool   // it may do everything in its account
	command        bool   // it has signed the request, instead of sending a cookie
}

// sessionOf returns the session in a request's cookie, or nil if the request has no valid cookie.
func (c *Console) sessionOf(r *http.Request) *session {
	cookie, err := r.Cookie(cookieName)
	if err != nil {
		return nil
	}
	text, err := base64.RawURLEncoding.DecodeString(cookie.Value)
	var t auth.Temporary
	if err != nil || json.Unmarshal(text, &t) != nil {
		return nil
	}
	return c.open(r.Context(), t)
}

// open returns the session of the credentials in a cookie, or nil.
func (c *Console) open(ctx context.Context, t auth.Temporary) *session {
	s := c.resolve(ctx, t.AccessKey, t.Token)
	if s == nil || t.Token == "" || (s.Role != "" && s.Provider == "") {
		return nil
	}
	if subtle.ConstantTimeCompare([]byte(t.Secret), []byte(s.Secret)) != 1 { // a presigned URL reveals the access key and the token
		return nil
	}
	return s
}

// resolve returns the session of an access key, or nil if the key is no longer valid. The caller must have checked the secret.
func (c *Console) resolve(ctx context.Context, accessKey, token string) *session {
	v, now := c.cfg.DB.Stale(), c.cfg.Now()
	s := &session{Temporary: auth.Temporary{AccessKey: accessKey, Token: token}}
	if token == "" {
		key := store.AccessKeys.Get(v, accessKey)
		if key == nil {
			return nil
		}
		s.Secret, s.Account, s.User, s.By = key.Secret, key.Account, key.User, accessKey
	} else {
		key, err := c.sessions(ctx, accessKey, token)
		if err != nil || key == nil || !now.Before(key.Session.Ends) {
			return nil
		}
		s.Secret, s.Account, s.User, s.Session = key.Secret, key.Account, key.UserID, *key.Session
	}

	// The API checks this too, but the operator's requests do not pass through it.
	if by := store.AccessKeys.Get(v, s.By); (s.By != "" && (by == nil || !by.Good(now))) || store.Accounts.Get(v, s.Account).Locked() {
		return nil
	}
	s.Root = s.User == "root" && s.Role == "" && s.Federated == "" && len(s.Policies) == 0
	if s.Role != "" { // no user's name has a slash
		s.User = s.RoleName + "/" + s.Name
	}
	return s
}

type sessionKey struct{}

// signed wraps a handler so that only signed-in users can call it.
func (c *Console) signed(h http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		s := c.sessionOf(r)
		if s == nil {
			http.Error(w, "sign in first", http.StatusUnauthorized)
			return
		}
		if c.admitted(w, r, s.Account) {
			h(w, r.WithContext(context.WithValue(r.Context(), sessionKey{}, s)))
		}
	}
}

func of(r *http.Request) *session { return r.Context().Value(sessionKey{}).(*session) }

// isOperator reports whether the user is the operator, who may see hosts.
func (c *Console) isOperator(s *session) bool { return s.Account == c.cfg.Account && s.Root }

// Welcome describes the signed-in user to a page.
type Welcome struct {
	Account  string    `json:"account"`
	User     string    `json:"user"`
	Ends     time.Time `json:"ends"`
	Regions  []string  `json:"regions"`
	Operator bool      `json:"operator"`
	// MachineAccess says that the session may install packages, and use the machines' disks and files.
	MachineAccess bool `json:"machine_access,omitempty"`
	// MachineAccessWaits says that no session can have machine access until the upgrade is finished.
	MachineAccessWaits bool `json:"machine_access_waits,omitempty"`
	// AccountName is what the sign-in form takes in place of the account's ID.
	AccountName string `json:"account_name,omitempty"`
	// Person is the user's identity at the organization's identity provider.
	Person string `json:"person,omitempty"`
	// Teaches lists the classes of which the account is a teacher.
	Teaches []string `json:"teaches,omitempty"`
	Visit   *Visit   `json:"visit,omitempty"` // while the operator is in a student's account
}

func (c *Console) welcome(w http.ResponseWriter, s *session) {
	answer(w, Welcome{
		MachineAccess: c.hasMachineAccess(s), MachineAccessWaits: c.isOperator(s) && c.machineAccessWaits(),
		Account: s.Account, User: s.User, Ends: s.Ends, Regions: c.cfg.Regions, Operator: c.isOperator(s),
		AccountName: ptr.Val(store.Accounts.Get(c.cfg.DB.Stale(), s.Account)).Name, Person: s.Person, Teaches: c.classesOf(s),
	})
}

func (c *Console) who(w http.ResponseWriter, r *http.Request) {
	s := c.sessionOf(r)
	if s == nil {
		http.Error(w, "not signed in", http.StatusUnauthorized)
		return
	}
	c.welcome(w, s)
}

// Login has the credentials for signing in with a password.
type Login struct{ Account, User, Password, Code, NewPassword string }

// signIn accepts a password, an access key, or the code of a link. It verifies an access key by calling
// GetSessionToken, as any client would.
func (c *Console) signIn(w http.ResponseWriter, r *http.Request) {
	var in struct {
		Login
		AccessKey, Secret, Link string
		byIssuer
	}
	if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 16<<10)).Decode(&in); err != nil {
		http.Error(w, "a password, or an access key and secret key, is required", http.StatusBadRequest)
		return
	}
	if in.IDToken != "" {
		c.enterByIssuer(w, r, in.Account, in.byIssuer)
		return
	}
	if in.Password != "" {
		who, err := c.cfg.SignIn(r.Context(), in.Login)
		if err != nil {
			refuse(w, apierr.From(err))
			return
		}
		c.enter(w, r, who.Account, who.User, *who.Session)
		return
	}
	key := auth.Temporary{AccessKey: strings.TrimSpace(in.AccessKey), Secret: strings.TrimSpace(in.Secret)}
	if in.Link != "" {
		if !c.takeAnyLink(r.Context(), in.Link) {
			http.Error(w, "this link has expired or was already used: run `mica console-login` to get a new link", http.StatusForbidden)
			return
		}
		var err error
		if key, err = c.operatorsKey(r.Context()); err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
			return
		}
	}
	request := &sts.GetSessionTokenRequest{DurationSeconds: new(int64(askedLife))}
	out, err := client.Do(r.Context(), c.client(r, key, c.cfg.Regions[0]), request)
	if !c.proven(w, r, err) {
		return
	}
	proven, err := c.sessions(r.Context(), *out.Credentials.AccessKeyId, *out.Credentials.SessionToken)
	if err != nil || proven == nil {
		http.Error(w, "the session expired immediately: check that the servers' clocks are synchronized", http.StatusServiceUnavailable)
		return
	}
	if in.Link != "" {
		r = withUsedLink(r)
	}
	c.enter(w, r, proven.Account, proven.UserID, *proven.Session) // the session ends when its access key does
}

// proven reports whether an STS call has returned credentials that this server can open. Otherwise it has written an
// error response.
func (c *Console) proven(w http.ResponseWriter, r *http.Request, err error) bool {
	if err != nil {
		refuse(w, err)
		return false
	}
	// This call may have just created the key that seals sessions, on another server.
	if _, err := c.cfg.DB.Read(r.Context()); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return false
	}
	return true
}

// enter starts a session with credentials that the console issues itself.
func (c *Console) enter(w http.ResponseWriter, r *http.Request, account, user string, s action.Session) {
	view, err := c.cfg.DB.Read(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	now := c.cfg.Now()
	s.Issued = now
	if s.Role == "" { // a role's session has its own name and length
		s.Name, s.Ends = "console", now.Add(sessionLife)
	}
	t, err := auth.SealSession(view, account, user, s)
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	c.begin(w, r, account, *t)
}

// begin records a session in the session list, and sets the browser's cookie.
func (c *Console) begin(w http.ResponseWriter, r *http.Request, account string, t auth.Temporary) {
	if err := accounts.Refusal(c.cfg.DB.Stale(), account); err != nil {
		refuse(w, apierr.From(err))
		return
	}
	s := c.open(r.Context(), t)
	if s == nil {
		http.Error(w, "the session expired immediately: check that the servers' clocks are synchronized", http.StatusServiceUnavailable)
		return
	}

	row := s.row(r, r.UserAgent())
	row.FromLink = usedLink(r)
	if err := c.keep(r.Context(), row); err != nil && s.Person != "" { // nobody could revoke it
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	} else if err != nil {
		c.cfg.Log.Warn("failed to record a web console session", "account", s.Account, "user", s.User, "err", err)
	}
	if s.Person != "" {
		c.recordSignIn(r, s, "ConsoleLogin")
	}

	// The leader has written the row, and machine access is read from this server's copy of it.
	if c.isOperator(s) {
		_, _ = c.cfg.DB.Read(r.Context()) // after a failure, a later request sees the row
	}

	text, _ := json.Marshal(s.Temporary) // cannot fail: only plain values
	http.SetCookie(w, cookie(r, base64.RawURLEncoding.EncodeToString(text), int(s.Ends.Sub(c.cfg.Now())/time.Second)))
	c.welcome(w, s)
}

// row returns a session's entry in the list of sessions.
func (s *session) row(r *http.Request, agent string) model.ConsoleSession {
	from, _, _ := net.SplitHostPort(r.RemoteAddr)
	return model.ConsoleSession{
		ID: s.AccessKey, Account: s.Account, User: s.User, Person: s.Person, Issued: s.Issued, Ends: s.Ends, From: from,
		Agent: strings.ToValidUTF8(agent[:min(len(agent), 256)], ""),
	}
}

func cookie(r *http.Request, value string, seconds int) *http.Cookie {
	return &http.Cookie{Name: cookieName, Value: value, Path: prefix, MaxAge: seconds, HttpOnly: true, Secure: r.TLS != nil, SameSite: http.SameSiteStrictMode}
}

func (c *Console) signOut(w http.ResponseWriter, r *http.Request) {
	if s := c.sessionOf(r); s != nil { // this also invalidates any copy of the cookie
		if err := c.keep(r.Context(), model.ConsoleSession{ID: s.AccessKey, Account: s.Account, User: s.User, Ended: true}); err != nil {
			c.cfg.Log.Warn("failed to revoke a web console session at sign-out", "account", s.Account, "user", s.User, "err", err)
		}
	}
	http.SetCookie(w, cookie(r, "", -1))
	w.WriteHeader(http.StatusNoContent)
}

func answer(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_ = json.NewEncoder(w).Encode(v) // an error means that the browser is gone
}
