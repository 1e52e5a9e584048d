package console

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestGuestAccessFollowsPolicy(t *testing.T) {
	const account = servicetest.Account
	cloud := servicetest.New(t, func(_ *services.Config, cfg *server.Config) { cfg.Access = new(iam.Access) })
	root := servicetest.NewCaller(t, "ec2")
	root.DB = cloud.DB
	launch := func(team string) string {
		id := root.Do(`RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1}`, servicetest.Image).Get("Instances.0.InstanceId")
		root.Update(func(tx *store.Tx) error {
			i := *store.Instances.Get(tx, id)
			boot := *lifecycle.Boot(tx, &i)
			i.Tags, boot.Phase = model.Tags{"team": team}, model.PhaseRunning
			if err := store.Instances.Put(tx, &i); err != nil {
				return err
			}
			return store.Boots.Put(tx, &boot)
		})
		return id
	}
	red, blue := launch("red"), launch("blue")
	root.User(`{"Effect":"Allow","Action":"ec2-instance-connect:SendSerialConsoleSSHPublicKey","Resource":"*",
		"Condition":{"StringEquals":{"aws:ResourceTag/team":"red"}}}`)
	root.Update(func(tx *store.Tx) error {
		return store.AccessKeys.Put(tx, &model.AccessKey{ID: "AKUSER", Secret: "secret", Account: account, User: "user0"})
	})
	api, err := url.Parse(cloud.URL)
	require.NoError(t, err)
	c := New(Config{API: httputil.NewSingleHostReverseProxy(api), DB: cloud.DB, Regions: []string{servicetest.Region}, Log: slog.New(slog.DiscardHandler)})
	check := func(account, key, id, refusal string) {
		t.Helper()
		s := &session{Temporary: auth.Temporary{AccessKey: key, Secret: "secret"}, Account: account}
		r := httptest.NewRequestWithContext(context.WithValue(t.Context(), sessionKey{}, s), http.MethodGet, cloud.URL, nil)
		if err := c.authorizeGuest(r, id); (err == nil) != (refusal == "") || (err != nil && !strings.Contains(err.Error(), refusal)) {
			t.Errorf("%s opens %s: %v, want %q", key, id, err, refusal)
		}
	}
	check(account, "AK"+account, blue, "")
	check(account, "AKUSER", red, "")
	check(account, "AKUSER", blue, "not authorized to perform: ec2-instance-connect:SendSerialConsoleSSHPublicKey")
	check(servicetest.Operator, "AK"+servicetest.Operator, red, "does not exist")
	root.Do(`DisableSerialConsoleAccess {}`)
	check(account, "AK"+account, red, "Serial console access is disabled")
}
