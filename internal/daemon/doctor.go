package daemon

import (
	"context"
	"net/netip"
	"path/filepath"

	"github.com/micacloud/mica/hostagent/host/doctor"
)

// serverAlone reports whether this machine's data folder is that of `mica server`.
func (c *Config) serverAlone() bool {
	return exists(filepath.Join(c.DataDir, "server-id")) && !exists(filepath.Join(c.agentDir(), hostIDFile))
}

func doctorConfig(cfg *Config) doctor.Config {
	return doctor.Config{
		DataDir: cfg.DataDir, RunDir: cfg.RunDir, Prefix: cfg.NamePrefix, QEMU: cfg.Emulator, Accel: cfg.accelMode(),
		Arch: cfg.guestArch(), Cores: cfg.GuestCores,
		AccelCache: filepath.Join(cfg.DataDir, "agent", "accel"), Listen: []string{cfg.Listen, cfg.ListenHTTP}, PublicPool: cfg.pool, PoolOnLAN: cfg.PoolOnLAN,
		StorageDir: cfg.StorageDir, TunnelPort: cfg.TunnelPort, Server: cfg.serverAlone(), DedicatedCPUs: cfg.DedicatedCPUs,
		BGP: len(cfg.bgp.Peers) > 0, Outside6: cfg.outside6().Way,
		VPCs: []netip.Prefix{netip.MustParsePrefix("172.31.0.0/16")},
	}
}

// HostChecks returns doctor's findings about this machine. The settings must have passed Check.
func HostChecks(ctx context.Context, cfg *Config) []doctor.Check {
	return doctor.Run(ctx, doctorConfig(cfg))
}
