package metrics

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/micacloud/mica/hostagent/hypervisor"
)

// GuestMemory registers the gauges of the guests' memory. They are 0 for simulated guests.
func GuestMemory(reg prometheus.Registerer, hv hypervisor.Hypervisor) {
	read := func() hypervisor.Memory { return hypervisor.Memory{} }
	if gauge, ok := hv.(hypervisor.MemoryGauge); ok {
		read = gauge.ReadMemory
	}

	resident := prometheus.GaugeOpts{Name: "mica_agent_guest_memory_resident_bytes", Help: "Resident memory of all guests, without huge pages."}
	merged := prometheus.GaugeOpts{Name: "mica_agent_guest_memory_merged_bytes", Help: "Memory of all guests that KSM has merged."}
	swapped := prometheus.GaugeOpts{Name: "mica_agent_guest_memory_swapped_bytes", Help: "Memory of all guests that is in swap."}
	reg.MustRegister(
		prometheus.NewGaugeFunc(swapped, func() float64 { return float64(read().SwappedKiB << 10) }),
		prometheus.NewGaugeFunc(resident, func() float64 { return float64(read().ResidentKiB << 10) }),
		prometheus.NewGaugeFunc(merged, func() float64 { return float64(read().MergedKiB << 10) }),
	)
}
