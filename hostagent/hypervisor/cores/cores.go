// Package cores finds the kinds of processor cores of an arm64 machine.
//
// Many boards combine fast and efficient cores (big.LITTLE). KVM gives a guest the model of the core that created its vCPU,
// and the guest fails to start, or hangs, when its threads move to a core of another kind. So a host runs all guests on
// cores of one kind.
package cores

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// The settings that choose a kind.
const (
	Auto   = "auto"   // the kind with the highest total speed of all its cores
	Big    = "big"    // the kind with the fastest cores
	Little = "little" // the kind with the slowest cores
)

// Kind is a set of cores with the same model and revision.
type Kind struct {
	// Name has the implementer, part number and revision, such as "arm64 0x41-0xd0b-r4p0" for a Cortex-A76.
	Name string
	CPUs []int // the kernel's numbers of the cores, ascending
	// Capacity is the kernel's estimate of the relative speed of the kind's fastest core, up to 1024. It is 1024 if the
	// kernel has no estimate.
	Capacity int
}

// List formats the CPU numbers for libvirt and taskset, such as "0-3,6".
func (k Kind) List() string {
	var out []string
	for rest := k.CPUs; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n] == rest[0]+n {
			n++
		}
		part := strconv.Itoa(rest[0])
		if n > 1 {
			part += "-" + strconv.Itoa(rest[n-1])
		}
		out, rest = append(out, part), rest[n:]
	}
	return strings.Join(out, ",")
}

// Kinds returns the kinds of the online cores, slowest first. It returns nil on architectures other than arm64. It
// reads sysfs at root/sys; root is empty except in tests.
func Kinds(root string) []Kind {
	dirs, _ := filepath.Glob(filepath.Join(root+"/", "sys/devices/system/cpu/cpu[0-9]*"))
	var kinds []Kind
	for _, dir := range dirs {
		cpu, err := strconv.Atoi(strings.TrimPrefix(filepath.Base(dir), "cpu"))
		midr, online := readNumber(filepath.Join(dir, "regs/identification/midr_el1")) // the file exists while the core is online
		if err != nil || !online {
			continue
		}

		capacity, known := readNumber(filepath.Join(dir, "cpu_capacity"))
		if !known {
			capacity = 1024
		}

		// The register MIDR_EL1 identifies a core's model: its implementer, part number, variant and revision.
		name := fmt.Sprintf("arm64 %#02x-%#03x-r%dp%d", midr>>24&0xff, midr>>4&0xfff, midr>>20&0xf, midr&0xf)
		at := slices.IndexFunc(kinds, func(k Kind) bool { return k.Name == name })
		if at < 0 {
			at, kinds = len(kinds), append(kinds, Kind{Name: name})
		}
		kinds[at].CPUs, kinds[at].Capacity = append(kinds[at].CPUs, cpu), max(kinds[at].Capacity, int(capacity))
	}

	for _, k := range kinds {
		slices.Sort(k.CPUs)
	}

	// If the capacities are equal or unknown, rely on the convention that the efficient cores have the lowest numbers.
	slices.SortFunc(kinds, func(a, b Kind) int { return cmp.Or(a.Capacity-b.Capacity, a.CPUs[0]-b.CPUs[0]) })
	return kinds
}

// Choose returns the kind that a setting selects from the result of Kinds, which must not be empty.
func Choose(kinds []Kind, setting string) Kind {
	switch setting {
	case Little:
		return kinds[0]
	case Big:
		return kinds[len(kinds)-1]
	}

	best := kinds[0]
	for _, k := range kinds {
		if k.Capacity*len(k.CPUs) >= best.Capacity*len(best.CPUs) {
			best = k
		}
	}
	return best
}

// readNumber reads a file that holds one decimal or hexadecimal number. ok is false if that fails.
func readNumber(path string) (n uint64, ok bool) {
	text, err := os.ReadFile(path)
	if err == nil {
		n, err = strconv.ParseUint(strings.TrimSpace(string(text)), 0, 64)
	}
	return n, err == nil
}
