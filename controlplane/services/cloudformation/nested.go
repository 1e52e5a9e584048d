package cloudformation

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// maxNesting limits the levels of stacks, so that a template that includes itself fails quickly.
const maxNesting = 10

type parentKey struct{}

// parentOf returns the stack on whose behalf a call changes a nested stack, or nil.
func parentOf(c *action.Call) *model.Stack {
	parent, _ := c.Value(parentKey{}).(*model.Stack)
	return parent
}

func asParent(c *action.Call, parent *model.Stack) *action.Call {
	c = new(*c)
	c.Context = context.WithValue(c.Context, parentKey{}, parent)
	return c
}

// held reports whether a nested stack waits for its parent's permission to delete resources.
func held(stack *model.Stack) bool { return stack.Operation.Held && cleansUp(stack) }

// nestedStack returns the provider of AWS::CloudFormation::Stack.
func (s *Service) nestedStack() *provider.Provider {
	properties := []string{"TemplateURL", "Parameters", "Tags", "NotificationARNs", "TimeoutInMinutes"}
	return &provider.Provider{
		Type: stackType, AlwaysUpdate: true, Constant: []string{"TimeoutInMinutes"},
		Create:   provider.Op{Uses: properties, Func: createChild},
		Read:     provider.Op{Func: readChild},
		Ready:    childReady,
		Settings: []provider.Setting{{Properties: properties, Set: provider.Op{Func: s.updateChild}, Get: provider.Op{Func: readChildInput}}},
		Delete:   provider.Op{Func: deleteChild},
	}
}

// callForChild calls one of this service's actions as the parent.
func callForChild(r *provider.Resource, name string, request value.Map) value.Map {
	r.As = asParent(r.As, r.Stack)
	return r.Call(serviceName+":"+name, request)
}

func childRequest(r *provider.Resource, name string) value.Map {
	return value.Map{
		"StackName": name, "TemplateURL": r.Props["TemplateURL"], "Capabilities": versionOf(r.As, r.Stack.Version).Capabilities,
		"Tags": append([]any{}, r.Props.List("Tags")...), "NotificationARNs": append([]any{}, r.Props.List("NotificationARNs")...),
		"DisableRollback": r.Stack.Operation.OnFailure == doNothing, "RetainExceptOnCreate": r.Stack.Operation.RetainExceptOnCreate,
		"Parameters": childParameters(r.Props),
	}
}

func childParameters(properties value.Map) []any {
	parameters := properties.Map("Parameters")
	return value.Each(parameters.Names(), func(name string) any {
		text := value.Text(parameters[name])
		if parameters.List(name) != nil {
			text = strings.Join(parameters.Texts(name), ",")
		}
		return value.Map{"ParameterKey": name, "ParameterValue": text}
	})
}

func createChild(r *provider.Resource, _ value.Map) {
	depth := 0
	for above := r.Stack; above != nil; above = store.Stacks.Get(r.As, above.Parent) {
		depth++
		if depth == maxNesting {
			r.Fail("Stacks can be nested only %d levels deep.", maxNesting)
		}
	}
	request := childRequest(r, r.GeneratedName(provider.Name{Max: 128}))
	request["TimeoutInMinutes"] = r.Props["TimeoutInMinutes"]
	r.ID = callForChild(r, "CreateStack", request).Text("StackId")
}

func readChild(r *provider.Resource, found value.Map) {
	child := store.Stacks.Get(r.As, r.ID)
	if child == nil || isDeleted(child) {
		r.Missing()
		return
	}
	for _, o := range child.Outputs {
		found.Set("Outputs."+o.Key, o.Value)
	}
}

// readChildInput finds out whether somebody has updated a nested stack directly.
func readChildInput(r *provider.Resource, found value.Map) {
	child := store.Stacks.Get(r.As, r.ID)
	v := versionOf(r.As, child.Version)
	found["Tags"], found["NotificationARNs"] = provider.TagList(v.Tags), v.Topics

	arguments := argumentsOf(v)
	for _, stated := range childParameters(r.Props) {
		name, text := stated.(value.Map).Text("ParameterKey"), stated.(value.Map).Text("ParameterValue")
		if a, ok := arguments[name]; ok && a.Value == text {
			found.Set("Parameters."+name, r.Props.Map("Parameters")[name]) // it can be a list
		} else if ok {
			found.Set("Parameters."+name, a.Value)
		}
	}

	// The URL says nothing about the template that the nested stack has now, because the object can have changed.
	found["TemplateURL"] = r.Props["TemplateURL"]
	switch noted := r.Notes[r.Stack.Version]; {
	case noted == "" && child.Updated.After(r.Row.Updated): // an earlier release has deployed it
		r.CannotCompare("TemplateURL", "the nested stack has been updated directly")
	case noted != "" && noted != childDigest(r):
		found["TemplateURL"] = "(another template, or other values instead of its defaults)"
	}
}

