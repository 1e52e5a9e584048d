package selftest

import (
	"cmp"
	"errors"
	"fmt"
	"maps"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// The test's VPC has no gateway, so its addresses cannot collide with anything, and its guests take no public address.
const vpcRange = "10.0.0.0/16"

// The ports on which the test guest listens.
const (
	echoPort = 7
	webPort  = 80
)

// noteGroup names the note with the security group of guardedGuest.
const noteGroup = "group"

// network is the test's VPC in one region.
type network struct {
	VPC     string            `json:"vpc"`
	Group   string            `json:"group"`
	Subnets map[string]string `json:"subnets"` // by zone
}

// networkFor returns the subnet and the security group for a guest, and creates what is missing.
func (a *attempt) networkFor(who role, h *model.Host) (subnet, group string, err error) {
	// A failed launch discards the rows but not the record, so the rows decide what exists.
	n := a.Regions[h.Region]
	if store.VPCs.Get(a.state, n.VPC) == nil {
		out, err := call[gen.CreateVpcResult](a, "CreateVpc", &gen.CreateVpcRequest{CidrBlock: new(vpcRange)})
		if err != nil {
			return "", "", err
		}
		n = network{VPC: *out.Vpc.VpcId, Subnets: map[string]string{}}
		if n.Group, err = a.createGroup(n.VPC, "self-test"); err != nil {
			return "", "", err
		}
	}

	maps.DeleteFunc(n.Subnets, func(_, id string) bool { return store.Subnets.Get(a.state, id) == nil })
	if n.Subnets[h.Zone] == "" {
		in := &gen.CreateSubnetRequest{VpcId: &n.VPC, AvailabilityZone: &h.Zone, CidrBlock: new(fmt.Sprintf("10.0.%d.0/24", len(n.Subnets)))}
		out, err := call[gen.CreateSubnetResult](a, "CreateSubnet", in)
		if err != nil {
			return "", "", err
		}
		n.Subnets[h.Zone] = *out.Subnet.SubnetId
	}

	if a.Regions == nil {
		a.Regions = map[string]network{}
	}
	a.Regions[h.Region] = n

	if who != guardedGuest {
		return n.Subnets[h.Zone], n.Group, nil
	}
	group, err = a.createGroup(n.VPC, "self-test-"+h.ID)
	a.note(noteGroup, group)
	return n.Subnets[h.Zone], group, err
}

// createGroup creates a security group that allows pings and webPort.
func (a *attempt) createGroup(vpc, name string) (string, error) {
	in := &gen.CreateSecurityGroupRequest{VpcId: &vpc, GroupName: &name, Description: new("mica self-test")}
	out, err := call[gen.CreateSecurityGroupResult](a, "CreateSecurityGroup", in)
	if err != nil {
		return "", err
	}
	if err := a.allow(*out.GroupId, "icmp", -1); err != nil {
		return "", err
	}
	return *out.GroupId, a.allow(*out.GroupId, "tcp", webPort)
}

func (a *attempt) allow(group, protocol string, port int64) error {
	return a.request("AuthorizeSecurityGroupIngress", &gen.AuthorizeSecurityGroupIngressRequest{
		GroupId: &group,
		IpPermissions: []*gen.IpPermission{{
			IpProtocol: &protocol, FromPort: &port, ToPort: &port, IpRanges: []*gen.IpRange{{CidrIp: new(vpcRange)}},
		}},
	})
}

var openEchoPort = action{title: "opening the port", do: func(a *attempt) error {
	return a.allow(a.At.Notes[noteGroup], "tcp", echoPort)
}}

// packetSizes parses the answer of the guest's command "packets".
func packetSizes(text string) (mtu, largest int, err error) {
	if _, err := fmt.Sscan(text, &mtu, &largest); err != nil {
		return 0, 0, fmt.Errorf("the guest has answered %q instead of two sizes", text)
	}
	return mtu, largest, nil
}

func expectAnyPacket(a *attempt) error {
	_, largest, err := packetSizes(a.answer.text)
	if err == nil && largest == 0 {
		return errors.New("two guests on this host cannot reach each other, although their security groups allow it")
	}
	return err
}

func expectFullPackets(a *attempt) error {
	mtu, largest, err := packetSizes(a.answer.text)
	if err != nil {
		return err
	}
	from, to := a.host(firstHost), a.host(secondHost)

	switch {
	case largest == 0:
		return fmt.Errorf("no packet passes between the guests; the tunnels need UDP port %d between %s and %s, "+
			"or WireGuard's port if they are encrypted", cmp.Or(to.TunnelPort, 4789), from.Underlay, to.Underlay)
	case largest < mtu:
		return fmt.Errorf("the path MTU is too small: the guests' MTU is %d, but packets larger than %d bytes are lost; "+
			"raise the MTU of the network between %s and %s by %d, or set --mtu %[2]d on all hosts",
			mtu, largest, from.Underlay, to.Underlay, mtu-largest)
	}

	a.result.Detail = fmt.Sprintf("%d bytes", mtu)
	return nil
}
