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

// smallDescriptor returns a descriptor with one disk. hardware is added to its VirtualHardwareSection.
func smallDescriptor(name, hardware string) string {
	return `<Envelope><References><File id="f" href="a.vmdk"/></References><DiskSection><Disk diskId="d" fileRef="f"/></DiskSection>
		<VirtualSystem id="` + name + `"><VirtualHardwareSection>` + hardware + `</VirtualHardwareSection></VirtualSystem></Envelope>`
}

func TestBooleansOfADescriptor(t *testing.T) {
	secureBoot := func(word string) string {
		return smallDescriptor("web", `<Config key="firmware" value="efi"/><ExtraConfig key="uefi.secureBoot.enabled" value="`+word+`"/>`)
	}
	for word, want := range map[string]bool{"TRUE": true, " 1 ": true, "yes": true, "false": false, "0": false, "": false} {
		d, err := parseDescriptor(strings.NewReader(secureBoot(word)))
		require.NoError(t, err)
		if d.SecureBoot != want {
			t.Errorf("%q: SecureBoot is %v", word, d.SecureBoot)
		}
	}

	before := func(tag, element string) string {
		return strings.Replace(smallDescriptor("web", ""), tag, element+tag, 1)
	}
	for setting, text := range map[string]string{
		"uefi.secureBoot.enabled": secureBoot("ture"),
		"Adapter":                 before("</VirtualSystem>", `<Machine><Hardware><Network><Adapter enabled="ture"/></Network></Hardware></Machine>`),
		"Configuration":           before("</Envelope>", `<DeploymentOptionSection><Configuration id="a" default="ture"/></DeploymentOptionSection>`),
	} {
		_, err := parseDescriptor(strings.NewReader(text))
		if err == nil || !strings.Contains(err.Error(), setting+` is "ture"`) {
			t.Errorf("%s: got %v", setting, err)
		}
	}
}

func TestEncodingsOfADescriptor(t *testing.T) {
	latin1 := smallDescriptor("B\xfcro", "")
	utf16 := []byte{0xff, 0xfe}
	for _, b := range []byte(latin1) {
		utf16 = append(utf16, b, 0)
	}

	for encoding, text := range map[string]string{
		"ISO-8859-1":                     `<?xml version="1.0" encoding="ISO-8859-1"?>` + latin1,
		"UTF-8 with another declaration": `<?xml version="1.0" encoding="windows-1252"?>` + smallDescriptor("Büro", ""),
		"UTF-16":                         string(utf16),
	} {
		d, err := parseDescriptor(strings.NewReader(text))
		require.NoError(t, err)
		if got := d.machine().Name; got != "Büro" {
			t.Errorf("%s: the name is %q", encoding, got)
		}
	}

	_, err := parseDescriptor(strings.NewReader(smallDescriptor("a", "") + smallDescriptor("b", "")))
	if err == nil || !strings.Contains(err.Error(), "a second XML document") {
		t.Errorf("two documents: got %v", err)
	}
}
