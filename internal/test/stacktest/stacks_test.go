package stacktest

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// resources returns a template, given a line of YAML for each resource. The first one is in line 2.
func resources(lines ...string) string { return "Resources:\n  " + strings.Join(lines, "\n  ") + "\n" }

func queueLine(name, properties string, more ...string) string {
	return fmt.Sprintf("%s: {Type: AWS::SQS::Queue, Properties: {%s}, %s}", name, properties, strings.Join(more, ", "))
}

// The resource Bad fails after A, and Slow waits for a signal.
const (
	badLine  = "Bad: {Type: AWS::EC2::Subnet, DependsOn: A, Properties: {VpcId: vpc-00000000000000000, CidrBlock: 10.0.0.0/24}}"
	slowLine = "Slow: {Type: AWS::SQS::Queue, CreationPolicy: {ResourceSignal: {Timeout: PT1H}}}"
)

func wantText(t *testing.T, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// wantQueues checks the names of the account's queues.
func wantQueues(c *Cloud, want string) {
	c.t.Helper()
	wantText(c.t, strings.Join(kit.Map(c.Do("sqs:ListQueues", nil).Texts("QueueUrls"), filepath.Base), " "), want)
}

func TestMistakesAreRefusedBeforeAnythingIsCreated(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		empty := c.Inventory()
		for line, want := range map[string]string{
			"B: {Type: AWS::RDS::DBInstance}":                   "line 3: the type AWS::RDS::DBInstance of B is not supported",
			"B: {Type: AWS::CloudFormation::StackSet}":          "no StackSets",
			"B: {Type: Custom::Mine}":                           "need Lambda",
			"B: {Type: AWS::EC2::Subnet}":                       "line 3: VpcId of B is required",
			queueLine("B", "\n   Queuename: a"):                 "line 4: Queuename of B is not a property of AWS::SQS::Queue; use QueueName",
			queueLine("B", "Tags: [{Key: a,\n   Valu: b}]"):     "line 4: Tags.0.Valu of B is not a property",
			queueLine("B", "DelaySeconds: soon"):                "must be a number",
			queueLine("B", "QueueName: !GetAtt A.Name"):         "A has no attribute Name",
			queueLine("B", "QueueName: !ImportValue vpc"):       "No export named vpc",
			queueLine("B", `QueueName: "{{resolve:ssm:none}}"`): "parameter none does not exist",
			queueLine("B", "", "DeletionPolicy: Snapshot"):      "has no snapshots",
			queueLine("B", "", "DeletionPolicy: retain"):        "must be one of",

			"\nParameters: {Key: {Type: AWS::EC2::KeyPair::KeyName, Default: mine}}": `but "mine" is not`,
			"\nParameters: {Size: {Type: Number}}":                                   "[Size] must have values",
		} {
			c.Refused("ValidationError: "+want, "CreateStack", Request("test", resources(queueLine("A", ""), line)))
		}
		c.Refused("InsufficientCapabilitiesException: NAMED_IAM", "CreateStack",
			Request("test", resources("A: {Type: AWS::IAM::User, Properties: {UserName: a}}"), Map{"Capabilities": "CAPABILITY_IAM"}))
		c.Refused("ValidationError: ResourceTypes", "CreateStack", Request("test", resources(queueLine("A", "")), Map{"ResourceTypes": "AWS::EC2::*"}))
		c.Refused("ValidationError: a bucket of this cloud", "CreateStack", Map{"StackName": "test", "TemplateURL": "https://example.invalid/a/b"})
		c.WantInventory(empty)
	})
}

func TestIndependentResourcesAreCreatedTogether(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("test", resources(slowLine, "Also"+slowLine, queueLine("A", ""), queueLine("After", "", "DependsOn: Slow")))
		c.Pass(time.Minute)
		wantText(t, s.Do("DescribeStackResources").Text("StackResources.*.ResourceStatus"), `["CREATE_COMPLETE","CREATE_IN_PROGRESS","CREATE_IN_PROGRESS"]`)

		wantMatch(t, "the job", c.Do("jobs:ListJobs", nil).Text("Jobs.0.Progress"), ".*Slow: 0 of 1 signals.*")
		wantText(t, c.User("amy", AllowAll, Deny("cloudformation:*")).Do("jobs:ListJobs", nil).Text("Jobs"), "[]")

		if times := s.Do("DescribeStackEvents").Texts("StackEvents.*.Timestamp"); len(slices.Compact(slices.Clone(times))) < len(times) {
			t.Errorf("clients cannot order the events by their times: %v", times)
		}

		waiting := c.DB.Stale()
		c.Pass(time.Minute)
		if now := c.DB.Stale(); !store.Jobs.Same(waiting, now) || !store.Stacks.Same(waiting, now) {
			t.Error("a waiting stack writes to the state")
		}
		s.Delete().Want(model.StackDeleted, "Slow CREATE_FAILED Resource creation cancelled")
		wantQueues(c, "")
	})
}

