// Package customtype names the instance types whose size is not in EC2's table. The name contains the whole size, such
// as custom.3cpu-6gib, so a custom type needs no registration and every client can use it.
package customtype

import (
	"fmt"
	"regexp"
	"strconv"
)

// Size is what a custom type's name says.
type Size struct {
	VCPUs     int
	MemoryMiB int
	Arch      string // x86_64 or arm64
}

// Name returns the instance type's name. As in EC2, a "g" in the family means arm64.
func (s Size) Name() string {
	family := "custom"
	if s.Arch == "arm64" {
		family = "customg"
	}
	if s.MemoryMiB%1024 == 0 {
		return fmt.Sprintf("%s.%dcpu-%dgib", family, s.VCPUs, s.MemoryMiB/1024)
	}
	return fmt.Sprintf("%s.%dcpu-%dmib", family, s.VCPUs, s.MemoryMiB)
}

var namePattern = regexp.MustCompile(`^custom(g?)\.([1-9]\d{0,3})cpu-([1-9]\d{0,7})(gib|mib)$`)

// Parse reads a name of the form that Name returns. It also accepts whole GiB written in MiB, so compare the result's
// Name with name where a size must have only one name. It does not check limits.
func Parse(name string) (Size, bool) {
	m := namePattern.FindStringSubmatch(name)
	if m == nil {
		return Size{}, false
	}
	s := Size{Arch: "x86_64"}
	if m[1] == "g" {
		s.Arch = "arm64"
	}
	s.VCPUs, _ = strconv.Atoi(m[2]) // the pattern limits both numbers
	s.MemoryMiB, _ = strconv.Atoi(m[3])
	if m[4] == "gib" {
		s.MemoryMiB *= 1024
	}
	return s, true
}

// The limits of a custom type. The upper limits are the size of the largest built-in type, r6a.48xlarge.
const (
	MaxVCPUs     = 192
	MinMemoryMiB = 128
	MaxMemoryMiB = 1536 << 10
)

// Check returns an error if a size is outside the limits.
func (s Size) Check() error {
	switch {
	case s.VCPUs < 1 || s.VCPUs > MaxVCPUs:
		return fmt.Errorf("a custom type must have 1 to %d vCPUs", MaxVCPUs)
	case s.MemoryMiB < MinMemoryMiB || s.MemoryMiB > MaxMemoryMiB:
		return fmt.Errorf("a custom type must have %d MiB to %d GiB of memory", MinMemoryMiB, MaxMemoryMiB>>10)
	}
	return nil
}
