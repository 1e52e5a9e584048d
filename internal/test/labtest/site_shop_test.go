package labtest

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// This file has the guests of the tests with two sites.

// shopAddresses are the private addresses of the instances, by their names.
var shopAddresses = map[string]string{"db": "10.77.1.10", "web": "10.77.1.11"}

// run runs a command on the first server, and fails the test if the command does.
func (c *cluster) run(t *testing.T, args ...string) string {
	t.Helper()
	out, err := c.Mica(t.Context(), "s1", args...)
	t.Logf("$ mica %s\n%s", strings.Join(args, " "), out)
	require.NoError(t, err)
	return out
}

// runJSON is run for a command with --json.
func runJSON[T any](t *testing.T, c *cluster, args ...string) (out T) {
	t.Helper()
	text, err := c.Mica(t.Context(), "s1", append(args, "--json")...)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal([]byte(text), &out))
	return out
}

// save runs a command that prints a secret, and returns the argument that reads it from a file.
func (c *cluster) save(t *testing.T, args ...string) string {
	t.Helper()
	out, err := c.Mica(t.Context(), "s1", args...)
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "secret")
	require.NoError(t, os.WriteFile(file, []byte(out), 0o600))
	return "@" + file
}

// shopNetwork creates a public subnet, and a group that admits only the shell and the web server.
func (c *cluster) shopNetwork(t *testing.T) (subnet, group string) {
	t.Helper()
	vpc := member(c.ask(t, "CreateVpc", "CidrBlock", "10.77.0.0/16"), "vpcId")
	subnet = member(c.ask(t, "CreateSubnet", "VpcId", vpc, "CidrBlock", "10.77.1.0/24"), "subnetId")
	c.ask(t, "ModifySubnetAttribute", "SubnetId", subnet, "MapPublicIpOnLaunch.Value", "true")

	gateway := member(c.ask(t, "CreateInternetGateway"), "internetGatewayId")
	c.ask(t, "AttachInternetGateway", "VpcId", vpc, "InternetGatewayId", gateway)
	table := member(c.ask(t, "DescribeRouteTables", "Filter.1.Name", "vpc-id", "Filter.1.Value.1", vpc), "routeTableId")
	c.ask(t, "CreateRoute", "RouteTableId", table, "DestinationCidrBlock", "0.0.0.0/0", "GatewayId", gateway)

	group = member(c.ask(t, "CreateSecurityGroup", "VpcId", vpc, "GroupName", "shop", "GroupDescription", "shop"), "groupId")
	for _, port := range []string{"80", "2323"} {
		c.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", group, "IpProtocol", "tcp", "FromPort", port, "ToPort", port, "CidrIp", "0.0.0.0/0")
	}
	return subnet, group
}

// openShop launches instances by their names. "db" has UEFI and a TPM. Each has an encrypted data volume.
func (c *cluster) openShop(t *testing.T, names ...string) {
	t.Helper()
	subnet, group := c.shopNetwork(t)
	for _, name := range names {
		flags := []string{"--name", "shop-" + name, "--root-size", "1"}
		if name == "db" {
			testkit.NeedProgram(t, "swtpm", "swtpm_setup")
			flags = append(flags, "--boot-mode", "uefi", "--tpm", "v2.0")
		}

		c.ask(t, "RunInstances", "ImageId", c.importFile(t, guestimg.Tiny(t), flags...), "InstanceType", "t3.nano",
			"MinCount", "1", "MaxCount", "1", "ClientToken", name,
			"SubnetId", subnet, "SecurityGroupId.1", group, "PrivateIpAddress", shopAddresses[name],
			"UserData", base64.StdEncoding.EncodeToString([]byte(firmwareShell)),
			"BlockDeviceMapping.1.DeviceName", "/dev/sdf", "BlockDeviceMapping.1.Ebs.VolumeSize", "1",
			"BlockDeviceMapping.1.Ebs.Encrypted", "true",
			"TagSpecification.1.ResourceType", "instance", "TagSpecification.1.Tag.1.Key", "Name", "TagSpecification.1.Tag.1.Value", name)
	}
}

// named waits until the running instance with a name answers.
func (c *cluster) named(t *testing.T, name string) guest {
	t.Helper()
	out := c.ask(t, "DescribeInstances", "Filter.1.Name", "tag:Name", "Filter.1.Value.1", name,
		"Filter.2.Name", "instance-state-name", "Filter.2.Value.1", "pending", "Filter.2.Value.2", "running")
	if member(out, "instanceId") == "" {
		t.Fatalf("no instance %s runs", name)
	}
	return c.settled(t, member(out, "instanceId"))
}

// must runs a command in the guest, and fails the test if it does.
func (g guest) must(t *testing.T, command string) string {
	t.Helper()
	out, err := g.sh("set -e; " + command + "; echo done")
	rest, done := strings.CutSuffix(out, "done")
	if err != nil || !done {
		t.Fatalf("%s printed %q: %v", command, out, err)
	}
	return strings.TrimSpace(rest)
}

// trade writes some MiB of random data to the data volume, a file to the root volume, and a UEFI variable.
func (g guest) trade(t *testing.T, mib int) {
	t.Helper()
	g.must(t, fmt.Sprintf("dd if=/dev/urandom of=/dev/vdb bs=1M count=%d conv=fsync 2>/dev/null", mib)+
		"; head -c 65536 /dev/urandom >> /disk/orders; sync; sync"+
		`; if [ -d `+variables+` ]; then printf '\007\000\000\000'$RANDOM > /run/value; `+
		`cat /run/value > `+variables+`/Shop$(wc -c < /disk/orders)-6d696361-0000-4000-8000-000000000001; fi`)
}

// books returns what must survive: the checksums of the disks, the addresses, the UEFI variables and the TPM's key.
func (g guest) books(t *testing.T) string {
	t.Helper()
	return g.must(t, "dd if=/dev/vdb bs=1M count=32 iflag=direct 2>/dev/null | md5sum; md5sum /disk/orders"+
		"; ip -o -4 address show eth0 | awk '{print $4}'; cat /sys/class/net/eth0/address"+
		"; if [ -d "+variables+" ]; then md5sum "+variables+"/Shop*; exec 3<>/dev/tpm0; printf '"+readEndorsementKey+"' > /run/ask; "+
		"cat /run/ask >&3; dd bs=4096 count=1 of=/run/key <&3 2>/dev/null; exec 3>&-; [ $(wc -c < /run/key) -gt 256 ]; md5sum /run/key; fi")
}

// tradeAll lets the named guests write, and returns their books.
func (c *cluster) tradeAll(t *testing.T, mib int, names ...string) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, name := range names {
		g := c.named(t, name)
		g.trade(t, mib)
		all[name] = g.books(t)
	}
	return all
}

// audit fails unless the named guests run with their books.
func (c *cluster) audit(t *testing.T, want map[string]string) {
	t.Helper()
	for name, books := range want {
		if got := c.named(t, name).books(t); got != books || !strings.Contains(got, shopAddresses[name]+"/24") {
			t.Errorf("%s has\n%s\nwant\n%s", name, got, books)
		}
	}
}

// burn cuts the power of all nodes for good.
func (c *cluster) burn(t *testing.T) {
	t.Helper()
	for _, n := range c.Spec.Nodes() {
		require.NoError(t, c.Wipe(t.Context(), n.Name))
	}
	require.NoError(t, os.RemoveAll(c.backupPlace()))
}

func (c *cluster) backupPlace() string { return filepath.Join(c.tmp, "backups") }
