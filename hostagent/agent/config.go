package agent

import (
	"context"
	"io"
	"log/slog"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/hostagent/storage/cephnode"
	"github.com/micacloud/mica/internal/upkeep"

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/hostagent/guest/migrate"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/hostagent/host/smart"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// Config describes a host and the components that its agent uses.
type Config struct {
	HostID, Name, Zone, Region, Arch, Version string

	VCPUs     int
	MemoryMiB int64
	// Topology describes the host's NUMA nodes. Its dedicated cores and huge pages are included in VCPUs and MemoryMiB.
	Topology topology.Host
	// HostRun returns an ID that changes whenever the host machine reboots or loses power. If it is nil, boot.HostRun
	// is used.
	HostRun func() string

	// DataDir holds the persistent files, and RunDir the sockets. Prefix begins the names of the network objects that
	// the agent creates.
	DataDir, RunDir, Prefix string
	// Keys encrypts guests' user data and other secrets in the agent's files. If it is nil, they are stored
	// unencrypted.
	Keys assigned.Keys
	hostnet.Settings

	// Resync is how often all instances are reconciled even if nothing has changed. Zero means 10 seconds.
	Resync time.Duration

	HypervisorName string // libvirt or sim
	Hypervisor     hypervisor.Hypervisor
	Accel          hypervisor.Accel
	// CPU names the host's processor if it is passed through to guests unchanged. Such guests can migrate only to hosts
	// with the same processor.
	CPU string

	// Devices lists the hardware that can be passed through to guests. If it is nil, the host reports no devices.
	Devices hostdev.Source

	// APIOnly means that the host is simulated only so that users can try the API. Such a host is not told about the
	// network interfaces on other hosts, and reports only the final state of a start or stop, not each step.
	APIOnly bool

	// Images and Kernel are nil on a simulated host, which has no real disks and no network. A simulated host stores
	// its state on Disk. If Disk is also nil, the agent opens a simulated disk in DataDir.
	Images *imagestore.Store
	Kernel *kernel.Kernel
	Disk   *simdisk.Disk
	// Taps stores the simulated tap devices (guests' virtual network ports) of a host that has Images but no Kernel.
	Taps *simdisk.Disk

	// Repository is where snapshots are kept: a folder's path, or a bucket's URL.
	Repository string

	// Blocks serves a snapshot's blocks to a guest whose volume is still being filled from that snapshot. If it is nil,
	// a snapshot is copied in full before a guest uses the volume.
	Blocks BlockServer
	// FileServers serves EFS file systems. It is nil on a simulated host.
	FileServers FileServers
	// Disks reads volumes and serves snapshots. If it is nil, snapshot.NBD is used.
	Disks snapshot.Disks
	// FirmwareRoot is the root of the file system that contains the UEFI firmware. Empty means the host's real root.
	FirmwareRoot string
	// VolumesAtOnce lets guests use a new volume while it is still loading from its snapshot.
	VolumesAtOnce bool
	// GuestMetrics enables measuring the guests' resource usage and sending it to the servers.
	GuestMetrics bool

	// Storage names the shared storage that Images is on. It is empty for local storage.
	Storage string
	// Ceph runs this host's share of a Ceph cluster that Mica manages. It may be nil. It can override Storage, so read
	// the storage's name with Agent.storage.
	Ceph *cephnode.Node
	// Guardian is the folder through which the agent communicates with the guardian, a separate process that kills
	// guests when the host's lease from the servers expires. It is empty if the host has no guardian.
	Guardian guardian.Folder
	// DomainName returns the libvirt domain name by which the guardian finds an instance's process. It must be set if
	// Guardian is set.
	DomainName func(instance string) string
	// Processes finds running guests while the hypervisor does not answer. It may be nil, and needs DomainName.
	Processes guardian.Processes

	// Servers returns the addresses of the known servers, in any order. If it is nil, there is a single server that
	// needs no address.
	Servers func() []string
	// Dial opens a connection to the server at an address.
	Dial func(server string) (*grpc.ClientConn, error)
	// OnServers is called when a server sends the list of servers and of removed members. It may be nil.
	OnServers func(*agentpb.Servers)
	// RemovalAdvice returns advice for the operator if a server's error means that this host was removed from the cluster,
	// and "" for other errors. If it is nil, no error is treated as a removal.
	RemovalAdvice func(error) string
	// FetchImage downloads an image that is not on this host. It is nil if there is no other source of images.
	FetchImage func(ctx context.Context, digest string) (io.ReadCloser, error)
	// OpenUpload reads a file that a server received from the web console.
	OpenUpload func(ctx context.Context, id string) (io.ReadCloser, error)
	// Scratch is a temporary store in which a simulated host validates uploads, and imports that have a checksum. If it
	// is nil, the host accepts them without reading them.
	Scratch *imagestore.Store
	// Peers connects to other hosts' agents, and Migration is the address at which those agents reach this agent. If
	// Peers is nil, no guest migrates to or from this host.
	Peers     migrate.Peers
	Migration string
	// Diagnose returns the results of the checks of `mica doctor` on this host. It is nil on a simulated host.
	Diagnose func(context.Context) []doctor.Check
	// Upkeep runs host maintenance and upgrade tasks. It may be nil.
	Upkeep *upkeep.Machine
	// Drives reads the health of the host's drives. It is nil on a simulated host.
	Drives func(context.Context) []smart.Drive
	// Metrics is the registry for the host's counters. If it is nil, they are discarded.
	Metrics prometheus.Registerer
	Log     *slog.Logger
}