func TestDeletionPolicies(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		named := func(name, policy string) string {
			return queueLine(strings.ToUpper(name[:1]), "QueueName: "+name, policy)
		}
		c.Create("failed", resources(named("b", "DeletionPolicy: RetainExceptOnCreate"), named("a", "DeletionPolicy: Retain"), badLine)).
			Want(model.StackRolledBack)
		wantQueues(c, "a")

		s := c.Create("test", resources(named("c1", ""), named("d", "DeletionPolicy: RetainExceptOnCreate"), named("e", ""))).Want(model.StackCreated)
		s.Update(resources(named("c2", "UpdateReplacePolicy: Retain"), named("f", "DeletionPolicy: Retain"), named("g", ""))).Want(model.StackUpdated)
		wantQueues(c, "a c1 c2 d f g")

		// A rollback restores the policy too.
		s.Update(resources(named("f", ""), queueLine("A", ""), badLine)).Want(model.StackReverted)
		c.Refused("ValidationError: no resource", "DeleteStack", Map{"StackName": "test", "RetainResources": "g"})
		s.Delete(Map{"RetainResources": "G"}).Want(model.StackDeleted)
		wantQueues(c, "a c1 d f g")
	})
}

func TestWhatFollowsAFailure(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		a, b := queueLine("A", "QueueName: a"), queueLine("B", "QueueName: b")
		c.Create("gone", resources(a, badLine), Map{"OnFailure": "DELETE"}).Want(model.StackDeleted)
		c.Create("late", resources(a, slowLine), Map{"TimeoutInMinutes": 1}).Want(model.StackRolledBack, "exceeded the specified timeout")
		wantQueues(c, "")

		s := c.Create("test", resources(a, badLine, b), Map{"DisableRollback": true}).Want(model.StackCreateFailed)
		wantMatch(t, "the reason", s.Row().Reason, `.*\[Bad\]\. Bad: .*vpc-0+.*`)
		s.Update(resources(a, badLine, b)).Want(model.StackUpdateFailed)
		wantQueues(c, "a b")
		s.Update(resources(a)).Want(model.StackUpdated)

		s.Update(resources(queueLine("A", "QueueName: c"), slowLine))
		c.Pass(time.Minute)
		c.Refused("ValidationError: UPDATE_IN_PROGRESS", "UpdateStack", Request("test", resources(b)))
		s.Do("CancelUpdateStack")
		s.Want(model.StackReverted)
		wantQueues(c, "a")
		wantText(t, s.Do("GetTemplate").Text("TemplateBody"), resources(a))
		c.Refused("ValidationError: No updates are to be performed.", "UpdateStack", Request("test", resources(a)))
	})
}

func TestARollbackCanSkipAResource(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		s := c.Create("test", resources(queueLine("A", "DelaySeconds: 1"))).Want(model.StackCreated)
		s.Update(resources(queueLine("A", "DelaySeconds: 2"), slowLine))
		c.Pass(time.Minute)
		c.Do("sqs:DeleteQueue", Map{"QueueUrl": s.Physical("A")})
		s.Do("CancelUpdateStack")
		s.Want(model.StackRevertFailed)

		s.Do("ContinueUpdateRollback", Map{"ResourcesToSkip": "A"})
		s.Want(model.StackReverted).Delete().Want(model.StackDeleted)
		wantQueues(c, "")
	})
}

