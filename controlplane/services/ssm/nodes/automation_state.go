package nodes

import (
	"fmt"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/services/ssm/runbook"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/ptr"
)

// An execution's row is written at each step. So that a step costs the same however many came before, the row of an unfinished
// execution has only the head of its state. The runbook and each earlier step are written once, as parts. An ended execution
// has its whole state in its row again.

// planPart is the part with an execution's runbook and parameters.
type planPart struct {
	Runbook    document.Runbook
	Parameters value.Map
}

// stepPart is the part with an earlier step, and its place in the execution.
type stepPart struct {
	runbook.Step
	Number int
}

// stepsInHead are the current step and the one before, whose end decides when a retry begins.
const stepsInHead = 2

// plans saves parsing a runbook for each step.
var plans = bounded.Memo[*planPart]{Bytes: 16 << 20}

func partsPrefix(a *model.Automation) string { return store.Key(a.Account, a.ID, "") }

func planKey(a *model.Automation) string { return partsPrefix(a) + "plan" }

func stepPrefix(a *model.Automation, name string) string {
	return partsPrefix(a) + store.Key("step", name, "")
}

// headOf returns the state that an execution's own row has.
func headOf(a *model.Automation) *runbook.State { return kit.Unpack[runbook.State](a.State) }

// stateOf returns an execution's whole state.
func stateOf(r store.Reader, a *model.Automation) *runbook.State { return withParts(r, a, headOf(a)) }

func planOf(r store.Reader, a *model.Automation) *planPart {
	return kit.Unpack[planPart](ptr.Val(store.AutomationParts.Get(r, planKey(a))).Text)
}

// workingState returns the state for one turn. It reads an earlier step only if the current step refers to it.
func workingState(v store.View, a *model.Automation) *runbook.State {
	state := headOf(a)
	if state.Stored.Bytes == 0 {
		return state
	}

	plan, _ := plans.Get(func() (*planPart, error) { return planOf(v, a), nil }, a.ID)
	state.Runbook = plan.Runbook
	state.Parameters = plan.Parameters
	state.Earlier = func(name string) *runbook.Step {
		for part := range store.AutomationParts.Prefix(v, stepPrefix(a, name)) {
			return &kit.Unpack[stepPart](part.Text).Step
		}
		return nil
	}
	return state
}

// withParts returns the whole state for a head.
func withParts(r store.Reader, a *model.Automation, head *runbook.State) *runbook.State {
	if head.Stored.Bytes == 0 {
		return head
	}

	earlier := make([]runbook.Step, head.Stored.Steps)
	for part := range store.AutomationParts.Prefix(r, partsPrefix(a)+"step") {
		if step := kit.Unpack[stepPart](part.Text); step.Number < len(earlier) {
			earlier[step.Number] = step.Step
		}
	}
	plan := planOf(r, a)
	return &runbook.State{Runbook: plan.Runbook, Parameters: plan.Parameters, Steps: append(earlier, head.Steps...), Critical: head.Critical}
}

// storeParts writes the parts of a state that have no rows yet, and returns the head.
func storeParts(tx *store.Tx, a *model.Automation, state *runbook.State) (*runbook.State, error) {
	if !a.Unfinished() || state.Spread != nil || !tx.Knows(schema.AutomationParts) {
		return state, nil
	}

	head := state.Head()
	put := func(key string, part any) error {
		text := kit.Pack(part)
		head.Stored.Bytes += len(text)
		return store.AutomationParts.Put(tx, &model.AutomationPart{ID: key, Owned: a.Owned, Text: text})
	}

	if head.Stored.Bytes == 0 {
		if err := put(planKey(a), planPart{state.Runbook, state.Parameters}); err != nil {
			return nil, err
		}
	}
	for len(head.Steps) > stepsInHead {
		step := stepPart{head.Steps[0], head.Stored.Steps}
		newestFirst := fmt.Sprintf("%04d", runbook.MaxSteps-step.Number)
		if err := put(stepPrefix(a, step.Name)+newestFirst, step); err != nil {
			return nil, err
		}
		head.Steps = head.Steps[1:]
		head.Stored.Steps++
	}
	return head, nil
}

func deleteParts(tx *store.Tx, a *model.Automation) error {
	plans.Forget(a.ID)
	for part := range store.AutomationParts.Prefix(tx, partsPrefix(a)) {
		if err := store.AutomationParts.Delete(tx, part.ID); err != nil {
			return err
		}
	}
	return nil
}
