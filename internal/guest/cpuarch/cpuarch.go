// Package cpuarch names the CPU architectures that Mica runs on, and translates EC2's names into those of QEMU and Debian.
package cpuarch

import (
	"fmt"
	"runtime"
)

// Arch is a CPU architecture as EC2 names it. The methods treat the empty value as X86.
type Arch string

// The architectures of hosts and guests.
const (
	X86   Arch = "x86_64"
	ARM64 Arch = "arm64"
)

// Native returns the architecture of this machine.
func Native() Arch {
	if runtime.GOARCH == "arm64" {
		return ARM64
	}
	return X86
}

// Parse accepts EC2's names, and the names that Debian and uname use.
func Parse(name string) (Arch, error) {
	switch name {
	case "x86_64", "amd64":
		return X86, nil
	case "arm64", "aarch64":
		return ARM64, nil
	}
	return "", fmt.Errorf("unknown architecture %q: expected x86_64 or arm64", name)
}

// IsNative reports whether this machine can run guests of the architecture without emulation.
func (a Arch) IsNative() bool { return a.QEMU() == Native().QEMU() }

// QEMU returns the name that QEMU, libvirt and uname use.
func (a Arch) QEMU() string { return a.choose("x86_64", "aarch64") }

// Debian returns the name that Debian and Go use.
func (a Arch) Debian() string { return a.choose("amd64", "arm64") }

// Emulator returns the usual name of the QEMU program.
func (a Arch) Emulator() string { return "qemu-system-" + a.QEMU() }

// Machine returns QEMU's alias for the newest version of the machine type that guests get.
func (a Arch) Machine() string { return a.choose("q35", "virt") }

// MachinePrefix returns how the names of the versions of Machine begin.
func (a Arch) MachinePrefix() string { return a.choose("pc-q35-", "virt-") }

// EmulatorPackage returns the Debian package that contains Emulator.
func (a Arch) EmulatorPackage() string { return a.choose("qemu-system-x86", "qemu-system-arm") }

// FirmwarePackages returns the packages that contain UEFI firmware for guests.
func (a Arch) FirmwarePackages() (debian, fedora string) {
	return a.choose("ovmf", "qemu-efi-aarch64"), a.choose("edk2-ovmf", "edk2-aarch64")
}

func (a Arch) choose(x86, arm64 string) string {
	if a == ARM64 {
		return arm64
	}
	return x86
}
