package labtest

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/deploy/lab"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestSiteToSiteVPN links a cloud behind NAT to another one with `mica vpn link`, and sends traffic between real guests.
//
//testrun:takes 4m
//testrun:covers hostagent/network/sitevpn controlplane/compute/routerbox cmd/mica/cli/vpc/vpn_link.go
func TestSiteToSiteVPN(t *testing.T) {
	testkit.Long(t, testkit.GroupSites)
	testkit.NeedProgram(t, "charon-systemd", "wireguard-go")
	l := newLinkedSites(t)

	for _, engine := range []string{"wireguard", "ipsec"} {
		l.mica(t, "vpn", "link", "office", "--tunnel", engine, "--vpc", l.home.vpc, "--to-profile", "office", "--to-vpc", l.office.vpc)

		steps := []linkStep{{"rules apply", l.rulesApply}, {"the agents are killed", l.withoutAgents}, {"a host is lost", l.hostIsLost}}
		if engine == "ipsec" { // WireGuard needs three minutes to notice a silent peer
			steps = append(steps, linkStep{"the link is cut", l.linkIsCut}, linkStep{"flow logs", l.flowsAreLogged})
			steps = append(steps, linkStep{"a transit gateway", l.throughTransitGateway})
		}

		for _, step := range append(steps, linkStep{"the link is deleted", l.unlink}) {
			if !t.Run(engine+": "+step.name, step.run) {
				return
			}
		}
	}
}

type linkStep struct {
	name string
	run  func(*testing.T)
}

// linkedSite is a cloud with one guest, which admits the other site only to its echo port.
type linkedSite struct {
	*cluster
	vpc, private string
	guest        guest
}

// linkedSites are a home with one host, and an office with two. The office's gateway runs on the host without the guest.
type linkedSites struct {
	home, office *linkedSite
	profiles     string // the folder of the AWS CLI's files at home
}

func newLinkedSites(t *testing.T) *linkedSites {
	l := &linkedSites{
		home:     &linkedSite{cluster: site(t, 1)},
		office:   &linkedSite{cluster: site(t, 2, func(s *lab.Spec) { s.Lease = 20 * time.Second })},
		profiles: t.TempDir(),
	}
	require.NoError(t, l.home.LinkTo(l.office.Lab))

	l.home.launch(t, "10.1.0.0/16", "10.2.0.0/16")
	l.office.launch(t, "10.2.0.0/16", "10.1.0.0/16")
	for _, s := range []*linkedSite{l.home, l.office} {
		s.guest = s.settled(t, s.guest.ID)
	}
	_, err := l.office.Mica(t.Context(), "s1", "host", "cordon", l.office.guest.Host)
	require.NoError(t, err)

	l.office.logs(t, "CreateLogGroup")
	l.office.ask(t, "CreateFlowLogs", "ResourceType", "VPC", "ResourceId.1", l.office.vpc, "TrafficType", "ALL", "LogGroupName", "flows",
		"MaxAggregationInterval", "60", "LogFormat", "${srcaddr} ${dstport} ${action}")

	config := fmt.Sprintf("[profile office]\nregion = %s\nendpoint_url = %s\n", region, l.office.Spec.Endpoint(l.office.Spec.Nodes()[0]))
	keys := fmt.Sprintf("[office]\naws_access_key_id = %s\naws_secret_access_key = %s\n", accessKey, secretKey)
	require.NoError(t, os.WriteFile(filepath.Join(l.profiles, "config"), []byte(config), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(l.profiles, "credentials"), []byte(keys), 0o600))
	return l
}

