package daemon

import (
	"fmt"
	"net/netip"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/hostagent/network/bgp"
)

// Config holds the settings that an operator can choose. A field's tag names its flag, which is declared in
// config_flags.go. Load fills the tagged fields, and check validates them and derives the other fields.
type Config struct {
	DataDir    string `flag:"data-dir"`
	RunDir     string `flag:"run-dir"`
	KeyFile    string `flag:"key-file"`
	NamePrefix string `flag:"name-prefix"`

	Region    []string `flag:"region"`
	Zones     []string `flag:"zones"`
	HostZone  string   `flag:"host-zone"`
	AccountID string   `flag:"account-id"`
	RootKey   string   `flag:"root-access-key"`
	RootPass  string   `flag:"root-secret-key"`

	Listen      string   `flag:"listen"`
	ListenHTTP  string   `flag:"listen-http"`
	ListenDNS   string   `flag:"listen-dns"`
	DNSDomain   string   `flag:"dns-domain"`
	NameServers []string `flag:"dns-name-servers"`
	// ListenMetrics serves /metrics to other machines.
	ListenMetrics   string `flag:"listen-metrics"`
	MaintenanceHook string `flag:"maintenance-hook"`
	RebootCommand   string `flag:"reboot-command"`
	// SerialListen is where SSH reaches serial consoles.
	SerialListen string        `flag:"serial-console-listen"`
	ServerName   []string      `flag:"server-name"`
	Skew         time.Duration `flag:"signature-skew"`
	Pprof        bool          `flag:"pprof"`
	LogLevel     string        `flag:"log-level"`
	LogFormat    string        `flag:"log-format"`
	Throttle     bool          `flag:"throttle"`
	ServerMemory string        `flag:"server-memory"`

	TLSCert         string   `flag:"tls-cert"`
	TLSKey          string   `flag:"tls-key"`
	TLSCA           string   `flag:"tls-ca"`
	ACMEName        []string `flag:"acme-name"`
	ACMEDirectory   string   `flag:"acme-directory"`
	ACMEEmail       string   `flag:"acme-email"`
	ACMECA          string   `flag:"acme-ca"`
	ACMEAcceptTerms bool     `flag:"acme-accept-terms"`
	PublicURL       string   `flag:"public-url"`
	TrustedProxy    []string `flag:"trusted-proxy"`

	DedicatedCPUs string `flag:"dedicated-cpus"`

	Hypervisor  string  `flag:"hypervisor"`
	LibvirtURI  string  `flag:"libvirt-socket"`
	Accel       string  `flag:"accel"`
	GuestArch   string  `flag:"guest-arch"`
	GuestCores  string  `flag:"guest-cores"`
	Emulator    string  `flag:"emulator"`
	Nested      bool    `flag:"nested-virtualization"`
	Sharing     bool    `flag:"memory-sharing"`
	PublicPool  string  `flag:"public-pool"`
	PoolOnLAN   bool    `flag:"public-pool-on-lan"`
	IPv6Pool    string  `flag:"ipv6-pool"`
	TypesFile   string  `flag:"instance-types"`
	MTU         int     `flag:"mtu"`
	Rates       bool    `flag:"network-rates"`
	Underlay    string  `flag:"underlay"`
	MovePort    int     `flag:"migration-port"`
	CPURatio    float64 `flag:"cpu-overcommit"`
	MemRatio    float64 `flag:"memory-overcommit"`
	SpotReserve int     `flag:"spot-reserve"`
	DiskRatio   float64 `flag:"disk-overcommit"`
	Placement   string  `flag:"placement"`

	Quota    []string `flag:"quota"`
	Metadata string   `flag:"metadata-tokens"`

	Audit     []string      `flag:"audit"`
	AuditKeep time.Duration `flag:"audit-keep"`
	Trails    string        `flag:"trails"`
	Buckets   string        `flag:"buckets"`

	BucketStores []string `flag:"bucket-stores"`

	EventCommand []string `flag:"event-command"`
	EventReach   []string `flag:"event-reach"`
	SMTP         string   `flag:"smtp"`
	SMTPFrom     string   `flag:"smtp-from"`
	RemoteWrite  string   `flag:"remote-write"`

	ImageBucket []string `flag:"image-bucket"`
	ImageReach  []string `flag:"image-reach"`
	Catalog     string   `flag:"catalog"`

	IssuerReach []string `flag:"issuer-reach"`

	HealthCheckReach []string `flag:"health-check-reach"`

	GuestReach []string `flag:"guest-reach"`
	Resolvers  []string `flag:"guest-resolvers"`
	EndRevoked bool     `flag:"end-revoked-connections"`
	TunnelPort int      `flag:"tunnel-port"`
	WGPort     int      `flag:"wireguard-port"`

	PoolRouted      bool     `flag:"public-pool-routed"`
	IPv6Outside     string   `flag:"ipv6-outside"`
	BGPPeers        []string `flag:"bgp-peer"`
	BGPAS           string   `flag:"bgp-as"`
	BGPPasswordFile string   `flag:"bgp-password-file"`
	BGPPort         int      `flag:"bgp-port"`
	BGPMultihop     bool     `flag:"bgp-multihop"`

	StorageDir    string        `flag:"storage-dir"`
	StorageName   string        `flag:"storage-name"`
	Snapshots     string        `flag:"snapshots"`
	CephPool      string        `flag:"ceph-pool"`
	CephUser      string        `flag:"ceph-user"`
	CephConfig    string        `flag:"ceph-config"`
	VolumesAtOnce bool          `flag:"volumes-at-once"`
	GuestMetrics  bool          `flag:"guest-metrics"`
	HostLease     time.Duration `flag:"host-lease"`
	ClockOffset   time.Duration `flag:"clock-offset"`

	SimHosts     int      `flag:"sim-hosts"`
	SimARM       int      `flag:"sim-arm64-hosts"`
	SimCPUModels []string `flag:"sim-cpu-models"`
	SimVCPUs     int      `flag:"sim-vcpus"`
	SimDevices   int      `flag:"sim-devices"`
	SimMemory    string   `flag:"sim-memory"`

	ClusterListen    string        `flag:"cluster-listen"`
	ClusterAdvertise string        `flag:"cluster-advertise"`
	Bootstrap        bool          `flag:"bootstrap"`
	Witness          bool          `flag:"witness"`
	Join             []string      `flag:"join"`
	Token            string        `flag:"token"`
	CertificateLife  time.Duration `flag:"certificate-life"`
	RemoveDeadAfter  time.Duration `flag:"remove-dead-after"`
	UpgradeGrace     time.Duration `flag:"upgrade-grace"`
	Heartbeat        time.Duration `flag:"heartbeat"`
	HostName         string        `flag:"host-name"`

	// origins names the line of a file or the variable that a setting came from. Flags and defaults have no entry.
	origins map[string]string
	// flags are those that Load read.
	flags *pflag.FlagSet
	// clusterListenGiven says that a flag, a variable or the file overrides the stored cluster-listen.
	clusterListenGiven bool
	// mayRestart says that the caller of Up handles ErrRestart.
	mayRestart bool

	proxies trustedProxies
	bgp     bgp.Settings

	regions []regionConfig
	pool    netip.Prefix
	pool6   netip.Prefix // zero without ipv6-pool
	reach   []netip.Prefix
	quotas  map[string]int
	audit   trail.What

	eventCommands map[string]string
	eventReach    []netip.Prefix
	mailer        *eventbus.Mailer
	imageBuckets  map[string]string
	imageReach    []netip.Prefix
	issuerReach   []netip.Prefix

	healthCheckReach []netip.Prefix
	// serverOnly and hostOnly say that only the one is in this process.
	serverOnly, hostOnly bool
}

