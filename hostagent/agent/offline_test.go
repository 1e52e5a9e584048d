package agent

import (
	"testing"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestOfflineBatchesFollowTheStartOrder(t *testing.T) {
	guest := func(id, account string, order *int32) *agentpb.Boot {
		return &agentpb.Boot{InstanceId: id, StartOrder: order, Metadata: &agentpb.Metadata{Account: account}}
	}
	router := guest("router", "1", nil)
	router.Interfaces = []*agentpb.Interface{{}}
	all := []*agentpb.Boot{
		router, guest("db", "1", new(int32(0))), guest("web-1", "1", new(int32(20))), guest("web-2", "1", new(int32(20))),
		guest("plain", "1", nil), guest("stranger", "2", nil),
	}

	for cpus, batches := range map[int][]int{64: {0, 0, 1, 1, 2, 0}, 2: {0, 0, 2, 2, 4, 2}} {
		for n, b := range all {
			if got := offlineBatch(b, all, cpus); got != batches[n] {
				t.Errorf("with %d CPUs, %s is in batch %d, want %d", cpus, b.InstanceId, got, batches[n])
			}
		}
	}
}
