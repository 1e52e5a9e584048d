package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/knadh/koanf/parsers/yaml"
	"github.com/knadh/koanf/providers/env/v2"
	"github.com/knadh/koanf/providers/file"
	"github.com/knadh/koanf/providers/posflag"
	"github.com/knadh/koanf/v2"
	"github.com/spf13/cobra"

	"github.com/micacloud/mica/controlplane/ec2"
	"github.com/micacloud/mica/controlplane/eventbus"
	"github.com/micacloud/mica/controlplane/schedule"
	"github.com/micacloud/mica/controlplane/trail"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/atomicfile"
)

// config is everything an operator may choose, by the names of the flags.
type config struct {
	DataDir    string `koanf:"data-dir"`
	RunDir     string `koanf:"run-dir"`
	KeyFile    string `koanf:"key-file"`
	NamePrefix string `koanf:"name-prefix"`

	Region    []string `koanf:"region"`
	Zones     []string `koanf:"zones"`
	HostZone  string   `koanf:"host-zone"`
	AccountID string   `koanf:"account-id"`
	RootKey   string   `koanf:"root-access-key"`
	RootPass  string   `koanf:"root-secret-key"`

	Listen     string `koanf:"listen"`
	ListenHTTP string `koanf:"listen-http"`
	ListenDNS  string `koanf:"listen-dns"`
	// ListenMetrics is for an agent by itself, which has no API.
	ListenMetrics string `koanf:"listen-metrics"`
	// SerialListen is where SSH reaches serial consoles.
	SerialListen string        `koanf:"serial-console-listen"`
	ServerName   []string      `koanf:"server-name"`
	Skew         time.Duration `koanf:"signature-skew"`
	Pprof        bool          `koanf:"pprof"`
	LogLevel     string        `koanf:"log-level"`
	LogFormat    string        `koanf:"log-format"`
	Throttle     bool          `koanf:"throttle"`

	Hypervisor  string  `koanf:"hypervisor"`
	LibvirtURI  string  `koanf:"libvirt-socket"`
	Accel       string  `koanf:"accel"`
	Emulator    string  `koanf:"emulator"`
	Nested      bool    `koanf:"nested-virtualization"`
	PublicPool  string  `koanf:"public-pool"`
	PoolOnLAN   bool    `koanf:"public-pool-on-lan"`
	TypesFile   string  `koanf:"instance-types"`
	MTU         int     `koanf:"mtu"`
	Rates       bool    `koanf:"network-rates"`
	Underlay    string  `koanf:"underlay"`
	MovePort    int     `koanf:"migration-port"`
	CPURatio    int     `koanf:"cpu-overcommit"`
	MemRatio    float64 `koanf:"memory-overcommit"`
	SpotReserve int     `koanf:"spot-reserve"`
	DiskRatio   float64 `koanf:"disk-overcommit"`
	Placement   string  `koanf:"placement"`

	Quota    []string `koanf:"quota"`
	Metadata string   `koanf:"metadata-tokens"`

	Audit     []string      `koanf:"audit"`
	AuditKeep time.Duration `koanf:"audit-keep"`
	Trails    string        `koanf:"trails"`

	EventCommand []string `koanf:"event-command"`
	EventReach   []string `koanf:"event-reach"`
	SMTP         string   `koanf:"smtp"`
	SMTPFrom     string   `koanf:"smtp-from"`
	RemoteWrite  string   `koanf:"remote-write"`

	ImageBucket []string `koanf:"image-bucket"`
	ImageReach  []string `koanf:"image-reach"`

	GuestReach []string `koanf:"guest-reach"`
	Resolvers  []string `koanf:"guest-resolvers"`
	EndRevoked bool     `koanf:"end-revoked-connections"`
	TunnelPort int      `koanf:"tunnel-port"`

	StorageDir    string        `koanf:"storage-dir"`
	StorageName   string        `koanf:"storage-name"`
	Snapshots     string        `koanf:"snapshots"`
	CephPool      string        `koanf:"ceph-pool"`
	CephUser      string        `koanf:"ceph-user"`
	CephConfig    string        `koanf:"ceph-config"`
	VolumesAtOnce bool          `koanf:"volumes-at-once"`
	GuestMetrics  bool          `koanf:"guest-metrics"`
	HostLease     time.Duration `koanf:"host-lease"`
	ClockOffset   time.Duration `koanf:"clock-offset"`

	SimHosts  int    `koanf:"sim-hosts"`
	SimVCPUs  int    `koanf:"sim-vcpus"`
	SimMemory string `koanf:"sim-memory"`

	ClusterListen    string        `koanf:"cluster-listen"`
	ClusterAdvertise string        `koanf:"cluster-advertise"`
	Bootstrap        bool          `koanf:"bootstrap"`
	Join             []string      `koanf:"join"`
	Token            string        `koanf:"token"`
	CertificateLife  time.Duration `koanf:"certificate-life"`
	RemoveDeadAfter  time.Duration `koanf:"remove-dead-after"`
	UpgradeGrace     time.Duration `koanf:"upgrade-grace"`
	Heartbeat        time.Duration `koanf:"heartbeat"`
	HostName         string        `koanf:"host-name"`

	file     string   // that --config names
	fromFile []string // settings whose value is that file's

	regions []regionConfig
	pool    netip.Prefix
	reach   []netip.Prefix
	quotas  map[string]int
	audit   trail.What

	eventCommands map[string]string
	eventReach    []netip.Prefix
	mailer        *eventbus.Mailer
	imageBuckets  map[string]string
	imageReach    []netip.Prefix
	// serverOnly and hostOnly say that only the one is in this process.
	serverOnly, hostOnly bool
}

