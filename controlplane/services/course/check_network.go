package course

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/compute/balancing"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/compute/reach"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func tcp(port int) model.Header { return model.Header{Protocol: "tcp", ToPort: port} }

// httpFrom is a request from one client. With tcp, it is enough that some client gets through.
func httpFrom(client string) model.Header {
	return model.Header{Protocol: "tcp", ToPort: 80, Source: netip.MustParseAddr(client)}
}

// anyClient stands for the clients that no rule names.
const anyClient = "198.51.100.1"

// fromOutside runs the reachability analysis from a VPC's internet gateway to an instance or an interface.
func (s *student) fromOutside(vpc, destination string, h model.Header) (path model.Reachability, err error) {
	err = s.may("ec2:DescribeInternetGateways", "ec2:DescribeRouteTables", "ec2:DescribeNetworkAcls", "ec2:DescribeSecurityGroups")
	if err != nil {
		return path, err
	}
	gateway := store.InternetGatewaysByVPC.First(s, vpc)
	if gateway == nil {
		return path, missing("No internet gateway is attached to %s.", vpc)
	}
	return reach.Walk(s, reach.Query{Source: gateway.ID, Destination: destination, Header: h}), nil
}

// reachable returns an error unless a connection from outside works in both directions.
func (s *student) reachable(vpc, destination string, h model.Header) error {
	path, err := s.fromOutside(vpc, destination, h)
	if err != nil {
		return err
	}
	return obstacle(path, h.ToPort)
}

// obstacle explains why a connection to a port fails. It returns nil if the connection works.
func obstacle(path model.Reachability, port int) error {
	if path.Found {
		return nil
	}
	switch code := reach.Code(path); code {
	case "ENI_SG_RULES_MISMATCH", "SG_HAS_NO_RULES":
		return missing("No security group rule allows connections to TCP port %d. Add a rule to %s for 0.0.0.0/0.",
			port, strings.Join(path.Obstacles[0].Groups, " or "))
	case "SUBNET_ACL_RESTRICTION":
		o := path.Obstacles[0]
		if o.Return {
			return missing("The network ACL %s drops the reply, which goes to the client's port %d.", o.Hop.ID, o.Hop.Header.ToPort)
		}
		return missing("The network ACL %s drops requests to TCP port %d.", o.Hop.ID, port)
	case "NO_ROUTE_TO_DESTINATION", "BAD_STATE_ROUTE":
		return missing("The subnet has no route to the client. Add a route for 0.0.0.0/0 to the internet gateway.")
	case "IGW_PRIVATE_IP_ASSOCIATION_FOR_INGRESS", "IGW_PUBLIC_IP_ASSOCIATION_FOR_EGRESS":
		return missing("The instance has no public address. Associate an Elastic IP with it.")
	default:
		return missing("TCP port %d is not reachable. The reachability analysis reports %s.", port, code)
	}
}

// courseSubnets returns the subnets of the VPC that the student built.
func (s *student) courseSubnets() (subnets []*model.Subnet, err error) {
	if err := s.may("ec2:DescribeVpcs", "ec2:DescribeSubnets"); err != nil {
		return nil, err
	}
	why := missing("You have no VPC named %s in %s. The default VPC does not count.", vpcName, s.Region)
	for v := range store.VPCsByAccount.All(s, s.Account) {
		if s.named(v.Owned, v.Tags, vpcName) && !v.Default {
			subnets, why = slices.AppendSeq(subnets, store.SubnetsByVPC.All(s, v.ID)), missing("The VPC %s has no subnet.", vpcName)
		}
	}
	if len(subnets) == 0 {
		return nil, why
	}
	return subnets, nil
}

// webServer returns the web server's primary interface.
func (s *student) webServer() (*model.Interface, error) {
	subnets, err := s.courseSubnets()
	if err != nil {
		return nil, err
	}
	i, err := s.instance(webName)
	if err != nil {
		return nil, err
	}
	eni := balancing.Primary(s, i.ID)
	if eni == nil || !slices.ContainsFunc(subnets, func(n *model.Subnet) bool { return n.ID == eni.Subnet }) {
		return nil, missing("The instance %s is not in the VPC %s. Terminate it, and launch it in your subnet.", webName, vpcName)
	}
	return eni, s.may("ec2:DescribeSecurityGroups")
}

