package libvirt

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

func TestAGuestSeesAmazonsFirmware(t *testing.T) {
	testkit.Long(t, testkit.GroupHardware)
	r := newRig(t, Options{})
	s := r.spec(1)
	s.AmazonFirmware = true
	require.NoError(t, r.Start(t.Context(), s))
	require.NoError(t, r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume))
	r.ready(t, s)

	r.shell(t, s, "DMI=/sys/firmware/dmi/tables/DMI; cd /sys/class/dmi/id")
	r.shell(t, s, "PS1=") // a line that wraps has another echo
	for command, want := range map[string]string{
		"echo $(cat *_vendor)": strings.TrimSpace(strings.Repeat("Amazon EC2 ", 4)),
		"echo $(head -c 3 product_uuid) $(cat board_asset_tag)": "ec2 " + s.Instance,

		// The firmware's table is the first. Bit 4 of its byte 19 means "virtual machine".
		"echo vm $(($(od -An -tu1 -j19 -N1 $DMI) & 16))": "vm 16",
	} {
		r.shell(t, s, command)
		testkit.Wait(t, time.Minute, want, func() bool { return strings.Contains(r.log(t), "\n"+want) })
	}
}