// regionConfig is a region with the names of its zones.
type regionConfig struct {
	Name  string
	Zones []string
}

// upFlags declares the flags of `mica up`; their defaults are the configuration's.
func upFlags(c *cobra.Command) {
	apiFlags(c)
	hostFlags(c)
	clusterFlags(c, "")
}

// now is this server's wall clock, for what it writes, decides and verifies. Leases and
// elections go by clocks that nobody sets; certificates by the machine's own.
func (c *config) now() time.Time { return time.Now().Add(c.ClockOffset) }

// apiFlags are a server's.
func apiFlags(c *cobra.Command) {
	f := c.Flags()
	f.StringSlice("region", []string{"us-east-1"}, "regions served; `name` or name=a+b with its own zones")
	f.StringSlice("zones", []string{"a"}, "zones of regions that do not name theirs: letters or full names")
	f.String("account-id", "000000000001", "the operator's account: 12 digits")
	f.String("root-access-key", "", "access key id of the operator (default: one that is made once; mica aws-config tells it)")
	f.String("root-secret-key", "", "its secret, or @FILE: other users of this machine see the arguments of programs")
	f.String("listen", "127.0.0.1:8443", "address of the API over HTTPS; empty for none")
	f.String("listen-dns", "", "UDP address where the names of load balancers are answered, such as :5353; empty for none")
	f.String("listen-http", "127.0.0.1:8080", "address of the API over HTTP; empty for none")
	f.String("serial-console-listen", "", "address where ssh reaches guests' serial consoles; empty for none")
	f.StringSlice("server-name", nil, "further host names and addresses for the server's certificate")
	f.Duration("signature-skew", 5*time.Minute, "how far a request's clock may be off")
	f.String("key-file", "", "where the keys are that seal secrets and encrypted volumes, outside of the data directory: keep a copy (default: the data directory's path with .key)")
	f.Bool("pprof", false, "serve profiles to callers on this machine")
	f.Bool("throttle", true, "limit the rate of requests as EC2 does")
	f.String("instance-types", "", "file (YAML) with further instance types")
	f.Int("cpu-overcommit", 4, "vCPUs promised for each CPU of a host")
	f.Float64("memory-overcommit", 1, "memory promised, as a part of what a host has: more than 1 needs swap")
	f.Int("spot-reserve", 8, "percent of each zone that Spot instances leave free; they start while twice as much is")
	f.Float64("disk-overcommit", 10, "by how much volumes may grow, as a multiple of what is free on a host's disk")
	f.String("placement", "spread", "where guests go: spread (the emptiest host) or pack (the fullest)")
	f.Duration("clock-offset", 0, "by how much this server's clock is wrong, for tests")
	_ = f.MarkHidden("clock-offset")
	f.StringSlice("quota", nil, "`name=number` of what an account may have, such as vpcs-per-region=50; docs/quotas.md has the names")
	f.StringSlice("audit", usualAudit, "calls that are written down: changes, refused, reads; none for none")
	f.Duration("audit-keep", usualAuditKeep, "how long they are kept; 0 for ever")
	f.String("trails", "", "where the buckets of accounts' trails are, the same for all servers: a folder, or s3://BUCKET/PREFIX?endpoint=https://HOST (default: trails in the leader's data directory)")
	f.StringSlice("event-command", nil, "`name=program` that rules of the operator's account may send events to, on standard input")
	f.StringSlice("event-reach", nil, "addresses and networks that events may be sent to, beside the internet")
	f.String("smtp", "", "the mail server for topics, on every server: smtp://HOST[:PORT], smtps://USER:PASSWORD@HOST, or @FILE")
	f.String("smtp-from", "", "the `address` that mail comes from")
	f.String("remote-write", "", "a Prometheus remote write `URL` that gets all samples too, on every server; or @FILE")
	f.StringSlice("image-bucket", nil, "`NAME=PLACE` of a bucket that accounts may import images from and export them to: a folder that all hosts have, or s3://BUCKET/PREFIX?endpoint=https://HOST; ACCOUNT/NAME=PLACE is for one account")
	f.StringSlice("image-reach", nil, "addresses and networks that accounts may import images from, beside the internet")
	f.String("metadata-tokens", "optional", "optional, or required: new instances take version 2 of the metadata service alone, unless their account or launch says otherwise")
	f.Duration("host-lease", 30*time.Second, "how long a host may be silent before it counts as down")
	logFlags(c)
	metricFlags(c)
	poolFlag(c)
	nestedFlag(c)
}

