package stacktest

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/backup"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/ids"
)

func (c *Caller) launchWeb(n int) []string {
	return c.Do("ec2:RunInstances", Map{"ImageId": Image, "InstanceType": "t3.nano", "MinCount": n, "MaxCount": n,
		"TagSpecifications": Map{"ResourceType": "instance", "Tags": Map{"role": "web"}}}).Texts("Instances.*.InstanceId")
}

// automate starts a new runbook, and returns the request that names the execution.
func (c *Caller) automate(text string) Map {
	name := ids.UUID()
	c.Do("ssm:CreateDocument", Map{"Name": name, "DocumentType": "Automation", "DocumentFormat": "YAML", "Content": "schemaVersion: '0.3'\n" + text})
	return c.Do("ssm:StartAutomationExecution", Map{"DocumentName": name})
}

// wantAutomation waits until an execution has ended or needs approval.
func (c *Cloud) wantAutomation(id Map, status, failure string) (got Map) {
	c.t.Helper()
	c.Await("the automation", func() bool {
		got = c.Do("ssm:GetAutomationExecution", id).Map("AutomationExecution")
		return got.Has("ExecutionEndTime") || got.Text("AutomationExecutionStatus") == status
	})
	if got.Text("AutomationExecutionStatus") != status || !strings.Contains(got.Text("FailureMessage"), failure) {
		c.t.Errorf("want %s %q, got %s", status, failure, value.JSON(got))
	}
	return got
}

const bakeRunbook = `
parameters: {Type: {type: String, default: t3.nano}}
outputs: [image.ImageId]
mainSteps:
- name: launch
  action: aws:executeAwsApi
  inputs: {Service: ec2, Api: RunInstances, ImageId: ` + Image + `, InstanceType: "{{ Type }}", MinCount: 1, MaxCount: 1}
  outputs: [{Name: IDs, Selector: $.Instances..InstanceId, Type: StringList}, {Name: ID, Selector: "$.Instances[0].InstanceId", Type: String}]
- name: wait
  action: aws:waitForAwsResourceProperty
  inputs: {Service: ec2, Api: DescribeInstances, InstanceIds: ["{{ launch.IDs }}"], PropertySelector: $..State.Name, DesiredValues: [running]}
- name: choose
  action: aws:branch
  inputs:
    Choices:
    - {NextStep: wrong, Not: {Variable: "{{ launch.ID }}", StartsWith: i-}}
    - {NextStep: stop, And: [{Variable: "{{ Type }}", Contains: nano}, {Variable: 10, NumericGreater: 9}]}
- {name: wrong, action: "aws:sleep", inputs: {Duration: PT1S}, isEnd: true}
- {name: stop, action: "aws:changeInstanceState", inputs: {InstanceIds: "{{ launch.IDs }}", DesiredState: stopped}}
- {name: image, action: "aws:createImage", inputs: {InstanceId: "{{ launch.ID }}", ImageName: "base-{{ global:DATE }}"}}
`

func TestARunbookMakesEachCallOnceDespiteLostUpdates(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		var updates atomic.Int64
		c.SetHook(func(ctx context.Context, m store.Meta, change func(*store.Tx) error) error {
			switch {
			case m.Action != "ssm:RunAutomation":
				return c.DB.Update(ctx, m, change)
			case updates.Add(1)%2 == 0:
				return cmp.Or(c.DB.Update(ctx, m, change), store.ErrUnknownOutcome)
			}
			return c.DB.Update(ctx, m, func(tx *store.Tx) error { return cmp.Or(change(tx), store.ErrNotLeader) })
		})
		id := c.automate(bakeRunbook)
		for range 5 {
			c.Pass(time.Second)
			c.ReplaceLeader()
		}

		got := c.wantAutomation(id, "Success", "")
		images := c.Do("ec2:DescribeImages", Map{"Owners": "self"})
		if steps := strings.Join(got.Texts("StepExecutions.*.StepName"), " "); steps != "launch wait choose stop image" ||
			store.Instances.Len(c.DB.Stale()) != 1 || !value.Equal(images.Get("Images.*.ImageId"), got.Map("Outputs")["image.ImageId"]) {
			t.Errorf("got %s and %s", value.JSON(got), value.JSON(images))
		}
	})
}

