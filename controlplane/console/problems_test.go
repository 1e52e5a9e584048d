package console

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestUsersSeeOnlyTheirOwnProblems(t *testing.T) {
	// The leader's answer has a problem of an instance, an alarm, and one that no account should get.
	s := newSchool(t)
	var asked string
	s.api = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked = r.URL.RawQuery
		answer(w, problem.List{Problems: []problem.Problem{
			{Kind: "instance", Severity: problem.Critical, Needs: "ec2:DescribeInstances"},
			{Kind: "alarm", Severity: problem.Warning, Needs: "cloudwatch:DescribeAlarms"},
			{Kind: "host", Severity: problem.Critical},
		}})
	})

	root := servicetest.NewCaller(t, "ec2")
	root.User(`{"Effect":"Allow","Action":"cloudwatch:DescribeAlarms","Resource":"*"}`)
	s.now = time.Now() // a session must not be older than its user
	s.cfg.Allows = func(ctx context.Context, _ store.View, who action.Identity, permission, resource string) bool {
		who.Account = servicetest.Account
		return root.Env.Allows(ctx, root.DB.Stale(), who, permission, resource)
	}

	check := func(key auth.Temporary, wantQuery, wantKinds string) {
		t.Helper()
		const query = "problems?account=outsider&view=operator"
		page := httptest.NewRequestWithContext(t.Context(), http.MethodGet, prefix+query, nil)
		page.AddCookie(cookieFor(key))
		command := httptest.NewRequestWithContext(t.Context(), http.MethodGet, operator.RemotePrefix+"/v1/"+query, nil)
		command.Header.Set("X-Amz-Security-Token", key.Token)
		signer := auth.Signer{AccessKey: key.AccessKey, Secret: key.Secret, Region: "r", Service: operator.RemoteService}
		require.NoError(t, signer.Sign(command, nil, s.now))

		for _, r := range []*http.Request{page, command} {
			w := httptest.NewRecorder()
			s.ServeHTTP(w, r)
			var list problem.List
			require.NoError(t, json.Unmarshal(w.Body.Bytes(), &list))

			var kinds []string
			for _, p := range list.Problems {
				kinds = append(kinds, p.Kind)
			}
			if got := strings.Join(kinds, " "); got != wantKinds || asked != wantQuery {
				t.Errorf("%s asked for %q and got %q, want %q and %q", r.URL, asked, got, wantQuery, wantKinds)
			}
			if wantKinds == "alarm" && list.Counts[problem.Critical] > 0 {
				t.Errorf("the counts reveal hidden problems: %v", list.Counts)
			}
		}
	}
	check(s.keyOf("teacher", "root", action.Session{}), "account=outsider&subject=", "instance alarm host")
	check(s.keyOf("student", "root", action.Session{}), "account=student&subject=&view=tenant", "instance alarm")
	check(s.keyOf("teacher", "user0", action.Session{}), "account=teacher&subject=&view=tenant", "alarm")

	s.expect("GET problems", http.StatusUnauthorized, "")
	s.expect("GET operator/problems", http.StatusForbidden, "", s.cookieOf("student", "root"))
	if len(s.events) > 0 {
		t.Errorf("the audit trail has %v", s.events)
	}
}
