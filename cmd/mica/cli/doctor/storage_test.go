package doctor

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func TestDriveChecks(t *testing.T) {
	hosts := make([]adminapi.HostView, 1)
	if checks := driveChecks(hosts); checks != nil {
		t.Errorf("without drives: %+v", checks)
	}

	for _, step := range []struct {
		health string
		status doctor.Status
		detail string
	}{
		{model.DriveUnknown, doctor.Pass, "0 ok, 1 unknown"},
		{model.DriveOK, doctor.Pass, "1 ok, 0 unknown"},
		{model.DriveWarning, doctor.Warn, "/dev/sda"},
		{model.DriveFailing, doctor.Fail, "worn out"},
	} {
		hosts[0].Drives = []model.Drive{{Device: "/dev/sda", Health: step.health, Detail: "worn out"}}
		if c := driveChecks(hosts); len(c) != 1 || c[0].Status != step.status || !strings.Contains(c[0].Detail, step.detail) {
			t.Errorf("%s: %+v", step.health, c)
		}
	}
}

func TestPoolChecksSkipHostsThatAreDown(t *testing.T) {
	for up, want := range map[bool]doctor.Status{true: doctor.Fail, false: doctor.Pass} {
		h := adminapi.HostView{Host: model.Host{Up: up, Pools: []model.StoragePool{{Name: "bulk", Problem: "it is read-only"}}}}
		if c := poolChecks([]adminapi.HostView{h}); c[0].Status != want || c[1].Status != doctor.Pass {
			t.Errorf("up=%v: %+v", up, c)
		}
	}
}