// launch creates a VPC with a guest. The test reaches the guest's shell through an internet gateway.
func (s *linkedSite) launch(t *testing.T, block, otherSite string) {
	testkit.Wait(t, deadline, "the hosts", func() bool {
		out, _ := s.Mica(t.Context(), "s1", "cluster", "status")
		return strings.Contains(out, fmt.Sprintf("%d of %[1]d hosts are up", s.Spec.Hosts))
	})
	image, err := s.Mica(t.Context(), "s1", "image", "import", guestimg.Tiny(t), "--name", "tiny", "--root-size", "1")
	require.NoError(t, err)

	s.vpc = member(s.ask(t, "CreateVpc", "CidrBlock", block), "vpcId")
	subnet := member(s.ask(t, "CreateSubnet", "VpcId", s.vpc, "CidrBlock", block), "subnetId")
	s.ask(t, "ModifySubnetAttribute", "SubnetId", subnet, "MapPublicIpOnLaunch.Value", "true")

	gateway := member(s.ask(t, "CreateInternetGateway"), "internetGatewayId")
	s.ask(t, "AttachInternetGateway", "InternetGatewayId", gateway, "VpcId", s.vpc)
	s.ask(t, "CreateRoute", "RouteTableId", s.inVPC(t, "DescribeRouteTables", "routeTableId"),
		"DestinationCidrBlock", "0.0.0.0/0", "GatewayId", gateway)

	// The test's own connections come from the lab's range.
	s.group = s.inVPC(t, "DescribeSecurityGroups", "groupId")
	s.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", s.group, "IpProtocol", "-1", "CidrIp", s.Spec.Range.String())
	s.ask(t, "AuthorizeSecurityGroupIngress", "GroupId", s.group, "IpProtocol", "tcp", "FromPort", "7", "ToPort", "7", "CidrIp", otherSite)

	out := s.ask(t, "RunInstances", "ImageId", strings.TrimSpace(image), "InstanceType", smallest, "MinCount", "1", "MaxCount", "1",
		"SubnetId", subnet, "UserData", base64.StdEncoding.EncodeToString([]byte(shell)), "ClientToken", "guest")
	s.guest.ID, s.private = member(out, "instanceId"), member(out, "privateIpAddress")
}

// inVPC returns the ID of the VPC's only resource of a kind.
func (s *linkedSite) inVPC(t *testing.T, action, id string) string {
	return member(s.ask(t, action, "Filter.1.Name", "vpc-id", "Filter.1.Value.1", s.vpc), id)
}

// logs calls CloudWatch Logs for the log group of the flow log.
func (s *linkedSite) logs(t *testing.T, action string) string {
	out, err := harness.JSON("logs", "Logs_20140328."+action, `{"logGroupName":"flows"}`).Call(t.Context(), s.api("s1"))
	require.NoError(t, err)
	return out
}

// connects reports whether the site's guest can open a connection to a port.
func (s *linkedSite) connects(t *testing.T, address string, port int) bool {
	t.Helper()
	out, err := s.guest.sh(fmt.Sprintf("nc -w 3 %s %d -e true && echo connected", address, port))
	require.NoError(t, err)
	return out == "connected"
}

// engines returns the processes of a host that encrypt packets or negotiate keys. WireGuard in the kernel has none.
func (s *linkedSite) engines(t *testing.T, host string) (pids []int) {
	all, err := s.Processes(host)
	require.NoError(t, err)
	for _, p := range all {
		if strings.HasPrefix(p.Args, "charon-systemd") || strings.HasPrefix(p.Args, "wireguard-go --foreground tu-") {
			pids = append(pids, p.Pid)
		}
	}
	return pids
}

// mica runs a command on the home's server, which also has a profile for the office.
func (l *linkedSites) mica(t *testing.T, args ...string) string {
	t.Helper()
	t.Setenv("AWS_CONFIG_FILE", filepath.Join(l.profiles, "config"))
	t.Setenv("AWS_SHARED_CREDENTIALS_FILE", filepath.Join(l.profiles, "credentials"))

	out, err := l.home.Mica(t.Context(), "s1", args...)
	require.NoError(t, err)
	return out
}

// gatewayHost returns the host of the office that has no guest.
func (l *linkedSites) gatewayHost() string { return l.office.other(l.office.guest.Host) }