func TestChangeSets(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		template := func(extra string) string {
			return resources("A: {Type: AWS::EC2::VPC, Properties: {CidrBlock: !Ref Block}}", "B: {Type: AWS::EC2::RouteTable, Properties: {VpcId: !Ref A}}",
				queueLine("C", "Tags: [{Key: a, Value: !Ref B}]"), queueLine(extra, ""), queueLine("Same", "")) + "Parameters: {Block: {Type: String}}"
		}
		propose := func(name, kind, extra, block string) Map {
			request := Request("test", template(extra), Parameters("Block", block), Map{"ChangeSetName": name, "ChangeSetType": kind})
			return c.Do("DescribeChangeSet", Map{"ChangeSetName": c.Do("CreateChangeSet", request)["Id"]})
		}

		s := Stack{propose("first", "CREATE", "D", "10.0.0.0/16").Text("StackId"), c.Caller}.Want(model.StackInReview)
		wantQueues(c, "")
		for range 2 {
			s.Do("ExecuteChangeSet", Map{"ChangeSetName": "first", "ClientRequestToken": "once"})
			s.Want(model.StackCreated)
		}
		wantMatch(t, "the empty change set", propose("empty", "UPDATE", "D", "10.0.0.0/16").Text("StatusReason"), ".*didn't contain changes.*")

		propose("other", "UPDATE", "F", "10.0.0.0/16")
		changes := kit.Map(propose("second", "UPDATE", "E", "10.1.0.0/16").Maps("Changes.*.ResourceChange"), func(m Map) string {
			return strings.TrimSpace(fmt.Sprintln(m["LogicalResourceId"], m["Action"], m.Text("Replacement"), m.Text("Details.0.CausingEntity")))
		})
		wantText(t, strings.Join(changes, ", "), "A Modify True Block, B Modify True A, C Modify False B, D Remove, E Add")
		s.Do("ExecuteChangeSet", Map{"ChangeSetName": "second"})
		s.Want(model.StackUpdated)
		c.Refused("ChangeSetNotFound", "ExecuteChangeSet", Map{"StackName": "test", "ChangeSetName": "other"})

		s.Delete().Want(model.StackDeleted)
		if v := c.DB.Stale(); store.StackTemplates.Len(v)+store.StackVersions.Len(v)+store.StackResources.Len(v)+store.ChangeSets.Len(v) > 0 {
			t.Error("a deleted stack has left rows behind")
		}
	})
}

func TestAnImportedBucketSurvivesARollback(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		bucket := "A: {Type: AWS::S3::Bucket, DeletionPolicy: RetainExceptOnCreate, Properties: {BucketName: kept}}"
		c.Create("first", resources(bucket)).Want(model.StackCreated).Delete().Want(model.StackDeleted)
		c.Create("plain", resources(bucket)).Want(model.StackRolledBack, "already exists")

		adopt := func(name, template string) Stack {
			set := c.Do("CreateChangeSet", Request(name, template, Map{"ChangeSetName": "a", "ChangeSetType": "CREATE", "ImportExistingResources": true}))
			c.Do("ExecuteChangeSet", Map{"ChangeSetName": set["Id"]})
			return Stack{set.Text("StackId"), c.Caller}
		}
		adopt("failed", resources(bucket, badLine)).Want(model.StackRolledBack, "A DELETE_SKIPPED")
		wantText(t, adopt("second", resources(bucket)).Want(model.StackCreated, "Importing").Physical("A"), "kept")
		adopt("third", resources(bucket)).Want(model.StackRolledBack, "already exists")
	})
}

func TestExports(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		exporting := func(name string) string {
			return resources(queueLine("A", "QueueName: "+name)) + "Outputs: {O: {Value: !GetAtt A.QueueName, Export: {Name: shared}}}"
		}
		base := c.Create("base", exporting("a")).Want(model.StackCreated)
		importing := resources(queueLine("A", `QueueName: !Join ["", [!ImportValue shared, "2"]]`))
		user := c.Create("user", importing).Want(model.StackCreated)
		wantText(t, c.Do("ListImports", Map{"ExportName": "shared"}).Text("Imports"), `["user"]`)

		c.Root(Operator).Refused("ValidationError: No export", "CreateStack", Request("user", importing))
		c.Root(Operator).Refused("ValidationError: does not exist", "DescribeStacks", Map{"StackName": base.ID})
		c.Refused("ValidationError: already exported by stack base", "CreateStack", Request("twin", exporting("b")))
		c.Refused("ValidationError: in use by user", "DeleteStack", Map{"StackName": "base"})
		base.Update(exporting("b")).Want(model.StackReverted, "cannot be updated as it is in use by user")
		wantQueues(c, "a a2")

		user.Update(resources(queueLine("A", "QueueName: a2"))).Want(model.StackUpdated)
		base.Delete().Want(model.StackDeleted)
		wantText(t, c.Do("ListExports", nil).Text("Exports"), "[]")
	})
}

