package ebsdirect_test

import (
	"context"
	"testing"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/proto/agentpb"
)

const allowAll = `{"Effect":"Allow","Action":"*","Resource":"*"}`

// newCaller returns a cloud with $key, and with the snapshot $snapshot that is encrypted under it and shared with the operator.
func newCaller(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "ebs", func(cfg *services.Config) {
		cfg.Command = func(context.Context, string, *agentpb.Command) (*agentpb.Reply, error) { return &agentpb.Reply{}, nil }
	})
	c.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.Repository = "repo-1"
		return store.Hosts.Put(tx, &h)
	})
	c.Vars["key"] = c.Do(`kms:CreateKey {}`).Get("KeyMetadata.Arn")
	c.Vars["snapshot"] = c.Do(`StartSnapshot {"VolumeSize":1,"Encrypted":true,"KmsKeyArn":"$key","Tags":[{"Key":"team","Value":"a"}]}`).
		Get("SnapshotId")
	c.Update(func(tx *store.Tx) error {
		s := *store.Snapshots.Get(tx, c.Vars["snapshot"])
		s.State, s.Users = model.SnapshotCompleted, []string{servicetest.Operator}
		return store.Snapshots.Put(tx, &s)
	})
	return c
}

const list = `ListSnapshotBlocks {"snapshotId":"$snapshot"}`

func TestBlocksNeedTheKey(t *testing.T) {
	c := newCaller(t)
	allowed, denied := c.User(allowAll), c.User(allowAll, servicetest.DenyOn("kms:*", "$key"))
	c.Vars["plain"] = denied.Do(`StartSnapshot {"VolumeSize":1}`).Get("SnapshotId")
	for _, request := range []string{
		list,
		`ListChangedBlocks {"secondSnapshotId":"$snapshot"}`,
		`StartSnapshot {"VolumeSize":1,"ParentSnapshotId":"$snapshot"}`,
		`StartSnapshot {"VolumeSize":1,"Encrypted":true,"KmsKeyArn":"$key"}`,
	} {
		denied.Denied("%s", request)
		allowed.Do("%s", request)
	}
	denied.Denied(`ListChangedBlocks {"firstSnapshotId":"$snapshot","secondSnapshotId":"$plain"}`)
	denied.Denied(`GetSnapshotBlock {"snapshotId":"$snapshot","blockIndex":0,"blockToken":"AAAA"}`)
	denied.Denied(`PutSnapshotBlock {"snapshotId":"$snapshot","blockIndex":0,"BlockData":"AAAA","x-amz-Data-Length":3,"x-amz-Checksum":"AAAA",
		"x-amz-Checksum-Algorithm":"SHA256"}`)

	denied.Do(`StartSnapshot {"VolumeSize":1,"Encrypted":true}`) // under alias/aws/ebs
	c.Do(`ec2:ModifyEbsDefaultKmsKeyId {"KmsKeyId":"$key"}`)
	denied.Denied(`StartSnapshot {"VolumeSize":1,"Encrypted":true}`)
	denied.Do(`StartSnapshot {"VolumeSize":1}`)
	c.Do(`ec2:EnableEbsEncryptionByDefault {}`)
	denied.Denied(`StartSnapshot {"VolumeSize":1}`)
}

func TestSharedSnapshotNeedsTheKey(t *testing.T) {
	c := newCaller(t)
	other := c.Root(servicetest.Operator, servicetest.Region)
	user := other.User(allowAll)
	user.Denied(list) // the key's policy does not name the other account
	c.Do(`kms:PutKeyPolicy {"KeyId":"$key","PolicyName":"default","Policy":%q}`, `{"Version":"2012-10-17","Statement":{"Effect":"Allow",
		"Action":"kms:*","Resource":"*","Principal":{"AWS":["arn:aws:iam::111111111111:root","arn:aws:iam::222222222222:root"]}}}`)
	user.Do(list)
	other.User(allowAll, servicetest.DenyOn("kms:Decrypt", "$key")).Denied(list)
}

func TestConditionKeysAndTagRules(t *testing.T) {
	c := newCaller(t)
	c.Refused("ValidationException: reserved", `StartSnapshot {"VolumeSize":1,"Tags":[{"Key":"aws:x","Value":"v"}]}`)
	c.Refused("ValidationException", `StartSnapshot {"VolumeSize":1,"Tags":%s}`, servicetest.Tags(51))
	user := c.User(allowAll, servicetest.DenyIf("NumericGreaterThan", "ebs:VolumeSize", "10"),
		servicetest.DenyIf("StringEquals", "aws:ResourceTag/team", "a"), servicetest.DenyIf("StringEquals", "aws:RequestTag/team", "b"))
	user.Do(`StartSnapshot {"VolumeSize":10}`)
	user.Denied(`StartSnapshot {"VolumeSize":11}`)
	user.Denied(`StartSnapshot {"VolumeSize":1,"Tags":[{"Key":"team","Value":"b"}]}`)
	user.Denied(list)
	user.Denied(`StartSnapshot {"VolumeSize":1,"ParentSnapshotId":"$snapshot"}`) // the child would have the same blocks
}
