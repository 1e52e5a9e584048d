package console

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
	"golang.org/x/oauth2"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/classes"
	"github.com/micacloud/mica/controlplane/tenancy/sso"
	"github.com/micacloud/mica/internal/test/require"
)

type claims = map[string]any

// campus is a school whose provider says whatever a test wants. internal/test/e2e has a real provider.
type campus struct {
	*school
	asked       url.Values // of the last authorization request
	token, info claims
}

func newCampus(t *testing.T) *campus {
	c := &campus{school: newSchool(t)}
	private, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	key := jose.JSONWebKey{Key: private, KeyID: "k"}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.ES256, Key: key}, nil)
	require.NoError(t, err)

	var at string
	provider := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/keys":
			answer(w, jose.JSONWebKeySet{Keys: []jose.JSONWebKey{key.Public()}})
		case "/info":
			answer(w, with(claims{"sub": c.token["sub"]}, c.info))
		case "/token":
			if oauth2.S256ChallengeFromVerifier(r.FormValue("code_verifier")) != c.asked.Get("code_challenge") {
				http.Error(w, "invalid_grant", http.StatusBadRequest)
				return
			}
			usual := claims{"iss": at, "aud": "mica", "nonce": c.asked.Get("nonce"), "exp": time.Now().Add(time.Hour).Unix()}
			token, _ := jwt.Signed(signer).Claims(with(usual, c.token)).Serialize()
			answer(w, claims{"access_token": "a", "id_token": token})
		default:
			answer(w, claims{
				"issuer": at, "authorization_endpoint": at + "/auth", "token_endpoint": at + "/token", "jwks_uri": at + "/keys",
				"userinfo_endpoint": at + "/info", "id_token_signing_alg_values_supported": []string{"ES256"},
			})
		}
	}))
	t.Cleanup(provider.Close)
	at = provider.URL

	c.api = http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var in sso.ClaimRequest
		require.NoError(t, json.NewDecoder(r.Body).Decode(&in))
		c.update(func(tx *store.Tx) error { return sso.Claim(tx, in.Person, in.Account) })
	})
	c.update(func(tx *store.Tx) error {
		ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: provider.Certificate().Raw})
		role := &model.Identity{ID: "AROA", Account: "outsider", Kind: model.IAMRole, Name: "readers", Role: model.RoleDescription{MaxSession: 3600}}
		return errors.Join(
			sso.Set(tx, model.SingleSignOn{Name: "ID", Issuer: at, CA: string(ca), ClientID: "mica", GroupsClaim: "realm.groups", Students: true}),
			sso.AddGroup(tx, model.SignOnGroup{Group: "admins", Account: "teacher"}),
			sso.AddGroup(tx, model.SignOnGroup{Group: "interns", Account: "outsider", Role: "readers"}), store.Identities.Put(tx, role),
			store.ClassMembers.Put(tx, &model.ClassMember{Account: "student", Class: "c", Student: model.Student{Email: "Kim@example.org"}}))
	})
	return c
}

func with(base, more claims) claims {
	maps.Copy(base, more)
	return base
}

func (s *school) update(change func(*store.Tx) error) {
	s.t.Helper()
	require.NoError(s.t, s.cfg.DB.Update(s.t.Context(), store.Meta{}, change))
}

// send is expect with a body, which returns the response.
func (s *school) send(method, path, body string, cookies ...*http.Cookie) *httptest.ResponseRecorder {
	w, r := httptest.NewRecorder(), httptest.NewRequestWithContext(s.t.Context(), method, path, strings.NewReader(body))
	r.Header.Set("X-Mica-Console", "1")
	for _, c := range cookies {
		r.AddCookie(c)
	}
	s.ServeHTTP(w, r)
	return w
}

// leave begins a sign-in, and returns the browser's cookie.
func (c *campus) leave(query string) *http.Cookie {
	w := c.send("POST", prefix+"sso/begin"+query, "")
	var to struct{ At string }
	require.NoError(c.t, json.Unmarshal(w.Body.Bytes(), &to))
	at, err := url.Parse(to.At)
	require.NoError(c.t, err)
	c.asked = at.Query()
	return w.Result().Cookies()[0]
}

func (c *campus) comeBack(cookies ...*http.Cookie) *httptest.ResponseRecorder {
	return c.send("GET", operator.SSOCallback+"?code=c&state="+c.asked.Get("state"), "", cookies...)
}

