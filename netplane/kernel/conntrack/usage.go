package conntrack

import (
	"fmt"
	"os"
	"strconv"
	"strings"
)

// Usage returns the number of entries in the kernel's connection table, and the number that it can hold. It is much
// cheaper than listing the entries.
func Usage() (count, capacity int, err error) {
	if count, err = readSetting("nf_conntrack_count"); err != nil {
		return 0, 0, err
	}
	capacity, err = readSetting("nf_conntrack_max")
	return count, capacity, err
}

// readSetting returns the value of one of netfilter's numeric sysctls.
func readSetting(name string) (int, error) {
	text, err := os.ReadFile("/proc/sys/net/netfilter/" + name)
	if err != nil {
		return 0, err
	}

	n, err := strconv.Atoi(strings.TrimSpace(string(text)))
	if err != nil {
		return 0, fmt.Errorf("read %s: %w", name, err)
	}
	return n, nil
}

// Assured reports whether the kernel considers the connection established, and so keeps its entry when the table is
// full. Other entries, such as those of a SYN flood, may be evicted.
func (e Entry) Assured() bool { return e.status&statusAssured != 0 }
