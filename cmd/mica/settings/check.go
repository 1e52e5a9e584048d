package settings

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/monitor/eventbus"
	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/hostagent/hypervisor/cores"
	"github.com/micacloud/mica/imagestore/repository"
	"github.com/micacloud/mica/internal/base/units"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/internal/guest/cpuset"
)

var (
	regionName  = regexp.MustCompile(`^[a-z]{2}(-[a-z]+)+-[0-9]$`)
	accountName = regexp.MustCompile(`^[0-9]{12}$`)
	prefixName  = regexp.MustCompile(`^[a-z][a-z0-9]{0,7}$`)
)

// Check validates the settings and fills the derived fields of Config. An error names the
// file and line, or the variable, that has the wrong value.
func (c *Config) Check() error {
	steps := []func() error{c.checkRegions, c.checkProcess, c.checkHost, c.checkEdge, c.checkAPI, c.checkLists, c.checkPaths}
	if !c.HostOnly {
		steps = append(steps, c.checkServer, c.checkRemote)
	}
	for _, step := range steps {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}

// Blame prefixes an error with the origin of a setting. It returns nil for a nil error.
func (c *Config) Blame(setting string, err error) error {
	if origin := c.origins[setting]; err != nil && origin != "" {
		return fmt.Errorf("%s: %w", origin, err)
	}
	return err
}

// require returns an error that says what a setting must be, unless ok is true.
func (c *Config) require(ok bool, setting string, value any, wanted string) error {
	if ok {
		return nil
	}
	return c.Blame(setting, fmt.Errorf("%s %q: must be %s", setting, fmt.Sprint(value), wanted))
}

// Named is Blame for an error that does not name the setting.
func (c *Config) Named(setting string, err error) error {
	if err == nil {
		return nil
	}
	return c.Blame(setting, fmt.Errorf("%s: %w", setting, err))
}

func (c *Config) checkRegions() (err error) {
	for _, r := range c.Region {
		name, zones, hasZones := strings.Cut(r, "=")
		if err := c.require(regionName.MatchString(name), "region", name, "a name such as eu-central-1"); err != nil {
			return err
		}
		setting, letters := "zones", c.Zones
		if hasZones {
			setting, letters = "region", strings.Split(zones, "+")
		}
		region := Region{Name: name}
		for _, z := range letters {
			if z = strings.TrimPrefix(z, name); len(z) != 1 || z < "a" || z > "z" {
				return c.Named(setting, fmt.Errorf("zone %q of %s must be a letter, or a name such as %[2]sa", z, name))
			}
			region.Zones = append(region.Zones, name+z)
		}
		c.Regions = append(c.Regions, region)
	}
	if len(c.Regions) == 0 {
		return c.Named("region", errors.New("at least one region is required"))
	}
	if len(c.Regions[0].Zones) == 0 {
		return c.Named("zones", errors.New("at least one zone is required"))
	}
	c.HostZone, err = c.Zone(cmp.Or(c.HostZone, c.Regions[0].Zones[0]))
	return c.Named("host-zone", err)
}

// checkProcess checks the name prefix, the pools, the log and the listeners.
func (c *Config) checkProcess() (err error) {
	c.Pool, err = netip.ParsePrefix(c.PublicPool)
	isPool := err == nil && c.Pool.Addr().Is4() && c.Pool == c.Pool.Masked()
	isLevel := new(slog.Level).UnmarshalText([]byte(c.LogLevel)) == nil
	return cmp.Or(
		c.require(prefixName.MatchString(c.NamePrefix), "name-prefix", c.NamePrefix, "1 to 8 lower-case letters and digits"),
		c.require(isPool, "public-pool", c.PublicPool, "an IPv4 network such as 198.19.0.0/24"),
		c.checkIPv6Pool(),
		c.require(isLevel, "log-level", c.LogLevel, "debug, info, warn or error"),
		c.require(c.LogFormat == "text" || c.LogFormat == "json", "log-format", c.LogFormat, "text or json"),
		c.checkAddress("listen", c.Listen),
		c.checkAddress("listen-http", c.ListenHTTP),
		c.checkAddress("listen-dns", c.ListenDNS),
		c.checkNameServers(),
		c.checkAddress("listen-metrics", c.ListenMetrics),
		c.checkAddress("serial-console-listen", c.SerialListen),
		c.checkAddress("cluster-listen", c.ClusterListen),
	)
}

func (c *Config) checkAddress(setting, address string) error {
	_, _, err := net.SplitHostPort(address)
	return c.require(address == "" || err == nil, setting, address, "HOST:PORT or :PORT, or empty for none")
}

func (c *Config) checkHost() error {
	// A server has no flags for these two, but it may share its file with a host.
	c.Hypervisor, c.Accel = cmp.Or(c.Hypervisor, "sim"), cmp.Or(c.Accel, "auto")
	_, sizeErr := units.ParseMiB(c.SimMemory)
	_, cpusErr := cpuset.Parse(c.DedicatedCPUs)
	return cmp.Or(
		c.require(c.Hypervisor == "libvirt" || c.Hypervisor == "sim", "hypervisor", c.Hypervisor, "libvirt or sim"),
		c.require(slices.Contains([]string{"auto", "kvm", "tcg"}, c.Accel), "accel", c.Accel, "auto, kvm or tcg"),
		c.checkArch(),
		c.require(cpusErr == nil, "dedicated-cpus", c.DedicatedCPUs, "a list of CPU numbers and ranges, such as 2-7,10-15"),
		c.require(c.TunnelPort >= 0 && c.TunnelPort <= 65535, "tunnel-port", c.TunnelPort, "a UDP port"),
		c.require(c.WGPort >= 0 && c.WGPort < 65535, "wireguard-port", c.WGPort, "a UDP port below 65535"),
		c.require(c.MovePort >= 0 && c.MovePort <= 65535, "migration-port", c.MovePort, "a TCP port, or 0 for none"),
		c.require(c.SimMemory == "" || sizeErr == nil, "sim-memory", c.SimMemory, "a size such as 512M or 256G"),
	)
}

// checkServer checks settings for which a host has no flags, and therefore no valid defaults.
func (c *Config) checkServer() error {
	memoryMiB, _ := units.ParseMiB(c.ServerMemory)
	return cmp.Or(
		c.require(c.ServerMemory == "" || memoryMiB >= 512, "server-memory", c.ServerMemory, "a size such as 4G, and at least 512M"),
		c.require(accountName.MatchString(c.AccountID), "account-id", c.AccountID, "12 digits"),
		c.require(c.Placement == "spread" || c.Placement == "pack", "placement", c.Placement, "spread or pack"),
		c.require(c.CPURatio >= 1 && c.CPURatio <= 1e6, "cpu-overcommit", c.CPURatio, "at least 1, and at most a million"),
		c.require(c.MemRatio >= 0.1 && c.MemRatio <= 10, "memory-overcommit", c.MemRatio, "from 0.1 to 10"),
		c.require(c.DiskRatio >= 0.1 && c.DiskRatio <= 1000, "disk-overcommit", c.DiskRatio, "from 0.1 to 1000"),
		c.require(c.Metadata == "optional" || c.Metadata == "required", "metadata-tokens", c.Metadata, "optional or required"),
		c.require(c.HostLease >= time.Second, "host-lease", c.HostLease, "at least 1s"),
	)
}

// checkAPI checks a server's optional settings.
func (c *Config) checkAPI() (err error) {
	if (c.RootKey == "") != (c.RootPass == "") {
		err := errors.New("root-access-key and root-secret-key must be set together")
		if c.RootKey == "" {
			return c.Blame("root-secret-key", err)
		}
		return c.Blame("root-access-key", err)
	}
	if err := c.checkNames(); err != nil {
		return err
	}
	if c.Mailer, err = c.newMailer(); err != nil {
		return err
	}
	if _, err := c.BucketLocations(); err != nil {
		return err
	}
	if c.Trails != "" {
		if _, err := repository.At(c.Trails); err != nil {
			return c.Named("trails", err)
		}
	}
	return c.require(c.SpotReserve >= 0 && c.SpotReserve <= 50, "spot-reserve", c.SpotReserve, "from 0 to 50")
}

func (c *Config) checkLists() (err error) {
	if c.GuestNetworks, err = parseNetworks(c.GuestReach); err != nil {
		return c.Named("guest-reach", err)
	}
	if c.EventNetworks, err = parseNetworks(c.EventReach); err != nil {
		return c.Named("event-reach", err)
	}
	if c.ImageNetworks, err = parseNetworks(c.ImageReach); err != nil {
		return c.Named("image-reach", err)
	}
	if c.IssuerNetworks, err = parseNetworks(c.IssuerReach); err != nil {
		return c.Named("issuer-reach", err)
	}
	if c.Resolvers, err = parseResolvers(c.Resolvers); err != nil {
		return c.Blame("guest-resolvers", err)
	}
	if c.Quotas, err = parseQuotas(c.Quota); err != nil {
		return c.Blame("quota", err)
	}
	if c.AuditedCalls, err = parseAudit(c.Audit); err != nil {
		return c.Blame("audit", err)
	}
	if c.EventCommands, err = parseCommands(c.EventCommand); err != nil {
		return c.Blame("event-command", err)
	}
	c.ImageBuckets, err = parseBuckets(c.ImageBucket)
	return c.Blame("image-bucket", err)
}

// checkPaths also makes the paths absolute and fills in those that default to the data directory.
func (c *Config) checkPaths() (err error) {
	if c.DataDir, err = filepath.Abs(c.DataDir); err != nil {
		return err
	}
	c.KeyFile, c.StorageDir = c.KeyPath(), cmp.Or(c.StorageDir, c.DataDir)
	for _, path := range []*string{&c.KeyFile, &c.StorageDir, &c.RunDir} {
		if *path, err = filepath.Abs(*path); err != nil {
			return err
		}
	}
	if inside, err := filepath.Rel(c.DataDir, c.KeyFile); err == nil && filepath.IsLocal(inside) {
		return c.Named("key-file", fmt.Errorf("%s is in the data directory, so a copy of that directory would contain both the secrets and their "+
			"keys; choose another location", c.KeyFile))
	}
	if c.Snapshots == "" {
		c.Snapshots = filepath.Join(c.DataDir, "snapshots")
	} else if _, err := repository.At(c.Snapshots); err != nil {
		return c.Named("snapshots", err)
	}
	if c.StorageName != "" && c.StorageDir == c.DataDir {
		return c.Named("storage-name", errors.New("shared storage requires a storage-dir other than the data directory"))
	}
	if c.CephPool != "" && c.StorageName == "" {
		return c.Named("ceph-pool", errors.New("requires storage-name and storage-dir, with the same values on all hosts that share the pool"))
	}
	return nil
}

func (c *Config) checkArch() error {
	_, err := cpuarch.Parse(c.GuestArch)
	return cmp.Or(
		c.require(c.GuestArch == "" || err == nil, "guest-arch", c.GuestArch, "x86_64 or arm64"),
		c.require(c.Arch().IsNative() || c.Accel != string(accel.KVM), "guest-arch", c.GuestArch,
			fmt.Sprintf("%s with --accel kvm, because KVM runs only the machine's own architecture", cpuarch.Native())),
		c.require(slices.Contains([]string{"", cores.Auto, cores.Big, cores.Little}, c.GuestCores), "guest-cores", c.GuestCores, "auto, big or little"),
	)
}

// newMailer returns nil without a mail server.
func (c *Config) newMailer() (*eventbus.Mailer, error) {
	server, err := SecretText("smtp", c.SMTP)
	if err != nil || server == "" {
		return nil, c.Blame("smtp", err)
	}
	m, err := eventbus.NewMailer(server, c.SMTPFrom)
	if errors.Is(err, eventbus.ErrSender) {
		return nil, c.Named("smtp-from", err)
	}
	return m, c.Named("smtp", err)
}