func (l *linkedSites) awaitBothDirections(t *testing.T) {
	t.Helper()
	testkit.Wait(t, deadline, "the home to reach the office", func() bool { return l.home.connects(t, l.office.private, 7) })
	testkit.Wait(t, deadline, "the office to reach the home", func() bool { return l.office.connects(t, l.home.private, 7) })
}

func (l *linkedSites) rulesApply(t *testing.T) {
	l.awaitBothDirections(t)
	if l.home.connects(t, l.office.private, 80) || l.office.connects(t, l.home.private, 80) {
		t.Error("a guest has reached a port that the other site's security group does not allow")
	}
	if !l.office.connects(t, "10.2.0.2", 53) || l.home.connects(t, "10.2.0.2", 53) {
		t.Error("the office's resolver must answer only its own guest")
	}
	if out := l.mica(t, "explain", "path", l.home.guest.ID, l.office.private, "--port", "7"); !strings.Contains(out, "vpn-") {
		t.Errorf("the path does not name the connection:\n%s", out)
	}

	// A rule for the guest's own address works, so the address is not translated.
	rule := []string{"GroupId", l.office.group, "IpProtocol", "tcp", "FromPort", "80", "ToPort", "80", "CidrIp", l.home.private + "/32"}
	l.office.ask(t, "AuthorizeSecurityGroupIngress", rule...)
	testkit.Wait(t, deadline, "the new rule to work", func() bool { return l.home.connects(t, l.office.private, 80) })

	entry := []string{"NetworkAclId", l.office.inVPC(t, "DescribeNetworkAcls", "networkAclId"), "RuleNumber", "10", "Egress", "false"}
	l.office.ask(t, "CreateNetworkAclEntry", append(entry, "Protocol", "-1", "RuleAction", "deny", "CidrBlock", l.home.private+"/32")...)
	testkit.Wait(t, deadline, "the network ACL to work", func() bool { return !l.home.connects(t, l.office.private, 80) })

	l.office.ask(t, "RevokeSecurityGroupIngress", rule...)
	l.office.ask(t, "DeleteNetworkAclEntry", entry...)
	l.awaitBothDirections(t)
}

func (l *linkedSites) withoutAgents(t *testing.T) {
	for s, host := range map[*linkedSite]string{l.home: "h1", l.office: l.gatewayHost()} {
		before := s.engines(t, host)
		require.NoError(t, s.Hold(host, "agent"))
		require.NoError(t, s.Kill(host, "agent"))
		testkit.Wait(t, deadline, "the agent to end", func() bool { return s.pid(host, "agent") == 0 })
		l.awaitBothDirections(t)

		// A new route shows that the new agent has taken over the tunnel.
		require.NoError(t, s.Release(host, "agent"))
		live := s.ask(t, "DescribeVpnConnections", "Filter.1.Name", "state", "Filter.1.Value.1", "available")
		s.ask(t, "CreateVpnConnectionRoute", "VpnConnectionId", member(live, "vpnConnectionId"), "DestinationCidrBlock", "10.77.0.0/16")
		testkit.Wait(t, deadline, "the new route", func() bool {
			c, err := s.Command(t.Context(), host, "sh", "-c", "ip -n $(ip netns list | grep -o '^[^ ]*-vgw-[^ ]*') route show table all")
			require.NoError(t, err)
			out, _ := c.Output()
			return strings.Contains(string(out), "10.77.0.0/16")
		})

		l.awaitBothDirections(t)
		if after := s.engines(t, host); !slices.Equal(after, before) {
			t.Errorf("the tunnels' processes were %v, and are %v", before, after)
		}
	}
}

func (l *linkedSites) hostIsLost(t *testing.T) {
	require.NoError(t, l.office.PowerOff(t.Context(), l.gatewayHost()))
	l.awaitBothDirections(t)

	require.NoError(t, l.office.PowerOn(t.Context(), l.gatewayHost()))
	testkit.Wait(t, deadline, "the host to return", func() bool {
		out, _ := l.office.Mica(t.Context(), "s1", "cluster", "status")
		return strings.Contains(out, "2 of 2 hosts are up")
	})
	l.awaitBothDirections(t)
}

