package assigned

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func recordItem(name string, ttl uint32) *agentpb.Item {
	return &agentpb.Item{Key: "record/Z/" + name, Value: &agentpb.Item_RecordSet{RecordSet: &agentpb.RecordSet{Zone: "Z", Name: name, Ttl: ttl}}}
}

// TestRecords: a change is appended and not rewritten, survives a restart, and stays for a guest that the servers forget.
func TestRecords(t *testing.T) {
	opts := Options{Path: filepath.Join(t.TempDir(), "assignments"), IsRunning: func(*agentpb.Boot) bool { return true }}
	a, err := Open(opts)
	require.NoError(t, err)
	apply := func(u *agentpb.Update) {
		t.Helper()
		if _, err := a.Apply(u); err != nil {
			t.Fatal(err)
		}
	}
	check := func(when string) {
		t.Helper()
		sets, _ := a.Records("Z", "1.z.")
		if _, deleted := a.Records("Z", "2.z."); len(sets) != 1 || sets[0].Ttl != 2 || deleted {
			t.Errorf("%s: the changed name has %v; the deleted name exists: %v", when, sets, deleted)
		}
	}
	vpc := &agentpb.VPC{Id: "vpc-1", Flat: true, Zones: []*agentpb.HostedZone{{Id: "Z", Name: "z."}}}
	all := []*agentpb.Item{bootItem(1, 0), {Key: "vpc/vpc-1", Value: &agentpb.Item_Vpc{Vpc: vpc}}}
	for i := range 1000 {
		all = append(all, recordItem(fmt.Sprint(i, ".z."), 1))
	}
	apply(&agentpb.Update{Complete: true, Seq: 1, Put: all})
	apply(&agentpb.Update{Seq: 2, Put: []*agentpb.Item{recordItem("1.z.", 2)}, Del: []string{"record/Z/2.z."}})
	if _, appended := a.Cost(); appended == 0 || appended > 200 || len(a.items) != 2 {
		t.Errorf("one change appended %d bytes; %d items are copied for other changes", appended, len(a.items))
	}
	check("after the change")
	a.Close()
	if a, err = Open(opts); err != nil {
		t.Fatal(err)
	}
	check("after a restart")
	apply(&agentpb.Update{Complete: true, Seq: 1})
	check("for a kept guest")
	require.NoError(t, a.ForgetKept(instance))
	if _, exists := a.Records("Z", "z."); exists {
		t.Error("the zone stays after its last guest has gone")
	}
}
