package imagestore

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
)

// FuzzDescriptions covers what an import reads besides the disk's format: an OVF descriptor, and the boot records.
func FuzzDescriptions(f *testing.F) {
	const ovf = `<Envelope><References><File id="f" href="a.vmdk"/></References><DiskSection><Disk diskId="d" fileRef="f" capacity="1"
		capacityAllocationUnits="byte * 2^30"/></DiskSection><VirtualSystem id="a"><VirtualHardwareSection><Item><InstanceID>1</InstanceID>
		<ResourceType>17</ResourceType><Parent>2</Parent><HostResource>ovf:/disk/d</HostResource></Item></VirtualHardwareSection>
		</VirtualSystem></Envelope>`
	zeros := func(n int) string { return strings.Repeat("\x00", n) }
	partitioned := zeros(450) + "\xee" + zeros(59) + "\x55\xaaEFI PART" + zeros(64) + "\x02" + zeros(7) + "\x01\x00\x00\x00\x80" + zeros(600)
	boundedtest.Fuzz(f, func(_ *testing.T, text string) {
		_, _ = parseDescriptor(strings.NewReader(text))
		bootMode([]byte(text))
		isoBootMode(strings.NewReader(zeros(17*2048) + text))
	}, ovf, partitioned, "\x00CD001\x01EL TORITO SPECIFICATION"+zeros(41)+"\x11"+zeros(200))
}
