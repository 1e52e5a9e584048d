package cloudformation

import (
	"cmp"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	api "github.com/micacloud/mica/controlplane/api/wire/gen/cloudformation"
	"github.com/micacloud/mica/controlplane/services/cloudformation/template"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/lazy"
	"github.com/micacloud/mica/internal/base/ptr"
)

// input has the members that CreateStack, UpdateStack and CreateChangeSet share. A nil list keeps the stack's value.
type input struct {
	body, url, role             *string
	usePrevious, adopts         bool
	parameters                  []*api.Parameter
	tags                        []wire.Tag
	setsTags                    bool
	capabilities, topics, types []string

	// inherited are the secrets of a parent stack.
	inherited template.Secrets
	// changeSet is the ARN of the change set that includes nested stacks, if there is one.
	changeSet string
	// nesting is nil in the input of a request. depth is the number of previews above this one.
	nesting *nesting
	depth   int
	// like is the precedent of a nested stack in a preview, where its parent may not have a stored version yet.
	like *model.StackVersion
	// tentative says that parameters can be unknown, because it is the preview of a nested stack.
	tentative bool
}

// proposal is a checked version of a stack. It is built before the transaction, because that takes time.
type proposal struct {
	// stack is the stack that it was compared with, or a new one.
	stack *model.Stack
	// version is nil if the request was not checked, because it repeats an earlier one or its stack exists.
	version *model.StackVersion
	in      input
	body    string
	changes []*api.Change
	outputs []model.StackOutput
	// editors have changed a parameter that a nested stack reads, since the user's request.
	editors []string
	// unchanged says that it would have no effect.
	unchanged bool
	// policy and override are the request's stack policies.
	policy, override string
}

var validName = lazy.Regexp(`^[A-Za-z][A-Za-z0-9-]{0,127}$`)

func checkName(member, name string) error {
	if !validName.MatchString(name) {
		return invalid("The %s %q must begin with a letter, and have at most 128 letters, digits and hyphens.", member, apierr.Clip(name))
	}
	return nil
}

func newStack(c *action.Call, name string) *model.Stack {
	return &model.Stack{ID: c.ARN(serviceName, "stack/"+name+"/"+ids.UUID()), Owned: c.Owner(), Name: name}
}

// propose checks a template and its input, and compares them with a stack.
func (s *Service) propose(c *action.Call, stack *model.Stack, in input) (p *proposal, err error) {
	err = withBudget(c, func(c *action.Call) error {
		budget := bounded.BudgetOf(c)
		mark := budget.Held()
		p, err = s.buildProposal(c, stack, in)
		budget.ReturnTo(mark)
		if err != nil {
			return err
		}

		// The plan is garbage now, but the proposal stays until its transaction.
		kept := []any{p.changes, p.outputs, p.version}
		if in.depth == 0 {
			kept = append(kept, p.in.nesting.pins.templates)
		}
		return template.Spend(budget, len(p.body)+bounded.Footprint(kept))
	})
	return p, err
}

