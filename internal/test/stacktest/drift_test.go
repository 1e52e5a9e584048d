package stacktest

import (
	"strconv"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
	"github.com/micacloud/mica/controlplane/state/model"
)

// drift returns the status of a stack after a detection, and the results of its resources by their logical IDs.
func (s Stack) drift(request ...Map) (status string, results Map) {
	status = s.As.Do("DescribeStackDriftDetectionStatus", s.Do("DetectStackDrift", request...)).Text("StackDriftStatus")
	results = Map{}
	for _, result := range s.Do("DescribeStackResourceDrifts").Maps("StackResourceDrifts") {
		results[result.Text("LogicalResourceId")] = result
	}
	return status, results
}

// wantDrift checks a stack's status, and that the result of a resource contains some texts.
func (s Stack) wantDrift(status, logical string, texts ...string) {
	t := s.As.cloud.t
	t.Helper()
	got, results := s.drift()
	if got != status {
		t.Errorf("the stack is %s, want %s: %s", got, status, value.JSON(results))
	}
	for _, text := range texts {
		if !strings.Contains(results.Text(logical), text) {
			t.Errorf("the result lacks %q: %s", text, results.Text(logical))
		}
	}
	if strings.Contains(value.JSON(results), "hush") {
		t.Errorf("a secret is in %s", value.JSON(results))
	}
}

func TestDriftComparesTextExactly(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		for n, texts := range [][2]string{
			{"1.10", "1.1"}, {"12345678901234567890", "12345678901234567891"}, {"True", "true"}, {`{"a":[1,2]}`, `{"a":[2,1]}`},
		} {
			name := "P" + strconv.Itoa(n)
			s := c.Create(name, resources(parameterLine(name, strconv.Quote(texts[0])))).Want(model.StackCreated)
			s.wantDrift("IN_SYNC", name)

			c.Do("ssm:PutParameter", Map{"Name": name, "Value": texts[1], "Overwrite": true})
			s.wantDrift("DRIFTED", name, "/Value")
		}
	})
}

func TestDriftComparesLongNumbersAndTheOrderOfCommands(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		const content = `{"schemaVersion": "2.2", "parameters": {"n": {"type": "String", "default": 12345678901234567890}},` +
			`"mainSteps": [{"name": "a", "action": "aws:runShellScript", "inputs": {"runCommand": ["backup", "delete"]}}]}`
		s := c.Create("test", resources("A: {Type: AWS::SSM::Document, Properties: {DocumentType: Command, Content: "+content+"}}"))
		s.Want(model.StackCreated).wantDrift("IN_SYNC", "A")

		for path, change := range map[string][2]string{"/default": {"7890}", "7891}"}, "/runCommand/0": {`"backup", "delete"`, `"delete", "backup"`}} {
			added := c.Do("ssm:UpdateDocument", Map{"Name": s.Physical("A"), "Content": strings.Replace(content, change[0], change[1], 1)})
			c.Do("ssm:UpdateDocumentDefaultVersion", added.Map("DocumentDescription").Pick("Name", "DocumentVersion"))
			s.wantDrift("DRIFTED", "A", path)
		}
	})
}

func TestDriftComparesPropertiesWithSecrets(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Do("secretsmanager:CreateSecret", Map{"Name": "db", "SecretString": "hush"})
		s := c.Create("test", resources(
			`A: {Type: AWS::EC2::SecurityGroup, Properties: {GroupDescription: d, GroupName: web, SecurityGroupIngress: `+
				`[{IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/8, Description: "`+secretReference+`"}]}}`,
			"B: {Type: AWS::SecretsManager::Secret, Properties: {SecretString: hush-plain}}",
		)).Want(model.StackCreated)
		s.wantDrift("IN_SYNC", "A")
		Stack{s.ID, c.User("amy", AllowAll, Deny("secretsmanager:GetSecretValue"))}.wantDrift("UNKNOWN", "A", "a secret cannot be read")

		c.Do("secretsmanager:PutSecretValue", Map{"SecretId": s.Physical("B"), "SecretString": "hush-other"})
		s.wantDrift("UNKNOWN", "B", "current version")

		c.Do("ec2:AuthorizeSecurityGroupIngress", Map{"GroupName": "web", "IpProtocol": "tcp", "FromPort": 22, "ToPort": 22, "CidrIp": "0.0.0.0/0"})
		s.wantDrift("DRIFTED", "A", "/SecurityGroupIngress")
	})
}

