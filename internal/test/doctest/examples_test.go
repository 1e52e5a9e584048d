package doctest

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	home          = "/run/home"
	patience      = 5 * time.Minute
	terraformPage = "terraform.md"
)

// withImage stands in for the step of the quickstart that downloads an image.
const withImage = `
set -euo pipefail
trap 'echo "FAILED at ${BASH_SOURCE[0]:-setup}:$LINENO: $BASH_COMMAND" >&2' ERR
qemu-img create -q -f qcow2 /var/tmp/disk.qcow2 1G
qemu-io -c 'write -q -P 0x55 510 1' -c 'write -q -P 0xaa 511 1' /var/tmp/disk.qcow2
ami=$(mica image import /var/tmp/disk.qcow2 --name debian-12 2>/dev/null)
`

// withInstance sets the variables that docs/README.md promises to readers of the how-to guides.
const withInstance = `
export AWS_ACCESS_KEY_ID=AKIADOCTEST000000000 AWS_SECRET_ACCESS_KEY=doctest-secret AWS_DEFAULT_REGION=eu-central-1
account=000000000001
aws ec2 create-key-pair --key-name me --key-type ed25519 --query KeyMaterial --output text > me.pem
chmod 600 me.pem
read -r instance zone subnet vpc < <(aws ec2 run-instances --image-id "$ami" --instance-type t3.micro --key-name me \
    --placement AvailabilityZone=eu-central-1a --tag-specifications 'ResourceType=instance,Tags=[{Key=Name,Value=hello}]' \
    --query 'Instances[0].[InstanceId,Placement.AvailabilityZone,SubnetId,VpcId]' --output text)
aws ec2 wait instance-running --instance-ids "$instance"
`

// TestExamples runs the examples of each page in one shell, against a new simulated Mica.
func TestExamples(t *testing.T) {
	if !inSandbox(t) {
		return
	}
	for _, path := range guides(t) {
		if filepath.Base(path) != terraformPage {
			testPage(t, path)
		}
	}
	t.Run("a failed command is reported", func(t *testing.T) {
		out, err := runPage(t, withImage+withInstance, "bad.md", "\nid=$(aws ec2 stop-instances --instance-ids i-1)\ntrue\n")
		if err == nil || !strings.Contains(out, "bad.md:2") || !strings.Contains(out, "InvalidInstanceID") {
			t.Errorf("%v\n%s", err, out)
		}
	})
}

// TestTerraformExample runs the page for Terraform, which only the group clients installs.
func TestTerraformExample(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	terraform, provider := testkit.TerraformPrograms(t)
	if !inSandbox(t) {
		return
	}
	// terraform init finds the provider in a local mirror. The version only has to satisfy the example.
	addProgram(t, "terraform", terraform)
	for _, registry := range []string{"registry.terraform.io", "registry.opentofu.org"} {
		addProgram(t, "providers/"+registry+"/hashicorp/aws/5.100.0/linux_"+runtime.GOARCH+"/terraform-provider-aws_v5.100.0", provider)
	}
	require.NoError(t, os.WriteFile(bin+"/terraformrc", []byte("provider_installation {\nfilesystem_mirror { path = \""+bin+"/providers\" }\n}\n"), 0o644))
	testPage(t, filepath.Join(top, "docs", "how-to", terraformPage))
}

func testPage(t *testing.T, path string) {
	name := filepath.Base(path)
	examples, setup := script(blocksOf(t, path)), withImage
	if examples == "" {
		return
	}
	if name != "quickstart.md" && name != terraformPage { // these two configure their own client
		setup += withInstance
	}
	t.Run(strings.TrimSuffix(name, ".md"), func(t *testing.T) {
		if out, err := runPage(t, setup, name, examples); err != nil {
			t.Errorf("%s: %v\n%s", path, err, out)
		}
	})
}

// runPage starts Mica, runs setup and then the examples, and returns the end of their output.
func runPage(t *testing.T, setup, name, examples string) (string, error) {
	server, err := testkit.DebianAWSServer()
	require.NoError(t, err)
	env := []string{"PATH=" + bin + ":/usr/sbin:/usr/bin:/sbin:/bin", "HOME=" + home, "TMPDIR=/var/tmp", "LC_ALL=C.UTF-8",
		"AWS_EC2_METADATA_DISABLED=true", "AWS_PAGER=", serverVariable + "=" + server,
		"TF_CLI_CONFIG_FILE=" + bin + "/terraformrc", "CHECKPOINT_DISABLE=1"}
	freshMachine(t)
	up := exec.Command(filepath.Join(bin, "mica"), "up", "--hypervisor", "sim", "--sim-hosts", "4", "--region", "eu-central-1",
		"--zones", "a,b", "--throttle=false", "--root-access-key", "AKIADOCTEST000000000", "--root-secret-key", "doctest-secret")
	up.Env = env
	up.Args = append(up.Args, "--data-dir", "/var/lib/mica", "--run-dir", "/run/mica") // the sandbox has its own
	mica, err := harness.Start(up, "/run/mica.log")
	require.NoError(t, err)
	defer func() { _ = mica.End(syscall.SIGKILL, patience) }()
	require.NoError(t, mica.Ready("127.0.0.1:8080", patience))
	require.NoError(t, mica.HostsReady(patience))

	require.NoError(t, os.WriteFile("/run/"+name, []byte(examples), 0o600))
	log, err := os.Create("/run/examples.log")
	require.NoError(t, err)
	defer log.Close()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	shell := exec.CommandContext(ctx, "bash", "-c", setup+"source /run/"+name)
	shell.Env, shell.Dir, shell.Stdout, shell.Stderr = env, home, log, log
	shell.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	require.NoError(t, shell.Start())
	err = shell.Wait()
	_ = syscall.Kill(-shell.Process.Pid, syscall.SIGKILL) // what the examples left in the background
	return harness.Tail(log.Name(), 2500), err
}
