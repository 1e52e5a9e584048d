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
	NestingOn
	NestingOff
)

// Host holds the settings that all guests of a host share.
type Host struct {
	// Arch is the architecture of all guests of the host. Empty means x86-64.
	Arch cpuarch.Arch
	// GuestCPUs lists the processors that guests may run on, such as "4-7". It is set on a board with several kinds of cores,
	// and names cores of one kind. Empty means all processors.
	GuestCPUs string
	Emulator  string // absolute path of QEMU; empty lets libvirt choose
	// CPU identifies the host's processor, such as "AuthenticAMD 25-1-1". It is empty under TCG, where guests do not
	// see that processor.
	CPU string
	// Nested gives nested virtualization to guests that do not specify it.
	Nested bool
	// MemorySharing lets the kernel merge identical pages of different guests.
	MemorySharing bool
	// Owner is recorded in every guest's definition.
	Owner Owner
}

// Owner identifies the installation of Mica that runs a guest. Two clouds on one machine can have the same name prefix.
type Owner struct {
	HostID  string
	DataDir string // absolute
}

// AMD reports whether the processor is AMD's, or Hygon's, which reports its cores and threads in the same way.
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
