package settings

import (
	"errors"
	"fmt"
	"net/netip"
	"slices"

	"github.com/spf13/pflag"

	"github.com/micacloud/mica/internal/crypto/join"
	"github.com/micacloud/mica/internal/crypto/pki"
)

// Common holds the settings that both `mica server` and `mica agent` have.
type Common struct {
	DataDir    string `flag:"data-dir"`
	RunDir     string `flag:"run-dir"`
	NamePrefix string `flag:"name-prefix"`

	LogLevel      string `flag:"log-level"`
	LogFormat     string `flag:"log-format"`
	ListenMetrics string `flag:"listen-metrics"`

	PowerOffCommand string `flag:"poweroff-command"`

	Join  []string `flag:"join"`
	Token string   `flag:"token"`

	// The servers pass these settings to the hosts that join.
	Region      []string `flag:"region"`
	PublicPool  string   `flag:"public-pool"`
	PoolOnLAN   bool     `flag:"public-pool-on-lan"`
	PoolRouted  bool     `flag:"public-pool-routed"`
	IPv6Pool    string   `flag:"ipv6-pool"`
	IPv6Outside string   `flag:"ipv6-outside"`
	Nested      bool     `flag:"nested-virtualization"`

	GuestMetrics bool `flag:"guest-metrics"`

	// Check derives these fields from the settings above.
	Regions []Region     `flag:"-"`
	Pool    netip.Prefix `flag:"-"`
	Pool6   netip.Prefix `flag:"-"` // zero without ipv6-pool
}

// Region is a region with the names of its zones.
type Region struct {
	Name  string
	Zones []string
}

// GlobalFlags declares --config and the settings that every command has.
func GlobalFlags(f *pflag.FlagSet) {
	f.String("config", "", "YAML configuration `file`; flags and MICA_* environment variables override it (default: no file is read)")
	commonFlags(f)
}

// commonFlags declares the settings that every command has.
func commonFlags(f *pflag.FlagSet) {
	f.String("data-dir", "/var/lib/mica", "`directory` for state, images and volumes; do not move it after the first start")
	f.String("run-dir", "/run/mica", "`directory` for sockets")
	f.String("name-prefix", "mica", "`prefix` for the names of network namespaces, links, iptables chains and libvirt domains: "+
		"1 to 8 lower-case letters and digits, starting with a letter")
}

// joinFlags declares the flags with which a server or a host joins a cluster.
func joinFlags(f *pflag.FlagSet) {
	f.StringSlice("join", nil, "`URLs` of servers in the cluster to join, such as https://10.0.0.1:7443; required only at the first start")
	f.String("token", "", "join `token` from mica token create, or @FILE to read it from a file; required only at the first start")
}

func metricsFlag(f *pflag.FlagSet) {
	f.String("listen-metrics", "", "`HOST:PORT` on which to serve /metrics without authentication, such as 127.0.0.1:9180; empty disables it")
}

const (
	// defaultPool is in the range for benchmarks (RFC 2544), which Linux routes, and which home networks, Docker, VPNs and
	// the internet do not use. It is the upper half, because proxies that invent addresses use 198.18.0.0/16.
	defaultPool = "198.19.0.0/16"
	// firstPool is the pool of installations that were created without a settings file. It is in Tailscale's range.
	firstPool = "100.127.0.0/16"
)

// poolFlag declares the address pools. `mica up` calls it for both its server and its host, so it skips existing flags.
func poolFlag(f *pflag.FlagSet) {
	if f.Lookup("public-pool") == nil {
		f.String("public-pool", defaultPool, "IPv4 `network` (CIDR) from which public addresses are allocated; "+
			"choose it before the first start, because an existing installation keeps its pool")
		f.Bool("public-pool-on-lan", false, "the public pool is part of the hosts' LAN, so hosts answer ARP requests for its addresses")
		sharedEdgeFlags(f)
		f.String("ipv6-pool", "", "IPv6 `network` (CIDR) that is routed to the hosts, from which each VPC gets a /56; "+
			"without it, VPCs get unique local addresses")
	}
}

// sharedEdgeFlags declares host settings that servers have too, because they pass them to the hosts that join.
func sharedEdgeFlags(f *pflag.FlagSet) {
	f.Bool("public-pool-routed", false, "your routers have routes to the public pool, so guests' outbound traffic keeps its public address "+
		"and is not masqueraded; an IPv4 --bgp-peer implies it")
	f.String("ipv6-outside", outsideAuto, "`mode` in which guests' IPv6 reaches the outside: routed (guests keep their addresses), "+
		"lan (guests appear in the uplink's current /64), off, or auto, which is routed with --ipv6-pool or an IPv6 --bgp-peer and otherwise lan")
}

// nestedFlag declares a host setting. Servers have it too, because they pass it to the hosts that join.
func nestedFlag(f *pflag.FlagSet) {
	if f.Lookup(nestedSetting) == nil {
		f.Bool(nestedSetting, false, "let instances run virtual machines unless their CpuOptions disable it; "+
			"on by default in installations that predate this setting")
	}
}

const nestedSetting = "nested-virtualization"

func metricFlags(f *pflag.FlagSet) {
	if f.Lookup("guest-metrics") == nil {
		f.Bool("guest-metrics", true, "collect instance metrics for CloudWatch; must be enabled on both servers and hosts")
	}
}

func powerOffFlag(f *pflag.FlagSet) {
	if f.Lookup("poweroff-command") == nil {
		f.String("poweroff-command", "", "shell `command` with which mica cluster shutdown turns this machine off "+
			"(default: systemctl poweroff, if Mica runs as a systemd service)")
	}
}

func logFlags(f *pflag.FlagSet) {
	if f.Lookup("log-level") == nil {
		f.String("log-level", "info", "log `level`: debug, info, warn or error")
		f.String("log-format", "text", "log `format`: text or json")
	}
}

// Zone returns the full name of a zone. A single letter names a zone of the first region.
func (c *Common) Zone(name string) (string, error) {
	if len(name) == 1 {
		name = c.Regions[0].Name + name
	}
	if !slices.ContainsFunc(c.Regions, func(r Region) bool { return slices.Contains(r.Zones, name) }) {
		return "", fmt.Errorf("%q is not a zone of any configured region", name)
	}
	return name, nil
}

// RegionNames returns the names of the configured regions.
func (c *Common) RegionNames() (out []string) {
	for _, r := range c.Regions {
		out = append(out, r.Name)
	}
	return out
}

// CheckJoin checks the form of the settings join and token without contacting a server.
func (c *Common) CheckJoin() error {
	_, _, err := c.ParseJoin()
	return err
}

// ParseJoin returns the join token and the servers' addresses.
func (c *Common) ParseJoin() (pki.Token, []string, error) {
	text, err := SecretText("token", c.Token)
	if err != nil {
		return pki.Token{}, nil, err
	}
	if text == "" {
		return pki.Token{}, nil, errors.New("--token is required to join; create a token with `mica token create` on a server")
	}
	token, err := pki.ParseToken(text)
	if err != nil {
		return token, nil, err
	}
	var addresses []string
	for _, a := range c.Join {
		address, err := join.Address(a)
		if err != nil {
			return token, nil, fmt.Errorf("--join: %w", err)
		}
		addresses = append(addresses, address)
	}
	return token, addresses, nil
}
