package daemon

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/micacloud/mica/cmd/mica/settings"
	"github.com/micacloud/mica/hostagent/agent"
	"github.com/micacloud/mica/hostagent/agent/serverlink"
	"github.com/micacloud/mica/hostagent/guest/guardian"
	"github.com/micacloud/mica/hostagent/host/doctor"
	"github.com/micacloud/mica/hostagent/host/hostdev"
	"github.com/micacloud/mica/hostagent/host/kernellog"
	"github.com/micacloud/mica/hostagent/host/smart"
	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/hostagent/hypervisor/cores"
	"github.com/micacloud/mica/hostagent/hypervisor/libvirt"
	"github.com/micacloud/mica/hostagent/hypervisor/sim"
	"github.com/micacloud/mica/hostagent/network/hostnet"
	"github.com/micacloud/mica/hostagent/storage/cephnode"
	"github.com/micacloud/mica/hostagent/storage/fileserver"
	"github.com/micacloud/mica/hostagent/storage/simdisk"
	"github.com/micacloud/mica/imagestore"
	"github.com/micacloud/mica/internal/aws/ids"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/crypto/pki"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/proto/agentpb"
)

// agentProcess holds this process's agents: one real agent, or the simulated agents.
type agentProcess struct {
	agents []*agent.Agent
	images *imagestore.Store
	bg     *group
	close  func()
}

// serverConn is how the hosts of this process reach their servers.
type serverConn struct {
	id      string          // of the host; empty for a host that never joined, which uses its own ID
	servers func() []string // nil means the server in this process
	dial    func(server string) (*grpc.ClientConn, error)
	found   func(*agentpb.Servers)
	accept  func(pki.Identity) error // refuses members that were removed
	removed func(error) string
	fetch   func(ctx context.Context, digest string) (io.ReadCloser, error)
	upload  func(ctx context.Context, id string) (io.ReadCloser, error) // nil: the servers send uploads as they send images
	// fetchPackage is nil if the servers send packages as they send images.
	fetchPackage func(ctx context.Context, digest string) (io.ReadCloser, error)
	metrics      prometheus.Registerer
	// signer makes this process's hosts cluster members, which they need when another server leads. It is nil without a
	// cluster.
	signer *hostSigner
	keys   *seal.Keyring // seals the secrets in the agent's files
	// member is the host's certificate, if it has one from the start.
	member *pki.Member
	// wasServer says that the machine's images are not mere copies, because its server may have been the only one with them.
	wasServer bool
}

// clusterDialer returns the dialer for a host of `mica up`. It reaches its own server through the socket, and another
// leader through the cluster port.
func (l *serverConn) clusterDialer(ctx context.Context, bg *group, cfg *settings.Config, c *agent.Config) (func(string) (*grpc.ClientConn, error), error) {
	member, err := l.signer.member(filepath.Join(c.DataDir, "agent"), c.HostID)
	if err != nil {
		return nil, err
	}
	setMigrationPeers(&cfg.Agent, c, member, l.signer.cluster.Admit)
	bg.wg.Go(func() { l.signer.keep(ctx, member) })
	return func(server string) (*grpc.ClientConn, error) {
		if server == "" {
			return l.dial(server)
		}
		return serverlink.DialAs(member, server, l.signer.cluster.Accept)
	}, nil
}

// startAgents runs the hosts of `mica up`, next to their server.
func startAgents(ctx context.Context, cfg *settings.Config, log *slog.Logger, s *serverProcess) (*agentProcess, error) {
	if err := defaultUnderlay(cfg); err != nil {
		return nil, err
	}
	h, err := startHosts(ctx, cfg, log, serverConn{keys: s.keys, metrics: s.metrics, signer: s.hostSigner(), fetch: s.fetcher(), upload: s.openUpload, fetchPackage: s.fetchPackage, dial: func(string) (*grpc.ClientConn, error) {
		return grpc.NewClient("unix:"+cfg.AgentSocket(), grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithStaticStreamWindowSize(agentpb.StreamWindow), grpc.WithStaticConnWindowSize(agentpb.ConnectionWindow),
			grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(64<<20), grpc.MaxCallSendMsgSize(64<<20)))
	}})
	if err == nil {
		s.keepImages(h.images)
	}
	return h, err
}

