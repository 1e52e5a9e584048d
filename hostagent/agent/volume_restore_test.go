package agent

import (
	"testing"

	"github.com/micacloud/mica/proto/agentpb"
)

func TestOnlyANewRestoreSetsFilesAside(t *testing.T) {
	restored := func(filled int64, written bool) *agentpb.Volume {
		return &agentpb.Volume{Id: testVolume, Restored: true, Exists: written, Label: &agentpb.VolumeLabel{Filled: filled}}
	}
	for name, c := range map[string]struct {
		had, next *agentpb.Volume
		want      int
	}{
		"the host did not have it":      {nil, restored(1, false), 1},
		"a migration was to bring it":   {&agentpb.Volume{Incoming: true}, restored(1, false), 1},
		"it is restored a second time":  {restored(1, true), restored(2, false), 1},
		"the restore continues":         {restored(1, false), restored(1, false), 0},
		"the server was upgraded":       {&agentpb.Volume{Restored: true}, restored(1, false), 0},
		"a guest has written to it":     {nil, restored(1, true), 0},
		"it is not being restored here": {nil, &agentpb.Volume{Id: testVolume}, 0},
	} {
		h := newStorageHost(t, "host-a", nil)
		if c.had != nil {
			h.assign(c.had)
		}
		update := &agentpb.Update{Put: []*agentpb.Item{{}, {Value: &agentpb.Item_Volume{Volume: c.next}}}}
		if got := h.restoresBegunBy(update); len(got) != c.want {
			t.Errorf("%s: %v", name, got)
		}
	}
}
