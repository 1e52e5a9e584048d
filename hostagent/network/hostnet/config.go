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

// Settings are the operator's settings for a host's network.
type Settings struct {
	PublicPool netip.Prefix // the range of the guests' public IPv4 addresses
	PoolOnLAN  bool         // the pool is part of a network that the host is directly connected to
	PoolRouted bool         // the operator's routers have routes to the pool
	BGP        bgp.Settings
	Outside6   Outside6Settings // how guests reach other networks over IPv6
	// GuestReach lists the networks, in addition to the internet, that guests may open connections to through the host.
	GuestReach []netip.Prefix
	// Resolvers are the upstream DNS servers for guests' queries, as address and port. If the list is empty, the host's
	// own resolvers are used.
	Resolvers    []string
	MTU          int  // of the guests' interfaces
	NetworkRates bool // limit each interface to the bandwidth of its instance type
	// LinkMTU is the MTU of bridges and taps if it is larger than MTU, for running guests that started with a larger MTU.
	LinkMTU int
	// Underlay is this host's address on the physical network. The tunnels that carry VPC traffic between hosts use it.
	Underlay netip.Addr
	// TunnelPort is the UDP port of this host's VXLAN tunnels. 0 selects VXLAN's standard port.
	TunnelPort int
	// WireGuardPort is the first of the two UDP ports of encrypted tunnels; 0 is the default.
	WireGuardPort int
	// StorageDir is the directory of images and volumes. If it is a network mount, guests are blocked from its file
	// server.
	StorageDir string
}

// Config identifies the host, and connects its network to the rest of the agent.
type Config struct {
	Settings
	HostID, DataDir, RunDir, Prefix string

	Set     *assigned.Set  // the assignments: what the control plane wants on this host
	Kernel  *kernel.Kernel // only on a real host
	Disk    *simdisk.Disk  // only on a simulated host
	Metrics prometheus.Registerer
	Log     *slog.Logger

	// BootEnded reports whether a boot (one run of an instance) has ended on this host, even if the control plane does
	// not know yet.
	BootEnded func(*agentpb.Boot) bool
	// Step records that a guest has reached a milestone of its boot, such as its first DHCP lease.
	Step func(instance string, epoch int64, name string, at time.Time)
	// Servers answers the guests' requests that the host cannot answer itself.
	Servers Servers
	// ReportNATs receives the NAT gateways that are working or deleted, each time the network has been applied.
	ReportNATs func([]*agentpb.NATStatus)
	// ReportNode receives the status of a load balancer node or VPN server, and nil when it stops.
	ReportNode func(eni string, s *agentpb.NodeStatus)
	// StatusChanged is called when the host should report its status without waiting for the next interval.
	StatusChanged func()
	// CloudNow returns the control plane's time. It may be nil.
	CloudNow func() time.Time
	// Measured receives load balancer metrics, and the log lines that go to CloudWatch log groups.
	Measured func(*agentpb.Measurement)
	// Spool receives the lines of the logs that go to buckets.
	Spool *logspool.Spool
}

// Servers is the part of the control plane that a VPC's services use.
type Servers interface {
	// Credentials returns the credentials of an instance's IAM role.
	Credentials(ctx context.Context, instance string) (*agentpb.RoleCredentials, error)
	// ConnectKeys returns the SSH keys that Instance Connect sent to an instance.
	ConnectKeys(ctx context.Context, instance string) (*agentpb.ConnectKeysReply, error)
	// Trust returns the API's CA certificates in PEM.
	Trust(ctx context.Context) ([]byte, error)
	// Visit opens the stream that carries one guest connection to the API.
	Visit(ctx context.Context, who *agentpb.Visitor) (agentpb.Control_VisitClient, error)
}

// lanPool returns the public pool if it is on the host's LAN, where neighbors find its addresses by ARP. Otherwise it
// returns the zero prefix.
func (c *Config) lanPool() netip.Prefix {
	if c.PoolOnLAN {
		return c.PublicPool
	}
	return netip.Prefix{}
}
