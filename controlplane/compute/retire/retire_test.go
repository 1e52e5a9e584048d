package retire

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestAHostThatIsDownSaysSo(t *testing.T) {
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return store.Volumes.Put(tx, &model.Volume{ID: "vol-1", Host: "host-1", Made: true, State: model.VolumeAvailable})
	})
	require.NoError(t, err)

	for _, h := range []model.Host{{ID: "host-1", Name: "h1"}, {ID: "host-1", Name: "h1", Up: true}, {ID: "empty", Name: "h1"}} {
		problems := strings.Join(StatusOf(db.Stale(), &h).Problems, "\n")
		if want := h.ID == "host-1" && !h.Up; strings.Contains(problems, "h1 is down") != want {
			t.Errorf("%s, up: %v: the problems are %q", h.ID, h.Up, problems)
		}
	}
}
