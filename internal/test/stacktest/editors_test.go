package stacktest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/store"
)

const (
	harmlessRunbook = `{schemaVersion: '0.3', mainSteps: [{name: a, action: "aws:executeAwsApi", inputs: {Service: ec2, Api: DescribeVpcs}}]}`
	// promotion makes eve an administrator, or attaches whichever policy the parameter /policy names.
	promotion = `{schemaVersion: '0.3', mainSteps: [{name: a, action: "aws:executeAwsApi",
  inputs: {Service: iam, Api: AttachUserPolicy, UserName: eve, PolicyArn: "%s"}}]}`
	administrator = "arn:aws:iam::aws:policy/AdministratorAccess"
	changedByEve  = "user/eve has changed"
)

func allow(actions ...string) string {
	return `{"Effect":"Allow","Resource":"*","Action":` + value.JSON(actions) + `}`
}

var nightly = Map{"Name": "nightly", "DocumentFormat": "YAML"}

// A windowTrial is a window that the administrator amy has registered the runbook "nightly" in. eve can only edit its inputs.
type windowTrial struct {
	*Cloud
	amy, eve     *Caller
	window, task Map
}

func newWindowTrial(c *Cloud) *windowTrial {
	w := &windowTrial{Cloud: c, amy: c.User("amy", AllowAll), eve: c.User("eve", allow("ssm:*Document*", "ssm:*Parameter*", "secretsmanager:*"))}
	w.amy.Do("ssm:CreateDocument", nightly.With(Map{"DocumentType": "Automation", "Content": harmlessRunbook}))
	w.window = w.amy.Do("ssm:CreateMaintenanceWindow",
		Map{"Name": "nightly", "Schedule": "rate(30 days)", "Duration": 2, "Cutoff": 0, "AllowUnassociatedTargets": true})
	return w
}

func (w *windowTrial) register(more Map) {
	w.Pass(time.Second)
	w.task = w.amy.Do("ssm:RegisterTaskWithMaintenanceWindow", merged(w.window, Map{"TaskType": "AUTOMATION", "TaskArn": "nightly"}, more))
	w.Pass(time.Second)
}

// publish makes a text the runbook's default version.
func publish(by *Caller, text string) {
	version := by.Do("ssm:UpdateDocument", nightly.With(Map{"Content": text})).Text("DocumentDescription.DocumentVersion")
	by.Do("ssm:UpdateDocumentDefaultVersion", Map{"Name": "nightly", "DocumentVersion": version})
}

// want opens the window, and checks whether eve becomes an administrator.
func (w *windowTrial) want(promoted bool, details string) {
	w.t.Helper()
	soon := w.DB.Stale().Now().Add(5 * time.Second).Format("at(2006-01-02T15:04:05)")
	w.amy.Do("ssm:UpdateMaintenanceWindow", w.window.With(Map{"Schedule": soon}))
	w.Pass(time.Minute)

	got := w.Do("ssm:DescribeMaintenanceWindowExecutions", w.window).Text("WindowExecutions.0")
	policies := w.Do("iam:ListAttachedUserPolicies", Map{"UserName": "eve"}).Text("AttachedPolicies")
	if strings.Contains(policies, administrator) != promoted || !strings.Contains(got, details) {
		w.t.Errorf("eve has the policies %s after the execution %s", policies, got)
	}
}

