package nodes

import (
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/ssm/guest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/base/ptr"
)

const timeFormat = "2006-01-02T15:04:05.000Z"

func commandOf(r store.Reader, cmd *model.Command) *ssm.Command {
	status, details := commandStatus(r, cmd)
	total := targetCount(r, cmd)
	return &ssm.Command{
		CommandId: &cmd.ID, DocumentName: &cmd.Document, DocumentVersion: &cmd.DocumentVersion, Comment: &cmd.Comment,
		Parameters: parametersOf(cmd.RunRequest), InstanceIds: append([]string{}, cmd.InstanceIDs...), Targets: targetList(cmd.Targets),
		RequestedDateTime: &cmd.Requested, ExpiresAfter: &cmd.Expires, TimeoutSeconds: new(int64(cmd.Delivery.Seconds())),
		Status: &status, StatusDetails: &details, MaxConcurrency: optional(cmd.MaxConcurrency), MaxErrors: optional(cmd.MaxErrors),
		TargetCount: new(int64(total)), CompletedCount: new(int64(total - count(r, cmd, model.RunPending, model.RunInProgress))),
		ErrorCount: new(int64(count(r, cmd, failures...))), DeliveryTimedOutCount: new(int64(count(r, cmd, model.RunDeliveryTimedOut))),
		CloudWatchOutputConfig: logConfig(cmd),
	}
}

func logConfig(cmd *model.Command) *ssm.CloudWatchOutputConfig {
	return &ssm.CloudWatchOutputConfig{CloudWatchLogGroupName: &cmd.LogGroup, CloudWatchOutputEnabled: new(cmd.LogGroup != "")}
}

// invocationStatus returns an invocation's Status and StatusDetails.
func invocationStatus(inv *model.Invocation) (status, details string) {
	switch first := inv.Steps[0]; {
	case inv.Status != model.RunInProgress:
	case inv.Cancel:
		return "Cancelling", "Cancelling"
	case first.Status == model.RunPending && first.Note != "":
		return "Delayed", "Delayed"
	}
	return shortStatus(inv.Status), string(inv.Status)
}

func getCommandInvocation(c *action.Call, in *ssm.GetCommandInvocationRequest) (*ssm.GetCommandInvocationResult, error) {
	inv := store.Invocations.Get(c, store.Key(*in.CommandId, *in.InstanceId))
	if inv == nil || inv.Owned != c.Owner() {
		return nil, apierr.New("InvocationDoesNotExist", "The command %s was not sent to %s.", *in.CommandId, apierr.Clip(*in.InstanceId))
	}
	// Without PluginName, the status is the whole invocation's, so that waiters work for documents with several steps.
	status, details := invocationStatus(inv)
	at := slices.IndexFunc(inv.Steps, func(r model.StepResult) bool { return r.Status != model.RunSuccess })
	if in.PluginName != nil {
		if at = slices.IndexFunc(inv.Steps, func(r model.StepResult) bool { return r.Name == *in.PluginName }); at < 0 {
			return nil, apierr.New("InvalidPluginName", "The command has no step %s.", apierr.Clip(*in.PluginName))
		}
		status, details = shortStatus(inv.Steps[at].Status), string(inv.Steps[at].Status)
	} else if at < 0 {
		at = inv.Current
	}
	cmd, step := store.Commands.Get(c, inv.Command), inv.Steps[at]
	stdout, stderr := outputOf(c, inv, step)
	var started, ended, elapsed string
	if !step.Started.IsZero() {
		started = step.Started.UTC().Format(timeFormat)
		if !step.Ended.IsZero() {
			ended, elapsed = step.Ended.UTC().Format(timeFormat), fmt.Sprintf("PT%.3fS", step.Ended.Sub(step.Started).Seconds())
		}
	}
	return &ssm.GetCommandInvocationResult{
		CommandId: &cmd.ID, InstanceId: &inv.Instance, Comment: &cmd.Comment, DocumentName: &cmd.Document, DocumentVersion: &cmd.DocumentVersion,
		PluginName: &step.Name, ResponseCode: new(int64(step.Code)), Status: &status, StatusDetails: &details,
		ExecutionStartDateTime: &started, ExecutionEndDateTime: &ended, ExecutionElapsedTime: &elapsed,
		StandardOutputContent: &stdout, StandardErrorContent: &stderr, StandardOutputUrl: new(""), StandardErrorUrl: new(""),
		CloudWatchOutputConfig: logConfig(cmd),
	}, nil
}

// listed is a row of ListCommands, or of ListCommandInvocations if it has an invocation.
type listed struct {
	cmd *model.Command
	inv *model.Invocation
}

