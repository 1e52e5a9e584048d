package console

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// The same addresses serve the console to browsers and the API to API clients.
func TestWhoGetsWhat(t *testing.T) {
	c := New(Config{
		API: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) }),
		DB:  store.NewMemory(), Regions: []string{"r"}, Account: "000000000001", Until: t.Context(), Log: slog.New(slog.DiscardHandler),
	})
	const html = "text/html,application/xhtml+xml"
	for _, s := range []struct {
		method, path string
		head         map[string]string
		want         int
	}{
		{"GET", "/", map[string]string{"Accept": html}, 200},
		{"GET", "/instances/i-1", map[string]string{"Accept": html}, 200},
		{"GET", "/", nil, 418},
		{"GET", "/?Action=DescribeVpcs&X-Amz-Credential=k", map[string]string{"Accept": html}, 418},
		{"GET", "/", map[string]string{"Accept": html, "Authorization": "AWS4-HMAC-SHA256 ..."}, 418},
		{"GET", "/healthz", map[string]string{"Accept": html}, 418},
		{"POST", "/", map[string]string{"Accept": html}, 418},
		{"GET", "/console/session", nil, 401},
		{"GET", "/console/session", map[string]string{"Sec-Fetch-Site": "cross-site"}, 403},
		{"POST", "/console/session", map[string]string{"X-Mica-Console": "1", "Sec-Fetch-Site": "same-site"}, 403},
		{"POST", "/console/session", nil, 403},
		{"POST", "/console/session", map[string]string{"X-Mica-Console": "1"}, 400},
		{"POST", "/console/api/r/ec2/", map[string]string{"X-Mica-Console": "1", "Cookie": cookieName + "=e30"}, 401},
		{"GET", "/console/operator/hosts", nil, 401},
		{"GET", "/console/none.js", nil, 404},
	} {
		r := httptest.NewRequest(s.method, s.path, strings.NewReader(""))
		for k, v := range s.head {
			r.Header.Set(k, v)
		}
		w := httptest.NewRecorder()
		c.ServeHTTP(w, r)
		if w.Code != s.want {
			t.Errorf("%s %s %v: %d, want %d", s.method, s.path, s.head, w.Code, s.want)
		}
		if w.Code == 200 && (!strings.Contains(w.Body.String(), `<div id="console">`) || strings.Contains(w.Header().Get("Content-Security-Policy"), "unsafe")) {
			t.Errorf("%s: %v %s", s.path, w.Header(), w.Body)
		}
	}
}

// The assets for the first view stay small. The rest is loaded on demand.
func TestFirstViewIsSmall(t *testing.T) {
	const most = 60 << 10
	all := assets()
	sum, wanted := 0, []string{"index.html"}
	seen := map[string]bool{}
	for len(wanted) > 0 {
		name := wanted[0]
		wanted = wanted[1:]
		if seen[name] {
			continue
		}
		seen[name] = true
		sum += len(all[name].packed)
		for _, m := range regexp.MustCompile(`(?:(?:src|href)="/console/|(?:from|import)"\./)([^"]+)"`).FindAllSubmatch(all[name].plain, -1) {
			wanted = append(wanted, string(m[1]))
		}
	}
	if len(seen) < 3 || sum > most {
		t.Errorf("%d bytes in %v, and at most %d are wanted", sum, slices.Sorted(maps.Keys(seen)), most)
	}
	t.Logf("%d bytes in %d files", sum, len(seen))
}

