package clustertest

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// gatedRunbook creates a VPC, waits for the key pairs "first" and "second", and then tags the VPC. Its last step needs the
// output of its first.
const gatedRunbook = `
schemaVersion: "0.3"
parameters: {Name: {type: String}}
mainSteps:
- name: vpc
  action: aws:executeAwsApi
  inputs: {Service: ec2, Api: CreateVpc, CidrBlock: 10.1.0.0/16}
  outputs: [{Name: ID, Selector: $.Vpc.VpcId, Type: String}]
- {name: nap, action: "aws:sleep", inputs: {Duration: PT1S}}
- name: first
  action: aws:waitForAwsResourceProperty
  inputs: {Service: ec2, Api: DescribeKeyPairs, PropertySelector: "$.KeyPairs[0].KeyName", DesiredValues: [first, second]}
- name: second
  action: aws:waitForAwsResourceProperty
  inputs: {Service: ec2, Api: DescribeKeyPairs, PropertySelector: "$.KeyPairs[0].KeyName", DesiredValues: [second]}
- name: tag
  action: aws:executeAwsApi
  inputs: {Service: ec2, Api: CreateTags, Resources: ["{{ vpc.ID }}"], Tags: [{Key: by, Value: "{{ Name }}"}]}
`

// unfinished is an operation that the old release has begun.
type unfinished struct {
	name string
	show harness.Raw
	// The response to show contains before at the upgrade, and after at the end.
	before, after string
}

// TestOperationsContinueAfterAnUpgrade upgrades a server in the middle of each kind of operation that simulated hosts can run.
// Package e2e has commands and backup jobs. The runbooks take steps both before and after the schema is raised.
func TestOperationsContinueAfterAnUpgrade(t *testing.T) {
	testkit.Long(t, testkit.GroupUpgrade)
	today, err := harness.Shared()
	require.NoError(t, err)
	c := startWith(t, released(t, "a8b884d"), 1, 1)
	s, host := c.Servers[0], c.Agents[0]
	resized := c.launch()

	subnet := regexp.MustCompile(`subnet-\w+`).FindString(s.Must("DescribeSubnets"))
	s.MustCLI("experiment", "create", "cut", "--fault", "disconnect", "--target", subnet, "--duration", "1h")
	experiment := s.MustCLI("experiment", "start", "cut", "--yes", "--no-wait")
	testkit.Wait(t, patience, "the fault", func() bool { return strings.Contains(s.Must("DescribeNetworkAcls"), "managedByFIS") })

	host.Stop() // the operations that need it must wait
	all := append(s.beginRunbooks(), s.beginStack(), s.beginResize(resized), s.beginBuild())
	for _, o := range all {
		s.awaitText(o.name, o.show, o.before)
	}

	s.Stop()
	for _, p := range []*Process{s, host} {
		p.bin = today
		p.Up()
	}
	s.Ready()
	s.Must("CreateKeyPair", "KeyName", "first", "KeyType", "ed25519")
	s.awaitText(all[0].name, all[0].show, `"CurrentStepName":"second"`)

	testkit.Wait(t, patience, "the upgrade to be finished", func() bool {
		out, err := s.CLI("cluster", "upgrade", "--finish")
		return err == nil && strings.Contains(out, fmt.Sprint("schema ", store.Schema))
	})
	s.Must("DeleteKeyPair", "KeyName", "first")
	s.Must("CreateKeyPair", "KeyName", "second", "KeyType", "ed25519")
	s.Must("cloudformation:SignalResource", "StackName", "test", "LogicalResourceId", "Gate", "UniqueId", "a", "Status", "SUCCESS")
	s.MustCLI("experiment", "stop", experiment)

	for _, o := range all {
		s.awaitText(o.name, o.show, o.after)
	}
	if tagged := s.Must("DescribeVpcs", "Filter.1.Name", "tag-key", "Filter.1.Value.1", "by"); strings.Count(tagged, "<vpcId>") != 2 {
		t.Errorf("want the VPCs of the runbook and the window, got %s", tagged)
	}
	if strings.Contains(s.Must("DescribeNetworkAcls"), "managedByFIS") {
		t.Error("the experiment has not undone its fault")
	}
}

