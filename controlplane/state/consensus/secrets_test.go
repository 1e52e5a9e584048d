package consensus

import (
	"bytes"
	"testing"
	"testing/synctest"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// All servers store the same sealed secrets and can decrypt them, also after a leader change and a restart.
func TestSecretsOfACluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		keys := seal.New()
		c := newCluster(t, 3, func(cfg *Config) { cfg.Keys = keys })
		defer c.close()
		put := func(id string) {
			t.Helper()
			if err := c.anywhere(func(tx *store.Tx) error {
				return store.AccessKeys.Put(tx, &model.AccessKey{ID: id, Secret: "planted " + id, Account: "a", User: "root"})
			}); err != nil {
				t.Fatal(err)
			}
		}
		c.leader()
		put("one")
		i, _ := c.leader()
		c.stop(i)
		c.leader()
		put("two")
		c.start(i)
		put("three")
		c.sameBytes()
		for _, n := range c.nodes {
			if bytes.Contains(stateBytes(t, n.Node), []byte("planted")) {
				t.Errorf("%s has readable secrets", n.name)
			}
			for _, id := range []string{"one", "two", "three"} {
				if k := store.AccessKeys.Get(n.Stale(), id); k == nil || k.Secret != "planted "+id {
					t.Errorf("%s: %s is %+v", n.name, id, k)
				}
			}
		}
	})
}
