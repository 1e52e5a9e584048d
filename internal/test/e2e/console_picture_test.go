package e2e

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestConsoleTracesAPacket traces a packet on the network map, and takes the picture docs/pics/console-network.png.
func TestConsoleTracesAPacket(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	dir := cmp.Or(os.Getenv("MICA_SHOTS"), t.TempDir())
	require.NoError(t, os.MkdirAll(dir, 0o755))
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "6"}})
	ami := m.ImportTiny()
	named := func(kind, name string) string {
		return "--tag-specifications=ResourceType=" + kind + ",Tags=[{Key=Name,Value=" + name + "}]"
	}
	create := func(id string, args ...string) string {
		return strings.TrimSpace(m.query(id, append([]string{"ec2"}, args...)...))
	}
	vpc := create("Vpc.VpcId", "create-vpc", "--cidr-block", "10.0.0.0/16", named("vpc", "shop"))
	for _, s := range []struct {
		name, block string
		instances   []string
	}{{"public", "10.0.0.0/24", []string{"lb-1", "lb-2"}}, {"app", "10.0.10.0/24", nil}, {"data", "10.0.20.0/24", []string{"db-1", "db-2"}}} {
		subnet := create("Subnet.SubnetId", "create-subnet", "--vpc-id", vpc, "--cidr-block", s.block, named("subnet", s.name))
		for _, name := range s.instances {
			m.Run("--image-id", ami, "--instance-type", "t3.micro", "--subnet-id", subnet, named("instance", name))
		}
		if s.instances == nil {
			m.MustAWS(nil, "ec2", "run-instances", "--image-id", ami, "--instance-type", "t3.nano", "--subnet-id", subnet, "--count", "60")
		}
	}
	for _, name := range []string{"git", "wiki", "ci"} {
		m.WaitState(m.Run("--image-id", ami, "--instance-type", "t3.micro", named("instance", name)), "running")
	}
	b := m.Browser()
	b.SignIn()
	b.Do(chromedp.Navigate(b.At("/network")))
	b.Sees("db-2")
	b.Fill("Source", "lb-1\t")
	b.Fill("Destination", "db-1\t")
	b.Click("Test")
	b.Sees("Reachable")
	b.Shot(filepath.Join(dir, "console-network.png"), 1300, 785, false)
}
