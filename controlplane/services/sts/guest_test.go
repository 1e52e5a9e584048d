package sts

import (
	"context"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// The API accepts a guest's credentials as a session of its role.
func TestForGuest(t *testing.T) {
	db := cloud(t)
	const trust = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole"}}`
	ask := func(profile string) (g *Guest) {
		t.Helper()
		err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) (err error) {
			g, err = ForGuest(tx, &model.Instance{ID: "i-1", Owned: model.Owned{Account: account, Region: "north-1"}, Profile: model.ProfileAssociation{ID: "iip-assoc-1", Profile: profile}})
			return err
		})
		require.NoError(t, err)
		return g
	}
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		for id, role := range map[string]string{"AIPAWEB": "AROAWEB", "AIPADEPLOY": "AROADEPLOY", "AIPABARE": ""} {
			if err := store.InstanceProfiles.Put(tx, &model.InstanceProfile{ID: id, Account: account, Name: id, Path: "/", Role: role}); err != nil {
				return err
			}
		}
		return store.Identities.Put(tx, &model.Identity{ID: "AROAWEB", Account: account, Kind: model.IAMRole, Name: "web", Path: "/", Role: model.RoleDescription{Trust: trust}})
	})
	require.NoError(t, err)
	for _, profile := range []string{"AIPABARE", "AIPAGONE"} {
		if g := ask(profile); g.Role != "" || g.Temporary != nil {
			t.Errorf("%s gives %v", profile, g)
		}
	}
	if g := ask("AIPADEPLOY"); g.Role != "deploy" || g.Temporary != nil {
		t.Errorf("a role that does not trust EC2 gives %v", g)
	}
	g := ask("AIPAWEB")
	key, err := auth.SessionsFrom(db)(context.Background(), g.AccessKey, g.Token)
	if err != nil || key == nil || key.Secret != g.Secret || time.Until(key.Session.Ends) < 5*time.Hour {
		t.Fatalf("%+v, %v", key, err)
	}
	out, err := as(t, db, action.Identity{Session: key.Session}, getCallerIdentity, sts.GetCallerIdentityRequest{})
	if err != nil || *out.Arn != "arn:aws:sts::"+account+":assumed-role/web/i-1" {
		t.Errorf("%v, %v", out, err)
	}
}
