package console

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// school is a console with the accounts "teacher" (the operator's), "assistant" (a teacher of the class c), "student" and "outsider".
type school struct {
	*Console
	t      *testing.T
	now    time.Time
	events []string
	api    http.Handler // the operator's; it repeats what it was asked
}

func newSchool(t *testing.T) *school {
	db, socket := store.NewMemory(), httptest.NewUnstartedServer(nil)
	t.Cleanup(socket.Close)
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		for _, id := range []string{"teacher", "assistant", "student", "outsider"} {
			err = errors.Join(err, store.Accounts.Put(tx, &model.Account{ID: id}))
		}
		return errors.Join(err, auth.EnsureSeal(tx), store.ClassMembers.Put(tx, &model.ClassMember{Account: "student", Class: "c"}),
			store.Classes.Put(tx, &model.Class{Name: "c", Teachers: []string{"assistant"}}), store.Classes.Put(tx, &model.Class{Name: "other"}))
	})
	require.NoError(t, err)
	s := &school{t: t, now: time.Now()}
	s.Console = New(Config{
		DB: db, Regions: []string{"r"}, Account: "teacher", Until: t.Context(), Log: slog.New(slog.DiscardHandler),
		Now:   func() time.Time { return s.now },
		Audit: func(call OperatorCall) { s.events = append(s.events, call.Who.Account+" "+call.Action) },
		Operator: func(ctx context.Context) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", socket.Listener.Addr().String())
		},
	})
	s.api = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		answer(w, map[string]string{"url": r.URL.String(), "body": string(body), "key": "secret"})
	})
	mux := http.NewServeMux()
	mux.HandleFunc(PathSessions, s.KeepSession)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) { s.api.ServeHTTP(w, r) })
	socket.Config.Handler = mux
	socket.Start()
	return s
}

func (s *school) keyOf(account, user string, session action.Session) auth.Temporary {
	session.Issued, session.Ends = s.now, s.now.Add(sessionLife)
	t, err := auth.SealSession(s.cfg.DB.Stale(), account, user, session)
	require.NoError(s.t, err)
	return *t
}

func (s *school) cookieOf(account, user string) *http.Cookie {
	return cookieFor(s.keyOf(account, user, action.Session{}))
}

func cookieFor(t auth.Temporary) *http.Cookie {
	text, _ := json.Marshal(t)
	return &http.Cookie{Name: cookieName, Value: base64.RawURLEncoding.EncodeToString(text)}
}

// expect sends a request such as "GET session", and returns the cookies that the response sets.
func (s *school) expect(request string, status int, text string, cookies ...*http.Cookie) []*http.Cookie {
	s.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	w, r := httptest.NewRecorder(), httptest.NewRequestWithContext(s.t.Context(), method, prefix+path, nil)
	r.Header.Set("X-Mica-Console", "1")
	for _, c := range cookies {
		r.AddCookie(c)
	}
	s.ServeHTTP(w, r)
	if w.Code != status || !strings.Contains(w.Body.String(), text) {
		s.t.Fatalf("%s: %d %s, want %d %s", request, w.Code, w.Body, status, text)
	}
	return w.Result().Cookies()
}

func TestVisitIsForTheOperatorAndForStudents(t *testing.T) {
	s := newSchool(t)
	s.expect("POST visit/student", 401, "")
	s.expect("POST visit/student", 403, "", s.cookieOf("outsider", "root"))
	s.expect("POST visit/student", 403, "", s.cookieOf("teacher", "assistant"))
	s.expect("POST visit/outsider", 404, "not in a class", s.cookieOf("teacher", "root"))
}

func TestVisitEnds(t *testing.T) {
	s := newSchool(t)
	teacher := s.cookieOf("teacher", "root")
	visit := s.expect("POST visit/student", 204, "", teacher)[0]
	s.expect("GET session", 200, `"class":"c"`, teacher, visit)
	s.expect("GET sessions", 200, "Your teacher", s.cookieOf("student", "root"))
	s.expect("GET operator/classes", 403, "", teacher, visit)
	s.expect("GET sessions", 401, "", visit)
	s.expect("DELETE visit", 200, `"account":"teacher"`, teacher, visit)
	s.expect("GET sessions", 401, "", teacher, visit)
	const want = "teacher OpenStudentConsole, student OpenStudentConsole, teacher CloseStudentConsole, student CloseStudentConsole"
	if got := strings.Join(s.events, ", "); got != want {
		t.Errorf("the audit trails have %s", got)
	}

	visit = s.expect("POST visit/student", 204, "", teacher)[0]
	s.now = s.now.Add(visitLife)
	s.expect("GET sessions", 401, "", teacher, visit) // a page of the expired visit must not act as the operator
	if cleared := s.expect("GET session", 200, `"account":"teacher"`, teacher, visit); len(cleared) != 1 || cleared[0].Value != "" {
		t.Errorf("a new page sets the cookies %v", cleared)
	}
}
