package stacktest

import (
	"os"
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/objects/objectstest"
)

func TestMain(m *testing.M) {
	objectstest.Main()
	os.Exit(m.Run())
}

// Other tests conclude from the inventory that nothing was left behind.
func TestInventoryFollowsResources(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		c.PutObject("templates", "key", "body")
		before := c.Inventory()

		launch := Map{"ImageId": Image, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1}
		id := c.Do("ec2:RunInstances", launch).Text("Instances.0.InstanceId")
		c.ReplaceLeader()
		c.Await("the instance", func() bool {
			return c.Do("ec2:DescribeInstances", nil).Text("Reservations.0.Instances.0.State.Name") == "running"
		})
		if !slices.Contains(c.Inventory(), "instances "+id) {
			t.Errorf("%s is not in %q", id, c.Inventory())
		}

		c.Do("ec2:TerminateInstances", Map{"InstanceIds": id})
		c.WantInventory(before)
	})
}
