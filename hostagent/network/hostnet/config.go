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
	PublicPool netip.Prefix     // the range of the guests' public IPv4 addresses
	PoolOnLAN  bool             // PublicPool is part of a network that the host is directly connected to
	PoolRouted bool             // the operator's routers have routes to PublicPool
	BGP        bgp.Settings     // how the host announces public addresses to those routers
	Outside6   Outside6Settings // how guests reach other networks over IPv6
	// GuestReach lists the networks, in addition to the internet, that guests may open connections to through the host.
	GuestReach []netip.Prefix
	// Resolvers are the upstream DNS servers for guests' queries, as address and port. If the list is empty, the host's
	// own resolvers are used.
	Resolvers    []string
	MTU          int  // the largest packet size of the guests' interfaces, in bytes
	NetworkRates bool // limit each interface to the bandwidth of its instance type
	// LinkMTU replaces MTU on the host's virtual network devices (bridges and taps) if it is larger. It keeps guests
	// working that were started before MTU was lowered.
	LinkMTU int
	// Underlay is this host's address on the physical network. The tunnels that carry VPC traffic between hosts use it.
	Underlay netip.Addr
	// TunnelPort is the UDP port of this host's VXLAN tunnels. 0 selects VXLAN's standard port.
	TunnelPort int
	// WireGuardPort is the first of the two UDP ports of the encrypted tunnels between hosts. 0 selects the default
	// port.
	WireGuardPort int
	// StorageDir is the directory of images and volumes. If it is on a network file system, the firewall stops guests
	// from reaching the file server.
	StorageDir string
}

// Config identifies the host, and connects its network to the rest of the agent.
type Config struct {
	Settings
	// DataDir holds permanent files, and RunDir holds the files of running daemons. Prefix marks the names of Mica's
	// network devices on the host.
	HostID, DataDir, RunDir, Prefix string

	Set     *assigned.Set  // the assignments: what the control plane wants on this host
	Kernel  *kernel.Kernel // configures Linux networking; nil on a simulated host
	Disk    *simdisk.Disk  // stores the state of a simulated host; nil on a real host
	Metrics prometheus.Registerer
	Log     *slog.Logger

	// BootEnded reports whether a boot (one run of an instance) has ended on this host, even if the control plane does
	// not know yet.
	BootEnded func(*agentpb.Boot) bool
	// Step records that a guest has reached a milestone of its startup, such as its first DHCP lease. epoch identifies
	// the instance's current run.
	Step func(instance string, epoch int64, name string, at time.Time)
	// Servers is the client for the control plane, which answers the guests' requests that the host cannot answer
	// itself.
	Servers Servers
	// ReportNATs is told which NAT gateways are working or deleted, each time the host's network has been configured.
	ReportNATs func([]*agentpb.NATStatus)
	// ReportNode receives the status of the load balancer or VPN server at the network interface eni, and nil when that
	// stops running on this host. For a router box, eni is the box's ID.
	ReportNode func(eni string, s *agentpb.NodeStatus)
	// StatusChanged is called when the host should report its status without waiting for the next interval.
	StatusChanged func()
	// CloudNow returns the control plane's time. It may be nil.
	CloudNow func() time.Time
	// Measured receives load balancer metrics, and the log lines that go to CloudWatch log groups.
	Measured func(*agentpb.Measurement)
	// Spool queues log lines for upload to S3 buckets.
	Spool *logspool.Spool
}

// Servers holds the calls to the control plane's servers that are made on behalf of guests.
type Servers interface {
	// Credentials returns the credentials of an instance's IAM role.
	Credentials(ctx context.Context, instance string) (*agentpb.RoleCredentials, error)
	// ConnectKeys returns the temporary SSH public keys that users sent to an instance with EC2 Instance Connect.
	ConnectKeys(ctx context.Context, instance string) (*agentpb.ConnectKeysReply, error)
	// CACertificates returns the CA certificates with which guests verify the API, in PEM.
	CACertificates(ctx context.Context) ([]byte, error)
	// Visit opens a stream that relays one of a guest's connections to the API. who identifies the guest.
	Visit(ctx context.Context, who *agentpb.Visitor) (agentpb.Control_VisitClient, error)
}

// lanPool returns PublicPool if it is on the host's LAN, where other machines find its addresses by ARP. If it is not,
// lanPool returns the zero prefix.
func (c *Config) lanPool() netip.Prefix {
	if c.PoolOnLAN {
		return c.PublicPool
	}
	return netip.Prefix{}
}
