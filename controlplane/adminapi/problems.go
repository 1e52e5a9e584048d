package adminapi

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/client/operator"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/controlplane/monitor/gauge"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/monitor/problem/announce"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/billing/budget"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
	"github.com/micacloud/mica/internal/base/units"
)

const (
	longestMute       = 366 * 24 * time.Hour
	maxProblemTargets = 20
)

// ProblemSources returns the sources for the machines, the backups and the services.
func (a *API) ProblemSources() []problem.Source {
	own := []problem.Source{
		a.downHostProblems, hostProblems, a.swapProblems, cephProblems, a.operatorJobProblems, a.unprotectedData, replicaProblems, a.Backups.ProblemSource,
		a.Sites.ProblemSource,
	}
	return append(own, a.Services.Problems()...)
}

func (a *API) registerProblems(handle func(pattern string, h http.HandlerFunc)) {
	handle("GET "+operator.PathProblems, answer(a.listProblems))
	handle("POST "+operator.PathMuteProblem, withBody(a.muteProblem))
	handle("POST "+operator.PathUnmuteProblem, withBody(a.unmuteProblem))
	handle("GET "+operator.PathProblemTargets, answer(a.problemTargets))
	handle("POST "+operator.PathProblemTargets, withBody(a.addProblemTarget))
	handle("POST "+operator.PathRemoveProblemTarget, withBody(a.removeProblemTarget))
	handle("POST "+operator.PathTestProblemTarget, withBody(a.testProblemTarget))
}

func (a *API) listProblems(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	query, freshness := r.URL.Query(), problem.Quick
	if query.Get("fresh") == "true" {
		freshness = problem.Current
	}
	found, err := a.Problems.Read(r.Context(), v, freshness)
	if err != nil {
		return nil, err
	}

	limit, _ := strconv.Atoi(query.Get("limit")) // 0 is the default
	if query.Get("view") == "tenant" {
		return problem.ListOf(found.ForTenant(query.Get("account"), query.Get("subject")), limit), nil
	}
	return problem.ListOf(found.ForOperator(query.Get("account"), query.Get("subject")), limit), nil
}

// ProblemGauges counts the problems in the operator's list that are not muted. A summary counts as the problems in it.
func (a *API) ProblemGauges(set gauge.Set) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	found, err := a.Problems.Read(ctx, a.DB.Stale(), problem.Quick)
	if err != nil {
		return
	}

	type series struct{ severity, kind string }
	counts := map[series]int{}
	for _, k := range problem.Kinds() {
		counts[series{string(k.Severity), k.Name}] = 0
	}
	for _, p := range found.ForOperator("", "") {
		if !p.Muted {
			counts[series{string(p.Severity), p.Kind}] += max(p.Count, 1)
		}
	}

	for s, n := range counts {
		set("problems", "Problems that are not muted. Only the leader exports them.", float64(n), "severity", s.severity, "kind", s.kind)
	}
}

// changeProblems runs a change of the tables for announcing problems.
func (a *API) changeProblems(r *http.Request, name string, change func(*store.Tx) error) error {
	return a.DB.Update(r.Context(), store.Meta{Action: name, Actor: "operator"}, func(tx *store.Tx) error {
		if !tx.Knows(schema.Problems) {
			return store.ErrUpgrading
		}
		return change(tx)
	})
}

func (a *API) muteProblem(r *http.Request, in operator.ProblemMute) (any, error) {
	period, err := units.ParseDuration(in.For)
	if err != nil || period <= 0 || period > longestMute {
		return nil, apierr.New("InvalidParameterValue", "the time must be a duration of up to a year, such as 12h or 30d")
	}
	found, err := a.Problems.Read(r.Context(), a.DB.Stale(), problem.Complete)
	if err != nil {
		return nil, err
	}
	if !found.Has(in.ID) {
		return nil, apierr.WithStatus(http.StatusNotFound, "NotFound", "no problem has the ID %.200q; `mica problem list` shows the IDs", in.ID)
	}

	out := operator.ProblemMute{ID: in.ID}
	err = a.changeProblems(r, "MuteProblem", func(tx *store.Tx) error {
		seen := ptr.Or(store.SeenProblems.Get(tx, in.ID), model.SeenProblem{ID: in.ID, Since: tx.Now()})
		seen.MutedUntil = tx.Now().Add(period)
		out.Until = seen.MutedUntil
		return store.SeenProblems.Put(tx, &seen)
	})
	return out, err
}

