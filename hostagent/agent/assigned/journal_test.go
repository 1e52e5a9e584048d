package assigned

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

func neighbour(id string, n int) *agentpb.Item {
	return &agentpb.Item{Key: "nic/" + id, Value: &agentpb.Item_Neighbour{Neighbour: &agentpb.Neighbour{
		Id: id, VpcId: "vpc-1", Groups: []string{"sg-1"}, Addresses: []string{fmt.Sprintf("10.0.0.%d", n)}, Names: []*agentpb.Name{{Host: id, Ip: fmt.Sprintf("10.0.0.%d", n)}},
	}}}
}

func flatVPC(dns bool) *agentpb.Item {
	return &agentpb.Item{Key: "vpc/vpc-1", Value: &agentpb.Item_Vpc{Vpc: &agentpb.VPC{Id: "vpc-1", Flat: true, DnsSupport: dns}}}
}

func sameItems(a, b map[string]*agentpb.Item) bool {
	return maps.EqualFunc(a, b, func(x, y *agentpb.Item) bool { return proto.Equal(x, y) })
}

// TestUpdatesAddUp checks that any sequence of updates gives the expected assignments and changed keys, and that a
// restarted agent loads the same state.
func TestUpdatesAddUp(t *testing.T) {
	dir := t.TempDir()
	run := 0
	rapid.Check(t, func(t *rapid.T) {
		run++
		path := filepath.Join(dir, fmt.Sprint(run), "assignments")
		a := &Set{opts: Options{Path: path}}
		require.NoError(t, a.load())
		defer a.Close()
		want := map[string]*agentpb.Item{}
		for seq := range uint64(rapid.IntRange(1, 12).Draw(t, "updates")) {
			u := &agentpb.Update{Seq: seq + 1, Complete: seq == 0 || rapid.IntRange(0, 9).Draw(t, "complete") == 0}
			before := maps.Clone(want)
			if u.Complete {
				clear(want)
			}
			for n := range 4 {
				id := fmt.Sprint("eni-", n)
				item := rapid.SampledFrom([]*agentpb.Item{
					nil, neighbour(id, rapid.IntRange(1, 3).Draw(t, "address")), flatVPC(n%2 == 0),
					{Key: "remote/" + id, Value: &agentpb.Item_Remote{Remote: &agentpb.Remote{Id: id}}},
					{Key: "boot/i-" + id, Value: &agentpb.Item_Boot{Boot: &agentpb.Boot{InstanceId: "i-" + id, Interfaces: []*agentpb.Interface{{Id: id, VpcId: "vpc-1", PrivateIp: "10.0.0.9"}}}}},
				}).Draw(t, "item")
				if item != nil && !slices.ContainsFunc(u.Put, func(i *agentpb.Item) bool { return i.Key == item.Key }) {
					u.Put, want[item.Key] = append(u.Put, item), item
				}
			}
			for _, key := range slices.Sorted(maps.Keys(before)) {
				if !u.Complete && proto.Equal(want[key], before[key]) && rapid.IntRange(0, 3).Draw(t, "delete") == 0 &&
					!slices.ContainsFunc(u.Put, func(i *agentpb.Item) bool { return i.Key == key }) {
					u.Del = append(u.Del, key)
					delete(want, key)
				}
			}
			changed, err := a.Apply(u)
			require.NoError(t, err)
			for key := range before {
				if slices.Contains(changed, key) == proto.Equal(before[key], want[key]) {
					t.Fatalf("%s was\n%v\nis\n%v\nand changed are %q", key, before[key], want[key], changed)
				}
			}
			again := &Set{opts: Options{Path: path}}
			require.NoError(t, again.load())
			if !sameItems(a.All(), want) || !sameItems(again.All(), want) {
				t.Fatalf("after update %d the host has\n%v\nits next agent\n%v\nand both should have\n%v", u.Seq, a.All(), again.All(), want)
			}
			found := a.Index().ByAddress["vpc-1/10.0.0.9"] != nil
			if has := slices.ContainsFunc(slices.Collect(maps.Keys(want)), func(k string) bool { return k[0] == 'b' }); found != has {
				t.Fatalf("a boot is found by its address: %v, want %v", found, has)
			}
		}
	})
}

// TestOneMoreNeighbour checks that adding a neighbour appends only a few bytes, however many neighbours exist. A file
// that is truncated there, or corrupted earlier, is not accepted as complete.
func TestOneMoreNeighbour(t *testing.T) {
	path := filepath.Join(t.TempDir(), "assignments")
	a := &Set{opts: Options{Path: path}}
	require.NoError(t, a.load())
	u := &agentpb.Update{Complete: true, Seq: 1, Put: []*agentpb.Item{flatVPC(true)}}
	for n := range 5000 {
		u.Put = append(u.Put, neighbour(fmt.Sprintf("eni-%05d", n), n%250))
	}
	if _, err := a.Apply(u); err != nil {
		t.Fatal(err)
	}
	whole, err := os.ReadFile(path)
	require.NoError(t, err)
	for seq := range uint64(3) {
		if _, err := a.Apply(&agentpb.Update{Seq: seq + 2, Put: []*agentpb.Item{neighbour(fmt.Sprint("eni-more-", seq), 1)}}); err != nil {
			t.Fatal(err)
		}
	}
	if now, _ := os.ReadFile(path); string(now) != string(whole) {
		t.Error("the whole set was written again")
	}
	if _, come, now, all := a.Names("vpc-1", 0); len(come) != 5003 || !all {
		t.Errorf("the VPC has %d names", len(come))
	} else if gone, come, _, all := a.Names("vpc-1", now-2); len(gone) != 0 || len(come) != 2 || all {
		t.Errorf("of the last two changes it has %v and %v", gone, come)
	}
	if n := len(a.GroupMembers()["sg-1"]); n != 5003 {
		t.Errorf("the group has %d members", n)
	}
	log, err := os.ReadFile(journalPath(path))
	if err != nil || len(log) > 4096 {
		t.Fatalf("three neighbours took %d bytes, %v", len(log), err)
	}
	count := func(log []byte) (int, error) {
		require.NoError(t, os.WriteFile(journalPath(path), log, 0o600))
		next := &Set{opts: Options{Path: path}}
		err := next.load()
		return len(next.nics) - 5000, err
	}
	one := (len(log) - 32) / 3
	for cut, want := range map[int]int{0: 0, 31: 0, 32: 0, 40: 0, 32 + one: 1, 32 + 3*one - 1: 2, len(log): 3} {
		if n, err := count(log[:cut]); n != want || err != nil {
			t.Errorf("of %d bytes %d updates were read, want %d: %v", cut, n, want, err)
		}
	}
	log[32+one/2]++
	if _, err := count(log); err == nil {
		t.Error("a changed byte is not noticed")
	}
}
