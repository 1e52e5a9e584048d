package doctor

import (
	"maps"
	"strings"
	"testing"
)

func TestHostDevices(t *testing.T) {
	const gpu = "sys/bus/pci/devices/0000:01:00.0/"
	const group, remapped = "sys/kernel/iommu_groups/0/type", "  4:  1031 IR-IO-APIC   4-edge      ttyS0"
	for _, c := range []struct {
		name   string
		files  map[string]string
		want   Status
		detail string
	}{
		{"no IOMMU", nil, Pass, "the IOMMU is off"},
		{"an IOMMU", map[string]string{group: "", "proc/interrupts": remapped}, Pass, "the IOMMU is on; 0 PCI"},
		{"no remapping", map[string]string{group: "", "proc/interrupts": strings.Replace(remapped, "IR-", "", 1)}, Pass, "needs interrupt remapping"},
		{"a GPU", map[string]string{gpu + "class": "0x030000", gpu + "vendor": "0x10de", gpu + "device": "0x2504"}, Pass,
			"Display controller 10de:2504 is the group 0000:01:00.0 (it is in no IOMMU group"},
		{"the ACS override", map[string]string{"proc/cmdline": "ro pcie_acs_override=downstream"}, Warn, "pcie_acs_override"},
		{"unsafe interrupts", map[string]string{"sys/module/vfio_iommu_type1/parameters/allow_unsafe_interrupts": "Y\n"}, Warn, "any interrupt"},
	} {
		files := map[string]string{"proc/self/mountinfo": ""}
		maps.Copy(files, c.files)
		got := sick(t, files, nil).hostDevices(t.Context(), Config{})
		if got.Status != c.want || !strings.Contains(got.Detail, c.detail) {
			t.Errorf("%s: got %s %q, want %s with %q", c.name, got.Status, got.Detail, c.want, c.detail)
		}
	}
}
