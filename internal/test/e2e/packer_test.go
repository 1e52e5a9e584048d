package e2e

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// Packer changes a real Debian over SSH and creates an image from it. An instance of that image boots, and has the
// change.
func TestPackerBuildsDebian(t *testing.T) {
	testkit.Long(t, testkit.GroupPacker)
	testkit.NeedProgram(t, "packer")
	m := real(t)
	cmd := exec.Command("packer", "build", "-color=false", "-")
	cmd.Env = append(m.Env(), "CHECKPOINT_DISABLE=1", "HOME="+m.Dir)
	cmd.Stdin = strings.NewReader(fmt.Sprintf(`{
		"builders": [{"type": "amazon-ebs", "region": %q, "custom_endpoint_ec2": "http://%s", "skip_metadata_api_check": true,
			"source_ami": %q, "instance_type": "t3.micro", "ssh_username": "debian", "ssh_timeout": "15m", "ssh_handshake_attempts": 100,
			"ami_name": "built", "aws_polling": {"delay_seconds": 2, "max_attempts": 600}}],
		"provisioners": [{"type": "shell", "inline": ["cloud-init status --wait", "echo by-packer | sudo tee /etc/built"]}]
	}`, Region, m.HTTP, m.ImportDebian()))
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	built := m.made("Images[0].ImageId", "describe-images", "--filters", "Name=name,Values=built")
	id := m.Run("--image-id", built, "--instance-type", "t3.micro", "--user-data", UserData("echo MICA-TEST: $(cat /etc/built) > /dev/ttyS0\n"))
	m.WaitConsole(id, "MICA-TEST: by-packer", 3*patience)
}
