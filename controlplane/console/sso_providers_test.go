package console

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/sso"
	"github.com/micacloud/mica/internal/test/require"
)

func (c *campus) change(edit func(*model.SingleSignOn)) {
	c.update(func(tx *store.Tx) error {
		next := *sso.Settings(tx)
		edit(&next)
		return sso.Set(tx, next)
	})
}

func (c *campus) trust(domains ...string) {
	c.change(func(s *model.SingleSignOn) { s.TrustedDomains = domains })
}

// authentik says of every address that it is not verified.
func TestTrustedDomains(t *testing.T) {
	unverified := kim(claims{"email": "kim@Example.org", "email_verified": false})

	for domain, enters := range map[string]bool{"example.org": true, "*": true, "org": false, "students.example.org": false} {
		c := newCampus(t)
		if c.enter(c.signOn(unverified, nil), asStudent) != nil {
			t.Fatal("an unverified address is trusted by default")
		}

		c.trust(domain)
		if session := c.enter(c.signOn(unverified, nil), asStudent); (session != nil) != enters {
			t.Errorf("with trust in %s, entered: %v", domain, session != nil)
		}
	}
}

func TestLessTrustEndsSessions(t *testing.T) {
	c := newCampus(t)
	c.trust("example.org")
	session := c.enter(c.signOn(kim(claims{"email_verified": false}), nil), asStudent)

	c.trust("*")
	c.expect("GET session", http.StatusOK, "", session)

	c.trust("example.edu")
	c.expect("GET session", http.StatusUnauthorized, "", session)
}

// Entra ID leaves the claim out for a person with more than 200 groups.
func TestOmittedGroupsAreNamed(t *testing.T) {
	c := newCampus(t)
	c.change(func(s *model.SingleSignOn) { s.GroupsClaim = "groups" })

	elsewhere := claims{"_claim_names": claims{"groups": "src1"}, "_claim_sources": claims{"src1": claims{"endpoint": "https://graph.invalid/"}}}
	for _, overage := range []claims{elsewhere, {"hasgroups": true}} {
		c.expect("GET sso", http.StatusOK, "left out your groups", c.signOn(with(claims{"sub": "9"}, overage), nil))

		if c.enter(c.signOn(kim(overage), nil), asStudent) == nil {
			t.Error("a student with many groups cannot enter")
		}
	}
	c.expect("GET sso", http.StatusOK, `{"name":"ID","person":"9"}`, c.signOn(claims{"sub": "9"}, nil))
}

// Keycloak lists the scope groups for the realm, and refuses it for a client that lacks it.
func TestARefusedGroupsScopeIsLeftOut(t *testing.T) {
	c := newCampus(t)
	c.change(func(s *model.SingleSignOn) { s.Scopes = []string{"email", "groups"} })
	c.token = kim(nil)

	refuse := func(browser *http.Cookie) *http.Response {
		return c.send("GET", operator.SSOCallback+"?error=invalid_scope&state="+c.asked.Get("state"), "", browser).Result()
	}

	again := refuse(c.leave(""))
	at, err := url.Parse(again.Header.Get("Location"))
	require.NoError(t, err)
	if c.asked = at.Query(); c.asked.Get("scope") != "openid email" {
		t.Fatalf("the browser is sent to %s", at)
	}

	if c.enter(c.comeBack(again.Cookies()...).Result().Cookies()[0], asStudent) == nil {
		t.Error("the second attempt does not open the account")
	}
	c.expect("GET sso", http.StatusOK, "denied the sign-in: invalid_scope", refuse(again.Cookies()[0]).Cookies()[0])
}
