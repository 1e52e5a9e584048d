package s3_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/objects"
	"github.com/micacloud/mica/controlplane/objects/objectstest"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestMain(m *testing.M) {
	objectstest.Main()
	os.Exit(m.Run())
}

// withDirectory returns an account whose buckets are in a real store.
func withDirectory(t *testing.T) (*servicetest.Caller, *objects.Router) {
	router := objectstest.New(t, objects.Location{})
	return servicetest.NewCaller(t, "s3", func(cfg *services.Config) { cfg.Objects = router }).Root(servicetest.Account, servicetest.Region), router
}

// wantFinding checks that doctor has one finding, which contains a text. An empty text means no findings.
func wantFinding(t *testing.T, c *servicetest.Caller, want string) {
	t.Helper()
	if found := c.Env.Findings(t.Context(), c.DB.Stale()); len(found) != min(len(want), 1) || !strings.Contains(fmt.Sprint(found), want) {
		t.Errorf("doctor finds %v, want %q", found, want)
	}
}

func TestMissingStoreIsReportedWithItsBuckets(t *testing.T) {
	c, router := withDirectory(t)
	for n := range 5 {
		c.Do(`CreateBucket {"Bucket":"data%d"}`, n)
	}
	router.Close()
	wantFinding(t, c, "(5 in all: data0, data1, data2, ...)")
}

func TestRemainsOfAnAccountAreReported(t *testing.T) {
	c, router := withDirectory(t)
	setAccount := func(a model.Account) { c.Update(func(tx *store.Tx) error { return store.Accounts.Put(tx, &a) }) }
	setAccount(model.Account{ID: servicetest.Account, LastReset: time.Now()})
	c.Do(`CreateBucket {"Bucket":"data"}`)
	b := c.Env.Bucket(c.DB.Stale(), "data")
	require.NoError(t, b.SetAside(t.Context()))
	require.NoError(t, b.Create(t.Context()))
	wantFinding(t, c, "")

	c.Do(`DeleteBucket {"Bucket":"data"}`)
	aside := filepath.Join(router.Location.Dir, "damaged")
	wantFinding(t, c, "(1 in all: damaged/"+b.ID)

	setAccount(model.Account{ID: servicetest.Account})
	wantFinding(t, c, "")

	c.Update(func(tx *store.Tx) error { return store.Accounts.Delete(tx, servicetest.Account) })
	require.NoError(t, b.Create(t.Context())) // a copy that a move has left behind
	wantFinding(t, c, "(2 in all: buckets/"+b.ID)

	require.NoError(t, b.Remove(t.Context()))
	require.NoError(t, os.RemoveAll(aside))
	wantFinding(t, c, "")
}
