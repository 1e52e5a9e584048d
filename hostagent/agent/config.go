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
	HostID, Name, Zone, Region, Arch, Version string // Arch is the CPU architecture, and Version is Mica's release

	VCPUs     int   // the virtual CPUs that the host offers to guests
	MemoryMiB int64 // the memory that the host offers to guests
	// Topology describes the host's NUMA nodes (groups of CPUs with their own memory). The cores and huge pages that it
	// sets aside for single guests are included in VCPUs and MemoryMiB.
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
	Accel          hypervisor.Accel // whether guests run with hardware virtualization (KVM) or are emulated
	// CPU is the model name of the host's processor if guests see that processor unchanged, and otherwise "". Such
	// guests can migrate only to hosts with the same processor.
	CPU string

	// Devices lists the hardware that can be passed through to guests. If it is nil, the host reports no devices.
	Devices hostdev.Source

	// APIOnly means that the host is simulated only so that users can try the API. Such a host is not told about the
	// network interfaces on other hosts, and reports only the final state of a start or stop, not each step.
	APIOnly bool

	// Images stores images and volumes, and Kernel configures the host's network. Both are nil on a simulated host,
	// which keeps its state on SimDisk instead. If SimDisk is also nil, the agent opens a simulated disk in DataDir.
	Images  *imagestore.Store
	Kernel  *kernel.Kernel
	SimDisk *simdisk.Disk
	// SimTaps stores the simulated tap devices (the host's ends of guests' network cards) of a host that has Images but
	// no Kernel.
	SimTaps *simdisk.Disk

	// Repository is where snapshots are kept: a folder's path, or a bucket's URL.
	Repository string

	// Blocks serves a snapshot's blocks to a guest whose volume is still being filled from that snapshot. If it is nil,
	// a snapshot is copied in full before a guest uses the volume.
	Blocks BlockServer
	// SiteRelaySocket is where the agent lets Blocks read another site's copy from another host. If it is empty, such a
	// volume is copied in full before a guest uses it.
	SiteRelaySocket string
	// FileServers runs the NFS servers of EFS (Elastic File System) file systems. It is nil on a simulated host.
	FileServers FileServers
	// SnapshotDisks reads volumes to make snapshots, and serves snapshots as disks. If it is nil, snapshot.NBD is used,
	// which does both over the Network Block Device protocol.
	SnapshotDisks snapshot.Disks
	// FirmwareRoot is the root of the file system that contains the UEFI firmware. Empty means the host's real root.
	FirmwareRoot string
	// UseVolumesWhileLoading lets guests use a new volume while its data is still being copied from its snapshot.
	UseVolumesWhileLoading bool
	// GuestMetrics enables measuring the guests' resource usage and sending it to the servers.
	GuestMetrics bool
	// SimLoad makes a simulated host report an invented load for itself and its guests.
	SimLoad bool

	// Storage names the shared storage that Images is on. It is empty for local storage.
	Storage string
	// Ceph runs this host's daemons of a Ceph storage cluster that Mica manages. It may be nil. It can override
	// Storage, so read the storage's name with Agent.storageName.
	Ceph *cephnode.Node
	// Guardian is the folder through which the agent communicates with the guardian. That separate process kills guests
	// when the host has been out of touch with the servers for so long that they may restart the guests elsewhere. It
	// is empty if the host has no guardian.
	Guardian guardian.Folder
	// DomainName returns the name of an instance's virtual machine ("domain") in libvirt, by which the guardian finds
	// its process. It must be set if Guardian is set.
	DomainName func(instance string) string
	// Processes finds running guests while the hypervisor does not answer. It may be nil, and needs DomainName.
	Processes guardian.Processes

	// Servers returns the addresses of the known servers, in any order. If it is nil, there is a single server that
	// needs no address.
	Servers func() []string
	// Dial opens a connection to the server at an address.
	Dial func(server string) (*grpc.ClientConn, error)
	// OnServers is called when a server sends the list of the cluster's servers and of the machines that were removed
	// from it. It may be nil.
	OnServers func(*agentpb.Servers)
	// RemovalAdvice returns advice for the operator if a server's error means that this host was removed from the cluster,
	// and "" for other errors. If it is nil, no error is treated as a removal.
	RemovalAdvice func(error) string
	// FetchImage downloads an image that is not on this host. It is nil if there is no other source of images.
	FetchImage func(ctx context.Context, digest string) (io.ReadCloser, error)
	// OpenUpload reads a file that a server received from the web console.
	OpenUpload func(ctx context.Context, id string) (io.ReadCloser, error)
	// Scratch is a temporary store in which a simulated host validates disk images that are uploaded, or imported with
	// a checksum. If it is nil, the host accepts such images without reading them.
	Scratch *imagestore.Store
	// Peers connects to other hosts' agents, and PeerAddress is the address at which those agents reach this agent. If
	// Peers is nil, no guest migrates to or from this host.
	Peers       migrate.Peers
	PeerAddress string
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
