package libvirt

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

func TestReadMemory(t *testing.T) {
	root := fstest.MapFS{}
	add := func(name, text string) { root[name] = &fstest.MapFile{Data: []byte(text)} }
	add("proc/meminfo", "MemTotal:       9000 kB\nMemAvailable:    100 kB\nHugetlb:        1000 kB\n")
	add("run/libvirt/qemu/mica-i-1.pid", "7")
	add("run/libvirt/qemu/mica-i-ended.pid", "8")
	add("run/libvirt/qemu/other.pid", "7")
	add("proc/7/statm", "900 50 10 5 0 80 0\n")

	page := int64(os.Getpagesize() >> 10)
	want := hypervisor.Memory{TotalKiB: 8000, AvailableKiB: 100, ResidentKiB: 50 * page}
	if got := readMemory(root, "mica"); got != want {
		t.Errorf("without PSI, KSM and ZFS: %+v, want %+v", got, want)
	}

	add("proc/7/status", "VmRSS:\t     200 kB\nVmSwap:\t      64 kB\n")
	want.SwappedKiB = 64
	add("proc/7/ksm_merging_pages", "20\n")
	add("proc/pressure/memory", "some avg10=30.00 avg60=12.50 avg300=3.00 total=242904\nfull avg10=9.00 avg60=4.01 avg300=1.00 total=120078\n")
	add("proc/spl/kstat/zfs/arcstats", "c_min 4 1048576\nsize 4 5242880\n")
	want.AvailableKiB, want.StalledPercent, want.MergedKiB = 4196, 12.5, 20*page
	if got := readMemory(root, "mica"); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}
