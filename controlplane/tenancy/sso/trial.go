package sso

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/micacloud/mica/internal/aws/apierr"
)

const (
	// trialPrefix begins the state parameter of a trial. The state of a real sign-in has no lower-case letters.
	trialPrefix = "test-"
	trialLife   = 15 * time.Minute
	maxTrials   = 16
)

// PathTrialCallback is the leader's endpoint for the Callback of a trial. The response is a TrialStep.
const PathTrialCallback = "/v1/sso/tests/callback"

// Callback has the parameters with which the provider sends a browser back.
type Callback struct {
	State, Code             string
	Error, ErrorDescription string
}

// IsTrial reports whether the browser belongs to `mica sso test`.
func (c Callback) IsTrial() bool { return strings.HasPrefix(c.State, trialPrefix) }

// Denial says why the provider has refused the sign-in. It is empty if the provider has not.
func (c Callback) Denial() string {
	if c.Error == "" {
		return ""
	}
	return fmt.Sprintf("The identity provider denied the sign-in: %.200s", cmp.Or(c.ErrorDescription, c.Error))
}

// TrialStep tells the browser of a trial what to do next.
type TrialStep struct {
	Again string // the provider's page for another attempt; empty if the trial is over
}

// Outcome is the result of a trial: a Failure or an Answer.
type Outcome struct {
	Failure string
	Answer  Answer
	Scopes  []string // of the last attempt
}

// Trials are the sign-ins of `mica sso test`, which open no session. They are only in the leader's memory, because an
// operator can repeat a lost trial. The zero value is ready for use.
type Trials struct {
	mu  sync.Mutex
	all []*trial
}

type trial struct {
	id       string // differs from the state, which the person who signs in can see
	ends     time.Time
	provider *Provider
	attempt  Attempt // zero once the browser has returned
	outcome  *Outcome
}

var errNoTrial = apierr.New("IncorrectState", "this test has ended, or the cluster's leader has changed; run `mica sso test` again")

// Begin returns the ID of a new trial, and the provider's page at which somebody must sign in.
func (t *Trials) Begin(p *Provider, redirect string, now time.Time) (id, at string) {
	next := &trial{id: rand.Text(), ends: now.Add(trialLife), provider: p}
	at, next.attempt = p.begin(Attempt{Redirect: redirect, Trial: true})

	t.mu.Lock()
	defer t.mu.Unlock()

	if len(t.all) == maxTrials {
		t.all = slices.Delete(t.all, 0, 1)
	}
	t.all = append(t.all, next)
	return next.id, at
}

// find returns a trial that has not expired, or nil. The caller holds mu.
func (t *Trials) find(now time.Time, matches func(*trial) bool) *trial {
	t.all = slices.DeleteFunc(t.all, func(x *trial) bool { return !now.Before(x.ends) })

	if i := slices.IndexFunc(t.all, matches); i >= 0 {
		return t.all[i]
	}
	return nil
}

// Continue handles the return of a trial's browser in the same way as the console handles a real sign-in.
func (t *Trials) Continue(ctx context.Context, c Callback, now time.Time) (TrialStep, error) {
	t.mu.Lock()
	found := t.find(now, func(x *trial) bool { return c.IsTrial() && x.attempt.State == c.State })
	if found == nil {
		t.mu.Unlock()
		return TrialStep{}, errNoTrial
	}

	attempt := found.attempt
	again, next := found.provider.Retry(attempt, c)
	found.attempt = next
	t.mu.Unlock()

	if again != "" {
		return TrialStep{Again: again}, nil
	}

	outcome := Outcome{Failure: c.Denial(), Scopes: found.provider.scopes(attempt)}
	if outcome.Failure == "" {
		var err error
		if outcome.Answer, err = found.provider.Finish(ctx, attempt, c.Code); err != nil {
			outcome.Failure = fmt.Sprintf("%.500v", err)
		}
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	found.outcome = &outcome
	return TrialStep{}, nil
}

// Outcome returns the result of a trial, or nil while nobody has signed in.
func (t *Trials) Outcome(id string, now time.Time) (*Outcome, error) {
	t.mu.Lock()
	defer t.mu.Unlock()

	found := t.find(now, func(x *trial) bool { return x.id == id })
	if found == nil {
		return nil, errNoTrial
	}
	return found.outcome, nil
}