func TestRunbookFailures(t *testing.T) {
	const (
		assert = `{name: a, action: "aws:assertAwsResourceProperty",
  inputs: {Service: ec2, Api: DescribeVpcs, PropertySelector: "$.Vpcs[0].IsDefault", DesiredValues: ["False"]}, `
		nap  = `{name: b, action: "aws:sleep", inputs: {Duration: PT2S}`
		call = `{name: a, action: "aws:executeAwsApi", inputs: {Service: ec2, Api: CreateVpc, CidrBlock: 10.0.0.0/16`
	)
	Run(t, func(t *testing.T, c *Cloud) {
		before, user := store.VPCs.Len(c.DB.Stale()), c.User("amy", AllowAll, Deny("ec2:CreateVpc"))
		for _, x := range []struct {
			steps, status, failure string
			ran                    int
		}{
			{assert + "maxAttempts: 3}, " + nap + "}", "Failed", "desired value", 3},
			{assert + "onFailure: Continue}, " + nap + "}", "Success", "", 2},
			{assert + "onFailure: 'step:b'}, " + nap + "}", "Failed", "The step a", 2},
			{nap + ", timeoutSeconds: 1}", "TimedOut", "", 1},
			{nap + ", nextStep: b}", "Failed", "limit of 200", 200},
			{call + "}}", "Failed", "user/amy is not authorized", 1},
			{call + ", DryRun: true}}", "Failed", "DryRun", 1},
		} {
			got := c.wantAutomation(user.automate("mainSteps: ["+x.steps+"]"), x.status, x.failure)
			if ran := len(got.List("StepExecutions")); ran != x.ran {
				t.Errorf("%s ran %d steps", x.steps, ran)
			}
		}

		restored := c.automate("mainSteps: [" + nap + "}, " + call + "}}]")
		for _, step := range backup.StopOperations(c.DB.Stale()) {
			c.Write(step)
		}
		c.wantAutomation(restored, "Cancelled", "restored from a backup")
		if store.VPCs.Len(c.DB.Stale()) != before {
			t.Error("a VPC was created")
		}
	})
}

func TestARunbookWaitsForItsApprovers(t *testing.T) {
	const text = `mainSteps: [{name: ask, action: "aws:approve", inputs: {Approvers: [amy, bob], MinRequiredApprovals: 2}}]`
	Run(t, func(t *testing.T, c *Cloud) {
		amy, bob := c.User("amy", AllowAll), c.User("bob", AllowAll)
		for signal, status := range map[string]string{"Approve": "Success", "Reject": "Failed"} {
			id := c.automate(text)
			approve := id.With(Map{"SignalType": "Approve"})
			c.wantAutomation(id, "Waiting", "")
			c.Refused("InvalidAutomationSignalException: not among", "ssm:SendAutomationSignal", approve)
			amy.Do("ssm:SendAutomationSignal", approve)
			c.Pass(time.Minute)
			amy.Refused("InvalidAutomationSignalException: already", "ssm:SendAutomationSignal", approve)
			bob.Do("ssm:SendAutomationSignal", id.With(Map{"SignalType": signal}))
			c.wantAutomation(id, status, "")
		}
	})
}

