package main

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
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
