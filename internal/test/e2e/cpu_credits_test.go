package e2e

import (
	"regexp"
	"strconv"
	"testing"

	"github.com/micacloud/mica/hostagent/host/topology"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

var vcpuQuota = regexp.MustCompile(`vcpu_quota\s*: (-?\d+)`)

// awaitCPULimit waits until libvirt reads a limit from the cgroup of a guest's vCPUs, in percent of a CPU. 0 is no limit.
func (m *Mica) awaitCPULimit(t *testing.T, id string, percent int) {
	t.Helper()
	testkit.Wait(t, patience, "the CPU limit "+strconv.Itoa(percent), func() bool {
		quota, _ := strconv.Atoi(vcpuQuota.FindStringSubmatch(mustRun(t, "virsh", "-c", "qemu:///system", "schedinfo", m.Prefix+"-"+id))[1])
		if quota < 0 || quota > 100_000 {
			quota = 0
		}
		return quota == percent*1000
	})
}

//testrun:covers hostagent/guest/credits
func TestCPUWeightAndCredits(t *testing.T) {
	testkit.Long(t, testkit.GroupScaling)
	m := real(t)
	host, err := topology.Read("/sys")
	require.NoError(t, err)
	if host.DefaultShares == 0 {
		testkit.Skip(t, "needs the cpu cgroup controller")
	}

	// A t3.nano has two vCPUs that count a quarter each, and a baseline of 5%.
	id := m.launch(t, m.ImportTiny(), m.withShell("CreditSpecification.CpuCredits", "standard")...)
	m.sh(t, id, "(while :; do :; done) > /dev/null & true")
	weight := host.DefaultShares / 2
	if got := m.weightOf(id); got != weight {
		t.Errorf("the guest has the weight %d, want %d", got, weight)
	}
	m.Python(watching + `
until("the usage", lambda: stat("AWS/EC2", "CPUCreditUsage", "Maximum", InstanceId="` + id + `") > [0.1])
assert stat("AWS/EC2", "CPUCreditBalance", "Minimum", InstanceId="` + id + `") == [0]`)
	m.awaitCPULimit(t, id, 0)

	m.CLI("cloud-setting", "set", "cpu-credits", "enforce")
	m.awaitCPULimit(t, id, 5)

	// The guest is given the weight of an earlier release while Mica is down.
	m.Stop()
	m.awaitCPULimit(t, id, 0)
	mustRun(t, "virsh", "-c", "qemu:///system", "schedinfo", m.Prefix+"-"+id, "--live", "cpu_shares="+strconv.Itoa(host.DefaultShares/4))
	m.Up()
	testkit.Wait(t, patience, "the weight to be corrected", func() bool { return m.weightOf(id) == weight })
	m.awaitCPULimit(t, id, 5)
	m.awaitStatus(id, "ok", patience)

	// The next agent lifts a limit that a killed agent has left.
	m.Kill()
	m.Up()
	m.must("ModifyInstanceCreditSpecification", "InstanceCreditSpecification.1.InstanceId", id, "InstanceCreditSpecification.1.CpuCredits", "unlimited")
	m.awaitCPULimit(t, id, 0)
}
