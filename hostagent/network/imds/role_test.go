package imds

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

const profileARN = "arn:aws:iam::123456789012:instance-profile/web"

func withProfile(m *agentpb.Metadata) {
	m.Profile = &agentpb.InstanceProfile{Arn: profileARN, Id: "AIPAEXAMPLE", SinceUnix: 1795000000}
}

// roleServer gives guest A a role. issue is what servers answer.
func roleServer(t *testing.T, now func() time.Time, issue func(instance string) (*agentpb.RoleCredentials, error)) *Server {
	s, guests := newServer(t, func(cfg *Config) {
		cfg.Now = now
		cfg.Credentials = func(_ context.Context, instance string) (*agentpb.RoleCredentials, error) { return issue(instance) }
	})
	guests.set(testVPC, bootA(withProfile))
	return s
}

func TestRole(t *testing.T) {
	clock, asked, down := newClock(), 0, false
	role := "deploy"
	s := roleServer(t, clock.now, func(instance string) (*agentpb.RoleCredentials, error) {
		if down {
			return nil, errors.New("no server leads")
		}
		asked++
		now := clock.now()
		return &agentpb.RoleCredentials{Role: role, AccessKey: fmt.Sprint("ASIA", asked), Secret: "s", Token: instance, IssuedUnix: now.Unix(), EndsUnix: now.Add(6 * time.Hour).Unix()}, nil
	})
	key := func() string {
		t.Helper()
		status, body := ask(s, addrA, "GET", "/latest/meta-data/iam/security-credentials/"+role)
		var doc struct{ Code, AccessKeyId, Token string } //nolint:revive // EC2's spelling
		if err := json.Unmarshal([]byte(body), &doc); status != http.StatusOK || err != nil || doc.Code != "Success" {
			t.Fatalf("%d %v %s", status, err, body)
		}
		return doc.AccessKeyId
	}
	for path, want := range map[string]string{"iam": "info\nsecurity-credentials/", "iam/security-credentials/": "deploy"} {
		if status, body := ask(s, addrA, "GET", "/latest/meta-data/"+path); status != http.StatusOK || body != want {
			t.Errorf("%s: %d %q", path, status, body)
		}
	}
	if _, body := ask(s, addrA, "GET", "/latest/meta-data/iam/info"); !strings.Contains(body, profileARN) || !strings.Contains(body, "AIPAEXAMPLE") {
		t.Errorf("info: %s", body)
	}
	if first, again := key(), key(); first != again || asked != 1 {
		t.Errorf("%s and %s after %d questions", first, again, asked)
	}
	clock.add(roleCacheTime)
	if got := key(); got != "ASIA2" {
		t.Errorf("later: %s", got)
	}
	down = true
	clock.add(5 * time.Hour)
	if got := key(); got != "ASIA2" {
		t.Errorf("without a server: %s", got)
	}
	clock.add(time.Hour)
	if status, _ := ask(s, addrA, "GET", "/latest/meta-data/iam/security-credentials/deploy"); status != http.StatusServiceUnavailable {
		t.Errorf("after their end: %d", status)
	}
	down = false
	if status, _ := ask(s, addrA, "GET", "/latest/meta-data/iam/security-credentials/other"); status != http.StatusNotFound {
		t.Errorf("another role's: %d", status)
	}
	if status, _ := ask(s, addrB, "PUT", tokenPath, headerTTL, "60"); status != http.StatusOK {
		t.Fatal(status)
	}
	_, token := ask(s, addrB, "PUT", tokenPath, headerTTL, "60")
	for _, path := range []string{"iam", "iam/info", "iam/security-credentials", "iam/security-credentials/deploy"} {
		if status, _ := ask(s, addrB, "GET", "/latest/meta-data/"+path, headerToken, token); status != http.StatusNotFound {
			t.Errorf("a guest without a role, %s: %d", path, status)
		}
	}
}

// TestRoleWithBotocore: Amazon's own client finds the credentials, and the reason why there are none.
func TestRoleWithBotocore(t *testing.T) {
	testkit.NeedProgram(t, "aws")
	t.Setenv("AWS_EC2_METADATA_DISABLED", "false") // the client gets the address of the test's server
	for want, granted := range map[string]bool{"deploy ASIAEXAMPLE secret token": true, "AssumeRoleUnauthorizedAccess": false} {
		s := roleServer(t, time.Now, func(string) (*agentpb.RoleCredentials, error) {
			if !granted {
				return &agentpb.RoleCredentials{Role: "deploy"}, nil
			}
			return &agentpb.RoleCredentials{Role: "deploy", AccessKey: "ASIAEXAMPLE", Secret: "secret", Token: "token", IssuedUnix: time.Now().Unix(), EndsUnix: time.Now().Add(6 * time.Hour).Unix()}, nil
		})
		handler := s.Handler(testVPC)
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			r.RemoteAddr = addrA + ":4711"
			handler.ServeHTTP(w, r)
		}))
		out, err := exec.Command("python3", "-c", `
import logging, sys
logging.basicConfig(level=logging.DEBUG, stream=sys.stdout)
from botocore.utils import InstanceMetadataFetcher
c = InstanceMetadataFetcher(timeout=20, num_attempts=1, base_url=sys.argv[1]).retrieve_iam_role_credentials()
if c: print(c["role_name"], c["access_key"], c["secret_key"], c["token"])
`, server.URL).CombinedOutput()
		server.Close()
		if err != nil || !strings.Contains(string(out), want) {
			t.Errorf("granted: %v: %v\n%s", granted, err, out)
		}
	}
}
