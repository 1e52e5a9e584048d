package main

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func TestInventoryCheck(t *testing.T) {
	for _, c := range []struct {
		state, reason string
		want          doctor.Status
		detail        string
	}{
		{adminapi.DeviceInUse, "", doctor.Pass, "all devices"},
		{adminapi.DeviceInUse, "it is missing", doctor.Warn, "u of h1 (zigbee): it is missing"},
		{adminapi.DeviceReleasing, "", doctor.Warn, "has not confirmed that i-1 is gone"},
	} {
		got := inventoryCheck([]adminapi.DeviceView{{ID: "u", HostName: "h1", Class: "zigbee", Instance: "i-1", State: c.state, Reason: c.reason}})
		if got.Status != c.want || !strings.Contains(got.Detail, c.detail) {
			t.Errorf("%s %q: got %s %q, want %s with %q", c.state, c.reason, got.Status, got.Detail, c.want, c.detail)
		}
	}
}
