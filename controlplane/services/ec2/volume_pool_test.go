package ec2_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/base/ptr"
)

func TestModificationsMoveVolumesBetweenPools(t *testing.T) {
	c := newCloud(t)
	v := c.row(c.running()).RootVolume
	row := func() *model.Volume { return store.Volumes.Get(c.db.Stale(), v) }
	setPool := func(p model.StoragePool) {
		p.Name, p.Types, p.DiskMiB = "bulk", []string{"standard"}, 1<<20
		c.update(func(tx *store.Tx) error {
			return lifecycle.ReportHost(tx, row().Host, lifecycle.HostReport{Pools: []model.StoragePool{p}})
		})
	}
	report := func(pool string, move lifecycle.PoolMoveReport) {
		r := lifecycle.VolumeReport{ID: v, State: lifecycle.VolumeCreated, SizeGiB: row().SizeGiB, Pool: pool, PoolMove: move}
		c.update(func(tx *store.Tx) error { return lifecycle.ReportVolume(tx, row().Host, r) })
	}
	modify := func(params ...string) {
		ok[gen.ModifyVolumeResult](c, "ModifyVolume", append([]string{"VolumeId", v}, params...)...)
	}
	want := func(state string) {
		t.Helper()
		m := ok[gen.DescribeVolumesModificationsResult](c, "DescribeVolumesModifications", "VolumeId.1", v).VolumesModifications[0]
		if got := fmt.Sprint(*m.ModificationState, " ", *m.Progress, " ", ptr.Val(m.StatusMessage)); !strings.HasPrefix(got, state) {
			t.Fatalf("the modification is %q, want %q", got, state)
		}
	}

	setPool(model.StoragePool{FreeMiB: 100})
	c.fails("InsufficientVolumeCapacity", "too full", "ModifyVolume", "VolumeId", v, "VolumeType", "standard")
	setPool(model.StoragePool{Problem: "not mounted"})
	c.fails("InsufficientVolumeCapacity", "not available", "ModifyVolume", "VolumeId", v, "VolumeType", "standard")
	modify("VolumeType", "gp2")
	want("completed 100")

	setPool(model.StoragePool{FreeMiB: 1 << 20})
	modify("VolumeType", "standard", "Size", "100")
	want("modifying 0")
	first := row().PoolMove.Number
	report("default", lifecycle.PoolMoveReport{Number: first, Percent: 40})
	want("optimizing 40")
	c.fails("IncorrectModificationState", v, "ModifyVolume", "VolumeId", v, "Size", "101")
	report("default", lifecycle.PoolMoveReport{Number: first, Failure: "no space"})
	want("failed 0 The volume has its new type and size, but could not move to the pool bulk: no space")

	// The same request tries again, and the old failure does not end it.
	modify("VolumeType", "standard")
	report("default", lifecycle.PoolMoveReport{Number: first, Failure: "no space"})
	want("optimizing 0")
	report("bulk", lifecycle.PoolMoveReport{Number: row().PoolMove.Number, Arrived: true})
	want("completed 100")

	ok[gen.CreateTagsResult](c, "CreateTags", "ResourceId.1", v, "Tag.1.Key", model.TagPool, "Tag.1.Value", "default")
	modify("VolumeType", "standard")
	if got := row(); got.Pool != "bulk" || got.PreferredPool() != "default" {
		t.Errorf("the volume is in %q, and prefers %q", got.Pool, got.PreferredPool())
	}
}
