package ec2_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

// TestVPCWithBoto3 runs typical VPC operations with boto3 and its waiters.
func TestVPCWithBoto3(t *testing.T) {
	t.Parallel()
	_, endpoint := serveCloud(t)
	cmd := exec.Command(python(t), filepath.Join("testdata", "vpc.py"), endpoint)
	cmd.Env = append(clientEnv(t), "AWS_MAX_ATTEMPTS=1")
	out, err := cmd.CombinedOutput()
	if err != nil || strings.TrimSpace(string(out)) != "fine" {
		t.Fatalf("%v\n%s", err, out)
	}
}

// aws runs the command line's ec2 commands.
func aws(t *testing.T, endpoint, args string) (string, error) {
	env := append(clientEnv(t), "AWS_MAX_ATTEMPTS=1", "AWS_PAGER=")
	return testkit.AWS(t, env, append([]string{"--endpoint-url", endpoint, "--output", "text", "ec2"}, strings.Fields(args)...)...)
}

// TestVPCWithAWSCLI runs the VPC commands of docs/how-to/networking.md verbatim.
func TestVPCWithAWSCLI(t *testing.T) {
	testkit.NotShort(t)
	t.Parallel()
	_, endpoint := serveCloud(t)
	got := map[string]string{}
	for _, x := range []struct{ name, args, want string }{
		{"vpc", "create-vpc --cidr-block 10.0.0.0/16 --query Vpc.VpcId", "vpc-"},
		{"public", "create-subnet --vpc-id {vpc} --cidr-block 10.0.0.0/24 --query Subnet.SubnetId", "subnet-"},
		{"private", "create-subnet --vpc-id {vpc} --cidr-block 10.0.1.0/24 --query Subnet.SubnetId", "subnet-"},
		{"", "modify-subnet-attribute --subnet-id {public} --map-public-ip-on-launch", ""},
		{"igw", "create-internet-gateway --query InternetGateway.InternetGatewayId", "igw-"},
		{"", "attach-internet-gateway --internet-gateway-id {igw} --vpc-id {vpc}", ""},
		{"out", "create-route-table --vpc-id {vpc} --query RouteTable.RouteTableId", "rtb-"},
		{"", "create-route --route-table-id {out} --destination-cidr-block 0.0.0.0/0 --gateway-id {igw}", "True"},
		{"", "associate-route-table --route-table-id {out} --subnet-id {public}", "rtbassoc-"},
		{"eip", "allocate-address --query AllocationId", "eipalloc-"},
		{"nat", "create-nat-gateway --subnet-id {public} --allocation-id {eip} --query NatGateway.NatGatewayId", "nat-"},
		{"", "wait nat-gateway-available --nat-gateway-ids {nat}", ""},
		{"main", "describe-route-tables --filters Name=vpc-id,Values={vpc} Name=association.main,Values=true --query RouteTables[0].RouteTableId", "rtb-"},
		{"", "create-route --route-table-id {main} --destination-cidr-block 0.0.0.0/0 --nat-gateway-id {nat}", "True"},
		{"", "describe-route-tables --route-table-ids {main} --query RouteTables[0].Routes[].[DestinationCidrBlock,State]", "0.0.0.0/0\tactive"},
		{"", "delete-vpc --vpc-id {vpc}", "(DependencyViolation)"},
	} {
		args := x.args
		for name, id := range got {
			args = strings.ReplaceAll(args, "{"+name+"}", id)
		}
		out, err := aws(t, endpoint, args)
		if (err != nil) != strings.HasPrefix(x.want, "(") || !strings.Contains(out, x.want) {
			t.Fatalf("aws ec2 %s: %v\n%s", args, err, out)
		}
		got[x.name] = strings.TrimSpace(out)
	}
}
