package machine

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

var v2vInterface = regexp.MustCompile(`^(?:Bridge|Network) "(.*)"(?: mac: (\S+))?`)

// ParseV2V reads the output of virt-v2v --print-source. It lacks the sizes of the disks, but allows a plan before the
// conversion, which can take hours. The devices are those that a conversion normally gives.
func ParseV2V(text []byte) (*Machine, error) {
	m, section := &Machine{Arch: "x86_64"}, ""
	for line := range strings.Lines(string(text)) {
		item, line := strings.HasPrefix(line, "\t"), strings.TrimSpace(line)
		if item {
			if found := v2vInterface.FindStringSubmatch(line); found != nil && section == "NICs" {
				m.Interfaces = append(m.Interfaces, Interface{Bridge: found[1], MAC: found[2], Model: "virtio"})
			} else if section == "disks" {
				m.Disks = append(m.Disks, Disk{Name: fmt.Sprintf("vd%c", 'a'+len(m.Disks)), Bus: BusVirtio})
			}
			continue
		}

		key, value, _ := strings.Cut(line, ":")
		section, value = key, strings.TrimSpace(value)
		switch key {
		case "source name":
			m.Name = value
		case "memory":
			m.MemoryMiB = int(scaled(strings.TrimSuffix(value, " (bytes)"), "") >> 20)
		case "nr vCPUs":
			m.CPUs, _ = strconv.Atoi(value) // checked below
		case "firmware":
			m.UEFI = strings.HasPrefix(value, "uefi")
		}
	}
	if m.Name == "" || m.CPUs == 0 || m.MemoryMiB == 0 {
		return nil, fmt.Errorf("cannot understand the output of virt-v2v --print-source: %.300q", text)
	}
	return m, nil
}
