package runbook

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/operation"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
)

// maxState limits the JSON of a State.
const maxState = 512 << 10

// errWait says that a step has not ended.
var errWait = errors.New("the step has not ended")

// Turn takes the current step of an execution one stage further. Look does all that needs no transaction, and Apply does the rest.
type Turn struct {
	*State
	Env       *kit.Env
	Execution string
	// Lookup reads the Parameter Store during Look.
	Lookup document.Lookup

	as      *action.Call
	pending *request
	outcome error
}

// Look begins or checks the current step on a view. It returns the time until the next look, or zero if Apply must follow.
func (t *Turn) Look(as *action.Call) time.Duration {
	t.as = as
	step := t.Current()
	if step.Outputs == nil {
		step.Outputs = value.Map{}
	}
	if step.Status == Pending {
		const beforeRetry = 5 * time.Second
		if step.Attempt > 0 && t.as.Now().Sub(t.Steps[len(t.Steps)-2].Ended) < beforeRetry {
			return beforeRetry
		}
		t.outcome = cmp.Or(t.begin(step), errWait)
		return 0
	}

	kind := actions[step.Action]
	if kind.check != nil {
		t.outcome = kind.check(t, step)
	}
	seconds, _ := strconv.Atoi(string(t.source().TimeoutSeconds))
	limit, age := cmp.Or(time.Duration(seconds)*time.Second, kind.timeout, time.Hour), t.as.Now().Sub(step.Started)
	switch {
	case !errors.Is(t.outcome, errWait):
		return 0
	case age >= limit:
		step.Status, t.outcome = TimedOut, fmt.Errorf("after %v, %v", limit, t.outcome)
		return 0
	}
	return operation.Poll(step.Started, t.as.Now())
}

func (t *Turn) begin(step *Step) error {
	step.Status, step.Started = InProgress, t.as.Now()
	f := Filler{Find: func(name string) (any, error) {
		if parameter, ok := strings.CutPrefix(name, "ssm:"); ok {
			return t.Lookup(parameter)
		}
		return t.Resolve(t.as, t.Execution, name)
	}}
	step.Inputs = f.Fill(t.source().Inputs).(value.Map)

	start := actions[step.Action].start
	if f.Err != nil || start == nil {
		return f.Err
	}
	return start(t, step)
}

// Apply makes the step's changing call, if it has one, and returns the status of the execution.
func (t *Turn) Apply(as *action.Call) (status, failure string, err error) {
	step := t.Current()
	if r := t.pending; r != nil {
		if _, refusal := r.run(t.Env, as); refusal != nil {
			t.outcome = refusal
		}
	}
	if t.size() > maxState {
		step.Inputs, step.Outputs = nil, nil
		return Failed, fmt.Sprintf("The inputs and outputs of the steps are larger than %d KiB.", maxState>>10), err
	}

	switch {
	case errors.Is(t.outcome, errWait):
		return step.Status, "", err
	case t.outcome == nil:
		step.Status = Success
	case step.Status != TimedOut:
		step.Status = Failed
	}
	step.Ended = as.Now()
	if t.outcome != nil {
		step.Failure = fmt.Sprintf("%.1000s", t.outcome)
	}
	status, failure = t.proceed()
	return status, failure, err
}

// request is a call that has been decoded, authorized and prepared.
type request struct {
	action   *wire.Action[*action.Call]
	prepared *kit.Prepared
	// use receives the response. It may be nil.
	use func(value.Map)
}

func (t *Turn) prepare(name string, members value.Map) (r *request, err error) {
	r = new(request)
	if r.action, err = t.Env.Action(name); err != nil {
		return nil, fmt.Errorf("the call %.100s is not supported", name)
	}
	// A runbook must not restart itself without end, or obtain credentials that outlive those of its user.
	if r.action.Name == "StartAutomationExecution" || (r.action.Of.Name == "sts" && r.action.Name != "GetCallerIdentity") {
		return nil, fmt.Errorf("a runbook cannot call %s", name)
	}
	in, _, err := provider.Decode(r.action, members)
	if err != nil {
		return nil, err
	}
	if dry, _ := in.AsksDryRun(); dry {
		return nil, errors.New("a runbook cannot use DryRun")
	}

	r.prepared, err = t.Env.PrepareDecoded(t.as, name, in)
	return r, err
}

func (r *request) run(env *kit.Env, as *action.Call) (value.Map, error) {
	out, err := env.RunPrepared(as, r.prepared)
	if err != nil {
		return nil, err
	}

	response := value.Map{"out": value.Of(out)}.Map("out") // a handler may return nil
	if r.use != nil {
		r.use(response)
	}
	return response, nil
}

// call makes the one call with which a step starts. A changing call waits for Apply.
func (t *Turn) call(name string, members value.Map, use func(value.Map)) error {
	r, err := t.prepare(name, members)
	if err != nil {
		return err
	}
	r.use = use
	if r.action.Mutates {
		t.pending = r
		return nil
	}

	if _, err = r.run(t.Env, t.as); err == nil {
		t.Env.AuditRead(t.as, r.prepared)
	}
	return err
}

// read makes a call that may be repeated.
func (t *Turn) read(name string, members value.Map) (value.Map, error) {
	if a, err := t.Env.Action(name); err == nil && a.Mutates {
		return nil, fmt.Errorf("%s changes resources, so only aws:executeAwsApi can call it", name)
	}
	r, err := t.prepare(name, members)
	if err != nil {
		return nil, err
	}
	return r.run(t.Env, t.as)
}