func TestDriftTellsAdditionsByHandFromThoseOfOtherResources(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		const document = `PolicyDocument: {Statement: [{Effect: Allow, Action: "s3:GetObject", Resource: "*"}]}`
		s := c.Create("test", resources(
			"A: {Type: AWS::IAM::User, Properties: {ManagedPolicyArns: [!Ref Listed], Policies: [{PolicyName: own, "+document+"}]}}",
			"Inline: {Type: AWS::IAM::Policy, Properties: {PolicyName: other, Users: [!Ref A], "+document+"}}",
			"Listed: {Type: AWS::IAM::ManagedPolicy, Properties: {Users: [], "+document+"}}",
			"Listing: {Type: AWS::IAM::ManagedPolicy, Properties: {Users: [!Ref A], "+document+"}}",
			"Unused: {Type: AWS::IAM::ManagedPolicy, Properties: {"+document+"}}",
		)).Want(model.StackCreated)
		s.wantDrift("IN_SYNC", "A")

		c.Do("iam:PutUserPolicy", Map{"UserName": s.Physical("A"), "PolicyName": "admin", "PolicyDocument": `{"Statement":[` + AllowAll + `]}`})
		c.Do("iam:AttachUserPolicy", Map{"UserName": s.Physical("A"), "PolicyArn": s.Physical("Unused")})
		s.wantDrift("DRIFTED", "A", "/Policies/1", "/ManagedPolicyArns/1")
	})
}

func TestDriftOfNestedStacks(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		const parameters = "Parameters: {P: {Type: String, NoEcho: true}}"
		url := c.PutObject("templates", "child", resources(queueLine("Queue", "DelaySeconds: 1"))+parameters)
		s := c.Create("test", resources(`A: {Type: AWS::CloudFormation::Stack, Properties: {TemplateURL: "`+url+`", Parameters: {P: hush}}}`))
		s.Want(model.StackCreated).wantDrift("IN_SYNC", "A")
		child := Stack{s.Physical("A"), s.As}

		denied := `{"Effect":"Deny","Action":"cloudformation:*","Resource":"` + child.ID + `"}`
		Stack{s.ID, c.User("amy", AllowAll, denied)}.wantDrift("UNKNOWN", "A", "nested stack was not checked")
		Stack{s.ID, c.User("bob", AllowAll, Deny("sqs:*"))}.wantDrift("UNKNOWN", "A", "Queue: ")

		c.Do("sqs:SetQueueAttributes", Map{"QueueUrl": child.Physical("Queue"), "Attributes": Map{"DelaySeconds": 2}})
		s.wantDrift("DRIFTED", "A", "/Resources/Queue")

		// The nested stack now fits its own template, but that is not the parent's.
		child.Update(resources(queueLine("Queue", "DelaySeconds: 2"))+parameters, Parameters("P", "hush-other"))
		child.Want(model.StackUpdated).wantDrift("IN_SYNC", "Queue")
		s.wantDrift("DRIFTED", "A", "/TemplateURL", "/Parameters")
	})
}

func TestCheckingOneResourceKeepsTheOthersResults(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("test", resources(queueLine("A", ""), queueLine("B", ""))).Want(model.StackCreated)
		onlyA := func() string {
			status, _ := s.drift(Map{"LogicalResourceIds": "A"})
			return status
		}
		wantText(t, onlyA(), "NOT_CHECKED")
		s.wantDrift("IN_SYNC", "B")

		c.Do("sqs:DeleteQueue", Map{"QueueUrl": s.Physical("B")})
		s.Do("DetectStackResourceDrift", Map{"LogicalResourceId": "B"})
		wantText(t, s.Do("DescribeStacks").Text("Stacks.0.DriftInformation.StackDriftStatus"), "DRIFTED")
		wantText(t, onlyA(), "DRIFTED")
	})
}
