package accel

import (
	"encoding/binary"
	"fmt"

	"github.com/micacloud/mica/hostagent/hypervisor/cores"
	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// probeArch is the architecture of the probe, a tiny guest that is timed to measure KVM's speed. It is the host's
// architecture, because KVM can run no other. Tests change it, and use QEMU's software emulator (TCG).
var probeArch = cpuarch.Native()

// A probeMachine says how to run the probe guest on one architecture.
type probeMachine struct {
	// image returns the probe's machine code, as the file that QEMU boots.
	image func() []byte
	// command returns the command line that boots the image, which is in file.
	command func(qemu string, mode Mode, file string) []string
	// finished reports whether QEMU's exit status and standard output show that the probe ran to its end.
	finished func(status int, output string) bool
}

var probeMachines = map[cpuarch.Arch]probeMachine{
	cpuarch.X86:   {bootSector, x86Command, func(status int, _ string) bool { return status == exitStatus }},
	cpuarch.ARM64: {arm64Image, arm64Command, func(status int, output string) bool { return status == 0 && output == "K" }},
}

// bareQEMU returns the command line of a minimal guest: no default devices, no configuration files, no display, and 32
// MiB of memory. With -no-reboot, QEMU exits if the probe crashes, instead of booting it again.
func bareQEMU(qemu string, mode Mode, more ...string) []string {
	return append([]string{qemu, "-nodefaults", "-no-user-config", "-display", "none", "-no-reboot", "-m", "32", "-accel", string(mode)}, more...)
}

// x86Command returns the command line that boots the probe from an IDE disk. The probe makes QEMU exit by writing to
// the I/O port of the isa-debug-exit device.
func x86Command(qemu string, mode Mode, file string) []string {
	return bareQEMU(qemu, mode, "-M", "pc",
		"-device", fmt.Sprintf("isa-debug-exit,iobase=%#x,iosize=1", exitPort), "-drive", "if=ide,format=raw,file="+file)
}

// arm64Command returns the command line that boots the probe as a kernel, with its serial port on standard output.
func arm64Command(qemu string, mode Mode, file string) []string {
	// Under KVM, "max" selects the host's model of both the processor and the interrupt controller (GIC).
	command := bareQEMU(qemu, mode, "-M", "virt,gic-version=max", "-cpu", "max", "-serial", "stdio", "-kernel", file)

	// On a host with fast and slow cores, a guest can hang if its threads move from one kind of core to the other.
	if kinds := cores.Kinds(""); len(kinds) > 1 {
		return append([]string{"taskset", "--cpu-list", cores.Choose(kinds, cores.Auto).List()}, command...)
	}
	return command
}

// arm64Code is the probe for arm64, which QEMU loads as a kernel. It counts down, prints K on the serial port (a
// PL011), and powers off through the firmware interface PSCI. The count is smaller than on x86-64 because the probe
// runs with the memory management unit off, and a core may then not cache instructions.
var arm64Code = []uint32{
	0x52a00200, // movz w0, #0x10, lsl #16     ; about one million
	0x71000400, // subs w0, w0, #1
	0x54ffffe1, // b.ne .-4
	0xd2a12001, // movz x1, #0x900, lsl #16    ; the data register of the PL011
	0x52800962, // movz w2, #'K'
	0xb9000022, // str  w2, [x1]
	0x52b08000, // movz w0, #0x8400, lsl #16
	0x72800100, // movk w0, #8                 ; PSCI's SYSTEM_OFF
	0xd4000002, // hvc  #0
	0x14000000, // b    .
}

// arm64Image returns arm64Code as the bytes of a kernel file.
func arm64Image() (image []byte) {
	for _, instruction := range arm64Code {
		image = binary.LittleEndian.AppendUint32(image, instruction)
	}
	return image
}