// unmuteProblem also ends the mute of a summary that has shrunk, if that mute is what covers the problem.
func (a *API) unmuteProblem(r *http.Request, in operator.ProblemMute) (any, error) {
	err := a.changeProblems(r, "UnmuteProblem", func(tx *store.Tx) error {
		for _, id := range []string{in.ID, a.Problems.SummaryOf(in.ID)} {
			if seen := ptr.Val(store.SeenProblems.Get(tx, id)); seen.MutedUntil.After(tx.Now()) {
				seen.MutedUntil = time.Time{}
				return store.SeenProblems.Put(tx, &seen)
			}
		}
		return apierr.WithStatus(http.StatusNotFound, "NotFound", "no muted problem has the ID %.200q; `mica problem list` shows the IDs", in.ID)
	})
	return operator.ProblemMute{ID: in.ID}, err
}

func (a *API) problemTargets(r *http.Request) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	out := []operator.ProblemTarget{}
	for t := range store.ProblemTargets.List(v) {
		out = append(out, operator.ProblemTarget{Target: strings.TrimPrefix(t.Target, model.MailTarget), Severity: t.Severity})
	}
	return out, nil
}

// deliveryTarget returns a mail address or a URL in the form of model.Delivery.Target.
func deliveryTarget(text string) (target string, isMail bool) {
	address := strings.TrimPrefix(text, model.MailTarget)
	if budget.IsEmail(address) {
		return model.MailTarget + address, true
	}
	return text, false
}

var errNoMailServer = apierr.New("IncorrectState", "no mail server is set; start Mica with --smtp and --smtp-from, or use a webhook")

func (a *API) addProblemTarget(r *http.Request, in operator.ProblemTarget) (any, error) {
	in.Severity = cmp.Or(in.Severity, string(problem.Warning))
	target, isMail := deliveryTarget(in.Target)
	switch {
	case !slices.Contains(problem.Severities, problem.Severity(in.Severity)):
		return nil, apierr.New("InvalidParameterValue", "the severity must be critical, warning or notice")
	case isMail && a.SendMail == nil:
		return nil, errNoMailServer
	case !isMail && (len(target) > 2048 || eventbus.CheckWebhook(target) != nil):
		return nil, apierr.New("InvalidParameterValue", "the target must be a mail address, or a URL such as https://HOST/PATH without a password")
	}

	return in, a.changeProblems(r, "AddProblemTarget", func(tx *store.Tx) error {
		if store.ProblemTargets.Get(tx, target) == nil && store.ProblemTargets.Len(tx) >= maxProblemTargets {
			return apierr.New("LimitExceeded", "problems can be sent to at most %d targets; remove one first", maxProblemTargets)
		}
		return store.ProblemTargets.Put(tx, &model.ProblemTarget{Target: target, Severity: in.Severity})
	})
}

var errNoProblemTarget = apierr.WithStatus(http.StatusNotFound, "NotFound", "that target does not exist; `mica problem notify list` shows the targets")

func (a *API) removeProblemTarget(r *http.Request, in operator.ProblemTarget) (any, error) {
	target, _ := deliveryTarget(in.Target)
	return in, a.changeProblems(r, "RemoveProblemTarget", func(tx *store.Tx) error {
		if store.ProblemTargets.Get(tx, target) == nil {
			return errNoProblemTarget
		}
		return eventbus.RemoveProblemTarget(tx, target)
	})
}

// testProblemTarget sends one message at once, so that the operator sees the error.
func (a *API) testProblemTarget(r *http.Request, in operator.ProblemTarget) (any, error) {
	v, err := a.read(r)
	if err != nil {
		return nil, err
	}

	target, isMail := deliveryTarget(in.Target)
	message := announce.Test()
	switch {
	case store.ProblemTargets.Get(v, target) == nil:
		return nil, errNoProblemTarget
	case isMail && a.SendMail == nil:
		return nil, errNoMailServer
	case isMail:
		err = a.SendMail(r.Context(), strings.TrimPrefix(target, model.MailTarget), message.Subject, message.Text+"\n")
	default:
		document, _ := json.Marshal(message) // it has only strings
		err = a.PostWebhook(r.Context(), target, document)
	}
	if err != nil {
		return nil, apierr.New("DeliveryFailed", "the test message was not delivered: %v", err)
	}
	return in, nil
}