func TestStackPolicyAndProtection(t *testing.T) {
	const allow = `{"Effect":"Allow","Principal":"*","Action":"Update:*","Resource":"*"}`
	const deny = `{"Effect":"Deny","Principal":"*","NotAction":"Update:Modify","Resource":"LogicalResourceId/A"}`
	Run(t, func(_ *testing.T, c *Cloud) {
		s := c.Create("test", resources(queueLine("A", "QueueName: a")),
			Map{"StackPolicyBody": `{"Statement":[` + deny + "," + allow + `]}`, "EnableTerminationProtection": true}).Want(model.StackCreated)
		renamed, override := resources(queueLine("A", "QueueName: b")), Map{"StackPolicyDuringUpdateBody": `{"Statement":` + allow + `}`}

		s.Update(resources(queueLine("A", "QueueName: a, DelaySeconds: 1"))).Want(model.StackUpdated)
		s.Update(renamed).Want(model.StackReverted, "does not allow Update:Replace")
		c.User("amy", AllowAll, Deny("cloudformation:SetStackPolicy")).Refused("UnauthorizedOperation", "UpdateStack", Request("test", renamed, override))
		s.Update(renamed, override).Want(model.StackUpdated)
		s.Update(resources(queueLine("B", ""))).Want(model.StackReverted, "does not allow Update:Delete")
		wantQueues(c, "b")

		c.Refused("ValidationError: TerminationProtection", "DeleteStack", Map{"StackName": "test"})
		s.Do("UpdateTerminationProtection", Map{"EnableTerminationProtection": false})
		s.Delete().Want(model.StackDeleted)
	})
}

func TestStacksLendNoPermissions(t *testing.T) {
	allow := func(name string) string { return strings.Replace(Deny(name), "Deny", "Allow", 1) }
	Run(t, func(_ *testing.T, c *Cloud) {
		one, two := resources(queueLine("A", "QueueName: a")), resources(queueLine("A", "QueueName: b"))
		amy := c.User("amy", allow("cloudformation:*"))
		s := Stack{c.Create("test", one).Want(model.StackCreated).ID, amy}
		s.Update(two).Want(model.StackReverted, "not authorized").Delete().Want(model.StackDeleteFailed)
		amy.Refused("ValidationError: Cannot read", "CreateStack", Map{"StackName": "b", "TemplateURL": c.PutObject("private", "t", two)})

		roles := resources(`A: {Type: AWS::IAM::Role, Properties: {RoleName: builder, ManagedPolicyArns: ["arn:aws:iam::aws:policy/AdministratorAccess"],
     AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: cloudformation.amazonaws.com}}]}}}`)
		owner, role := c.Create("role", roles).Want(model.StackCreated), Map{"RoleARN": "arn:aws:iam::" + Account + ":role/builder"}
		amy.Refused("UnauthorizedOperation", "CreateStack", Request("b", two, role))
		built := c.User("bob", allow("cloudformation:*"), allow("iam:PassRole")).Create("b", two, role).Want(model.StackCreated)
		amy.Refused("UnauthorizedOperation", "UpdateStack", Request("b", one))
		amy.Refused("UnauthorizedOperation", "DeleteStack", Map{"StackName": "b"})
		wantQueues(c, "a b")

		// A stack can be deleted although it contains its role, or has lost it.
		owner.Update(roles, role).Want(model.StackUpdated).Delete().Want(model.StackDeleted)
		built.root().Delete().Want(model.StackDeleted)
		s.Delete(Map{"DeletionMode": "FORCE_DELETE_STACK"}).Want(model.StackDeleted)
		wantQueues(c, "a")
	})
}

