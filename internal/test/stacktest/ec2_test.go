package stacktest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// wantTexts checks a response, given paths and their texts in turn.
func wantTexts(t *testing.T, response Map, pairs ...string) {
	t.Helper()
	for pair := range slices.Chunk(pairs, 2) {
		if got := response.Text(pair[0]); got != pair[1] {
			t.Errorf("%s is %q, want %q", pair[0], got, pair[1])
		}
	}
}

// ec2Resource returns a line of a template's resources.
func ec2Resource(logical, kind, properties string, attributes ...string) string {
	return fmt.Sprintf("\n  %s: {Type: 'AWS::EC2::%s', Properties: {%s}, %s}", logical, kind, properties, strings.Join(attributes, ", "))
}

func ec2FailureAfter(logical string) string {
	return ec2Resource("Failing", "RouteTable", "VpcId: vpc-00000000000000000", "DependsOn: "+logical)
}

func serverTemplate(instanceType string) string {
	return "Resources:" + ec2Resource("Server", "Instance", "AvailabilityZone: eu-central-1a, ImageId: "+Image+", InstanceType: "+instanceType)
}

func describeServer(s Stack) Map {
	return s.As.Do("ec2:DescribeInstances", Map{"InstanceIds": s.Physical("Server")}).Map("Reservations.0.Instances.0")
}

// failBoots makes the hosts fail to start instances of a type.
func failBoots(c *Cloud, instanceType string) {
	c.SetHook(func(ctx context.Context, m store.Meta, change func(*store.Tx) error) error {
		return c.DB.Update(ctx, m, func(tx *store.Tx) (err error) {
			if err := change(tx); err != nil {
				return err
			}
			for i := range store.Instances.List(tx) {
				if b := lifecycle.Boot(tx, i); i.Type == instanceType && b != nil && b.Phase != model.PhaseReleased {
					err = errors.Join(err, lifecycle.ReportBoot(tx, b.Host, lifecycle.BootReport{
						Instance: i.ID, Epoch: b.Epoch, Phase: model.PhaseReleased, Cause: model.EndFailed,
					}))
				}
			}
			return err
		})
	})
}

func TestInstanceThatDoesNotBoot(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		failBoots(c, "t3.small")
		c.Create("broken", serverTemplate("t3.small")).Want("ROLLBACK_COMPLETE", "is terminated. Server.InternalError")

		s := c.Create("web", serverTemplate("t3.micro")).Want(model.StackCreated)
		s.Update(serverTemplate("t3.small")).Want(model.StackReverted, "did not start. Server.InternalError")
		wantTexts(t, describeServer(s), "State.Name", "running", "InstanceType", "t3.micro")
	})
}

func TestInstanceUpdateKeepsItsState(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("web", serverTemplate("t3.micro")).Want(model.StackCreated)
		id := s.Physical("Server")
		if tags := provider.TagsIn(describeServer(s)["Tags"]); tags[provider.TagStackID] != s.ID {
			t.Errorf("the tags are %v", tags)
		}
		s.Update(serverTemplate("t3.small")).Want(model.StackUpdated)
		wantTexts(t, describeServer(s), "InstanceId", id, "State.Name", "running", "InstanceType", "t3.small")

		for _, state := range []string{"stopping", "pending"} {
			s.Update(serverTemplate("t3.large"))
			c.Await(state, func() bool { return describeServer(s).Text("State.Name") == state })
			s.Do("CancelUpdateStack")
			wantTexts(t, describeServer(s.Want(model.StackReverted)), "State.Name", "running", "InstanceType", "t3.small")
		}

		// A repeated update must not take the interrupted change for finished.
		for range 2 {
			s.Update(serverTemplate("t3.wrong"), Map{"DisableRollback": true}).Want("UPDATE_FAILED")
		}
		s.Do("RollbackStack")
		wantTexts(t, describeServer(s.Want(model.StackReverted)), "State.Name", "running", "InstanceType", "t3.small")

		c.Do("ec2:StopInstances", Map{"InstanceIds": id})
		s.Update(serverTemplate("t3.large")).Want(model.StackUpdated)
		wantTexts(t, describeServer(s), "InstanceId", id, "State.Name", "stopped", "InstanceType", "t3.large")
	})
}

func TestVolumeKeepsItsData(t *testing.T) {
	template := func(zone, size, device string) string {
		return serverTemplate("t3.micro") +
			ec2Resource("Disk", "Volume", "AvailabilityZone: "+Region+zone+", Size: "+size, "DeletionPolicy: Snapshot") +
			ec2Resource("Attached", "VolumeAttachment", "VolumeId: !Ref Disk, InstanceId: !Ref Server, Device: "+device)
	}
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("data", template("a", "10", "/dev/sdf")).Want(model.StackCreated)
		id := s.Physical("Disk")

		s.Update(template("a", "5", "/dev/sdf")).Want(model.StackReverted, "cannot be smaller")
		c.Refused("ValidationError: AvailabilityZone", "UpdateStack", Request(s.ID, template("b", "10", "/dev/sdf")))
		s.Update(template("a", "20", "/dev/xvda")).Want(model.StackReverted, "already in use", "keeps its size of 20 GiB")
		wantTexts(t, c.Do("ec2:DescribeVolumes", Map{"VolumeIds": id}).Map("Volumes.0"), "Size", "20", "Attachments.0.Device", "/dev/sdf")
		s.Update(template("a", "20", "/dev/sdf")).Want(model.StackUpdated)

		server := Map{"InstanceId": s.Physical("Server"), "ExcludeBootVolume": true}
		copied := c.Do("ec2:CreateSnapshots", Map{"InstanceSpecification": server, "CopyTagsFromSource": "volume"})
		wantTexts(t, copied.Map("Snapshots.0"), "VolumeId", id, "Tags.0", "")

		s.Delete().Want(model.StackDeleted)
		c.Refused("InvalidVolume.NotFound", "ec2:DescribeVolumes", Map{"VolumeIds": id})
		final := c.Do("ec2:DescribeSnapshots", Map{"Filters": Map{"Name": "description", "Values": "Final*"}})
		wantTexts(t, final.Map("Snapshots.0"), "VolumeId", id, "State", "completed")
	})
}

