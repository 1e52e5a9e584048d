package console

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/internal/test/require"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/store"
)

// expectBoth sends a request such as "GET hosts" to the operator's API, as a page does and as a command does.
func (s *school) expectBoth(key auth.Temporary, request string, status int, text string) {
	s.t.Helper()
	method, rest, _ := strings.Cut(request, " ")
	path, body, _ := strings.Cut(rest, " ")
	page := httptest.NewRequestWithContext(s.t.Context(), method, prefix+"operator/"+path, strings.NewReader(body))
	page.Header.Set("X-Mica-Console", "1")
	page.AddCookie(cookieFor(key))
	command := httptest.NewRequestWithContext(s.t.Context(), method, operator.RemotePrefix+"/v1/"+path, strings.NewReader(body))
	command.Header.Set("X-Amz-Security-Token", key.Token)
	signer := auth.Signer{AccessKey: key.AccessKey, Secret: key.Secret, Region: "r", Service: operator.RemoteService}
	require.NoError(s.t, signer.Sign(command, []byte(body), s.now))

	for _, r := range []*http.Request{page, command} {
		w := httptest.NewRecorder()
		s.ServeHTTP(w, r)
		if got := w.Code; (got != status && (got != http.StatusUnauthorized || status != http.StatusForbidden)) || !strings.Contains(w.Body.String(), text) {
			s.t.Errorf("%s %s: %d %s, want %d %s", method, r.URL, got, w.Body, status, text)
		}
	}
}

func TestEveryRouteAdmitsOnlyWhomItNames(t *testing.T) {
	s := newSchool(t)
	everyone := map[string]auth.Temporary{
		"operator":  s.keyOf("teacher", "root", action.Session{}),
		"assistant": s.keyOf("assistant", "root", action.Session{}),

		"student":                        s.keyOf("student", "root", action.Session{}),
		"operator's IAM user":            s.keyOf("teacher", "amy", action.Session{}),
		"assistant's IAM user":           s.keyOf("assistant", "amy", action.Session{}),
		"operator's role":                s.keyOf("teacher", "", action.Session{Role: "r", Provider: "p"}),
		"operator's federated user":      s.keyOf("teacher", "root", action.Session{Federated: "guest"}),
		"operator with a deleted key":    s.keyOf("teacher", "root", action.Session{By: "AKIAGONE"}),
		"operator with the wrong secret": {AccessKey: "ASIA", Secret: "s", Token: "t"},
	}
	for _, route := range operator.Routes {
		if route.Pattern == "GET problems" { // see TestUsersSeeOnlyTheirOwnProblems
			continue
		}
		for who, key := range everyone {
			status := http.StatusForbidden
			if route.ServerReason() == "" && (who == "operator" || (who == "assistant" && route.Teachers)) {
				status = http.StatusOK
			}
			s.expectBoth(key, strings.NewReplacer("accounts/*", "accounts/student", "*", "c").Replace(route.Pattern)+"?class=c {}", status, "")
		}
	}
}

func TestChangesAndSecretsHaveTheirRules(t *testing.T) {
	for _, route := range operator.Routes {
		if !strings.HasPrefix(route.Pattern, "GET ") && route.Audit == "" && route.SocketOnly == "" {
			t.Errorf("%s is not audited", route.Pattern)
		}
	}
	s := newSchool(t)
	root := s.keyOf("teacher", "root", action.Session{})
	for _, request := range []string{"POST accounts/1/key", "GET access", "GET backup", "GET instances/i-1/console"} {
		s.expectBoth(root, request, http.StatusForbidden, "only root on a server")
	}
	for _, request := range []string{"GET backups/%2e%2e/access", "GET instances/i-1%2F..%2F..%2Faccess", "GET unknown", "HEAD backups/summary"} {
		s.expectBoth(root, request, http.StatusNotFound, "")
	}
	s.expectBoth(root, "GET backups", http.StatusOK, `{"body":"","url":"/v1/backups"}`) // without the key
	s.expectBoth(root, `POST tokens {"role": "server"}`, http.StatusBadRequest, "the cluster's keys")
	s.expectBoth(root, "POST tokens", http.StatusOK, "3600000000000")
}

func TestATeacherReachesOnlyTheirClass(t *testing.T) {
	s := newSchool(t)
	key := s.keyOf("assistant", "root", action.Session{})
	for _, request := range []string{"GET classes/other/students", "POST classes/other/links?class=c {}", "GET usage", "GET course?class=other&class=c",
		"POST accounts/outsider/reset?class=c {}", "GET accounts/c/contents"} {
		s.expectBoth(key, request, http.StatusForbidden, "a teacher of the class")
	}
	s.expectBoth(key, "POST accounts/student/reset {}", http.StatusOK, `/reset?keep-locks=true"`)
	s.expectBoth(key, "GET classes?teacher=", http.StatusOK, `"/v1/classes?teacher=assistant"`)
	s.expectBoth(key, "GET usage?class=c&class=other", http.StatusOK, `"/v1/usage?class=c"`)
	for _, setting := range []string{`"quotas": {}`, `"BUDGET": 0`, `"teachers": []`} {
		s.expectBoth(key, "PUT classes/c/settings {"+setting+"}", http.StatusBadRequest, "ask the operator")
	}

	own := cookieFor(key)
	s.expect("POST visit/outsider", http.StatusForbidden, "", own)
	visit := s.expect("POST visit/student", http.StatusNoContent, "", own)[0]
	s.expect("GET session", http.StatusOK, `"account":"student"`, own, visit)
	require.NoError(t, s.cfg.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return store.Classes.Put(tx, &model.Class{Name: "c"}) }))
	s.expect("GET sessions", http.StatusUnauthorized, "", own, visit)
}

