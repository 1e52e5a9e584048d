package hostnet

import (
	"context"
	"log/slog"
	"net/netip"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/network/bgp"
	"github.com/micacloud/mica/hostagent/network/logspool"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// Settings are what the operator says about a host's network.
type Settings struct {
	PublicPool netip.Prefix
	PoolOnLAN  bool // the pool is a range of a network of the host's own
	PoolRouted bool // the owner's routers have routes to the pool
	BGP        bgp.Settings
	Outside6   Outside6Settings
	// GuestReach are networks behind the host, beside the internet, that guests may begin
	// connections to.
	GuestReach []netip.Prefix
	// Resolvers are the DNS servers that guests' questions go to, each with its port; none:
	// the host's own.
	Resolvers    []string
	MTU          int
	NetworkRates bool // hold interfaces to what their instances' types may have
	// LinkMTU is the MTU of bridges and taps if it is larger than MTU, for running guests that started with a larger MTU.
	LinkMTU int
	// Underlay is this host's address among the others, by which VPCs reach over hosts.
	Underlay netip.Addr
	// TunnelPort is the UDP port where they reach this host; 0 is VXLAN's own.
	TunnelPort int
	// WireGuardPort is the first of the two UDP ports of encrypted tunnels; 0 is the default.
	WireGuardPort int
	// StorageDir is where images and volumes are: guests do not reach a server that has it.
	StorageDir string
}

// Config says whose network it is, and how it reaches the rest of the agent.
type Config struct {
	Settings
	HostID, DataDir, RunDir, Prefix string

	Set     *assigned.Set
	Kernel  *kernel.Kernel // of a real host
	Disk    *simdisk.Disk  // of a simulated one
	Metrics prometheus.Registerer
	Log     *slog.Logger

	// Over reports whether a boot has ended on this host, whatever the servers know of it.
	Over func(*agentpb.Boot) bool
	// Step notes that a guest has come to a point of its boot.
	Step func(instance string, epoch int64, name string, at time.Time)
	// Servers answers what guests ask and the host does not know.
	Servers Servers
	// ReportNATs receives the NAT gateways that work or are gone, each time the network was applied.
	ReportNATs func([]*agentpb.NATStatus)
	// ReportNode receives the status of a load balancer's node, and nil when it ends.
	ReportNode func(eni string, s *agentpb.NodeStatus)
	// StatusChanged is called when the host should report its status without waiting for the next interval.
	StatusChanged func()
	// CloudNow returns the servers' time. It may be nil.
	CloudNow func() time.Time
	// Measured receives load balancers' metrics and flow records for log groups.
	Measured func(*agentpb.Measurement)
	// Spool receives the lines of the logs that go to buckets.
	Spool *logspool.Spool
}

// Servers are the control plane, as the services of a VPC need it.
type Servers interface {
	Credentials(ctx context.Context, instance string) (*agentpb.RoleCredentials, error)
	ConnectKeys(ctx context.Context, instance string) (*agentpb.ConnectKeysReply, error)
	Trust(ctx context.Context) ([]byte, error)
	Visit(ctx context.Context, who *agentpb.Visitor) (agentpb.Control_VisitClient, error)
}

// announced are the public addresses that neighbours ask for by ARP, if they do.
func (c *Config) announced() netip.Prefix {
	if c.PoolOnLAN {
		return c.PublicPool
	}
	return netip.Prefix{}
}
