package stacktest

import (
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// A sample is one operation of a kind. TestEveryKindOfOperation fails for a table of operations that has none.
type sample struct {
	// prepare creates what the operation needs, while the hosts still report. It returns the function that begins the operation.
	// The operation must then not finish for a minute, or until the hosts report again.
	prepare func(c *Cloud, user *Caller) (begin func())
	// succeeded tells from the operation's row that it has done its work.
	succeeded func(row model.Operation) bool
	// call is an action that service calls for principal after that minute. It is empty if the operation calls none.
	call, service, principal string
	// ofOperator says that no account owns the operation, and that this cloud does not run it.
	ofOperator bool
}

const (
	napStep       = `{name: nap, action: "aws:sleep", inputs: {Duration: PT2M}}`
	createVPCStep = `{name: vpc, action: "aws:executeAwsApi", inputs: {Service: ec2, Api: CreateVpc, CidrBlock: 10.0.0.0/16}}`
)

// samplesOfOperations is by table. A service with its own test file adds its sample there, in an init function.
var samplesOfOperations = map[string]sample{
	store.Automations.Name(): {
		prepare: func(_ *Cloud, user *Caller) func() {
			return func() { user.automate("mainSteps: [" + napStep + ", " + createVPCStep + "]") }
		},
		succeeded: func(row model.Operation) bool { return row.(*model.Automation).Status == "Success" },
		call:      "ec2:CreateVpc", service: "ssm.amazonaws.com", principal: "user/amy",
	},
	store.WindowOpenings.Name(): {
		prepare:   prepareWindow,
		succeeded: func(row model.Operation) bool { return row.(*model.WindowOpening).Status == "SUCCESS" },
		call:      "ec2:CreateVpc", service: "ssm.amazonaws.com", principal: "user/amy",
	},
	store.Invocations.Name(): {
		prepare: func(c *Cloud, user *Caller) func() {
			c.managedProfile()
			instance := c.runningInstance(Map{"IamInstanceProfile": Map{"Name": "managed"}})
			return func() {
				user.Do("ssm:SendCommand", Map{"DocumentName": "AWS-RunShellScript", "InstanceIds": instance, "Parameters": Map{"commands": "true"}})
			}
		},
		succeeded: func(row model.Operation) bool { return row.(*model.Invocation).Status == model.RunSuccess },
	},
	store.Experiments.Name(): {
		prepare:   prepareExperiment,
		succeeded: func(row model.Operation) bool { return row.(*model.Experiment).Status == model.ExperimentCompleted },
		call:      "ec2:TerminateInstances", service: "fis.amazonaws.com", principal: "assumed-role/fis/",
	},
	store.Stacks.Name(): {
		prepare: func(_ *Cloud, user *Caller) func() {
			return func() {
				user.Create("test", resources("A: {Type: AWS::EC2::Instance, Properties: {InstanceType: t3.nano, ImageId: "+Image+"}}",
					"B: {Type: AWS::SNS::Topic, DependsOn: A}"))
			}
		},
		succeeded: func(row model.Operation) bool { return row.(*model.Stack).Status == model.StackCreated },
		call:      "sns:CreateTopic", service: "cloudformation.amazonaws.com", principal: "user/amy",
	},
	store.Jobs.Name(): {
		prepare: func(c *Cloud, user *Caller) func() {
			instance := c.runningInstance(nil)
			return func() { user.Do("jobs:StartResize", Map{"InstanceId": instance, "InstanceType": "t3.small"}) }
		},
		succeeded: func(row model.Operation) bool { return row.(*model.Job).State == model.JobSucceeded },
		call:      "ec2:ModifyInstanceAttribute", service: "jobs.mica", principal: "user/amy",
	},
	store.RootTasks.Name(): {
		prepare: func(c *Cloud, user *Caller) func() {
			instance := c.runningInstance(nil)
			return func() { user.Do("ec2:CreateReplaceRootVolumeTask", Map{"InstanceId": instance}) }
		},
		succeeded: func(row model.Operation) bool { return row.(*model.RootTask).State == model.RootTaskSucceeded },
	},
	store.BucketJobs.Name(): {
		prepare: func(c *Cloud, _ *Caller) func() {
			return func() {
				c.Write(func(tx *store.Tx) error {
					return store.BucketJobs.Put(tx, &model.BucketJob{Name: "files", Stage: model.BucketRestoring})
				})
			}
		},
		succeeded:  func(row model.Operation) bool { return !row.Unfinished() && row.(*model.BucketJob).Error == "" },
		ofOperator: true,
	},
}

func (c *Cloud) runningInstance(more Map) string {
	request := merged(Map{"ImageId": Image, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1}, more)
	id := c.Do("ec2:RunInstances", request).Text("Instances.0.InstanceId")
	c.Pass(time.Minute)
	return id
}

// prepareWindow prepares a window whose second task creates a VPC.
func prepareWindow(c *Cloud, user *Caller) func() {
	window := user.Do("ssm:CreateMaintenanceWindow",
		Map{"Name": "nightly", "Schedule": "rate(30 days)", "Duration": 2, "Cutoff": 0, "AllowUnassociatedTargets": true})
	for priority, step := range []string{napStep, createVPCStep} {
		name := []string{"first", "second"}[priority]
		user.Do("ssm:CreateDocument",
			Map{"Name": name, "DocumentType": "Automation", "DocumentFormat": "YAML", "Content": "{schemaVersion: '0.3', mainSteps: [" + step + "]}"})
		user.Do("ssm:RegisterTaskWithMaintenanceWindow", window.With(Map{"TaskType": "AUTOMATION", "TaskArn": name, "Priority": priority}))
	}

	return func() {
		soon := c.DB.Stale().Now().Add(5 * time.Second).Format("at(2006-01-02T15:04:05)")
		user.Do("ssm:UpdateMaintenanceWindow", window.With(Map{"Schedule": soon}))
	}
}

// prepareExperiment prepares an experiment that waits, and then terminates an instance.
func prepareExperiment(c *Cloud, user *Caller) func() {
	target := "arn:aws:ec2:" + Region + ":" + Account + ":instance/" + c.runningInstance(nil)
	template := user.Do("fis:CreateExperimentTemplate", token.With(Map{
		"Description": "test", "RoleArn": c.serviceRole("fis", "AWSFaultInjectionSimulatorEC2Access"), "StopConditions": Map{"Source": "none"},
		"Targets": Map{"web": Map{"ResourceType": "aws:ec2:instance", "ResourceArns": target, "SelectionMode": "ALL"}},
		"Actions": Map{
			"wait": Map{"ActionId": "aws:fis:wait", "Parameters": Map{"duration": "PT2M"}},
			"end":  Map{"ActionId": "aws:ec2:terminate-instances", "Targets": Map{"Instances": "web"}, "StartAfter": "wait"},
		},
	})).Text("ExperimentTemplate.Id")

	return func() { user.Do("fis:StartExperiment", token.With(Map{"ExperimentTemplateId": template})) }
}
