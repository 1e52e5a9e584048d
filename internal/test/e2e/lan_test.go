package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/micacloud/mica/internal/test/lantest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// lanCloud has four simulated hosts, two in each zone. Only the two hosts that it returns, those of zone b, have the LAN "home".
func lanCloud(t *testing.T) (m *Mica, operator *terminal, hosts []string) {
	m = Start(t, Options{Sim: true, Flags: []string{"--sim-hosts", "4"}})
	m.ImportTiny()
	var all []struct{ Name, Zone string }
	testkit.Wait(t, patience, "four hosts", func() bool {
		body, err := m.Admin("/v1/hosts")
		return err == nil && json.Unmarshal(body, &all) == nil && len(all) == 4
	})
	for _, h := range all {
		if h.Zone == Region+"b" {
			hosts = append(hosts, h.Name)
		}
	}
	operator = serverTerminal(t, m)
	operator.prints("arn:aws:outposts:"+Region+":"+Account+":outpost/op-", "lan", "add", "home", "--host", hosts[0]+"=eth0", "--host", hosts[1]+"=end0")
	m.awaitLANHosts("2 of 2")
	return m, operator, hosts
}

func (m *Mica) awaitLANHosts(usable string) {
	m.t.Helper()
	testkit.Wait(m.t, patience, usable+" hosts to have the LAN", func() bool { return strings.Contains(m.CLI("lan", "ls"), usable) })
}

func (m *Mica) refuses(t *testing.T, want, action string, params ...string) {
	t.Helper()
	if _, err := m.Call(action, params...); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("%s %v: %v; want an error with %q", action, params, err, want)
	}
}

func TestLANCommands(t *testing.T) {
	m, operator, hosts := lanCloud(t)
	for reason, args := range map[string][]string{
		"exists already":      {"add", "home", "--device", "eth0"},
		"invalid LAN name":    {"add", "a/b", "--device", "eth0"},
		"name the device":     {"add", "iot"},
		"needs a device":      {"add", "iot", "--device", "none"},
		"invalid device name": {"add", "iot", "--device", "../eth0"},
		"invalid VLAN":        {"add", "iot", "--device", "eth0", "--vlan", "4095"},
		"no host has":         {"add", "iot", "--host", "nowhere=eth0"},
		"HOST=DEVICE":         {"set", "home", "--host", hosts[0]},
		"nobody":              {"grant", "home", "nobody"},
		"no LAN is named":     {"rm", "iot"},
	} {
		operator.fails(reason, append([]string{"lan"}, args...)...)
	}
	operator.fails("its LANs are home", "launch", "tiny", "--lan", "iot")
	operator.fails("needs --lan", "launch", "tiny", "--lan-only")
	operator.fails("no metadata service", "launch", "tiny", "--lan", "home", "--lan-only", "--open", "80")

	operator.prints("is on the LAN home with the MAC address 02:", "launch", "tiny", "web", "--lan", "home")
	operator.run("launch", "tiny", "db", "--lan", "home")
	operator.prints("mica console router", "launch", "tiny", "router", "--lan", "home", "--lan-only")
	operator.fails("is only on a LAN", "ssh", "router")
	countIn(t, m, 2, "<outpostArn>", "DescribeSubnets") // one for each device index
	listed := operator.instances()
	if listed["web"].PublicIP == "" || listed["router"].PublicIP != "" {
		t.Errorf("only instances with an interface in the VPC should have public addresses: %+v", listed)
	}
	for _, h := range m.hostRows() {
		if h.Guests > 0 && !slices.Contains(hosts, h.Name) {
			t.Errorf("%s has guests, but does not have the LAN", h.Name)
		}
	}
	operator.run("rm", "db", "router", "--yes")
	m.waitState(t, listed["db"].ID, "terminated")
	m.waitState(t, listed["router"].ID, "terminated")

	web, host := listed["web"].ID, m.busy().Name
	operator.run("stop", "web")
	operator.run("lan", "set", "home", "--host", host+"=none")
	testkit.Wait(t, patience, host+" to report that it has no LAN", func() bool {
		body, err := m.Admin("/v1/hosts/" + host)
		return err == nil && !strings.Contains(string(body), "op-")
	})
	operator.fails("has the LAN home", "start", "web") // its volume is on that host
	if _, said, err := operator.try("lan", "set", "home", "--host", host+"=eth1"); err != nil || !strings.Contains(said, "home was changed") {
		t.Errorf("mica lan set: %v, %q", err, said)
	}
	m.awaitLANHosts("2 of 2")
	operator.run("lan", "revoke", "home", Account)
	operator.fails("is not granted to this account", "start", "web")
	operator.run("lan", "grant", "home", Account)
	operator.run("start", "web")
	operator.prints(`"name":"LAN devices","status":"PASS"`, "doctor", "--json")
	operator.fails("such as "+web, "lan", "rm", "home")
	operator.run("lan", "rm", "home", "--force")
	m.waitState(t, web, "running")
	operator.fails("has no LAN", "launch", "tiny", "--lan", "home")
}

