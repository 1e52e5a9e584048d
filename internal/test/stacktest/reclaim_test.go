package stacktest

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

func instanceLine(image, properties string) string {
	return "A: {Type: AWS::EC2::Instance, Properties: {ImageId: " + image + ", " + properties + "}}"
}

func TestTheEarlierTemplateGetsTheEarlierResource(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		good := resources(instanceLine(Image, "InstanceType: t3.nano"))
		s := c.Create("test", good).Want(model.StackCreated)
		original, before := s.Physical("A"), c.Inventory()
		s.Update(resources(instanceLine(SecondImage, "InstanceType: t3.nano"), badLine), Map{"DisableRollback": true})
		second := s.Want(model.StackUpdateFailed, "A UPDATE_IN_PROGRESS Replacing", "A UPDATE_COMPLETE").Physical("A")

		c.Do("CreateChangeSet", Request("test", good, Map{"ChangeSetName": "back"}))
		changes := s.Do("DescribeChangeSet", Map{"ChangeSetName": "back"})
		wantText(t, changes.Text("Changes.*.ResourceChange.Action"), `["Import","Remove","Remove"]`)
		wantText(t, changes.Text("Changes.1.ResourceChange.PhysicalResourceId"), second)
		wantText(t, s.Update(good).Want(model.StackUpdated).Physical("A"), original)
		c.WantInventory(before)
	})
}

func TestABucketThatWasRemovedByAccidentComesBack(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		const bucket = "A: {Type: AWS::S3::Bucket}"
		s := c.Create("test", resources(bucket)).Want(model.StackCreated)
		name, without := s.Physical("A"), resources(queueLine("B", ""))
		c.PutObject(name, "key", "body")
		s.Update(without).Want(model.StackUpdated, "A DELETE_FAILED")
		wantText(t, s.Update(resources(bucket)).Want(model.StackUpdated).Physical("A"), name)

		s.Update(without).Want(model.StackUpdated)
		s.Update(resources(bucket, badLine)).Want(model.StackReverted, "A DELETE_SKIPPED")
	})
}

func TestLaterPoliciesProtectAReplacedResource(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		halfway := func(name string) Stack {
			s := c.Create(name, resources(queueLine("A", "QueueName: "+name+"1"))).Want(model.StackCreated)
			return s.Update(resources(queueLine("A", "QueueName: "+name+"2"), badLine), Map{"DisableRollback": true}).Want(model.StackUpdateFailed)
		}
		halfway("a").Update(resources(queueLine("A", "QueueName: a2", "UpdateReplacePolicy: Retain"))).Want(model.StackUpdated)

		s := halfway("b")
		s.Do("SetStackPolicy", Map{"StackPolicyBody": `{"Statement":{"Effect":"Allow","Principal":"*","Action":"*","NotResource":"LogicalResourceId/A"}}`})
		s.Update(resources(queueLine("A", "QueueName: b2"))).Want(model.StackUpdated)
		wantQueues(c, "a1 a2 b1 b2")
	})
}

func TestAStackSparesTheResourceOfAnother(t *testing.T) {
	Run(t, func(_ *testing.T, c *Cloud) {
		body := resources(queueLine("A", "QueueName: a"))
		first := c.Create("first", body).Want(model.StackCreated)
		c.Do("sqs:DeleteQueue", Map{"QueueUrl": first.Physical("A")})
		second := c.Create("second", body).Want(model.StackCreated)
		first.Delete().Want(model.StackDeleted)
		wantQueues(c, "a")
		second.Delete().Want(model.StackDeleted)
		wantQueues(c, "")
	})
}

func TestAnImportChangesNothing(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.Do("ssm:PutParameter", Map{"Name": "p", "Type": "String", "Value": "precious"})
		body := resources("A: {Type: AWS::SSM::Parameter, DeletionPolicy: Retain, Properties: {Name: p, Type: String, Value: new}}", badLine)
		set := c.Do("CreateChangeSet", Request("test", body, Map{"ChangeSetName": "a", "ChangeSetType": "CREATE", "ImportExistingResources": true}))
		wantText(t, c.Do("DescribeChangeSet", Map{"ChangeSetName": set["Id"]}).Text("Changes.*.ResourceChange.Action"), `["Import","Add"]`)

		c.Do("ExecuteChangeSet", Map{"ChangeSetName": set["Id"]})
		Stack{set.Text("StackId"), c.Caller}.Want(model.StackRolledBack)
		wantText(t, c.Do("ssm:GetParameter", Map{"Name": "p"}).Text("Parameter.Value"), "precious")
	})
}

func TestARollbackFollowsANewAddress(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		body := func(properties string, more ...string) string {
			const parameter = "P: {Type: AWS::SSM::Parameter, Properties: {Name: p, Type: String, Value: !GetAtt A.PublicIp}}"
			return resources(append(more, instanceLine(Image, properties), parameter)...) + "Outputs: {O: {Value: !GetAtt A.PublicIp, Export: {Name: ip}}}"
		}
		s := c.Create("test", body("InstanceType: t3.nano")).Want(model.StackCreated)
		s.Update(body("InstanceType: t3.bogus")).Want(model.StackReverted)
		s.Update(body("InstanceType: t3.nano, Tenancy: default")).Want(model.StackUpdated)
		if strings.Contains(strings.Join(s.Events(), " "), "Stopping") {
			t.Errorf("the instance was restarted needlessly:\n%s", s.lastEvents())
		}

		c.Create("user", resources(queueLine("A", "", "Metadata: {a: !ImportValue ip}"))).Want(model.StackCreated)
		s.Update(body("InstanceType: t3.micro", badLine)).Want(model.StackReverted, "Stopping")
		address := c.Do("ec2:DescribeInstances", nil).Text("Reservations.0.Instances.0.PublicIpAddress")
		wantText(t, c.Do("ssm:GetParameter", Map{"Name": "p"}).Text("Parameter.Value"), address)
		wantText(t, s.Outputs()["O"], address)
	})
}

func TestRollingBackAnInstanceWarnsAboutItsStack(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("test", resources(instanceLine(Image, "InstanceType: t3.nano"),
			"V: {Type: AWS::EC2::Volume, Properties: {Size: 1, AvailabilityZone: !GetAtt A.AvailabilityZone}}",
			"T: {Type: AWS::EC2::VolumeAttachment, Properties: {VolumeId: !Ref V, InstanceId: !Ref A, Device: /dev/sdf}}")).Want(model.StackCreated)
		instance := Map{"InstanceId": s.Physical("A")}
		image := c.Do("ec2:CreateImage", instance.With(Map{"Name": "before", "NoReboot": true,
			"TagSpecifications": Map{"ResourceType": "image", "Tags": Map{"mica:snapshot-of": s.Physical("A")}}}))
		c.Pass(time.Minute)
		plan := c.Do("jobs:PlanRollback", instance.With(Map{"SnapshotId": image["ImageId"]}))
		wantMatch(t, "the effects", plan.Text("Effects"), ".*"+s.Physical("V")+" belongs to a CloudFormation stack.*")
	})
}