func TestRollbackRestoresDeleteOnTermination(t *testing.T) {
	template := func(root, data string) string {
		return serverTemplate(fmt.Sprintf("t3.micro, BlockDeviceMappings: ["+
			"{DeviceName: /dev/sda1, Ebs: {VolumeSize: 4, %s}}, {DeviceName: /dev/sdf, Ebs: {VolumeSize: 1, %s}}]", root, data))
	}
	Run(t, func(t *testing.T, c *Cloud) {
		const flags = "BlockDeviceMappings.*.Ebs.DeleteOnTermination"
		s := c.Create("web", template("", "")).Want(model.StackCreated)
		id, changed := s.Physical("Server"), template("DeleteOnTermination: false", "DeleteOnTermination: true")
		wantTexts(t, describeServer(s.Update(changed+ec2FailureAfter("Server")).Want(model.StackReverted)), flags, "[true,false]")
		wantTexts(t, describeServer(s.Update(changed).Want(model.StackUpdated)), flags, "[false,true]", "InstanceId", id)
	})
}

func TestRouteWaitsForItsGateway(t *testing.T) {
	template := serverTemplate("t3.micro") + ec2Resource("Vpc", "VPC", "CidrBlock: 10.0.0.0/16") +
		ec2Resource("Gateway", "InternetGateway", "") + ec2Resource("Table", "RouteTable", "VpcId: !Ref Vpc") +
		ec2Resource("Attached", "VPCGatewayAttachment", "VpcId: !Ref Vpc, InternetGatewayId: !Ref Gateway", "DependsOn: Server") +
		ec2Resource("Route", "Route", "RouteTableId: !Ref Table, DestinationCidrBlock: 0.0.0.0/0, GatewayId: !Ref Gateway")
	Run(t, func(_ *testing.T, c *Cloud) {
		c.Create("web", template).Want(model.StackCreated).Delete().Want(model.StackDeleted)
	})
}

func TestDefaultEgressRule(t *testing.T) {
	group := func(rules string) string {
		return "Resources:" + ec2Resource("Group", "SecurityGroup", "GroupDescription: web, SecurityGroupEgress: ["+rules+"]")
	}
	separate := ec2Resource("Rule", "SecurityGroupEgress", "GroupId: !GetAtt Group.GroupId, IpProtocol: -1, CidrIp: 10.2.0.0/16")
	Run(t, func(t *testing.T, c *Cloud) {
		s := c.Create("web", group("")).Want(model.StackCreated)
		for _, step := range []struct {
			template string
			status   model.StackStatus
			ranges   string
		}{
			{group("") + separate + ec2FailureAfter("Rule"), model.StackReverted, "[0.0.0.0/0]"},
			{group("{IpProtocol: -1, CidrIp: 10.1.0.0/16}"), model.StackUpdated, "[10.1.0.0/16]"},
			{group("{IpProtocol: -1, CidrIp: 0.0.0.0/0}") + separate, model.StackUpdated, "[0.0.0.0/0 10.2.0.0/16]"},
			{group("{IpProtocol: -1, CidrIp: 10.1.0.0/16}"), model.StackUpdated, "[10.1.0.0/16]"},
			{group(""), model.StackUpdated, "[0.0.0.0/0]"},
			{group("") + separate, model.StackUpdated, "[10.2.0.0/16]"},
			{group(""), model.StackUpdated, "[]"},
		} {
			s.Update(step.template).Want(step.status)
			found := c.Do("ec2:DescribeSecurityGroups", Map{"GroupNames": s.Physical("Group")})
			ranges := found.Texts("SecurityGroups.0.IpPermissionsEgress.0.IpRanges.*.CidrIp")
			slices.Sort(ranges)
			if fmt.Sprint(ranges) != step.ranges {
				t.Fatalf("outbound traffic may go to %v, want %s, after\n%s", ranges, step.ranges, step.template)
			}
		}
	})
}

func TestPrivateKeyIsOnlyInParameterStore(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.Create("key", "Resources:"+ec2Resource("Key", "KeyPair", "KeyName: web, KeyType: ed25519")).Want(model.StackCreated)
		name := "/ec2/keypair/" + c.Do("ec2:DescribeKeyPairs", nil).Text("KeyPairs.0.KeyPairId")
		if got := c.Do("ssm:GetParameter", Map{"Name": name, "WithDecryption": true}); !strings.Contains(got.Text("Parameter.Value"), "PRIVATE") {
			t.Errorf("the parameter is %v", got)
		}
		for row := range store.StackResources.List(c.DB.Stale()) {
			if strings.Contains(string(row.Record), "PRIVATE") {
				t.Errorf("the stack has recorded the key: %s", row.Record)
			}
		}
	})
}
