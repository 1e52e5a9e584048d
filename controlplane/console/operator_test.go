package console

import (
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/client/operator"
)

// The routes that show a stored secret, or give access to an existing account, stay closed to the console.
func TestOperatorRoutesWithSecretsAreClosed(t *testing.T) {
	for _, route := range []string{
		"GET backups", "PUT backups", "PUT backups/copy", "POST accounts/1/key", "GET accounts", "GET backups/../access",
		"PUT accounts/../quotas", "GET backups/./contents", "POST hosts//drain", "GET hosts/..", "HEAD backups/summary",
	} {
		if method, path, _ := strings.Cut(route, " "); operatorMay(method, path) {
			t.Errorf("%s is allowed", route)
		}
	}
}

func TestBackupRequestsAreRestricted(t *testing.T) {
	for _, c := range []struct{ route, body, want string }{
		{"backups/schedule", `{"place":"/mnt/my backups//mica/","keep":3}`, `{"place":"/mnt/my backups/mica","hours":0,"at":"","keep":3}`},
		{"backups/schedule", `{"place":"/etcetera"}`, `"place":"/etcetera"`},
		{"backups/schedule", `{"hours":6}`, `"place":""`},
		{"backups/schedule", `{"place":"s3://b/p?endpoint=https://example.org"}`, "accepts only a directory"},
		{"backups/schedule", `{"place":"backups"}`, "not an absolute path"},
		{"backups/schedule", `{"place":"/mnt/../etc/cron.d"}`, "system directory"},
		{"backups/schedule", `{"place":"/"}`, "system directory"},
		{"backups/schedule", `{"place":"/mnt/b","take_over":true}`, `unknown field "take_over"`},
		{"backups/schedule", `{"place":"/mnt/b","replace":true}`, `unknown field "replace"`},
		{"backups/restore", `{"id":"i-1","in_place":true,"discard":true}`, `unknown field "discard"`},
	} {
		body, err := restrictBackupRequest(c.route, []byte(c.body))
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
	socket := httptest.NewUnstartedServer(nil)
	defer socket.Close()
	var got []string
	c := New(Config{
		DB: store.NewMemory(), Regions: []string{"r"}, Account: "1", Until: t.Context(), Log: slog.New(slog.DiscardHandler),
		Operator: func(ctx context.Context) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", socket.Listener.Addr().String())
		},
		Audit: func(call OperatorCall) {
			got = append(got, strings.TrimSpace(strings.Join([]string{call.Who.User, call.Action, string(call.Parameters), call.Code, call.Message}, " ")))
		},
	})
	socket.Config.Handler = c.AuditCommands(api)
	socket.Start()
	for _, request := range [][3]string{
		{"GET", "fleet"}, {"POST", "accounts?name=b", `{"name":"a","password":"mine"} x`}, {"POST", "hosts/missing/drain"}, {"POST", "hosts/h/start-drained"},
		{"PUT", "backups/schedule", `{"place":"s3://key:secret@bucket"}`},
	} {
		ctx := context.WithValue(t.Context(), sessionKey{}, &session{Account: "1", User: "root"})
		r := httptest.NewRequestWithContext(ctx, request[0], "/console/operator/"+request[1], strings.NewReader(request[2]))
		r.SetPathValue("path", strings.TrimPrefix(r.URL.Path, "/console/operator/"))
		page := httptest.NewRecorder()
		c.operate(page, r)
		if code := page.Header().Get("X-Mica-Error-Code"); strings.Contains(request[1], "missing") && code != "NoHost" {
			t.Errorf("the page got the error code %q", code)
		}
	}
	for _, command := range [][2]string{{"hosts/h/drain?stop=true"}, {"backups/restore", `{"dry_run":true}`}, {"console-password", `{"Password":"p"}`}} {
		r := httptest.NewRequestWithContext(t.Context(), "POST", "/v1/"+command[0], strings.NewReader(command[1]))
		c.AuditCommands(api).ServeHTTP(httptest.NewRecorder(), r)
	}
	const want = `root CreateAccount {"name":"a","query.name":"b"}
root DrainHost {"id":"missing"} NotFound no such host
root StartDrainedInstances {"id":"h"} NotFound The cluster's leader runs an older version of Mica that does not support this. Upgrade the remaining servers.
root ScheduleBackups {"place":"(hidden)"} BadRequest The request with a bucket URL failed.
root DrainHost {"id":"h","stop":"true"}`
	if strings.Join(got, "\n") != want {
		t.Errorf("recorded:\n%s\nwant:\n%s", strings.Join(got, "\n"), want)
	}
}
