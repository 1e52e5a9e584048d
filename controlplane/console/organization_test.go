package console

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/coder/websocket"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/upload"
	"github.com/micacloud/mica/internal/test/require"
)

// The console serves these routes itself, so each must ask the API even for a root user.
func TestControlPoliciesBindTheConsolesStreams(t *testing.T) {
	cloud, ask := memberConsole(t)
	root := servicetest.NewCaller(t, "ec2")
	root.DB = cloud.DB
	id := root.Do(`RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`, servicetest.Image).
		Get("Instances.0.InstanceId")
	root.Update(func(tx *store.Tx) error {
		h, boot := *store.Hosts.Get(tx, "host-1"), *lifecycle.Boot(tx, store.Instances.Get(tx, id))
		h.Transfers, h.Repository, h.Features = true, "repository", []string{model.FeatureVerifiedImports}
		boot.Phase = model.PhaseRunning
		return errors.Join(store.Hosts.Put(tx, &h), store.Boots.Put(tx, &boot))
	})

	const control = "service control policy"
	routes := []struct{ method, path, allowed, denied string }{
		{"WS", "serial/" + id, "reached the socket", control},
		{"WS", "screen/" + id, "reached the socket", control},
		{"POST", "upload/" + servicetest.Region + "?Size=4&Name=web", "<importTaskId>", control},
		{"GET", "live", "text/event-stream", "403"},
		{"GET", "starts/" + id, "steps", "404"},
		{"GET", "reach/" + servicetest.Region + "?protocol=icmp", id, "403"},
		{"GET", "quotas/" + servicetest.Region, "reached the socket", "403"},
	}
	for _, r := range routes {
		if got := ask(r.method, r.path); !strings.Contains(got, r.allowed) {
			t.Errorf("%s without a policy: %s", r.path, got)
		}
	}

	operator := root.Root(servicetest.Operator, servicetest.Region)
	operator.Do(`organizations:CreateOrganization {}`)
	top := operator.Do(`organizations:ListRoots {}`).Get("Roots.0.Id")
	operator.Do(`organizations:EnablePolicyType {"RootId":%q,"PolicyType":"SERVICE_CONTROL_POLICY"}`, top)
	policy := operator.Do(`organizations:CreatePolicy {"Name":"all","Description":"","Type":"SERVICE_CONTROL_POLICY","Content":%q}`,
		`{"Statement":{"Effect":"Deny","Action":"*","Resource":"*"}}`).Get("Policy.PolicySummary.Id")
	operator.Do(`organizations:AttachPolicy {"PolicyId":%q,"TargetId":%q}`, policy, top)

	for _, r := range routes {
		if got := ask(r.method, r.path); !strings.Contains(got, r.denied) || strings.Contains(got, r.allowed) {
			t.Errorf("%s under a policy that denies everything: %s", r.path, got)
		}
	}
}

// memberConsole signs in as a member's root user. The function sends a request, or opens a WebSocket for the method "WS", and
// describes the response.
func memberConsole(t *testing.T) (*servicetest.Cloud, func(method, path string) string) {
	// The test cloud's own server accepts no sessions.
	var deps *services.Config
	var front *server.Config
	cloud := servicetest.New(t, func(d *services.Config, f *server.Config) { deps, front = d, f })
	all := services.New(*deps)
	front.Access = all.Access
	api, err := server.New(*front, cloud.DB, all.Registry,
		server.Signed(&auth.Verifier{Lookup: auth.FromStore(cloud.DB), Sessions: auth.SessionsFrom(cloud.DB)}))
	require.NoError(t, err)

	spool, err := upload.NewSpool(t.TempDir(), servicetest.Operator)
	require.NoError(t, err)
	site := httptest.NewServer(New(Config{
		API: api, DB: cloud.DB, Regions: []string{servicetest.Region}, Uploads: spool,
		Account: servicetest.Operator, Until: t.Context(), Log: slog.New(slog.DiscardHandler),
		Operator: func(context.Context) (net.Conn, error) { return nil, errors.New("reached the socket") },
	}))
	t.Cleanup(site.Close)

	browser := site.Client()
	browser.Jar, _ = cookiejar.New(nil)
	send := func(method, path, body string) string {
		r, err := http.NewRequestWithContext(t.Context(), method, site.URL+prefix+path, strings.NewReader(body))
		require.NoError(t, err)
		r.Header.Set("X-Mica-Console", "1")
		response, err := browser.Do(r)
		require.NoError(t, err)
		defer response.Body.Close()

		if kind := response.Header.Get("Content-Type"); kind == "text/event-stream" {
			return kind
		}
		text, _ := io.ReadAll(response.Body)
		return response.Status + " " + string(text)
	}
	if got := send("POST", "session", `{"AccessKey":"AK`+servicetest.Account+`","Secret":"secret"}`); !strings.HasPrefix(got, "200") {
		t.Fatalf("sign in: %s", got)
	}

	return cloud, func(method, path string) string {
		if method != "WS" {
			return send(method, path, map[string]string{"POST": "disk"}[method])
		}
		ws, _, err := websocket.Dial(t.Context(), site.URL+prefix+path, &websocket.DialOptions{HTTPClient: browser})
		require.NoError(t, err)
		defer func() { _ = ws.CloseNow() }()

		said := ""
		for {
			_, text, err := ws.Read(t.Context())
			if err != nil {
				return said + err.Error()
			}
			said += string(text)
		}
	}
}
