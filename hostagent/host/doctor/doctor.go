// Package doctor checks whether a host can run guests well, and suggests fixes. Apart from loading kernel modules, it
// changes nothing unless a check's Apply is called.
package doctor

import (
	"context"
	"errors"
	"net/netip"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/internal/guest/cpuarch"
	"github.com/micacloud/mica/netplane/kernel"
	"github.com/micacloud/mica/netplane/plan"
)

// Status is the outcome of a check.
type Status string

// The outcomes. With a WARN Mica works, but slower or with something missing; with a
// FAIL it doesn't.
const (
	Pass Status = "PASS"
	Warn Status = "WARN"
	Fail Status = "FAIL"
)

// Check is the result of one check.
type Check struct {
	Name   string `json:"name"` // a few stable words, such as "libvirt socket"
	Status Status `json:"status"`
	Detail string `json:"detail"`        // what was found
	Fix    string `json:"fix,omitempty"` // what the operator does about it
	// Commands are the shell commands in Fix. A fix without any is advice.
	Commands []Command `json:"commands,omitempty"`
	// Fixable means that Apply can run the fix, because it is harmless and needs no decision by the operator.
	Fixable bool `json:"fixable"`

	notes []string // of the commands
	apply func(context.Context) error
}

// FixKind returns the word that introduces Fix: "fix" for commands, and "advice" for all else.
func (c Check) FixKind() string {
	if len(c.Commands) > 0 {
		return "fix"
	}
	return "advice"
}

// Apply does what Fix says. Only a Fixable check may be applied.
func (c Check) Apply(ctx context.Context) error { return c.apply(ctx) }

// Config describes the host to check and its settings.
type Config struct {
	DataDir string
	RunDir  string // a Mica that runs here already may hold the ports
	Prefix  string // of host-global names; default "mica"
	// OtherCloud returns the error with which Mica would refuse to start beside another cloud's guests. It may be nil.
	OtherCloud func(context.Context) error

	Arch  cpuarch.Arch // of guests; default the machine's
	Cores string       // the setting for cores.Choose
	QEMU  string       // default the usual name for Arch
	Accel accel.Mode   // default accel.Auto
	// AccelCache is the path of the cache for the slow acceleration measurement. Empty disables the cache.
	AccelCache string
	// DedicatedCPUs is the setting dedicated-cpus; empty uses the setting that the agent last ran with.
	DedicatedCPUs string

	Listen     []string     // addresses that Mica will listen on; empty ones are left out
	Incoming   []Port       // ports that other machines must reach
	PublicPool netip.Prefix // routed by this host; zero for none
	PoolOnLAN  bool         // it is a range of a network of this host
	BGP        bool         // the host has BGP peers

	// Outside6 applies the settings for external IPv6 to the host's uplink. Nil means off.
	Outside6   func(kernel.Uplink6) (plan.Outside6, error)
	VPCs       []netip.Prefix // ranges of VPCs that guests will be in
	TunnelPort int            // UDP port of tunnels from other hosts; 0 is VXLAN's own
	StorageDir string         // where images and volumes are, if not in DataDir

	// Server means that this machine is only a server and not a host, so the checks for guests are skipped.
	Server bool

	// OnCheck is called before each check, whose number counts from 1. It may be nil.
	OnCheck func(number, total int)
}

// checkLimit bounds each check, so that a hung check does not block the others.
const checkLimit = 30 * time.Second

// Run runs all checks, each after the checks that it depends on.
func Run(ctx context.Context, cfg Config) []Check {
	return run(ctx, cfg, &host{run: command})
}

func run(ctx context.Context, cfg Config, h *host) []Check {
	cfg.setDefaults()
	checks := []func(context.Context, Config) Check{
		h.privileges, h.distribution, h.owner, h.architecture, h.acceleration, h.kvmGroup, h.qemu, h.peripherals, h.qemuImg, h.libvirtSocket, h.libvirtVersion, h.libvirtGuests, h.uefi, h.confinement, h.appArmor, h.seLinux,
		h.dedicatedCores, h.cpuWeight, h.memorySharing,
		h.bridges, h.portLock, h.tunnels, h.taps, h.sets, h.bridgeFilter, h.forwarding,
		h.iptables, h.layer2Filters, h.ipv6Filters, h.forwardPolicy, h.otherFirewalls, h.ownNetworks,
		h.ports, h.incomingPorts, h.tunnelPort, h.publicPool, h.tailscale, h.vpcOverlap, h.wayOut,
		h.mirroring, h.bgpSessions, h.openVPN, h.siteVPN, h.ipv6Outside,
		h.hostDevices,
		h.dataDirPath, h.freeDisk, h.setAside, h.fsyncTime, h.clock,
		h.denials, h.diskErrors, h.raid, h.hungCards,
	}
	if cfg.Server {
		checks = []func(context.Context, Config) Check{
			h.server, h.privileges, h.distribution, h.qemuImg, h.ports, h.incomingPorts, h.freeDisk, h.fsyncTime, h.clock,
			h.diskErrors, h.raid, h.hungCards,
		}
	}
	results := make([]Check, len(checks))
	for i, check := range checks {
		if cfg.OnCheck != nil {
			cfg.OnCheck(i+1, len(checks))
		}
		results[i] = runCheck(ctx, cfg, check)
	}
	return results
}

// runCheck runs one check within checkLimit. If the time runs out, the check's conclusion is dropped: its programs were
// killed, so their failure says nothing about the host.
func runCheck(ctx context.Context, cfg Config, check func(context.Context, Config) Check) Check {
	ctx, cancel := context.WithTimeout(ctx, checkLimit)
	defer cancel()
	c := check(ctx, cfg)
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		c = Check{Name: c.Name, Status: Warn, Detail: "the check timed out, so the result is unknown"}
		c.Fix = "run mica doctor again when the host is less busy"
		if strings.HasPrefix(c.Name, "libvirt ") || c.Name == "confinement" {
			c.Detail += ": after it starts, libvirt can take minutes to respond while it probes QEMU"
			c.Fix = "run mica doctor again once `virsh -c qemu:///system version` responds; if that command hangs, restart libvirtd"
		}
	}
	c.Fixable = c.apply != nil
	return c
}

// server explains why most checks are skipped on a server.
func (h *host) server(_ context.Context, cfg Config) Check {
	return Check{Name: "server", Status: Pass, Detail: "the data directory " + cfg.DataDir +
		" belongs to a cluster server, which runs no guests, so the guest checks are skipped"}
}

func (c *Config) setDefaults() {
	if c.Prefix == "" {
		c.Prefix = "mica"
	}
	if c.Accel == "" {
		c.Accel = accel.Auto
	}
	if c.DataDir == "" {
		c.DataDir = "/var/lib/mica"
	}
	if c.RunDir == "" {
		c.RunDir = "/run/mica"
	}
}

// Worst returns the most severe status among the checks.
func Worst(checks []Check) Status {
	worst := Pass
	for _, c := range checks {
		if c.Status == Fail || (c.Status == Warn && worst == Pass) {
			worst = c.Status
		}
	}
	return worst
}
