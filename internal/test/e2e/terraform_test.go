package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// changes matches the resources that Terraform creates, modifies or destroys in the modules where only one resource may
// change.
var changes = regexp.MustCompile(`(?m)^module\.((?:instance|volume|placement)\.\S+: (?:Creating|Modifying|Destroying))\.\.\.`)

// TestTerraform applies, changes and destroys a typical configuration. Terraform must read back what it asked for: the
// plan is empty after each apply, and nothing is left at the end.
//
//testrun:takes 7m
//testrun:covers internal/aws/ids
func TestTerraform(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	testkit.NotShort(t)
	m := Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "12"}})
	ami := m.ImportTiny()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/terraform")))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "web.pem"), testkit.Certificate(t, "web.test"), 0o600))
	tf := testkit.NewTerraform(t, dir, append(os.Environ(), "AWS_ACCESS_KEY_ID="+AccessKey, "AWS_SECRET_ACCESS_KEY="+SecretKey, "AWS_REGION="+Region,
		"AWS_CONFIG_FILE="+filepath.Join(dir, "none"), "TF_VAR_endpoint=http://"+m.HTTP, "TF_VAR_image="+ami))
	run := func(args ...string) string {
		t.Helper()
		out, err := tf.Run(args...)
		if err != nil {
			t.Fatalf("terraform %s: %v\n%s", strings.Join(args, " "), err, out)
		}
		return out
	}
	says := func(out string, lines ...string) {
		t.Helper()
		for _, line := range lines {
			if !regexp.MustCompile(`(?m)^` + strings.Replace(regexp.QuoteMeta(line), " = ", ` += `, 1) + `$`).MatchString(out) {
				t.Errorf("terraform does not say %s:\n%s", line, out[max(0, strings.LastIndex(out, "Outputs:")):])
			}
		}
	}
	same := []string{
		`network = "` + Account + ` eu-central-1a,eu-central-1b 172.31.0.0/20,172.31.16.0/20 true default VPC security group true 1 eu-central-1.compute.internal"`,
		`vpc = "attached true active true 2"`,
		`access = "arn:aws:iam::` + Account + `:root"`,
		`snapshot = "2 true 4"`,
		`filter = false`, // the security groups admit only the second interface's own group to it
	}
	says(run("apply", "-auto-approve"), append(same,
		`instance = "/dev/xvda 2 1024 eu-central-1a,eu-central-1b running 10 true 2"`,
		`volume = "gp3 10 3000 125 io2 2000 /dev/sdf"`,
		`placement = "1,2 off t3.micro host 1"`)...)
	run("plan", "-detailed-exitcode") // fails if anything is left to do

	out := run("apply", "-auto-approve", "-var", "changed=true")
	says(out, append(same,
		`instance = "/dev/xvda 2 2048 eu-central-1a,eu-central-1b running 10 true 2"`,
		`volume = "gp3 20 3000 125 io2 2000 /dev/sdf"`,
		`placement = "1,2 off t3.micro host 2"`)...)
	var changed []string
	for _, c := range changes.FindAllStringSubmatch(out, -1) {
		changed = append(changed, c[1])
	}
	slices.Sort(changed)
	if want := []string{"instance.aws_instance.web: Modifying", "placement.aws_ec2_capacity_reservation.kept: Modifying", "volume.aws_ebs_volume.data: Modifying"}; !slices.Equal(changed, want) {
		t.Errorf("terraform changed %q, and not %q", changed, want)
	}
	run("plan", "-detailed-exitcode", "-var", "changed=true")

	// An attachment disappears immediately, as on AWS, but the provider waits two and a half minutes for the state
	// "detached" (its issue 45835). The test therefore lets the instance's termination detach the interface.
	run("state", "rm", "module.vpc.aws_network_interface_attachment.second")
	run("destroy", "-auto-approve")
	for _, left := range []struct{ what, want string }{
		{"describe-instances --filters Name=instance-state-name,Values=pending,running,stopping,stopped --query Reservations[].Instances[].InstanceId", ""},
		{"describe-volumes --query Volumes[].VolumeId", ""},
		{"describe-images --owners self --query Images[].Name", "tiny"},
		{"describe-vpcs --query Vpcs[].IsDefault", "True"},
		{"describe-security-groups --query SecurityGroups[].GroupName", "default"},
		{"describe-addresses --query Addresses[].AllocationId", ""},
		{"describe-capacity-reservations --filters Name=state,Values=active,pending --query CapacityReservations[].State", ""},
		{"describe-hosts --filter Name=state,Values=available,pending --query Hosts[].State", ""},
	} {
		args := append([]string{"ec2", "--output", "text"}, strings.Fields(left.what)...)
		if out := strings.TrimSpace(m.MustAWS(nil, args...)); out != left.want {
			t.Errorf("%s says %q after destroy", left.what, out)
		}
	}
}
