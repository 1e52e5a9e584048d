package libvirt

import (
	"testing"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/internal/test/require"
)

// Earlier releases gave virtio interfaces an MTU, and libvirt refuses a migration that changes it.
func TestMigratingInterfaceKeepsItsMTU(t *testing.T) {
	spec := goldenSpecs()["tcg"]
	theirs := parsedDomain(t, spec)
	if mtu := theirs.Devices.Interfaces[0].MTU; mtu != nil {
		t.Fatalf("a new guest cannot raise its MTU above %d", mtu.Size)
	}

	theirs.Devices.Interfaces[0].MTU = &libvirtxml.DomainInterfaceMTU{Size: 1450}
	moved, err := inheritHardware("mica", theirs, spec)
	require.NoError(t, err)

	if mtu := moved.Devices.Interfaces[0].MTU; mtu == nil || mtu.Size != 1450 {
		t.Errorf("the interface arrives with the MTU %v, want 1450", mtu)
	}
}