func TestDrift(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("test", resources(queueLine("A", "DelaySeconds: 1"), queueLine("B", ""), queueLine("C", "")), Map{"Tags": Map{"team": "x"}})
		s.Want(model.StackCreated)
		wantText(t, c.Do("DescribeStackResources", Map{"PhysicalResourceId": s.Physical("A")}).Text("StackResources.2.StackId"), s.ID)
		c.Do("sqs:SetQueueAttributes", Map{"QueueUrl": s.Physical("A"), "Attributes": Map{"DelaySeconds": 2}})
		c.Do("sqs:UntagQueue", Map{"QueueUrl": s.Physical("A"), "TagKeys": "team"})
		c.Do("sqs:DeleteQueue", Map{"QueueUrl": s.Physical("B")})

		wantText(t, c.Do("DescribeStackDriftDetectionStatus", s.Do("DetectStackDrift")).Text("DriftedStackResourceCount"), "2")
		drifts := s.Do("DescribeStackResourceDrifts")
		wantText(t, drifts.Text("StackResourceDrifts.*.StackResourceDriftStatus"), `["MODIFIED","DELETED","IN_SYNC"]`)
		wantText(t, drifts.Text("StackResourceDrifts.0.PropertyDifferences.*.PropertyPath"), `["/DelaySeconds","/Tags/0"]`)

		blind := Stack{s.ID, c.User("amy", AllowAll, Deny("sqs:*"))}
		wantText(t, c.Do("DescribeStackDriftDetectionStatus", blind.Do("DetectStackDrift")).Text("StackDriftStatus"), "UNKNOWN")
		s.Delete().Want(model.StackDeleted)
	})
}

func TestSecretsAreNotShown(t *testing.T) {
	const reference = "{{resolve:secretsmanager:db:SecretString:password}}"
	var audited sync.Map
	Run(t, func(t *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": `{"password": "hush-stored"}`})
		child := c.PutObject("templates", "child", resources("A: {Type: AWS::SSM::Parameter, Properties: {Name: p, Type: String, Value: !Ref P}}")+
			"Parameters: {P: {Type: String}}")
		template := func(more ...string) string {
			return resources(append(more, queueLine("A", `Tags: [{Key: a, Value: !Ref P}, {Key: b, Value: "`+reference+`"}]`),
				`Child: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "`+child+`", Parameters: {P: !Sub "${P} `+reference+`"}}}`)...) +
				"Parameters: {P: {Type: String, NoEcho: true}}"
		}
		s := c.Create("test", template(), Parameters("P", "hush-first")).Want(model.StackCreated)
		wantText(t, c.Do("ssm:GetParameter", Map{"Name": "p"}).Text("Parameter.Value"), "hush-first hush-stored")

		// EC2 quotes an invalid block in its error.
		s.Update(template(`Bad: {Type: AWS::EC2::VPC, DependsOn: Child, Properties: {CidrBlock: !Sub "${P} `+reference+`"}}`), Parameters("P", "hush-second"))
		s.Want(model.StackReverted, "**** ****")
		c.Do("CreateChangeSet", Request("test", template(), Parameters("P", "hush-third"), Map{"ChangeSetName": "a"}))
		s.Do("DetectStackDrift")

		shown := []any{
			s.Do("DescribeChangeSet", Map{"ChangeSetName": "a", "IncludePropertyValues": true}), s.Do("DescribeStackResourceDrifts"),
			c.Do("DescribeStacks", nil), c.Do("jobs:ListJobs", nil), slices.Collect(store.StackEvents.List(c.DB.Stale())),
		}
		for request := range audited.Range {
			shown = append(shown, request)
		}
		for _, v := range shown {
			if strings.Contains(value.JSON(v), "hush") {
				t.Errorf("a secret is in %s", value.JSON(v))
			}
		}
		for row := range store.StackResources.List(c.DB.Stale()) {
			if stored := fmt.Sprintf("%s %s", row.Record, row.Drift); strings.Contains(stored, "hush-stored") {
				t.Errorf("a resolved secret is stored in %s", stored)
			}
		}
	}, func(config *services.Config) {
		config.Audit = func(call trail.Call) {
			if call.Who.InvokedBy != "" { // the trail hides the test's own secrets by the names of their members
				audited.Store(string(call.Request.Document)+call.Message, true)
			}
		}
	})
}

