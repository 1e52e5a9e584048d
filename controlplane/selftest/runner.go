package selftest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/guest/guestexec"
)

// An action is one part of a check. Like a job's step, it can ask a host and then change rows. Unlike a step's, its failure
// does not end the job. Both functions can be nil, and can return notYet or skipped.
type action struct {
	title string // for people: a fixed text, such as "launching a guest"
	// ask runs before the transaction, and is repeated after a crash.
	ask func(context.Context, scene) (answer, error)
	// do runs in the transaction. If it fails, its changes to rows are discarded.
	do func(*attempt) error
}

// answer is the result of an action's ask.
type answer struct {
	text    string
	surveys []survey
}

// scene is what an action can read.
type scene struct {
	*Service
	*record
	state  store.Reader
	result *Result
}

// attempt is what an action's do works with.
type attempt struct {
	scene
	run    *job.Run
	answer answer
}

// notYet makes an action wait. Its text is the cause of the failure if the action does not succeed in time.
type notYet string

func (n notYet) Error() string { return string(n) }

// skipped ends a check that cannot run, through no fault of the host.
type skipped string

func (s skipped) Error() string { return string(s) }

const (
	// actionLimit is long enough for KVM on an emulated processor. Most faults are reported long before.
	actionLimit = 10 * time.Minute
	// downLimit lets hosts reconnect after a change of leader.
	downLimit = 2 * time.Minute
	// maxDetail limits the text that a host or a guest can put into the job's row.
	maxDetail = 2000
	// maxMessage leaves room in a detail for the kernel's log.
	maxMessage = 700
)

// host returns one of the current check's hosts. advance has made sure that it exists.
func (s scene) host(n int) *model.Host {
	return store.Hosts.Get(s.state, s.record.Hosts[s.result.Hosts[n]].ID)
}

// tag identifies the current action in the run.
func (d *record) tag() string {
	return fmt.Sprintf("%d-%d-%t", d.current(), d.At.Action, d.At.Failure != "")
}

// action returns the current action.
func (s scene) action() action {
	if s.At.Failure != "" {
		return diagnose
	}
	return checks[s.result.Check].actions[s.At.Action]
}

// asked is the outcome of ask, with the tag of the action that it belongs to.
type asked struct {
	tag    string
	answer answer
	err    error
}

// ask is the step's Ask.
func (s *Service) ask(ctx context.Context, d *record, at job.Place) (any, error) {
	switch {
	case d.Generation != generation(at.View):
		return nil, errors.New("the servers were restored or recovered while it ran")
	case d.Release != s.Release: // the position means nothing to a release with other actions
		return nil, fmt.Errorf("it was started by release %s, but a server with release %s leads now", d.Release, s.Release)
	}

	out := asked{tag: d.tag()}
	if d.current() < 0 || d.At.Began.IsZero() {
		return out, nil
	}
	here := scene{Service: s, record: d, state: at.View, result: &d.Results[d.current()]}
	if ask := here.action().ask; ask != nil {
		out.answer, out.err = ask(ctx, here)
	}
	return out, nil
}

// advance is the step's Do. It begins the current check, or attempts its current action.
func (s *Service) advance(d *record, r *job.Run) error {
	if d.current() < 0 {
		return nil
	}
	found := r.Found.(asked)
	if found.tag != d.tag() { // ask has read an older version of the row
		return job.Wait("")
	}
	if store.Accounts.Get(r, d.Account).Locked() || store.Accounts.Get(r, d.Account) == nil {
		return fmt.Errorf("its temporary account %s was suspended or deleted", d.Account)
	}

	r.Again = true
	a := &attempt{scene: scene{Service: s, record: d, state: r, result: &d.Results[d.current()]}, run: r, answer: found.answer}
	if why := a.lostHost(); why != "" {
		if a.At.Began.IsZero() {
			return a.end(Skip, why)
		}
		a.result.Doing = a.action().title
		return a.end(Fail, why)
	}
	if d.At.Began.IsZero() {
		return a.begin()
	}

	outcome := found.err
	if do := a.action().do; outcome == nil && do != nil {
		before := r.Savepoint()
		if outcome = do(a); outcome != nil {
			if err := r.RollBack(before); err != nil {
				return err
			}
		}
	}
	return a.proceed(outcome)
}