func startHosts(ctx context.Context, cfg *settings.Config, log *slog.Logger, l serverConn) (*agentProcess, error) {
	h := &agentProcess{close: func() {}}
	var err error
	if h.images, err = openImages(cfg); err != nil {
		return nil, err
	}
	configs, err := h.configs(ctx, cfg, log, l)
	if err != nil {
		return nil, errors.Join(err, h.images.Close())
	}
	ctx, h.bg = newGroup(ctx)
	for _, c := range configs {
		if l.signer != nil {
			if c.Dial, err = l.clusterDialer(ctx, h.bg, cfg, &c); err != nil {
				h.bg.stop()
				return nil, errors.Join(err, h.images.Close())
			}
		} else if l.member != nil {
			setMigrationPeers(&cfg.Agent, &c, l.member, l.accept)
		}
		c.Upkeep = newUpkeep(cfg, c.DataDir, l.fetch)
		c.Upkeep.StopGuestsCommand = stopGuestsCommand(cfg)
		if l.fetchPackage != nil {
			c.Upkeep.Fetch = l.fetchPackage
		}
		a, err := agent.New(c)
		if err != nil {
			h.bg.stop()
			return nil, errors.Join(err, h.images.Close())
		}
		h.agents = append(h.agents, a)
	}
	for _, a := range h.agents {
		h.bg.wg.Go(func() { a.Run(ctx) })
	}
	if cfg.Hypervisor != "sim" {
		h.bg.wg.Go(func() { kernellog.Record(ctx, log) })
	}
	if l.member != nil && !l.wasServer && cfg.StorageName == "" && h.images != nil {
		h.bg.wg.Go(func() { sweepCopies(ctx, h.images, log) })
	}
	return h, nil
}

// stop stops the agents. The host's guests keep running.
func (h *agentProcess) stop() {
	for _, a := range h.agents {
		a.ReleaseGuests(context.Background())
	}

	h.bg.stop()
	h.close()
	_ = h.images.Close()
}

