// Package agent is the part of Mica that runs on each host. It keeps a session with the control plane (the servers),
// stores the host's assignments on disk, and runs the loops that make the host match them. It adopts the guests that
// are already running, and keeps working while the control plane is unavailable.
//
// An assignment describes something that the servers want on this host, such as a volume, a VPC or a boot. A boot is
// one run of an instance's virtual machine (its guest), from start to stop. The boots of an instance are numbered, and
// the number is called the epoch. A loop reconciles one key at a time, on a timer or as soon as it gets a hint for that
// key.
package agent

import (
	"cmp"
	"context"
	"io"
	"iter"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"

	"github.com/micacloud/mica/hostagent/agent/assigned"
	"github.com/micacloud/mica/hostagent/agent/metrics"
	"github.com/micacloud/mica/hostagent/guest/boot"
	"github.com/micacloud/mica/hostagent/guest/credits"
	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/hostagent/guest/migrate"
	"github.com/micacloud/mica/hostagent/guest/overcommit"
	"github.com/micacloud/mica/hostagent/guest/statuscheck"
	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/hostagent/network/logspool"
	"github.com/micacloud/mica/hostagent/storage/guestfiles"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/hostagent/storage/snapshot"
	"github.com/micacloud/mica/internal/base/backoff"
	"github.com/micacloud/mica/internal/base/loop"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/kernel/probe"
	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// Agent manages the guests, volumes and network of one host.
type Agent struct {
	cfg         Config
	removed     atomic.Bool         // a server has reported that this host was removed from the cluster
	assignments *assigned.Set       // what the servers want on this host
	executor    *boot.Executor      // performs the steps that start and stop guests
	net         network             // the guests' network, real or simulated
	reports     *reports            // the statuses to send to the servers
	replies     chan *agentpb.Reply // replies to commands, waiting to be sent
	commands    sync.WaitGroup      // the goroutines that execute commands
	guestFiles  guestfiles.Reader   // reads files from snapshots
	bootLoop    *loop.Loop[string]  // starts, stops and updates guests; its keys are instance IDs
	volumeLoop  *loop.Loop[string]  // creates, changes and deletes volumes; its keys are volume IDs
	consoleLoop *loop.Loop[string]  // scans the console output of booting guests; its keys are instance IDs
	// restoreSlots is a semaphore that limits how many volumes are restored from snapshots in the background at once.
	restoreSlots      chan struct{}
	steps             *guestSteps    // milestones of booting guests, such as their DHCP lease
	rejected          rejectedBoots  // boots that were refused because their assignments could not be saved
	reserve           diskReserve    // disk space that is set aside so that guests can stop on a full disk
	lease             hostLease      // the servers' promise, for a limited time, not to restart this host's guests elsewhere
	heartbeatRequests chan struct{}  // requests an immediate heartbeat
	clock             cloudClock     // an estimate of the servers' time
	mover             *migrate.Mover // moves guests and volumes between hosts; nil if this host cannot
	watches           watches        // the test packets from other hosts that this host is waiting for
	fetches           fetches        // long copies in the background, such as downloads of images
	poolMoves         poolMoves      // the progress of volumes that move between this host's storage pools
	cephVolumes       cephVolumes    // what is known about the volumes in Ceph (network storage)
	status            hostStatus     // the inputs of the host's status report
	load              loadHistory    // the host's recent CPU and memory load
	firmwareBuilds    firmware.Host  // locates the host's guest firmware

	offlineStarts offlineStarts // tracks the starting of guests while no server is reachable

	statusChecks       *statuscheck.Monitor            // probes whether guests answer on the network
	credits            credits.Ledger                  // the CPU time that burstable instances have saved up for later use
	overcommit         *overcommit.Keeper              // protects a host that has promised more memory than it has; nil on a simulated host
	unbootable         unbootableGuests                // the running guests whose firmware has found nothing to boot
	passwords          passwordCache                   // the password last found on each Windows guest's console
	cdPrompts          cdPrompts                       // remembers whose "press any key to boot from CD" prompt was answered
	replugChecks       replugChecker                   // checks that a guest's network works again after its virtual NIC was replaced
	snapshots          *snapshots                      // creates and deletes snapshots
	loader             *volumeLoader                   // lets guests use volumes that are still loading from their snapshots
	transfers          *transfers                      // imports and exports disks
	templates          *templates                      // saves booted guests, from which new instances resume instead of booting
	fileSystems        *fileServerRunner               // runs the NFS servers of shared (EFS) file systems
	controlConn        atomic.Pointer[grpc.ClientConn] // the connection of the current session, or nil
	created            time.Time                       // when New was called
	bulk               atomic.Pointer[bulkLink]        // a second connection to the server for large data, which would delay heartbeats
	logs               *logspool.Spool                 // buffers logs on disk until a server accepts them; nil on a simulated host
	dataKeys           dataKeys                        // the cached keys of encrypted volumes and snapshots
	queuedMeasurements measurementQueue                // load balancers' metrics that wait to be sent

	assignMu   sync.Mutex                         // held while assignments are updated, or the host switches to or from Ceph storage
	endSession atomic.Pointer[context.CancelFunc] // cancels the current session

	screenshotMu sync.Mutex // allows one screenshot at a time, because a large screen takes 40 MB
}

// network is the agent's interface to the host's network. It extends boot.Network, which is what starting and stopping
// a guest needs.
type network interface {
	boot.Network
	// Changed is called when the assignments of VPCs, security groups or boots have changed.
	Changed()
	// Run makes the host's network match the assignments until ctx ends.
	Run(ctx context.Context)
	// Objects lists the kernel's network objects that belong to an instance, for display.
	Objects(ctx context.Context, b *agentpb.Boot) ([]kernel.Object, error)
	// Leases describes the DHCP lease of each of an instance's interfaces, for display.
	Leases(b *agentpb.Boot) []string
	// LANs reports the status of the host's network devices that connect guests to physical LANs.
	LANs() []*agentpb.LANStatus
	// Encryption reports the encryption state of the tunnels between hosts, or nil.
	Encryption() *agentpb.EncryptionStatus
	// Edge describes the host's connection to networks outside the cloud: its BGP routing sessions and its IPv6 uplink.
	Edge() *agentpb.EdgeStatus
	// Answers reports whether a guest answers an ARP request for an interface's primary address.
	Answers(ctx context.Context, i *agentpb.Interface) (bool, error)
	// Probe sends one test packet as if an interface's guest had sent it.
	Probe(ctx context.Context, p probe.Packet) (probe.Result, error)
	// Watch starts waiting for a test packet that another host sends.
	Watch(ctx context.Context, w probe.Watch) (hostnet.ProbeWatch, error)
	// DialFrom connects to a guest from the network interface with the ID eni. That interface belongs to an EC2
	// Instance Connect endpoint, a proxy on this host through which users reach guests that have no public address.
	DialFrom(ctx context.Context, eni string, to netip.AddrPort) (net.Conn, error)
	// OpenStream starts a script in a guest, and returns the connection that the script opens to the host.
	OpenStream(ctx context.Context, agent guestexec.Agent, instance, script string) (io.ReadWriteCloser, error)
	// VPNConnections lists the clients' connections to a VPN server on this host, after closing those that the request
	// names.
	VPNConnections(*agentpb.VPNConnections) (*agentpb.VPNConnectionList, error)
}

// New reads the saved assignments and prepares the loops. Nothing runs until Run is called.
func New(cfg Config) (*Agent, error) {
	dir := filepath.Join(cfg.DataDir, "agent")
	for _, d := range []string{dir, filepath.Join(cfg.RunDir, "consoles")} {
		if err := os.MkdirAll(d, 0o711); err != nil {
			return nil, err
		}
	}

	if cfg.Resync == 0 {
		cfg.Resync = 10 * time.Second
	}
	if cfg.SnapshotDisks == nil {
		cfg.SnapshotDisks = snapshot.NBD{Log: cfg.Log}
	}
	if cfg.OnServers == nil {
		cfg.OnServers = func(*agentpb.Servers) {}
	}
	if cfg.Metrics == nil {
		cfg.Metrics = prometheus.NewRegistry()
	}
	if cfg.Images == nil && cfg.SimDisk == nil {
		var err error
		if cfg.SimDisk, err = simdisk.OpenHost(cfg.DataDir); err != nil {
			return nil, err
		}
	}

	a := &Agent{cfg: cfg, created: time.Now(), reports: newReports(), replies: make(chan *agentpb.Reply, 16)}
	if cfg.Images != nil {
		a.reserve.path = filepath.Join(dir, "reserve")
		a.poolMoves.all = map[string]poolMove{}
		cfg.Images.SetPoolChooser(a.choosePool)
		a.syncStorageBackend()
	}
	a.firmwareBuilds = firmware.Host{Root: cfg.FirmwareRoot, Arch: cpuarch.Arch(cfg.Arch)}

	var err error
	a.assignments, err = assigned.Open(assigned.Options{Path: assigned.File(cfg.DataDir), Keys: cfg.Keys, IsRunning: a.isRunning, Volatile: cfg.Images == nil, InPlace: cfg.Kernel == nil})
	if err != nil {
		return nil, err
	}
	a.reports.setKeptGuests(a.keptGuests())

	a.status.wake = make(chan struct{}, 1)
	a.heartbeatRequests = make(chan struct{}, 1)
	metrics.HypervisorUp(cfg.Metrics, a.status.hypervisorUp)
	metrics.GuestMemory(cfg.Metrics, cfg.Hypervisor)
	a.steps = &guestSteps{agent: a, seen: map[string][]*agentpb.Step{}, logModified: map[string]time.Time{}}

	// Set up the network, and the executor that starts and stops guests.
	var flows migrate.Flows
	if cfg.Kernel == nil {
		a.net = hostnet.NewSimulated(a.networkConfig())
	} else {
		a.logs = logspool.Open(filepath.Join(cfg.DataDir, "log-spool"), cfg.Log)
		n, err := hostnet.New(a.networkConfig())
		if err != nil {
			return nil, err
		}
		a.net, flows = n, n.Flows()
	}

	a.executor = &boot.Executor{
		Hypervisor: cfg.Hypervisor, Volumes: a.bootVolumes(), Network: a.net, DataDir: cfg.DataDir, RunDir: cfg.RunDir,
		Accel: cfg.Accel, VNC: true, HostRun: cfg.HostRun, Uptime: guardian.Now, Log: cfg.Log, Exclusive: cfg.APIOnly,
		TapName: func(eni string) string { return plan.TapName(cfg.Prefix, eni) },
	}
	if cfg.SimDisk != nil {
		a.executor.Records = boot.SimulatedRecords(cfg.SimDisk)
	}
	if cfg.Guardian != "" {
		if err := cfg.Guardian.Make(); err != nil {
			return nil, err
		}
		a.executor.Guardian = guardianAdapter{cfg.Guardian, cfg.DomainName, a.mayMarkRunning}
	}

	a.executor.Devices, a.executor.OfflineRestart, a.offlineStarts.agentStartedAt = cfg.Devices, a.offlinePolicy, time.Now()
	a.executor.Fence = a.fence
	if cfg.Upkeep != nil {
		a.executor.ShutdownOrdered, cfg.Upkeep.StopStorage = cfg.Upkeep.ShuttingDown, a.stopStorage
	}
	a.executor.Hint = func(instance string) { a.bootLoop.Hint(instance) }

	if m, ok := cfg.Hypervisor.(hypervisor.Migrator); ok && cfg.Peers != nil {
		a.mover = &migrate.Mover{Hypervisor: m, Peers: cfg.Peers, Log: cfg.Log, Files: volumeFiles{a}, Bases: migrationBases{a}}
		if s, ok := m.(hypervisor.SocketMigrator); ok { // simulated guests have no state to transfer
			a.mover.Socket = s.MigrationSocket // the socket through which QEMU transfers the guest's state
		}
		if cfg.Kernel != nil {
			a.mover.Flows, a.mover.FlowsDir = flows, filepath.Join(dir, "flows")
		}
		a.mover.ExportCredits, a.mover.ImportCredits = a.credits.Export, a.importCredits
		a.executor.Mover = a.mover
	}

	// Create the loops.
	pauses := backoff.Between(200*time.Millisecond, 15*time.Second)
	a.bootLoop = &loop.Loop[string]{
		Name: "boot", Do: a.reconcileInstance, Keys: a.instances, Resync: cfg.Resync, Workers: 8, Timeout: 2 * time.Minute, Backoff: pauses, Log: cfg.Log,
	}
	a.volumeLoop = &loop.Loop[string]{
		Name: "volume", Do: a.reconcileVolume, Keys: a.volumeKeys, Resync: 6 * cfg.Resync, Workers: 2, Timeout: time.Minute, Backoff: pauses, Log: cfg.Log,
	}

	a.statusChecks = a.newStatusChecks()
	a.loadCredits()
	a.setUpOvercommit()
	a.snapshots, a.transfers, a.restoreSlots = newSnapshots(a), newTransfers(a), make(chan struct{}, maxConcurrentRestores)
	if a.mover != nil {
		a.mover.Repository, a.mover.Inbox = a.snapshots.sharedBlobs, a.snapshots.inbox
	}
	a.loader, a.templates, a.fileSystems = newVolumeLoader(a), newTemplates(a), newFileSystems(a)
	if s, ok := cfg.Hypervisor.(hypervisor.MemorySaver); ok && cfg.Images != nil {
		a.executor.Memories = memoryStore{a, s}
	}

	a.consoleLoop = &loop.Loop[string]{
		Name: "console", Do: a.checkConsole, Keys: func() iter.Seq[string] { return func(func(string) bool) {} }, Resync: time.Hour, Workers: 1, Timeout: time.Minute, Backoff: pauses, Log: cfg.Log,
	}

	return a, nil
}

// networkConfig returns the configuration of the host's network, with its callbacks into the agent.
func (a *Agent) networkConfig() hostnet.Config {
	c := a.cfg
	return hostnet.Config{
		Settings: c.Settings, HostID: c.HostID, DataDir: c.DataDir, RunDir: c.RunDir, Prefix: c.Prefix,
		Set: a.assignments, Kernel: c.Kernel, Disk: cmp.Or(c.SimDisk, c.SimTaps), Metrics: c.Metrics, Log: c.Log,
		BootEnded: a.bootEnded, Step: a.steps.record, Servers: serverClient{a}, ReportNATs: a.reports.setNATs, ReportNode: a.reports.setNode,
		StatusChanged: a.status.hint, Spool: a.logs, CloudNow: a.clock.now,
		Measured: func(m *agentpb.Measurement) {
			if c.GuestMetrics {
				a.queuedMeasurements.put(m)
			}
		},
	}
}

// Run runs the agent until ctx ends. Guests, their network and their firewall rules are left in place when it returns.
func (a *Agent) Run(ctx context.Context) {
	var wg sync.WaitGroup
	defer a.assignments.Close()
	if a.cfg.SimDisk != nil {
		defer a.cfg.SimDisk.Close()
	}

	a.fetches.setUp(ctx)
	defer a.fetches.running.Wait()

	wg.Go(func() { a.net.Run(ctx) })
	wg.Go(func() { a.watchHost(ctx) })
	wg.Go(func() { a.bootLoop.Run(ctx) })
	if !a.cfg.APIOnly { // thousands of simulated hosts may share one disk, so they skip these periodic writes
		wg.Go(func() { a.executor.SaveRunTimes(ctx) })
	}
	wg.Go(func() { a.volumeLoop.Run(ctx) })
	wg.Go(func() { a.snapshots.run(ctx) })
	if a.loader.supported() {
		wg.Go(func() { a.loader.loop.Run(ctx) })
	}
	if a.logs != nil {
		wg.Go(func() { a.logs.Run(ctx, a.putLog) })
	}
	wg.Go(func() { a.transfers.loop.Run(ctx) })
	wg.Go(func() { a.templates.loop.Run(ctx) })
	wg.Go(func() { a.fileSystems.loop.Run(ctx) })
	wg.Go(func() { a.runSessions(ctx) })
	wg.Go(func() { a.measure(ctx) })
	wg.Go(func() { a.reportDataTransfer(ctx) })
	wg.Go(func() { a.watchProcessor(ctx) })
	wg.Go(func() { a.watchDrives(ctx) })
	wg.Go(func() { a.watchCephSpace(ctx) })
	if a.cfg.Ceph != nil {
		wg.Go(func() { a.cfg.Ceph.Run(ctx, a.cfg.Upkeep.StorageStopped) })
	}
	wg.Go(func() { a.sampleLoad(ctx) })
	wg.Go(func() { a.statusChecks.Run(ctx) })
	wg.Go(func() { a.shareCPUs(ctx) })
	if a.overcommit != nil {
		wg.Go(func() { a.overcommit.Run(ctx) })
	}
	wg.Go(func() { a.servePeers(ctx) })
	wg.Go(func() { a.relaySiteCopies(ctx) })
	wg.Go(func() { a.consoleLoop.Run(ctx) })

	// Reconcile an instance as soon as the hypervisor reports an event for it. An event without an instance affects all
	// of them.
	for e := range a.cfg.Hypervisor.Events(ctx) {
		if e.Instance == "" {
			a.bootLoop.HintAll()
		} else {
			a.bootLoop.Hint(e.Instance)
		}
	}

	<-ctx.Done()
	wg.Wait()
	a.commands.Wait()
}

// hintLoops wakes the loops that are responsible for some changed assignments. keys identifies those assignments, in
// the form "kind/ID".
func (a *Agent) hintLoops(keys []string) {
	network, guests := false, false
	for _, key := range keys {
		kind, id, _ := strings.Cut(key, "/")
		switch kind {
		case "boot":
			network, guests = network || a.cfg.Kernel != nil, true
			a.bootLoop.Hint(id)
		case "volume":
			guests = true
			if a.hasCeph() {
				a.cfg.Images.ForgetImage(id)
			}
			// The volume is being restored into a new file. Forget the status of the old file, or an identical status
			// of the new file would count as already sent.
			if v := a.assignments.Volume(id); v.GetRestored() && !v.Exists {
				a.reports.forgetVolume(id)
			}
			a.volumeLoop.Hint(id)
			a.fileSystems.assignmentChanged(id)
			if v := a.assignments.Volume(id); v.GetInstanceId() != "" { // the volume's guest may have to be told of a new size
				a.bootLoop.Hint(v.InstanceId)
			}
		case "snapshot", "line": // a line is a series of snapshots that share blocks
			a.snapshots.loop.Hint(key)
		case "held": // the file of a volume that has moved away, kept to be converted into a snapshot
			a.snapshots.held.loop.HintAll()
		case "export":
			a.transfers.loop.Hint(key)
		case "template":
			a.templates.loop.Hint(id)
		case "record", "replica": // no loop is needed: DNS records and incoming disk replicas are looked up on demand
		case "lan":
			a.status.hint()
		case "encryption":
			network = true
			a.status.hint()
		case "nic", "remote":
			network = network || a.cfg.Kernel != nil // simulated guests have no network
		default:
			network = true
		}
	}

	if network {
		a.net.Changed()
	}
	if guests {
		a.reports.setKeptGuests(a.keptGuests())
	}
}