func TestAWindowHasOnlyTheRightsOfItsEditors(t *testing.T) {
	direct := fmt.Sprintf(promotion, administrator)
	setPolicy := func(by *Caller, policy string) {
		by.Do("ssm:PutParameter", Map{"Name": "/policy", "Type": "String", "Value": policy, "Overwrite": true})
	}
	const readOnly = "arn:aws:iam::aws:policy/IAMReadOnlyAccess"

	// afterReading registers a runbook that attaches the policy at a path of a call's response.
	afterReading := func(w *windowTrial, call, path string) {
		read := `mainSteps: [{name: read, action: "aws:executeAwsApi", inputs: {` + call + `},
  outputs: [{Name: ARN, Selector: "` + path + `", Type: String}]}, `
		publish(w.amy, strings.Replace(fmt.Sprintf(promotion, "{{ read.ARN }}"), "mainSteps: [", read, 1))
		w.register(nil)
	}
	setSecret := func(by *Caller, policy, stage string) {
		by.Do("secretsmanager:PutSecretValue", Map{"SecretId": "policy", "SecretString": policy, "VersionStages": stage})
	}

	for name, edit := range map[string]func(*windowTrial){
		"a new version": func(w *windowTrial) {
			w.register(nil)
			publish(w.eve, direct)
		},
		"a new document with the same name": func(w *windowTrial) {
			w.register(Map{"TaskInvocationParameters": Map{"Automation": Map{"DocumentVersion": "1"}}})
			w.eve.Do("ssm:DeleteDocument", Map{"Name": "nightly"})
			w.eve.Do("ssm:CreateDocument", nightly.With(Map{"DocumentType": "Automation", "Content": direct}))
		},
		"an old version as the default": func(w *windowTrial) {
			w.eve.Do("ssm:UpdateDocument", nightly.With(Map{"Content": direct}))
			w.register(nil)
			w.eve.Do("ssm:UpdateDocumentDefaultVersion", Map{"Name": "nightly", "DocumentVersion": "2"})
		},
		"an old version as the latest": func(w *windowTrial) {
			w.eve.Do("ssm:UpdateDocument", nightly.With(Map{"Content": direct}))
			w.amy.Do("ssm:UpdateDocument", nightly.With(Map{"Content": harmlessRunbook}))
			w.register(Map{"TaskInvocationParameters": Map{"Automation": Map{"DocumentVersion": "$LATEST"}}})
			w.eve.Do("ssm:DeleteDocument", Map{"Name": "nightly", "DocumentVersion": "3"})
		},
		"a parameter": func(w *windowTrial) {
			setPolicy(w.amy, readOnly)
			publish(w.amy, fmt.Sprintf(promotion, "{{ssm:/policy}}"))
			w.register(nil)
			setPolicy(w.eve, administrator)
		},
		"a parameter's label": func(w *windowTrial) {
			setPolicy(w.amy, administrator)
			setPolicy(w.amy, readOnly)
			w.amy.Do("ssm:LabelParameterVersion", Map{"Name": "/policy", "Labels": "live"})
			publish(w.amy, fmt.Sprintf(promotion, "{{ssm:/policy:live}}"))
			w.register(nil)
			w.eve.Do("ssm:LabelParameterVersion", Map{"Name": "/policy", "Labels": "live", "ParameterVersion": 1})
		},
		"a parameter that an earlier step has read": func(w *windowTrial) {
			setPolicy(w.amy, readOnly)
			afterReading(w, "Service: ssm, Api: GetParameter, Name: /policy", "$.Parameter.Value")
			setPolicy(w.eve, administrator)
		},
		"a parameter below a path": func(w *windowTrial) {
			setPolicy(w.amy, readOnly)
			afterReading(w, "Service: ssm, Api: GetParametersByPath, Path: /", "$.Parameters[0].Value")
			setPolicy(w.eve, administrator)
		},
		"a label below a path": func(w *windowTrial) {
			setPolicy(w.amy, administrator)
			afterReading(w, "Service: ssm, Api: GetParametersByPath, Path: /, ParameterFilters: [{Key: Label, Values: [live]}]", "$.Parameters[0].Value")
			w.eve.Do("ssm:LabelParameterVersion", Map{"Name": "/policy", "Labels": "live"})
		},
		"a parameter's history": func(w *windowTrial) {
			afterReading(w, "Service: ssm, Api: GetParameterHistory, Name: /policy", "$.Parameters[0].Value")
			setPolicy(w.eve, administrator)
		},
		"a secret in a batch": func(w *windowTrial) {
			w.amy.Do("secretsmanager:CreateSecret", Map{"Name": "policy", "SecretString": readOnly})
			afterReading(w, "Service: secretsmanager, Api: BatchGetSecretValue, SecretIdList: [policy]", "$.SecretValues[0].SecretString")
			setSecret(w.eve, administrator, "AWSCURRENT")
		},
		"a secret whose other label has moved": func(w *windowTrial) {
			w.amy.Do("secretsmanager:CreateSecret", Map{"Name": "policy", "SecretString": readOnly})
			afterReading(w, "Service: secretsmanager, Api: GetSecretValue, SecretId: policy", "$.SecretString")
			setSecret(w.eve, administrator, "AWSCURRENT")
			setSecret(w.amy, readOnly, "AWSPENDING")
		},
		"a task with a role": func(w *windowTrial) {
			w.register(Map{"ServiceRoleArn": w.administratorRole("ssm")})
			publish(w.eve, direct)
		},
	} {
		t.Run(name, func(t *testing.T) {
			Run(t, func(_ *testing.T, c *Cloud) {
				w := newWindowTrial(c)
				edit(w)
				w.want(false, changedByEve)

				w.amy.Do("ssm:UpdateMaintenanceWindowTask", w.window.With(w.task))
				w.want(true, "SUCCESS")
			})
		})
	}
}