// configs describes this host, or the simulated ones.
func (h *agentProcess) configs(ctx context.Context, cfg *settings.Config, log *slog.Logger, l serverConn) ([]agent.Config, error) {
	name, err := hostName(&cfg.Agent)
	if err != nil {
		return nil, err
	}
	underlay, mtu, err := findUnderlay(&cfg.Agent)
	if err != nil {
		return nil, err
	}
	base := agent.Config{
		Name: name, Arch: string(cfg.Arch()), Version: Version, Servers: l.servers, Dial: l.dial, OnServers: l.found, RemovalAdvice: l.removed, FetchImage: l.fetch, HostID: l.id, Log: log, HypervisorName: cfg.Hypervisor,
		DataDir: cfg.DataDir, RunDir: cfg.RunDir, Prefix: cfg.NamePrefix, Repository: cfg.Snapshots,
		Settings: hostnet.Settings{
			PublicPool: cfg.Pool, PoolOnLAN: cfg.PoolOnLAN, MTU: mtu, NetworkRates: cfg.Rates, Underlay: underlay, GuestReach: cfg.GuestNetworks, Resolvers: cfg.Resolvers,
			PoolRouted: cfg.IsPoolRouted(), BGP: cfg.BGP, Outside6: cfg.Outside6(),
			LinkMTU: formerMTU(cfg), TunnelPort: cfg.TunnelPort, WireGuardPort: cfg.WGPort, StorageDir: cfg.StorageDir,
		},
		Zone: cfg.HostZone, Region: cfg.HostZone[:len(cfg.HostZone)-1], Keys: l.keys,
	}
	base.OpenUpload = l.upload
	if l.upload == nil {
		base.OpenUpload = l.fetch
	}
	if cfg.Hypervisor == "sim" {
		base.Scratch = h.images
		return simulated(base, cfg)
	}
	if base.HostID == "" {
		if base.HostID, err = hostID(cfg.DataDir); err != nil {
			return nil, err
		}
	}
	base.VCPUs = runtime.NumCPU()
	if base.MemoryMiB, err = hostMemory(); err != nil {
		return nil, err
	}
	var host hypervisor.Host
	if base.Accel, host, err = guestHost(ctx, cfg, log); err != nil {
		return nil, err
	}
	if base.Accel == hypervisor.KVM {
		base.VCPUs = cmp.Or(useCores(&host, cores.Kinds(""), cfg.GuestCores, log), base.VCPUs)
	}
	base.CPU = host.CPU
	if base.Topology, err = hostTopology(cfg, host.GuestCPUs, log); err != nil {
		return nil, err
	}
	if base.Kernel, err = kernel.New(kernel.Config{Prefix: cfg.NamePrefix, Logger: log, EndRevoked: cfg.EndRevoked}); err != nil {
		return nil, err
	}
	host.Owner = hypervisor.Owner{HostID: base.HostID, DataDir: cfg.DataDir}
	if err := base.Kernel.Claim(kernel.Cloud(host.Owner)); err != nil {
		return nil, err
	}
	base.Storage, base.Guardian = cfg.StorageName, guardianFolder(cfg.RunDir)
	base.FileServers = fileserver.Servers{RunDir: cfg.RunDir}
	base.DomainName = func(instance string) string { return libvirt.DomainName(cfg.NamePrefix, instance) }
	base.Processes = guardian.QEMUs{}
	if err := h.images.UseCeph(imagestore.Ceph{Pool: cfg.CephPool, Prefix: cfg.StorageName, User: cfg.CephUser, Config: cfg.CephConfig}); err != nil {
		return nil, fmt.Errorf("ceph-pool: %w", err)
	}
	if base.Ceph, err = cephnode.Open(cfg.NamePrefix, cfg.RunDir, log); err != nil {
		return nil, err
	} else if base.Ceph.Storage() != "" && cfg.StorageName != "" {
		return nil, errors.New("storage-name: this host's volumes are in the Ceph that Mica has set up; remove the setting")
	}
	driver := openDriver(cfg, log, host, base.Topology)
	h.close = driver.Close
	base.Hypervisor, base.Images, base.Metrics, base.Blocks, base.UseVolumesWhileLoading = driver, h.images, l.metrics, blockServer(cfg.RunDir), cfg.VolumesAtOnce
	base.SiteRelaySocket = filepath.Join(blocksFolder(cfg.RunDir), "site-relay")
	base.GuestMetrics = cfg.GuestMetrics
	base.Devices = hostdev.Linux{}
	base.Drives = smart.NewReader().Read
	base.Diagnose = func(ctx context.Context) []doctor.Check {
		running := doctorConfig(cfg)
		running.Listen = nil // the running process already holds its ports
		return doctor.Run(ctx, running)
	}
	return []agent.Config{base}, nil
}

// openImages opens the store of images and volumes, which may be shared with other hosts.
func openImages(cfg *settings.Config) (*imagestore.Store, error) {
	if cfg.StorageName == "" {
		return imagestore.Open(cfg.StorageDir)
	}
	id, err := hostID(cfg.DataDir)
	if err != nil {
		return nil, err
	}
	return imagestore.OpenShared(cfg.StorageDir, id)
}

// guestHost decides how this host runs guests, and records for `mica doctor` what it decided.
func guestHost(ctx context.Context, cfg *settings.Config, log *slog.Logger) (hypervisor.Accel, hypervisor.Host, error) {
	host := hypervisor.Host{Arch: cfg.Arch(), Nested: cfg.Nested, MemorySharing: cfg.Sharing}
	if cfg.Emulator != "" {
		path, err := exec.LookPath(cfg.Emulator)
		if err == nil {
			host.Emulator, err = filepath.Abs(path) // libvirtd has another PATH and working directory
		}
		if err != nil {
			return "", host, fmt.Errorf("emulator: %w; specify the path of a QEMU binary, or omit the setting", err)
		}
	}
	result, err := accel.MeasureCached(ctx, filepath.Join(cfg.DataDir, "agent", "accel"), cfg.Emulator, cfg.AccelMode())
	if err != nil {
		return "", host, fmt.Errorf("acceleration: %w", err)
	}
	level := slog.LevelInfo
	switch emulated := result.Accel == accel.TCG && cfg.Accel != string(accel.TCG); {
	case emulated && result.Degraded:
		level = slog.LevelError
	case emulated || result.Degraded:
		level = slog.LevelWarn
	}
	log.Log(ctx, level, "acceleration measured", "accel", result.Accel, "reason", result.Reason)
	if result.Accel == accel.KVM {
		host.CPU = hostCPU() // guests see it unchanged
	}

	err = errors.Join(doctor.RecordNested(cfg.DataDir, cfg.Nested), doctor.RecordMemorySharing(cfg.DataDir, cfg.Sharing))
	return hypervisor.Accel(result.Accel), host, err
}

