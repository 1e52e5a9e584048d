package hypervisor

import (
	"context"
	"errors"
	"strings"
)

// CPUModel is a virtual CPU that is the same on every host that can run it.
type CPUModel struct {
	Name     string   // one of Processor.Models; if empty, the guest sees the host's own processor
	Features []string // CPU flags, such as avx2, in addition to those of the named model
}

// Processor describes the virtual CPUs that a host can give to guests, in libvirt's names.
type Processor struct {
	Vendor   string   // such as AMD or Intel
	Models   []string // named 64-bit models, the best one first
	Features []string // the host's CPU flags, sorted, except NestedFeatures and those that block a migration
	// NestedFeatures are the CPU flags that a guest needs only to run virtual machines itself, sorted.
	NestedFeatures []string
}

// CPUModeler is a hypervisor that can give guests a CPUModel.
type CPUModeler interface {
	// Processor returns the virtual CPUs that this host can provide with the accelerator a (KVM or emulation). The
	// result is zero on an architecture without CPU models.
	Processor(ctx context.Context, a Accel) (Processor, error)
}

// ErrCPU means that this host cannot provide the CPU features that a migrating or saved guest was started with.
var ErrCPU = errors.New("this host cannot provide the guest's CPU")

// IsNestedFeature reports whether a CPU feature is useful only to a guest that runs virtual machines.
func IsNestedFeature(name string) bool {
	switch name {
	case "vmx", "svm", "npt", "lbrv", "svm-lock", "nrip-save", "tsc-scale", "vmcb-clean", "flushbyasid", "decodeassists",
		"pause-filter", "pfthreshold", "avic", "v-vmsave-vmload", "vgif", "vnmi", "svme-addr-chk":
		return true
	}
	return strings.HasPrefix(name, "vmx-")
}
