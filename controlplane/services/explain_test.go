package services

import (
	"context"
	"errors"
	"net/netip"
	"testing"

	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/apierr"
	"github.com/micacloud/mica/internal/test/require"
)

// TestExplain checks that the response names the deciding statement, based on the resource's current state and the
// request's context.
func TestExplain(t *testing.T) {
	const account, id = "111111111111", "vol-0123456789abcdef0"
	r := New(Config{EC2: ec2.Deps{Regions: []ec2.Region{{Name: "north-1"}, {Name: "south-1"}}, PublicPool: netip.MustParsePrefix("198.19.0.0/16")}})
	db := store.NewMemory()
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(
			store.Accounts.Put(tx, &model.Account{ID: account}),
			store.Volumes.Put(tx, &model.Volume{ID: id, Owned: model.Owned{Account: account, Region: "south-1"}, Tags: model.Tags{"env": "prod"}}),
			store.Identities.Put(tx, &model.Identity{ID: "AIDAAMY", Account: account, Kind: model.IAMUser, Name: "amy", Path: "/", Inline: []model.InlinePolicy{{Name: "own", Document: `{"Version":"2012-10-17","Statement":[
				{"Effect":"Allow","Action":"ec2:*","Resource":"*","Condition":{"IpAddress":{"aws:SourceIp":"192.88.99.0/24"}}},
				{"Sid":"Hands","Effect":"Deny","Action":"ec2:DeleteVolume","Resource":"*","Condition":{"StringEquals":{"aws:ResourceTag/env":"prod"}}}]}`}}}))
	})
	require.NoError(t, err)
	near := map[string][]string{"aws:SourceIp": {"192.88.99.7"}}
	for _, c := range []struct {
		q         Question
		decision  string
		statement int
	}{
		{Question{Who: "amy", Action: "deletevolume", Resource: id, Given: near}, "explicitDeny", 2},
		{Question{Who: "arn:aws:iam::111111111111:user/amy", Action: "ec2:DetachVolume", Resource: id, Given: near}, "allowed", 1},
		{Question{Who: "amy", Action: "ec2:DetachVolume", Resource: "arn:aws:ec2:south-1:111111111111:volume/" + id}, "implicitDeny", 0},
		{Question{Who: "arn:aws:iam::111111111111:root", Action: "ec2:DeleteVolume", Resource: id}, "allowed", 0},
	} {
		e, err := Explain(r, db.Stale(), []string{"north-1", "south-1"}, c.q)
		if err != nil {
			t.Errorf("%+v: %v", c.q, err)
			continue
		}
		if e.Decision != c.decision || (c.statement == 0 && len(e.Statements) != 0) || (c.statement > 0 && (len(e.Statements) != 1 || e.Statements[0].Statement != c.statement)) {
			t.Errorf("%+v: %+v", c.q, e)
		}
	}
	for _, q := range []Question{{Who: "bob", Action: "ec2:DeleteVolume"}, {Who: "amy", Action: "ec2:Fly"}, {Who: "amy", Action: "ec2:DeleteVolume", Resource: "vol-0000000000000000f"}} {
		if _, err := Explain(r, db.Stale(), []string{"north-1"}, q); !apierr.Is(err, "NoSuchEntity") && !apierr.Is(err, "InvalidParameterValue") {
			t.Errorf("%+v: %v", q, err)
		}
	}
}
