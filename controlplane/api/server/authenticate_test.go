package server

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
)

// One action needs no signature. A request cannot reach another action by naming the action twice.
func TestUnsignedRequests(t *testing.T) {
	f := newFixture(t, Config{})
	f.Server.auth = Signed(&auth.Verifier{Lookup: auth.FromStore(f.db)})
	const trade = "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleArn=arn:aws:iam::123456789012:role/ci&RoleSessionName=s1&WebIdentityToken=none"
	for _, c := range []struct{ method, query, body, says string }{
		{http.MethodPost, "", trade, "InvalidIdentityToken"},
		{http.MethodGet, trade, "", "InvalidIdentityToken"},
		{http.MethodPost, "", "Action=GetCallerIdentity&Version=2011-06-15", "MissingAuthenticationToken"},
		{http.MethodPost, "Action=AssumeRoleWithWebIdentity", "Action=GetSessionToken&Version=2011-06-15", "<Error"},
		{http.MethodPost, "Action=GetSessionToken&Version=2011-06-15", trade, "<Error"},
		{http.MethodPost, "", trade + "&x=" + strings.Repeat("x", trusted), "MissingAuthenticationToken"},
	} {
		r := httptest.NewRequestWithContext(t.Context(), c.method, "/?"+c.query, strings.NewReader(c.body))
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded; charset=utf-8")
		w := httptest.NewRecorder()
		f.ServeHTTP(w, r)
		if text := w.Body.String(); w.Code < 400 || !strings.Contains(text, c.says) || strings.Contains(text, "Credentials") {
			t.Errorf("%s ?%s %.60s: %d %s", c.method, c.query, c.body, w.Code, text)
		}
	}
}