func commandKey(cmd *model.Command) string { return store.NewestFirst(cmd.Requested, cmd.ID) }

func (l listed) key() string { return commandKey(l.cmd) + ptr.Val(l.inv).Instance }

// commands returns the caller's commands, newest first, or only the command with an ID.
func commands(c *action.Call, id *string) iter.Seq[*model.Command] {
	if id == nil {
		return store.CommandsByNewest.Prefix(c, store.Key(c.Account, c.Region, ""))
	}
	return func(yield func(*model.Command) bool) {
		if cmd, err := findCommand(c, *id); err == nil {
			yield(cmd)
		}
	}
}

func commandFilter(filters []*ssm.CommandFilter, status func(listed) (string, string)) *filter[listed] {
	f := &filter[listed]{fields: map[string]func(listed) string{
		"DocumentName": func(l listed) string { return l.cmd.Document },
		"ExecutionStage": func(l listed) string {
			if l.cmd.Ended.IsZero() {
				return "Executing"
			}
			return "Complete"
		},
	}}
	for _, x := range filters {
		switch *x.Key {
		case "InvokedAfter", "InvokedBefore":
			f.addTime(func(l listed) time.Time { return l.cmd.Requested }, timeOrder[*x.Key], *x.Value)
		case "Status":
			f.tests = append(f.tests, func(l listed) bool {
				short, details := status(l)
				return *x.Value == short || *x.Value == details
			})
		default:
			f.add(*x.Key, "", *x.Value)
		}
	}
	return f
}

func listCommands(c *action.Call, in *ssm.ListCommandsRequest) (*ssm.ListCommandsResult, error) {
	all := func(yield func(listed) bool) {
		for cmd := range commands(c, in.CommandId) {
			if (in.InstanceId == nil || store.Invocations.Get(c, store.Key(cmd.ID, *in.InstanceId)) != nil) && !yield(listed{cmd: cmd}) {
				return
			}
		}
	}
	f := commandFilter(in.Filters, func(l listed) (string, string) { return commandStatus(c, l.cmd) })
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[listed]{Name: "ListCommands", Rows: all, Key: listed.key})
	return &ssm.ListCommandsResult{NextToken: next, Commands: kit.Map(rows, func(l listed) *ssm.Command { return commandOf(c, l.cmd) })}, err
}

func listCommandInvocations(c *action.Call, in *ssm.ListCommandInvocationsRequest) (*ssm.ListCommandInvocationsResult, error) {
	all := func(yield func(listed) bool) {
		for cmd := range commands(c, in.CommandId) {
			for inv := range invocations(c, cmd.ID) {
				if ptr.Or(in.InstanceId, inv.Instance) == inv.Instance && !yield(listed{cmd, inv}) {
					return
				}
			}
		}
	}
	f := commandFilter(in.Filters, func(l listed) (string, string) { return invocationStatus(l.inv) })
	rows, next, err := f.page(c, in.MaxResults, in.NextToken, kit.Listing[listed]{Name: "ListCommandInvocations", Rows: all, Key: listed.key})
	return &ssm.ListCommandInvocationsResult{NextToken: next, CommandInvocations: kit.Map(rows, func(l listed) *ssm.CommandInvocation {
		status, details := invocationStatus(l.inv)
		out := &ssm.CommandInvocation{
			CommandId: &l.cmd.ID, InstanceId: &l.inv.Instance, InstanceName: new(ptr.Val(ownNode(c, l.inv.Instance)).ComputerName),
			Comment: &l.cmd.Comment, DocumentName: &l.cmd.Document, DocumentVersion: &l.cmd.DocumentVersion, RequestedDateTime: &l.cmd.Requested,
			Status: &status, StatusDetails: &details, CloudWatchOutputConfig: logConfig(l.cmd), CommandPlugins: []*ssm.CommandPlugin{},
		}
		if ptr.Val(in.Details) {
			out.CommandPlugins = kit.Map(l.inv.Steps, func(step model.StepResult) *ssm.CommandPlugin { return pluginOf(c, l.inv, step) })
		}
		return out
	})}, err
}

func pluginOf(r store.Reader, inv *model.Invocation, step model.StepResult) *ssm.CommandPlugin {
	output, stderr := outputOf(r, inv, step)
	if stderr != "" {
		output += "\n----------ERROR-------\n" + stderr
	}
	return &ssm.CommandPlugin{
		Name: &step.Name, Status: new(shortStatus(step.Status)), StatusDetails: new(string(step.Status)), ResponseCode: new(int64(step.Code)),
		ResponseStartDateTime: optional(step.Started), ResponseFinishDateTime: optional(step.Ended), Output: new(guest.Clip(output, maxSummary)),
	}
}
