package kernellog

import "testing"

func TestVictimOf(t *testing.T) {
	// From Debian 13's kernel.
	const killed = "Killed process 1149 (qemu-system-x86) total-vm:1818708kB, anon-rss:289112kB, file-rss:24kB, shmem-rss:0kB, " +
		"UID:64055 pgtables:1808kB oom_score_adj:1000"

	for message, want := range map[string]int{
		"Out of memory: " + killed:                            1149,
		"Memory cgroup out of memory: " + killed:              1149,
		"Out of memory (oom_kill_allocating_task): " + killed: 1149,
		"audit: comm=Out of memory: " + killed:                -1,
	} {
		if got := victimOf(message); got != want {
			t.Errorf("%.60s: %d, want %d", message, got, want)
		}
	}
}
