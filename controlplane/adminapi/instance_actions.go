package adminapi

// This file lets the operator start, stop, reboot and terminate an instance of any account. Each route runs EC2's own action in
// that account, so its checks and the account's quotas apply.

import (
	"net/http"
	"strings"
	"unicode"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// InstanceAction is the body of those routes. Only a stop uses Force and IgnoreProtection.
type InstanceAction struct {
	// Reason is shown to the instance's owner after a stop or a termination.
	Reason string `json:"reason,omitempty"`
	// Force turns the guest off without a shutdown.
	Force bool `json:"force,omitempty"`
	// IgnoreProtection stops an instance that has stop protection. Termination protection always holds.
	IgnoreProtection bool `json:"ignore_protection,omitempty"`
}

const maxActionReason = 200

func (a *API) registerInstanceActions(handle func(pattern string, h http.HandlerFunc)) {
	handle("POST /v1/instances/{id}/start", a.onInstance("StartAccountInstance", a.startInstance))
	handle("POST /v1/instances/{id}/stop", a.onInstance("StopAccountInstance", a.stopInstance))
	handle("POST /v1/instances/{id}/reboot", a.onInstance("RebootAccountInstance", a.rebootInstance))
	handle("POST /v1/instances/{id}/terminate", a.onInstance("TerminateAccountInstance", a.terminateInstance))
}

// onInstance returns a handler that changes one instance, and answers with its InstanceView.
func (a *API) onInstance(name string, change func(*action.Call, *model.Instance, InstanceAction) error) http.HandlerFunc {
	return withBody(func(r *http.Request, in InstanceAction) (any, error) {
		if len(in.Reason) > maxActionReason || strings.ContainsFunc(in.Reason, unicode.IsControl) {
			return nil, apierr.New("InvalidParameterValue", "the reason must be one line of at most %d bytes", maxActionReason)
		}

		var out InstanceView
		err := a.DB.Update(r.Context(), store.Meta{Action: name, Actor: "operator"}, func(tx *store.Tx) error {
			i, err := find(tx, r.PathValue("id"))
			if err != nil {
				return err
			}
			c, err := a.Services.ActFor(r.Context(), tx, i.Owned, model.Delegation{}, "operator")
			if err != nil {
				return err
			}
			if err := change(c, i, in); err != nil {
				return err
			}

			out = a.view(tx, store.Instances.Get(tx, i.ID))
			return nil
		})
		return out, err
	})
}

func (a *API) startInstance(c *action.Call, i *model.Instance, _ InstanceAction) error {
	_, err := a.Services.Run(c, "ec2:StartInstances", &gen.StartInstancesRequest{InstanceIds: []string{i.ID}})
	return err
}

func (a *API) rebootInstance(c *action.Call, i *model.Instance, _ InstanceAction) error {
	_, err := a.Services.Run(c, "ec2:RebootInstances", &gen.RebootInstancesRequest{InstanceIds: []string{i.ID}})
	return err
}

func (a *API) stopInstance(c *action.Call, i *model.Instance, in InstanceAction) error {
	// Without this, any account could keep a guest running against the operator's will. The owner's setting is put back below.
	if in.IgnoreProtection {
		unprotected := *i
		unprotected.NoAPIStop = false
		if err := store.Instances.Put(c.Tx, &unprotected); err != nil {
			return err
		}
	}

	request := &gen.StopInstancesRequest{InstanceIds: []string{i.ID}, Force: &in.Force}
	if err := a.runEvenIfSuspended(c, "ec2:StopInstances", request); err != nil {
		return err
	}

	next := *store.Instances.Get(c.Tx, i.ID)
	next.NoAPIStop = i.NoAPIStop
	if i.Effective() == model.WantRunning {
		// With this code, neither a Spot request nor a fault experiment starts the instance again.
		attributeToOperator(&next, model.CodeAccountStopped, "The operator stopped the instance", in.Reason)
	}
	return store.Instances.Put(c.Tx, &next)
}

func (a *API) terminateInstance(c *action.Call, i *model.Instance, in InstanceAction) error {
	err := a.runEvenIfSuspended(c, "ec2:TerminateInstances", &gen.TerminateInstancesRequest{InstanceIds: []string{i.ID}})
	if err != nil || i.Effective() == model.WantTerminated {
		return err
	}

	next := *store.Instances.Get(c.Tx, i.ID)
	attributeToOperator(&next, "Server.OperatorTerminated", "The operator terminated the instance", in.Reason)
	return store.Instances.Put(c.Tx, &next)
}

// runEvenIfSuspended runs an action without the authorization, which refuses every call in a suspended account. The action's own
// checks still apply, and the account's audit trail records it.
func (a *API) runEvenIfSuspended(c *action.Call, name string, in wire.Input) error {
	handler, err := a.Services.Action(name)
	if err != nil {
		return err
	}
	return a.Services.RunAs(c, name, in, func() (wire.Output, error) { return handler.Call(c, in) })
}

// attributeToOperator replaces the state reason of EC2's action, which says that a user has asked for the change.
func attributeToOperator(i *model.Instance, code, message, reason string) {
	if reason != "" {
		message += ": " + reason
	}
	i.Reason = model.ReasonFor(code, message)
	i.Transition = strings.Replace(i.Transition, "User", "Service", 1)
}
