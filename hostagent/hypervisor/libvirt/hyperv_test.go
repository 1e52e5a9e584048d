package libvirt

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
)

func TestEnlightenmentsNeedKVMAndLastForTheBoot(t *testing.T) {
	windows := goldenSpecs()["kvm-windows"]
	emulated, linux := windows, windows
	emulated.Accel, linux.HyperV = hypervisor.TCG, false
	if text := mustXML(t, emulated); strings.Contains(text, "hyperv") {
		t.Errorf("an emulated guest has enlightenments, with which QEMU does not start:\n%s", text)
	}
	for _, c := range []struct{ from, to hypervisor.Spec }{{windows, linux}, {linux, windows}} {
		got, err := destinationXML("mica", mustXML(t, c.from), c.to)
		require.NoError(t, err)
		for _, part := range []string{"<hyperv>", "<stimer", "hypervclock"} {
			if strings.Contains(got, part) != c.from.HyperV {
				t.Errorf("the guest booted with enlightenments: %t, but %s changed in a migration:\n%s", c.from.HyperV, part, got)
			}
		}
	}
}
