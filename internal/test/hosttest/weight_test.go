package hosttest

import "testing"

// expectBurstableWeight checks the CPU weight of the guest, which is a t3.nano, under cgroup v2. systemd sets it on the
// guest's scope, and QEMU runs in a cgroup below that.
func (h *host) expectBurstableWeight(t *testing.T, pid string) {
	weight := h.run(t, `cat "/sys/fs/cgroup$(sed -n 's|^0::\(.*\.scope\).*|\1|p' /proc/%s/cgroup)/cpu.weight"`, pid)
	expect(t, "the guest's cpu.weight", weight, "50") // two vCPUs
}
