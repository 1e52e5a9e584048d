package server

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// The keys of rows from older servers have no service name. These rows stay valid as long as any other token.
func TestTokensThatOlderServersKept(t *testing.T) {
	const run = "Action=RunInstances&ImageId=ami-1&MinCount=1&MaxCount=1&ClientToken=t"
	f := newFixture(t, Config{})
	f.post(run)
	const key = account + "/eu-central-1/"
	err := f.db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		row := *store.ClientTokens.Get(tx, key+"ec2:RunInstances/t")
		if err := store.ClientTokens.Delete(tx, row.ID); err != nil {
			return err
		}
		row.ID = key + "RunInstances/t"
		return store.ClientTokens.Put(tx, &row)
	})
	require.NoError(t, err)
	if a := f.post(run); !strings.Contains(a.text, ">again<") || f.ran != 1 {
		t.Errorf("it ran %d times: %s", f.ran, a.text)
	}
	if a := f.post(run + "&EbsOptimized=true"); a.code != "IdempotentParameterMismatch" {
		t.Errorf("other parameters: %s", a.code)
	}
	var rows []string
	for row := range store.ClientTokens.List(f.db.Stale()) {
		rows = append(rows, row.ID)
	}
	if len(rows) != 1 {
		t.Errorf("there are %q", rows)
	}
}