func checkNetwork(s *student) error {
	_, err := s.courseSubnets()
	return err
}

func checkServer(s *student) error {
	eni, err := s.webServer()
	if err != nil {
		return err
	}
	return obstacle(reach.Admit(s, eni, nil, httpFrom(anyClient)), 80)
}

func checkGateway(s *student) error {
	eni, err := s.webServer()
	if err != nil {
		return err
	}
	return s.reachable(eni.VPC, eni.ID, httpFrom(anyClient))
}

func checkStateful(s *student) error {
	eni, err := s.webServer()
	if err != nil {
		return err
	}
	for _, group := range eni.Groups {
		for rule := range store.SecurityRulesByGroup.All(s, group) {
			if rule.Egress {
				return missing("The security group %s still has an outbound rule.", group)
			}
		}
	}
	return checkServer(s)
}

// guardedServer is webServer for the steps in which the subnet needs the student's own ACL.
func (s *student) guardedServer() (*model.Interface, error) {
	eni, err := s.webServer()
	if err = cmp.Or(err, s.may("ec2:DescribeNetworkAcls")); err != nil {
		return nil, err
	}
	for acl := range store.NetworkACLsByVPC.All(s, eni.VPC) {
		if !acl.Default && acl.Subnets[eni.Subnet] != "" {
			return eni, nil
		}
	}
	return nil, missing("The subnet %s still uses the default network ACL. Associate a new ACL with it.", eni.Subnet)
}

func checkStateless(s *student) error {
	eni, err := s.guardedServer()
	if err != nil {
		return err
	}
	path, err := s.fromOutside(eni.VPC, eni.ID, httpFrom(anyClient))
	switch {
	case err != nil:
		return err
	case path.Found:
		return missing("Replies still leave the subnet. For this step, remove the ACL's outbound rules.")
	case reach.Code(path) == "SUBNET_ACL_RESTRICTION" && path.Obstacles[0].Return:
		return nil
	}
	return obstacle(path, 80)
}

func checkReplies(s *student) error {
	eni, err := s.guardedServer()
	if err != nil {
		return err
	}
	for _, port := range []int{reach.EphemeralPort, 1024, 65535} {
		h := httpFrom(anyClient)
		h.FromPort = port
		if err := s.reachable(eni.VPC, eni.ID, h); err != nil {
			return err
		}
	}
	return nil
}

func checkDeny(s *student) error {
	eni, err := s.guardedServer()
	if err != nil {
		return err
	}
	for _, client := range []string{"203.0.113.1", "203.0.113.254"} {
		path, err := s.fromOutside(eni.VPC, eni.ID, httpFrom(client))
		if err != nil {
			return err
		}
		if path.Found || (len(path.Obstacles) > 0 && path.Obstacles[0].Return) {
			return missing("Requests from %s still arrive. An inbound deny rule needs a lower number than the allow rule.", client)
		}
	}
	return s.reachable(eni.VPC, eni.ID, httpFrom(anyClient))
}

var subnetHosts = panel{"Subnets", func(s *student) (string, error) {
	subnets, err := s.courseSubnets()
	if err = cmp.Or(err, s.may("ec2:DescribeInstances")); err != nil {
		return "", err
	}
	running := map[string]int{}
	for i := range store.InstancesByAccount.All(s, s.Account) {
		if lifecycle.State(s, i) == model.StateRunning {
			running[i.SubnetID]++
		}
	}
	lines := []string{"SUBNET\tBLOCK\tGUESTS ON HOSTS"}
	for _, n := range subnets {
		lines = append(lines, fmt.Sprintf("%s\t%s\t%d", n.ID, n.CIDR, running[n.ID]))
	}
	return columns(lines), nil
}}
