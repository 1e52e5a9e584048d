package sts

import (
	"context"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

const account = "123456789012"

// cloud has a user and a role that trusts it.
func cloud(t *testing.T) *store.Memory {
	t.Helper()
	db := store.NewMemory()
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		if err := store.Accounts.Put(tx, &model.Account{ID: account}); err != nil {
			return err
		}
		if err := store.Identities.Put(tx, &model.Identity{ID: "AIDAADA", Account: account, Kind: model.IAMUser, Name: "ada", Path: "/ops/"}); err != nil {
			return err
		}
		return store.Identities.Put(tx, &model.Identity{ID: "AROADEPLOY", Account: account, Kind: model.IAMRole, Name: "deploy", Path: "/", Role: model.RoleDescription{MaxSession: 7200,
			Trust: `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":{"AWS":"arn:aws:iam::123456789012:user/ops/ada"},"Action":"sts:AssumeRole","Condition":{"StringEquals":{"sts:ExternalId":"x"}}}}`}})
	})
	require.NoError(t, err)
	return db
}

// as runs a handler for a caller.
func as[In, Out any](t *testing.T, db *store.Memory, who action.Identity, handle func(*action.Call, *In) (*Out, error), in In) (out *Out, err error) {
	t.Helper()
	who.Account = account
	err = db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) (err error) {
		out, err = handle(&action.Call{Tx: tx, Account: account, Identity: who}, &in)
		return err
	})
	return out, err
}

func TestGetCallerIdentity(t *testing.T) {
	db := cloud(t)
	for _, c := range []struct {
		who     action.Identity
		arn, id string
	}{
		{action.Identity{User: "root"}, "arn:aws:iam::123456789012:root", account},
		{action.Identity{User: "ada"}, "arn:aws:iam::123456789012:user/ops/ada", "AIDAADA"},
		{action.Identity{Session: &action.Session{Role: "AROADEPLOY", RoleName: "deploy", Name: "s1"}}, "arn:aws:sts::123456789012:assumed-role/deploy/s1", "AROADEPLOY:s1"},
	} {
		out, err := as(t, db, c.who, getCallerIdentity, sts.GetCallerIdentityRequest{})
		require.NoError(t, err)
		if *out.Account != account || *out.Arn != c.arn || *out.UserId != c.id {
			t.Errorf("%s: %s %s %s", c.arn, *out.Account, *out.Arn, *out.UserId)
		}
	}
}

func TestAssumeRole(t *testing.T) {
	db := cloud(t)
	request := func(external string, seconds int64) sts.AssumeRoleRequest {
		return sts.AssumeRoleRequest{RoleArn: new("arn:aws:iam::123456789012:role/deploy"), RoleSessionName: new("s1"), ExternalId: &external, DurationSeconds: &seconds}
	}
	out, err := as(t, db, action.Identity{User: "ada"}, assumeRole, request("x", 7200))
	if err != nil || *out.AssumedRoleUser.AssumedRoleId != "AROADEPLOY:s1" || *out.Credentials.SessionToken == "" {
		t.Fatalf("%v, %v", out, err)
	}
	for name, c := range map[string]struct {
		who  action.Identity
		in   sts.AssumeRoleRequest
		code string
	}{
		"another external id": {action.Identity{User: "ada"}, request("y", 3600), "AccessDenied"},
		"too long":            {action.Identity{User: "ada"}, request("x", 7201), "ValidationError"},
		"root":                {action.Identity{User: "root"}, request("x", 3600), "AccessDenied"},
		"the role itself":     {action.Identity{Session: &action.Session{Role: "AROADEPLOY", RoleName: "deploy", Name: "s1"}}, request("x", 3600), "AccessDenied"},
		"no such role":        {action.Identity{User: "ada"}, sts.AssumeRoleRequest{RoleArn: new("arn:aws:iam::123456789012:role/none"), RoleSessionName: new("s1")}, "AccessDenied"},
		"a name with a space": {action.Identity{User: "ada"}, sts.AssumeRoleRequest{RoleArn: new("arn:aws:iam::123456789012:role/deploy"), RoleSessionName: new("s 1")}, "ValidationError"},
	} {
		if _, err := as(t, db, c.who, assumeRole, c.in); !apierr.Is(err, c.code) {
			t.Errorf("%s: %v, want %s", name, err, c.code)
		}
	}
}

func TestGetSessionToken(t *testing.T) {
	db := cloud(t)
	if out, err := as(t, db, action.Identity{User: "ada"}, getSessionToken, sts.GetSessionTokenRequest{}); err != nil || *out.Credentials.AccessKeyId == "" {
		t.Errorf("%v, %v", out, err)
	}
	if _, err := as(t, db, action.Identity{User: "ada", Session: &action.Session{}}, getSessionToken, sts.GetSessionTokenRequest{}); !apierr.Is(err, "AccessDenied") {
		t.Errorf("a session got another one: %v", err)
	}
}
