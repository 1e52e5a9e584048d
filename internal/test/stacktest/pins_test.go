package stacktest

import (
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func nestedLine(name, url string) string {
	return name + ": {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: " + url + "}}"
}

// review creates a change set for a new stack, and lets time pass. The result executes the change set.
func (c *Cloud) review(name, template string) (execute func() Stack) {
	set := c.Do("CreateChangeSet", Request(name, template, Map{"ChangeSetName": "reviewed", "ChangeSetType": "CREATE"}))
	c.Pass(time.Minute)

	return func() Stack {
		c.Pass(time.Minute)
		c.Do("ExecuteChangeSet", Map{"ChangeSetName": set["Id"]})
		return Stack{set.Text("StackId"), c.Caller}
	}
}

func TestAChangeSetExecutesTheNestedTemplatesThatItRead(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.PutObject("templates", "inner", resources(queueLine("Q", "QueueName: reviewed")))
		c.PutObject("templates", "outer", resources(nestedLine("Inner", "s3://templates/inner")))
		template := resources(nestedLine("Outer", "s3://templates/outer"))

		execute := c.review("test", template)
		c.PutObject("templates", "inner", resources(queueLine("Q", "QueueName: inner")))
		c.PutObject("templates", "outer", resources(queueLine("Q", "QueueName: outer")))
		s := execute().Want(model.StackCreated)
		wantQueues(c, "reviewed")

		// A new request reads them again.
		s.Update(template).Want(model.StackUpdated)
		wantQueues(c, "outer")

		s.Delete().Want(model.StackDeleted)
		if n := store.StackTemplates.Len(c.DB.Stale()); n > 0 {
			t.Errorf("%d templates remain", n)
		}
	})
}

func TestATemplateWithALateURLMustBeOlderThanTheRequest(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.PutObject("templates", "child", resources(queueLine("Q", "QueueName: reviewed")))
		template := resources(parameterLine("Key", "child"), nestedLine("Child", `!Sub "s3://templates/${Key.Value}"`))

		execute := c.review("changed", template)
		c.PutObject("templates", "child", resources(queueLine("Q", "QueueName: later")))
		execute().Want(model.StackRolledBack, "s3://templates/child has changed since")

		c.Create("again", template).Want(model.StackCreated)
		wantQueues(c, "later")
	})
}

func TestARollbackReadsNeitherTemplatesNorParameters(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.putParameter("source", "deployed")
		c.PutObject("templates", "first", resources(parameterLine("A", `"{{resolve:ssm:source}}"`)))
		c.PutObject("templates", "second", resources(parameterLine("A", "second")))
		s := c.Create("test", resources(nestedLine("Child", "s3://templates/first"))).Want(model.StackCreated)

		c.Do("ssm:PutParameter", Map{"Name": "source", "Value": "changed", "Overwrite": true})
		c.PutObject("templates", "first", resources(parameterLine("A", "replaced")))
		const failing = "Taken: {Type: AWS::SSM::Parameter, DependsOn: Child, Properties: {Name: source, Type: String, Value: x}}"
		s.Update(resources(nestedLine("Child", "s3://templates/second"), failing)).Want(model.StackReverted)

		wantText(t, c.parameter("A"), "deployed")
	})
}

func TestAnImportKeepsTheValueThatWasReviewed(t *testing.T) {
	exporting := func(text string) string {
		return resources(parameterLine("Unused", "x")) + "Outputs: {O: {Value: " + text + ", Export: {Name: shared}}}"
	}
	importing := resources(queueLine("Q", "QueueName: !ImportValue shared"))

	Run(t, func(_ *testing.T, c *Cloud) {
		exporter := c.Create("exporter", exporting("reviewed")).Want(model.StackCreated)
		c.PutObject("templates", "child", importing)
		c.review("direct", importing)
		executeNested := c.review("nested", resources(nestedLine("Child", "s3://templates/child")))

		exporter.Update(exporting("changed")).Want(model.StackUpdated)
		c.Refused("ValidationError: export shared has changed", "ExecuteChangeSet", Map{"StackName": "direct", "ChangeSetName": "reviewed"})
		executeNested().Want(model.StackRolledBack, "export shared has changed")
	})
}