// regionConfig is a region with the names of its zones.
type regionConfig struct {
	Name  string
	Zones []string
}

// now is this server's wall clock, for signatures and as the source of the cloud's time. Leases and
// elections go by clocks that nobody sets; certificates by the machine's own.
func (c *Config) now() time.Time { return time.Now().Add(c.ClockOffset) }

// policy is how hosts are chosen.
func (c *Config) policy() scheduler.Policy {
	return scheduler.Policy{
		Strategy: scheduler.Strategy(c.Placement), SpotReserve: c.SpotReserve,
		VCPUPercent: int(c.CPURatio*100 + 0.5), MemoryPercent: int(c.MemRatio*100 + 0.5), DiskPercent: int(c.DiskRatio*100 + 0.5),
	}
}

// zone returns the full name of a zone, of which the first region's may be given as letters.
func (c *Config) zone(name string) (string, error) {
	if len(name) == 1 {
		name = c.regions[0].Name + name
	}
	if !slices.ContainsFunc(c.regions, func(r regionConfig) bool { return slices.Contains(r.Zones, name) }) {
		return "", fmt.Errorf("%q is not a zone of any configured region", name)
	}
	return name, nil
}

func (c *Config) regionNames() (out []string) {
	for _, r := range c.regions {
		out = append(out, r.Name)
	}
	return out
}
