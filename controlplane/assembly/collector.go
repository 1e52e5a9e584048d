package assembly

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/micacloud/mica/controlplane/state/consensus"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

// collector exports the state of the Raft log and the hosts' utilization to /metrics, as this server sees them.
type collector struct{ node *consensus.Node }

// Describe implements prometheus.Collector. It describes nothing, because the series depend on the hosts.
func (collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector.
func (c collector) Collect(to chan<- prometheus.Metric) {
	var names, values []string
	gauge := func(name, help string, value float64) {
		to <- prometheus.MustNewConstMetric(prometheus.NewDesc("mica_"+name, help, names, nil), prometheus.GaugeValue, value, values...)
	}
	one := map[bool]float64{true: 1}
	s, v := c.node.Status(), c.node.Stale()
	gauge("log_leader", "1 if this server is the Raft leader.", one[c.node.Leader()])
	gauge("log_term", "The current Raft term. It increases with each election.", float64(s.Term))
	gauge("log_committed_index", "Index of the latest log entry that this server knows to be committed.", float64(s.Commit))
	gauge("log_applied_index", "Index of the latest log entry that this server has applied.", float64(s.Applied))
	gauge("log_waiting_updates", "Updates queued on the leader.", float64(s.Waiting))
	gauge("state_bytes", "Size of the rows of all accounts.", float64(store.AccountBytes(v, "")))

	longest := c.node.LongestTransaction()
	names, values = []string{"action"}, []string{longest.Action}
	gauge("log_longest_transaction_seconds", "The longest time that one transaction has held the single writer, in the last 5 to 10 minutes.",
		longest.Took.Seconds())

	names = []string{"account"}
	for a := range store.Accounts.List(v) {
		values = []string{a.ID}
		gauge("account_state_bytes", "Size of the account's rows, which the quota state-mib limits.", float64(store.AccountBytes(v, a.ID)))
	}

	const mib = 1 << 20
	names = []string{"host", "host_id", "zone"}
	for h := range store.Hosts.List(v) {
		used := store.HostUsage.Get(v, h.ID)
		values = []string{h.Name, h.ID, h.Zone}
		if used == nil {
			used = new(model.HostUsage)
		}
		gauge("host_up", "1 if the host's agent is sending heartbeats.", one[h.Up])
		gauge("host_ready",
			"1 unless the host reports that it cannot start guests, for example because libvirt is unavailable or a disk is full.",
			one[h.Unready == ""])
		gauge("host_memory_pressure", "1 while the host is short of memory and gets no new guests.", one[h.MemoryPressure != ""])
		gauge("host_guests", "Number of guests placed on the host.", float64(used.Boots))
		gauge("host_vcpus", "Number of CPUs on the host, before overcommit.", float64(h.VCPUs))
		gauge("host_vcpus_used", "vCPUs allocated to the host's guests.", float64(used.VCPUs))
		gauge("host_memory_bytes", "Host memory available to guests, before overcommit.", float64(h.MemoryMiB)*mib)
		gauge("host_memory_used_bytes", "Memory allocated to the host's guests.", float64(used.MemoryMiB)*mib)
		gauge("host_disk_bytes", "Size of the disk that holds the host's volumes.", float64(h.DiskMiB)*mib)
		gauge("host_disk_free_bytes", "Free space on the disk that holds the host's volumes.", float64(h.FreeMiB)*mib)
	}

	names = append(names, "pool")
	for h := range store.Hosts.List(v) {
		for _, p := range h.AllPools() {
			values = []string{h.Name, h.ID, h.Zone, p.Name}
			gauge("pool_bytes", "Size of the pool's file system, or 0 if it is unknown.", float64(p.DiskMiB)*mib)
			gauge("pool_free_bytes", "Free space on the pool's file system.", float64(p.FreeMiB)*mib)
			gauge("pool_available", "1 if the pool's host is up, and the pool is mounted and writable.", one[h.Up && p.Problem == ""])
		}
	}
}
