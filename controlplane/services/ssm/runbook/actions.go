package runbook

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

// kind is an action of steps. start runs once, and check until it no longer returns errWait. Either may be nil.
type kind struct {
	required, optional string // the names of the inputs
	outputs            string // the names of the outputs that every such step has
	start, check       func(*Turn, *Step) error
	timeout            time.Duration // zero is an hour
}

// anyInput says that the other inputs are the members of a request.
const anyInput = "*"

const (
	propertyInputs = "Service Api PropertySelector DesiredValues"
	week           = 7 * 24 * time.Hour
)

var actions = map[string]kind{
	"aws:executeAwsApi":              {required: "Service Api", optional: anyInput, start: executeAPI},
	"aws:assertAwsResourceProperty":  {required: propertyInputs, optional: anyInput, check: checkProperty},
	"aws:waitForAwsResourceProperty": {required: propertyInputs, optional: anyInput, check: checkProperty},

	"aws:runCommand": {
		required: "DocumentName", start: sendCommand, check: checkCommand, timeout: week,
		optional: "InstanceIds Targets Parameters Comment DocumentVersion DocumentHash DocumentHashType TimeoutSeconds MaxConcurrency " +
			"MaxErrors CloudWatchOutputConfig",
		outputs: "CommandId Status Output ResponseCode",
	},
	"aws:changeInstanceState": {required: "InstanceIds DesiredState", optional: "CheckStateOnly Force", start: changeState, check: checkState},
	"aws:createImage": {
		required: "InstanceId ImageName", optional: "ImageDescription NoReboot BlockDeviceMappings", outputs: "ImageId ImageState",
		start: createImage, check: checkImage, timeout: week,
	},

	"mica:closePorts": {required: "GroupId Ports Sources", start: closePorts, check: checkPorts},

	"aws:branch": {required: "Choices", optional: "Default", outputs: "NextStep", check: branch},
	"aws:sleep":  {optional: "Duration Timestamp", check: sleep, timeout: week},
	"aws:approve": {
		required: "Approvers", optional: "NotificationArn Message MinRequiredApprovals", outputs: "ApprovalStatus ApproverDecisions",
		start: askApproval, check: checkApproval, timeout: week,
	},
}

// serviceNames has the registry's names of the services that boto3 calls differently.
var serviceNames = map[string]string{"elbv2": "elasticloadbalancing", "efs": "elasticfilesystem", "resourcegroupstaggingapi": "tagging"}

// apiCall returns the action and the request that a step's inputs name.
func apiCall(step *Step) (string, value.Map) {
	service, members := strings.ReplaceAll(strings.ToLower(step.Inputs.Text("Service")), "-", ""), step.Inputs.Clone()
	for name := range strings.FieldsSeq(propertyInputs) {
		delete(members, name)
	}
	return cmp.Or(serviceNames[service], service) + ":" + step.Inputs.Text("Api"), members
}

func executeAPI(t *Turn, step *Step) error {
	name, members := apiCall(step)
	if err := checkStoredReferences(t, name, members); err != nil {
		return err
	}

	return t.call(name, members, func(response value.Map) {
		for _, o := range t.source().Outputs {
			found, _ := selectPath(response, o.Selector) // Check has parsed it
			if strings.HasSuffix(o.Type, "List") {
				step.Outputs[o.Name] = append([]any{}, slices.Concat(kit.Map(found, items)...)...)
			} else if len(found) > 0 {
				step.Outputs[o.Name] = found[0]
			}
		}
	})
}

// checkStoredReferences refuses to save {{ssm:NAME}} where it would be resolved later, as in an association. The runbook's own
// references have been replaced, so this one comes from a parameter or an output.
func checkStoredReferences(t *Turn, name string, members value.Map) error {
	a, err := t.Env.Action(name)
	if err != nil {
		return nil // the call reports it
	}

	service, _, _ := strings.Cut(name, ":")
	takesData := slices.Contains([]string{"SendCommand", "StartSession", "PutParameter"}, a.Name)
	if !a.Mutates || takesData || (service != "ssm" && service != "config") {
		return nil
	}

	value.Walk(members, func(text string) string {
		if storeReference.MatchString(text) {
			err = fmt.Errorf("a parameter or an output contains {{ssm:...}}, which %s would save as a reference", name)
		}
		return text
	})
	return err
}