const (
	// defaultPool is in the range for benchmarks (RFC 2544): home networks, Docker, VPNs and
	// the internet have other ones, and Linux routes it. Programs that give out made-up
	// addresses take the lower half, 198.18.0.0/16.
	defaultPool = "198.19.0.0/16"
	// firstPool was the default before there was a settings file from the start. It is in
	// Tailscale's range.
	firstPool = "100.127.0.0/16"
)

// poolFlag and logFlags are servers' and hosts'.
func poolFlag(c *cobra.Command) {
	if c.Flags().Lookup("public-pool") == nil {
		c.Flags().String("public-pool", defaultPool, "public addresses, routed by this host; an installation keeps the one that it began with")
		c.Flags().Bool("public-pool-on-lan", false, "the pool is a range of the hosts' own network: they answer ARP for it there")
	}
}

// nestedFlag is a host's setting. Servers have it too, because they pass it to the hosts that join.
func nestedFlag(c *cobra.Command) {
	if f := c.Flags(); f.Lookup(nestedSetting) == nil {
		f.Bool(nestedSetting, false, "let guests run virtual machines unless their CpuOptions disable it; "+
			"installations that are older than this setting default to true")
	}
}

const nestedSetting = "nested-virtualization"

func metricFlags(c *cobra.Command) {
	if f := c.Flags(); f.Lookup("guest-metrics") == nil {
		f.Bool("guest-metrics", true, "measure what guests use, for CloudWatch; servers and hosts both need it")
	}
}

