package console

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// browserSession returns the credentials of a session that has begun in a browser.
func (s *school) browserSession(account, user string, byLink bool) auth.Temporary {
	key := s.keyOf(account, user, action.Session{})
	r := httptest.NewRequestWithContext(s.t.Context(), http.MethodPost, prefix+"session", nil)
	if byLink {
		r = withUsedLink(r)
	}
	s.begin(httptest.NewRecorder(), r, account, key)
	return key
}

func (s *school) fromPage(key auth.Temporary, request string, body []byte) *httptest.ResponseRecorder {
	method, path, _ := strings.Cut(request, " ")
	r := httptest.NewRequestWithContext(s.t.Context(), method, prefix+path, bytes.NewReader(body))
	r.Header.Set("X-Mica-Console", "1")
	r.AddCookie(cookieFor(key))

	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w
}

func (s *school) fromCommand(key auth.Temporary, request string) *httptest.ResponseRecorder {
	method, path, _ := strings.Cut(request, " ")
	r := httptest.NewRequestWithContext(s.t.Context(), method, operator.RemotePrefix+"/v1/"+path, nil)
	r.Header.Set("X-Amz-Security-Token", key.Token)
	signer := auth.Signer{AccessKey: key.AccessKey, Secret: key.Secret, Region: "r", Service: operator.RemoteService}
	require.NoError(s.t, signer.Sign(r, nil, s.now))

	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w
}

// commandLogin returns the credentials that `mica login` gets from a browser session.
func (s *school) commandLogin(browser auth.Temporary) auth.Temporary {
	sum := sha256.Sum256([]byte("verifier"))
	challenge := fmt.Appendf(nil, `{"Challenge": %q}`, base64.RawURLEncoding.EncodeToString(sum[:]))
	var approved struct{ Code string }
	require.NoError(s.t, json.NewDecoder(s.fromPage(browser, "POST approve-login", challenge).Body).Decode(&approved))

	body, err := json.Marshal(operator.LoginRequest{Code: approved.Code, Verifier: "verifier"})
	require.NoError(s.t, err)
	w := httptest.NewRecorder()
	s.fetchLogin(w, httptest.NewRequestWithContext(s.t.Context(), http.MethodPost, "/", bytes.NewReader(body)))

	var login operator.Login
	require.NoError(s.t, json.NewDecoder(w.Body).Decode(&login))
	return auth.Temporary{AccessKey: login.AccessKey, Secret: login.SecretKey, Token: login.Token}
}

func TestWhoHasMachineAccess(t *testing.T) {
	s := newSchool(t)
	link := s.browserSession("teacher", "root", true)
	sessions := []struct {
		name          string
		key           auth.Temporary
		byLink, byAny bool
	}{
		{"a link", link, true, true},
		{"an access key", s.browserSession("teacher", "root", false), false, true},
		{"mica login, approved by a link's session", s.commandLogin(link), false, false},
		{"STS credentials in a cookie", s.keyOf("teacher", "root", action.Session{}), false, false},
		{"the operator's IAM user", s.browserSession("teacher", "amy", true), false, false},
		{"a teacher", s.browserSession("assistant", "root", true), false, false},
	}

	for _, setting := range model.OptionMachineAccess.Values {
		require.NoError(t, s.cfg.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			return store.CloudSettings.Put(tx, &model.CloudSetting{Name: model.OptionMachineAccess.Name, Value: setting})
		}))

		for _, who := range sessions {
			want := who.byLink || (who.byAny && setting == model.MachineAccessAny)
			welcome := s.fromPage(who.key, "GET session", nil)
			if welcome.Code != http.StatusOK || strings.Contains(welcome.Body.String(), `"machine_access":true`) != want {
				t.Errorf("%s, %s: the session is %s", setting, who.name, welcome.Body)
			}

			for _, route := range operator.Routes {
				if route.ServerReason() == "" {
					continue
				}
				request := strings.ReplaceAll(route.Pattern, "*", "x")
				page := s.fromPage(who.key, strings.Replace(request, " ", " operator/", 1), nil)
				if (page.Code == http.StatusOK) != (want && route.SocketOnly == "") {
					t.Errorf("%s, %s: %s from a page: %d %s", setting, who.name, request, page.Code, page.Body)
				}
				if signed := s.fromCommand(who.key, request); signed.Code != http.StatusForbidden {
					t.Errorf("%s, %s: %s with a signature: %d %s", setting, who.name, request, signed.Code, signed.Body)
				}
			}
		}
	}

	visit := s.expect("POST visit/student", http.StatusNoContent, "", cookieFor(link))[0]
	s.expect("POST operator/ceph", http.StatusForbidden, "", cookieFor(link), visit)

	s.fromPage(link, "DELETE session", nil)
	s.expect("POST operator/ceph", http.StatusUnauthorized, "", cookieFor(link))
}

func TestMachineRoutesAreAudited(t *testing.T) {
	s := newSchool(t)
	link, other := s.browserSession("teacher", "root", true), s.browserSession("teacher", "root", false)

	for _, route := range operator.Routes {
		if route.Machines == "" {
			continue
		}
		request := strings.NewReplacer("*", "x", " ", " operator/").Replace(route.Pattern)
		s.events = nil
		s.fromPage(link, request, []byte(`{"dry_run": true}`))
		refused := s.fromPage(other, request, nil)

		if code := refused.Header().Get(operator.CodeHeader); code != operator.NoMachineAccess {
			t.Errorf("%s is refused with the code %q", request, code)
		}
		event := "teacher " + route.Audit
		if route.Audit == "" || !slices.Equal(s.events, []string{event, event}) {
			t.Errorf("a use and a refusal of %s are recorded as %q", request, s.events)
		}
	}
}

func TestMachineAccessShowsNoBackupKey(t *testing.T) {
	s := newSchool(t)
	link := s.browserSession("teacher", "root", true)

	for _, request := range []string{"GET operator/backups", "PUT operator/backups", "PUT operator/backups/copy"} {
		if w := s.fromPage(link, request, nil); w.Code != http.StatusOK || strings.Contains(w.Body.String(), "secret") {
			t.Errorf("%s: %d %s", request, w.Code, w.Body)
		}
	}
}

func TestAPackageIsLargerThanOtherRequests(t *testing.T) {
	s := newSchool(t)
	link := s.browserSession("teacher", "root", true)
	s.api = s.AuditCommands(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		size, _ := io.Copy(io.Discard, r.Body)
		fmt.Fprint(w, size)
	}))
	file := make([]byte, 20*maxOperatorBody)

	if w := s.fromPage(link, "POST operator/upgrade/package", file); w.Body.String() != fmt.Sprint(len(file)) {
		t.Errorf("the server got: %d %s", w.Code, w.Body)
	}
	if w := s.fromPage(link, "POST operator/upgrade/job", file); w.Code != http.StatusRequestEntityTooLarge {
		t.Errorf("another route answers %d", w.Code)
	}
}
