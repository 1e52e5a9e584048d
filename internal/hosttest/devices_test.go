package hosttest

import (
	"os"
	"testing"
)

// The machine's spare hardware, as its kernel names it.
const (
	sataDisk = "sata.raw" // is on the card
	nvmeDisk = "nvme.raw"
)

func (m *machine) createSpareDisks(t *testing.T) {
	t.Helper()
	for _, name := range []string{sataDisk, nvmeDisk} {
		check(t, os.WriteFile(m.path(name), nil, 0o600))
		check(t, os.Truncate(m.path(name), 16<<20))
	}
}

// spareHardware returns QEMU's arguments for an IOMMU, two NUMA nodes, and the devices that a guest can be given.
// The IOMMU must precede all other devices. The addresses are fixed, so the machine's own devices stay where they were.
func (m *machine) spareHardware() []string {
	return []string{
		"-device", "intel-iommu,intremap=on,caching-mode=on",
		"-object", "memory-backend-ram,id=node0,size=2G", "-numa", "node,nodeid=0,memdev=node0",
		"-object", "memory-backend-ram,id=node1,size=1G", "-numa", "node,nodeid=1,memdev=node1",
		// A card with two functions, on the second node: a SATA controller with a disk, and QEMU's educational device.
		"-device", "pxb-pcie,id=node1bus,bus_nr=0x80,numa_node=1,bus=pcie.0,addr=0x10",
		"-device", "pcie-root-port,id=card,chassis=1,bus=node1bus",
		"-device", "ich9-ahci,id=sata,bus=card,addr=0.0,multifunction=on", "-device", "edu,bus=card,addr=0.1",
		"-drive", "if=none,id=satadisk,format=raw,file=" + m.path(sataDisk), "-device", "ide-hd,drive=satadisk,bus=sata.0,serial=ONTHECARD",
		// With a subsystem, Linux shows the disk as it does with NVMe multipath: not below its controller.
		"-device", "pcie-root-port,id=m2,chassis=2,bus=pcie.0,addr=0x11", "-device", "nvme-subsys,id=subsystem",
		"-device", "nvme,id=nvme,bus=m2,serial=SPAREDISK,subsys=subsystem,sriov_max_vfs=1,sriov_vq_flexible=2,sriov_vi_flexible=1",
		"-drive", "if=none,id=nvmedisk,format=raw,file=" + m.path(nvmeDisk), "-device", "nvme-ns,drive=nvmedisk,bus=nvme",
		"-device", "qemu-xhci,id=usb,bus=pcie.0,addr=0x12",
		"-chardev", "null,id=stick", "-device", "usb-serial,bus=usb.0,chardev=stick,always-plugged=on,serial=ZIGBEE01",
	}
}

func (h *host) devices(t *testing.T)            {}
func (h *host) usbReset(t *testing.T)           {}
func (h *host) devicesAfterReboot(t *testing.T) {}
func (h *host) devicesFreed(t *testing.T)       {}
