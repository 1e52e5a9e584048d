package adminapi

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestFleet(t *testing.T) {
	db := store.NewMemory()
	call := bench(t, &API{DB: db})
	add := func(id string, want model.Desired) {
		err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
			if err := store.Hosts.Put(tx, &model.Host{ID: "host-1"}); err != nil {
				return err
			}
			return store.Instances.Put(tx, &model.Instance{ID: id, Owned: model.Owned{Account: "2"}, Desired: want})
		})
		require.NoError(t, err)
	}
	list := func(tag string) (out Fleet) {
		_, body := call("GET", "/v1/fleet?tag="+tag, "")
		if err := json.Unmarshal([]byte(body), &out); err != nil {
			t.Fatal(body)
		}
		return out
	}
	add("i-1", model.WantStopped)
	first := list("")
	add("i-2", model.WantTerminated)
	if again := list(first.Tag); len(first.Instances) != 1 || again.Instances != nil || again.Tag != first.Tag {
		t.Errorf("first %+v, and without a visible change %+v", first, again)
	}
	add("i-3", model.WantStopped)
	if changed := list(first.Tag); len(changed.Instances) != 2 {
		t.Errorf("after a change: %+v", changed)
	}
	// The operator cannot start an instance that its owner stopped.
	if _, body := call("POST", "/v1/hosts/host-1/start-drained", `{"instances":["i-1","i-none"]}`); strings.Count(body, "not stopped by a drain") != 2 {
		t.Errorf("starting instances that no drain stopped: %s", body)
	}
}

func TestAStoppedInstanceIsOnTheHostOfItsDisk(t *testing.T) {
	c := newTwoHosts(t, "")
	c.update(func(tx *store.Tx) error {
		return errors.Join(
			store.Instances.Put(tx, &model.Instance{ID: "i-1", Desired: model.WantStopped, Epoch: 1, RootVolume: "vol-1"}),
			store.Boots.Put(tx, &model.Boot{ID: model.BootID("i-1", 1), Instance: "i-1", Epoch: 1, Host: "h1", Phase: model.PhaseReleased}),
			store.Volumes.Put(tx, &model.Volume{ID: "vol-1", Host: "h2", Instance: "i-1"}),
		)
	})

	v := c.DB.Stale()
	if got := c.view(v, store.Instances.Get(v, "i-1")); got.Host != "h2" {
		t.Errorf("the instance is %s on %s, want h2", got.State, got.Host)
	}
}