func TestLocalNetworkInterfaces(t *testing.T) {
	m, operator, _ := lanCloud(t)
	arn, image := member(m.must("DescribeLocalGateways"), "outpostArn"), member(m.must("DescribeImages"), "imageId")
	vpc := member(m.must("DescribeVpcs"), "vpcId")
	lanSubnet := func(cidr string, params ...string) string {
		id := member(m.must("CreateSubnet", append(params, "VpcId", vpc, "CidrBlock", cidr, "OutpostArn", arn)...), "subnetId")
		m.must("ModifySubnetAttribute", "SubnetId", id, "EnableLniAtDeviceIndex", "1")
		return id
	}
	run := func(subnet string, params ...string) []string {
		return append(params, "ImageId", image, "InstanceType", "t3.nano", "MinCount", "1", "MaxCount", "1",
			"NetworkInterface.1.DeviceIndex", "0", "NetworkInterface.1.SubnetId", subnet)
	}
	second := func(subnet string) []string {
		return []string{"NetworkInterface.2.DeviceIndex", "1", "NetworkInterface.2.SubnetId", subnet}
	}

	other := m.NewAccount("other")
	countIn(t, other, 0, arn, "DescribeLocalGateways")
	other.refuses(t, "does not exist", "CreateSubnet", "VpcId", member(other.must("DescribeVpcs"), "vpcId"), "CidrBlock", "172.31.200.0/24", "OutpostArn", arn)
	m.refuses(t, "has none", "ModifySubnetAttribute", "SubnetId", member(m.must("DescribeSubnets"), "subnetId"), "EnableLniAtDeviceIndex", "1")

	// Zone a has no host with the LAN.
	far := lanSubnet("172.31.201.0/24", "AvailabilityZone", Region+"a")
	m.refuses(t, "has the LAN home", "RunInstances", run(far, second(far)...)...)
	plain := member(m.must("RunInstances", run(far)...), "instanceId")
	m.waitState(t, plain, "running")
	m.refuses(t, "does not have the LAN home", "AttachNetworkInterface", "InstanceId", plain, "DeviceIndex", "1",
		"NetworkInterfaceId", member(m.must("CreateNetworkInterface", "SubnetId", far), "networkInterfaceId"))

	near := lanSubnet("172.31.202.0/24")
	countIn(t, m, 1, "<availabilityZone>"+Region+"b<", "DescribeSubnets", "Filter.1.Name", "enable-lni-at-device-index", "Filter.1.Value.1", "1")
	id := member(m.must("RunInstances", run(near)...), "instanceId")
	m.waitState(t, id, "running")
	eni := member(m.must("CreateNetworkInterface", "SubnetId", near), "networkInterfaceId")
	attach := []string{"InstanceId", id, "DeviceIndex", "1", "NetworkInterfaceId", eni}
	address := member(m.must("AllocateAddress"), "allocationId")
	association := member(m.must("AssociateAddress", "AllocationId", address, "NetworkInterfaceId", eni), "associationId")
	m.refuses(t, "cannot have a public", "AttachNetworkInterface", attach...)
	m.must("DisassociateAddress", "AssociationId", association)
	attachment := member(m.must("AttachNetworkInterface", attach...), "attachmentId")
	m.until("<status>attached<", "DescribeNetworkInterfaces", "NetworkInterfaceId.1", eni)
	m.refuses(t, "cannot have a public", "AssociateAddress", "AllocationId", address, "NetworkInterfaceId", eni)
	countIn(t, m, 1, "<outpostArn>"+arn, "DescribeNetworkInterfaces")
	countIn(t, m, 1, "<outpostArn>"+arn, "DescribeInstances", "Filter.1.Name", "outpost-arn", "Filter.1.Value.1", arn)
	m.must("DetachNetworkInterface", "AttachmentId", attachment)
	m.until("<status>available<", "DescribeNetworkInterfaces", "NetworkInterfaceId.1", eni)
	countIn(t, m, 0, "<outpostArn>", "DescribeNetworkInterfaces")

	operator.run("lan", "revoke", "home", Account)
	m.refuses(t, "is not granted", "AttachNetworkInterface", attach...)
	m.refuses(t, "is not granted", "RunInstances", run(near, second(near)...)...)
	m.must("ModifySubnetAttribute", "SubnetId", near, "DisableLniAtDeviceIndex.Value", "true")
	m.must("AttachNetworkInterface", attach...)
	countIn(t, m, 0, "<outpostArn>", "DescribeNetworkInterfaces")
	countIn(t, m, 1, "<enableLniAtDeviceIndex>", "DescribeSubnets")
}