// send returns a text member of the response to a request that must work.
func (p *Process) send(r harness.Raw, member string) string {
	p.t.Helper()
	body, err := r.Call(p.t.Context(), p.API())
	require.NoError(p.t, err)
	_, rest, _ := strings.Cut(body, `"`+member+`":"`)
	text, _, _ := strings.Cut(rest, `"`)
	return text
}

func (p *Process) awaitText(name string, r harness.Raw, text string) {
	p.t.Helper()
	var body string
	var err error
	defer func() {
		if !strings.Contains(body, text) {
			p.t.Logf("%s: %s %v", name, body, err)
		}
	}()
	testkit.Wait(p.t, patience, name+" to show "+text, func() bool {
		body, err = r.Call(p.t.Context(), p.API())
		return strings.Contains(body, text)
	})
}

func ssmRequest(action, format string, args ...any) harness.Raw {
	return harness.JSON("ssm", "AmazonSSM."+action, fmt.Sprintf(format, args...))
}

func restRequest(service, method, path, format string, args ...any) harness.Raw {
	return harness.Raw{Service: service, Method: method, Path: path, Body: fmt.Sprintf(format, args...)}
}

func (p *Process) createRole(name, service, policy string) string {
	p.Must("iam:CreateRole", "RoleName", name, "AssumeRolePolicyDocument",
		`{"Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"`+service+`.amazonaws.com"}}}`)
	p.Must("iam:AttachRolePolicy", "RoleName", name, "PolicyArn", "arn:aws:iam::aws:policy/"+policy)
	return "arn:aws:iam::" + account + ":role/" + name
}

// beginRunbooks starts gatedRunbook by hand, and in a maintenance window.
func (p *Process) beginRunbooks() []unfinished {
	p.send(ssmRequest("CreateDocument", `{"Name":"gated","DocumentType":"Automation","DocumentFormat":"YAML","Content":%q}`, gatedRunbook), "")
	id := p.send(ssmRequest("StartAutomationExecution", `{"DocumentName":"gated","Parameters":{"Name":["hand"]}}`), "AutomationExecutionId")

	window := p.send(ssmRequest("CreateMaintenanceWindow",
		`{"Name":"nightly","Schedule":"rate(30 days)","Duration":2,"Cutoff":0,"AllowUnassociatedTargets":true}`), "WindowId")
	p.send(ssmRequest("RegisterTaskWithMaintenanceWindow", `{"WindowId":%q,"TaskType":"AUTOMATION","TaskArn":"gated",
		"TaskInvocationParameters":{"Automation":{"Parameters":{"Name":["window"]}}}}`, window), "")
	soon := time.Now().UTC().Add(10 * time.Second).Format("at(2006-01-02T15:04:05)")
	p.send(ssmRequest("UpdateMaintenanceWindow", `{"WindowId":%q,"Schedule":%q}`, window, soon), "")

	return []unfinished{
		{"the runbook", ssmRequest("GetAutomationExecution", `{"AutomationExecutionId":%q}`, id),
			`"CurrentStepName":"first"`, `"AutomationExecutionStatus":"Success"`},
		{"the window", ssmRequest("DescribeMaintenanceWindowExecutions", `{"WindowId":%q}`, window), "IN_PROGRESS", `"Status":"SUCCESS"`},
	}
}

func (p *Process) beginStack() unfinished {
	p.Must("cloudformation:CreateStack", "StackName", "test", "TemplateBody", `Resources:
  Gate: {Type: AWS::CloudFormation::WaitCondition, CreationPolicy: {ResourceSignal: {Timeout: PT1H}}}
  Topic: {Type: AWS::SNS::Topic, DependsOn: Gate}`)
	show := harness.Query("cloudformation", harness.Form("DescribeStacks", "2010-05-15", "StackName", "test"))
	return unfinished{"the stack", show, "CREATE_IN_PROGRESS", "CREATE_COMPLETE"}
}

func (p *Process) beginResize(instance string) unfinished {
	p.send(harness.JSON("jobs", "MicaJobs.StartResize", fmt.Sprintf(`{"InstanceId":%q,"InstanceType":"t3.small"}`, instance)), "")
	show := harness.JSON("jobs", "MicaJobs.ListJobs", fmt.Sprintf(`{"Subject":%q}`, instance))
	return unfinished{"the resize", show, `"State":"running"`, `"State":"succeeded"`}
}
