package stacktest

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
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
