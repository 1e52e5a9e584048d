package daemon

import (
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
)

// hostCPU identifies this machine's processor by vendor, family, model and stepping, which determine its features. It
// is empty if the kernel does not report them.
func hostCPU() string {
	b, err := os.ReadFile("/proc/cpuinfo")
	if err != nil {
		return ""
	}
	return cpuName(string(b))
}

func cpuName(cpuinfo string) string {
	said := map[string]string{}
	for line := range strings.Lines(cpuinfo) {
		key, value, _ := strings.Cut(line, ":")
		if key = strings.TrimSpace(key); key == "" {
			break // the other processors are identical
		}
		said[key] = strings.TrimSpace(value)
	}
	if said["vendor_id"] == "" {
		return ""
	}
	return fmt.Sprintf("%s %s-%s-%s", said["vendor_id"], said["cpu family"], said["model"], said["stepping"])
}

// hostMemory returns the memory available to guests: the total minus a reserve for the host.
func hostMemory() (int64, error) {
	b, err := os.ReadFile("/proc/meminfo")
	if err != nil {
		return 0, err
	}
	for line := range strings.Lines(string(b)) {
		if f := strings.Fields(line); len(f) > 1 && f[0] == "MemTotal:" {
			kib, err := strconv.ParseInt(f[1], 10, 64)
			if err != nil {
				return 0, err
			}
			mib := kib >> 10
			return max(mib-max(mib/10, 512), 0), nil
		}
	}
	return 0, errors.New("/proc/meminfo has no MemTotal line")
}
