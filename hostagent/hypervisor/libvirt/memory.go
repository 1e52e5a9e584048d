package libvirt

import (
	"cmp"
	"io/fs"
	"os"
	"strconv"
	"strings"

	"libvirt.org/go/libvirtxml"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// setMemorySharing excludes a guest's memory from the kernel's merging of identical pages (KSM), unless the host allows
// merging. A write to a merged page is slower, so by timing its writes a guest could find out what another guest has in
// memory. The setting is not part of the virtual hardware, so it may change in a migration.
func setMemorySharing(d *libvirtxml.Domain, spec hypervisor.Spec) {
	if !spec.Host.MemorySharing {
		d.MemoryBacking = cmp.Or(d.MemoryBacking, &libvirtxml.DomainMemoryBacking{})
		d.MemoryBacking.MemoryNosharepages = &libvirtxml.DomainMemoryNosharepages{}
	}
}

var _ hypervisor.MemoryGauge = (*Driver)(nil)

// ReadMemory implements hypervisor.MemoryGauge.
func (d *Driver) ReadMemory() hypervisor.Memory { return readMemory(os.DirFS("/"), d.opt.Prefix) }

// readMemory reads the memory use of the host and of the guests' QEMU processes from /proc and /run below root. prefix
// begins the names of Mica's domains.
func readMemory(root fs.FS, prefix string) (m hypervisor.Memory) {
	read := func(file string) string {
		text, _ := fs.ReadFile(root, file) // the kernel may lack pressure statistics or KSM, and a guest may have just ended
		return strings.TrimSpace(string(text))
	}

	info := read("proc/meminfo")
	kib := func(name string) int64 { return sumOf(fieldsAfter(info, name), 0) }
	m.TotalKiB = kib("MemTotal:") - kib("Hugetlb:")
	m.AvailableKiB = min(m.TotalKiB, kib("MemAvailable:")+reclaimableARC(root))
	for _, field := range fieldsAfter(read("proc/pressure/memory"), "some ") {
		if value, ok := strings.CutPrefix(field, "avg60="); ok {
			m.StalledPercent, _ = strconv.ParseFloat(value, 64)
		}
	}

	pageKiB := int64(os.Getpagesize() >> 10)
	for _, pid := range guestProcesses(root, prefix, "i-*") {
		process := "proc/" + strconv.Itoa(pid)
		m.SwappedKiB += sumOf(fieldsAfter(read(process+"/status"), "VmSwap:"), 0)
		m.ResidentKiB += sumOf(strings.Fields(read(process+"/statm")), 1) * pageKiB
		m.MergedKiB += sumOf(strings.Fields(read(process+"/ksm_merging_pages")), 0) * pageKiB
	}
	return m
}
