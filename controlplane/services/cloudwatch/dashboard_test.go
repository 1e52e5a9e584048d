package cloudwatch_test

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const account, region = "111111111111", "eu-central-1"

func serve(t *testing.T) string {
	t.Helper()
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return store.AccessKeys.Put(tx, &model.AccessKey{ID: "AKIA", Secret: "secret", Account: account, User: "root"})
	})
	require.NoError(t, err)
	s, err := server.New(server.Config{Regions: []string{region}, Log: slog.New(slog.DiscardHandler)}, db, services.New(services.Config{}).Registry, server.Signed(&auth.Verifier{Lookup: auth.FromStore(db)}))
	require.NoError(t, err)
	web := httptest.NewServer(s)
	t.Cleanup(web.Close)
	return web.URL
}

// The same actions work in the Query and JSON protocols. A JSON error has the exception's name in the body and the
// Query error code in a header.
func TestDashboards(t *testing.T) {
	at := serve(t)
	send := func(target, body string) string {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, at, strings.NewReader(body))
		require.NoError(t, err)
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		if target != "" {
			r.Header.Set("Content-Type", "application/x-amz-json-1.0")
			r.Header.Set("X-Amz-Target", "GraniteServiceVersion20100801."+target)
		}
		signer := &auth.Signer{AccessKey: "AKIA", Secret: "secret", Region: region, Service: "monitoring"}
		require.NoError(t, signer.Sign(r, []byte(body), time.Now()))
		answer, err := http.DefaultClient.Do(r)
		require.NoError(t, err)
		defer answer.Body.Close()
		var text strings.Builder
		require.NoError(t, answer.Write(&text))
		return text.String()
	}
	form := func(action string, more ...string) string {
		v := url.Values{"Action": {action}, "Version": {"2010-08-01"}}
		for i := 0; i < len(more); i += 2 {
			v.Set(more[i], more[i+1])
		}
		return v.Encode()
	}
	for _, s := range []struct{ target, body, says string }{
		{"", form("PutDashboard", "DashboardName", "web", "DashboardBody", `{"widgets":[]}`), "<DashboardValidationMessages></DashboardValidationMessages>"},
		{"GetDashboard", `{"DashboardName":"web"}`, `"DashboardBody":"{\"widgets\":[]}"`},
		{"ListDashboards", `{"DashboardNamePrefix":"w"}`, `"DashboardName":"web"`},
		{"ListDashboards", `{"DashboardNamePrefix":"x"}`, `{"DashboardEntries":[]}`},
		{"GetDashboard", `{"DashboardName":"none"}`, `"__type":"DashboardNotFoundError"`},
		{"GetDashboard", `{"DashboardName":"none"}`, `ResourceNotFound;Sender`},
		{"", form("GetDashboard", "DashboardName", "none"), "<Code>ResourceNotFound</Code>"},
		{"PutDashboard", `{"DashboardName":"web","DashboardBody":"[]"}`, "must be a JSON object"},
		{"PutDashboard", `{"DashboardName":"a b","DashboardBody":"{}"}`, "up to 255 letters"},
		{"DeleteDashboards", `{"DashboardNames":["web","none"]}`, "does not exist"},
		{"GetDashboard", `{"DashboardName":"web"}`, `dashboard/web`},
		{"", form("DeleteDashboards", "DashboardNames.member.1", "web"), "<DeleteDashboardsResponse"},
		{"GetDashboard", `{"DashboardName":"web"}`, `"__type":"DashboardNotFoundError"`},
		{"PutInsightRule", `{}`, "not supported"},
	} {
		if got := send(s.target, s.body); !strings.Contains(got, s.says) {
			t.Errorf("%s %s:\n%s\nwant %s", s.target, s.body, got, s.says)
		}
	}
}

const boto = `
import boto3, sys
cw = boto3.client("cloudwatch", endpoint_url=sys.argv[1])
assert cw.put_dashboard(DashboardName="web", DashboardBody='{"widgets": []}')["DashboardValidationMessages"] == []
entry = cw.list_dashboards()["DashboardEntries"][0]
assert entry["Size"] == 15 and entry["LastModified"].year > 2000, entry
try:
    cw.get_dashboard(DashboardName="none")
    raise SystemExit("what is not there was answered")
except cw.exceptions.ClientError as e:
    assert e.response["Error"]["Code"] == "ResourceNotFound", e.response
    assert e.response["ResponseMetadata"]["RequestId"], e.response
cw.delete_dashboards(DashboardNames=["web"])
print("fine by", cw.meta.service_model.metadata["protocol"])
`

// Amazon's newer Python client speaks CBOR, and Debian's speaks Query.
func TestAmazonsClients(t *testing.T) { clients(t, boto, serve) }

// clients runs a script with each installed client, against a separate server.
func clients(t *testing.T, text string, serve func(*testing.T) string) {
	t.Helper()
	script := filepath.Join(t.TempDir(), "client.py")
	require.NoError(t, os.WriteFile(script, []byte(text), 0o600))
	ran := false
	for _, python := range []string{"python3", "/usr/bin/python3"} {
		if exec.Command(python, "-c", "import boto3").Run() != nil {
			continue
		}
		ran = true
		cmd := exec.Command(python, script, serve(t))
		cmd.Env = append(os.Environ(), "AWS_ACCESS_KEY_ID=AKIA", "AWS_SECRET_ACCESS_KEY=secret", "AWS_DEFAULT_REGION="+region,
			"AWS_EC2_METADATA_DISABLED=true", "AWS_CONFIG_FILE="+filepath.Join(t.TempDir(), "none"), "AWS_MAX_ATTEMPTS=1")
		out, err := cmd.CombinedOutput()
		if err != nil || !strings.Contains(string(out), "fine") {
			t.Errorf("%s: %v\n%s", python, err, out)
		}
		t.Logf("%s: %s", python, out)
	}
	if !ran {
		testkit.Skip(t, "needs Python with boto3 (python3-boto3)")
	}
}