// signOn returns the cookie of a browser that the provider has sent back.
func (c *campus) signOn(token, info claims) *http.Cookie {
	c.token, c.info = token, info
	return c.comeBack(c.leave("")).Result().Cookies()[0]
}

// enter returns the session's cookie, or nil.
func (c *campus) enter(signOn *http.Cookie, grant string) *http.Cookie {
	for _, set := range c.send("POST", prefix+"sso/enter", grant, signOn).Result().Cookies() {
		if set.Name == cookieName {
			return set
		}
	}
	return nil
}

const asStudent, asOperator = `{"account": "student", "class": "c"}`, `{"account": "teacher"}`

func kim(more claims) claims {
	return with(claims{"sub": "1", "email": "kim@example.org", "email_verified": true}, more)
}

func TestOnlyAVerifiedAddressFindsAStudent(t *testing.T) {
	for name, x := range map[string]struct {
		token, info claims
		enters      bool
	}{
		"in the token":                    {token: kim(nil), enters: true},
		"in UserInfo":                     {token: claims{"sub": "1"}, info: kim(nil), enters: true},
		"as Entra ID says it":             {token: kim(claims{"email_verified": nil, "xms_edov": true}), enters: true},
		"unverified":                      {token: kim(claims{"email_verified": false})},
		"without the claim":               {token: kim(claims{"email_verified": nil})},
		"another address was verified":    {token: kim(claims{"email_verified": false}), info: kim(claims{"email": "eve@example.org"})},
		"with the Kelvin sign":            {token: kim(claims{"email": "\u212aim@example.org"})},
		"UserInfo about somebody else":    {token: claims{"sub": "2"}, info: kim(nil)},
		"a token of another sign-in":      {token: kim(claims{"nonce": "other"})},
		"a token for another client":      {token: kim(claims{"aud": "other"})},
		"a token that another client got": {token: kim(claims{"aud": []string{"mica", "other"}, "azp": "other"})},
		"a token of another issuer":       {token: kim(claims{"iss": "https://other.invalid"})},
		"an expired token":                {token: kim(claims{"exp": 1})},
	} {
		c := newCampus(t)
		if session := c.enter(c.signOn(x.token, x.info), asStudent); (session != nil) != x.enters {
			t.Errorf("%s: entered: %v", name, session != nil)
		}
	}
}

func TestAStudentIsKnownByTheSubject(t *testing.T) {
	c := newCampus(t)
	c.expect("GET session", http.StatusOK, `"person":"kim@example.org"`, c.enter(c.signOn(kim(nil), nil), asStudent))
	if c.enter(c.signOn(kim(claims{"email": "kim.new@example.org"}), nil), asStudent) == nil {
		t.Error("a student with a new address is locked out")
	}
	heir := c.signOn(kim(claims{"sub": "2"}), nil)
	if c.enter(heir, asStudent) != nil {
		t.Error("the next owner of an address gets the account")
	}

	var link string
	c.update(func(tx *store.Tx) (err error) {
		link, err = classes.NewLink(tx, store.Classes.Get(tx, "c"), "student", tx.Now().Add(time.Hour))
		return err
	})
	if c.enter(heir, asStudent) == nil {
		t.Error("the teacher cannot hand the account over")
	}
	if _, err := classes.LinkOwner(c.cfg.DB.Stale(), link, time.Now()); err == nil {
		t.Error("the sign-in link still opens the account")
	}
}

func TestGroupsOpenAccountsUntilTheyAreDeleted(t *testing.T) {
	c := newCampus(t)
	groups := func(names ...string) claims { return claims{"realm": claims{"groups": names}} }
	intern := c.signOn(claims{"sub": "3", "preferred_username": "root"}, groups("interns", "Admins"))
	if c.enter(intern, asOperator) != nil || c.enter(intern, `{"account": "outsider"}`) != nil {
		t.Error("an intern became a root user")
	}
	reader := c.enter(intern, `{"account": "outsider", "role": "readers"}`)
	c.expect("GET session", http.StatusOK, `"user":"readers/root-3-"`, reader)

	both := c.signOn(kim(groups("admins")), nil)
	c.expect("GET sso", http.StatusOK, `"operator":true},{"account":"student","class":"c"`, both)
	admin := c.enter(both, asOperator)
	c.expect("GET session", http.StatusOK, `"operator":true`, admin)

	c.update(func(tx *store.Tx) error { return sso.DeleteGroup(tx, "admins", "") })
	c.expect("GET session", http.StatusUnauthorized, "", admin)
	if c.enter(both, asOperator) != nil {
		t.Error("an earlier sign-in still opens the account")
	}
	c.expect("GET session", http.StatusOK, "", reader)
	c.now = c.now.Add(time.Hour)
	c.expect("GET session", http.StatusUnauthorized, "", reader)
}

