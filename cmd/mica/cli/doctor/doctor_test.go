package doctor

import (
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/adminapi"
	"github.com/micacloud/mica/controlplane/compute/copies"
	"github.com/micacloud/mica/hostagent/host/doctor"
)

func TestDoctorNamesHostsPassedOver(t *testing.T) {
	good, bad := adminapi.HostView{}, adminapi.HostView{Trouble: "2 launches failed there"}
	good.Name, bad.Name = "good", "bad"
	if c := hostsCheck([]adminapi.HostView{good})[0]; c.Status != doctor.Pass {
		t.Errorf("%+v", c)
	}
	if c := hostsCheck([]adminapi.HostView{good, bad})[0]; c.Status != doctor.Warn ||
		!strings.Contains(c.Detail, "bad") || strings.Contains(c.Detail, "good") {
		t.Errorf("%+v", c)
	}
}

func TestCheckCopies(t *testing.T) {
	lost := []copies.Item{{Kind: copies.Instance}, {Kind: copies.Volume}, {Kind: copies.Volume}}
	saved := []copies.Item{{Kind: copies.Volume, Saved: time.Now()}}
	other := adminapi.MachineData{Role: "host", Name: "b"}
	for want, all := range map[string][]adminapi.MachineData{
		"": {{Role: "server", Name: "a"}, {Role: "host", Name: "a", Only: lost}},
		"host a has the only copy of 1 instance, 2 volumes": {{Role: "host", Name: "a", Only: lost}, other},
		"host a does not find the files of 1 volume": {{Role: "host", Name: "a", Only: saved,
			Missing: saved}, other},
	} {
		got := ""
		for _, c := range checkCopies(all) {
			got += c.Detail
		}
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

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
		got := inventoryCheck([]adminapi.DeviceView{{ID: "u", HostName: "h1", Class: "zigbee", Instance: "i-1",
			State: c.state, Reason: c.reason}})[0]
		if got.Status != c.want || !strings.Contains(got.Detail, c.detail) {
			t.Errorf("%s %q: got %s %q, want %s with %q", c.state, c.reason, got.Status, got.Detail, c.want, c.detail)
		}
	}
}

func TestDoctorNamesLANProblems(t *testing.T) {
	checks := checkLANs([]adminapi.LANView{{Name: "home", Hosts: []adminapi.LANHost{
		{Name: "good", Usable: true}, {Name: "laptop", Problem: "it is Wi-Fi"},
		{Name: "nas", Usable: true, Warning: "it is the underlay"},
	}}})
	for n, want := range []string{"home on laptop: it is Wi-Fi", "home on nas: it is the underlay"} {
		if c := checks[n]; c.Status != doctor.Warn || c.Detail != want {
			t.Errorf("%s: %s %q, want a warning %q", c.Name, c.Status, c.Detail, want)
		}
	}
}