func logFlags(c *cobra.Command) {
	if f := c.Flags(); f.Lookup("log-level") == nil {
		f.String("log-level", "info", "debug, info, warn or error")
		f.String("log-format", "text", "text or json")
	}
}

// hostFlags are a host's.
func hostFlags(c *cobra.Command) {
	f := c.Flags()
	logFlags(c)
	metricFlags(c)
	poolFlag(c)
	nestedFlag(c)
	f.String("host-name", "", "what this host is called; no two hosts have one name (default: the machine's)")
	f.String("host-zone", "", "zone of this host (default: the first)")
	f.String("hypervisor", "libvirt", "libvirt, or sim to simulate hosts and guests")
	f.String("libvirt-socket", "", "path of libvirt's socket (default: the first that is there)")
	f.String("accel", "auto", "auto (measured), kvm or tcg")
	f.String("emulator", "", "path of QEMU (default: libvirt's choice)")
	f.Int("mtu", 0, "MTU of guests' networks (default: 1500, less what tunnels to other hosts take)")
	f.Int("migration-port", 7446, "TCP port at the underlay address where other hosts' agents bring guests that move here; 0 for none")
	f.Bool("network-rates", true, "hold guests' interfaces to what their instance type may send and get")
	f.String("underlay", "", "address of this host among the others, by which guests of one VPC reach each other (default: that on the way to the servers)")
	f.Int("tunnel-port", 4789, "UDP port where other hosts' tunnels reach this one; each host may have another")
	f.StringSlice("guest-reach", nil, "addresses and networks that guests may begin connections to, beside the internet: machines of the cluster, 192.168.50.0/24")
	f.StringSlice("guest-resolvers", nil, "DNS servers that guests' questions go to, as address or address:port (default: those of this host's /etc/resolv.conf)")
	f.Bool("end-revoked-connections", false, "end open connections at once when no security group rule allows them any more; EC2 lets those that it tracks go on")
	f.String("storage-dir", "", "where images and volumes are kept (default: the data directory)")
	f.String("storage-name", "", "`name` of a storage that other hosts have too, at the same path: instances are then recovered when a host is lost, and mica guardian must run")
	f.String("ceph-pool", "", "keep new volumes as RBD images in this `pool` of Ceph; needs storage-name")
	f.String("ceph-user", "mica", "Ceph's `user` for that pool, without \"client.\"")
	f.String("ceph-config", "/etc/ceph/ceph.conf", "`file` that says where Ceph's monitors and the user's keyring are")
	f.String("snapshots", "", "where snapshots are kept, the same for all hosts: a folder, or s3://BUCKET/PREFIX?endpoint=https://HOST (default: snapshots in the data directory, for this host alone)")
	f.Bool("volumes-at-once", true, "use volumes of snapshots before all of the snapshot is on this host")
	f.Int("sim-hosts", 1, "number of simulated hosts, spread over the zones")
	f.Int("sim-vcpus", 64, "CPUs of each")
	f.String("sim-memory", "256G", "memory of each")
}

// clusterFlags are those of a server that has, or may get, others beside it.
func clusterFlags(c *cobra.Command, listen string) {
	f := c.Flags()
	f.String("cluster-listen", listen, "address for other servers and hosts; empty for none")
	f.String("cluster-advertise", "", "where the others reach that address (default: the address itself, or this machine's first one)")
	f.Duration("certificate-life", 30*24*time.Hour, "how long members' certificates are good; they renew themselves")
	f.Duration("remove-dead-after", 24*time.Hour, "remove a server that is silent for so long, if the quorum is safe; 0 for never")
	f.Duration("upgrade-grace", 24*time.Hour, "how long after an upgrade of the last server the old program may come back; mica cluster upgrade --finish ends it at once")
	f.Duration("heartbeat", time.Second, "how long a server waits for the leader before it stands for election")
}

// joinFlags are those of what joins a cluster.
func joinFlags(c *cobra.Command) {
	f := c.Flags()
	f.StringSlice("join", nil, "servers to join, such as https://10.0.0.1:7443; wanted once")
	f.String("token", "", "`token` to join with, or @FILE; mica token create makes one")
}

