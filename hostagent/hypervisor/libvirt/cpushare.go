package libvirt

import (
	"context"
	"fmt"

	golibvirt "github.com/digitalocean/go-libvirt"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

var _ hypervisor.CPUSharer = (*Driver)(nil)

const (
	// burstableDivisor lowers the CPU weight of a burstable guest, one whose instance type (such as t3) is meant to be
	// mostly idle.
	burstableDivisor = 4
	// maxWeightFactor limits a weight to this multiple of the default. In cgroup v2, the default of cpu.weight is 100
	// and its maximum is 10,000.
	maxWeightFactor = 100

	// The kernel limits a vCPU by granting it a quota of CPU time in each period.
	quotaPeriod = 100_000 // microseconds
	minQuota    = 1000    // microseconds; the kernel accepts no less
	noQuota     = -1      // removes the limit
)

// weightOf returns a guest's CPU weight, or 0 if the host cannot set weights. The kernel divides CPU time between
// cgroups by weight, and each guest is one cgroup. The weight grows with the number of vCPUs, because with equal
// weights, four guests of one vCPU would get four times as much as one guest of four.
func (d *Driver) weightOf(vcpus int, burstable bool) int {
	if d.cores.noWeight.Load() {
		return 0
	}

	standard := d.opt.Topology.DefaultShares
	weight := standard * max(vcpus, 1)
	if burstable {
		weight /= burstableDivisor
	}
	return min(weight, standard*maxWeightFactor)
}

// ShareCPU implements hypervisor.CPUSharer: it sets a guest's CPU weight and limit. The limit applies only to the
// vCPUs' threads, because the rest of QEMU must stay fast enough for libvirt's commands, migrations and snapshots.
func (d *Driver) ShareCPU(ctx context.Context, instance string, share hypervisor.CPUShare) error {
	weight := d.weightOf(share.VCPUs, share.Burstable)
	if weight == 0 {
		return nil
	}

	err := d.measure(ctx, instance, func(l *golibvirt.Libvirt, dom golibvirt.Domain) error {
		// Read the parameters first. Unlike setting them, that does not wait for libvirt's other work on the guest, and
		// usually nothing has to change.
		const enoughParameters = 16
		have, err := l.DomainGetSchedulerParametersFlags(dom, enoughParameters, uint32(golibvirt.DomainAffectLive))
		if err != nil {
			return err
		}

		changes := schedulerChanges(have, weight, share.Limit)
		if len(changes) == 0 {
			return nil
		}
		return l.DomainSetSchedulerParametersFlags(dom, changes, uint32(golibvirt.DomainAffectLive))
	})
	if err != nil && (share.Limit > 0 || !isWeightUnsupported(err)) {
		return fmt.Errorf("set the CPU share of %s: %w", instance, err)
	}
	return nil
}

// schedulerChanges returns the scheduler parameters that must change from have to give a guest the weight and the
// limit. limit is the fraction of a CPU that each vCPU may use, or 0 for no limit.
func schedulerChanges(have []golibvirt.TypedParam, weight int, limit float64) (changes []golibvirt.TypedParam) {
	var haveWeight uint64
	var haveQuota int64
	for _, p := range have {
		switch p.Field {
		case "cpu_shares":
			haveWeight, _ = p.Value.I.(uint64)
		case "vcpu_quota":
			haveQuota, _ = p.Value.I.(int64)
		}
	}
	set := func(field string, value *golibvirt.TypedParamValue) {
		changes = append(changes, golibvirt.TypedParam{Field: field, Value: *value})
	}

	if haveWeight != uint64(weight) {
		set("cpu_shares", golibvirt.NewTypedParamValueUllong(uint64(weight)))
	}

	// An unlimited quota reads as a negative number under cgroup v1, and as a huge number under v2.
	quota := max(int64(limit*quotaPeriod), minQuota)
	switch {
	case limit == 0 && haveQuota > 0 && haveQuota <= quotaPeriod:
		set("vcpu_quota", golibvirt.NewTypedParamValueLlong(noQuota))
	case limit > 0 && haveQuota != quota:
		set("vcpu_period", golibvirt.NewTypedParamValueUllong(quotaPeriod))
		set("vcpu_quota", golibvirt.NewTypedParamValueLlong(quota))
	}
	return changes
}
