package assigned

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"google.golang.org/protobuf/proto"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

const instance = "i-0123456789abcdef0"

func bootItem(epoch int64, want agentpb.Boot_Want) *agentpb.Item {
	return &agentpb.Item{Key: "boot/" + instance, Value: &agentpb.Item_Boot{Boot: &agentpb.Boot{
		InstanceId: instance, Epoch: epoch, Want: want, Vcpus: 1, MemoryMib: 128, RootVolume: "vol-1",
		Interfaces: []*agentpb.Interface{{Id: "eni-0123456789abcdef0", Mac: "02:00:00:00:00:01", VpcId: "vpc-1", SubnetId: "subnet-1", PrivateIp: "10.0.0.5"}},
		Metadata:   &agentpb.Metadata{},
	}}}
}

func volumeItem(deleted bool) *agentpb.Item {
	return &agentpb.Item{Key: "volume/vol-1", Value: &agentpb.Item_Volume{Volume: &agentpb.Volume{Id: "vol-1", SizeGib: 1, InstanceId: instance, Deleted: deleted}}}
}

// TestDamagedAssignments checks that a damaged file is never partly loaded.
func TestDamagedAssignments(t *testing.T) {
	a := &Set{opts: Options{Path: filepath.Join(t.TempDir(), "d", "assignments")}}
	require.NoError(t, a.load())
	if _, err := a.Apply(&agentpb.Update{Complete: true, Seq: 7, Put: []*agentpb.Item{bootItem(1, 0)}}); err != nil {
		t.Fatal(err)
	}
	again := &Set{opts: Options{Path: a.opts.Path}}
	if err := again.load(); err != nil || !proto.Equal(again.Boot(instance), a.Boot(instance)) {
		t.Fatalf("read back: %v", err)
	}
	whole, _ := os.ReadFile(a.opts.Path)
	for _, bad := range [][]byte{whole[:len(whole)-1], whole[:10], append([]byte{1}, whole[1:]...), {}} {
		require.NoError(t, os.WriteFile(a.opts.Path, bad, 0o600))
		if err := (&Set{opts: Options{Path: a.opts.Path}}).load(); err == nil {
			t.Errorf("%d of %d bytes were believed", len(bad), len(whole))
		}
	}
}

// TestApplySaysWhatChanged checks that Apply reports the changed items, keeps the pointers of unchanged items, and
// refuses a gap.
func TestApplySaysWhatChanged(t *testing.T) {
	a := &Set{opts: Options{Path: filepath.Join(t.TempDir(), "assignments")}}
	require.NoError(t, a.load())
	if _, err := a.Apply(&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{bootItem(1, 0), volumeItem(false)}}); err != nil {
		t.Fatal(err)
	}
	before, rev := a.Boot(instance), a.Revision()
	changed, err := a.Apply(&agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{bootItem(1, 0), volumeItem(true)}})
	if err != nil || len(changed) != 1 || changed[0] != "volume/vol-1" || a.Boot(instance) != before || a.Revision() == rev {
		t.Errorf("changed %v, %v; same pointer %v", changed, err, a.Boot(instance) == before)
	}
	two := bootItem(1, 0)
	two.GetBoot().Interfaces[0].Secondary = []*agentpb.PrivateAddress{{PrivateIp: "10.0.0.105"}}
	for _, a := range []string{"10.0.0.5", "10.0.0.105"} {
		if id := newIndex(map[string]*agentpb.Item{two.Key: two}).Interfaces["vpc-1/"+a]; id != "eni-0123456789abcdef0" {
			t.Errorf("%s is of interface %q", a, id)
		}
	}
	if x := a.Index(); x.ByAddress["vpc-1/10.0.0.5"] != before || x.ByMAC["vpc-1/02:00:00:00:00:01"] != before || len(x.ByVPC["vpc-1"]) != 1 {
		t.Errorf("index: %+v", x)
	}
	if _, err := a.Apply(&agentpb.Update{Seq: 3}); !errors.Is(err, ErrGap) {
		t.Errorf("a gap: %v", err)
	}
	if changed, err := a.Apply(&agentpb.Update{Seq: 2, Del: []string{"volume/vol-1"}}); err != nil || len(changed) != 1 || a.Volume("vol-1") != nil {
		t.Errorf("deleted: %v %v", changed, err)
	}
}