// loadConfig reads what was settled when this machine joined a cluster, file,
// environment and flags, each winning over the one before.
func loadConfig(cmd *cobra.Command) (*config, error) {
	k := koanf.New(".")
	c, err := loadOver(cmd, k)
	if err != nil {
		return nil, err
	}
	settled := c.settingsFile()
	k = koanf.New(".")
	switch err := k.Load(file.Provider(settled), yaml.Parser()); {
	case errors.Is(err, fs.ErrPermission):
		return c, nil // not for this user to read
	case errors.Is(err, fs.ErrNotExist):
		if !exists(c.raftDir()) {
			return c, nil
		}
		if err := k.Set("public-pool", firstPool); err != nil {
			return nil, err
		}
	case err != nil:
		return nil, fmt.Errorf("%s: %w", settled, err)
	}
	if !k.Exists(nestedSetting) { // the installation is older than the setting, and all its guests had nested virtualization
		if err := k.Set(nestedSetting, true); err != nil {
			return nil, err
		}
	}
	if err := k.Unmarshal("", new(config)); err != nil {
		return nil, fmt.Errorf("%s: %w", settled, err)
	}
	return loadOver(cmd, k)
}

// keepDefaults writes down what a new installation takes from this release, so that a later
// one with other defaults does not change it.
func (c *config) keepDefaults() error {
	if exists(c.raftDir()) || exists(c.settingsFile()) {
		return nil
	}
	b, err := json.Marshal(map[string]any{"public-pool": defaultPool, nestedSetting: false})
	if err != nil {
		return err
	}
	return atomicfile.Write(c.settingsFile(), b, 0o600)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func loadOver(cmd *cobra.Command, k *koanf.Koanf) (*config, error) {
	own := koanf.New(".") // what the file has
	if path, _ := cmd.Flags().GetString("config"); path != "" {
		if err := k.Load(file.Provider(path), yaml.Parser()); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
		if err := own.Load(file.Provider(path), yaml.Parser()); err != nil {
			return nil, err
		}
		for _, key := range own.Keys() {
			if !isSetting(cmd, key) {
				return nil, fmt.Errorf("%s: unknown setting %q; `mica up --help` has them all", path, key)
			}
		}
		if err := own.Unmarshal("", new(config)); err != nil {
			return nil, fmt.Errorf("%s: %w", path, err)
		}
	}
	fromEnv := env.Provider(".", env.Opt{Prefix: "MICA_", TransformFunc: func(key, v string) (string, any) {
		key = strings.ReplaceAll(strings.ToLower(strings.TrimPrefix(key, "MICA_")), "_", "-")
		if f := cmd.Flags().Lookup(key); f == nil || key == "config" {
			return "", nil
		} else if f.Value.Type() == "stringSlice" {
			return key, strings.Split(v, ",")
		}
		return key, v
	}})
	if err := k.Load(fromEnv, nil); err != nil {
		return nil, err
	}
	if err := k.Load(posflag.Provider(cmd.Flags(), ".", k), nil); err != nil {
		return nil, err
	}
	var c config
	if err := k.Unmarshal("", &c); err != nil {
		return nil, err
	}
	c.file, _ = cmd.Flags().GetString("config")
	for _, key := range own.Keys() {
		_, set := os.LookupEnv("MICA_" + strings.ToUpper(strings.ReplaceAll(key, "-", "_")))
		if !set && !cmd.Flags().Changed(key) {
			c.fromFile = append(c.fromFile, key)
		}
	}
	return &c, nil
}

// isSetting reports whether a file may have a key: all commands read one file, so those
// of `mica up` are fine for the others.
func isSetting(cmd *cobra.Command, key string) bool {
	if cmd.Flags().Lookup(key) != nil {
		return true
	}
	var all cobra.Command
	upFlags(&all)
	joinFlags(&all)
	all.Flags().Bool("bootstrap", false, "")
	return all.Flags().Lookup(key) != nil
}

var (
	regionName  = regexp.MustCompile(`^[a-z]{2}(-[a-z]+)+-[0-9]$`)
	accountName = regexp.MustCompile(`^[0-9]{12}$`)
	prefixName  = regexp.MustCompile(`^[a-z][a-z0-9]{0,7}$`)
)

// check makes sense of the settings, or says what is wrong with them, and in which file.
func (c *config) check() error {
	err := c.checkValues()
	if err == nil {
		return nil
	}
	// Messages begin with the setting's name, or say zone of one of zones.
	about, _, _ := strings.Cut(err.Error(), " ")
	about = strings.TrimSuffix(about, ":")
	if slices.Contains(c.fromFile, about) || slices.Contains(c.fromFile, about+"s") {
		return fmt.Errorf("%s: %w", c.file, err)
	}
	return err
}

func (c *config) checkValues() error {
	for _, r := range c.Region {
		name, zones, own := strings.Cut(r, "=")
		if !regionName.MatchString(name) {
			return fmt.Errorf("region %q: a name such as eu-central-1 is wanted", name)
		}
		letters := c.Zones
		if own {
			letters = strings.Split(zones, "+")
		}
		region := regionConfig{Name: name}
		for _, z := range letters {
			if z = strings.TrimPrefix(z, name); len(z) != 1 || z < "a" || z > "z" {
				return fmt.Errorf("zone %q of %s: a letter, or %sa, is wanted", z, name, name)
			}
			region.Zones = append(region.Zones, name+z)
		}
		c.regions = append(c.regions, region)
	}
	if len(c.regions) == 0 || len(c.regions[0].Zones) == 0 {
		return errors.New("at least one region with one zone is wanted")
	}
	var err error
	if c.HostZone, err = c.zone(cmp.Or(c.HostZone, c.regions[0].Zones[0])); err != nil {
		return fmt.Errorf("host-zone %w", err)
	}
	if !c.hostOnly && !accountName.MatchString(c.AccountID) {
		return fmt.Errorf("account-id %q: 12 digits are wanted", c.AccountID)
	}
	if !prefixName.MatchString(c.NamePrefix) {
		return fmt.Errorf("name-prefix %q: 1 to 8 lower-case letters and digits are wanted", c.NamePrefix)
	}
	if c.Hypervisor == "" { // a server has no guests
		c.Hypervisor, c.Accel = "sim", "auto"
	}
	if c.Hypervisor != "libvirt" && c.Hypervisor != "sim" {
		return fmt.Errorf("hypervisor %q: libvirt or sim is wanted", c.Hypervisor)
	}
	if !slices.Contains([]string{"auto", "kvm", "tcg"}, c.Accel) {
		return fmt.Errorf("accel %q: auto, kvm or tcg is wanted", c.Accel)
	}
	if !c.hostOnly && c.Placement != "spread" && c.Placement != "pack" {
		return fmt.Errorf("placement %q: spread or pack is wanted", c.Placement)
	}
	if !c.hostOnly && (c.CPURatio < 1 || c.MemRatio < 0.1 || c.MemRatio > 10) {
		return fmt.Errorf("cpu-overcommit %d, memory-overcommit %g: at least 1, and 0.1 to 10, are wanted", c.CPURatio, c.MemRatio)
	}
	if !c.hostOnly && (c.DiskRatio < 0.1 || c.DiskRatio > 1000) {
		return fmt.Errorf("disk-overcommit %g: 0.1 to 1000 is wanted", c.DiskRatio)
	}
	if c.SpotReserve < 0 || c.SpotReserve > 50 {
		return fmt.Errorf("spot-reserve %d: 0 to 50 is wanted", c.SpotReserve)
	}
	if c.pool, err = netip.ParsePrefix(c.PublicPool); err != nil || !c.pool.Addr().Is4() || c.pool != c.pool.Masked() {
		return fmt.Errorf("public-pool %q: an IPv4 network such as 198.19.0.0/24 is wanted", c.PublicPool)
	}
	if c.TunnelPort < 0 || c.TunnelPort > 65535 {
		return fmt.Errorf("tunnel-port %d: a UDP port is wanted", c.TunnelPort)
	}
	if c.reach, err = parseNetworks(c.GuestReach); err != nil {
		return fmt.Errorf("guest-reach %w", err)
	}
	if c.Resolvers, err = parseResolvers(c.Resolvers); err != nil {
		return err
	}
	if c.quotas, err = parseQuotas(c.Quota); err != nil {
		return err
	}
	if c.audit, err = parseAudit(c.Audit); err != nil {
		return err
	}
	if c.eventCommands, err = parseCommands(c.EventCommand); err != nil {
		return err
	}
	if c.mailer, err = c.newMailer(); err != nil {
		return err
	}
	if c.eventReach, err = parseNetworks(c.EventReach); err != nil {
		return fmt.Errorf("event-reach %w", err)
	}
	if c.imageReach, err = parseNetworks(c.ImageReach); err != nil {
		return fmt.Errorf("image-reach %w", err)
	}
	if c.imageBuckets, err = parseBuckets(c.ImageBucket); err != nil {
		return err
	}
	if c.Trails != "" {
		if _, err := repository.At(c.Trails); err != nil {
			return fmt.Errorf("trails: %w", err)
		}
	}
	if !c.hostOnly && c.Metadata != "optional" && c.Metadata != "required" {
		return fmt.Errorf("metadata-tokens %q: optional or required is wanted", c.Metadata)
	}
	if (c.RootKey == "") != (c.RootPass == "") {
		return errors.New("root-access-key and root-secret-key go together")
	}
	if c.DataDir, err = filepath.Abs(c.DataDir); err != nil {
		return err
	}
	if c.KeyFile, err = filepath.Abs(c.keyFile()); err != nil {
		return err
	}
	if inside, err := filepath.Rel(c.DataDir, c.KeyFile); err == nil && filepath.IsLocal(inside) {
		return fmt.Errorf("key-file %s: it is in the data directory, whose copies would have the keys with what they seal; choose another place", c.KeyFile)
	}
	if c.StorageDir == "" {
		c.StorageDir = c.DataDir
	} else if c.StorageDir, err = filepath.Abs(c.StorageDir); err != nil {
		return err
	}
	if c.Snapshots == "" {
		c.Snapshots = filepath.Join(c.DataDir, "snapshots")
	} else if _, err := repository.At(c.Snapshots); err != nil {
		return fmt.Errorf("snapshots: %w", err)
	}
	if !c.hostOnly && c.HostLease < time.Second {
		return fmt.Errorf("host-lease %v: at least a second is wanted", c.HostLease)
	}
	if c.StorageName != "" && c.StorageDir == c.DataDir {
		return errors.New("storage-name: what hosts share needs a storage-dir of its own")
	}
	if c.CephPool != "" && c.StorageName == "" {
		return errors.New("ceph-pool: it needs storage-name and storage-dir, the same on all hosts that share the pool")
	}
	c.RunDir, err = filepath.Abs(c.RunDir)
	return err
}

// keyFile is where the keys are that seal secrets.
func (c *config) keyFile() string { return cmp.Or(c.KeyFile, filepath.Clean(c.DataDir)+".key") }

// parseNetworks reads IPv4 networks; an address is one of its own.
func parseNetworks(all []string) (out []netip.Prefix, err error) {
	for _, s := range all {
		p, err := netip.ParsePrefix(s)
		if a, single := netip.ParseAddr(s); single == nil {
			p, err = netip.PrefixFrom(a, a.BitLen()), nil
		}
		if err != nil || !p.Addr().Is4() || p != p.Masked() {
			return nil, fmt.Errorf("%q: an IPv4 address, or a network such as 192.168.50.0/24, is wanted", s)
		}
		out = append(out, p)
	}
	return out, nil
}

var bucketName = regexp.MustCompile(`^([0-9]{12}/)?[a-z0-9][a-z0-9.-]{1,62}$`)

// parseBuckets reads name=place.
func parseBuckets(all []string) (map[string]string, error) {
	out := map[string]string{}
	for _, s := range all {
		name, place, _ := strings.Cut(s, "=")
		if !bucketName.MatchString(name) {
			return nil, fmt.Errorf("image-bucket %q: NAME=PLACE or ACCOUNT/NAME=PLACE is wanted, with a name of lower-case letters, digits, dots and hyphens", s)
		}
		if _, err := repository.At(place); err != nil {
			return nil, fmt.Errorf("image-bucket %s: %w", name, err)
		}
		out[name] = place
	}
	return out, nil
}

// parseResolvers reads addresses of DNS servers, and gives those without a port theirs.
func parseResolvers(all []string) (out []string, err error) {
	for _, s := range all {
		at, err := netip.ParseAddrPort(s)
		if a, plain := netip.ParseAddr(s); plain == nil {
			at, err = netip.AddrPortFrom(a, 53), nil
		}
		if err != nil || at.Port() == 0 {
			return nil, fmt.Errorf("guest-resolvers %q: an address such as 192.0.2.53, or 192.0.2.53:5353, is wanted", s)
		}
		out = append(out, at.String())
	}
	return out, nil
}

// parseQuotas reads name=number.
func parseQuotas(all []string) (map[string]int, error) {
	known := maps.Collect(ec2.QuotaNames())
	out := map[string]int{}
	for _, s := range all {
		name, number, _ := strings.Cut(s, "=")
		n, err := strconv.Atoi(number)
		if _, ok := known[name]; !ok || err != nil || n < 0 {
			return nil, fmt.Errorf("quota %q: name=number is wanted, with one of the names %s", s, strings.Join(slices.Sorted(maps.Keys(known)), ", "))
		}
		out[name] = n
	}
	return out, nil
}

// policy is how hosts are chosen.
func (c *config) policy() schedule.Policy {
	return schedule.Policy{Strategy: schedule.Strategy(c.Placement), VCPURatio: c.CPURatio, MemoryPercent: int(c.MemRatio*100 + 0.5), DiskPercent: int(c.DiskRatio*100 + 0.5), SpotReserve: c.SpotReserve}
}

// secretText returns what a flag with a secret says: the secret, or @FILE with the secret in it.
func secretText(flag, value string) (string, error) {
	path, isFile := strings.CutPrefix(value, "@")
	if !isFile {
		return value, nil
	}
	b, err := os.ReadFile(path)
	if err != nil {
		return "", fmt.Errorf("--%s: %w", flag, err)
	}
	text := strings.TrimSpace(string(b))
	if text == "" {
		return "", fmt.Errorf("--%s: %s is empty", flag, path)
	}
	return text, nil
}

// size reads a number of bytes such as 256G and returns MiB.
func size(s string) (int64, error) {
	units := map[byte]int64{'M': 1, 'G': 1 << 10, 'T': 1 << 20}
	if s != "" && units[s[len(s)-1]] > 0 {
		n, err := strconv.ParseInt(s[:len(s)-1], 10, 64)
		if err == nil && n > 0 {
			return n * units[s[len(s)-1]], nil
		}
	}
	return 0, fmt.Errorf("%q: a size such as 512M or 256G is wanted", s)
}

// zone returns the full name of a zone, of which the first region's may be given as letters.
func (c *config) zone(name string) (string, error) {
	if len(name) == 1 {
		name = c.regions[0].Name + name
	}
	if !slices.ContainsFunc(c.regions, func(r regionConfig) bool { return slices.Contains(r.Zones, name) }) {
		return "", fmt.Errorf("%q is no zone of the regions", name)
	}
	return name, nil
}