func (l *linkedSites) linkIsCut(t *testing.T) {
	hasProblem := func() bool {
		return strings.Contains(l.mica(t, "problem", "ls"), "VPN connection office does not work")
	}

	require.NoError(t, l.home.CutWAN())
	testkit.Wait(t, deadline, "a problem", hasProblem)
	if out := l.mica(t, "vpn", "links"); !strings.Contains(out, "down") {
		t.Errorf("mica vpn links:\n%s", out)
	}

	require.NoError(t, l.home.Heal())
	l.awaitBothDirections(t)
	testkit.Wait(t, deadline, "the problem to end", func() bool { return !hasProblem() })
}

func (l *linkedSites) flowsAreLogged(t *testing.T) {
	for _, record := range []string{" 7 ACCEPT", " 80 REJECT"} {
		testkit.Wait(t, deadline, "a flow log record with"+record, func() bool {
			return strings.Contains(l.office.logs(t, "FilterLogEvents"), l.home.private+record)
		})
	}
}

// throughTransitGateway moves the office's connection from its virtual private gateway to a transit gateway. The tunnel
// keeps its address and its key, so the home needs no change.
func (l *linkedSites) throughTransitGateway(t *testing.T) {
	const home = "10.1.0.0/16"
	office := l.office
	connection := member(office.ask(t, "DescribeVpnConnections", "Filter.1.Name", "state", "Filter.1.Value.1", "available"), "vpnConnectionId")
	for _, block := range []string{home, "10.77.0.0/16"} {
		office.ask(t, "DeleteVpnConnectionRoute", "VpnConnectionId", connection, "DestinationCidrBlock", block)
	}

	created := office.ask(t, "CreateTransitGateway")
	gateway, table := member(created, "transitGatewayId"), member(created, "associationDefaultRouteTableId")
	office.ask(t, "CreateTransitGatewayVpcAttachment",
		"TransitGatewayId", gateway, "VpcId", office.vpc, "SubnetIds.1", office.inVPC(t, "DescribeSubnets", "subnetId"))
	office.ask(t, "CreateRoute",
		"RouteTableId", office.inVPC(t, "DescribeRouteTables", "routeTableId"), "DestinationCidrBlock", home, "TransitGatewayId", gateway)

	office.ask(t, "ModifyVpnConnection", "VpnConnectionId", connection, "TransitGatewayId", gateway)
	attachments := office.ask(t, "DescribeTransitGatewayAttachments", "Filter.1.Name", "resource-id", "Filter.1.Value.1", connection)
	office.ask(t, "CreateTransitGatewayRoute", "TransitGatewayRouteTableId", table, "DestinationCidrBlock", home,
		"TransitGatewayAttachmentId", member(attachments, "transitGatewayAttachmentId"))

	l.awaitBothDirections(t)
	if l.home.connects(t, office.private, 80) {
		t.Error("the home has reached a port that the office's security group does not allow")
	}
	if out := office.run(t, "explain", "path", l.home.private, office.guest.ID, "--port", "7"); !strings.Contains(out, table) {
		t.Errorf("the path does not name the gateway's table:\n%s", out)
	}
}

func (l *linkedSites) unlink(t *testing.T) {
	l.mica(t, "vpn", "unlink", "office", "--to-profile", "office", "--yes")

	leftovers := regexp.MustCompile(`-(vgw|vpn)-`)
	for _, s := range []*linkedSite{l.home, l.office} {
		for _, n := range s.Spec.Nodes() {
			testkit.Wait(t, deadline, "the gateway to leave "+n.Name, func() bool {
				c, err := s.Command(t.Context(), n.Name, "ip", "netns", "list")
				require.NoError(t, err)
				out, err := c.Output()
				return err == nil && !leftovers.Match(out) && len(s.engines(t, n.Name)) == 0
			})
		}
	}
}
