package ec2_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/schema"
	"github.com/micacloud/mica/controlplane/state/store"
)

// An upgrade leaves the old schema in force for a day. A field that every launch sets, and whose tag lacks "optional",
// would stop all launches for that long.
func TestEverydayRequestsWorkUnderEverySchema(t *testing.T) {
	for inForce := 1; inForce <= schema.Newest; inForce++ {
		t.Run(fmt.Sprint("schema ", inForce), func(t *testing.T) {
			c := newCloud(t)
			image := store.Images.Get(c.db.Stale(), c.image)
			c.db = store.NewMemoryAt(inForce)
			c.host("host-a1", zoneA, 64, 65536)
			c.update(func(tx *store.Tx) error {
				return errors.Join(ec2.EnsureAccountNetwork(tx, me, region, []string{zoneA}), store.Images.Put(tx, image))
			})
			call := func(name string, params ...string) {
				t.Helper()
				if _, _, err := c.raw(name, params...); err != nil {
					t.Fatalf("%s: %v", name, err)
				}
			}

			group := c.group("web")
			call("AuthorizeSecurityGroupIngress", "GroupId", group, "IpProtocol", "tcp", "FromPort", "22", "ToPort", "22", "CidrIp", "0.0.0.0/0")
			id := c.stopped("SecurityGroupId.1", group)
			call("ModifyInstanceAttribute", "InstanceId", id, "InstanceType.Value", "t3.large")
			call("StartInstances", "InstanceId.1", id)
			c.report(id, model.PhaseRunning, "")
			call("CreateTags", "ResourceId.1", id, "Tag.1.Key", "Name", "Tag.1.Value", "web")
			call("TerminateInstances", "InstanceId.1", id)

			vpc := *ok[gen.CreateVpcResult](c, "CreateVpc", "CidrBlock", "10.1.0.0/16").Vpc.VpcId
			subnet := *ok[gen.CreateSubnetResult](c, "CreateSubnet", "VpcId", vpc, "CidrBlock", "10.1.0.0/24").Subnet.SubnetId
			call("CreateNetworkAcl", "VpcId", vpc)
			call("CreateNetworkInterface", "SubnetId", subnet)
			call("CreateNatGateway", "SubnetId", subnet, "ConnectivityType", "private")
			call("AllocateAddress")
		})
	}
}

// No handler checks the schema for this setting. The store refuses it, because it would be lost.
func TestASettingOfALaterSchemaIsRefused(t *testing.T) {
	c := newCloud(t)
	image := store.Images.Get(c.db.Stale(), c.image)
	c.db = store.NewMemoryAt(1)
	c.update(func(tx *store.Tx) error { return store.Images.Put(tx, image) })

	if _, _, err := c.raw("EnableImageDeregistrationProtection", "ImageId", c.image); !errors.Is(err, store.ErrUpgrading) {
		t.Errorf("got %v, want ErrUpgrading", err)
	}
}
