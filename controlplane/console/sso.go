package console

import (
	"cmp"
	"context"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/sso"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	// signOnCookie has a signOn. The provider can send the browser back to any server, so no server keeps that.
	signOnCookie = "mica-sso"
	signOnLife   = 15 * time.Minute
	// mostExchanges bounds the requests to the provider, which anybody can cause.
	mostExchanges = 32
)

// signOn is a sign-in with the organization's provider. It first has the Attempt, and then the Person or the Failure.
type signOn struct {
	Ends    time.Time
	Return  string       `json:",omitempty"` // the page at which it began
	Attempt *sso.Attempt `json:",omitempty"`
	Person  *sso.Person  `json:",omitempty"`
	Failure string       `json:",omitempty"`
}

// seal encrypts a value so that only unseal with the same purpose reads it. No account has a purpose as its ID.
func seal(r store.Reader, purpose string, value any) string {
	plain, _ := json.Marshal(value) // the callers' types always encode
	return auth.SealMessage(r, purpose, plain)
}

func unseal(r store.Reader, purpose, text string, value any) bool {
	plain, ok := auth.OpenMessage(r, purpose, text)
	return ok && json.Unmarshal(plain, value) == nil
}

// setSignOn gives a sign-in to the browser, or removes it if s is nil.
func (c *Console) setSignOn(w http.ResponseWriter, r *http.Request, s *signOn) {
	kept := cookie(r, "", -1)
	if s != nil {
		s.Ends = c.cfg.Now().Add(signOnLife)
		kept = cookie(r, seal(c.cfg.DB.Stale(), signOnCookie, s), int(signOnLife/time.Second))
	}
	kept.Name, kept.Path, kept.SameSite = signOnCookie, prefix+"sso", http.SameSiteLaxMode // the provider is another site
	http.SetCookie(w, kept)
}

func (c *Console) signOnOf(r *http.Request) (s signOn) {
	if kept, err := r.Cookie(signOnCookie); err == nil && unseal(c.cfg.DB.Stale(), signOnCookie, kept.Value, &s) && c.cfg.Now().Before(s.Ends) {
		return s
	}
	return signOn{}
}

// providers keeps the outcome of the last discovery, with the provider's keys.
type providers struct {
	mu    sync.Mutex
	of    string // the settings, as text
	until time.Time
	found *sso.Provider
	err   error
}

func (c *Console) provider() (*sso.Provider, error) {
	s := sso.Settings(c.cfg.DB.Stale())
	if s == nil {
		return nil, errors.New("single sign-on is not set up")
	}
	p := &c.providers
	p.mu.Lock()
	defer p.mu.Unlock()
	if of := fmt.Sprintf("%q", []any{s.Issuer, s.CA, s.ClientID, s.ClientSecret, s.Scopes, s.GroupsClaim, s.TrustedDomains}); of != p.of || c.cfg.Now().After(p.until) {
		p.found, p.err = sso.Discover(c.cfg.Until, s)
		p.of, p.until = of, c.cfg.Now().Add(time.Hour)
		if p.err != nil {
			c.cfg.Log.Warn("single sign-on fails", "err", p.err)
			p.until, p.err = c.cfg.Now().Add(5*time.Second), errors.New("the identity provider cannot be reached; try again, or tell the operator")
		}
	}
	return p.found, p.err
}

// localPage matches an address that cannot lead to another site.
var localPage = lazy.Regexp(`^/([\w?][!-"$-\[\]-~]{0,999})?$`)

// beginSignOn answers with the provider's page.
func (c *Console) beginSignOn(w http.ResponseWriter, r *http.Request) {
	provider, err := c.provider()
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	origin := "https://" + r.Host
	if r.TLS == nil {
		origin = "http://" + r.Host
	}

	at, attempt := provider.Begin(origin + operator.SSOCallback)
	c.setSignOn(w, r, &signOn{Attempt: &attempt, Return: localPage().FindString(r.URL.Query().Get("return"))})
	answer(w, map[string]string{"at": at})
}

// finishSignOn is where the provider sends the browser. The page then asks for the outcome, and chooses an account.
func (c *Console) finishSignOn(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	callback := sso.Callback{
		State: query.Get("state"), Code: query.Get("code"),
		Error: query.Get("error"), ErrorDescription: query.Get("error_description"),
	}
	if callback.IsTrial() {
		c.finishTrial(w, r, callback)
		return
	}

	began := c.signOnOf(r)
	if began.Attempt == nil || subtle.ConstantTimeCompare([]byte(callback.State), []byte(began.Attempt.State)) != 1 {
		http.Redirect(w, r, "/#sso", http.StatusSeeOther) // another site cannot end or replace this browser's sign-in
		return
	}

	if provider, err := c.provider(); err == nil { // identify reports the error
		if at, attempt := provider.Retry(*began.Attempt, callback); at != "" {
			c.setSignOn(w, r, &signOn{Attempt: &attempt, Return: began.Return})
			http.Redirect(w, r, at, http.StatusSeeOther)
			return
		}
	}

	next := signOn{Failure: callback.Denial()}
	if next.Failure == "" {
		var err error
		if next, err = c.identify(r.Context(), *began.Attempt, callback.Code); err != nil {
			c.cfg.Log.Warn("a single sign-on failed", "err", fmt.Sprintf("%.500v", err))
			next.Failure = "The identity provider's answer could not be verified. Try again, or ask the operator to look at Mica's log."
		}
	}

	c.setSignOn(w, r, &next)
	http.Redirect(w, r, cmp.Or(began.Return, "/")+"#sso", http.StatusSeeOther)
}

