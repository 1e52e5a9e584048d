package libvirt

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

var _ hypervisor.LoadGauge = (*Driver)(nil)

// clockTick is the unit of the times in /proc/stat and /proc/PID/stat: USER_HZ is 100 on x86-64 and arm64.
const clockTick = 10 * time.Millisecond

// ReadLoad implements hypervisor.LoadGauge: it returns the CPU and memory use of the host and of each guest. It reads
// /proc and libvirt's PID files, so a busy libvirtd or QEMU cannot delay it.
func (d *Driver) ReadLoad() (hypervisor.LoadCounters, error) {
	root := os.DirFS("/")
	load, err := readLoad(root, d.opt.Prefix)
	if err != nil {
		return load, err
	}
	return sharedLoad(root, load, d.opt.Topology)
}

// readLoad reads the counters of the whole host, and of the guests whose libvirt names begin with prefix. root is the
// host's root directory.
func readLoad(root fs.FS, prefix string) (hypervisor.LoadCounters, error) {
	stat, statErr := fs.ReadFile(root, "proc/stat")
	memory, memoryErr := fs.ReadFile(root, "proc/meminfo")
	if err := errors.Join(statErr, memoryErr); err != nil {
		return hypervisor.LoadCounters{}, err
	}

	// The first line's columns are user, nice, system, idle, iowait, irq, softirq and steal time. User and nice time
	// include the time spent running guests.
	t := fieldsAfter(string(stat), "cpu ")
	out := hypervisor.LoadCounters{
		CPUs: strings.Count(string(stat), "\ncpu"), Busy: clockTick * time.Duration(sumOf(t, 0, 1, 2, 5, 6, 7)), Idle: clockTick * time.Duration(sumOf(t, 3, 4)),
		MemoryKiB: sumOf(fieldsAfter(string(memory), "MemTotal:"), 0), AvailableKiB: sumOf(fieldsAfter(string(memory), "MemAvailable:"), 0),
		Guests: map[string]hypervisor.GuestCounters{},
	}
	if out.CPUs == 0 || out.MemoryKiB == 0 {
		return hypervisor.LoadCounters{}, fmt.Errorf("/proc reports %d processors and %d KiB of memory", out.CPUs, out.MemoryKiB)
	}
	out.AvailableKiB = min(out.MemoryKiB, out.AvailableKiB+reclaimableARC(root))

	for instance, pid := range guestProcesses(root, prefix, "i-*") {
		if g, ok := readProcess(root, "proc/"+strconv.Itoa(pid)); ok {
			out.Guests[instance] = g
		}
	}
	return out, nil
}

// guestProcesses returns the process IDs in libvirt's files, for the guests whose IDs match a pattern.
func guestProcesses(root fs.FS, prefix, pattern string) map[string]int {
	pids := map[string]int{}
	files, _ := fs.Glob(root, "run/libvirt/qemu/"+DomainName(prefix, pattern)+".pid") // the pattern is valid
	for _, file := range files {
		text, _ := fs.ReadFile(root, file) // the guest may have just ended
		if pid, err := strconv.Atoi(strings.TrimSpace(string(text))); err == nil {
			domain := strings.TrimSuffix(path.Base(file), ".pid")
			pids[strings.TrimPrefix(domain, DomainName(prefix, ""))] = pid
		}
	}
	return pids
}

// reclaimableARC returns the KiB of ZFS's cache (the ARC) that the kernel frees on demand. MemAvailable does not count
// them.
func reclaimableARC(root fs.FS) int64 {
	stats, _ := fs.ReadFile(root, "proc/spl/kstat/zfs/arcstats") // lines of name, type and value; missing without ZFS
	return max(0, sumOf(fieldsAfter(string(stats), "size "), 1)-sumOf(fieldsAfter(string(stats), "c_min "), 1)) >> 10
}

// readProcess reads the CPU and memory use of the process whose directory is dir, such as proc/123. ok is false if the
// process has exited.
func readProcess(root fs.FS, dir string) (out hypervisor.GuestCounters, ok bool) {
	stat, err := fs.ReadFile(root, dir+"/stat")
	if err != nil {
		return out, false
	}

	// Skip the command name, which is in parentheses and can contain spaces. After it, the fields 11 and 12 are the
	// user and system time, and field 21 is the number of resident pages.
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	out.Busy = clockTick * time.Duration(sumOf(fields, 11, 12))
	out.ResidentKiB = sumOf(fields, 21) * int64(os.Getpagesize()) >> 10

	threads, _ := fs.Glob(root, dir+"/task/*/schedstat") // missing in a kernel without CONFIG_SCHED_INFO
	for _, file := range threads {
		text, _ := fs.ReadFile(root, file) // fields: nanoseconds spent running, and waiting for a processor
		out.Waiting += time.Duration(sumOf(strings.Fields(string(text)), 1))
	}
	return out, true
}

// fieldsAfter returns the fields that follow a prefix on the first line that has the prefix.
func fieldsAfter(text, prefix string) []string {
	for line := range strings.Lines(text) {
		if rest, ok := strings.CutPrefix(line, prefix); ok {
			return strings.Fields(rest)
		}
	}
	return nil
}

// sumOf adds the fields at the given indexes. A field that is missing or is not a number counts as 0.
func sumOf(fields []string, indexes ...int) (sum int64) {
	for _, i := range indexes {
		if i < len(fields) {
			n, _ := strconv.ParseInt(fields[i], 10, 64)
			sum += n
		}
	}
	return sum
}
