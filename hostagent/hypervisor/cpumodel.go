package hypervisor

import (
	"context"
	"errors"
	"strings"
)

// CPUModel is a virtual CPU that is the same on every host that can run it.
type CPUModel struct {
	Name     string   // one of Processor.Models; empty: the host's own processor
	Features []string // in addition to those of the named model
}

// Processor describes the virtual CPUs that a host can give to guests, in libvirt's names.
type Processor struct {
	Vendor   string
	Models   []string // named 64-bit models, the best one first
	Features []string // that a guest can keep through a migration, sorted, without NestedFeatures
	// NestedFeatures are those for which IsNestedFeature is true, sorted.
	NestedFeatures []string
}

// CPUModeler is a hypervisor that can give guests a CPUModel.
type CPUModeler interface {
	// Processor returns what this host can run. The result is zero on an architecture without CPU models.
	Processor(ctx context.Context, a Accel) (Processor, error)
}

// ErrCPU means that this host cannot provide the processor that a migrating or saved guest has seen.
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
