package ec2_test

import (
	"errors"
	"fmt"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestVolumesAreImpairedWhileCephIsDown(t *testing.T) {
	c := newCloud(t)
	id := c.running()
	volume := store.Volumes.Get(c.db.Stale(), store.Instances.Get(c.db.Stale(), id).RootVolume)
	for _, step := range []struct{ storage, outage, want string }{{"", "down", "ok"}, {"ceph-1", "down", "impaired"}, {"ceph-1", "", "ok"}} {
		c.update(func(tx *store.Tx) error {
			host := *store.Hosts.Get(tx, volume.Host)
			host.Storage = step.storage
			status := fmt.Appendf(nil, `{"storage": "ceph-1", "outage": %q}`, step.outage)
			return errors.Join(store.Hosts.Put(tx, &host), store.Ceph.Put(tx, &model.Ceph{ID: model.CephID, Status: status}))
		})

		for _, params := range [][]string{{"VolumeId.1", volume.ID}, {"Filter.1.Name", "volume-status.status", "Filter.1.Value.1", step.want}} {
			all := ok[gen.DescribeVolumeStatusResult](c, "DescribeVolumeStatus", params...).VolumeStatuses
			if got := list(all, func(s *gen.VolumeStatusItem) string { return *s.VolumeStatus.Status }); got != step.want {
				t.Errorf("%+v with %v: %q", step, params, got)
			}
		}
	}
}
