package hypervisor

import (
	"context"
	"errors"
	"strings"
)

// CPUModel is a virtual CPU that is the same on every host that can run it.
type CPUModel struct {
	Name     string   // one of Processor.Models; empty passes the host's processor through
	Features []string // in addition to those of the named model
}

// Processor describes the virtual CPUs that a host can give to guests, in libvirt's names.
type Processor struct {
	Vendor   string
	Models   []string // named 64-bit models, the best one first
	Features []string // the features that do not block a migration, sorted, without NestedFeatures
	// NestedFeatures are the features that only nested virtualization needs, sorted.
	NestedFeatures []string
}

// CPUModeler is a hypervisor that can give guests a CPUModel.
type CPUModeler interface {
	// Processor returns what this host can run. The result is zero on an architecture without CPU models.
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
