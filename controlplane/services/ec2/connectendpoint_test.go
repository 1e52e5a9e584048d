package ec2_test

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// playEndpoints simulates all hosts, and reports their Instance Connect Endpoints as being in the desired state.
func playEndpoints(tx *store.Tx) error {
	for e := range store.ConnectEndpoints.List(tx) {
		if e.Host != "" {
			if err := lifecycle.ReportNetworkNode(tx, e.Host, e.ID, e.State == model.NATDeleting); err != nil {
				return err
			}
		}
	}
	return nil
}

// TestConnectEndpoint checks that an endpoint has an interface with security groups. The interface cannot be removed
// separately, and is deleted with the endpoint.
func TestConnectEndpoint(t *testing.T) {
	c := newCloud(t)
	subnet, group := c.defaultSubnet(zoneA), c.group("door")
	made := ok[gen.CreateInstanceConnectEndpointResult](c, "CreateInstanceConnectEndpoint", "SubnetId", subnet, "SecurityGroupId.1", group,
		"TagSpecification.1.ResourceType", "instance-connect-endpoint", "TagSpecification.1.Tag.1.Key", "a", "TagSpecification.1.Tag.1.Value", "b").InstanceConnectEndpoint
	show := func() []*gen.Ec2InstanceConnectEndpoint {
		return ok[gen.DescribeInstanceConnectEndpointsResult](c, "DescribeInstanceConnectEndpoints", "Filter.1.Name", "vpc-id", "Filter.1.Value.1", *made.VpcId).InstanceConnectEndpoints
	}
	if *made.State != "create-in-progress" || *show()[0].State != "create-in-progress" {
		t.Errorf("before its host works it is %s, and shown as %s", *made.State, *show()[0].State)
	}
	c.update(playEndpoints)
	e := show()[0]
	if *e.State != "create-complete" || *e.SubnetId != subnet || len(e.SecurityGroupIds) != 1 || e.SecurityGroupIds[0] != group || len(e.Tags) != 1 || *e.AvailabilityZone != zoneA || *e.PreserveClientIp {
		t.Errorf("%+v", e)
	}
	eni := c.showENI(e.NetworkInterfaceIds[0])
	if *eni.InterfaceType != "ec2_instance_connect_endpoint" || !*eni.RequesterManaged || *eni.Status != "in-use" || !strings.Contains(*eni.Description, *e.InstanceConnectEndpointId) {
		t.Errorf("%+v", eni)
	}
	c.fails("DependencyViolation", "", "DeleteSecurityGroup", "GroupId", group)
	c.fails("Unsupported", "PreserveClientIp", "CreateInstanceConnectEndpoint", "SubnetId", subnet, "PreserveClientIp", "true")
	if n := len(ok[gen.DescribeNatGatewaysResult](c, "DescribeNatGateways").NatGateways); n != 0 {
		t.Errorf("%d NAT gateways", n)
	}
	if gone := ok[gen.DeleteInstanceConnectEndpointResult](c, "DeleteInstanceConnectEndpoint", "InstanceConnectEndpointId", *e.InstanceConnectEndpointId).InstanceConnectEndpoint; *gone.State != "delete-in-progress" {
		t.Errorf("its end begins as %s", *gone.State)
	}
	c.update(playEndpoints)
	c.fails("InvalidInstanceConnectEndpointId.NotFound", "", "DescribeInstanceConnectEndpoints", "InstanceConnectEndpointId.1", *e.InstanceConnectEndpointId)
	ok[gen.DeleteSecurityGroupResult](c, "DeleteSecurityGroup", "GroupId", group)
}

// TestCIDRReservation checks that a reserved address is assigned only to a request that names it.
func TestCIDRReservation(t *testing.T) {
	c := newCloud(t)
	v := c.vpc("10.0.0.0/16")
	subnet := *ok[gen.CreateSubnetResult](c, "CreateSubnet", "VpcId", v, "CidrBlock", "10.0.1.0/28", "AvailabilityZone", zoneA).Subnet.SubnetId
	made := ok[gen.CreateSubnetCidrReservationResult](c, "CreateSubnetCidrReservation", "SubnetId", subnet, "Cidr", "10.0.1.8/29", "ReservationType", "explicit", "Description", "printers").SubnetCidrReservation
	for _, cidr := range []string{"10.0.1.12/30", "10.0.2.0/28", "10.0.1.0/24"} {
		c.fails("InvalidParameterValue", "", "CreateSubnetCidrReservation", "SubnetId", subnet, "Cidr", cidr, "ReservationType", "explicit")
	}
	reserved := netip.MustParsePrefix("10.0.1.8/29")
	for range 4 { // 10.0.1.4 to .7 are free
		if ip := *c.eni(subnet).PrivateIpAddress; reserved.Contains(netip.MustParseAddr(ip)) {
			t.Errorf("%s was given out", ip)
		}
	}
	c.fails("InsufficientFreeAddressesInSubnet", "", "CreateNetworkInterface", "SubnetId", subnet)
	if ip := *c.eni(subnet, "PrivateIpAddress", "10.0.1.9").PrivateIpAddress; ip != "10.0.1.9" {
		t.Error(ip)
	}
	got := ok[gen.GetSubnetCidrReservationsResult](c, "GetSubnetCidrReservations", "SubnetId", subnet).SubnetIpv4CidrReservations
	if len(got) != 1 || *got[0].SubnetCidrReservationId != *made.SubnetCidrReservationId || *got[0].Cidr != "10.0.1.8/29" || *got[0].Description != "printers" || *got[0].ReservationType != "explicit" {
		t.Errorf("%+v", got)
	}
	ok[gen.DeleteSubnetCidrReservationResult](c, "DeleteSubnetCidrReservation", "SubnetCidrReservationId", *made.SubnetCidrReservationId)
	if ip := *c.eni(subnet).PrivateIpAddress; !reserved.Contains(netip.MustParseAddr(ip)) {
		t.Error(ip)
	}
}