func TestASignInBelongsToItsBrowser(t *testing.T) {
	c := newCampus(t)
	c.token = kim(nil)
	victim, attacker := c.leave(""), c.leave("")
	for _, cookies := range [][]*http.Cookie{nil, {victim}} {
		if set := c.comeBack(cookies...).Result().Cookies(); len(set) > 0 {
			t.Errorf("another browser's answer sets %v", set)
		}
	}
	c.now = c.now.Add(signOnLife)
	if set := c.comeBack(attacker).Result().Cookies(); len(set) > 0 {
		t.Errorf("an expired sign-in sets %v", set)
	}

	for page, want := range map[string]string{"/login?port=1": "/login?port=1", "//evil.invalid": "/", `/\evil.invalid`: "/", "https://evil.invalid": "/"} {
		if got := c.comeBack(c.leave("?return=" + url.QueryEscape(page))).Header().Get("Location"); got != want+"#sso" {
			t.Errorf("a sign-in at %s leads to %s", page, got)
		}
	}
}

func TestACommandFetchesItsSessionOnce(t *testing.T) {
	s := newSchool(t)
	approve := func(cookies ...*http.Cookie) string {
		var out struct{ Code string }
		_ = json.Unmarshal(s.send("POST", prefix+"approve-login", `{"Challenge": "`+oauth2.S256ChallengeFromVerifier("mine")+`"}`, cookies...).Body.Bytes(), &out)
		return out.Code
	}
	fetch := func(code, verifier string) (out operator.Login) {
		body, _ := json.Marshal(operator.LoginRequest{Code: code, Verifier: verifier})
		_ = json.Unmarshal(s.send("POST", operator.RemotePrefix+operator.PathLogin, string(body)).Body.Bytes(), &out)
		return out
	}

	browser, ends := cookieFor(s.keyOf("teacher", "amy", action.Session{Person: "amy@example.org"})), s.now.Add(sessionLife)
	s.now = s.now.Add(time.Hour)
	code := approve(browser)
	if fetch(code, "other").Token != "" || fetch("", "mine").Token != "" {
		t.Error("another command gets the credentials")
	}
	got := fetch(code, "mine")
	if !got.Ends.Equal(ends) || fetch(code, "mine").Token != "" {
		t.Errorf("the credentials end at %v instead of %v, or can be fetched twice", got.Ends, ends)
	}
	asCookie := cookieFor(auth.Temporary{AccessKey: got.AccessKey, Secret: got.SecretKey, Token: got.Token})
	s.expect("GET session", http.StatusOK, `"user":"amy"`, asCookie)

	late := approve(browser)
	s.now = s.now.Add(codeLife)
	if fetch(late, "mine").Token != "" {
		t.Error("a code does not expire")
	}
	root := s.cookieOf("teacher", "root")
	if approve(root, s.expect("POST visit/student", http.StatusNoContent, "", root)[0]) != "" {
		t.Error("a visit gives credentials that outlast it")
	}
}

func TestAPersonsSessionsAreBounded(t *testing.T) {
	s := newSchool(t)
	s.update(func(tx *store.Tx) (err error) {
		for n := range maxSessions {
			row := &model.ConsoleSession{ID: fmt.Sprint(n), Account: "outsider", User: "root", Person: "amy", Ends: s.now.Add(time.Hour)}
			err = errors.Join(err, store.ConsoleSessions.Put(tx, row))
		}
		return err
	})
	for person, want := range map[string]int{"amy": http.StatusServiceUnavailable, "bob": http.StatusOK} {
		browser := cookieFor(s.keyOf("outsider", "root", action.Session{Person: person}))
		if got := s.send("POST", prefix+"approve-login", `{"Challenge": "`+oauth2.S256ChallengeFromVerifier("v")+`"}`, browser); got.Code != want {
			t.Errorf("%s: %d %s", person, got.Code, got.Body)
		}
	}
}
