package e2e

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const shopTemplate = `Description: Café <img src=x>
Parameters:
  Image: {Type: "AWS::EC2::Image::Id"}
  Subnets: {Type: "List<AWS::EC2::Subnet::Id>"}
  Size: {Type: String, Default: t3.nano, AllowedValues: [t3.micro, t3.nano]}
  Range: {Type: String, Default: 10.1.0.0/16, Description: The addresses of the <img src=x> network}
  Phrase: {Type: String, NoEcho: true}
  Pepper: {Type: String, NoEcho: true, Default: hidden-default}
Outputs:
  Greeting: {Value: !Sub "<img src=x> ${Size}", Export: {Name: greeting}}
Resources:
  Server:
    Type: AWS::EC2::Instance
    Properties: {ImageId: !Ref Image, InstanceType: !Ref Size, SubnetId: !Select [0, !Ref Subnets], Tags: [{Key: Name, Value: till}]}
  Login:
    Type: AWS::SecretsManager::Secret
    Properties: {Name: login, SecretString: !Sub "${Phrase} ${Pepper}"}
  Inner:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: "https://templates.s3.amazonaws.com/inner", Parameters: {Range: !Ref Range}}
`

const shopInnerTemplate = `Parameters: {Range: {Type: String}}
Resources: {Network: {Type: "AWS::EC2::VPC", Properties: {CidrBlock: !Ref Range}}}`

const allowIAM = "Allow changes to IAM resources"

// TestConsoleStacks takes a stack from an uploaded template through updates and failures to its deletion.
func TestConsoleStacks(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	image := m.ImportTiny()
	m.Python(fmt.Sprintf(`
s3 = boto3.client("s3", endpoint_url=os.environ["MICA_ENDPOINT"])
s3.create_bucket(Bucket="templates", CreateBucketConfiguration={"LocationConstraint": ec2.meta.region_name})
s3.put_object(Bucket="templates", Key="inner", Body=%q)`, shopInnerTemplate))
	o := newOwner(t, m)

	o.cancelNewStack()
	o.createShopStack()
	o.followStackLinks()
	m.must("DeregisterImage", "ImageId", image)
	o.updateShopStack()
	o.recoverShopStack()

	o.Click("Termination protection…")
	o.Submit("Protect", "on")
	o.Click("Delete stack…")
	o.Refused("TerminationProtection")
	o.Click("Termination protection…")
	o.Submit("Protect", "off")
	o.Click("Delete stack…")
	o.Submit()
	o.seesStackStatus("DELETE_COMPLETE")
	o.open("Stacks")
	o.Sees("No stacks.")
}

func (o *owner) seesStackStatus(status string) {
	o.t.Helper()
	o.until(status, `(status) => document.querySelector(".head .state")?.textContent === status`, status)
}

func (o *owner) executeChangeSet(status string) {
	o.t.Helper()
	o.Click("Execute change set…")
	o.Submit()
	o.seesStackStatus(status)
}

func (o *owner) cancelNewStack() {
	o.open("Stacks")
	o.Click("Create stack…")
	o.Submit("Stack name", "draft", "Template", "Resources: {Clerk: {Type: 'AWS::IAM::User'}}")
	if refusal := o.send(nil); !strings.Contains(refusal, allowIAM) {
		o.t.Fatalf("without the acknowledgement, the error is %q", refusal)
	}

	o.Click("Back")
	o.holds(`document.querySelector("dialog textarea")?.value.includes("Clerk")`)
	o.Submit()
	o.Submit(allowIAM, "on")
	o.seesStackStatus("REVIEW_IN_PROGRESS")
	o.Click("Discard change set…")
	o.Submit()
	o.Sees("No stacks.")
}

