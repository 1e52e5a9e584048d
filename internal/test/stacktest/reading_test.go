package stacktest

import (
	"net/http"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestAStackFromBeforeSchema24KeepsYesAsText(t *testing.T) {
	template := func(yes, more string) string {
		return `
Parameters: {Wanted: {Type: String, Default: ` + yes + `}}
Conditions: {IsWanted: !Equals [!Ref Wanted, ` + yes + `]}
Resources:
  Always: {Type: "AWS::SQS::Queue"}
  Jobs: {Type: "AWS::SQS::Queue", Condition: IsWanted}
Outputs: {Word: {Value: ` + yes + `}}
` + more
	}
	Run(t, func(t *testing.T, c *Cloud) {
		if got := c.Create("new", template("yes", "")).Want(model.StackCreated).Outputs()["Word"]; got != "true" {
			t.Errorf("a new stack reads yes as %q", got)
		}

		// An earlier release read yes as if it were in quotes.
		s := c.Create("old", template("'yes'", "")).Want(model.StackCreated)
		c.Write(func(tx *store.Tx) error {
			v := *store.StackVersions.Get(tx, s.Row().Version)
			v.YAML11 = false
			return store.StackVersions.Put(tx, &v)
		})
		jobs := s.Physical("Jobs")

		previous := Map{"Parameters": Map{"ParameterKey": "Wanted", "UsePreviousValue": true}}
		for _, description := range []string{"Description: first", "Description: second"} {
			s.Update(template("yes", description), previous).Want(model.StackUpdated)
			c.ReplaceLeader()
			if got := s.Outputs()["Word"]; got != "yes" || s.Physical("Jobs") != jobs {
				t.Errorf("after an update, the old stack reads yes as %q", got)
			}
		}
	})
}

func TestASecretThatIsNoBooleanIsNotFalse(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "rotate", "SecretString": "enabled"})
		c.Create("test", single("AWS::KMS::Key", Map{"EnableKeyRotation": "{{resolve:secretsmanager:rotate}}"})).
			Want(model.StackRolledBack, "EnableKeyRotation must be true or false")
	})
}

func TestARefusedYesNamesTheCause(t *testing.T) {
	template := func(allowed string) string {
		return "Parameters: {Wanted: {Type: String, AllowedValues: " + allowed + "}}\n" + resources(queueLine("A", ""))
	}
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Refused("ValidationError: true, false. In a YAML template, the unquoted words yes", "CreateStack",
			Request("test", template("[Yes, No]"), Parameters("Wanted", "Yes")))

		c.Create("boolean", template("[Yes, No]"), Parameters("Wanted", "true")).Want(model.StackCreated)
		c.Create("quoted", template("['Yes', 'No']"), Parameters("Wanted", "Yes")).Want(model.StackCreated)
	})
}

func TestARunbookPassesYesAsABoolean(t *testing.T) {
	put := func(text, overwrite string) string {
		return `mainSteps:
- name: put
  action: aws:executeAwsApi
  inputs: {Service: ssm, Api: PutParameter, Name: answer, Value: ` + text + `, Overwrite: ` + overwrite + "}\n"
	}
	Run(t, func(t *testing.T, c *Cloud) {
		c.putParameter("answer", "first")
		c.wantAutomation(c.automate(put("second", "no")), "Failed", "ParameterAlreadyExists")
		c.wantAutomation(c.automate(put("second", "maybe")), "Failed", "true or false")

		c.wantAutomation(c.automate(put("'yes'", "yes")), "Success", "")
		wantText(t, c.parameter("answer"), "yes")
	})
}

func TestAnUnknownBucketKeyHeaderIsRefused(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.PutObject("data", "first", "")
		put := func(word string) error {
			header := http.Header{objects.HeaderBucketKey: {word}}
			return c.Env().Bucket(c.DB.Stale(), "data").Put(t.Context(), "second", header, strings.NewReader(""), 0)
		}

		require.NoError(t, put("False"))
		if err := put("enabled"); err == nil || !strings.Contains(err.Error(), "must be true or false") {
			t.Errorf("got %v", err)
		}
	})
}

func TestThePreviewOfAnOldStackKeepsYesAsTextAtAllLevels(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.PutObject("templates", "inner", "Conditions: {IsText: !Equals [yes, 'yes']}\n"+
			resources(queueLine("Always", ""), queueLine("Jobs", "", "Condition: IsText")))
		c.PutObject("templates", "outer", resources(nestedLine("Inner", "s3://templates/inner")))
		s := c.Create("old", resources(queueLine("A", ""))).Want(model.StackCreated)
		editAll(c, store.StackVersions, func(v *model.StackVersion) { v.YAML11 = false })

		template := resources(queueLine("A", ""), nestedLine("Outer", "s3://templates/outer"))
		id := c.Do("CreateChangeSet", Request(s.ID, template, Map{"ChangeSetName": "nested", "IncludeNestedStacks": true})).Text("Id")
		for range 2 {
			id = c.Do("DescribeChangeSet", Map{"ChangeSetName": id}).Text("Changes.0.ResourceChange.ChangeSetId")
		}

		changes := c.Do("DescribeChangeSet", Map{"ChangeSetName": id})
		wantText(t, changes.Text("Changes.*.ResourceChange.LogicalResourceId"), `["Always","Jobs"]`)
	})
}
