package console

import (
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestPagesGetAnImagesLoginUser(t *testing.T) {
	cloud := servicetest.New(t, nil)
	api, err := url.Parse(cloud.URL)
	require.NoError(t, err)
	c := New(Config{API: httputil.NewSingleHostReverseProxy(api), DB: cloud.DB, Log: slog.New(slog.DiscardHandler)})
	r := httptest.NewRequest(http.MethodPost, cloud.URL, nil)
	r.Header.Set("User-Agent", "Mozilla/5.0")
	key := auth.Temporary{AccessKey: "AK" + servicetest.Operator, Secret: "secret"}
	out, err := client.Do(t.Context(), c.client(r, key, servicetest.Region), &gen.DescribeImagesRequest{})
	if err != nil || len(out.Images) != 1 || client.Tag(out.Images[0].Tags, model.TagLoginUser) != "debian" {
		t.Errorf("%v: %v", err, out.Images)
	}
}

func TestSingleSignOnTakesTheAccountsName(t *testing.T) {
	const account = "111111111111"
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(store.Accounts.Put(tx, &model.Account{ID: account, Name: "Team A", Alias: "north"}),
			store.Identities.Put(tx, &model.Identity{ID: "role", Account: account, Kind: model.IAMRole, Name: "staff"}))
	})
	require.NoError(t, err)
	for typed, want := range map[string]bool{account: true, "north": true, "Team A": true, "Team B": false, "": false} {
		if role, _ := roleNamed(db.Stale(), typed, "staff"); (role != nil) != want {
			t.Errorf("%q: %v", typed, role)
		}
	}
}
