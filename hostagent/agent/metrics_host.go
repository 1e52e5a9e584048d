package agent

import (
	"io/fs"
	"path"
	"strconv"
	"strings"
)

// hostValues measures the host's CPU, memory, disks and network cards from /proc and /sys below root. It leaves out
// values that cannot be read, and counters that are read for the first time.
func (m *meter) hostValues(root fs.FS) map[string]float64 {
	values := map[string]float64{}
	// The first line of /proc/stat has the CPU time spent in each state, in this order: user, nice, system, idle,
	// iowait, irq, softirq, steal.
	if t := numbersAfter(root, "proc/stat", "cpu "); len(t) >= 8 {
		busy, _, known := m.delta("host", "busy", t[0]+t[1]+t[2]+t[5]+t[6]+t[7])
		idle, _, knownIdle := m.delta("host", "idle", t[3]+t[4])
		if known && knownIdle && busy+idle > 0 {
			values["CPUUtilization"] = percent(busy / (busy + idle))
		}

		// The kernel's iowait counter can decrease. That reading is then left out.
		waited, _, knownWait := m.delta("host", "iowait", t[4])
		if known && knownIdle && knownWait && busy+idle > 0 {
			values["IOWait"] = percent(waited / (busy + idle))
		}
	}

	total, available := numbersAfter(root, "proc/meminfo", "MemTotal:"), numbersAfter(root, "proc/meminfo", "MemAvailable:")
	if len(total) > 0 && len(available) > 0 && total[0] > 0 {
		values["MemoryUtilization"] = percent(1 - float64(available[0])/float64(total[0]))
	}

	for _, disk := range physicalDevices(root, "sys/block") {
		const sector = 512 // the stat file counts in 512-byte units, whatever the disk's sector size is
		if stat := numbersAfter(root, disk+"/stat", ""); len(stat) >= 7 {
			m.addDeltas(values, disk, map[string]uint64{"DiskReadBytes": stat[2] * sector, "DiskWriteBytes": stat[6] * sector})
		}
	}

	for _, link := range physicalDevices(root, "sys/class/net") {
		in, out := numbersAfter(root, link+"/statistics/rx_bytes", ""), numbersAfter(root, link+"/statistics/tx_bytes", "")
		if len(in) > 0 && len(out) > 0 {
			m.addDeltas(values, link, map[string]uint64{"NetworkIn": in[0], "NetworkOut": out[0]})
		}
	}

	return values
}

// physicalDevices returns the folders of the hardware devices in class, a sysfs folder such as sys/block. It omits
// virtual devices (bridges, taps, RAID and LVM), which would count the same bytes again.
func physicalDevices(root fs.FS, class string) []string {
	found, _ := fs.Glob(root, class+"/*/device") // the pattern is valid
	for n := range found {
		found[n] = path.Dir(found[n])
	}
	return found
}

// numbersAfter returns the numbers that follow a prefix on the first line of a file that has the prefix.
func numbersAfter(root fs.FS, file, prefix string) (out []uint64) {
	text, _ := fs.ReadFile(root, file) // a missing file has no numbers
	for line := range strings.Lines(string(text)) {
		rest, ok := strings.CutPrefix(line, prefix)
		if !ok {
			continue
		}
		for field := range strings.FieldsSeq(rest) {
			n, err := strconv.ParseUint(field, 10, 64)
			if err != nil {
				break
			}
			out = append(out, n)
		}
		break
	}
	return out
}