// openDriver connects to libvirt when it is first needed.
func openDriver(cfg *settings.Config, log *slog.Logger, host hypervisor.Host, cpus topology.Host) *libvirt.Driver {
	opt := libvirt.Options{Prefix: cfg.NamePrefix, Log: log, Host: host, Topology: cpus}
	if cfg.LibvirtURI != "" {
		opt.Sockets = []string{cfg.LibvirtURI}
	}
	return libvirt.Open(opt)
}

// simulated describes hosts that exist only in this process, spread over all zones.
func simulated(base agent.Config, cfg *settings.Config) ([]agent.Config, error) {
	memory, err := units.ParseMiB(cfg.SimMemory)
	if err != nil {
		return nil, fmt.Errorf("sim-memory: %w", err)
	}
	if base.HostID != "" && cfg.SimHosts != 1 {
		return nil, errors.New("sim-hosts: an agent can simulate only one host")
	}
	if cfg.SimHosts < 1 || cfg.SimVCPUs < 1 {
		return nil, errors.New("sim-hosts and sim-vcpus must be at least 1")
	}
	if cfg.SimARM < 0 || cfg.SimARM > cfg.SimHosts {
		return nil, errors.New("sim-arm64-hosts must be between 0 and sim-hosts")
	}
	if cfg.SimDevices < 0 || cfg.SimDevices > hostdev.MaxSimulated {
		return nil, fmt.Errorf("sim-devices must be between 0 and %d", hostdev.MaxSimulated)
	}
	var zones []string
	for _, r := range cfg.Regions {
		zones = append(zones, r.Zones...)
	}
	var out []agent.Config
	for n := range cfg.SimHosts {
		c := base
		c.Name = simName(n)
		c.DataDir = filepath.Join(cfg.DataDir, "sim", c.Name)
		c.RunDir = filepath.Join(cfg.RunDir, "sim", c.Name)
		if cfg.SimHosts == 1 {
			c.Name = cmp.Or(cfg.HostName, c.Name)
		}
		c.Zone = zones[n%len(zones)]
		c.Region = c.Zone[:len(c.Zone)-1]
		c.VCPUs, c.MemoryMiB, c.Accel = cfg.SimVCPUs, memory, "sim"
		c.Topology = simTopology(cfg, memory)
		if n >= cfg.SimHosts-cfg.SimARM {
			c.Arch = "arm64"
		}
		c.Resync = 10 * time.Minute // only their agent changes simulated guests
		c.APIOnly = true
		c.SimLoad = cfg.SimLoad && cfg.GuestMetrics
		if c.HostID != "" {
			c.Name = cmp.Or(cfg.HostName, "sim-"+c.HostID[len(c.HostID)-6:])
			c.Zone, c.Region = base.Zone, base.Region
		} else if c.HostID, err = hostID(c.DataDir); err != nil {
			return nil, err
		}
		if c.SimDisk, err = simdisk.OpenHost(c.DataDir); err != nil {
			return nil, err
		}
		options := sim.Options{Disk: c.SimDisk}
		if models := cfg.SimCPUModels; len(models) > 0 && c.Arch != "arm64" {
			c.CPU = models[n/len(zones)%len(models)] // the hosts of a zone take turns
			if options.Processor, err = sim.ProcessorNamed(c.CPU); err != nil {
				return nil, fmt.Errorf("sim-cpu-models: %w", err)
			}
		}
		h, err := sim.New(options)
		if err != nil {
			return nil, err
		}
		c.Hypervisor = h
		c.Devices = hostdev.NewSimulated(c.Name, cfg.SimDevices)
		out = append(out, c)
	}
	return out, nil
}

func simName(n int) string { return fmt.Sprintf("sim-%03d", n+1) }

// hostID returns this host's ID, which lasts as long as its data directory.
func hostID(dir string) (string, error) {
	return keptID(filepath.Join(dir, "agent", hostIDFile), ids.Host)
}

// hostName returns this host's display name.
func hostName(c *settings.Agent) (string, error) {
	if c.HostName != "" {
		return c.HostName, nil
	}
	return os.Hostname()
}