func checkProperty(t *Turn, step *Step) error {
	waits := step.Action == "aws:waitForAwsResourceProperty"
	response, err := t.read(apiCall(step))
	if err != nil && !(waits && provider.IsMissing(err)) {
		return err
	}
	selector, desired := step.Inputs.Text("PropertySelector"), Texts(step.Inputs["DesiredValues"])
	found, err := selectPath(response, selector)
	if err != nil {
		return err
	}

	differs := func(v any) bool {
		_, isBool := v.(bool) // runbooks write booleans as Python does
		return !slices.ContainsFunc(desired, func(want string) bool {
			return want == value.Text(v) || (isBool && strings.EqualFold(want, value.Text(v)))
		})
	}
	switch {
	case len(found) > 0 && !slices.ContainsFunc(found, differs):
		return nil
	case waits:
		return fmt.Errorf("%w: %s does not have a desired value", errWait, selector)
	}
	return fmt.Errorf("%s does not have a desired value", selector) // the value may be secret
}

func sendCommand(t *Turn, step *Step) error {
	return t.call("ssm:SendCommand", step.Inputs, func(response value.Map) { step.Outputs["CommandId"] = response.Get("Command.CommandId") })
}

// Command returns the ID of the command that a step has sent, or "".
func (s *Step) Command() string {
	if s.Action != "aws:runCommand" {
		return ""
	}
	return s.Outputs.Text("CommandId")
}

func checkCommand(t *Turn, step *Step) error {
	id := value.Map{"CommandId": step.Command()}
	if row := store.Commands.Get(t.as, step.Command()); row != nil && row.Ended.IsZero() {
		return errWait
	}
	listed, err := t.read("ssm:ListCommands", id)
	if err != nil {
		return err
	}
	step.Outputs["Status"] = listed.Get("Commands.0.Status")

	if listed.Int("Commands.0.TargetCount", 0) == 1 {
		// Without this permission, only a step that uses the output fails.
		only, _ := t.read("ssm:ListCommandInvocations", id.With(value.Map{"Details": true}))
		maps.Copy(step.Outputs, only.Map("CommandInvocations.0.CommandPlugins.0").Pick("Output", "ResponseCode"))
	}
	if details := listed.Text("Commands.0.StatusDetails"); details != Success {
		return fmt.Errorf("the command %s has ended with the status %s", step.Command(), details)
	}
	return nil
}

var stateActions = map[string]string{"running": "ec2:StartInstances", "stopped": "ec2:StopInstances", "terminated": "ec2:TerminateInstances"}

func changeState(t *Turn, step *Step) error {
	if err := resolveFlags(step.Inputs, "CheckStateOnly", "Force"); err != nil {
		return err
	}

	name, members := stateActions[step.Inputs.Text("DesiredState")], step.Inputs.Pick("InstanceIds")
	switch {
	case name == "":
		return errors.New("the input DesiredState must be running, stopped or terminated")
	case len(items(members["InstanceIds"])) == 0:
		return errors.New("the input InstanceIds is empty")
	case step.Inputs.Bool("CheckStateOnly"):
		name = "ec2:DescribeInstanceStatus"
	case name == stateActions["stopped"]:
		members = step.Inputs.Pick("InstanceIds", "Force")
	}
	return t.call(name, members, nil)
}

// checkState needs no further permission, because changeState's call has shown the states of the same instances.
func checkState(t *Turn, step *Step) error {
	want := step.Inputs.Text("DesiredState")
	for _, id := range Texts(step.Inputs["InstanceIds"]) {
		state, i, node := "terminated", store.Instances.Get(t.as, id), store.ManagedNodes.Get(t.as, id)
		if i != nil && i.Owned == t.as.Owner() {
			state = lifecycle.State(t.as, i).Name
		}

		switch {
		case state != want && (state == "terminated" || (state == "stopped" && !step.Inputs.Bool("CheckStateOnly"))):
			return fmt.Errorf("%s is %s", id, state)
		case state != want:
			return fmt.Errorf("%w: %s is %s", errWait, id, state)
		case want == "running" && node != nil && !node.LastPing.IsZero() && node.Epoch == i.Epoch-1:
			// An instance is running as soon as QEMU is. This guest has answered in its last boot, so it can say when it is up.
			return fmt.Errorf("%w: the guest of %s does not answer", errWait, id)
		}
	}
	return nil
}

// resolveFlags replaces words such as yes with booleans. It refuses other values, which must not count as false.
func resolveFlags(inputs value.Map, names ...string) error {
	for _, name := range names {
		on, err := inputs.Flag(name)
		if err != nil {
			return fmt.Errorf("the input %w", err)
		}
		if inputs.Has(name) {
			inputs[name] = on
		}
	}
	return nil
}

