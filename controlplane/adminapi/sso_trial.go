package adminapi

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/sso"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

// ssoTrials serves `mica sso test`.
type ssoTrials struct {
	*API
	trials sso.Trials
}

func (a *API) registerSSOTrials(handle func(string, http.HandlerFunc)) {
	t := &ssoTrials{API: a}

	handle("POST "+operator.PathSSOTests, withBody(t.begin))
	handle("GET "+operator.PathSSOTests+"/{id}", answer(t.result))
	handle("POST "+sso.PathTrialCallback, withBody(func(r *http.Request, in sso.Callback) (any, error) {
		return t.trials.Continue(r.Context(), in, time.Now())
	}))
}

func (t *ssoTrials) begin(r *http.Request, in operator.SSOTestRequest) (any, error) {
	v, err := t.read(r)
	if err != nil {
		return nil, err
	}
	settings := sso.Settings(v)
	if settings == nil {
		return nil, sso.ErrOff
	}

	console, err := url.Parse(strings.TrimSuffix(in.Console, "/"))
	if err != nil || console.Host == "" || console.Path != "" || (console.Scheme != "https" && console.Scheme != "http") {
		return nil, apierr.New("InvalidParameterValue", "%q is not the console's address without a path, such as https://cloud.example.org:8443", apierr.Clip(in.Console))
	}

	provider, err := sso.Discover(r.Context(), settings)
	if err != nil {
		return nil, apierr.New("IncorrectState", "%v", err)
	}

	out := operator.SSOTest{Redirect: console.Scheme + "://" + console.Host + operator.SSOCallback}
	out.ID, out.URL = t.trials.Begin(provider, out.Redirect, time.Now())
	return out, nil
}

func (t *ssoTrials) result(r *http.Request) (any, error) {
	outcome, err := t.trials.Outcome(r.PathValue("id"), time.Now())
	if err != nil || outcome == nil {
		return operator.SSOTestResult{}, err
	}
	v, err := t.read(r)
	if err != nil {
		return nil, err
	}

	person := outcome.Answer.Person
	out := operator.SSOTestResult{
		Done:     true,
		Failure:  outcome.Failure,
		Scopes:   outcome.Scopes,
		IDToken:  outcome.Answer.IDToken,
		UserInfo: outcome.Answer.UserInfo,
		Person:   person.Name,
		Email:    person.Email,
		Groups:   person.Groups,
		Accounts: []operator.SSOAccount{},
		Notes:    sso.Explain(v, *outcome),
	}
	for _, g := range sso.Grants(v, person) {
		out.Accounts = append(out.Accounts, operator.SSOAccount{
			Account:     g.Account,
			AccountName: cmp.Or(ptr.Val(store.Accounts.Get(v, g.Account)).Name, g.Account),
			Role:        g.Role,
			Class:       g.Class,
			Operator:    g.Account == t.Access.Account && g.Role == "",
			RoleMissing: g.Role != "" && sso.Role(v, g.Account, g.Role) == nil,
		})
	}
	return out, nil
}
