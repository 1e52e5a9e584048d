package iam_test

import (
	"context"
	"errors"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

func TestCallerKeysAreTheKeysThatAreSet(t *testing.T) {
	db, owner := store.NewMemory(), model.Owned{Account: "111111111111", Region: "r"}
	instance := &model.Instance{ID: "i-1", Owned: owner, Interfaces: []string{"eni-1"}}
	user := &model.Identity{ID: "AIDA1", Account: owner.Account, Kind: model.IAMUser, Name: "amy"}
	err := db.Update(context.Background(), store.Meta{}, func(tx *store.Tx) error {
		return errors.Join(store.VPCs.Put(tx, &model.VPC{ID: "vpc-1", Owned: owner}), store.Instances.Put(tx, instance), store.Identities.Put(tx, user),
			store.Organizations.Put(tx, &model.Organization{ID: "o-1"}), store.Accounts.Put(tx, &model.Account{ID: owner.Account}),
			store.Interfaces.Put(tx, &model.Interface{ID: "eni-1", Owned: owner, VPC: "vpc-1", PrivateIP: netip.MustParseAddr("10.0.0.4")}))
	})
	require.NoError(t, err)
	session := &action.Session{Name: "s", MFA: time.Now(), Provider: "p", Instance: instance.ARN(), Tags: map[string]string{"team": "a"}}
	for _, key := range []string{"aws:SourceIdentity", "id.example:sub", "id.example:aud", "id.example:amr"} { // as sts does
		iam.SetSessionKey(session, key, "x")
	}
	set := iam.ServiceContext(user, "ec2.amazonaws.com", instance.ARN())
	for _, from := range []action.Identity{{From: "198.51.100.1", Agent: "cli", Referer: "https://example.org/", Via: "dlm.amazonaws.com"}, {From: "10.0.0.4", Endpoint: "vpce-1", VPC: "vpc-1"}} {
		from.Account, from.User, from.Session = owner.Account, user.Name, session
		_, keys, err := iam.CallerContext(&action.Call{Tx: db.Stale().ReadOnly(), Account: owner.Account, Identity: from})
		require.NoError(t, err)
		set = set.With(keys)
	}
	keys := slices.Collect(maps.Keys(set))
	for _, key := range keys {
		if !slices.ContainsFunc(iam.CallerKeys, func(pattern string) bool { return authref.Match(pattern, key) }) {
			t.Errorf("CallerKeys lacks %s", key)
		}
	}
	for _, pattern := range iam.CallerKeys {
		if !slices.ContainsFunc(keys, func(key string) bool { return authref.Match(pattern, key) }) {
			t.Errorf("CallerKeys has %s, which is not set", pattern)
		}
	}
	if set["aws:principaltag/team"] == nil || set["aws:principaltag/aws:key/aws:sourceidentity"] != nil {
		t.Errorf("the session's tags and keys are mixed up: %v", set)
	}
}

// A policy that denies by a key which is never set would be accepted and have no effect.
func TestEveryGlobalKeyIsSetOrCannotApply(t *testing.T) {
	// These are in the IAM user guide's list of global condition keys, besides those of chat bots,
	// and the organization of a service's source or of an endpoint.
	const global = `CalledVia CalledViaFirst CalledViaLast CurrentTime Ec2InstanceSourcePrivateIPv4 Ec2InstanceSourceVpc EpochTime
		FederatedProvider MultiFactorAuthAge MultiFactorAuthPresent PrincipalAccount PrincipalArn PrincipalIsAWSService
		PrincipalServiceName PrincipalServiceNamesList PrincipalTag/x PrincipalType referer RequestedRegion ResourceAccount
		SecureTransport SourceAccount SourceArn SourceIdentity SourceIp SourceOwner SourceVpc SourceVpcArn SourceVpce
		TokenIssueTime UserAgent userid username ViaAWSService VpceAccount VpcSourceIp
		PrincipalOrgID PrincipalOrgPaths ResourceOrgID ResourceOrgPaths`
	for key := range strings.FieldsSeq(global) {
		if !slices.ContainsFunc(iam.CallerKeys, func(pattern string) bool { return authref.Match(pattern, "aws:"+key) }) {
			t.Errorf("aws:%s is never set", key)
		}
	}
}
