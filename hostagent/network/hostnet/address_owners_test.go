package hostnet

import (
	"net/netip"
	"testing"

	"github.com/micacloud/mica/netplane/plan"
	"github.com/micacloud/mica/proto/agentpb"
)

// An address that moves between guests has no owner until the kernel is updated. Until then, the old guest can still
// send from it, and could read the new guest's data.
func TestAMovedAddressIsNobodysForAWhile(t *testing.T) {
	a := newSet(t)
	h := addressOwners{guests: guests{a}}
	assign := func(seq uint64, owner string) {
		t.Helper()
		u := &agentpb.Update{Complete: true, Seq: seq}
		for i, id := range []string{"i-1", "i-2"} {
			n := &agentpb.Interface{VpcId: "vpc-1", PrivateIp: []string{"10.0.0.1", "10.0.0.2"}[i]}
			if id == owner {
				n.Secondary = []*agentpb.PrivateAddress{{PrivateIp: "10.0.0.9"}}
			}
			meta := &agentpb.InterfaceMeta{VpcId: "vpc-1"}
			for _, s := range n.Secondary {
				meta.Secondary = append(meta.Secondary, &agentpb.AddressMeta{PrivateIp: s.PrivateIp})
			}
			u.Put = append(u.Put, &agentpb.Item{Key: "boot/" + id, Value: &agentpb.Item_Boot{Boot: &agentpb.Boot{
				InstanceId: id, Interfaces: []*agentpb.Interface{n}, Metadata: &agentpb.Metadata{Interfaces: []*agentpb.InterfaceMeta{meta}},
			}}})
		}
		if _, err := a.Apply(u); err != nil {
			t.Fatal(err)
		}
	}
	want := func(reason, first, moved string) {
		t.Helper()
		for ip, owner := range map[string]string{"10.0.0.1": first, "10.0.0.9": moved} {
			if got := h.Boot("vpc-1", netip.MustParseAddr(ip)).GetInstanceId(); got != owner {
				t.Errorf("%s: %s is %q's, want %q", reason, ip, got, owner)
			}
		}
	}
	applied := func(ok bool) { h.markApplied([]plan.VPC{{ID: "vpc-1"}}, a.Index(), func(string) bool { return ok }) }
	assign(1, "i-1")
	want("the kernel has no network yet", "", "")
	applied(true)
	want("all is in force", "i-1", "i-1")
	assign(2, "i-2")
	want("the address is assigned to another", "i-1", "")
	applied(false)
	want("the kernel failed", "i-1", "")
	applied(true)
	want("the kernel has it", "i-1", "i-2")
}