// TestInstancesKeepTheirLAN covers clones, hibernation and Auto Scaling.
func TestInstancesKeepTheirLAN(t *testing.T) {
	m, operator, _ := lanCloud(t)
	onLAN := func(id string) {
		t.Helper()
		m.waitState(t, id, "running")
		countIn(t, m, 1, "<outpostArn>", "DescribeNetworkInterfaces", "Filter.1.Name", "attachment.instance-id", "Filter.1.Value.1", id)
	}
	operator.run("launch", "tiny", "web", "--lan", "home")
	operator.run("launch", "tiny", "router", "--lan", "home", "--lan-only")
	for _, name := range []string{"web", "router"} {
		operator.run("clone", name, name+"2")
		listed := operator.instances()
		onLAN(listed[name+"2"].ID)
		if (listed[name+"2"].PublicIP == "") != (listed[name].PublicIP == "") {
			t.Errorf("only one of %s and its clone has a public address: %+v", name, listed)
		}
	}

	subnet := func(name string) string {
		return member(m.must("DescribeSubnets", "Filter.1.Name", "tag:Name", "Filter.1.Value.1", name), "subnetId")
	}
	web := m.must("DescribeInstances", "InstanceId.1", operator.instances()["web"].ID)
	image, lan := member(web, "imageId"), subnet("lan-home")
	m.must("CreateLaunchTemplate", "LaunchTemplateName", "hub", "LaunchTemplateData.ImageId", image, "LaunchTemplateData.InstanceType", "t3.nano",
		"LaunchTemplateData.NetworkInterface.1.DeviceIndex", "0",
		"LaunchTemplateData.NetworkInterface.2.DeviceIndex", "1", "LaunchTemplateData.NetworkInterface.2.SubnetId", lan)
	sleeper := member(m.must("RunInstances", "LaunchTemplate.LaunchTemplateName", "hub", "MinCount", "1", "MaxCount", "1", "HibernationOptions.Configured", "true",
		"BlockDeviceMapping.1.DeviceName", "/dev/xvda", "BlockDeviceMapping.1.Ebs.Encrypted", "true"), "instanceId")
	onLAN(sleeper)
	m.stopped(sleeper, "Hibernate", "true")
	operator.run("lan", "revoke", "home", Account)
	m.refuses(t, "is not granted", "StartInstances", "InstanceId.1", sleeper)
	operator.fails("is not granted", "clone", "web", "web3")
	operator.run("lan", "grant", "home", Account)
	m.must("StartInstances", "InstanceId.1", sleeper)
	onLAN(sleeper)

	m.must("autoscaling:CreateAutoScalingGroup", "AutoScalingGroupName", "hubs", "MinSize", "1", "MaxSize", "1",
		"LaunchTemplate.LaunchTemplateName", "hub", "VPCZoneIdentifier", member(web, "subnetId"))
	ofGroup := []string{"Filter.1.Name", "tag:aws:autoscaling:groupName", "Filter.1.Value.1", "hubs"}
	m.until("<instanceId>", "DescribeInstances", ofGroup...)
	onLAN(member(m.must("DescribeInstances", ofGroup...), "instanceId"))
}