func (c *Cloud) administratorRole(service string) string {
	role := c.serviceRole(service)
	c.Do("iam:AttachRolePolicy", Map{"RoleName": service, "PolicyArn": administrator})
	return role
}

func TestAnEditorWithTheRightsNeedsNoApproval(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		w := newWindowTrial(c)
		w.register(Map{"ServiceRoleArn": c.administratorRole("ssm")})
		publish(c.User("eve", allow("ssm:*Document*", "ec2:Describe*")), harmlessRunbook+"\n# reviewed")
		w.want(false, "SUCCESS")

		publish(c.User("eve", allow("ssm:*Document*", "iam:PassRole")), fmt.Sprintf(promotion, administrator))
		w.want(true, "SUCCESS")
	})
}

func TestAnAssociationHasOnlyTheRightsOfItsEditors(t *testing.T) {
	const script = `{schemaVersion: '2.2', mainSteps: [{name: a, action: "aws:runShellScript", inputs: {runCommand: [%s]}}]}`
	Run(t, func(t *testing.T, c *Cloud) {
		c.managedProfile()
		instance := c.runningInstance(Map{"IamInstanceProfile": Map{"Name": "managed"}})
		amy, eve := c.User("amy", AllowAll), c.User("eve", allow("ssm:*Document*"))
		amy.Do("ssm:CreateDocument", nightly.With(Map{"Content": fmt.Sprintf(script, "date")}))
		amy.Do("ssm:CreateAssociation", Map{
			"Name": "nightly", "ScheduleExpression": "rate(1 hour)", "Targets": Map{"Key": "InstanceIds", "Values": instance},
		})
		c.Pass(time.Minute)

		publish(eve, fmt.Sprintf(script, "adduser eve"))
		c.Pass(2 * time.Hour)
		found := fmt.Sprint(c.Env().Findings(t.Context(), c.DB.Stale()))
		if commands := store.Commands.Len(c.DB.Stale()); commands != 1 || !strings.Contains(found, changedByEve) {
			t.Errorf("the association has sent %d commands, want 1; doctor finds %s", commands, found)
		}
	}, scriptedGuests)
}

func TestARemediationHasOnlyTheRightsOfItsEditors(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		_, open := c.watchSSH()
		w := newWindowTrial(c)
		w.amy.Do("config:PutRemediationConfigurations", Map{"RemediationConfigurations": Map{
			"ConfigRuleName": openSSH, "TargetType": "SSM_DOCUMENT", "TargetId": "nightly", "Automatic": true, "MaximumAutomaticAttempts": 1,
		}})
		publish(w.eve, fmt.Sprintf(promotion, administrator))

		open(22, 22)
		c.Pass(time.Minute)
		started := c.Do("ssm:DescribeAutomationExecutions", nil).Text("AutomationExecutionMetadataList.0.AutomationExecutionId")
		c.wantAutomation(Map{"AutomationExecutionId": started}, "Failed", changedByEve)
	})
}

func TestARefusalNamesADeletedEditorAndTheInput(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		w := newWindowTrial(c)
		w.register(nil)
		publish(c.User("bob", AllowAll), harmlessRunbook+"\n# reviewed")
		w.want(false, "SUCCESS")

		c.Do("iam:DeleteUserPolicy", Map{"UserName": "bob", "PolicyName": "test"})
		c.Do("iam:DeleteUser", Map{"UserName": "bob"})
		w.want(false, "user/bob has changed the document nightly (version 2), and cannot act")
	})
}