func createImage(t *Turn, step *Step) error {
	if err := resolveFlags(step.Inputs, "NoReboot"); err != nil {
		return err
	}

	members := step.Inputs.Clone()
	members.Move("ImageName", "Name")
	members.Move("ImageDescription", "Description")
	return t.call("ec2:CreateImage", members, func(response value.Map) { step.Outputs["ImageId"] = response.Get("ImageId") })
}

func checkImage(t *Turn, step *Step) error {
	id := step.Outputs.Text("ImageId")
	state := cmp.Or(ptr.Val(store.Images.Get(t.as, id)).State, "deregistered")
	step.Outputs["ImageState"] = state
	switch state {
	case "pending":
		return errWait
	case "available":
		return nil
	}
	return fmt.Errorf("the image %s has the state %s", id, state)
}

func branch(_ *Turn, step *Step) error {
	step.Outputs["NextStep"] = step.Inputs.Text("Default")
	for _, choice := range step.Inputs.Maps("Choices") {
		if ok, err := holds(choice); ok || err != nil {
			step.Outputs["NextStep"] = choice.Text("NextStep")
			return err
		}
	}
	return nil
}

var isoDuration = regexp.MustCompile(`^P(?:(\d{1,3})D)?(?:T(?:(\d{1,4})H)?(?:(\d{1,6})M)?(?:(\d{1,7})S)?)?$`)

func sleep(t *Turn, step *Step) error {
	until, err := time.Parse(time.RFC3339, step.Inputs.Text("Timestamp"))
	if parts := isoDuration.FindStringSubmatch(step.Inputs.Text("Duration")); parts != nil {
		until, err = step.Started, nil
		for n, unit := range []time.Duration{24 * time.Hour, time.Hour, time.Minute, time.Second} {
			amount, _ := strconv.Atoi(parts[n+1])
			until = until.Add(time.Duration(amount) * unit)
		}
	}

	switch {
	case err != nil || len(step.Inputs) != 1:
		return fmt.Errorf("specify either a Duration such as PT10M, or a Timestamp such as 2027-01-31T12:00:00Z, instead of %.200s", value.JSON(step.Inputs))
	case t.as.Now().Before(until):
		return errWait
	}
	return nil
}

func askApproval(t *Turn, step *Step) error {
	if n := step.Inputs.Int("MinRequiredApprovals", 1); n < 1 || n > len(items(step.Inputs["Approvers"])) {
		return errors.New("the input MinRequiredApprovals must be from 1 to the number of Approvers")
	}
	step.Status = Waiting
	if step.Inputs.Text("NotificationArn") == "" {
		return nil
	}
	return t.call("sns:Publish", value.Map{
		"TopicArn": step.Inputs["NotificationArn"], "Subject": "An automation needs approval",
		"Message": fmt.Sprintf("%s\n\nTo approve the step %s, run:\naws ssm send-automation-signal --region %s --automation-execution-id %s "+
			"--signal-type Approve\n", step.Inputs.Text("Message"), step.Name, t.as.Region, t.Execution),
	}, nil)
}

// Decide records the decision of an approver, who has the given ARN and other names. An approver counts once.
func (s *Step) Decide(decision, comment, approver string, names ...string) error {
	listed := func(name string) bool { return name != "" && (name == approver || slices.Contains(names, name)) }
	if !slices.ContainsFunc(Texts(s.Inputs["Approvers"]), listed) {
		return fmt.Errorf("%s is not among the approvers of the step %s", approver, s.Name)
	}
	if slices.Contains(s.Outputs.Texts("ApproverDecisions.*.Approver"), approver) {
		return fmt.Errorf("%s has already decided", approver)
	}

	entry := value.Map{"Approver": approver, "Decision": decision, "Comment": comment}
	s.Outputs = value.Map{"ApproverDecisions": append(s.Outputs.List("ApproverDecisions"), entry)}
	return nil
}

func checkApproval(_ *Turn, step *Step) error {
	switch decisions := step.Outputs.Texts("ApproverDecisions.*.Decision"); {
	case slices.Contains(decisions, "Reject"):
		step.Outputs["ApprovalStatus"] = "Rejected"
		return errors.New("an approver has rejected it")
	case len(decisions) < step.Inputs.Int("MinRequiredApprovals", 1):
		return errWait
	}
	step.Outputs["ApprovalStatus"] = "Approved"
	return nil
}
