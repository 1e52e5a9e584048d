package doctor

import (
	"context"
	"slices"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor/accel"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// peripherals checks that QEMU was built with the devices for CD drives, compatible hardware and the screen's tablet.
func (h *host) peripherals(ctx context.Context, cfg Config) Check {
	c := Check{Name: "guest devices", Status: Pass, Detail: "QEMU has CD drives, SATA, e1000e and a USB tablet"}
	devices := []string{"qemu-xhci", "usb-tablet", "ich9-ahci", "ide-hd", "ide-cd", "e1000e"}
	if cfg.arch() == cpuarch.ARM64 {
		devices, c.Detail = []string{"qemu-xhci", "usb-tablet", "usb-kbd", "virtio-scsi-pci", "scsi-cd"}, "QEMU has CD drives and a USB tablet"
	}
	out, err := h.run(ctx, accel.Program(cfg.arch(), cfg.QEMU), "-device", "help")
	if err != nil {
		c.Status, c.Detail = Warn, "QEMU cannot list its devices: "+err.Error()
		return c
	}
	if lacks := slices.DeleteFunc(devices, func(name string) bool { return strings.Contains(out, `name "`+name+`"`) }); len(lacks) > 0 {
		c.Status, c.Detail = Warn, "QEMU was built without "+strings.Join(lacks, ", ")+": guests that have these devices cannot start"
		c.Fix = "use a full build of QEMU, such as Debian's package " + cfg.arch().EmulatorPackage()
	}
	return c
}
