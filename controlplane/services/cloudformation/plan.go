package cloudformation

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/bounded"
)

var errNoMemory = apierr.WithStatus(http.StatusServiceUnavailable, "ServiceUnavailable",
	"The account's other requests and stacks are using its share of the server's memory. Try again.")

// withBudget runs work that parses or evaluates templates. The work can run more than once, so it must have no effects.
func withBudget(c *action.Call, work func(*action.Call) error) error {
	err := bounded.Expand(c.Context, func(ctx context.Context) error {
		call := *c
		call.Context = ctx
		return work(&call)
	})
	if errors.Is(err, bounded.ErrNoMemory) {
		return errNoMemory
	}
	return err
}

// planOf returns the plan of a stored version. It parses the template, so it must not be called in a transaction.
func (s *Service) planOf(r store.Reader, stack *model.Stack, version string, budget *bounded.Budget) (*template.Plan, error) {
	v := versionOf(r, version)
	body, err := bodyOf(r, v)
	if err != nil {
		return nil, err
	}
	if plan, found := s.plans.Find(v.ID); found {
		return plan, nil
	}

	t, err := template.Read(body, readingOf(v), budget)
	if err != nil {
		return nil, err
	}
	plan, err := bind(t, stack, v, budget)
	if err != nil {
		return nil, err
	}

	s.plans.Keep(plan, v.ID)
	return plan, nil
}

func bind(t *template.Template, stack *model.Stack, v *model.StackVersion, budget *bounded.Budget) (*template.Plan, error) {
	pseudo := value.Map{
		"AWS::AccountId": stack.Account, "AWS::Region": stack.Region, "AWS::Partition": "aws", "AWS::URLSuffix": "amazonaws.com",
		"AWS::StackId": stack.ID, "AWS::StackName": stack.Name,
		"AWS::NotificationARNs": value.Each(v.Topics, func(topic string) any { return topic }),
	}
	return t.Bind(argumentsOf(v), pseudo, budget)
}

// secretsOf returns what must be masked in texts about a stack's resources, which can be of either version.
func (s *Service) secretsOf(r store.Reader, stack *model.Stack, budget *bounded.Budget) (template.Secrets, error) {
	all := template.Secrets{}
	for _, version := range slices.Compact([]string{stack.Version, stack.Previous}) {
		given := secretArguments(versionOf(r, version))
		if len(given) == 0 {
			continue
		}
		maps.Copy(all, given)

		// Only the plan knows what functions derive from the arguments.
		mark := budget.Held()
		plan, err := s.planOf(r, stack, version, budget)
		budget.ReturnTo(mark)
		switch {
		case errors.Is(err, template.ErrOverBudget), errors.Is(err, bounded.ErrNoMemory):
			return nil, err
		case err == nil: // a version without a plan has derived nothing
			maps.Copy(all, plan.Secrets())
		}
	}
	return all, nil
}

// secretArguments returns the values of a version's NoEcho parameters.
func secretArguments(v *model.StackVersion) (all template.Secrets) {
	for _, a := range argumentsOf(v) {
		if a.Secret {
			all.Add(a.Value, a.Resolved)
		}
	}
	return all
}

// forgetPlan frees the plan of a version that has been deleted with its account. It has the form of a loop's Hint.
func (s *Service) forgetPlan(_ store.View, w store.Write, _ func(string)) {
	if was, is, _ := store.StackVersions.In(w); was != nil && is == nil {
		s.plans.Forget(was.ID)
	}
}
