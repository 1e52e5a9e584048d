package doctor

import (
	"context"
	"fmt"
	"os"
	"strings"

	"github.com/micacloud/mica/hostagent/host/hostdev"
)

// hostDevices lists the devices that can be passed through to guests. Most hosts pass none through, so it does not warn
// of a missing IOMMU. It does warn of settings that weaken the IOMMU's isolation.
func (h *host) hostDevices(context.Context, Config) Check {
	c := Check{Name: "host devices", Status: Pass}
	all, err := hostdev.Linux{Root: h.root}.List()
	if err != nil {
		c.Detail = "guests can get no devices of this host: " + err.Error()
		return c
	}
	c.Detail = h.iommu() + "; " + describeDevices(all)
	var weak, fixes []string
	if strings.Contains(h.read("/proc/cmdline"), "pcie_acs_override=") {
		weak = append(weak, "pcie_acs_override separates IOMMU groups that the hardware does not isolate")
		fixes = append(fixes, "remove pcie_acs_override from the kernel's command line")
	}
	if h.read("/sys/module/vfio_iommu_type1/parameters/allow_unsafe_interrupts") == "Y" {
		weak = append(weak, "allow_unsafe_interrupts lets a device send any interrupt to the host")
		fixes = append(fixes, "remove the option allow_unsafe_interrupts of vfio_iommu_type1")
	}
	if len(weak) > 0 {
		c.Status = Warn
		c.Detail = "a guest with a PCI device can attack the host: " + strings.Join(weak, ", and ") + "; " + c.Detail
		c.Fix = strings.Join(fixes, "; ") + "; or give PCI devices only to accounts that you trust"
	}
	return c
}

func (h *host) iommu() string {
	groups, _ := os.ReadDir(h.path("/sys/kernel/iommu_groups")) // a kernel without IOMMU support has no such directory
	if len(groups) == 0 {
		return "the IOMMU is off, so guests can get no PCI devices (enable VT-d or AMD-Vi in the firmware, and on Intel boot with intel_iommu=on)"
	}
	// On x86, the names of interrupt chips start with IR- if interrupts are remapped.
	if chips := h.read("/proc/interrupts"); strings.Contains(chips, "IO-APIC") && !strings.Contains(chips, " IR-") {
		return "the IOMMU is on, but VFIO also needs interrupt remapping (enable it or x2APIC in the firmware)"
	}
	return "the IOMMU is on"
}

// describeDevices counts the devices, and names each GPU with its IOMMU group, because operators look for those.
func describeDevices(all []hostdev.Device) string {
	free := map[string]int{}
	refused, gpus := 0, ""
	for _, r := range hostdev.Reports(all) {
		if r.Refusal == "" {
			free[r.Kind]++
		} else {
			refused++
		}
		if r.Gpu && r.Kind == hostdev.PCI && !r.VirtualFunction {
			gpus += fmt.Sprintf("; %s is the group %s", r.Description, strings.Join(r.Members, " "))
			if r.Refusal != "" {
				gpus += " (" + r.Refusal + ")"
			}
		}
	}
	return fmt.Sprintf("%d PCI, %d mediated, %d USB and %d disk devices can be offered, and %d cannot (see `mica host device ls`)%s",
		free[hostdev.PCI], free[hostdev.MDev], free[hostdev.USB], free[hostdev.Disk], refused, gpus)
}
