package hosttest

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/internal/test/guestimg"
	"github.com/micacloud/mica/internal/test/harness"
)

// The files of the spare disks, in the machine's directory.
const (
	sataDisk = "sata.raw" // is on the card
	nvmeDisk = "nvme.raw"
)

// The machine's hardware, as Mica names it.
const (
	card           = "0000:81:00.0"
	stick          = "0403:6001:ZIGBEE01"
	wholeDisk      = "/dev/disk/by-id/nvme-QEMU_NVMe_Ctrl_SPAREDISK"
	nvmeController = "0000:01:00.0"
	rootController = "0000:00:01.0"
	uplink         = "0000:00:04.0"
)

// instanceTypes is the host's types file.
const instanceTypes = "types: [{name: card.nano, vcpus: 1, memory_mib: 256, devices: {card: 1}}]"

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
		"-device", "intel-iommu,intremap=on,caching-mode=on,aw-bits=39",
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
		// With QEMU 7.2's xHCI, the machine's kernel hung in xhci_alloc_dev when it enumerated the stick again.
		"-device", "piix3-usb-uhci,id=usb,bus=pcie.0,addr=0x12",
		"-chardev", "null,id=stick", "-device", "usb-serial,bus=usb.0,chardev=stick,always-plugged=on,serial=ZIGBEE01",
	}
}

// hostDevices returns what `mica host device ls` shows, by ID.
func (h *host) hostDevices(t *testing.T) map[string]adminapi.DeviceView {
	t.Helper()
	var all []adminapi.DeviceView
	check(t, json.Unmarshal([]byte(h.run(t, "mica host device ls --json")), &all))
	byID := map[string]adminapi.DeviceView{}
	for _, d := range all {
		byID[d.ID] = d
	}
	return byID
}

func (h *host) awaitDevice(t *testing.T, id, state string) {
	t.Helper()
	wait(t, id+" to be "+state, func() bool { return h.hostDevices(t)[id].State == state })
}

// useDeviceInstance makes the helpers for the instance and its guest work on the instance with devices, until the step ends.
func (h *host) useDeviceInstance(t *testing.T) {
	instance, public := h.Instance, h.Public
	h.Instance = h.DeviceInstance
	t.Cleanup(func() { h.Instance, h.Public = instance, public })
}

// deviceInventory checks that Mica refuses what the host uses, and adds the card, the stick and the NVMe disk.
func (h *host) deviceInventory(t *testing.T) {
	h.run(t, "modprobe ahci; mke2fs -q -t ext2 %[1]s; mkdir -p /srv/spare; mount %[1]s /srv/spare", wholeDisk)
	h.awaitDevice(t, wholeDisk, adminapi.DeviceRefused)
	for device, want := range map[string]string{
		"--pci " + rootController: "/dev/vda is mounted at /",
		"--pci " + uplink:         "is up",
		"--pci " + nvmeController: "/dev/nvme0n1 is mounted at /srv/spare",
	} {
		if out, err := h.try("mica host device add hosttest --class own " + device); err == nil || !strings.Contains(out, want) {
			t.Errorf("adding %s printed %q (error: %v), want a refusal with %q", device, out, err, want)
		}
	}
	h.run(t, "umount /srv/spare")
	h.awaitDevice(t, wholeDisk, adminapi.DeviceCandidate)

	account := harness.Member(h.ec2(t, "DescribeSecurityGroups"), "ownerId")
	h.run(t, `mica host device add hosttest --class card --pci 81:00
		mica host device add hosttest --class zigbee --usb 0403:6001 --account %[1]s
		mica host device add hosttest --class spare --disk /dev/nvme0n1 --account %[1]s`, account)
	expect(t, "the card's IOMMU group", strings.Join(h.hostDevices(t)[card].Members, " "), "0000:81:00.0 0000:81:00.1")
}

// deviceLaunch launches an instance with the three devices. Its kernel has the drivers for SATA and USB.
func (h *host) deviceLaunch(t *testing.T) {
	image, err := os.ReadFile(guestimg.TinyGeneric(t))
	check(t, err)
	check(t, os.WriteFile(h.path(sharedDir, "generic.qcow2"), image, 0o644))
	ami := h.run(t, "%s; mica image import /mnt/generic.qcow2 --name generic --root-size 1 2> /tmp/import.log || { cat /tmp/import.log; false; }",
		mountShared)
	h.DeviceInstance = h.runInstance(t, ami, "InstanceType", "card.nano", "TagSpecification.1.ResourceType", "instance",
		"TagSpecification.1.Tag.1.Key", "mica:devices", "TagSpecification.1.Tag.1.Value", "zigbee,spare")
	h.useDeviceInstance(t)
	h.awaitState(t, "running")
}

