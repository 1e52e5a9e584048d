package assigned

import (
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/proto/agentpb"
)

// TestKindsFollowUpdates compares the index with a scan of all items, after incremental and complete updates.
func TestKindsFollowUpdates(t *testing.T) {
	set, err := Open(Options{Path: filepath.Join(t.TempDir(), "assignments"), Volatile: true})
	require.NoError(t, err)
	defer set.Close()

	// Only servers that send flat VPCs get incremental updates.
	flat := &agentpb.Item{Key: "vpc/vpc-1", Value: &agentpb.Item_Vpc{Vpc: &agentpb.VPC{Id: "vpc-1", Flat: true}}}
	volumes := []string{"vol-1", "vol-2", "vol-3", "vol-4"}
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(from []string) string { return from[random.IntN(len(from))] }

	for seq := range uint64(300) {
		id := pick(volumes)
		volume := &agentpb.Volume{Id: id, Renames: pick(append(volumes, "", ""))}
		update := &agentpb.Update{Seq: seq, Complete: seq%50 == 0, Put: []*agentpb.Item{flat}}
		if random.IntN(3) == 0 {
			update.Del = []string{"volume/" + id}
		} else {
			update.Put = append(update.Put, &agentpb.Item{Key: "volume/" + id, Value: &agentpb.Item_Volume{Volume: volume}})
		}
		_, err := set.Apply(update)
		require.NoError(t, err)

		all := set.All()
		var want, got []*agentpb.Item
		for _, key := range slices.Sorted(maps.Keys(all)) {
			if strings.HasPrefix(key, "volume/") {
				want = append(want, all[key])
			}
		}
		set.Each("volume/", func(item *agentpb.Item) { got = append(got, item) })
		if !slices.Equal(got, want) {
			t.Fatalf("update %d: Each gave %v, want %v", seq, got, want)
		}

		for _, id := range volumes {
			awaits := slices.ContainsFunc(want, func(item *agentpb.Item) bool { return item.GetVolume().Renames == id })
			if set.AwaitsTakeOver(id) != awaits {
				t.Fatalf("update %d: AwaitsTakeOver(%s) is not %t with %v", seq, id, awaits, want)
			}
		}
	}
}
