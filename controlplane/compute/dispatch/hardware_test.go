package dispatch

import (
	"errors"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

func TestHardwareIsAssigned(t *testing.T) {
	db := store.NewMemory()
	world(t, db)
	if got := Assignments(db.Stale(), hostA)["boot/"+instance].GetBoot(); got.Hardware != nil || got.Vcpus != 1 {
		t.Errorf("a boot of an earlier release is assigned as %v", got)
	}
	hardware := model.Hardware{Cores: 3, Threads: 2, Nested: model.NestedDisabled, NetQueues: 6, IOThreads: 4}
	update(t, db, func(tx *store.Tx) error {
		b, h := *store.Boots.Get(tx, model.BootID(instance, 1)), *store.Hosts.Get(tx, hostA)
		b.VCPUs, b.Hardware, h.Features = 16, hardware, []string{model.FeatureSavedMemory, model.FeatureHardware}
		return errors.Join(store.Boots.Put(tx, &b), store.Hosts.Put(tx, &h),
			store.Images.Put(tx, &model.Image{ID: "ami-1", Owned: owner}),
			store.FastLaunches.Put(tx, &model.FastLaunch{ID: "old", Owned: owner, Image: "ami-1", VCPUs: 2}))
	})
	all := Assignments(db.Stale(), hostA)
	got := all["boot/"+instance].GetBoot()
	want := &agentpb.Hardware{Cores: 3, Threads: 2, Nested: agentpb.Hardware_DISABLED, NetQueues: 6, IoThreads: 4}
	if got.Vcpus != 6 || !proto.Equal(got.Hardware, want) || fromHardware(got.Hardware) != hardware {
		t.Errorf("%d vCPUs and %v, want 6 and %v", got.Vcpus, got.Hardware, want)
	}
	if got := all["template/old"].GetTemplate().GetGuest().GetHardware(); got.GetCores() != 1 || got.GetThreads() != 2 {
		t.Errorf("a template that was enabled before schema 6 gets %v", got)
	}
}
