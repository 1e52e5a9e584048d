package sts

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/wire/gen/sts"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/test/require"
)

// trusting returns a cloud with the issuer id.example, and with roles that trust everybody for some actions.
func trusting(t *testing.T, roles map[string]string) *store.Memory {
	db := cloud(t)
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error {
		err := store.OIDCProviders.Put(tx, &model.OIDCProvider{ID: arn.IAM(account, "oidc-provider/id.example"), Account: account, URL: "id.example", Clients: []string{"mica"}})
		for name, rest := range roles {
			role := model.RoleDescription{MaxSession: 3600, Trust: `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Principal":"*",` + rest + `}}`}
			err = errors.Join(err, store.Identities.Put(tx, &model.Identity{ID: "AROA" + name, Account: account, Kind: model.IAMRole, Name: name, Path: "/", Role: role}))
		}
		return err
	})
	require.NoError(t, err)
	return db
}

func callerWith(t *testing.T, db *store.Memory, c *sts.Credentials) action.Identity {
	key, err := auth.SessionsFrom(db)(t.Context(), *c.AccessKeyId, *c.SessionToken)
	if err != nil || key == nil {
		t.Fatal(key, err)
	}
	return action.Identity{Session: key.Session}
}

func TestSourceIdentityAndTagsReachChainedSessions(t *testing.T) {
	db := trusting(t, map[string]string{
		"any": `"Action":"sts:*"`, "plain": `"Action":"sts:AssumeRole"`,
		"strict": `"Action":"sts:*","Condition":{"StringEquals":{"aws:SourceIdentity":"ada","aws:PrincipalTag/team":"a"},"Null":{"aws:PrincipalTag/local":"true"}}`,
	})
	tag := func(keys ...string) (out []*sts.Tag) {
		for _, key := range keys {
			out = append(out, &sts.Tag{Key: &key, Value: new("a")})
		}
		return out
	}
	assume := func(who action.Identity, role, code string, in sts.AssumeRoleRequest) action.Identity {
		t.Helper()
		in.RoleArn, in.RoleSessionName = new(arn.IAM(account, "role/"+role)), new("s1")
		out, err := as(t, db, who, assumeRole, in)
		if (code == "" && err != nil) || (code != "" && !apierr.Is(err, code)) {
			t.Fatalf("%s: %v, want the code %q", role, err, code)
		}
		if err != nil {
			return who
		}
		return callerWith(t, db, out.Credentials)
	}
	ada := action.Identity{User: "ada"}
	assume(ada, "plain", "AccessDenied", sts.AssumeRoleRequest{SourceIdentity: new("ada")})
	assume(ada, "plain", "AccessDenied", sts.AssumeRoleRequest{Tags: tag("team")})
	assume(ada, "any", "InvalidParameterValue", sts.AssumeRoleRequest{Tags: tag("team", "Team")})
	assume(ada, "any", "InvalidParameterValue", sts.AssumeRoleRequest{TransitiveTagKeys: []string{"team"}})
	assume(ada, "any", "ValidationError", sts.AssumeRoleRequest{Tags: tag("aws:key/aws:SourceIdentity")})
	first := assume(ada, "any", "", sts.AssumeRoleRequest{SourceIdentity: new("ada"), Tags: tag("team", "local"), TransitiveTagKeys: []string{"TEAM"}})
	assume(first, "any", "AccessDenied", sts.AssumeRoleRequest{SourceIdentity: new("bob")})
	assume(first, "any", "InvalidParameterValue", sts.AssumeRoleRequest{Tags: tag("team")})
	assume(first, "strict", "AccessDenied", sts.AssumeRoleRequest{})
	assume(assume(first, "any", "", sts.AssumeRoleRequest{}), "strict", "", sts.AssumeRoleRequest{})
}

func TestClaimsAreConditionKeys(t *testing.T) {
	db := trusting(t, map[string]string{
		"ci":   `"Action":"sts:AssumeRoleWithWebIdentity","Condition":{"StringEquals":{"id.example:ref":"main","id.example:project_id":"12345678"}}`,
		"next": `"Action":"sts:AssumeRole","Condition":{"StringEquals":{"id.example:sub":"job"}}`,
	})
	for _, test := range []struct {
		claims claims
		code   string
	}{
		{claims{"ref": "main", "project_id": 12345678}, ""},
		{claims{"ref": "fork", "project_id": 12345678}, "AccessDenied"},
		{claims{"ref": "main"}, "AccessDenied"},
		{claims{"ref": "main", "project_id": "12345678", awsClaim + "tags/principal_tags/team": "a"}, "AccessDenied"}, // it needs sts:TagSession
	} {
		test.claims["iss"], test.claims["sub"], test.claims["aud"] = "https://id.example", "job", "mica"
		payload, _ := json.Marshal(test.claims)
		verified := func(c *action.Call, in *sts.AssumeRoleWithWebIdentityRequest) (*sts.AssumeRoleWithWebIdentityResponse, error) {
			c.Prepared = readToken(c, in)
			return assumeRoleWithWebIdentity(c, in)
		}
		out, err := as(t, db, action.Identity{User: action.Nobody}, verified, sts.AssumeRoleWithWebIdentityRequest{
			RoleArn: new(arn.IAM(account, "role/ci")), RoleSessionName: new("s1"), WebIdentityToken: new("h." + base64.RawURLEncoding.EncodeToString(payload) + ".s"),
		})
		if err == nil { // the session keeps the subject
			_, err = as(t, db, callerWith(t, db, out.Credentials), assumeRole, sts.AssumeRoleRequest{RoleArn: new(arn.IAM(account, "role/next")), RoleSessionName: new("s2")})
		}
		if (test.code == "" && err != nil) || (test.code != "" && (out != nil || !apierr.Is(err, test.code))) {
			t.Errorf("%v: %v, want the code %q", test.claims, err, test.code)
		}
	}
}