func (s *Service) buildProposal(c *action.Call, stack *model.Stack, in input) (*proposal, error) {
	if !c.Knows(schema.Stacks) {
		return nil, store.ErrUpgrading
	}
	if err := cmp.Or(checkName("StackName", stack.Name), s.delegate(c, stack, ptr.Val(in.role))); err != nil {
		return nil, err
	}

	// The editors of the stack's last operation do not concern this one.
	next := *stack
	next.Operation = model.StackOperation{}
	if parent := parentOf(c); parent != nil && in.depth == 0 {
		next.Operation.Editors = parent.Operation.Editors
	}
	as, err := s.actFor(c.Context, c.Tx, &next)
	if err != nil {
		return nil, err
	}

	budget := bounded.BudgetOf(c)
	if parent := parentOf(c); parent != nil && in.inherited == nil {
		in.inherited, err = s.secretsOf(c, parent, budget)
		if err != nil {
			return nil, err
		}
	}
	oldSecrets, err := s.secretsOf(c, stack, budget)
	if err != nil {
		return nil, err
	}

	old := versionOf(c, stack.Version)
	if in.usePrevious {
		if in.body != nil || in.url != nil {
			return nil, invalid("Specify either a template or UsePreviousTemplate, not both.")
		}
		body, err := bodyOf(c, old)
		in.body = &body
		if err != nil {
			return nil, err
		}
	}

	if in.nesting == nil {
		in.nesting = &nesting{changes: map[string]nestedChanges{}, pins: newPins(c)}
	}
	if in.url != nil && parentOf(c) != nil {
		text, err := s.readNested(c, in.nesting.pins, *in.url)
		if err != nil {
			return nil, err
		}
		in.body, in.url = &text, nil
	}

	like := in.like
	if like == nil {
		like = precedent(c, stack)
	}
	t, body, err := s.readTemplate(c, in.body, in.url, like)
	if err != nil {
		return nil, err
	}

	w := s.world(as)
	p := &proposal{stack: stack, in: in, body: body, version: &model.StackVersion{
		ID: keyIn(stack, ids.UUID()), Owned: stack.Owned, Stack: stack.ID, Description: t.Description,
		Template: templateKey(stack.Account, body), YAML11: like.YAML11,
	}}
	arguments, err := w.arguments(t, in, argumentsOf(old))
	if err := cmp.Or(err, s.setOptions(as, p.version, old, in)); err != nil {
		return nil, err
	}
	if err := checkReferences(c, stack, t, arguments, argumentsOf(old)); err != nil {
		return nil, err
	}
	p.version.Parameters = encode(arguments)

	plan, err := bind(t, stack, p.version, budget)
	if err != nil {
		return nil, err
	}
	if err := s.checkPlan(w, plan, in); err != nil {
		return nil, err
	}
	if err := s.preview(w, plan, p, oldSecrets); err != nil {
		return nil, err
	}

	p.editors = as.Inputs.Editors
	if in.depth == 0 && c.Knows(schema.PinnedInputs) {
		in.nesting.pins.setOn(p.version)
	}
	return p, nil
}

// setOptions sets a version's tags, topics and capabilities.
func (s *Service) setOptions(as *action.Call, v, old *model.StackVersion, in input) (err error) {
	v.Tags, v.Topics, v.Capabilities = old.Tags, old.Topics, slices.Compact(slices.Sorted(slices.Values(in.capabilities)))
	if in.topics != nil {
		v.Topics = in.topics
	}
	for _, topic := range in.topics {
		if t := store.Topics.Get(as, topic); t == nil || t.Owned != v.Owned {
			return invalid("The topic %s does not exist in this account and region.", apierr.Clip(topic))
		}
		if err := s.env.Require(as, wire.Resource{ARN: topic, Action: "sns:Publish"}); err != nil {
			return err
		}
	}
	if in.setsTags {
		v.Tags, err = kit.TagRule{Invalid: "ValidationError"}.Add(nil, in.tags)
	}
	return err
}

