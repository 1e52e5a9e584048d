package labtest

import (
	"bufio"
	"encoding/base64"
	"fmt"
	"net/netip"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// launchIPv6Only starts a guest in a new IPv6-only subnet, and returns a function that reads its console.
func (l ipv6Lab) launchIPv6Only(t *testing.T, image, userData string) (id, ipv6 string, console func() string) {
	ami, err := l.Mica(t.Context(), "s1", "image", "import", image, "--name", "guest")
	require.NoError(t, err)
	block := member(l.ask(t, "DescribeVpcs"), "ipv6CidrBlock")
	zone := member(l.ask(t, "DescribeSubnets", "SubnetId.1", l.subnet), "availabilityZone")
	subnet := l.ask(t, "CreateSubnet", "VpcId", l.vpc, "AvailabilityZone", zone, "Ipv6Native", "true", "Ipv6CidrBlock", testkit.Subnet6(block, 2))
	out := l.ask(t, "RunInstances", "ImageId", strings.TrimSpace(ami), "InstanceType", "t2.micro", "MinCount", "1", "MaxCount", "1",
		"ClientToken", "ipv6-only", "SubnetId", member(subnet, "subnetId"), "SecurityGroupId.1", l.group,
		"EnablePrimaryIpv6", "true", "UserData", base64.StdEncoding.EncodeToString([]byte(userData)))
	id = member(out, "instanceId")
	console = func() (all string) {
		for _, host := range []string{"h1", "h2"} {
			said, _ := os.ReadFile(fmt.Sprintf("%s/%s/data/instances/%s/console.log", l.Dir, host, id)) // if there is one
			all += string(said)
		}
		return all
	}
	t.Cleanup(func() {
		said := console()
		if t.Failed() {
			t.Logf("the console ends:\n%s", said[max(0, len(said)-6000):])
		}
	})
	return id, member(out, "ipv6Address"), console
}

// TestServicesInIPv6OnlySubnet uses the tiny guest, whose kernel has no IPv6, so it tests only the link-local address.
//
//testrun:covers hostagent/internal hostagent/network/ntp
func TestServicesInIPv6OnlySubnet(t *testing.T) {
	testkit.Long(t, testkit.GroupNetwork)
	id, ipv6, console := newIPv6Lab(t).launchIPv6Only(t, guestimg.Tiny(t), "#!/bin/sh\nnslookup -type=AAAA $(hostname)\n")
	testkit.Wait(t, deadline, "the user data to run", func() bool { return strings.Contains(console(), "user-data exit=") })
	for _, want := range []string{"/16 router=none dns=169.254.169.253", "hostname=" + id + " ", "instance-id=" + id + " local-ipv4= ", ipv6} {
		if !strings.Contains(console(), want) {
			t.Errorf("the console lacks %q", want)
		}
	}
}

// TestDebianGuestInIPv6OnlySubnet boots unmodified cloud-init with default metadata options. The guest is reached from the
// outside and through load balancer nodes on both hosts, and keeps its connection and its services through a migration.
func TestDebianGuestInIPv6OnlySubnet(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	l, g := newIPv6Lab(t), new(debianGuest)
	l.allow(t, "2323", "Ipv6Ranges.1.CidrIpv6", outside6+"/128")
	g.id, g.ipv6, _ = l.launchIPv6Only(t, guestimg.Debian(t), debianServices)
	onLAN := netip.MustParseAddr(g.ipv6).As16()
	copy(onLAN[:8], netip.MustParseAddr(lanPrefix6).AsSlice())
	testkit.Wait(t, 4*deadline, "the guest to run its user data", func() bool {
		var err error
		if g.shell, err = l.dialFromOutside(t.Context(), "", netip.AddrPortFrom(netip.AddrFrom16(onLAN), 2323).String()); err != nil {
			<-time.After(2 * time.Second) // the guest needs the processor
		}
		return err == nil
	})
	t.Cleanup(func() { g.shell.Close() })
	g.output = bufio.NewReader(g.shell)
	t.Log(g.do(t, "ip addr show dev eth0; ip route; ip -6 route; cat /etc/resolv.conf"))
	g.expect(t, "hostname", g.id)
	l.awaitStatusOK(t, g.id)
	g.expect(t, "ip -4 route show default | wc -l", "0")
	_, name := l.balance(t, "HTTP", "ipv6", g.id)
	l.awaitPage(t, outside6, l.nodesOf(t, name, 2))
	g.expect(t, "curl -sS -m 60 http://"+name, g.ipv6)

	to := l.other(l.onlyOn(t, g.id))
	l.migrate(t, g.id, to)
	testkit.Wait(t, deadline, "the guest to be only on "+to, func() bool { return l.onlyOn(t, g.id) == to })
	g.expect(t, `m=http://169.254.169.254/latest; token=$(curl -sS -m 60 -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 600' $m/api/token) && `+
		`curl -sS -m 60 -H "X-aws-ec2-metadata-token: $token" $m/meta-data/ipv6`, g.ipv6)
}
