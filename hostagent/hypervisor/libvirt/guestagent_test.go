package libvirt

import (
	"slices"
	"testing"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/internal/test/require"
)

func serialController(t *testing.T, d *libvirtxml.Domain) *libvirtxml.DomainController {
	at := slices.IndexFunc(d.Devices.Controllers, func(c libvirtxml.DomainController) bool { return c.Type == "virtio-serial" })
	if at < 0 {
		t.Fatal("the guest has no virtio-serial controller")
	}
	return &d.Devices.Controllers[at]
}

// A guest sees the number of ports, so one that an earlier release has started keeps QEMU's default when it migrates.
func TestGuestKeepsItsSerialPorts(t *testing.T) {
	spec := goldenSpecs()["arm64-tcg"]
	spec.GuestAgent = true
	running := parsedDomain(t, spec)
	controller := serialController(t, running)
	if ports := *controller.VirtIOSerial.Ports; ports != 2 {
		t.Errorf("a new guest has %d ports", ports)
	}

	controller.VirtIOSerial = nil
	arrived, err := inheritHardware("mica", running, spec)
	require.NoError(t, err)
	if settings := serialController(t, arrived).VirtIOSerial; settings != nil && settings.Ports != nil {
		t.Errorf("the migrated guest has %d ports", *settings.Ports)
	}
}