// A page is notified only of its own account's changes. After too many changes, it gets one notice that covers
// everything.
func TestNewsOfAnAccount(t *testing.T) {
	db := store.NewMemory()
	follow := db.Follow()
	put := func(account string, ids ...string) {
		err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
			for _, id := range ids {
				if err := store.Instances.Put(tx, &model.Instance{ID: id, Owned: model.Owned{Account: account}}); err != nil {
					return err
				}
			}
			return nil
		})
		require.NoError(t, err)
	}
	hear := func() News {
		wrote, known := follow.Next()
		return newsOf(follow.View(), wrote, known, "a")
	}
	put("a", "i-2", "i-1")
	put("b", "i-3")
	if n := hear(); strings.Join(n.Instances, " ") != "i-1 i-2" || n.Many || n.Rest {
		t.Errorf("%+v", n)
	}
	put("b", "i-4")
	if n := hear(); len(n.Instances) > 0 || n.Many || n.Rest {
		t.Errorf("another account's news: %+v", n)
	}
	var many []string
	for i := range told + 1 {
		many = append(many, "i-"+strings.Repeat("1", i+3))
	}
	put("a", many...)
	if n := hear(); !n.Many || len(n.Instances) > 0 {
		t.Errorf("%+v", n)
	}
}

// A sign-in link works once, and expires.
func TestCodes(t *testing.T) {
	var c codes
	now := time.Now()
	code := c.make(now)
	if !c.take(code, now) || c.take(code, now) || c.take("", now) {
		t.Error("a code is good once")
	}
	if c.take(c.make(now), now.Add(codeLife)) {
		t.Error("a code is good for ever")
	}
}

// A user can end their own other sessions, but other users cannot. An ended session's credentials are refused
// immediately.
func TestSessionsEnd(t *testing.T) {
	db := store.NewMemory()
	c := New(Config{DB: db, Regions: []string{"r"}, Until: t.Context(), Log: slog.New(slog.DiscardHandler)})
	var key *auth.Temporary
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		if err := store.Accounts.Put(tx, &model.Account{ID: "000000000001"}); err != nil {
			return err
		}
		key, err = auth.NewSession(tx, "000000000001", "amy", action.Session{Ends: time.Now().Add(time.Hour)})
		return err
	})
	require.NoError(t, err)
	keep := func(s model.ConsoleSession) int {
		body, _ := json.Marshal(s)
		w := httptest.NewRecorder()
		c.KeepSession(w, httptest.NewRequest(http.MethodPost, PathSessions, strings.NewReader(string(body))))
		return w.Code
	}
	mine := model.ConsoleSession{ID: key.AccessKey, Account: "000000000001", User: "amy", Ends: time.Now().Add(time.Hour)}
	if code := keep(mine); code != http.StatusOK || c.open(t.Context(), *key) == nil {
		t.Fatalf("%d, or the session is not open", code)
	}
	ended := mine
	ended.Ended, ended.User = true, "bob"
	if code := keep(ended); code != http.StatusNotFound || c.open(t.Context(), *key) == nil {
		t.Errorf("bob ends amy's session: %d", code)
	}
	ended.User = "amy"
	if code := keep(ended); code != http.StatusOK || c.open(t.Context(), *key) != nil {
		t.Errorf("%d, or an ended session is open", code)
	}
}

// A user without permission to describe instances gets no updates about them.
func TestLiveIsForWhoMayLook(t *testing.T) {
	db := store.NewMemory()
	var key *auth.Temporary
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		if err := store.Accounts.Put(tx, &model.Account{ID: "000000000001"}); err != nil {
			return err
		}
		key, err = auth.NewSession(tx, "000000000001", "amy", action.Session{Ends: time.Now().Add(time.Hour)})
		return err
	})
	require.NoError(t, err)
	text, _ := json.Marshal(key)
	for status, want := range map[int]int{http.StatusForbidden: http.StatusForbidden, http.StatusOK: http.StatusOK} {
		until, end := context.WithCancel(t.Context())
		end() // an accepted stream ends immediately
		c := New(Config{
			API: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				http.Error(w, "<Response/>", status)
			}),
			DB: db, Regions: []string{"r"}, Until: until, Log: slog.New(slog.DiscardHandler),
		})
		web := httptest.NewServer(c)
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, web.URL+"/console/live", nil)
		r.AddCookie(&http.Cookie{Name: cookieName, Value: base64.RawURLEncoding.EncodeToString(text)})
		resp, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		resp.Body.Close()
		web.Close()
		if resp.StatusCode != want {
			t.Errorf("where the API says %d: %s", status, resp.Status)
		}
	}
}