// devices checks that the guest sees its devices, and that its writes reach both disks.
func (h *host) devices(t *testing.T) {
	h.useDeviceInstance(t)
	h.expectDevices(t)

	// The machine's processor has 40 or more address bits, and its IOMMU has 39.
	expect(t, "the guest's physical address bits", h.guest(t, `awk '/^address sizes/ { print $4; exit }' /proc/cpuinfo`), "39")

	// The write to the card's disk needs DMA and interrupts through the IOMMU.
	h.guest(t, "echo on-the-card | dd of=/dev/sda conv=sync,fsync; echo on-the-disk | dd of=/dev/vdb conv=sync,fsync")
	for file, want := range map[string]string{sataDisk: "on-the-card\n", nvmeDisk: "on-the-disk\n"} {
		content, err := os.ReadFile(h.path(file))
		check(t, err)
		expect(t, "the start of "+file, string(content[:len(want)]), want)
	}
}

// cardDrivers returns the host's drivers of the card's two functions.
func (h *host) cardDrivers(t *testing.T) string {
	t.Helper()
	return h.run(t, `for f in /sys/bus/pci/devices/0000:81:00.[01]; do d=$(readlink $f/driver || echo none); echo -n "${d##*/} "; done`)
}

// expectDevices waits for the guest, and checks that it has all three devices.
func (h *host) expectDevices(t *testing.T) {
	t.Helper()
	h.awaitGuest(t)
	h.confinement(t)
	expect(t, "the card's drivers on the host", h.cardDrivers(t), "vfio-pci vfio-pci")
	expect(t, "the function number and the IDs of the educational device", h.guest(t,
		`f=$(dirname $(grep -l 0x11e8 /sys/bus/pci/devices/*/device)); echo ${f##*.} $(dd if=$f/config bs=4 count=1 2> /dev/null | od -An -tx4)`),
		"1 11e81234")
	wait(t, "the guest to find the card's disk", func() bool { return h.guest(t, "ls /dev/sda || true") == "/dev/sda" })
	expect(t, "the whole disk's serial number", h.guest(t, "cat /sys/block/vdb/serial"), "SPAREDISK")
	h.awaitStick(t, "")
	for _, id := range []string{card, stick, wholeDisk} {
		d := h.hostDevices(t)[id]
		expect(t, id, d.State+" "+d.Instance, adminapi.DeviceInUse+" "+h.Instance)
	}
}

// awaitStick waits until the guest has enumerated the stick with another number than before, and returns that number.
func (h *host) awaitStick(t *testing.T, before string) (number string) {
	t.Helper()
	wait(t, "the guest to find the USB stick", func() bool {
		number = h.guest(t, "for f in $(grep -l ZIGBEE01 /sys/bus/usb/devices/*/serial); do cat ${f%%/*}/devnum; done 2> /dev/null || true")
		return number != "" && number != before
	})
	return number
}

// usbReset makes the host enumerate the stick again, as it does when a stick resets itself.
func (h *host) usbReset(t *testing.T) {
	h.useDeviceInstance(t)
	h.awaitGuest(t)
	before, pid := h.awaitStick(t, ""), h.qemuPID(t)
	h.run(t, "echo 0 > /sys/bus/usb/devices/usb1/authorized; echo 1 > /sys/bus/usb/devices/usb1/authorized")
	h.awaitStick(t, before)
	expect(t, "the guest's QEMU", h.qemuPID(t), pid)
}

// devicesAfterReboot follows the step reboot. If that step was not selected, it reboots the host itself.
func (h *host) devicesAfterReboot(t *testing.T) {
	rebooted := h.Instance != ""
	h.useDeviceInstance(t)
	if !rebooted {
		out, err := h.try("systemctl reboot") // sshd can stop before it reports the exit status
		t.Logf("systemctl reboot: %q, error: %v", out, err)
		h.awaitPowerOff(t)
		h.start(t)
		h.awaitService(t)
	}
	h.expectDevices(t)
	expect(t, "the disks' contents", h.guest(t, "head -n 1 /dev/sda; head -n 1 /dev/vdb"), "on-the-card\non-the-disk")
}

// devicesFreed checks that the host gets its devices back after a stop, and after QEMU is killed.
func (h *host) devicesFreed(t *testing.T) {
	h.useDeviceInstance(t)
	h.run(t, "modprobe ahci")
	expectFreed := func() {
		t.Helper()
		wait(t, "the instance to stop", func() bool { return h.instance(t).State == "stopped" })
		h.awaitDevice(t, card, adminapi.DeviceNeedsWipe)
		expect(t, "the card's drivers on the host", h.cardDrivers(t), "ahci none")
		expect(t, "the stick", h.hostDevices(t)[stick].State, adminapi.DeviceKept)
	}
	h.ec2(t, "StopInstances", "InstanceId.1", h.Instance)
	expectFreed()
	expect(t, "the stick's driver on the host", h.run(t, "basename $(readlink /sys/bus/usb/devices/1-1:1.0/driver)"), "ftdi_sio")

	h.ec2(t, "ModifyInstanceMaintenanceOptions", "InstanceId", h.Instance, "AutoRecovery", "disabled")
	h.ec2(t, "StartInstances", "InstanceId.1", h.Instance)
	h.awaitState(t, "running")
	expect(t, "the card's drivers on the host", h.cardDrivers(t), "vfio-pci vfio-pci")
	h.run(t, "kill -9 %s", h.qemuPID(t))
	expectFreed()

	h.ec2(t, "TerminateInstances", "InstanceId.1", h.Instance)
	h.awaitDevice(t, stick, adminapi.DeviceFree)
}
