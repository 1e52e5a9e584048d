package e2e

import (
	"bufio"
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/json"
	"encoding/pem"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"

	"github.com/micacloud/mica/internal/test/require"
)

// awkwardProvider signs in any user. Like authentik, its issuer ends with a slash. Like Keycloak, it lists the scope
// groups and refuses it.
type awkwardProvider struct {
	*httptest.Server
	issuer string

	mu     sync.Mutex
	claims map[string]any // nil denies the sign-in
}

func newAwkwardProvider(t *testing.T) *awkwardProvider {
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	key := jose.JSONWebKey{Key: private, KeyID: "k"}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.ES256, Key: key}, nil)
	require.NoError(t, err)

	p := &awkwardProvider{}
	p.Server = httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.mu.Lock()
		defer p.mu.Unlock()

		var response any = map[string]any{
			"issuer": p.issuer, "authorization_endpoint": p.URL + "/auth", "token_endpoint": p.URL + "/token", "jwks_uri": p.URL + "/keys",
			"scopes_supported": []string{"groups"}, "id_token_signing_alg_values_supported": []string{"ES256"},
		}
		switch r.URL.Path {
		case "/auth":
			p.authorize(w, r)
			return
		case "/keys":
			response = jose.JSONWebKeySet{Keys: []jose.JSONWebKey{key.Public()}}
		case "/token":
			claims := map[string]any{"iss": p.issuer, "aud": "mica", "nonce": r.FormValue("code"), "exp": time.Now().Add(time.Hour).Unix()}
			maps.Copy(claims, p.claims)
			token, _ := jwt.Signed(signer).Claims(claims).Serialize() // Mica refuses an empty token
			response = map[string]any{"access_token": "a", "id_token": token}
		}

		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(response)
	}))
	t.Cleanup(p.Close)

	p.issuer = p.URL + "/application/o/mica/"
	return p
}

func (p *awkwardProvider) authorize(w http.ResponseWriter, r *http.Request) {
	back := url.Values{"state": {r.FormValue("state")}}
	switch {
	case strings.Contains(r.FormValue("scope"), "groups"):
		back.Set("error", "invalid_scope")
	case p.claims == nil:
		back.Set("error", "access_denied")
	default:
		back.Set("code", r.FormValue("nonce"))
	}
	http.Redirect(w, r, r.FormValue("redirect_uri")+"?"+back.Encode(), http.StatusFound)
}

// tryOut runs mica sso test, opens its link as a person with these claims, and returns the command's output.
func (p *awkwardProvider) tryOut(t *testing.T, m *Mica, claims map[string]any) (string, error) {
	t.Helper()
	p.mu.Lock()
	p.claims = claims
	p.mu.Unlock()

	var out bytes.Buffer
	cmd := m.command(t.Context(), "sso", "test", "--console", "http://"+m.HTTP)
	cmd.Stdout = &out
	stderr, err := cmd.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())

	var said []string
	for lines := bufio.NewScanner(stderr); lines.Scan(); {
		line := strings.TrimSpace(lines.Text())
		said = append(said, line)
		if !strings.HasPrefix(line, p.URL) {
			continue
		}

		// The link works once, and the browser gets no session.
		for _, want := range []int{http.StatusOK, http.StatusGone} {
			response, err := p.Client().Get(line)
			require.NoError(t, err)
			page, _ := io.ReadAll(response.Body)
			response.Body.Close()
			if response.StatusCode != want || len(response.Cookies()) > 0 {
				t.Fatalf("the browser gets %s and the cookies %v: %s", response.Status, response.Cookies(), page)
			}
		}
	}

	err = cmd.Wait()
	return out.String() + strings.Join(said, "\n"), err
}

func TestSSOTestShowsWhatFollowsFromASignIn(t *testing.T) {
	t.Parallel()
	m := Start(t, Options{Sim: true})
	p := newAwkwardProvider(t)

	ca, roster := filepath.Join(t.TempDir(), "ca.pem"), filepath.Join(t.TempDir(), "roster.csv")
	require.NoError(t, os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: p.Certificate().Raw}), 0o600))
	require.NoError(t, os.WriteFile(roster, []byte("name,email\nAmy Adams,amy@campus.example\n"), 0o600))
	m.CLI("class", "create", "networks")
	m.CLI("class", "import", "networks", roster, "--yes")

	expect := func(out string, parts ...string) {
		t.Helper()
		for _, part := range parts {
			if !strings.Contains(strings.Join(strings.Fields(out), " "), part) {
				t.Errorf("%q is missing from:\n%s", part, out)
			}
		}
	}
	signIn := func(claims map[string]any, parts ...string) {
		t.Helper()
		out, err := p.tryOut(t, m, claims)
		if (err != nil) != (claims == nil) {
			t.Errorf("mica sso test: %v", err)
		}
		expect(out, parts...)
	}

	// Setting the same address again must keep the CA and the groups.
	discovery := p.issuer + ".well-known/openid-configuration"
	m.CLI("sso", "set", "--issuer", discovery, "--client-id", "mica", "--ca-file", ca)
	m.CLI("sso", "group", "add", "admins", "--operator")
	expect(m.CLI("sso", "set", "--issuer", discovery), "issuer "+p.issuer+",", "admins: operators")

	amy := map[string]any{"sub": "1", "email": "amy@campus.example", "email_verified": false, "groups": []string{"Admins"}}
	signIn(amy, "email_verified false", "nobody: no account", "--trust-email", "exactly as the provider sends it", "refused the scope groups")

	expect(m.CLI("sso", "set", "--trust-email", "Campus.example"), "unverified addresses in campus.example")
	amy["groups"] = []string{"admins"}
	signIn(amy, "signs in as an operator", "the student networks-amy of the class networks")

	// The test has not bound the account to Amy's subject.
	signIn(map[string]any{"sub": "2", "email": "amy@campus.example", "hasgroups": true}, "the student networks-amy", "left out the groups")

	m.CLI("sso", "set", "--trust-email", "")
	signIn(amy, "address none that Mica accepts")
	signIn(nil, "denied the sign-in: access_denied")
}
