package daemon

import (
	"testing"
)

func TestCPUName(t *testing.T) {
	const info = "processor\t: 0\nvendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 85\nmodel name\t: Xeon\nstepping\t: 7\n\nprocessor\t: 1\nvendor_id\t: other\n"
	if got := cpuName(info); got != "GenuineIntel 6-85-7" {
		t.Errorf("%q", got)
	}
	if got := cpuName("processor : 0\n"); got != "" {
		t.Errorf("%q", got)
	}
}