func TestATemplateThatNestsItself(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		template := resources(`A: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "s3://templates/self"}}`)
		c.PutObject("templates", "self", template)
		empty := c.Inventory()
		c.Create("test", template).Want(model.StackRolledBack, "only 10 levels").Delete().Want(model.StackDeleted)
		c.WantInventory(empty)
	})
}

func TestEventsReachATopic(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		inbox := c.Create("inbox", resources(queueLine("Q", ""),
			"T: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: sqs, Endpoint: !GetAtt Q.Arn}]}}",
			`P: {Type: AWS::SQS::QueuePolicy, Properties: {Queues: [!Ref Q], PolicyDocument: {Statement: [
     {Effect: Allow, Action: "sqs:SendMessage", Resource: "*", Principal: {Service: sns.amazonaws.com}}]}}}`)).Want(model.StackCreated)
		c.Create("test", resources(queueLine("A", "")), Map{"NotificationARNs": inbox.Physical("T")}).Want(model.StackCreated)
		var queued string
		for d := range store.Deliveries.List(c.DB.Stale()) {
			queued += d.Event
		}
		wantMatch(t, "the messages", queued, "(?s).*ResourceStatus='CREATE_COMPLETE'.*")
	})
}

func TestChangeSetsLookIntoNestedStacks(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		child := resources(queueLine("A", "QueueName: !Sub '${P}-x'")) + "Parameters: {P: {Type: String, MaxLength: 9}}\nOutputs: {O: {Value: !GetAtt A.QueueName}}"
		nested := func(name, parameter string) string {
			return name + `: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "s3://templates/child", Parameters: {P: ` + parameter + "}}}"
		}
		parent := func(name string) string { return resources(nested("A", name), nested("B", "!GetAtt A.Outputs.O")) }

		c.PutObject("templates", "child", strings.Replace(child, "QueueName", "Name", 1))
		c.Refused("ValidationError: nested stack A: Template error in line 2", "CreateStack", Request("test", parent("a")))
		c.PutObject("templates", "child", child)
		s := c.Create("test", parent("a")).Want(model.StackCreated)

		for name, want := range map[string]string{"a": "[][]", "b": `["True"]["Conditional"]`} {
			c.Do("CreateChangeSet", Request("test", parent(name), Map{"ChangeSetName": name, "IncludeNestedStacks": true}))
			got := ""
			for _, id := range s.Do("DescribeChangeSet", Map{"ChangeSetName": name}).Texts("Changes.*.ResourceChange.ChangeSetId") {
				got += c.Do("DescribeChangeSet", Map{"ChangeSetName": id}).Text("Changes.*.ResourceChange.Replacement")
				c.Refused("ChangeSetNotFound", "ExecuteChangeSet", Map{"ChangeSetName": id})
			}
			wantText(t, got, want)
		}
		s.Do("ExecuteChangeSet", Map{"ChangeSetName": "b"})
		s.Want(model.StackUpdated)
		wantQueues(c, "b-x b-x-x")
	})
}

func TestAStackDoesNotWaitForALostHostForever(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		template := resources("A: {Type: AWS::EC2::Instance, Properties: {InstanceType: t3.nano, ImageId: " + Image + "}}")
		first, second := c.Create("first", template).Want(model.StackCreated), c.Create("second", template).Want(model.StackCreated)
		c.HostsPaused.Store(true)
		first.Delete()
		second.Delete()
		c.Pass(time.Minute)
		first.Delete(Map{"RetainResources": "A"}).Want(model.StackDeleted)

		c.Write(func(tx *store.Tx) error { // simulating that time would take seconds
			row := *slices.Collect(store.StackResources.List(tx))[0]
			row.Updated = row.Updated.Add(-13 * time.Hour)
			return store.StackResources.Put(tx, &row)
		})
		second.Want(model.StackDeleteFailed, "no progress for 13 hours")
	})
}

func TestAnExportCannotMakeAStackReadASecret(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "hush"})
		exporting := resources(queueLine("A", "")) + `Outputs: {O: {Value: "{{resolve:secretsmanager:db}}", Export: {Name: team}}}`
		c.User("amy", AllowAll, Deny("secretsmanager:*")).Create("base", exporting).Want(model.StackCreated)
		c.Refused("ValidationError: export team contains a dynamic reference", "CreateStack",
			Request("test", resources(queueLine("A", "Tags: [{Key: team, Value: !ImportValue team}]"))))
	})
}