// createShopStack uploads the template as Windows PowerShell saves it.
func (o *owner) createShopStack() {
	text := "\ufeff" + strings.ReplaceAll(shopTemplate+"  Clerk: {Type: 'AWS::IAM::User'}\n", "\n", "\r\n")
	encoded, err := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(text)))
	require.NoError(o.t, err)
	file := filepath.Join(o.t.TempDir(), "shop.yaml.txt")
	require.NoError(o.t, os.WriteFile(file, encoded, 0o600))

	o.Click("Create stack…")
	o.Submit("Stack name", "shop", "Template file", file)
	o.holds(`document.querySelectorAll("dialog[open] [type=password]").length === 2`)
	o.Inspect("stack parameters")
	o.Submit("172.31.0.0", "on", "Phrase", "sesame", allowIAM, "on")
	o.Sees("--template-body file://template.yaml")
	o.Click("boto3")
	o.Sees(`"ParameterValue": "10.1.0.0/16"`)
	o.lacks("sesame", "hidden-default")
	o.Click("Close")

	o.executeChangeSet("CREATE_COMPLETE")
	o.Sees("Café <img src=x>")
	o.Sees("<img src=x> t3.nano")
	o.Inspect("stack")
}

// followStackLinks leaves the stack's page and returns in each way. It also renames the instance, which is drift.
func (o *owner) followStackLinks() {
	o.Click("Inner")
	o.Click("Network")
	o.Sees("10.1.0.0/16")
	o.open("Stacks")
	o.Sees("shop-Inner")
	o.Inspect("stacks")
	o.open("Jobs")
	o.Click("shop")
	o.Click("Server")
	o.Sees("aws:cloudformation:logical-id")
	o.Click("shop")
	o.Click("Parameters and template")
	o.Sees("AllowedValues: [t3.micro, t3.nano]")
	o.Inspect("stack template")

	o.open("Tags")
	o.ClickInRow("instance/", "Set tag…")
	o.Submit("Tag key", "Name", "Tag value", "renamed")
	o.Do(chromedp.SendKeys(".find", "shop\r"))
	o.ClickInRow("stack", "shop")
	o.Click("Detect drift…")
	o.Submit()
	o.Sees("MODIFIED")
	o.Sees("renamed")
	o.Inspect("stack drift")
}

// updateShopStack must keep the secrets, and the instance of a deregistered image.
func (o *owner) updateShopStack() {
	o.Click("Update stack…")
	o.Submit("Template", shopTemplate)
	o.Submit("Range", "10.2.0.0/16")
	o.Sees("This affects Clerk, Inner / Network.")
	o.Sees("10.1.0.0/16 → 10.2.0.0/16")
	o.Inspect("stack changes")
	o.executeChangeSet("UPDATE_COMPLETE")

	if got := o.m.query("SecretString", "secretsmanager", "get-secret-value", "--secret-id", "login"); !strings.Contains(got, "sesame hidden-default") {
		o.t.Errorf("after the update, the secret is %s", got)
	}
}

// recoverShopStack cancels an update that waits for a signal. The rollback fails, because a changed resource is gone.
func (o *owner) recoverShopStack() {
	o.Click("Update stack…")
	o.Submit("Template", shopTemplate+`  Gate:
    Type: AWS::CloudFormation::WaitCondition
    DependsOn: Login
    CreationPolicy: {ResourceSignal: {Timeout: PT1H}}`)
	o.Submit("Phrase", "changed")
	o.executeChangeSet("UPDATE_IN_PROGRESS")
	o.Sees("Latest events")
	o.Sees("AWS::CloudFormation::WaitCondition")
	o.m.MustAWS(nil, "secretsmanager", "delete-secret", "--secret-id", "login", "--force-delete-without-recovery")

	o.Click("Cancel update…")
	o.Submit()
	o.seesStackStatus("UPDATE_ROLLBACK_FAILED")
	o.holds(`document.querySelector(".notice.bad").innerText.includes("Login")`)
	o.Inspect("stack failure")
	o.Click("Continue rollback…")
	o.Submit("Login", "on")
	o.seesStackStatus("UPDATE_ROLLBACK_COMPLETE")
}
