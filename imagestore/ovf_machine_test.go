package imagestore

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
)

func TestMachineOfADescriptor(t *testing.T) {
	const form = `<Envelope><References><File id="f" href="a.vmdk"/></References>
		<DiskSection><Disk diskId="d" fileRef="f" capacity="2" capacityAllocationUnits="byte * 2^30"/></DiskSection>
		<VirtualSystem id="web"><VirtualHardwareSection>
		<Item><ResourceType>3</ResourceType><VirtualQuantity>3</VirtualQuantity></Item>
		<Item><ResourceType>4</ResourceType><VirtualQuantity>1536</VirtualQuantity><AllocationUnits>%s</AllocationUnits></Item>
		%s</VirtualHardwareSection>%s</VirtualSystem></Envelope>`
	const port = `<ResourceType>10</ResourceType><ResourceSubType>E1000</ResourceSubType><Connection>lan</Connection>`
	for name, text := range map[string]string{
		"VMware": fmt.Sprintf(form, "byte * 2^20", "<Item>"+port+"<Address>08:00:27:00:00:0a</Address></Item>", ""),
		"VirtualBox": fmt.Sprintf(form, "MegaBytes", "<EthernetPortItem>"+port+"</EthernetPortItem>", `<Machine><Hardware><Network>
			<Adapter MACAddress="080027000001"/><Adapter enabled="true" MACAddress="08002700000A"/></Network></Hardware></Machine>`),
	} {
		d, err := parseDescriptor(strings.NewReader(text))
		require.NoError(t, err)
		m := d.machine()
		got := fmt.Sprintln(m.Name, m.Size().Name(), m.Disks[0].Bytes>>30, m.Interfaces)
		if got != "web custom.3cpu-1536mib 2 [{08:00:27:00:00:0a e1000 lan}]\n" {
			t.Errorf("%s: %s", name, got)
		}
	}
}
