package ec2_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/testkit"
)

// client runs a third-party client, with its own home directory, against a cloud with simulated hosts. It returns the
// output.
func client(t *testing.T, home string, env []string, name string, args ...string) (string, error) {
	t.Helper()
	cmd := exec.Command(name, args...)
	cmd.Env = append(append(clientEnv(t), "HOME="+home), env...)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// leftovers checks that a client has cleaned up its instances, all key pairs, and all groups except the default group.
func leftovers(t *testing.T, c *cloud) {
	t.Helper()
	launched := 0
	for i := range store.Instances.List(c.db.Stale()) {
		launched++
		if i.Effective() != model.WantTerminated {
			t.Errorf("%s is left", i.ID)
		}
	}
	if launched != 1 {
		t.Errorf("%d instances were launched", launched)
	}
	for k := range store.KeyPairs.List(c.db.Stale()) {
		t.Errorf("the key pair %s is left", k.Name)
	}
	for g := range store.SecurityGroups.List(c.db.Stale()) {
		if g.Name != "default" {
			t.Errorf("the group %s is left", g.Name)
		}
	}
}

// TestFog launches, tags, waits for and terminates an instance with fog-aws.
func TestFog(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	testkit.NeedProgram(t, "ruby")
	if exec.Command("ruby", "-e", "require 'fog/aws'").Run() != nil {
		testkit.Skip(t, "needs fog-aws (ruby-fog-aws)")
	}
	c, address := serveCloud(t)
	out, err := client(t, t.TempDir(), nil, "ruby", filepath.Join("testdata", "clients", "server.rb"), address, c.image)
	if err != nil || !strings.HasSuffix(out, "fine\n") {
		t.Fatalf("%v\n%s", err, out)
	}
	leftovers(t, c)
}

// TestLibcloud does the same with Apache Libcloud.
func TestLibcloud(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	const python = "/usr/bin/python3"
	if exec.Command(python, "-c", "import libcloud").Run() != nil {
		testkit.Skip(t, "needs Libcloud (python3-libcloud)")
	}
	c, address := serveCloud(t)
	out, err := client(t, t.TempDir(), nil, python, filepath.Join("testdata", "clients", "node.py"), address[strings.LastIndexByte(address, ':')+1:], c.image)
	if err != nil || out != "fine\n" {
		t.Fatalf("%v\n%s", err, out)
	}
	leftovers(t, c)
}

// TestPacker builds an image with the amazon-ebs builder.
func TestPacker(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	testkit.NeedProgram(t, "packer")
	c, address := serveCloud(t)
	c.keepsSnapshots()
	out, err := client(t, t.TempDir(), []string{"CHECKPOINT_DISABLE=1", "PACKER_NO_COLOR=1"}, "packer", "build", "-color=false",
		"-var", "endpoint="+address, "-var", "image="+c.image, filepath.Join("testdata", "clients", "packer.json"))
	if err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	built := ok[gen.DescribeImagesResult](c, "DescribeImages", "Filter.1.Name", "tag:made-by", "Filter.1.Value.1", "packer").Images
	if len(built) != 1 || *built[0].Name != "built" || *built[0].State != "available" {
		t.Errorf("built %+v", built)
	}
	leftovers(t, c)
}
