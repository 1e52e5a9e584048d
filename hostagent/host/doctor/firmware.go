package doctor

import (
	"context"
	"slices"

	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// uefi checks that the host has firmware for images that boot with UEFI.
func (h *host) uefi(_ context.Context, cfg Config) Check {
	c := Check{Name: "uefi", Status: Pass, Detail: "guests can boot with UEFI"}
	installed := firmware.Host{Root: h.root, Arch: cfg.arch()}
	if secure := installed.Builds(true); len(secure) > 0 {
		if _, added := secure[0].Defaults(); added {
			c.Detail += "; for Secure Boot, Mica adds Microsoft's CAs of 2023 to the keys of new instances"
		}
	}

	if !slices.Contains(installed.Kinds(), firmware.UEFI) {
		c.Status, c.Detail = Warn, "UEFI firmware for guests is not installed: images that require UEFI can only be launched on other hosts"
		if cfg.arch() == cpuarch.ARM64 {
			c.Status, c.Detail = Fail, "UEFI firmware for guests is not installed, so no guest can boot: arm64 has no BIOS"
		}
		c.suggest(h.install(firmwarePackages(cfg.arch())))
	}
	return c
}