func TestAWindowRestartsOneInstanceAtATime(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		instances := c.launchWeb(3)
		c.Pass(time.Minute)
		window := c.Do("ssm:CreateMaintenanceWindow",
			Map{"Name": "hourly", "Schedule": "cron(10 * * * ? *)", "Duration": 1, "Cutoff": 0, "AllowUnassociatedTargets": true})
		c.Do("ssm:RegisterTaskWithMaintenanceWindow", window.With(Map{
			"TaskType": "AUTOMATION", "TaskArn": "AWS-RestartEC2Instance", "MaxConcurrency": 1, "MaxErrors": 0,
			"Targets":                  Map{"Key": "InstanceIds", "Values": instances},
			"TaskInvocationParameters": Map{"Automation": Map{"Parameters": Map{"InstanceId": "{{RESOURCE_ID}}"}}},
		}))

		restarted := map[string]bool{}
		c.Await("the window", func() bool {
			v := c.DB.Stale()
			down := slices.DeleteFunc(slices.Clone(instances), func(id string) bool {
				return lifecycle.State(v, store.Instances.Get(v, id)) == model.StateRunning
			})
			if len(down) > 1 {
				t.Fatalf("%v are down together", down)
			} else if len(down) == 1 {
				restarted[down[0]] = true
			}
			return c.Do("ssm:DescribeMaintenanceWindowExecutions", window).Text("WindowExecutions.0.Status") == "SUCCESS"
		})
		if len(restarted) != 3 {
			t.Errorf("only %v were restarted", restarted)
		}

		got := c.wantAutomation(c.Do("ssm:StartAutomationExecution", Map{
			"DocumentName": "AWS-StopEC2Instance", "TargetParameterName": "InstanceId", "MaxConcurrency": 1,
			"Targets": Map{"Key": "ParameterValues", "Values": []string{instances[0], "i-0123456789abcdef0", instances[1]}},
		}), "Failed", "1 of 3")
		if statuses := got.Texts("StepExecutions.*.StepStatus"); !slices.Equal(statuses, []string{"Success", "Failed", "Cancelled"}) {
			t.Errorf("got %v", statuses)
		}
	})
}

func TestARunbookWithAMistypedPlaceholderIsRefused(t *testing.T) {
	const text = `{schemaVersion: "0.3", parameters: {InstanceId: {type: String}}, mainSteps: [
		{name: image, action: "aws:createImage", inputs: {InstanceId: "{{ InstanceId }}", ImageName: x}},
		{name: tag, action: "aws:executeAwsApi", inputs: {Service: ec2, Api: CreateTags, Tags: [{Key: k, Value: %q}]}}]}`
	request := func(v string) Map {
		return Map{"Name": ids.UUID(), "DocumentType": "Automation", "DocumentFormat": "YAML", "Content": fmt.Sprintf(text, v)}
	}
	Run(t, func(t *testing.T, c *Cloud) {
		for _, v := range []string{"{{ InstanceID }}", "{{ image.ImageID }}", "{{ images.ImageId }}", "{{ image }}", "{{ global:TIME }}"} {
			c.Refused("InvalidDocumentContent: "+v, "ssm:CreateDocument", request(v))
		}
		for _, v := range []string{"{{ image.ImageId }}", "{{ global:REGION }}", "{{ssm:/a}}", "{{.Names}}", "Dear {{ name }}"} {
			c.Do("ssm:CreateDocument", request(v))
		}
	})
}

func TestARunbookIsOneDocument(t *testing.T) {
	const text = `{"schemaVersion": "0.3", "mainSteps": [{"name": "wait", "action": "aws:sleep", "inputs": {"Duration": "PT1S"}}]}`
	Run(t, func(t *testing.T, c *Cloud) {
		request := Map{"Name": "wait", "DocumentType": "Automation"}
		c.Refused("InvalidDocumentContent: second YAML document", "ssm:CreateDocument", request.With(Map{"DocumentFormat": "YAML", "Content": text + "\n---\n" + text}))
		c.Do("ssm:CreateDocument", request.With(Map{"Content": "\ufeff" + text}))
		c.Do("ssm:GetDocument", Map{"Name": "wait", "DocumentFormat": "YAML"})
	})
}
