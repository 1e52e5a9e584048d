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

	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/hostagent/guest/migrate"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// Config says what host this is and what it works with.
type Config struct {
	HostID, Name, Zone, Region, Arch, Version string

	VCPUs     int
	MemoryMiB int64
	Topology  topology.Host // its dedicated cores and huge pages are included in VCPUs and MemoryMiB
	HostRun   func() string // names the host's run, which ends with a reboot or a power cut; nil: this machine's

	DataDir, RunDir, Prefix string
	// Keys seal guests' user data in the agent's files; nil leaves it readable.
	Keys assigned.Keys
	hostnet.Settings

	// Resync is how often all boots are looked at without a hint; 0 is 10 seconds.
	Resync time.Duration

	HypervisorName string // libvirt or sim
	Hypervisor     hypervisor.Hypervisor
	Accel          hypervisor.Accel
	// CPU names the processor, if guests see it as it is: they move to hosts with the same.
	CPU string

	// Devices is the hardware that guests can be given; nil: the host reports none.
	Devices hostdev.Source

	// Alone says that the host is there for who tries the API, and not for what it does: it needs to know
	// nothing of others' interfaces, and reports where a boot has come to, not each step on the way.
	Alone bool

	// Images and Kernel are nil on a simulated host: it has no disks and no network. What it
	// remembers is on Disk; nil there: one in DataDir.
	Images *imagestore.Store
	Kernel *kernel.Kernel
	Disk   *simdisk.Disk
	// Taps holds the simulated network of a host that has Images but no Kernel.
	Taps *simdisk.Disk

	// Repository is where snapshots are kept: a folder's path, or a bucket's URL.
	Repository string

	// Blocks serves snapshots to guests that use volumes before all of them is here; nil: all of a snapshot comes first.
	Blocks BlockServer
	// Disks reads volumes and serves snapshots; nil is snapshot.NBD.
	Disks snapshot.Disks
	// FirmwareRoot is the file system that has the UEFI firmware; empty is the real one.
	FirmwareRoot string
	// VolumesAtOnce says that new volumes are used before all of their snapshot is here.
	VolumesAtOnce bool
	// GuestMetrics says that what guests use is measured, and sent to the servers.
	GuestMetrics bool

	// Storage names what Images is on, if other hosts have it too.
	Storage string
	// Guardian is where the guardian of this host listens; empty without one.
	Guardian guardian.Folder
	// DomainName is how the guardian knows an instance's process; not nil with Guardian.
	DomainName func(instance string) string
	// Processes finds running guests while the hypervisor does not answer. It may be nil, and needs DomainName.
	Processes guardian.Processes

	// Servers returns the addresses of servers that are known, in any order. Nil: there is
	// one, which needs no address.
	Servers func() []string
	// Dial opens a connection to the server at an address.
	Dial func(server string) (*grpc.ClientConn, error)
	// Found is called with who the servers are, and who was removed. Nil drops it.
	Found func(*agentpb.Servers)
	// Removed returns what the operator can do if an error of a server says that this host was
	// removed from the cluster, and nothing for other errors. Nil: no server says so.
	Removed func(error) string
	// FetchImage reads an image that is not on this host; nil if there is no other place.
	FetchImage func(ctx context.Context, digest string) (io.ReadCloser, error)
	// OpenUpload reads a file that a server received from the web console.
	OpenUpload func(ctx context.Context, id string) (io.ReadCloser, error)
	// Scratch is where a simulated host examines uploads and imports with a checksum. If it is nil, the host accepts them unread.
	Scratch *imagestore.Store
	// Peers reach other hosts' agents, with Migration where others reach this one's. Nil
	// without: no guest moves from here, nor to here.
	Peers     migrate.Peers
	Migration string
	// Diagnose returns what `mica doctor` finds on this host; nil on a simulated one.
	Diagnose func(context.Context) []doctor.Check
	// Metrics is where the host's counters go; nil drops them.
	Metrics prometheus.Registerer
	Log     *slog.Logger
}
