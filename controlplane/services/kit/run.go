package kit

import (
	"fmt"
	"net/url"
	"strings"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
)

// Check returns an error unless the caller may make a request, such as "ec2:StopInstances". It runs nothing.
func (e *Env) Check(c *action.Call, name string, in wire.Input) error {
	_, err := e.authorize(c, name, in)
	return err
}

// Action returns a registered action, such as "ec2:RunInstances".
func (e *Env) Action(name string) (*wire.Action[*action.Call], error) {
	service, name, _ := strings.Cut(name, ":")
	of := e.Registry.Service(service)
	if of == nil {
		return nil, fmt.Errorf("kit: the service %s is not installed", service)
	}
	return e.Registry.Find(of, name)
}

func (e *Env) authorize(c *action.Call, name string, in wire.Input) (*wire.Action[*action.Call], error) {
	a, err := e.Action(name)
	if err != nil {
		return nil, err
	}
	return a, e.Access.Authorize(c, wire.Access{
		Action: a.Of.Action(a.Name), ResourcePolicies: e.Registry.HasPolicies(a.Of),
		Resources: func() []wire.Resource { return e.Registry.Resources(a, c, in) },
	})
}

// Run authorizes and runs an action, such as "ec2:RunInstances", in the call's transaction. Services call each other through
// it. c is the client's call, or one from ActFor. An action that fails has no effect, so the transaction can continue. The
// audit trail and EventBridge learn of each changing call.
//
// The request is not decoded, so it must be well-formed. For a user's values, or an action that has a part outside the
// transaction, use Prepare.
func (e *Env) Run(c *action.Call, name string, in wire.Input) (out wire.Output, err error) {
	a, err := e.Action(name)
	if err != nil {
		return nil, err
	}

	err = e.audited(c, a, in, func() (wire.Output, error) {
		if _, err := e.authorize(c, name, in); err != nil {
			return nil, err
		}
		inner := *c // the inner action must not overwrite the outer one's Made
		out, err = a.Call(&inner, in)
		return out, err
	})
	if err != nil {
		return nil, err
	}
	return out, nil
}

// RunAs calls work instead of an action's handler, and audits it under the action's name. It undoes the work if that fails.
// Unlike Run, it checks no permissions, budgets or quotas, so the caller must check those that apply.
func (e *Env) RunAs(c *action.Call, name string, in wire.Input, work func() (wire.Output, error)) error {
	a, err := e.Action(name)
	if err != nil {
		return err
	}
	return e.audited(c, a, in, work)
}

// Prepared is a request that is ready for its transaction.
type Prepared struct {
	name   string
	in     wire.Input
	result any
}

// Prepare decodes a request as if a client had sent it, authorizes it, and runs the part of its action that comes before the
// transaction. The call must be on a view.
func (e *Env) Prepare(c *action.Call, name string, form url.Values) (*Prepared, error) {
	a, err := e.Action(name)
	if err != nil {
		return nil, err
	}
	in, err := a.Decode(form)
	if err != nil {
		return nil, err
	}
	return e.PrepareDecoded(c, name, in)
}

// PrepareDecoded is Prepare for a request that is already decoded.
func (e *Env) PrepareDecoded(c *action.Call, name string, in wire.Input) (*Prepared, error) {
	a, err := e.Action(name)
	if err != nil {
		return nil, err
	}

	p := &Prepared{name: name, in: in}
	err = e.Check(c, name, in)
	if err == nil {
		p.result, err = a.Prepare(c.Within(c.Context), in)
	}
	if err != nil {
		if isAudited(c, a) {
			e.auditRefusal(c, describe(c, a, in), err)
		}
		return nil, err
	}
	return p, nil
}

// RunPrepared is Run for the result of Prepare.
func (e *Env) RunPrepared(c *action.Call, p *Prepared) (wire.Output, error) {
	prepared := *c
	prepared.Prepared = p.result
	return e.Run(&prepared, p.name, p.in)
}

// Do is Run for a caller that needs the typed answer.
func Do[Out any](e *Env, c *action.Call, name string, in wire.Input) (*Out, error) {
	out, err := e.Run(c, name, in)
	if err != nil {
		return nil, err
	}
	return out.(*Out), nil
}
