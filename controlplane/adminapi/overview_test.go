package adminapi

import (
	"net/http/httptest"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/scheduler"
	"github.com/micacloud/mica/controlplane/monitor/problem"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func (c twoHosts) currentOverview() Overview {
	c.Helper()
	c.Problems = problem.NewBoard(problem.Cloud{}, nil, c.unprotectedData)
	out, err := c.overview(httptest.NewRequestWithContext(c.Context(), "GET", PathOverview, nil))
	require.NoError(c, err)
	return out.(Overview)
}

func TestOverviewDoesNotCountOnADeadHost(t *testing.T) {
	c := newTwoHosts(t, "")
	c.launch("i-1", "web", "h1", "", 512)
	c.launch("i-2", "db", "h2", "", 2048)
	c.powerOff("h2")

	got := c.currentOverview()
	if got.Running != 1 || got.Stranded != 1 || got.RunningElsewhere != 1 || got.HostsUp != 1 {
		t.Errorf("the counts are %+v", got)
	}
	if got.Capacity.MemoryMiB != 8192 || got.Capacity.UsedMemoryMiB != 512 {
		t.Errorf("the capacity is %+v, want only that of h1", got.Capacity)
	}
	if got.Hosts[0].Name != "h2" || got.Hosts[0].State != "down" {
		t.Errorf("the dead host is not first: %+v", got.Hosts)
	}
}

func TestOverviewCountsInstancesWithoutACopy(t *testing.T) {
	c := newTwoHosts(t, "")
	c.update(func(tx *store.Tx) error { return store.Accounts.Put(tx, &model.Account{ID: "1"}) })
	c.launch("i-1", "web", "h1", "", 512)
	c.launch("i-2", "db", "h2", "", 512)
	c.update(func(tx *store.Tx) error { return store.Snapshots.Delete(tx, "snap-i-2") })

	got := c.currentOverview()
	if got.Instances != 2 || got.Unprotected != 1 || got.Hosts[0].Unprotected != 0 || got.Hosts[1].Unprotected != 1 {
		t.Errorf("only db on h2 has no copy, but the overview is %+v", got)
	}
	if want := (Setup{Instance: true, SecondHost: true}); got.Setup != want {
		t.Errorf("the checklist is %+v, want %+v", got.Setup, want)
	}
}

func TestSharedStorageCountsOnce(t *testing.T) {
	var total capacitySum
	for _, storage := range []string{"ceph", "ceph", "", ""} {
		total.add(Capacity{CPUs: 4, DiskMiB: 100, UsedDiskMiB: 10}, storage)
	}
	total.add(Capacity{CPUs: 12, CPUPercent: new(50.0)}, "")
	total.add(Capacity{CPUs: 4, CPUPercent: new(10.0)}, "")

	if got := total.result(); got.DiskMiB != 300 || got.UsedDiskMiB != 30 || *got.CPUPercent != 40 {
		t.Errorf("the sum is %+v with %v%% CPU", got, *got.CPUPercent)
	}
}

func TestPoolsOnOneFileSystemCountOnce(t *testing.T) {
	var h HostView
	h.DiskMiB, h.FreeMiB = 100, 90
	h.Pools = []model.StoragePool{{DiskMiB: 100, FreeMiB: 90, SharesDisk: true}, {DiskMiB: 500, FreeMiB: 300}}

	if got := capacityOf(&h, scheduler.Policy{}); got.DiskMiB != 600 || got.UsedDiskMiB != 210 {
		t.Errorf("the host uses %d of %d MiB, want 210 of 600", got.UsedDiskMiB, got.DiskMiB)
	}
}