// arguments returns the checked value of each parameter. A value is also secret if it has one of a parent stack's secrets.
func (w *world) arguments(t *template.Template, in input, old map[string]template.Argument) (map[string]template.Argument, error) {
	all, err := givenArguments(t, in.parameters, old)
	if err != nil {
		return nil, err
	}
	if !in.tentative && !template.IsKnown(all) {
		return nil, invalid("A parameter must not contain the text %s.", template.Unknown)
	}
	if err := t.CheckArguments(all); err != nil {
		return nil, err
	}

	for _, p := range t.Parameters {
		a := all[p.Name]
		a.Secret = a.Secret || p.NoEcho || in.inherited.In(a.Value)
		if p.FromSSM {
			var resolved any
			resolved, err = w.parameter(a.Value)
			a.Resolved = value.Text(resolved)
		}
		// An image that was deregistered since must not block other updates.
		if previous, ok := old[p.Name]; err == nil && (!ok || a != previous) && template.IsKnown(a.Value) {
			err = w.checkExists(p, a)
		}
		all[p.Name] = a
		if err != nil && a.Secret {
			return nil, invalid("Parameter '%s' does not name a readable %s.", p.Name, p.Type)
		} else if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// checkReferences refuses a dynamic reference in an argument, unless the argument's author could also have written the
// template's references. This is true of a parent stack, whose evaluator has checked the argument, and of a user whose
// own permissions resolve the reference. It is not true of a stack with a role, or of a service, which may pass on
// anybody's data.
func checkReferences(c *action.Call, stack *model.Stack, t *template.Template, all, old map[string]template.Argument) error {
	isUser := c.Actor == c.Identity.ARN()
	if parentOf(c) != nil || (isUser && stack.Role == "") {
		return nil
	}

	for _, p := range t.Parameters {
		given := all[p.Name].Value
		if template.HasAnyReference(given) && given != old[p.Name].Value && given != ptr.Val(p.Default) {
			return invalid("Parameter '%s' contains a dynamic reference. If a stack has a role, or a service deploys it, "+
				"write the reference in the template, and pass only the name.", p.Name)
		}
	}
	return nil
}

func givenArguments(t *template.Template, given []*api.Parameter, old map[string]template.Argument) (map[string]template.Argument, error) {
	all := map[string]template.Argument{}
	for _, g := range given {
		name := ptr.Val(g.ParameterKey)
		previous, had := old[name]
		switch {
		case !slices.ContainsFunc(t.Parameters, func(p *template.Parameter) bool { return p.Name == name }):
			return nil, invalid("Parameters: [%s] do not exist in the template", apierr.Clip(name))
		case !ptr.Val(g.UsePreviousValue):
			all[name] = template.Argument{Value: ptr.Val(g.ParameterValue)}
		case ptr.Val(g.ParameterValue) != "":
			return nil, invalid("Parameter '%s' has both a value and UsePreviousValue.", name)
		case !had:
			return nil, invalid("Parameter '%s' has no previous value.", name)
		default:
			all[name] = template.Argument{Value: previous.Value, Secret: previous.Secret}
		}
	}

	var missing []string
	for _, p := range t.Parameters {
		if _, ok := all[p.Name]; !ok && p.Default == nil {
			missing = append(missing, p.Name)
		} else if !ok {
			all[p.Name] = template.Argument{Value: *p.Default}
		}
	}
	if missing != nil {
		return nil, invalid("Parameters: [%s] must have values", strings.Join(missing, ", "))
	}
	return all, nil
}

// checkPlan checks the rules, the resources' types and the capabilities.
func (s *Service) checkPlan(w *world, plan *template.Plan, in input) error {
	budget := bounded.BudgetOf(w.as)
	defer budget.ReturnTo(budget.Held())

	rules := plan.Evaluator(template.World{Describe: w.describe}, budget)
	rules.CheckRules()
	if rules.Err() != nil {
		return rules.Err()
	}

	for _, r := range plan.Resources {
		if err := s.checkType(r); err != nil {
			return err
		}
		if len(in.types) > 0 && r.Type == stackType {
			return template.ErrorAt(r.Line, "ResourceTypes cannot be used with nested stacks")
		}
		if len(in.types) > 0 && !wire.Matches(in.types, r.Type) {
			return template.ErrorAt(r.Line, "the type %s is not among the request's ResourceTypes", r.Type)
		}
	}

	needed, _ := s.capabilityFor(plan.Resources)
	if needed != "" && !slices.Contains(in.capabilities, needed) && !slices.Contains(in.capabilities, capabilityNamedIAM) {
		return apierr.New("InsufficientCapabilitiesException", "Requires capabilities : [%s]", needed)
	}
	return checkFunctions(plan)
}

// accept stores the proposal's version, and returns its stack as it is now.
func (s *Service) accept(c *action.Call, p *proposal) (*model.Stack, error) {
	stack, err := findStack(c, p.stack.Name)
	switch isNew := p.stack.Status == ""; {
	case isNew && err == nil:
		return nil, apierr.New("AlreadyExistsException", "Stack [%s] already exists", stack.Name)
	case isNew && p.version != nil:
		limit := s.limits.Of(c, c.Account, c.Region, &quotaStacks)
		if store.StacksByName.Count(c, nameKey(c.Owner(), "")) >= limit {
			return nil, apierr.New("LimitExceededException", "The account has reached its quota of %d stacks.", limit)
		}
		stack = new(*p.stack)
		stack.Created = c.Now()
	case err != nil || p.version == nil || stack.ID != p.stack.ID || stack.Phase != p.stack.Phase:
		return nil, invalid("Another request has just changed the stack %s. Try again.", p.stack.Name)
	}

	if err := putTemplates(c, p); err != nil {
		return nil, err
	}
	return stack, store.StackVersions.Put(c.Tx, p.version)
}
