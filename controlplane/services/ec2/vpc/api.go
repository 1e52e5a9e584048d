// Package vpc has the network actions of the EC2 API: VPCs, subnets, routes, gateways, security groups, network ACLs,
// addresses, network interfaces, flow logs and reachability. Package ec2 registers the actions and uses this package
// to launch instances. This package must not import ec2.
package vpc

import (
	"context"
	"net/netip"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/ec2/internal/resource"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/proto/agentpb"
)

// Deps is what the network actions need besides the store, the regions and the quotas.
type Deps struct {
	// Env gives flow logs access to buckets.
	Env *kit.Env
	// PublicPool is the range of public addresses.
	PublicPool netip.Prefix
	// IPv6Pool is the range of the VPCs' IPv6 blocks. If it is zero, they are unique local addresses.
	IPv6Pool netip.Prefix
	// InstanceLimits returns the limits of an instance type, or nil if the type is not on offer.
	InstanceLimits func(instanceType string) *InstanceLimits
	// Command sends a command to a host and waits for the reply. It is nil in a cloud without hosts.
	Command func(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error)
}

// InstanceLimits are the network limits of an instance type.
type InstanceLimits struct {
	Name       string // of the instance type
	Interfaces int    // per instance
	Addresses  int    // private addresses per interface
}

// API implements the network actions.
type API struct {
	cloud *resource.Cloud
	deps  Deps
}

// New returns the network actions of a cloud.
func New(cloud *resource.Cloud, deps Deps) *API { return &API{cloud: cloud, deps: deps} }

// standalone registers the actions of the resources that are declared in one file, which adds itself in its init.
var standalone []func(*API, *wire.Registry[*action.Call])

// Register adds the actions to a registry.
func (a *API) Register(r *wire.Registry[*action.Call]) {
	a.registerVPC(r)
	a.registerVPCChanges(r)
	a.registerSubnetChanges(r)
	registerSubnetIPv6(r)
	a.registerIPv6Pools(r)
	a.registerRouteTableChanges(r)
	a.registerRoutes(r)
	a.registerGateways(r)
	a.registerVPNGateways(r)
	a.registerLANs(r)
	a.registerClientVPN(r)
	a.registerPublicAccess(r)
	a.registerNATGateways(r)
	a.registerConnectEndpoints(r)
	a.registerCIDRReservations(r)
	a.registerAddresses(r)
	a.registerPeerings(r)
	a.registerSecurityGroups(r)
	a.registerSecurityRules(r)
	a.registerInterfaces(r)
	a.registerACLChanges(r)
	a.registerPrefixLists(r)
	a.registerEndpoints(r)
	a.registerDHCPChanges(r)
	a.registerFlowLogs(r)
	a.registerMirroring(r)
	a.registerInsights(r)
	a.registerGroupReferences(r)
	for _, register := range standalone {
		register(a, r)
	}
}

func (a *API) registerVPC(r *wire.Registry[*action.Call]) {
	wire.Handle(r, wire.Spec{Name: "DescribeVpcs"}, a.describeVpcs)
	wire.Handle(r, wire.Spec{Name: "DescribeVpcAttribute", Resource: "vpc"}, a.describeVpcAttribute)
	wire.Handle(r, wire.Spec{Name: "DescribeSubnets"}, a.describeSubnets)
	wire.Handle(r, wire.Spec{Name: "DescribeRouteTables"}, a.describeRouteTables)
	wire.Handle(r, wire.Spec{Name: "DescribeNetworkAcls"}, a.describeNetworkAcls)
	wire.Handle(r, wire.Spec{Name: "DescribeDhcpOptions"}, a.describeDhcpOptions)
}