// lostHost says why the check cannot continue without one of its hosts, or returns "".
func (a *attempt) lostHost() string {
	for n, index := range a.result.Hosts {
		name := a.record.Hosts[index].Name
		switch h := a.host(n); {
		case h == nil:
			return name + " was removed"
		case isAway(h, a.run.Now()):
			return name + " is down"
		}
	}
	return ""
}

func isAway(h *model.Host, now time.Time) bool { return !h.Up && now.Sub(h.UpChanged) > downLimit }

// begin starts the current check, or skips it if a check that it builds on has not passed.
func (a *attempt) begin() error {
	now := a.run.Now()
	if a.Section.Began.IsZero() {
		a.Section.Began = now
	}

	needs := checks[a.result.Check].needs
	for _, earlier := range a.Results {
		if earlier.Check == needs && earlier.Status != Pass && containsAll(a.result.Hosts, earlier.Hosts) {
			if earlier.Status == Skip {
				return a.end(Skip, earlier.Detail)
			}
			return a.end(Skip, fmt.Sprintf("the check %q has failed for %s", needs, Where(a.record.Hosts, earlier)))
		}
	}

	a.At = position{CheckBegan: now, Began: now}
	return nil
}

func containsAll(all, some []int) bool {
	return !slices.ContainsFunc(some, func(n int) bool { return !slices.Contains(all, n) })
}

// proceed moves on from the outcome of the current action.
func (a *attempt) proceed(outcome error) error {
	title := a.action().title
	waiting, waits := errors.AsType[notYet](outcome)
	reason, skips := errors.AsType[skipped](outcome)

	switch {
	case a.At.Failure != "":
		return a.end(Fail, a.At.Failure)
	case skips:
		return a.end(Skip, string(reason))
	case waits && a.run.Now().Sub(a.At.Began) < actionLimit:
		return job.Wait("%s, %s: %s", Where(a.record.Hosts, *a.result), a.result.Check, title)
	case waits:
		a.result.Doing = title
		a.At.Failure = fmt.Sprintf("%s after %.0f minutes", waiting, actionLimit.Minutes())
	case outcome != nil:
		a.result.Doing = title
		a.At.Failure = messageOf(outcome)
	case a.At.Action+1 == len(checks[a.result.Check].actions):
		return a.end(Pass, a.result.Detail)
	default:
		a.At.Action++
	}

	a.At.Began = a.run.Now()
	return nil
}

// end records the current check's result.
func (a *attempt) end(status Status, detail string) error {
	a.result.Status = status
	a.result.Detail = guestexec.Printable(detail, maxDetail)
	a.At = position{}

	// After a failure, nobody knows the state of the guests. The next check launches new guests.
	if status == Fail || a.result.Check == checkDenials {
		if err := terminateAll(a); err != nil {
			return err
		}
	}
	if a.result.Check == checkDenials {
		a.Section = section{}
	}
	return nil
}

// note passes a value on to the check's later actions.
func (a *attempt) note(name, value string) {
	if a.At.Notes == nil {
		a.At.Notes = map[string]string{}
	}
	a.At.Notes[name] = value
}

// messageOf returns the text of an error. It cuts a long text in the middle, because QEMU prints its error after its warnings.
func messageOf(err error) string {
	text := err.Error()
	if refusal, ok := errors.AsType[*apierr.Error](err); ok {
		text = refusal.Message
	}
	if len(text) > maxMessage {
		text = text[:maxMessage/2] + " ... " + text[len(text)-maxMessage/2:]
	}
	return strings.ToValidUTF8(text, "")
}

// Where names the hosts of a result.
func Where(hosts []Host, r Result) string {
	var names []string
	for _, n := range r.Hosts {
		names = append(names, hosts[n].Name)
	}
	if r.Check == checkMigration {
		return strings.Join(names, " to ")
	}
	return strings.Join(names, " and ")
}
