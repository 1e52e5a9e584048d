package scheduler

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
)

func TestVolumesNeedRoomInTheirPools(t *testing.T) {
	pool := func(name string, freeMiB int, types ...string) model.StoragePool {
		return model.StoragePool{Name: name, Types: types, DiskMiB: 20, FreeMiB: freeMiB + 1} // 1 MiB is the reserve
	}
	offline := model.StoragePool{Name: "bulk", Types: []string{"st1"}, Problem: "not mounted"}
	root, data := Volume{Type: "gp3", MiB: 1}, Volume{Type: "st1", MiB: 4}

	for _, c := range []struct {
		name    string
		pools   []model.StoragePool
		volumes []Volume
		want    int
	}{
		{"without pools, all is in the default pool", nil, []Volume{root, data}, 2},
		{"each pool has its own space", []model.StoragePool{pool("bulk", 12, "st1")}, []Volume{root, data}, 3},
		{"a full pool does not overflow", []model.StoragePool{pool("bulk", 3, "st1")}, []Volume{root, data}, 0},
		{"a volume cannot span pools", []model.StoragePool{pool("a", 7, "st1"), pool("b", 7, "st1")}, []Volume{data}, 2},
		{"an offline pool takes nothing", []model.StoragePool{offline}, []Volume{root, data}, 0},
		{"other types do not need it", []model.StoragePool{offline}, []Volume{root}, 10},
		{"a tag overrides the type", []model.StoragePool{offline, pool("spare", 16)}, []Volume{{Type: "st1", Pool: "spare", MiB: 4}}, 4},
		{"a tag for another host's pool does not", []model.StoragePool{pool("bulk", 4, "st1")}, []Volume{{Type: "st1", Pool: "x", MiB: 4}}, 1},
	} {
		host := Host{ID: "h", Zone: "a", Up: true, VCPUs: 64, MemoryMiB: 1 << 20, DiskMiB: 20, FreeMiB: 11, Pools: c.pools}
		request := Request{VCPUs: 1, MemoryMiB: 1, Min: 1, Max: 50, Volumes: c.volumes}
		for range 2 { // Place must not change the host's pools
			if got, _ := Place(View{Hosts: List{host}, Policy: Policy{DiskPercent: 100}}, request); len(got.Assignments) != c.want {
				t.Errorf("%s: %d boots were placed, want %d", c.name, len(got.Assignments), c.want)
			}
		}
	}
}
