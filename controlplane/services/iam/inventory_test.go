package iam_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestPoliciesAreListedWithTheirKeys(t *testing.T) {
	w := newWorld(t)
	document := func(statement, key string) string {
		return `{"Version":"2012-10-17","Statement":{"Effect":"Allow",` + statement + `,"Condition":{"Null":{"` + key + `":"true"}}}}`
	}
	w.does("CreateUser", "UserName", "amy")
	w.does("PutUserPolicy", "UserName", "amy", "PolicyName", "stop", "PolicyDocument", document(`"Action":"ec2:Stop*","Resource":"*"`, "a:Stop"))
	w.does("CreatePolicy", "PolicyName", "start", "PolicyDocument", document(`"Action":"ec2:Start*","Resource":"*"`, "a:Start"))
	w.does("AttachUserPolicy", "UserName", "amy", "PolicyArn", "arn:aws:iam::"+me+":policy/start")
	w.does("CreateRole", "RoleName", "r", "AssumeRolePolicyDocument", document(`"Action":"sts:AssumeRole","Principal":"*"`, "a:Trust"))
	key := &model.KMSKey{ID: "k", Owned: model.Owned{Account: me}, Policy: document(`"Action":"kms:*","Principal":"*","Resource":"*"`, "a:Key")}
	require.NoError(t, w.db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error { return store.KMSKeys.Put(tx, key) }))
	all := []string{"the inline policy stop of the user amy [a:Stop]", "the trust policy of the role r [a:Trust]",
		"the managed policy start [a:Start]", "the policy of the key k [a:Key]"}
	for account, want := range map[string][]string{"": all, me: all, "222222222222": nil} {
		var got []string
		for p := range iam.StoredPolicies(w.db.Stale(), account) {
			got = append(got, fmt.Sprint(p.Name, " ", p.Keys))
		}
		if !slices.Equal(got, want) {
			t.Errorf("account %q: %q, want %q", account, got, want)
		}
	}
	for key, about := range map[string]wire.Resource{
		"a:Stop":  {Action: "ec2:StopInstances", ARN: "*"},
		"a:Trust": {Action: "sts:AssumeRole", ARN: "arn:aws:iam::" + me + ":role/r"},
		"a:Key":   {Action: "kms:Decrypt", ARN: key.ARN()},
	} {
		e, err := new(iam.Access).Explain(&action.Call{Tx: w.db.Stale().ReadOnly()}, "amy", func(*action.Call) (wire.Resource, error) { return about, nil })
		if err != nil || len(e.Policies) != 1 || !slices.Equal(e.Policies[0].Keys, []string{key}) {
			t.Errorf("%s: %+v, %v, want only the key %s", about.Action, e, err, key)
		}
	}
}
