package job_test

import (
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/job"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// bench runs jobs with the steps a, b, c and final. Each step and undo adds its name to the job's result, and then returns
// its entry of outcomes. The result thus shows what was committed.
type bench struct {
	*servicetest.Caller
	t        *testing.T
	engine   *job.Engine
	outcomes map[string]error
}

func newBench(t *testing.T, outcomes map[string]error) *bench {
	b := &bench{Caller: servicetest.NewCaller(t, "jobs"), t: t, outcomes: outcomes}
	record := func(name string) func(*[]string, *job.Run) error {
		return func(done *[]string, r *job.Run) error {
			*done = append(*done, name)
			r.Job.Result = strings.Join(*done, " ")
			return b.outcomes[name]
		}
	}
	var steps []job.Step[[]string]
	for _, name := range []string{"a", "b", "c", "final"} {
		steps = append(steps, job.Step[[]string]{
			Name: name, Title: name, Do: record(name), Undo: record("-" + name), Cancelable: name == "c", Final: name == "final",
		})
	}
	b.engine = &job.Engine{Env: b.Env, Kinds: []*job.Kind{job.Define("test", steps...)}}
	return b
}

func (b *bench) begin(steps ...string) (id string, err error) {
	err = b.DB.Update(b.t.Context(), store.Meta{}, func(tx *store.Tx) error {
		call, err := b.Env.ActFor(b.t.Context(), tx, model.Owned{Account: servicetest.Account, Region: servicetest.Region}, model.Delegation{}, "")
		if err != nil {
			return err
		}
		j, err := b.engine.Begin(call, &job.Plan{Kind: b.engine.Kinds[0], Locks: []string{"lock"}, Steps: steps}, "")
		if err == nil {
			id = j.ID
		}
		return err
	})
	return id, err
}

func (b *bench) start() string {
	id, err := b.begin("a", "b", "c", "final")
	require.NoError(b.t, err)
	return id
}

// want gives a job ten attempts, and checks where it is then.
func (b *bench) want(id string, state model.JobState, result, text string) {
	b.t.Helper()
	for range 10 {
		if _, err := b.engine.Loops()[0].Do(b.t.Context(), b.DB, id, time.Now()); err != nil {
			b.t.Fatal(err)
		}
	}
	j := store.Jobs.Get(b.DB.Stale(), id)
	if shown := j.Error + " " + b.engine.Progress(j); j.State != state || j.Result != result || !strings.Contains(shown, text) {
		b.t.Fatalf("the job is %s after %q, and shows %q; want %s after %q, with %q", j.State, j.Result, shown, state, result, text)
	}
}

func (b *bench) cancel(id string) error {
	return b.DB.Update(b.t.Context(), store.Meta{}, func(tx *store.Tx) error { return b.engine.Cancel(tx, store.Jobs.Get(tx, id)) })
}

var errBroken = errors.New("broken")

func TestOutcomes(t *testing.T) {
	for _, c := range []struct {
		fails        string
		state        model.JobState
		result, text string
	}{
		{"", model.JobSucceeded, "a b c final", ""},
		{"a", model.JobFailed, "", "broken"},
		{"c", model.JobFailed, "a b -b -a", "broken"},
		{"final", model.JobFailed, "a b c", "has taken effect"},
	} {
		b := newBench(t, map[string]error{c.fails: errBroken})
		b.want(b.start(), c.state, c.result, c.text)
	}
}

func TestAWaitingJobHoldsItsLockAndWritesNothing(t *testing.T) {
	b := newBench(t, map[string]error{"b": job.Wait("for a host")})
	id := b.start()
	b.want(id, model.JobRunning, "a", "b: for a host")
	before := b.DB.Stale().Version()
	b.want(id, model.JobRunning, "a", "")
	if b.DB.Stale().Version() != before {
		t.Error("waiting changed the state")
	}
	if _, err := b.begin("a"); !apierr.Is(err, "ConflictException") {
		t.Errorf("a second job with the lock: %v", err)
	}
	if err := b.cancel(id); !apierr.Is(err, "ConflictException") {
		t.Errorf("canceling a step that cannot be canceled: %v", err)
	}

	clear(b.outcomes)
	b.want(id, model.JobSucceeded, "a b c final", "")
	b.start()
}

func TestTroubleHasALimit(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, map[string]error{"b": job.Trouble(time.Minute, "unreadable")})
		id := b.start()
		for range 2 {
			b.want(id, model.JobRunning, "a", "unreadable")
			time.Sleep(40 * time.Second)
		}
		b.want(id, model.JobFailed, "a -a", "unreadable")
	})
}

func TestCancelUndoesAndThenSkips(t *testing.T) {
	b := newBench(t, map[string]error{"c": job.Wait("for a host"), "-b": errBroken})
	id := b.start()
	b.want(id, model.JobRunning, "a b", "for a host")
	first := b.cancel(id)
	b.want(id, model.JobUndoing, "a b", "Undoing: b: broken")
	second := b.cancel(id)
	b.want(id, model.JobFailed, "a b -a", `the step "b" was not undone`)
	if err := errors.Join(first, second); err != nil {
		t.Error(err)
	}
}

func TestAStepOfALaterReleaseWaits(t *testing.T) {
	b := newBench(t, nil)
	id, err := b.begin("a", "later")
	require.NoError(t, err)
	b.want(id, model.JobRunning, "a", "does not know the step later")
}

func TestEndedJobsAreForgotten(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBench(t, nil)
		b.want(b.start(), model.JobSucceeded, "a b c final", "")
		active := b.start()
		time.Sleep(8 * 24 * time.Hour)
		forget := b.engine.Loops()[1]
		for key := range forget.Keys(b.DB.Stale()) {
			_, err := forget.Do(t.Context(), b.DB, key, time.Now())
			require.NoError(t, err)
		}
		if left := slices.Collect(store.Jobs.List(b.DB.Stale())); len(left) != 1 || left[0].ID != active {
			t.Errorf("left: %v", left)
		}
	})
}

// CreateAccessKey makes its secret before the transaction, and its handler relies on the decoder.
func TestARequestIsDecodedAndPrepared(t *testing.T) {
	for _, c := range []struct {
		action       string
		form         url.Values
		state        model.JobState
		result, text string
	}{
		{"iam:CreateAccessKey", nil, model.JobSucceeded, "*iam.CreateAccessKeyResponse", ""},
		{"iam:CreateUser", nil, model.JobFailed, "", "serName"},
		{"iam:CreateUser", url.Values{"UserName": {"ada"}, "Colour": {"red"}}, model.JobFailed, "", "Colour"},
	} {
		b := newBench(t, nil)
		b.engine.Kinds[0] = job.Define("test", job.Step[[]string]{
			Name:    "call",
			Request: func(*[]string) (string, url.Values) { return c.action, c.form },
			Do: func(_ *[]string, r *job.Run) error {
				r.Job.Result = fmt.Sprintf("%T", r.Answer)
				return nil
			},
		})
		id, err := b.begin("call")
		require.NoError(t, err)
		b.want(id, c.state, c.result, c.text)
	}
}
