package libvirt

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
)

const testStick = "10c4:ea60:ZIGBEE01"

func specWithHostDevices() hypervisor.Spec {
	spec := goldenSpecs()["tcg"]
	spec.Accel, spec.MaxNICs = hypervisor.KVM, 2
	spec.UEFI = &hypervisor.UEFI{Code: "/usr/share/OVMF/OVMF_CODE_4M.fd", Variables: "/var/lib/mica/volumes/vol-0aaaaaaaaaaaaaaaa.vars"}
	spec.HostDevices = []hypervisor.HostDevice{
		{ID: "0000:41:00.0", PCI: []string{"0000:41:00.0", "0000:41:00.1", "0000:42:0a.3"}, MMIOMiB: 65536 + 48},
		{ID: "4b20d080-1b54-4048-85b3-a6a62d165c01", MDev: "4b20d080-1b54-4048-85b3-a6a62d165c01"},
		{ID: testStick, USB: hypervisor.USBAddress{Bus: 3, Device: 17, Connection: 40213}},
		{ID: "/dev/disk/by-id/ata-A&B", Disk: "/dev/disk/by-id/ata-A&B", Serial: "WD-1", LogicalBlock: 512, PhysicalBlock: 4096},
	}
	return spec
}

func domainOf(t *testing.T, spec hypervisor.Spec) (string, *libvirtxml.Domain) {
	t.Helper()
	text, err := DomainXML("mica", spec)
	require.NoError(t, err)
	var d libvirtxml.Domain
	require.NoError(t, d.Unmarshal(text))
	return text, &d
}

func TestHostDevicesInTheDomain(t *testing.T) {
	got, _ := domainOf(t, specWithHostDevices())
	file := filepath.Join("testdata", "host-devices.xml")
	if os.Getenv("MICA_UPDATE") != "" {
		require.NoError(t, os.WriteFile(file, []byte(got), 0o644))
	}
	want, err := os.ReadFile(file)
	require.NoError(t, err)
	if diff := cmp.Diff(string(want), got); diff != "" {
		t.Errorf("domain XML (-golden +got; run with MICA_UPDATE=1 if it is meant):\n%s", diff)
	}
	if _, err := exec.LookPath("xmllint"); err == nil { // virt-xml-validate needs it
		if out, err := exec.Command("virt-xml-validate", file, "domain").CombinedOutput(); err != nil {
			t.Errorf("virt-xml-validate: %v\n%s", err, out)
		}
	}
}

// Without spare ports, libvirt gives the first ports to the virtio devices. The host's functions must leave those free.
func TestHostFunctionsComeAfterTheOtherDevices(t *testing.T) {
	spec := specWithHostDevices()
	spec.MaxNICs = 0
	_, d := domainOf(t, spec)
	for _, h := range d.Devices.Hostdevs {
		if h.SubsysUSB == nil && int(*h.Address.PCI.Bus) <= usedRootPorts(d.Devices) {
			t.Errorf("a host device is on port %d of the %d that the other devices need", *h.Address.PCI.Bus, usedRootPorts(d.Devices))
		}
	}
}

func TestOnlyVFIOCostsTheBalloon(t *testing.T) {
	spec := specWithHostDevices()
	spec.HostDevices = spec.HostDevices[2:]
	if text, d := domainOf(t, spec); d.Devices.MemBalloon.Model != "virtio" || strings.Contains(text, "X-PciMmio64Mb") {
		t.Errorf("a guest with a USB device and a disk:\n%s", text)
	}
}

func TestHostDevicesAreReadBack(t *testing.T) {
	text, d := domainOf(t, specWithHostDevices())
	meta, err := parseMetadata(d.Metadata.XML)
	if want := "/dev/disk/by-id/ata-A&B 0000:41:00.0 " + testStick + " 4b20d080-1b54-4048-85b3-a6a62d165c01"; err != nil || meta.Devices != want {
		t.Errorf("the metadata lists %q (%v), want %q", meta.Devices, err, want)
	}
	g := hypervisor.Guest{HostDevices: []hypervisor.AssignedDevice{{ID: "0000:41:00.0"}, {ID: testStick}, {ID: "1a86:7523"}}}
	require.NoError(t, readDevices(text, &g))
	want := []hypervisor.AssignedDevice{{ID: "0000:41:00.0"}, {ID: testStick, USB: hypervisor.USBAddress{Bus: 3, Device: 17, Connection: 40213}}, {ID: "1a86:7523"}}
	if diff := cmp.Diff(want, g.HostDevices); diff != "" {
		t.Errorf("the guest's devices (-want +got):\n%s", diff)
	}
}

func TestGuestAddressesFitTheIOMMU(t *testing.T) {
	for _, c := range []struct {
		first, second int
		want          string
	}{
		{0, 0, ""},
		{39, 0, "host-phys-bits=on host-phys-bits-limit=39"},
		{48, 39, "host-phys-bits=on host-phys-bits-limit=39"},
		{48, 57, "host-phys-bits-limit=48"},
	} {
		spec := specWithHostDevices()
		spec.HostDevices[0].MMIOMiB, spec.HostDevices[0].AddressBits, spec.HostDevices[1].AddressBits = 256, c.first, c.second
		text, _ := domainOf(t, spec)
		if got := strings.Join(regexp.MustCompile(`host-phys-bits[\w=-]+`).FindAllString(text, -1), " "); got != c.want {
			t.Errorf("IOMMUs of %d and %d bits: QEMU gets %q, want %q", c.first, c.second, got, c.want)
		}
	}
}
