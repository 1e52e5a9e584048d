package accounts_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/controlplane/tenancy/accounts"
)

func TestARemovalDeletesLargeRowsInPortions(t *testing.T) {
	c := newCloud(t)
	a := c.newTenant(3)
	c.update(func(tx *store.Tx) (err error) {
		for n := range 10 {
			row := &model.StackTemplate{
				ID: store.Key(a.id, fmt.Sprint(n)), Owned: model.Owned{Account: a.id}, Body: strings.Repeat("x", 1<<20),
			}
			err = errors.Join(err, store.StackTemplates.Put(tx, row))
		}
		return err
	})

	c.begin(a, accounts.BeginDelete)
	c.step(c.DB, a, 0)
	if left := store.StackTemplates.Len(c.DB.Stale()); left != 8 {
		t.Errorf("one pass has left %d of 10 rows of 1 MiB, want 8", left)
	}
	c.finish(c.DB, a, 0)
}