// TestDebianGuestOnALAN relies on unmodified cloud-init to configure the LAN interface from the metadata.
func TestDebianGuestOnALAN(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	lan := lantest.New(t)
	m := real(t)
	lan.Plug(os.Getpid(), "mt-lan-debian")
	m.ImportDebian()
	server := serverTerminal(t, m)
	server.run("lan", "add", "home", "--device", "mt-lan-debian")
	m.awaitLANHosts("1 of 1")
	script := filepath.Join(t.TempDir(), "user-data")
	const report = "until ip -o -4 addr | grep -q 203.0.113; do sleep 1; done\n" +
		"echo \"USER-DATA-RAN $(ip -o -4 addr | grep -o '203.0.113.[0-9]*/24') route=$(ip route get 169.254.169.254 | head -1)\" > /dev/console\n"
	require.NoError(t, os.WriteFile(script, []byte(UserData(report)), 0o600))
	server.run("launch", "debian-12", "web", "--disk", "3G", "--lan", "home", "--user-data", script)
	id := server.instances()["web"].ID
	said := m.WaitConsole(id, `USER-DATA-RAN (`+lantest.Leased+`)/24 route=(.*)\n`, 3*patience)
	if own := m.Guest(id).PrivateIP; !strings.Contains(said[2], "src "+own) {
		t.Errorf("the guest does not reach its metadata from %s: %s", own, said[2])
	}
	testkit.Wait(t, patience, "SSH to answer on the LAN", func() bool { return lan.Reaches(said[1] + ":22") })
	server.run("rm", "web", "--yes")
}

func TestConsoleLANs(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	m := Start(t, Options{Sim: true})
	image := m.ImportTiny()
	o := newOwner(t, m)
	o.Do(chromedp.Navigate(o.At("/network/lans")))
	o.Click("Add LAN…")
	o.Refused("invalid device name", "Name", "home", "Device", "eth 0")
	o.Click("Add LAN…")
	o.Submit("Name", "home", "Device", "eth0", "VLAN ID", "20")
	o.Sees("eth0, VLAN 20")
	testkit.Wait(t, patience, "the hosts to have the LAN", func() bool { return !strings.Contains(m.CLI("lan", "ls"), "not checked") })
	o.Inspect("LANs")

	o.Do(chromedp.Navigate(o.At("/launch?image=" + image)))
	o.Set("Name", "hub")
	o.Set("LAN", "home")
	o.Set("Key pair", "No key pair")
	o.Click("Create the LAN’s subnet")
	o.Sees("Every machine on the LAN home can connect to all ports.")
	o.Sees("DeviceIndex=1,SubnetId=subnet-")
	o.Inspect("launch form with a LAN")
	o.Click("Launch 1 instance Ctrl ⏎")
	o.openTab("Network")
	o.Sees("interface 1, MAC address 02:")
	o.Inspect("instance on a LAN")
	if hub := o.describeNamed("hub"); !strings.Contains(hub, "<outpostArn>") || !strings.Contains(hub, "<groupName>launch-hub") {
		t.Errorf("the instance lacks its LAN or its group: %s", hub)
	}

	o.Do(chromedp.Navigate(o.At("/network/lans")))
	o.ClickInRow("home", "Edit…")
	o.Submit("Device", "br0", "VLAN ID", "")
	o.Sees("br0")
	o.ClickInRow("home", "Remove…")
	o.Sees("This permanently disconnects 1 instance.")
	o.Submit()
	o.Sees("There are no LANs.")
	o.openInstance("hub")
	o.openTab("Network")
	o.Sees("the operator has revoked or removed this LAN")
}
