package console

import (
	"cmp"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// grant is the session that a user has approved for `mica login`. It waits, sealed, in that session's row.
type grant struct {
	auth.Temporary
	Challenge string
	Ends      time.Time // of the wait
}

const grantPurpose = "mica login"

// commandAgent stands for the browser in the row of a session of `mica login`.
const commandAgent = "mica login"

// approveLogin creates a second session for the signed-in user, and answers with the code by which a command fetches it. The code
// is useless without the secret of the command that chose the challenge.
func (c *Console) approveLogin(w http.ResponseWriter, r *http.Request) {
	var in struct{ Challenge string }
	v, s := c.cfg.DB.Stale(), *of(r)
	switch {
	case json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<10)).Decode(&in) != nil || len(in.Challenge) != 43:
		http.Error(w, "the link is incomplete; copy all of it from the terminal", http.StatusBadRequest)
		return
	case s.Name == trail.OperatorSession:
		http.Error(w, "return from the student's console first", http.StatusForbidden)
		return
	case !v.Knows(schema.SingleSignOn):
		http.Error(w, store.ErrUpgrading.Error(), http.StatusServiceUnavailable)
		return
	}

	// It ends with the browser's session. Otherwise credentials could be renewed for ever.
	user := s.User
	if s.Role != "" {
		user = ""
	}
	t, err := auth.SealSession(v, s.Account, user, s.Session)
	if err == nil {
		s.Temporary = *t
		row := s.row(r, commandAgent)
		row.Issued, row.Grant = c.cfg.Now(), seal(v, grantPurpose, grant{*t, in.Challenge, c.cfg.Now().Add(codeLife)})
		err = c.keep(r.Context(), row)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	c.recordSignIn(r, &s, "AuthorizeCommandLine")
	answer(w, map[string]string{"code": t.AccessKey})
}

// fetchLogin gives a command its approved credentials, once.
func (c *Console) fetchLogin(w http.ResponseWriter, r *http.Request) {
	var in operator.LoginRequest
	_ = json.NewDecoder(http.MaxBytesReader(w, r.Body, 1<<10)).Decode(&in) // an empty code matches nothing
	v, err := c.cfg.DB.Read(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}

	var g grant
	row, sum := ptr.Val(store.ConsoleSessions.Get(v, strings.ToUpper(in.Code))), sha256.Sum256([]byte(in.Verifier))
	valid := unseal(v, grantPurpose, row.Grant, &g) && c.cfg.Now().Before(g.Ends) &&
		subtle.ConstantTimeCompare([]byte(base64.RawURLEncoding.EncodeToString(sum[:])), []byte(g.Challenge)) == 1
	if !valid || c.open(r.Context(), g.Temporary) == nil {
		http.Error(w, "the code is wrong, has expired, or belongs to another run of mica login", http.StatusForbidden)
		return
	}

	row.Grant = ""
	if err := c.keep(r.Context(), row); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	answer(w, operator.Login{
		AccessKey: g.AccessKey, SecretKey: g.Secret, Token: g.Token, Ends: row.Ends, Region: c.cfg.Regions[0],
		Account: cmp.Or(ptr.Val(store.Accounts.Get(v, row.Account)).Name, row.Account), User: cmp.Or(row.Person, row.User),
	})
}

// endLogin revokes the credentials that have signed the request.
func (c *Console) endLogin(w http.ResponseWriter, r *http.Request) {
	s := of(r)
	if err := c.keep(r.Context(), model.ConsoleSession{ID: s.AccessKey, Account: s.Account, User: s.User, Ended: true}); err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
	}
}

// serveCA answers with Mica's CA, which a command trusts once its user has compared the fingerprint.
func (c *Console) serveCA(w http.ResponseWriter, _ *http.Request) {
	pem, err := c.cfg.CA()
	if err != nil {
		http.Error(w, "this server has no CA", http.StatusNotFound)
		return
	}
	w.Header().Set("Content-Type", "text/plain")
	_, _ = w.Write(pem) // a client that has left gets nothing
}

// recordSignIn adds the beginning of a session to its account's audit trail.
func (c *Console) recordSignIn(r *http.Request, s *session, event string) {
	if c.cfg.Audit != nil {
		who := s.identity(r)
		who.Region, who.Session = c.cfg.Regions[0], &s.Session
		c.cfg.Audit(OperatorCall{Who: who, Action: event, Parameters: []byte("{}")})
	}
}
