package hypervisor

import (
	"strings"

	"github.com/micacloud/mica/internal/guest/cpuarch"
)

// Nesting says whether a guest can run virtual machines itself. For that, it must see the processor's virtualization
// extensions (AMD's svm or Intel's vmx).
type Nesting int

// The settings of nested virtualization.
const (
	NestingHostDefault Nesting = iota // follow Host.Nested
	NestingOn                         // the guest can run virtual machines
	NestingOff                        // the guest cannot run virtual machines
)

// Host holds the settings that all guests of a host share.
type Host struct {
	// Arch is the architecture of all guests of the host. Empty means x86-64.
	Arch cpuarch.Arch
	// GuestCPUs lists the processors that guests may run on, such as "4-7". Empty means all processors. On a host with
	// fast and slow cores, it names cores of one kind, because a guest cannot move between the kinds.
	GuestCPUs string
	Emulator  string // absolute path of QEMU; empty lets libvirt choose
	// CPU identifies the host's processor by vendor, family, model and stepping, such as "AuthenticAMD 25-1-1". It is
	// empty if guests are emulated in software (TCG), because they then do not see that processor.
	CPU string
	// Nested lets guests with NestingHostDefault run virtual machines.
	Nested bool
	// MemorySharing lets the kernel merge identical pages of different guests.
	MemorySharing bool
	// Owner is this installation of Mica. It is recorded in every guest's definition.
	Owner Owner
}

// Owner identifies the installation of Mica that runs a guest. The guest's name cannot tell that, because two
// installations on one machine may name their guests alike.
type Owner struct {
	HostID  string // the host's ID in that installation
	DataDir string // the absolute path of the installation's data directory
}

// AMD reports whether the host's processor is made by AMD or by Hygon. Hygon's processors describe their cores and
// threads as AMD's do.
func (h Host) AMD() bool {
	return strings.HasPrefix(h.CPU, "AuthenticAMD") || strings.HasPrefix(h.CPU, "HygonGenuine")
}

// HostSettingsProvider is a hypervisor that has settings for its host.
type HostSettingsProvider interface {
	// Host returns the settings. They do not change while the process runs.
	Host() Host
}

// ARM64 reports whether the guest is an arm64 machine. Such a guest always has UEFI.
func (s Spec) ARM64() bool { return s.Host.Arch == cpuarch.ARM64 }

// Nests reports whether the guest sees the processor's virtualization extensions.
func (s Spec) Nests() bool {
	return s.Nesting == NestingOn || (s.Nesting == NestingHostDefault && s.Host.Nested)
}
