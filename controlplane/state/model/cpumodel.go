package model

import (
	"fmt"
	"slices"
	"strings"
)

// Words is a list of names that is stored as one string, separated by spaces. A processor has more than a hundred
// features, and a string keeps the rows that hold them comparable and cheap to decode.
type Words string

// WordsOf joins names, in their order.
func WordsOf(names []string) Words { return Words(strings.Join(names, " ")) }

// List returns the names.
func (w Words) List() []string { return strings.Fields(string(w)) }

// Has reports whether the list contains a name.
func (w Words) Has(name string) bool {
	for word := range strings.FieldsSeq(string(w)) {
		if word == name {
			return true
		}
	}
	return false
}

// Without returns the names that none of the other lists contains.
func (w Words) Without(others ...Words) []string {
	if slices.Contains(others, w) {
		return nil
	}
	drop := map[string]bool{}
	for _, other := range others {
		for name := range strings.FieldsSeq(string(other)) {
			drop[name] = true
		}
	}
	return slices.DeleteFunc(w.List(), func(name string) bool { return drop[name] })
}

// X86Levels are the features that the x86-64 psABI adds in the levels 2, 3 and 4, in libvirt's names.
var X86Levels = []Words{
	"cx16 lahf_lm pni popcnt sse4.1 sse4.2 ssse3",
	"abm avx avx2 bmi1 bmi2 f16c fma movbe xsave",
	"avx512bw avx512cd avx512dq avx512f avx512vl",
}

// X86Level returns the x86-64 microarchitecture level, from 1 to 4, of a processor with these features.
func (w Words) X86Level() int {
	level := 1
	for level <= len(X86Levels) && len(X86Levels[level-1].Without(w)) == 0 {
		level++
	}
	return level
}

// NameSome lists the first few names for a message, and counts the rest.
func NameSome(names []string) string {
	const most = 8
	if len(names) <= most {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
}

// Processor describes the virtual CPUs that a host can give to guests, in libvirt's names. It is zero for a host that
// has not reported it.
type Processor struct {
	Vendor   string // Intel, AMD or Hygon
	Models   Words  // the named 64-bit CPU models that the host can run, the best one first
	Features Words  // the features that survive a migration, sorted, without NestedFeatures
	// NestedFeatures are svm or vmx and the features that depend on them, sorted. NestedByDefault is set if guests that
	// do not specify nested virtualization get it.
	NestedFeatures  Words
	NestedByDefault bool
}

// HasCPUModels reports whether the host can give guests a CPU model. A host that returns to an older release keeps its
// Processor, and loses the feature.
func (h *Host) HasCPUModels() bool {
	return h.Processor.Features != "" && slices.Contains(h.Features, FeatureCPUModel)
}

// CPUModel is a virtual CPU that is the same on every host that can run it. The zero value stands for the host's own
// processor.
type CPUModel struct {
	Vendor   string // the hosts' vendor; guests see it, so they cannot migrate to another vendor's processor
	Name     string // one of Processor.Models
	Features Words  // the guest's features in addition to the named model's; the two may overlap
}

// Lacks says what a processor lacks to run a CPU model, as a phrase that follows "its processor". It is empty if the
// processor can run the model.
func (p Processor) Lacks(m CPUModel) string {
	switch {
	case m.Name == "":
		return ""
	case p.Vendor != m.Vendor:
		return "is not from " + m.Vendor
	}
	if missing := m.Features.Without(p.Features, p.NestedFeatures); len(missing) > 0 {
		return "lacks " + NameSome(missing)
	}
	if !p.Models.Has(m.Name) {
		return "does not support the model " + m.Name
	}
	return ""
}

// CPUSetting is the operator's choice of the CPU model for the x86-64 hosts of a zone. Without a setting, Mica chooses.
type CPUSetting struct {
	ID     string // CPUSettingID(zone, vendor)
	Zone   string
	Vendor string // empty means all vendors without their own setting
	// Name is a named model, or CPUOfHost. Features are added to a named model.
	Name     string
	Features Words
}

// CPUOfHost is the CPUSetting that gives every guest its host's own processor.
const CPUOfHost = "host"

// CPUSettingID is the key of a CPUSetting.
func CPUSettingID(zone, vendor string) string { return zone + "/" + vendor }
