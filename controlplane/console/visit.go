package console

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/client/useragent"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
	"github.com/micacloud/mica/internal/base/ptr"
)

// A visit is the session of the operator or a teacher in a student's account. It has a second cookie, so the visitor stays signed in
// (see DESIGN.md).
const (
	visitCookie = "mica-visit"
	visitLife   = time.Hour
)

// withVisits makes the requests of a visiting browser act in the student's account. After a visit has ended, they fail
// until the page is loaded again, because that page still shows the student's account.
func (c *Console) withVisits(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		visit, err := r.Cookie(visitCookie)
		if err != nil {
			next.ServeHTTP(w, r)
			return
		}
		operator := c.sessionOf(r)
		asStudent := r.Clone(context.WithValue(r.Context(), visitorKey{}, operator))
		asStudent.Header.Del("Cookie")
		asStudent.AddCookie(&http.Cookie{Name: cookieName, Value: visit.Value})
		if s := c.sessionOf(asStudent); s == nil || !c.mayVisit(operator, s.Account) {
			asStudent.Header.Del("Cookie")
		}
		if r.URL.Path != prefix+"session" && r.URL.Path != prefix+"visit" && r.URL.Path != prefix+"sso/enter" {
			next.ServeHTTP(w, asStudent)
			return
		}
		s := c.sessionOf(asStudent)
		if s != nil && r.Method == http.MethodGet {
			c.describeVisit(w, s)
			return
		}
		if s != nil { // the teacher returns, signs out or signs in
			c.endVisit(r, operator, s)
		}
		setVisitCookie(w, r, "", -1)
		next.ServeHTTP(w, r)
	})
}

// visitorKey has the visitor's own session in the context of a visit's request.
type visitorKey struct{}

// mayVisit reports whether a session, which may be nil, may open an account's console.
func (c *Console) mayVisit(s *session, account string) bool {
	v := c.cfg.DB.Stale()
	return s != nil && (c.isOperator(s) || s.teaches(store.Classes.Get(v, ptr.Val(store.ClassMembers.Get(v, account)).Class)))
}

// visitLasts is false for the request of a visitor who has since signed out or lost the class.
func (c *Console) visitLasts(r *http.Request) bool {
	visitor, visits := r.Context().Value(visitorKey{}).(*session)
	return !visits || (visitor != nil && c.mayVisit(c.resolve(r.Context(), visitor.AccessKey, visitor.Token), of(r).Account))
}

// beginVisit opens a student's console.
func (c *Console) beginVisit(w http.ResponseWriter, r *http.Request) {
	operator, account := of(r), r.PathValue("account")
	if !c.mayVisit(operator, account) {
		http.Error(w, errNotTeacher.Error(), http.StatusForbidden)
		return
	}
	view, err := c.cfg.DB.Read(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	if store.ClassMembers.Get(view, account) == nil {
		http.Error(w, "this account is not in a class", http.StatusNotFound)
		return
	}
	if err := accounts.Refusal(view, account); err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	now := c.cfg.Now()
	visit := &session{Account: account, User: "root"}
	visit.Session = action.Session{Name: trail.OperatorSession, Person: operator.Person, Issued: now, Ends: now.Add(visitLife)}
	if visit.Person == "" && !c.isOperator(operator) {
		visit.Person = "mica:teacher:" + operator.Account
	}
	t, err := auth.SealSession(view, account, "root", visit.Session)
	if err == nil {
		visit.Temporary = *t
		err = c.keep(r.Context(), visit.row(r, "Your teacher"))
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	c.recordVisit(r, "OpenStudentConsole", operator, visit)
	text, _ := json.Marshal(t) // strings always encode
	setVisitCookie(w, r, base64.RawURLEncoding.EncodeToString(text), int(sessionLife/time.Second))
	w.WriteHeader(http.StatusNoContent)
}

// endVisit revokes a visit's credentials.
func (c *Console) endVisit(r *http.Request, operator, visit *session) {
	ended := model.ConsoleSession{ID: visit.AccessKey, Account: visit.Account, User: visit.User, Ended: true}
	if err := c.keep(r.Context(), ended); err != nil {
		c.cfg.Log.Warn("failed to revoke the operator's session in a student's account", "account", visit.Account, "err", err)
	}
	c.recordVisit(r, "CloseStudentConsole", operator, visit)
}

func setVisitCookie(w http.ResponseWriter, r *http.Request, value string, seconds int) {
	visit := cookie(r, value, seconds)
	visit.Name = visitCookie
	http.SetCookie(w, visit)
}

// Visit is what the banner shows about the student whose account the operator is in.
type Visit struct {
	Class       string `json:"class"`
	Name        string `json:"name"`
	AccountName string `json:"account_name"`
}

// describeVisit answers like welcome, and adds what the banner shows.
func (c *Console) describeVisit(w http.ResponseWriter, s *session) {
	v := c.cfg.DB.Stale()
	member, account := ptr.Val(store.ClassMembers.Get(v, s.Account)), ptr.Val(store.Accounts.Get(v, s.Account))
	visit := &Visit{Class: member.Class, Name: member.Student.Name, AccountName: account.Name}
	answer(w, Welcome{Account: s.Account, User: s.User, Ends: s.Ends, Regions: c.cfg.Regions, Visit: visit})
}

// recordVisit adds an event to the audit trails of both accounts.
func (c *Console) recordVisit(r *http.Request, event string, operator, visit *session) {
	c.recordAsRoot(r, operator.identity(r), event, visit.Account)
	c.recordAsRoot(r, action.Identity{Account: visit.Account, AccessKey: visit.AccessKey, Session: &visit.Session}, event, visit.Account)
}

// recordAsRoot adds an event about a student's account to the audit trail of who.Account.
func (c *Console) recordAsRoot(r *http.Request, who action.Identity, event, student string) {
	if c.cfg.Audit == nil {
		return
	}
	who.From, _, _ = net.SplitHostPort(r.RemoteAddr)
	who.User, who.Region, who.Agent = "root", c.cfg.Regions[0], strings.TrimSpace(useragent.Console+" "+r.UserAgent())
	parameters, _ := json.Marshal(map[string]string{"id": student}) // strings always encode
	c.cfg.Audit(OperatorCall{Who: who, Action: event, Parameters: parameters})
}