// childDigest identifies a nested stack's template, and the values of the parameters that its parent does not set.
func childDigest(r *provider.Resource) string {
	v := versionOf(r.As, store.Stacks.Get(r.As, r.ID).Version)
	defaults := map[string]string{}
	for name, a := range argumentsOf(v) {
		if !r.Props.Has("Parameters." + name) {
			defaults[name] = a.Value
		}
	}
	return fmt.Sprintf("%x", sha256.Sum256(encode([]any{v.Template, defaults})))
}

// childReady waits for a nested stack. The notes then have its digest for each version of the parent.
func childReady(r *provider.Resource, found value.Map) {
	awaitChild(r, found)
	if r.Stopped() || r.RollingBack() {
		return
	}

	maps.DeleteFunc(r.Notes, func(version, _ string) bool { return version != r.Stack.Previous })
	r.Notes[r.Stack.Version] = childDigest(r)
}

func awaitChild(r *provider.Resource, _ value.Map) {
	switch child := store.Stacks.Get(r.As, r.ID); {
	case child.Status.Failed(), child.Status == model.StackRolledBack:
		// Without the list of failed resources, the cause stays readable through several levels.
		_, cause, _ := strings.Cut(child.Reason, "]. ")
		r.Fail("Embedded stack is in %s: %s", child.Status, cmp.Or(cause, child.Reason))
	case child.Status.Busy() && !held(child):
		r.Wait("the nested stack is in %s", child.Status)
	}
}

func (s *Service) updateChild(r *provider.Resource, _ value.Map) {
	if !r.RollingBack() {
		callForChild(r, "UpdateStack", childRequest(r, r.ID))
		return
	}

	// The child has its own record of what to restore, so the old template is not read again.
	child, err := findStack(r.As, r.ID)
	if err != nil || child.Version == child.Previous || !child.Operation.Held {
		return
	}
	op := child.Operation
	op.Skip = nil
	for _, name := range r.Stack.Operation.Skip {
		if strings.Contains(name, ".") { // STACK.LOGICALID
			op.Skip = append(op.Skip, strings.TrimPrefix(name, child.Name+"."))
		}
	}
	child.Role, child.Delegation = r.Stack.Role, r.Stack.Delegation
	r.Check(s.begin(r.As, child, model.StackReverting, op))
}

func deleteChild(r *provider.Resource, _ value.Map) {
	r.Step("begin", func() {
		callForChild(r, "DeleteStack", value.Map{"StackName": r.ID})
		if child, err := findStack(r.As, r.ID); err == nil && !r.Stopped() {
			op := &child.Operation
			op.Held, op.Force, op.RetainExceptOnCreate = undoesCreation(r.Stack, r.Row), r.Stack.Operation.Force, r.Stack.Operation.RetainExceptOnCreate
			r.Check(store.Stacks.Put(r.As.Tx, child))
		}
	})
	if r.Exists() {
		awaitChild(r, nil)
	}
}

// cleaningChild returns the nested stack of a resource if it still has to clean up after this operation, or nil.
func (p *pass) cleaningChild(row *model.StackResource) *model.Stack {
	if row.Type != stackType || !row.Current() {
		return nil
	}
	if child := store.Stacks.Get(p.tx, row.Physical); child != nil && child.Status == p.stack.Status {
		return new(*child)
	}
	return nil
}

// release lets a nested stack delete what it no longer needs.
func (p *pass) release(row *model.StackResource) {
	child := p.cleaningChild(row)
	p.waiting = cmp.Or(p.waiting, row.Logical+": the nested stack is cleaning up")
	if !held(child) {
		return
	}
	child.Operation.Held = false
	root, err := p.env.ActFor(p.ctx, p.tx, child.Owned, model.Delegation{}, child.ID) // it only begins the job
	if err == nil {
		err = p.ensureJob(root, child)
	}
	if err == nil {
		err = store.Stacks.Put(p.tx, child)
	}
	p.wrote(err)
}

// checkNesting refuses a user's operation on a nested stack while a stack above it is unfinished.
func checkNesting(c *action.Call, stack *model.Stack) error {
	for above := store.Stacks.Get(c, stack.Parent); above != nil && parentOf(c) == nil; above = store.Stacks.Get(c, above.Parent) {
		if above.Status.Busy() || above.Status == model.StackUpdateFailed || above.Status == model.StackRevertFailed {
			return invalid("The stack %s is nested in %s, which is in %s. Operate on the root stack.", stack.Name, above.Name, above.Status)
		}
	}
	return nil
}
