package nodes

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/ptr"
)

const (
	defaultDelivery = 3600 // seconds
	maxTargets      = 1000
)

func (s *service) sendCommand(c *action.Call, in *ssm.SendCommandRequest) (*ssm.SendCommandResult, error) {
	cmd := &model.Command{
		Comment: ptr.Val(in.Comment), Delivery: time.Duration(ptr.Or(in.TimeoutSeconds, defaultDelivery)) * time.Second,
		RunRequest: model.RunRequest{
			Document: documentName(c, *in.DocumentName), DocumentVersion: ptr.Or(in.DocumentVersion, "$DEFAULT"), Parameters: kit.Pack(in.Parameters),
			InstanceIDs: in.InstanceIds, Targets: targetsOf(in.Targets),
			MaxConcurrency: ptr.Or(in.MaxConcurrency, "50"), MaxErrors: ptr.Or(in.MaxErrors, "0"),
		},
	}
	if to := in.CloudWatchOutputConfig; to != nil && ptr.Val(to.CloudWatchOutputEnabled) {
		cmd.LogGroup = ptr.Or(to.CloudWatchLogGroupName, "/aws/ssm/"+cmd.Document)
	}
	steps, err := s.planWith(c, cmd.RunRequest, givenBy(c, parametersOf(cmd.RunRequest)), ptr.Val(in.DocumentHash))
	if err != nil {
		return nil, err
	}
	// The targets may select other instances now than when the request was authorized.
	if err := s.require(c, "ssm:SendCommand", runResources(c, cmd.RunRequest)...); err != nil {
		return nil, err
	}
	for _, id := range named(cmd.RunRequest) {
		_, err := s.reachable(c, c.Tx, ownInstance(c, c.Owner(), id))
		if ptr.Val(ownNode(c, id)).LastPing.IsZero() { // a guest that has answered before gets time to come back
			err = s.online(c, id)
		}
		if err != nil {
			return nil, apierr.New("InvalidInstanceId", "Cannot run commands on %s: %v.", id, err)
		}
	}
	if err := s.createCommand(c, cmd, steps, selected(c, c.Owner(), cmd.RunRequest)); err != nil {
		return nil, err
	}
	out := &ssm.SendCommandResult{Command: commandOf(c, cmd)}
	return out, advance(c.Tx, cmd)
}

// givenBy returns the parameters of a request. Only a user can write {{ssm:NAME}} in them. A service that sends the request,
// such as a runbook or Image Builder, has filled in its own template already, and so passes data.
func givenBy(c *action.Call, values map[string][]string) document.Given {
	return document.Given{Values: values, Literal: c.Actor != c.Identity.ARN()}
}

// plan checks a request that a user has saved, and returns its steps. hash is the document's expected SHA-256, or empty.
func (s *service) plan(c *action.Call, run model.RunRequest, hash string) ([]document.Step, error) {
	return s.planWith(c, run, document.Given{Values: parametersOf(run)}, hash)
}

func (s *service) planWith(c *action.Call, run model.RunRequest, given document.Given, hash string) ([]document.Step, error) {
	if err := checkRun(run); err != nil {
		return nil, err
	}
	d, err := loadDocument(c, run.Document, run.DocumentVersion, "")
	switch {
	case err != nil:
		return nil, err
	case d.Type != document.TypeCommand:
		return nil, apierr.New("InvalidDocument", "%s is not a Command document.", d.Name)
	case hash != "" && !strings.EqualFold(hash, d.hash()):
		return nil, apierr.New("InvalidDocument", "The document %s does not match DocumentHash.", d.Name)
	case store.Closed(run.Parameters):
		return nil, errSealed
	}
	if err := s.useDocument(c, d, run.DocumentVersion); err != nil {
		return nil, err
	}
	steps, err := d.parsed.Steps(given, s.lookup(c))
	return steps, parameterError(err)
}

func parametersOf(run model.RunRequest) (values map[string][]string) {
	if json.Unmarshal([]byte(run.Parameters), &values) != nil || values == nil {
		return map[string][]string{}
	}
	return values
}

