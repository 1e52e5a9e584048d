package stacktest

import (
	"context"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/proto/agentpb"
)

const secretReference = "{{resolve:secretsmanager:db}}"

// parameterLine returns a resource that writes a value into the SSM parameter of the same name.
func parameterLine(name, expression string) string {
	return name + ": {Type: AWS::SSM::Parameter, Properties: {Name: " + name + ", Type: String, Value: " + expression + "}}"
}

func (c *Caller) putParameter(name, text string) {
	c.Do("ssm:PutParameter", Map{"Name": name, "Type": "String", "Value": text})
}

func (c *Caller) parameter(name string) string {
	return c.Do("ssm:GetParameter", Map{"Name": name}).Text("Parameter.Value")
}

func TestTwoValuesDoNotFormAReference(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "hush"})
		c.putParameter("host", "{{resolve")
		c.putParameter("port", "secretsmanager:db}}")
		const fromSSM = `Parameters: {Host: {Type: "AWS::SSM::Parameter::Value<String>", Default: host}, ` +
			`Port: {Type: "AWS::SSM::Parameter::Value<String>", Default: port}}`
		const address = `!Sub "${Host}:${Port}"`

		c.Refused("ValidationError: forms the reference", "CreateStack", Request("test", resources(parameterLine("A", address))+fromSSM))

		// The values become known only during the operation if a nested stack returns them.
		child := c.PutObject("templates", "child", resources(queueLine("A", ""))+fromSSM+"\nOutputs: {H: {Value: !Ref Host}, P: {Value: !Ref Port}}")
		c.Create("test", resources(
			`Child: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "`+child+`"}}`,
			parameterLine("A", `!Sub "${Child.Outputs.H}:${Child.Outputs.P}"`),
		)).Want(model.StackRolledBack, "forms the reference")
	})
}

func TestAnAuthorsReferencePassesThroughAttributesAndOutputs(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "hush"})
		child := c.PutObject("templates", "child", resources(queueLine("A", ""))+"Parameters: {P: {Type: String}}\nOutputs: {O: {Value: !Ref P}}")
		template := resources(
			parameterLine("A", `!Sub "{{resolve:secretsmanager:${Secret}}}"`),
			`Child: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "`+child+`", Parameters: {P: !GetAtt A.Value}}}`,
			parameterLine("B", `!Sub "${Child.Outputs.O}!"`),
		) + "Parameters: {Secret: {Type: String}}"

		s := c.Create("test", template, Parameters("Secret", "db")).Want(model.StackCreated)
		wantText(t, c.parameter("B"), "hush!")
		s.Update(template+"\nDescription: again", Parameters("Secret", "db")).Want(model.StackUpdated)
	})
}

func TestAValueCannotChooseAnotherKeyOfASecret(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": `{"user": "amy", "password": "hush"}`})
		template := resources(parameterLine("A", `!Sub "{{resolve:secretsmanager:${Secret}:SecretString:user}}"`)) + "Parameters: {Secret: {Type: String}}"

		c.Create("test", template, Parameters("Secret", "db:SecretString:password::")).Want(model.StackRolledBack, "has more parts")
	})
}

func TestAnArgumentIsAReferenceOnlyWithItsWritersPermissions(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "hush"})
		template := resources(parameterLine("A", "!Ref P")) + "Parameters: {P: {Type: String}}"
		given, role := Parameters("P", secretReference), Map{"RoleARN": c.serviceRole("cloudformation")}

		c.Refused("ValidationError: contains a dynamic reference", "CreateStack", Request("test", template, given, role))
		s := c.Create("test", template, given).Want(model.StackCreated)
		wantText(t, c.parameter("A"), "hush")

		// A stack that has the reference already keeps it.
		s.Update(template+"\nDescription: again", given, role).Want(model.StackUpdated)

		c.putParameter("data", secretReference)
		c.wantAutomation(c.automate(`mainSteps:
- name: deploy
  action: aws:executeAwsApi
  inputs:
    {Service: cloudformation, Api: CreateStack, StackName: other, TemplateURL: "`+c.PutObject("templates", "t", template)+`",
     Parameters: [{ParameterKey: P, ParameterValue: "{{ssm:data}}"}]}`), "Failed", "contains a dynamic reference")
	})
}

// sentScripts has the scripts that guests have received.
type sentScripts struct{ sync.Map }

// record is scriptedGuests, and also keeps the scripts.
func (s *sentScripts) record(config *services.Config) {
	scriptedGuests(config)
	answer := config.Command
	config.Command = func(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error) {
		s.Store(string(c.GetGuestExec().GetScript()), true)
		return answer(ctx, host, c)
	}
}

func (s *sentScripts) want(t *testing.T, text string) {
	t.Helper()
	for script := range s.Range {
		if strings.Contains(script.(string), text) {
			return
		}
	}
	t.Errorf("no script has %s", text)
}

func TestARunbookPassesDataOnAsText(t *testing.T) {
	var sent sentScripts
	Run(t, func(t *testing.T, c *Cloud) {
		c.managedProfile()
		c.Do("ec2:RunInstances", Map{
			"ImageId": Image, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1, "IamInstanceProfile": Map{"Name": "managed"},
			"TagSpecifications": Map{"ResourceType": "instance", "Tags": Map{"a": "b"}},
		})
		c.Pass(2 * time.Minute)

		c.putParameter("/prod/private", "hush")
		c.putParameter("/data", "{{ssm:/prod/private}}")
		const read = `parameters: {Stage: {type: String, default: prod}}
mainSteps:
- name: read
  action: aws:executeAwsApi
  inputs: {Service: ssm, Api: GetParameter, Name: /data}
  outputs: [{Name: Text, Selector: $.Parameter.Value, Type: String}]
`
		const target = `Targets: [{Key: "tag:a", Values: [b]}]`

		c.wantAutomation(c.automate(read+`- name: send
  action: aws:executeAwsApi
  inputs:
    {Service: ssm, Api: SendCommand, DocumentName: AWS-RunShellScript, `+target+`,
     Parameters: {commands: ["output={{ read.Text }} value={{ssm:/data}} own={{ssm:/{{ Stage }}/private}}"]}}`), "Success", "")
		c.Pass(time.Minute)
		sent.want(t, "output={{ssm:/prod/private}} value={{ssm:/prod/private}} own=hush")

		c.wantAutomation(c.automate(read+`- name: save
  action: aws:executeAwsApi
  inputs:
    {Service: ssm, Api: CreateAssociation, Name: AWS-RunShellScript, `+target+`,
     Parameters: {commands: ["{{ read.Text }}"]}}`), "Failed", "would save as a reference")
	}, sent.record)
}

func TestAComponentsContentStaysText(t *testing.T) {
	var sent sentScripts
	Run(t, func(t *testing.T, c *Cloud) {
		c.putParameter("/motd", "'$(echo RAN)'")
		request := c.pipelineRequest(`inputs: {commands: ["echo '{{ssm:/motd}}'"]}`)
		delete(request, "Name")

		c.wantImage(c.builder("CreateImage", request).Pick("ImageBuildVersionArn"), "AVAILABLE", "")
		sent.want(t, "{{ssm:/motd}}")
	}, sent.record)
}
