package console

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/net/upload"
	"github.com/micacloud/mica/internal/test/require"
)

// A file is stored only for a request that ImportImage accepts, and only if all of it arrives.
func TestUploadImage(t *testing.T) {
	withPolicies := func(deps *services.Config, front *server.Config) { front.Access = services.New(*deps).Access }
	cloud, dir := servicetest.New(t, withPolicies), t.TempDir()
	api, _ := url.Parse(cloud.URL)
	spool, err := upload.NewSpool(dir, servicetest.Operator)
	err = errors.Join(err, cloud.DB.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Transfers, h.Repository, h.Features = true, "repository", []string{model.FeatureVerifiedImports}
		return errors.Join(store.Hosts.Put(tx, &h),
			store.Identities.Put(tx, &model.Identity{ID: "AIDAGUEST", Account: servicetest.Account, Kind: model.IAMUser, Name: "guest"}),
			store.AccessKeys.Put(tx, &model.AccessKey{ID: "AKGUEST", Secret: "secret", Account: servicetest.Account, User: "guest"}))
	}))
	require.NoError(t, err)
	c := New(Config{API: httputil.NewSingleHostReverseProxy(api), DB: cloud.DB, Uploads: spool, Log: slog.New(slog.DiscardHandler)})
	const root = "AK" + servicetest.Account
	for _, step := range []struct {
		key, query, want string
		read             bool
		files            int
	}{
		{"AKGUEST", "Size=4&Name=web", "UnauthorizedOperation", false, 0},
		{root, "Size=4&Name=web&Public=true", "operator account", false, 0},
		{root, "Size=0&Name=web", "the file is empty", false, 0},
		{root, "Size=999999999999999&Name=web", "larger than 256 GiB", false, 0},
		{root, "Size=4&Name=web&DryRun=true", "{}", false, 0},
		{root, "Size=5&Name=web", "interrupted", true, 0},
		{root, "Size=4&Name=web", "<importTaskId>import-ami-", true, 1},
		{root, "Size=4&Name=web", "already in use", false, 1},
	} {
		body := strings.NewReader("disk")
		who := &session{Temporary: auth.Temporary{AccessKey: step.key, Secret: "secret"}, Account: servicetest.Account}
		w := httptest.NewRecorder()
		r := httptest.NewRequestWithContext(context.WithValue(t.Context(), sessionKey{}, who), http.MethodPost, cloud.URL+"?"+step.query, io.NopCloser(body))
		r.SetPathValue("region", servicetest.Region)
		c.uploadImage(w, r)
		files, _ := os.ReadDir(dir)
		if !strings.Contains(w.Body.String(), step.want) || (body.Len() == 0) != step.read || len(files) != step.files {
			t.Errorf("%+v: %d files, %d bytes unread: %s", step, len(files), body.Len(), w.Body)
		}
	}
}