// lookup reads the Parameter Store with the caller's permissions.
func (s *service) lookup(c *action.Call) document.Lookup {
	return func(name string) (string, error) {
		out, err := kit.Do[ssm.GetParametersResult](s.env, c, "ssm:GetParameters", &ssm.GetParametersRequest{Names: []string{name}})
		switch {
		case err != nil:
			return "", err
		case len(out.Parameters) == 0:
			return "", fmt.Errorf("the Parameter Store has no parameter %s", apierr.Clip(name))
		case *out.Parameters[0].Type == ssm.ParameterTypeSecureString:
			return "", fmt.Errorf("%s is a SecureString; read it in the guest, with the instance's role", name)
		}
		return *out.Parameters[0].Value, nil
	}
}

func parameterError(err error) error {
	if _, coded := errors.AsType[*apierr.Error](err); err == nil || coded {
		return err
	}
	return apierr.New("InvalidParameters", "The parameters are not valid: %.1200s.", err.Error())
}

// createCommand stores a command with a pending invocation for each instance. Call advance to start them.
func (s *service) createCommand(c *action.Call, cmd *model.Command, steps []document.Step, instances []string) error {
	if len(instances) > maxTargets {
		return invalid("The targets select %d instances. A command can have at most %d.", len(instances), maxTargets)
	}
	if err := kit.CheckQuota(c, s.limits, &quotaCommands, store.CommandsByEnded.Count(c, unfinished(c.Owner()))); err != nil {
		return err
	}
	cmd.ID, cmd.Owned, cmd.Steps = ids.UUID(), c.Owner(), kit.Pack(steps)
	cmd.Requested, cmd.Expires = c.Now(), c.Now().Add(cmd.Delivery)
	var results []model.StepResult
	for _, step := range steps {
		cmd.Expires = cmd.Expires.Add(step.Timeout)
		results = append(results, model.StepResult{Name: step.Name, Status: model.RunPending, Code: -1})
	}
	for _, id := range instances {
		inv := &model.Invocation{ID: store.Key(cmd.ID, id), Owned: cmd.Owned, Command: cmd.ID, Instance: id, Status: model.RunPending, Steps: results}
		if err := putInvocation(c.Tx, cmd, inv); err != nil {
			return err
		}
	}
	return errors.Join(store.Commands.Put(c.Tx, cmd), commandHistory.Prune(c.Tx, cmd.Owned))
}

func findCommand(c *action.Call, id string) (*model.Command, error) {
	if cmd := store.Commands.Get(c, id); cmd != nil && cmd.Owned == c.Owner() {
		return cmd, nil
	}
	return nil, apierr.New("InvalidCommandId", "The command %s does not exist.", apierr.Clip(id))
}

func cancelCommand(c *action.Call, in *ssm.CancelCommandRequest) (*ssm.CancelCommandResult, error) {
	cmd, err := findCommand(c, *in.CommandId)
	if err != nil {
		return nil, err
	}
	for _, id := range in.InstanceIds {
		if store.Invocations.Get(c, store.Key(cmd.ID, id)) == nil {
			return nil, apierr.New("InvalidInstanceId", "The command %s was not sent to %s.", cmd.ID, apierr.Clip(id))
		}
	}
	return nil, cancelInvocations(c.Tx, cmd, in.InstanceIds)
}

// cancelInvocations cancels a command on some instances, or on all if none is given. The command may be nil.
func cancelInvocations(tx *store.Tx, cmd *model.Command, instances []string) (err error) {
	if cmd == nil {
		return nil
	}
	for inv := range invocations(tx, cmd.ID) {
		switch {
		case len(instances) > 0 && !slices.Contains(instances, inv.Instance):
		case inv.Status == model.RunPending:
			err = putInvocation(tx, cmd, aborted(inv, model.RunCancelled, ""))
		case inv.Status == model.RunInProgress:
			next := *inv
			next.Cancel = true
			err = store.Invocations.Put(tx, &next)
		}
		if err != nil {
			return err
		}
	}
	return advance(tx, cmd)
}
