package main

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/doctor"
)

func TestDoctorNamesHostsPassedOver(t *testing.T) {
	good, bad := adminapi.HostView{}, adminapi.HostView{Trouble: "2 launches failed there"}
	good.Name, bad.Name = "good", "bad"
	if c := hostsCheck([]adminapi.HostView{good}); c.Status != doctor.Pass {
		t.Errorf("%+v", c)
	}
	if c := hostsCheck([]adminapi.HostView{good, bad}); c.Status != doctor.Warn || !strings.Contains(c.Detail, "bad") || strings.Contains(c.Detail, "good") {
		t.Errorf("%+v", c)
	}
}

func TestCPUName(t *testing.T) {
	const info = "processor\t: 0\nvendor_id\t: GenuineIntel\ncpu family\t: 6\nmodel\t\t: 85\nmodel name\t: Xeon\nstepping\t: 7\n\nprocessor\t: 1\nvendor_id\t: other\n"
	if got := cpuName(info); got != "GenuineIntel 6-85-7" {
		t.Errorf("%q", got)
	}
	if got := cpuName("processor : 0\n"); got != "" {
		t.Errorf("%q", got)
	}
}
