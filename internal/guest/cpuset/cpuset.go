// Package cpuset reads and writes CPU lists in the form that the kernel and libvirt use, such as "0-3,8".
package cpuset

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Set is CPU numbers, ascending and without duplicates. No method modifies it.
type Set []int

// maxCPU is the highest number that Linux can give a CPU (NR_CPUS with CONFIG_MAXSMP).
const maxCPU = 8191

// Of returns the set of some CPUs.
func Of(cpus ...int) Set { return slices.Compact(slices.Sorted(slices.Values(cpus))) }

// Parse reads a list. An empty text is the empty set.
func Parse(list string) (Set, error) {
	if list = strings.TrimSpace(list); list == "" {
		return nil, nil
	}
	var cpus []int
	for part := range strings.SplitSeq(list, ",") {
		from, to, isRange := strings.Cut(strings.TrimSpace(part), "-")
		if !isRange {
			to = from
		}
		first, err1 := strconv.ParseUint(from, 10, 16)
		last, err2 := strconv.ParseUint(to, 10, 16)
		if err1 != nil || err2 != nil || first > last || last > maxCPU {
			return nil, fmt.Errorf("invalid CPU list %q: expected numbers and ranges, such as 2-7,10", list)
		}
		for cpu := first; cpu <= last; cpu++ {
			cpus = append(cpus, int(cpu))
		}
	}
	return Of(cpus...), nil
}

// String returns the list, with ranges where CPUs are consecutive.
func (s Set) String() string {
	var parts []string
	for first := 0; first < len(s); {
		last := first
		for last+1 < len(s) && s[last+1] == s[last]+1 {
			last++
		}
		part := strconv.Itoa(s[first])
		if last > first {
			part += "-" + strconv.Itoa(s[last])
		}
		parts, first = append(parts, part), last+1
	}
	return strings.Join(parts, ",")
}

// Has reports whether a CPU is in the set.
func (s Set) Has(cpu int) bool {
	_, found := slices.BinarySearch(s, cpu)
	return found
}

// Overlaps reports whether the sets have a CPU in common.
func (s Set) Overlaps(other Set) bool { return slices.ContainsFunc(s, other.Has) }

// Union returns the CPUs that are in either set.
func (s Set) Union(other Set) Set { return Of(slices.Concat(s, other)...) }

// Minus returns the CPUs that are not in other.
func (s Set) Minus(other Set) Set { return slices.DeleteFunc(slices.Clone(s), other.Has) }

// Intersect returns the CPUs that are in both sets.
func (s Set) Intersect(other Set) Set { return s.Minus(s.Minus(other)) }
