package adminapi

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestImageAliases(t *testing.T) {
	a := &API{DB: store.NewMemory(), Access: Access{Account: "operator"}, Quotas: Quotas{Regions: []string{"east", "west"}}}
	image := func(id, account, name string) *model.Image {
		return &model.Image{ID: id, Owned: model.Owned{Account: account, Region: "east"}, Name: name, Digest: "00", Arch: "arm64", State: "available"}
	}
	err := a.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(store.Images.Put(tx, image("ami-1", "operator", "base")), store.Images.Put(tx, image("ami-2", "tenant", "theirs")))
	})
	require.NoError(t, err)
	add := func(body string) error {
		_, err := a.addImageAlias(httptest.NewRequestWithContext(t.Context(), http.MethodPost, PathImageAliases, strings.NewReader(body)))
		return err
	}
	for body, says := range map[string]string{
		`{"Image":"ami-2","As":"fck-nat"}`:                 "no available image",
		`{"Image":"base","As":"windows"}`:                  "expected one of amazon-linux-2023",
		`{"Image":"base","ForeignID":"centos"}`:            "invalid --id",
		`{"Image":"base"}`:                                 "specify --as",
		`{"Image":"base","Owner":"amazon"}`:                "together",
		`{"Image":"base","Owner":"self","Name":"web"}`:     "invalid --owner",
		`{"Image":"base","Owner":"amazon","Name":"web-*"}`: "invalid --name",
		`{"Image":"base","Parameters":["/web/image"]}`:     "invalid --parameter",
		`{"Image":"base","User":"-v"}`:                     "invalid --user",
		`{"Image":"base","RootDevice":"/dev/sdb"}`:         "invalid --root-device",
		`{"Image":"base","As":"fck-nat","Owner":"amazon"}`: "cannot be combined",
	} {
		if err := add(body); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: got %v, want %q", body, err, says)
		}
	}
	wantList := func(want ...string) {
		t.Helper()
		rows, err := a.imageAliases(httptest.NewRequestWithContext(t.Context(), http.MethodGet, PathImageAliases, nil))
		require.NoError(t, err)
		var got []string
		for _, i := range rows.([]PublishedImage) {
			got = append(got, strings.Join([]string{i.Region, i.Alias, i.User, store.Images.Get(a.DB.Stale(), i.ID).RootDevice}, " "))
		}
		if !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	for range 2 {
		require.NoError(t, add(`{"Image":"ami-1","As":"ubuntu-24.04","AllRegions":true}`))
	}
	wantList("east ubuntu/24.04 ubuntu /dev/sda1", "west ubuntu/24.04 ubuntu /dev/sda1")
	require.NoError(t, add(`{"Image":"base","Owner":"amazon","Name":"web-{arch}","User":"admin","RootDevice":"/dev/xvda"}`))
	remove := httptest.NewRequestWithContext(t.Context(), http.MethodDelete, PathImageAliases+"?image=base&key=ubuntu/24.04", nil)
	if _, err := a.removeImageAliases(remove); err != nil {
		t.Fatal(err)
	}
	wantList("east web-{arch} admin /dev/xvda", "west web-{arch} admin /dev/xvda")
	if _, err := a.removeImageAliases(remove); err == nil {
		t.Error("removing the alias again succeeded")
	}
}