func TestTheEditorOfAParameterLimitsAnOperation(t *testing.T) {
	const typed = "Parameters: {P: {Type: 'AWS::SSM::Parameter::Value<String>', Default: name}}\n"
	const first = "First: {Type: AWS::SQS::Queue, Properties: {QueueName: first}}"
	byReference := resources(first, "Q: {Type: AWS::SQS::Queue, DependsOn: First, Properties: {QueueName: '{{resolve:ssm:name}}'}}")
	byType := typed + resources(queueLine("Q", "QueueName: !Ref P"))
	child := nestedLine("Child", "s3://templates/child")

	for name, test := range map[string]struct {
		template, child string
		// pinned says that the stack keeps the reviewed value.
		pinned bool
	}{
		"a typed parameter":             {template: byType, pinned: true},
		"a reference":                   {template: byReference},
		"a nested stack's parameter":    {template: resources(child), child: byType},
		"a reference in a nested stack": {template: resources(child), child: byReference},
		"the output of a nested stack": {
			template: resources(child, queueLine("Q", "QueueName: !GetAtt Child.Outputs.O")),
			child:    resources(parameterLine("Unused", "x")) + "Outputs: {O: {Value: '{{resolve:ssm:name}}'}}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			Run(t, func(_ *testing.T, c *Cloud) {
				editor := c.User("editor", AllowAll, Deny("sqs:*"))
				c.putParameter("name", "reviewed")
				c.PutObject("templates", "child", test.child)

				execute := c.review("test", test.template)
				editor.Do("ssm:PutParameter", Map{"Name": "name", "Value": "edited", "Overwrite": true})
				if test.pinned {
					execute().Want(model.StackCreated)
					wantQueues(c, "reviewed")
					return
				}

				// The rollback deletes a queue, which the editor may not do.
				execute().Want(model.StackRolledBack, "user/editor has changed")
				c.Pass(time.Minute)
				c.Create("approved", test.template).Want(model.StackCreated)
			})
		})
	}
}

func TestTheEditorOfASecretLimitsAnOperation(t *testing.T) {
	template := resources("Q: {Type: AWS::SQS::Queue, Properties: {Tags: [{Key: a, Value: '{{resolve:secretsmanager:db}}'}]}}")
	Run(t, func(_ *testing.T, c *Cloud) {
		editor := c.User("editor", AllowAll, Deny("sqs:*"))
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "reviewed"})
		execute := c.review("test", template)
		editor.Do("secretsmanager:PutSecretValue", Map{"SecretId": "db", "SecretString": "edited"})
		execute().Want(model.StackRolledBack, "user/editor has changed the secret db")

		c.Pass(time.Minute)
		c.Create("approved", template).Want(model.StackCreated)
	})
}

func TestAChangeSetKeepsTheEditorsOfItsParameters(t *testing.T) {
	const typed = "Parameters: {P: {Type: 'AWS::SSM::Parameter::Value<String>', Default: name}}\n"
	const runbook = `{schemaVersion: '0.3', mainSteps: [
  {name: create, action: "aws:executeAwsApi", inputs: {Service: cloudformation, Api: CreateChangeSet,
    StackName: test, ChangeSetName: nightly, ChangeSetType: CREATE, TemplateURL: "s3://templates/test"}},
  {name: execute, action: "aws:executeAwsApi", inputs: {Service: cloudformation, Api: ExecuteChangeSet,
    StackName: test, ChangeSetName: nightly}}]}`

	Run(t, func(_ *testing.T, c *Cloud) {
		c.putParameter("name", "reviewed")
		c.PutObject("templates", "test", typed+resources(queueLine("Q", "QueueName: !Ref P")))
		w := newWindowTrial(c)
		publish(w.amy, runbook)
		w.register(nil)

		w.eve.Do("ssm:PutParameter", Map{"Name": "name", "Value": "edited", "Overwrite": true})
		w.want(false, "SUCCESS")

		id := c.Do("DescribeStacks", Map{"StackName": "test"}).Text("Stacks.0.StackId")
		Stack{id, c.Caller}.Want(model.StackRolledBack, changedByEve)
	})
}

// signalSlow ends the wait of the resource in slowLine.
func signalSlow(s Stack, status string) Stack {
	s.Do("SignalResource", Map{"LogicalResourceId": "Slow", "UniqueId": "test", "Status": status})
	return s
}

