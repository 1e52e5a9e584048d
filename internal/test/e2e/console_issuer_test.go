package e2e

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha1"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// issuer starts an OpenID Connect issuer that authenticates everyone as amy.
func issuer(t *testing.T) *httptest.Server {
	t.Helper()
	private, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	key := jose.JSONWebKey{Key: private, KeyID: "k", Use: "sig"}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.RS256, Key: key}, nil)
	require.NoError(t, err)
	var s *httptest.Server
	s = httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		q := r.URL.Query()
		switch r.URL.Path {
		case "/.well-known/openid-configuration":
			_ = json.NewEncoder(w).Encode(map[string]string{"issuer": s.URL, "jwks_uri": s.URL + "/keys", "authorization_endpoint": s.URL + "/sign-in"})
		case "/keys":
			_ = json.NewEncoder(w).Encode(jose.JSONWebKeySet{Keys: []jose.JSONWebKey{key.Public()}})
		case "/sign-in":
			now := time.Now()
			token, err := jwt.Signed(signer).Claims(map[string]any{"iss": s.URL, "sub": "7", "email": "amy@example.com", "email_verified": true, "aud": q.Get("client_id"), "nonce": q.Get("nonce"), "iat": now.Unix(), "exp": now.Add(time.Hour).Unix()}).Serialize()
			if err != nil {
				t.Error(err)
			}
			http.Redirect(w, r, q.Get("redirect_uri")+"#"+url.Values{"id_token": {token}, "state": {q.Get("state")}}.Encode(), http.StatusFound)
		}
	}))
	t.Cleanup(s.Close)
	return s
}

// TestConsoleByIssuer signs in through an issuer that an account trusts, and checks that the session has the role's
// permissions.
//
//testrun:covers controlplane/services/sts
func TestConsoleByIssuer(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m, by := Start(t, Options{Sim: true, Flags: []string{"--issuer-reach", "127.0.0.1"}}), issuer(t)
	sum := sha1.Sum(by.Certificate().Raw)
	m.MustAWS(nil, "iam", "create-open-id-connect-provider", "--url", by.URL, "--client-id-list", "console", "--thumbprint-list", hex.EncodeToString(sum[:]))
	name := strings.TrimPrefix(by.URL, "https://")
	trust := fmt.Sprintf(`{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"Federated":"arn:aws:iam::%s:oidc-provider/%s"},"Action":"sts:AssumeRoleWithWebIdentity","Condition":{"StringEquals":{"%s:aud":"console"}}}}`, m.Keys.Account, name, name)
	m.MustAWS(nil, "iam", "create-role", "--role-name", "readers", "--assume-role-policy-document", trust)
	m.MustAWS(nil, "iam", "attach-role-policy", "--role-name", "readers", "--policy-arn", "arn:aws:iam::aws:policy/AmazonEC2ReadOnlyAccess")
	b := m.Browser()
	b.Click("Web identity")
	b.Fill("Account", m.Keys.Account)
	b.Fill("Role", "nobody")
	b.Click("Continue at the issuer")
	b.Sees("single sign-on is not set up for this role")
	b.Fill("Role", "\b\b\b\b\b\breaders")
	b.Click("Continue at the issuer")
	testkit.Wait(t, patience, "the issuer to send the browser back", func() bool { return strings.Contains(b.text(), "readers/amy@example.com") })
	b.Sees("No instances yet")
	b.SignOut()
	for _, s := range b.Trouble {
		t.Error(s)
	}
}
