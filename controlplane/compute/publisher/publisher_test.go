package publisher

import (
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/catalog"
	"github.com/micacloud/mica/internal/test/require"
)

func TestEveryCatalogImageHasAPublisher(t *testing.T) {
	images, err := catalog.Load()
	require.NoError(t, err)
	for _, i := range images {
		name := imageName(i.Name) + "-0a1b2c3d"
		if e, ok := ByName(name); !ok || len(e.Owner) != 12 || len(e.Names) == 0 || e.RootDevice == "" || CatalogUser(name) != i.User {
			t.Errorf("%s has the entry %+v and the user %q", i.Name, e, CatalogUser(name))
		}
	}
	if _, ok := ByName("amazon-linux-2023"); ok {
		t.Error("an image stands in for Amazon Linux without an alias")
	}
}

func TestUser(t *testing.T) {
	db := store.NewMemory()
	operator := model.Owned{Account: "operator"}
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		for _, a := range []*model.ImageAlias{
			{ID: "1", Image: "rocky-9", As: "amazon-linux-2023"}, {ID: "2", Image: "base", As: "amazon-linux-2023"},
			{ID: "3", Image: "custom", As: "ubuntu/24.04"}, {ID: "4", Image: "debian-12", User: "admin"},
		} {
			if err := store.ImageAliases.Put(tx, a); err != nil {
				return err
			}
		}
		return store.Images.Put(tx, &model.Image{ID: "ami-1", Owned: operator, Name: "alpine-3.24"})
	})
	require.NoError(t, err)
	for name, want := range map[string]string{"rocky-9": "rocky", "base": "ec2-user", "custom": "ubuntu", "debian-12": "admin", "web": ""} {
		if got := User(db.Stale(), "operator", &model.Image{Owned: operator, Name: name}); got != want {
			t.Errorf("%s has the user %q, want %q", name, got, want)
		}
	}
	if got := User(db.Stale(), "operator", &model.Image{Name: "base", OfImage: "ami-1"}); got != "alpine" {
		t.Errorf("another account's copy of Alpine has the user %q", got)
	}
}
