package clustertest

import (
	"testing"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestDoctorsAdvice provokes the findings that simulated hosts can have, and runs the commands that doctor advises.
func TestDoctorsAdvice(t *testing.T) {
	testkit.Long(t, testkit.GroupThorough)
	t.Parallel()
	c := Start(t, 1, 0)
	s := c.Servers[0]
	mica := harness.CLI(s.CLI)
	c.migratingHost("new", "Icelake-Server")
	c.migratingHost("old", "Haswell")
	old := c.Agents[1]

	mica.FollowAdvice(t, "CPU models", "host cpu-model set", region+"a", "current")

	// A host that is off cannot check its device.
	old.Stop()
	s.MustCLI("lan", "add", "home", "--device", "eth0")
	mica.FollowAdvice(t, "LAN devices", "lan set", "home", "--host", "old=none")

	// A device disappears while its host is off.
	old.Up("--sim-devices", "1")
	c.prints("0000:01:00", "host", "device", "ls")
	s.MustCLI("host", "device", "add", "old", "--class", "gpu", "--pci", "0000:01:00")
	old.Stop()
	old.Up()
	mica.FollowAdvice(t, "device inventory", "host device rm", "old", "gpu")
}
