package doctor

import (
	"context"
	"slices"

	"github.com/micacloud/mica/hostagent/host/firmware"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// uefi looks for what starts guests of images that want UEFI.
func (h *host) uefi(_ context.Context, cfg Config) Check {
	c := Check{Name: "uefi", Status: Pass, Detail: "guests can boot with UEFI"}
	if !slices.Contains((firmware.Host{Root: h.root, Arch: cfg.arch()}).Kinds(), firmware.UEFI) {
		c.Status, c.Detail = Warn, "UEFI firmware for guests is not installed: images that require UEFI can only be launched on other hosts"
		if cfg.arch() == cpuarch.ARM64 {
			c.Status, c.Detail = Fail, "UEFI firmware for guests is not installed, so no guest can boot: arm64 has no BIOS"
		}
		debian, fedora := cfg.arch().FirmwarePackages()
		c.Fix = "apt-get install " + debian + " (on Fedora, dnf install " + fedora + ")"
	}
	return c
}