func TestALateImportMustBeOlderThanTheRequest(t *testing.T) {
	exporting := func(text string, more ...string) string {
		return resources(append(more, parameterLine("Unused", "x"))...) + "Outputs: {O: {Value: " + text + ", Export: {Name: shared}}}"
	}
	importing := "Parameters: {Export: {Type: String, Default: shared}}\n" +
		resources(queueLine("Q", "Tags: [{Key: a, Value: {'Fn::ImportValue': !Ref Export}}]"))

	// The preview does not know the export's name yet.
	late := resources(parameterLine("Key", "shared"), nestedLine("Child", "s3://templates/child, Parameters: {Export: !GetAtt Key.Value}"))

	t.Run("an update that began before the request", func(t *testing.T) {
		Run(t, func(_ *testing.T, c *Cloud) {
			c.PutObject("templates", "child", importing)
			exporter := c.Create("exporter", exporting("reviewed")).Want(model.StackCreated)
			exporter.Update(exporting("changed", slowLine))
			c.Pass(time.Minute)

			execute := c.review("test", late)
			signalSlow(exporter, "SUCCESS").Want(model.StackUpdated)
			execute().Want(model.StackRolledBack, "export shared has changed")
		})
	})

	t.Run("a value that the root has recorded", func(t *testing.T) {
		Run(t, func(_ *testing.T, c *Cloud) {
			c.PutObject("templates", "child", importing)
			c.PutObject("templates", "middle", late)
			exporter := c.Create("exporter", exporting("reviewed")).Want(model.StackCreated)

			const last = "Last: {Type: AWS::CloudFormation::Stack, DependsOn: Middle, Properties: {TemplateURL: s3://templates/child}}"
			execute := c.review("test", resources(nestedLine("Middle", "s3://templates/middle"), last))
			exporter.Update(exporting("reviewed", queueLine("Unrelated", ""))).Want(model.StackUpdated)
			execute().Want(model.StackCreated)
		})
	})
}

func TestTheEditorOfASecretDoesNotLimitItsRemoval(t *testing.T) {
	for _, reference := range []string{"secretsmanager:db", "ssm-secure:db"} {
		t.Run(reference, func(t *testing.T) {
			Run(t, func(_ *testing.T, c *Cloud) {
				editor := c.User("editor", AllowAll, Deny("sqs:*"))
				c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "reviewed"})
				c.Do("ssm:PutParameter", Map{"Name": "db", "Type": "SecureString", "Value": "reviewed"})
				rotate := func() {
					c.Pass(time.Minute)
					editor.Do("secretsmanager:PutSecretValue", Map{"SecretId": "db", "SecretString": "edited"})
					editor.Do("ssm:PutParameter", Map{"Name": "db", "Type": "SecureString", "Value": "edited", "Overwrite": true})
					c.Pass(time.Minute)
				}
				withSecret := queueLine("Q", "Tags: [{Key: a, Value: '{{resolve:"+reference+"}}'}]")

				failing := c.Create("failing", resources(withSecret, slowLine))
				rotate()
				signalSlow(failing, "FAILURE").Want(model.StackRolledBack)

				updated := c.Create("updated", resources(withSecret)).Want(model.StackCreated)
				updated.Update(resources(queueLine("Q", "Tags: [{Key: a, Value: plain}]", "DependsOn: Slow"), slowLine))
				rotate()
				signalSlow(updated, "SUCCESS").Want(model.StackUpdated)
			})
		})
	}
}

func TestALiveAttributeAddsNoEditorToARollback(t *testing.T) {
	template := func(n string, more ...string) string {
		vpc := "V: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16, Tags: [{Key: a, Value: v" + n + "}]}}"
		queue := queueLine("Q", "VisibilityTimeout: "+n+", DelaySeconds: '{{resolve:ssm:delay}}', "+
			"Tags: [{Key: a, Value: !Select [0, !GetAtt V.CidrBlockAssociations]}]")
		return resources(append(more, vpc, queue)...)
	}

	Run(t, func(_ *testing.T, c *Cloud) {
		editor := c.User("editor", AllowAll, Deny("sqs:*"))
		c.putParameter("delay", "1")
		s := c.Create("test", template("10")).Want(model.StackCreated)

		s.Update(template("20", slowLine))
		c.Pass(time.Minute)
		editor.Do("ssm:PutParameter", Map{"Name": "delay", "Value": "2", "Overwrite": true})
		signalSlow(s, "FAILURE").Want(model.StackReverted)
	})
}
