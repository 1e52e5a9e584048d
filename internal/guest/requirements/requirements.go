// Package requirements describes what the system in an image needs from an instance, and which host devices it can use.
//
// The catalog, the stored state and the tag mica:requirements share one text form:
//
//	cpu=x86-64-v3 memory=1G disk=10G usb-drivers=included gpu-drivers=optional
package requirements

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/micacloud/mica/internal/base/units"
)

// Set is the requirements of one system. A zero field is unknown, and is not checked.
type Set struct {
	CPULevel  int // the lowest x86-64 microarchitecture level, from 1 to 4; it does not apply to arm64
	MemoryMiB int
	DiskGiB   int // of the root volume
	USB, GPU  Drivers
}

// Drivers says whether a system has the drivers for a kind of host device.
type Drivers string

// The values of Drivers.
const (
	Included Drivers = "included"
	Optional Drivers = "optional" // the kernel supports them, but most are in a package that is not installed
	None     Drivers = "none"     // the kernel was built without them
)

const levelPrefix = "x86-64-v"

// LevelName returns the name of an x86-64 microarchitecture level, such as x86-64-v3.
func LevelName(level int) string { return fmt.Sprint(levelPrefix, level) }

// Parse reads the text form, whose items are separated by spaces or commas. After an error, the result still has the
// valid items.
func Parse(text string) (s Set, err error) {
	for item := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		key, value, _ := strings.Cut(item, "=")
		if invalid := s.set(key, value); invalid != nil && err == nil {
			err = fmt.Errorf("invalid requirement %.40q: %w", item, invalid)
		}
	}
	return s, err
}

func (s *Set) set(key, value string) error {
	switch key {
	case "cpu":
		at := slices.Index([]string{LevelName(1), LevelName(2), LevelName(3), LevelName(4)}, value)
		if at < 0 {
			return errors.New("expected a level from x86-64-v1 to x86-64-v4")
		}
		s.CPULevel = at + 1
	case "memory", "disk":
		mib, err := units.ParseMiB(value)
		if err != nil || mib > 16<<20 {
			return errors.New("expected a size such as 512M or 10G, up to 16T")
		}
		if key == "memory" {
			s.MemoryMiB = int(mib)
		} else {
			s.DiskGiB = int((mib + 1023) >> 10)
		}
	case "usb-drivers", "gpu-drivers":
		drivers := Drivers(value)
		if drivers != Included && drivers != Optional && drivers != None {
			return errors.New("expected included, optional or none")
		}
		if key == "usb-drivers" {
			s.USB = drivers
		} else {
			s.GPU = drivers
		}
	default:
		return errors.New("expected cpu, memory, disk, usb-drivers or gpu-drivers")
	}
	return nil
}

// Merge reads several texts, of which a later one overrides the items of an earlier one. It skips invalid items,
// because a tag can be older than its meaning, and a later release can add keys.
func Merge(texts ...string) Set {
	s, _ := Parse(strings.Join(texts, " "))
	return s
}

// String returns the text form. It is empty for the zero Set.
func (s Set) String() string {
	var items []string
	add := func(known bool, format string, value any) {
		if known {
			items = append(items, fmt.Sprintf(format, value))
		}
	}
	add(s.CPULevel > 0, "cpu=%s", LevelName(s.CPULevel))
	add(s.MemoryMiB > 0, "memory=%dM", s.MemoryMiB)
	add(s.DiskGiB > 0, "disk=%dG", s.DiskGiB)
	add(s.USB != "", "usb-drivers=%s", s.USB)
	add(s.GPU != "", "gpu-drivers=%s", s.GPU)
	return strings.Join(items, " ")
}
