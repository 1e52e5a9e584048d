package libvirt

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/hostagent/hypervisor"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// A disk is hot-plugged into a running guest, which finds it by its serial. The disk is resized, throttled, detached
// and reattached, and keeps its data.
func TestADiskUnderARunningGuest(t *testing.T) {
	_, r := ownRig(t)
	s := r.spec(1)
	s.MaxDisks = 16
	require.NoError(t, r.Start(t.Context(), s))
	require.NoError(t, r.Signal(t.Context(), s.Instance, 1, hypervisor.Resume))
	r.ready(t, s)
	d := r.newDisk()(t)
	d.Name, d.Shape = "vdf", hypervisor.Shape{SizeGiB: 1, IOPS: 3000, ThroughputMiB: 125}
	plug := func(want hypervisor.DeviceState) {
		t.Helper()
		require.NoError(t, r.Plug(t.Context(), s.Instance, 1, d, want))
	}
	says := func(line, want string) {
		t.Helper()
		before := strings.Count(r.log(t), "\n"+want)
		testkit.Wait(t, time.Minute, line+" to say "+want, func() bool {
			r.shell(t, s, line)
			return strings.Count(r.log(t), "\n"+want) > before
		})
	}
	limits := func(wants ...string) {
		t.Helper()
		about, err := r.Describe(t.Context(), s.Instance)
		require.NoError(t, err)
		for _, want := range wants {
			if !strings.Contains(about.Definition, want) {
				t.Errorf("%s is missing in\n%s", want, about.Definition)
			}
		}
	}
	plug(hypervisor.Up)
	says("cat /sys/block/vdb/serial", d.Serial)
	says("cat /sys/block/vdb/size", fmt.Sprint(1<<21))
	limits("<target dev='vdf' bus='virtio'/>", "<total_iops_sec>3000<", "<total_bytes_sec>131072000<", "<size_iops_sec>262144<")
	says("echo kept-by-the-volume > /dev/vdb && sync && echo written", "written")
	d.Shape = hypervisor.Shape{SizeGiB: 3, IOPS: 500}
	plug(hypervisor.Up)
	says("cat /sys/block/vdb/size", fmt.Sprint(3<<21))
	limits("<total_iops_sec>500<")
	plug(hypervisor.Gone)
	testkit.Wait(t, time.Minute, "the guest to let go", func() bool { return r.guest(t).Disks[d.Serial] == hypervisor.Gone })
	plug(hypervisor.Up)
	says("head -c 19 /dev/vdb", "kept-by-the-volume")
}

// A forced detach frees the disk's file, whatever the guest does. Like changes of size and limits, it also works if the
// guest is not running.
func TestADiskIsCutOffFromItsFile(t *testing.T) {
	_, r := ownRig(t)
	s := r.spec(1)
	s.MaxDisks = 16
	require.NoError(t, r.Start(t.Context(), s))
	d := r.newDisk()(t)
	plug := func(want hypervisor.DeviceState) {
		t.Helper()
		require.NoError(t, r.Plug(t.Context(), s.Instance, 1, d, want))
	}
	inUse := func() bool {
		_, err := exec.Command("qemu-io", "-f", "qcow2", "-c", "write 0 64k", d.Path).Output()
		return err != nil
	}
	plug(hypervisor.Up)
	d.Shape = hypervisor.Shape{SizeGiB: 2, IOPS: 100, ThroughputMiB: 7}
	plug(hypervisor.Up)
	about, err := r.Describe(t.Context(), s.Instance)
	require.NoError(t, err)
	if !strings.Contains(about.Definition, "<total_iops_sec>100<") || !strings.Contains(about.Definition, "<total_bytes_sec>7340032<") {
		t.Errorf("no limits in\n%s", about.Definition)
	}
	if out := sh(t, "qemu-img", "info", "-U", d.Path); !strings.Contains(out, "virtual size: 2 GiB") {
		t.Errorf("it did not grow: %s", out)
	}
	if !inUse() {
		t.Error("the guest has it, and another may write to it")
	}
	plug(hypervisor.Down)
	plug(hypervisor.Down)
	if inUse() {
		t.Error("it was cut off, and the guest still has its file")
	}
	if g := r.guest(t); g.State != hypervisor.Paused {
		t.Errorf("the guest is %v", g.State)
	}
}