// finishTrial passes the provider's answer for `mica sso test` to the leader. The browser gets no cookie and sees no result.
func (c *Console) finishTrial(w http.ResponseWriter, r *http.Request, callback sso.Callback) {
	select {
	case c.exchanges <- struct{}{}:
		defer func() { <-c.exchanges }()
	case <-r.Context().Done():
		return
	}

	request, _ := json.Marshal(callback) // strings always encode
	response, err := c.askOperator(r.Context(), http.MethodPost, sso.PathTrialCallback, request)

	var step sso.TrialStep
	if err != nil || json.Unmarshal(response, &step) != nil {
		http.Error(w, "This test has ended. Ask the operator to run mica sso test again.", http.StatusGone)
		return
	}
	if step.Again != "" {
		http.Redirect(w, r, step.Again, http.StatusSeeOther)
		return
	}

	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	fmt.Fprintln(w, "The test is complete, and its result is in the operator's terminal. You can close this page.")
}

// identify asks the provider who has signed in. It keeps only the groups that open something, so that they fit into a cookie.
func (c *Console) identify(ctx context.Context, a sso.Attempt, code string) (signOn, error) {
	select {
	case c.exchanges <- struct{}{}:
		defer func() { <-c.exchanges }()
	case <-ctx.Done():
		return signOn{}, ctx.Err()
	}
	provider, err := c.provider()
	if err != nil {
		return signOn{}, err
	}
	said, err := provider.Finish(ctx, a, code)
	if err != nil {
		return signOn{}, err
	}

	person := said.Person
	v, groups := c.cfg.DB.Stale(), person.Groups
	person.Groups = nil
	for _, g := range ptr.Val(sso.Settings(v)).Groups {
		if slices.Contains(groups, g.Group) && !slices.Contains(person.Groups, g.Group) {
			person.Groups = append(person.Groups, g.Group)
		}
	}
	if len(sso.Grants(v, person)) > 0 {
		return signOn{Person: &person}, nil
	}

	c.cfg.Log.Info("single sign-on found no account", "person", person.Name, "verified_email", person.Email != "",
		"groups", fmt.Sprintf("%.2000s", strings.Join(groups, ", ")), "provider_omitted_groups", said.GroupsOmitted)
	if said.GroupsOmitted {
		return signOn{Failure: sso.GroupsOmitted}, nil
	}
	return signOn{Person: &person}, nil
}

// SignOn is what the sign-in page shows of single sign-on.
type SignOn struct {
	Name    string `json:"name,omitempty"` // of the provider; empty if there is none
	Failure string `json:"failure,omitempty"`
	// The remaining fields are set once the provider has signed somebody in.
	Person   string         `json:"person,omitempty"`
	Verified bool           `json:"verified,omitempty"` // the provider has verified the person's address
	Choices  []SignOnChoice `json:"choices,omitempty"`
}

// SignOnChoice is an account that a person may open.
type SignOnChoice struct {
	sso.Grant
	AccountName string `json:"account_name"`
	Operator    bool   `json:"operator,omitempty"`
}

func (c *Console) describeSignOn(w http.ResponseWriter, r *http.Request) {
	v, s := c.cfg.DB.Stale(), c.signOnOf(r)
	out := SignOn{Name: ptr.Val(sso.Settings(v)).Name, Failure: s.Failure}
	if s.Person != nil {
		out.Person, out.Verified = s.Person.Name, s.Person.Email != ""
		for _, g := range sso.Grants(v, *s.Person) {
			name := cmp.Or(ptr.Val(store.Accounts.Get(v, g.Account)).Name, g.Account)
			out.Choices = append(out.Choices, SignOnChoice{g, name, g.Account == c.cfg.Account && g.Role == ""})
		}
	}
	answer(w, out)
}

// enterBySignOn begins a session in the account that the page has chosen.
func (c *Console) enterBySignOn(w http.ResponseWriter, r *http.Request) {
	v, err := c.cfg.DB.Read(r.Context())
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	var grant sso.Grant
	person := c.signOnOf(r).Person
	if json.NewDecoder(http.MaxBytesReader(w, r.Body, 4<<10)).Decode(&grant) != nil || person == nil || !slices.Contains(sso.Grants(v, *person), grant) {
		http.Error(w, "this sign-in has expired, or does not open that account; sign in again", http.StatusForbidden)
		return
	}

	user, s := "root", action.Session{Person: person.Name}
	if grant.Role != "" {
		role := sso.Role(v, grant.Account, grant.Role)
		if role == nil {
			http.Error(w, "the role "+grant.Role+" no longer exists; tell the operator", http.StatusConflict)
			return
		}
		user, s.Role, s.RoleName, s.Name, s.Provider = "", role.ID, role.Name, sessionName(person.Name), sso.Settings(v).Issuer
		s.Ends = c.cfg.Now().Add(min(sessionLife, time.Duration(role.Role.MaxSession)*time.Second))
	}
	if grant.Class != "" {
		claim, _ := json.Marshal(sso.ClaimRequest{Person: *person, Account: grant.Account}) // strings always encode
		if _, err := c.askOperator(r.Context(), http.MethodPost, sso.PathClaim, claim); err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
			return
		}
	}
	c.setSignOn(w, r, nil)
	c.enter(w, r, grant.Account, user, s)
}
