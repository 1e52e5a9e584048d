package adminapi

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/compute/cephcluster"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestGaugesShowTrouble(t *testing.T) {
	ceph, err := json.Marshal(cephcluster.Status{
		Health: "HEALTH_ERR", Outage: "down", SizeMiB: 4, UsedMiB: 3,
		Members: []cephcluster.MemberStatus{{Host: "h1", Disks: []cephcluster.DiskStatus{{State: "down"}}}},
	})
	require.NoError(t, err)
	db := store.NewMemory()
	require.NoError(t, db.Update(t.Context(), store.Meta{Action: "test"}, func(tx *store.Tx) error {
		return errors.Join(store.Hosts.Put(tx, &model.Host{Up: true, ID: "h1", Name: "a", Zone: "z", Drives: []model.Drive{{Health: model.DriveFailing}}}),
			store.Buckets.Put(tx, &model.Bucket{Name: "photos", Store: "store-1"}),
			store.Volumes.Put(tx, &model.Volume{ID: "v", Host: "h1", Made: true, Fault: "the disk is full"}),
			store.Jobs.Put(tx, &model.Job{ID: "job-1", State: model.JobFailed, Ended: time.Unix(1000, 0)}),
			store.Jobs.Put(tx, &model.Job{ID: "job-2", State: model.JobSucceeded, Ended: time.Unix(2000, 0)}),
			store.Jobs.Put(tx, &model.Job{ID: "job-3", Kind: "stack", State: model.JobFailed, Ended: time.Unix(3000, 0)}),
			store.Ceph.Put(tx, &model.Ceph{ID: model.CephID, Status: ceph}))
	}))

	got := map[string]float64{}
	Gauges(db.Stale, time.Now)(func(name, _ string, value float64, labels ...string) {
		if value != 0 {
			got[fmt.Sprint(name, labels)] = value
		}
	})
	want := map[string]float64{
		"host_drives[host a host_id h1 zone z health failing]": 1, "host_volumes_impaired[host a host_id h1 zone z]": 1,
		"single_copy_items[machine a kind bucket]": 1, "single_copy_items[machine a kind volume]": 1,
		"jobs[state failed]": 2, "jobs[state succeeded]": 1, "job_last_failure_timestamp_seconds[]": 1000,
		"ceph_health[health err]": 1, "ceph_unavailable[]": 1, "ceph_disks[state down]": 1, "ceph_bytes[]": 4 << 20, "ceph_used_bytes[]": 3 << 20,
	}
	if !maps.Equal(got, want) {
		t.Errorf("got %v\nwant %v", got, want)
	}
}