func TestBackupRequestsAreRestricted(t *testing.T) {
	for _, c := range []struct{ route, body, want string }{
		{"PUT backups/schedule", `{"place":"/mnt/my backups//mica/","keep":3}`, `{"place":"/mnt/my backups/mica","hours":0,"at":"","keep":3}`},
		{"PUT backups/schedule", `{"place":"/etcetera"}`, `"place":"/etcetera"`},
		{"PUT backups/schedule", `{"hours":6}`, `"place":""`},
		{"PUT backups/schedule", `{"place":"s3://b/p?endpoint=https://example.org"}`, "accepts only a directory"},
		{"PUT backups/schedule", `{"place":"backups"}`, "not an absolute path"},
		{"PUT backups/schedule", `{"place":"/mnt/../etc/cron.d"}`, "system directory"},
		{"PUT backups/schedule", `{"place":"/"}`, "system directory"},
		{"PUT backups/schedule", `{"place":"/mnt/b","take_over":true}`, `unknown field "take_over"`},
		{"PUT backups/schedule", `{"place":"/mnt/b","replace":true}`, `unknown field "replace"`},
		{"POST backups/restore", `{"id":"i-1","in_place":true,"discard":true}`, "only root on a server"},
	} {
		body, err := restrictRequest(c.route, []byte(c.body), false)
		got := string(body)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: got %s, want %s", c.body, got, c.want)
		}
	}
}

// Changes are recorded once, with their outcome and without their response. Reads are not recorded.
func TestOperatorChangesAreAudited(t *testing.T) {
	api := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "start-drained") { // an older leader
			http.NotFound(w, r)
			return
		}
		if strings.Contains(r.URL.Path, "missing") {
			operator.Refuse(w, http.StatusNotFound, &operator.Error{Code: "NoHost", Message: "no such host"})
			return
		}
		_, _ = io.WriteString(w, `{"password":"secret"}`)
	})
	var got []string
	c := newSchool(t)
	c.api = c.AuditCommands(api)
	c.cfg.Audit = func(call OperatorCall) {
		got = append(got, strings.TrimSpace(strings.Join([]string{call.Who.User, call.Action, string(call.Parameters), call.Code, call.Message}, " ")))
	}
	for _, request := range [][3]string{
		{"GET", "fleet"}, {"POST", "accounts?name=b", `{"name":"a","password":"mine"} x`}, {"POST", "hosts/missing/drain"}, {"POST", "hosts/h/start-drained"},
		{"PUT", "backups/schedule", `{"place":"s3://key:secret@bucket"}`},
		{"POST", "problems/targets", `{"target":"https://hook.invalid/secret?token=secret"}`},
		{"POST", "problems/targets/test", `{"Target":"hook.invalid/secret"}`},
		{"POST", "problems/targets/remove", `{"target":"ops@example.org"}`},
	} {
		r := httptest.NewRequestWithContext(t.Context(), request[0], "/console/operator/"+request[1], strings.NewReader(request[2]))
		r.Header.Set("X-Mica-Console", "1")
		r.AddCookie(c.cookieOf("teacher", "root"))
		page := httptest.NewRecorder()
		c.ServeHTTP(page, r)
		if code := page.Header().Get("X-Mica-Error-Code"); strings.Contains(request[1], "missing") && code != "NoHost" {
			t.Errorf("the page got the error code %q", code)
		}
	}
	for _, command := range [][2]string{
		{"hosts/h/drain?stop=true", `{"dry_run":true}`}, {"backups/restore", `{"dry_run":true}`}, {"console-password", `{"Password":"p"}`},
		{"sites/home/recover", `{"Key":"secret","token":"secret","drill":true}`},
	} {
		r := httptest.NewRequestWithContext(t.Context(), "POST", "/v1/"+command[0], strings.NewReader(command[1]))
		c.AuditCommands(api).ServeHTTP(httptest.NewRecorder(), r)
	}
	const want = `root CreateAccount {"name":"a","query.name":"b"}
root DrainHost {"id":"missing"} NotFound no such host
root StartDrainedInstances {"id":"h"} NotFound The cluster's leader runs an older version of Mica that does not support this. Upgrade the remaining servers.
root ScheduleBackups {"place":"(hidden)"} BadRequest The request with a bucket URL failed.
root AddProblemTarget {"target":"https://hook.invalid"}
root TestProblemTarget {"Target":"(hidden)"}
root RemoveProblemTarget {"target":"ops@example.org"}
root DrainHost {"dry_run":true,"id":"h","stop":"true"}
root RecoverSite {"drill":true,"id":"home"}`
	if strings.Join(got, "\n") != want {
		t.Errorf("recorded:\n%s\nwant:\n%s", strings.Join(got, "\n"), want)
	}
}
