package boot

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/proto/agentpb"
)

// PlatformWindows is the value of agentpb.Boot.Platform for a Windows guest. It must equal the control plane's constant
// of the same name.
const PlatformWindows = "windows"

// nestingModes converts the control plane's setting for nested virtualization (a guest that runs its own virtual
// machines) to the hypervisor's.
var nestingModes = map[agentpb.Hardware_Nested]hypervisor.Nesting{
	agentpb.Hardware_ENABLED:  hypervisor.NestingOn,
	agentpb.Hardware_DISABLED: hypervisor.NestingOff,
}

// WithHardware returns spec with the processor, the disk I/O threads and the peripherals that h asks for. h may be nil.
func WithHardware(spec hypervisor.Spec, h *agentpb.Hardware) hypervisor.Spec {
	spec.Threads, spec.Nesting, spec.IOThreads = int(h.GetThreads()), nestingModes[h.GetNested()], int(h.GetIoThreads())
	p := h.GetPeripherals()
	spec.Peripherals = hypervisor.Peripherals{
		Tablet: p.GetTablet(), Compatible: p.GetCompatible(), CDDrives: p.GetCdDrives(), BootCD: p.GetBootCd(),
		SCSI: p.GetScsi(), Watchdog: p.GetWatchdog(), NoEC2Identity: p.GetNoEc2Identity(), UUID: p.GetUuid(),
		AmazonFirmware: p.GetAmazonFirmware(),
	}
	spec.CPUModel = hypervisor.CPUModel{Name: h.GetCpuModel().GetName(), Features: h.GetCpuModel().GetFeatures()}
	return spec
}

// HardwareKey returns a fingerprint of the virtual hardware that a guest gets on this host. A guest can start from the
// saved memory of a pre-booted guest only if their keys are equal, because a running operating system cannot cope with
// a change of hardware.
func HardwareKey(hv hypervisor.Hypervisor, accel hypervisor.Accel, h *agentpb.Hardware) string {
	spec := WithHardware(hypervisor.Spec{}, h)
	if c, ok := hv.(hypervisor.HostSettingsProvider); ok {
		spec.Host = c.Host()
	}
	if m := spec.CPUModel; m.Name != "" {
		spec.Host.CPU = m.Name + " " + strings.Join(m.Features, " ")
	}
	return fmt.Sprintf("accel=%s cpu=%q cores=%d threads=%d nested=%t iothreads=%d\n",
		accel, spec.Host.CPU, h.GetCores(), spec.Threads, spec.Nests(), spec.IOThreads)
}

// HardwareFeatures returns the feature names with which this host tells the control plane what it supports: always
// configurable guest hardware, and nested virtualization if its guests can run their own virtual machines. The names
// must equal the control plane's model.FeatureHardware and model.FeatureNested.
func HardwareFeatures(accel hypervisor.Accel) []string { return hardwareFeatures("/sys/module", accel) }

// hardwareFeatures is HardwareFeatures with the kernel's directory of modules as a parameter, for tests.
func hardwareFeatures(modules string, accel hypervisor.Accel) []string {
	nests := accel != hypervisor.KVM // without KVM, QEMU emulates the CPU in software, including its virtualization instructions
	for _, module := range []string{"kvm_intel", "kvm_amd"} {
		b, _ := os.ReadFile(filepath.Join(modules, module, "parameters", "nested")) // at most one of them is loaded
		value := strings.TrimSpace(string(b))
		nests = nests || value == "Y" || value == "1" // Intel's parameter is a boolean, AMD's an integer
	}
	if nests {
		return []string{"guest-hardware", "nested-virtualization"}
	}
	return []string{"guest-hardware"}
}
