package scheduler

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
)

func TestPlaceByDevices(t *testing.T) {
	free := func(class, account string, granted bool, n int) model.FreeDevices {
		return model.FreeDevices{DevicePool: model.DevicePool{Class: class, Account: account, Granted: granted}, Count: n}
	}
	hosts := List{host("h1", "a", 8, 8192), host("h2", "a", 8, 8192)}
	hosts[1].Devices = []model.FreeDevices{free("gpu", "", false, 3), free("gpu", "me", false, 2), free("stick", "me", true, 1)}
	gpus := model.DeviceNeed{Class: "gpu", Count: 2}
	stick := model.DeviceNeed{Class: "stick", Count: 1, Granted: true}
	for _, c := range []struct {
		reason, account string
		needs           []model.DeviceNeed
		want            int
	}{
		{"clean devices and the account's own", "me", []model.DeviceNeed{gpus}, 2},
		{"only clean devices", "you", []model.DeviceNeed{gpus}, 1},
		{"the scarcest class decides", "me", []model.DeviceNeed{stick, gpus}, 1},
		{"another account's grant", "you", []model.DeviceNeed{stick}, 0},
		{"a type gets no granted device", "me", []model.DeviceNeed{{Class: "stick", Count: 1}}, 0},
		{"a tag gets no device of a type", "me", []model.DeviceNeed{{Class: "gpu", Count: 1, Granted: true}}, 0},
	} {
		p, e := Place(View{Hosts: hosts}, Request{Account: c.account, VCPUs: 1, MemoryMiB: 512, Min: 1, Max: 9, Devices: c.needs})
		if len(p.Assignments) != c.want || (c.want == 0 && e.String() != "0 of 2 hosts have capacity: 2 without the required free devices") {
			t.Errorf("%s: placed on %v, want %d: %v", c.reason, ids(p), c.want, e)
		}
	}
}

func TestLockedMemoryIsNotOvercommitted(t *testing.T) {
	needs := []model.DeviceNeed{{Class: "c", Count: 1}}
	for _, c := range []struct {
		reason            string
		locks             bool
		needs             []model.DeviceNeed
		used, locked, fit int
	}{
		{"guests with VFIO get the physical memory", true, needs, 0, 0, 8},
		{"a USB device locks nothing", false, needs, 0, 0, 16},
		{"others overcommit only the memory that is not locked", true, nil, 6, 6, 4},
		{"a guest with VFIO leaves others their share", true, needs, 12, 0, 2},
	} {
		h := host("h", "a", 64, 8<<10)
		h.UsedMemoryMiB, h.LockedMiB = c.used<<10, c.locked<<10
		h.Devices = []model.FreeDevices{{DevicePool: model.DevicePool{Class: "c"}, Count: 99, LocksMemory: c.locks}}
		p, _ := Place(View{Hosts: List{h}, Policy: Policy{MemoryPercent: 200}}, Request{VCPUs: 1, MemoryMiB: 1 << 10, Min: 1, Max: 99, Devices: c.needs})
		if len(p.Assignments) != c.fit {
			t.Errorf("%s: %d guests of 1 GiB fit, want %d", c.reason, len(p.Assignments), c.fit)
		}
	}
}
